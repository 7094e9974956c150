/** Groups the moves that a puzzle allows into offers. Each move is a scenario command that has been tried there. */

import { sameCanonical } from '../../../core/base/canonical.ts'
import { say, t } from '../../../core/base/text/language.ts'
import type { Scene } from '../../../core/base/views/scene.ts'
import { labelOf, messageLabel } from '../../../core/draw/labels.ts'
import { moveLabel, timerLabel } from '../../../core/draw/moveLabels.ts'
import type { Body } from '../../../core/node/node.ts'
import { moveCommand } from '../../../core/scenario/commands/moveCommands.ts'
import { sendableBodies, writeLie } from '../../../core/scenario/faults/byzantineTells.ts'
import { ScenarioProblem } from '../../../core/scenario/problem.ts'
import type { Session } from '../../../core/scenario/session.ts'
import type { Choice } from '../../../core/world/choice.ts'
import { isFault, isFaultKind } from '../../../core/world/choiceKinds.ts'
import { clusterIn, type MessageDetails, type TimerDetails } from '../../../core/world/clusterDetails.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import { isPartitioned } from '../../../core/world/faults/links.ts'
import { replacementLies } from '../../../core/world/lies.ts'
import type { Model } from '../../../core/world/model.ts'
import { isPowerMove, movesOn, type PossibleMove, possibleMoves } from '../../../core/world/possibleMoves.ts'
import type { StepEffect } from '../../../core/world/stepEffects.ts'
import type { Move } from '../../format/lesson.ts'
import { disksLeft, effectWords, visibleEffects } from './crashPoints.ts'
import { BARE, type Offer, type Puzzle } from './puzzle.ts'

export function offersOf(session: Session, puzzle: Puzzle, { messages }: Scene): Offer[] {
  const cluster = clusterIn(session.current.model, session.world)
  const moves = possibleMoves(cluster).filter((move) => isAllowed(session, puzzle, move))
  const handled = [
    ...cluster.wire.flatMap((message) => {
      const hue = messages.find(({ id }) => id === message.id)?.hue ?? 'plain'
      return messageOffers(session, message, moves).map((offer) => ({ ...offer, hue }))
    }),
    ...cluster.nodes.flatMap(({ name, timers }) =>
      timers.flatMap((timer) => timerOffers(session, name, timer, moves)),
    ),
  ]
  const extras = [
    ...moves.filter(({ on }) => on === 'network').map((move) => typed(session, move)),
    ...puzzle.extras.filter(({ line }) => !isInForce(session, line)),
  ]
  return [
    ...(puzzle.crashesMidway ? handled.map((offer) => withCrashes(session, offer)) : handled),
    ...cluster.nodes.flatMap(({ name }) => nodeOffers(session, name, moves)),
    ...puzzle.traitors.flatMap((node) => lieOffers(session, node)),
    ...possible(session, extras).map(
      (move): Offer => ({ ...BARE, kind: 'extra', at: null, label: move.label, move }),
    ),
  ]
}

/** A message to a crashed node can be lost in any puzzle. */
function isAllowed({ world }: Session, { faults }: Puzzle, { choice }: PossibleMove): boolean {
  if (!isFaultKind(choice.kind) || faults.includes(choice.kind)) return true
  return choice.kind === 'drop' && world.nodes[choice.parcel.to]?.up === false
}

/** Returns a move as a learner would type it, with its label. */
function typed(session: Session, move: PossibleMove): Move {
  return { label: moveLabel(move, (body) => messageName(session, body)), line: moveCommand(session, move) }
}

/** A bare number doesn't say what kind of message it is, so it follows the type. */
function messageName({ current }: Session, body: Body): string {
  return say(messageLabel(current.model, body)).replace(/^\d*$/, (n) => `${body.type} ${n}`.trim())
}

/** Returns the last step that a command would take, or null if it can't run. */
function attempt(session: Session, line: string): StepRecord | null {
  const { run } = session
  try {
    session.execute(line)
    return session.current.moments.at(-1) ?? null
  } catch (error) {
    if (error instanceof ScenarioProblem) return null
    throw error
  } finally {
    session.run = run
  }
}

/** Whether a command would only repeat the current partition. */
function isInForce(session: Session, line: string): boolean {
  const latest = session.current.moments.findLast(({ choice }) => choice.kind === 'cut')
  if (latest === undefined || !isPartitioned(session.world)) return false
  return JSON.stringify(attempt(session, line)?.choice) === JSON.stringify(latest.choice)
}

function possible(session: Session, moves: readonly Move[]): Move[] {
  return moves.filter(({ line }) => attempt(session, line) !== null)
}

function messageOffers(session: Session, message: MessageDetails, moves: readonly PossibleMove[]): Offer[] {
  const own = moves.filter((move) => move.on === 'message' && move.message === message)
  const deliver = own.find(({ choice }) => choice.kind === 'deliver')!
  const drop = own.find(({ choice }) => choice.kind === 'drop')
  const more = own.filter((move) => move !== deliver && move !== drop).map((move) => typed(session, move))
  return outcomesOf(session, {
    ...BARE,
    kind: 'message',
    at: message.to,
    id: message.id,
    label: messageName(session, message.body),
    detail: t('from {from}', { from: message.from }),
    move: typed(session, deliver),
    drop: drop === undefined ? null : typed(session, drop),
    more: possible(session, more),
  })
}

function timerOffers(
  session: Session,
  node: string,
  timer: TimerDetails,
  moves: readonly PossibleMove[],
): Offer[] {
  const own = moves.filter((move) => move.on === 'timer' && move.timer === timer)
  const fire = own.find(({ choice }) => choice.kind === 'fire')!
  const more = own.filter((move) => move !== fire).map((move) => typed(session, move))
  return outcomesOf(session, {
    ...BARE,
    kind: 'timer',
    at: node,
    label: timerLabel(timer),
    detail: t('timer'),
    move: typed(session, fire),
    more: possible(session, more),
  })
}

/** If the handler makes a random choice, the learner makes it instead, so each outcome is an offer. */
function outcomesOf(session: Session, offer: Offer & { readonly move: Move }): Offer[] {
  const step = attempt(session, offer.move.line)
  if (step === null) return [{ ...offer, move: null }]
  const [options = 1] = step.arities
  if (options === 1) return [offer]
  return Array.from({ length: options }, (_, pick) => {
    const line = `${offer.move.line} pick=${pick}`
    const last = effectsOf(session, line).at(-1)
    const outcome = last === undefined ? t('does nothing') : effectWords(session.current.model, last)
    const move = { label: `${offer.move.label}: ${outcome}`, line }
    return { ...offer, detail: `${offer.detail} → ${outcome}`, move }
  })
}

/** Adds the crashes between two effects of an offer's handler. */
function withCrashes(session: Session, offer: Offer): Offer {
  const { kind, at, move } = offer
  if (move === null) return offer
  const { model } = session.current
  const effects = effectsOf(session, move.line)
  const words = effects.map((one) => effectWords(model, one))
  const named = words.map((effect, i) =>
    words.indexOf(effect) < i ? t('{effect} again', { effect }) : effect,
  )
  const crashes = effects.slice(1).flatMap(({ list }, i) => {
    if (effects[i]!.list === 'outputs' && list === 'outputs') return []
    const around = { done: named[i]!, next: named[i + 1]! }
    const label =
      kind === 'timer'
        ? t('Fire, but crash after it {done}, before it {next}', around)
        : t('Deliver, but crash after it {done}, before it {next}', around)
    return disksLeft(model, session.world.nodes[at!]!.disk, effects, i + 1).map((disk, n) => ({
      label: n === 0 ? label : `${label} (${disk})`,
      line: `${move.line} crash=${i + 1}${n === 0 ? '' : ` disk=${n}`}`,
      crash: { after: i + 1, disk },
    }))
  })
  return { ...offer, effects: words, more: [...offer.more, ...crashes] }
}

function effectsOf(session: Session, line: string): StepEffect[] {
  const step = attempt(session, line)
  return step === null ? [] : visibleEffects(step)
}

/** A node's faults come before its repairs. */
function nodeOffers(session: Session, node: string, moves: readonly PossibleMove[]): Offer[] {
  const own = movesOn(moves, node)
  const faults = own.filter(({ choice }) => isFault(choice))
  const repairs = own.filter(({ choice }) => !isFault(choice))
  return [...faults, ...repairs].flatMap((one): Offer[] => {
    const move = typed(session, one)
    if (attempt(session, move.line) === null) return []
    return [{ ...BARE, isPower: isPowerMove(one), kind: 'fault', at: node, label: move.label, move }]
  })
}

function lieOffers(session: Session, node: string): Offer[] {
  const { current, world } = session
  const { model } = current
  const replacements = world.wire
    .filter(({ from }) => from === node)
    .flatMap((instead) =>
      replacementLies(model, world, instead).map((body) => ({ to: instead.to, instead, body })),
    )
  return model.cluster.names.flatMap((to): Offer[] => {
    const own = replacements.filter((one) => one.to === to)
    const unsolicited = sendableBodies(session, node)
      .filter((body) => !own.some((one) => sameCanonical(one.body, body)))
      .map((body) => ({ to, instead: null, body }))
    const moves = [...own, ...unsolicited].flatMap((one) => {
      const line = `byzantine ${node} tells ${writeLie(session, { kind: 'lie', node, ...one })}`
      const lie = attempt(session, line)?.choice
      const isMeant = lie?.kind === 'lie' && sameCanonical(lie.body, one.body)
      return isMeant ? [{ label: lieWords(model, lie), line }] : []
    })
    const more = Array.from(Map.groupBy(moves, ({ label }) => label).values(), ([first]) => first!)
    return more.length === 0
      ? []
      : [{ ...BARE, kind: 'fault', at: node, label: t('Lie to {to}', { to }), more }]
  })
}

function lieWords(model: Model, { instead, body }: Choice & { kind: 'lie' }): string {
  const [truth, label] = [instead ? labelOf(model, instead.body) : '', body ? labelOf(model, body) : '']
  if (instead === null) return t('Send “{label}”', { label })
  return body === null
    ? t('Withhold “{truth}”', { truth })
    : t('Change “{truth}” to “{label}”', { truth, label })
}
