/** Groups the possible moves at a step of a trace into the board's offers. */
import { sameCanonical } from '../../../src/core/base/canonical.ts'
import { say, t } from '../../../src/core/base/text/language.ts'
import { messageLabel } from '../../../src/core/draw/labels.ts'
import { moveLabel, timerLabel } from '../../../src/core/draw/moveLabels.ts'
import type { Body } from '../../../src/core/node/node.ts'
import { apply } from '../../../src/core/world/apply.ts'
import { bodyText, type Choice } from '../../../src/core/world/choice.ts'
import { choiceFact } from '../../../src/core/world/choiceFact.ts'
import { clusterAt, type MessageDetails, type TimerDetails } from '../../../src/core/world/clusterDetails.ts'
import { isPowerMove, type PossibleMove, possibleMoves } from '../../../src/core/world/possibleMoves.ts'
import { choiceSentence, STEP_WORDING, wordFact } from '../../../src/core/world/stepWording.ts'
import { disksLeft, effectWords, visibleEffects } from '../../../src/lessons/run/puzzle/crashPoints.ts'
import { BARE, type Offer, type Partway } from '../../../src/lessons/run/puzzle/puzzle.ts'
import type { Walk } from '../../course/walk.ts'
import type { BoardMove } from '../../lines/board/pieces.ts'

export interface ChoiceMove extends BoardMove {
  readonly choice: Choice
}

type ChoiceOffer = Offer<ChoiceMove>
type LabeledMove = PossibleMove & Words

/** A move that runs a handler, either to its end or to a crash along the way. */
interface HandlerMove extends ChoiceMove {
  readonly choice: Extract<Choice, { kind: 'deliver' | 'fire' | 'restart' }>
}

/** An offer that is shown beside a node, whose name is `at`. */
type NodeOffer = ChoiceOffer & { readonly at: string }

interface Words {
  readonly label: string
  /** The submenu that holds the move, among those of its node. */
  readonly menu?: string
}

/** The state of a trace after `step` steps. */
interface Position {
  readonly walk: Walk
  readonly step: number
}

/** Returns an offer for every message and timer. They have no moves while `choices`, the enabled ones, is empty. */
export function choiceOffers(walk: Walk, step: number, choices: readonly Choice[]): ChoiceOffer[] {
  const position = { walk, step }
  // The full details also evaluate the properties, which takes a search.
  const cluster = walk.run === undefined ? walk.sightAt(step) : clusterAt(walk.run, step)
  const possible = choices.length === 0 ? [] : possibleMoves(cluster, choices)
  const moves = possible.map((move) => ({ ...move, ...wordsOf(position, move) }))
  return [
    ...cluster.wire.flatMap((message) => messageOffers(position, message, moves)),
    ...cluster.nodes
      .filter(({ name }) => !walk.scripted?.includes(name))
      .flatMap(({ name, timers }) => timers.flatMap((timer) => timerOffers(position, name, timer, moves))),
    ...cluster.nodes.flatMap(({ name }) => nodeOffers(position, name, moves)),
  ]
}

function messageOffers(
  position: Position,
  message: MessageDetails,
  moves: readonly LabeledMove[],
): ChoiceOffer[] {
  const own = moves.filter((move) => move.on === 'message' && move.message === message).map(boardMove)
  const deliveries = own.filter(runsHandler)
  const drop = own.find(({ choice }) => choice.kind === 'drop') ?? null
  const more = own.filter((move) => move !== drop && !runsHandler(move))
  const label = messageName(position, message.body)
  const offer: NodeOffer = { ...BARE, kind: 'message', at: message.to, id: message.id, label, drop, more }
  return outcomes(position, offer, deliveries)
}

function timerOffers(
  position: Position,
  node: string,
  timer: TimerDetails,
  moves: readonly LabeledMove[],
): ChoiceOffer[] {
  const own = moves.filter((move) => move.on === 'timer' && move.timer === timer).map(boardMove)
  const firings = own.filter(runsHandler)
  const more = own.filter((move) => !runsHandler(move))
  return outcomes(position, { ...BARE, kind: 'timer', at: node, label: timerLabel(timer), more }, firings)
}

/** The network has no tile, so every node offers its moves. */
function nodeOffers(position: Position, node: string, moves: readonly LabeledMove[]): ChoiceOffer[] {
  const fault: NodeOffer = { ...BARE, kind: 'fault', at: node, label: node }
  const own = moves.filter((move) => move.on === 'network' || (move.on === 'node' && move.node === node))
  const restarts = own.map(boardMove).filter(runsHandler)
  const direct = own.filter((move) => move.menu === undefined && !runsHandler(move))
  // A paused node can resume or crash. Its power key resumes it, which is the move that comes first.
  const power = own.find(isPowerMove)
  const menus = new Set(own.flatMap(({ menu }) => menu ?? []))
  return [
    ...(restarts.length > 0 ? outcomes(position, { ...fault, isPower: true }, restarts) : []),
    ...direct.map((move) => ({ ...fault, move: boardMove(move), isPower: move === power })),
    ...[...menus].map((label) => ({
      ...fault,
      label,
      more: own.filter(({ menu }) => menu === label).map(boardMove),
    })),
  ]
}

function runsHandler(move: ChoiceMove): move is HandlerMove {
  const { kind } = move.choice
  return kind === 'deliver' || kind === 'fire' || kind === 'restart'
}

function boardMove({ label, choice }: LabeledMove): ChoiceMove {
  return { label, choice }
}

/** Only the process that runs an answer can call its protocol's `label`. */
function messageName({ walk: { run } }: Position, body: Body): string {
  return run === undefined ? body.type : say(messageLabel(run.model, body))
}

function wordsOf(position: Position, move: PossibleMove): Words {
  const label = moveLabel(move, (body) => messageName(position, body))
  return move.isVariant ? { label, ...variantWords(position, move.choice) } : { label }
}

/** Returns a submenu for a variant of a move, a label that is shorter than its sentence, both or neither. */
function variantWords(position: Position, choice: Choice): Partial<Words> {
  if (choice.kind === 'crash') return crashWords(position, choice)
  if (choice.kind === 'clock') return { menu: t('Make its clock jump') }
  if (choice.kind === 'corrupt') return changeWords(choice.into)
  if (choice.kind === 'lie')
    return choice.instead === null ? { menu: t('Make it lie') } : changeWords(choice.body)
  if (choice.kind !== 'cut') return {}
  const fact = choiceFact(choice)
  const label = say(wordFact(fact, STEP_WORDING[fact.verb].row?.says, position.walk.nodes))
  return { label, menu: t('Choose a partition') }
}

function crashWords({ walk: { run }, step }: Position, { node, disk }: Choice & { kind: 'crash' }): Words {
  if (disk === 'cache') return { label: t('Crash it, but lose no writes') }
  if (disk === 'lost') return { label: t('Crash it, and lose its whole disk') }
  const disks = run === undefined ? [] : disksLeft(run.model, run.worlds[step]!.nodes[node]!.disk, [], 0)
  return {
    label: `${t('Left on its disk:')} ${disks[disk] ?? disk}`,
    menu: t('Crash it, and lose some writes'),
  }
}

function changeWords(into: Body | null): Words {
  return { label: into === null ? t('Withhold it') : t('Change it to “{label}”', { label: bodyText(into) }) }
}

/** Makes an offer for each way in which a handler can run to its end, with the crashes along the way. */
function outcomes(position: Position, offer: NodeOffer, moves: readonly HandlerMove[]): ChoiceOffer[] {
  const completeRuns = moves.filter(({ choice }) => choice.crash === undefined)
  if (completeRuns.length === 0) return [offer]
  const { at: node } = offer
  return completeRuns.map((complete) => {
    const { outcome, effects, crashes } =
      tryHandler(position, node, complete) ?? listedHandler(complete, moves)
    const move = completeRuns.length > 1 ? { ...complete, label: outcome } : complete
    return { ...offer, move, more: [...offer.more, ...crashes], effects }
  })
}

interface HandlerPreview {
  /** A label that distinguishes this way of running the handler from the others. */
  readonly outcome: string
  readonly effects: readonly string[]
  readonly crashes: readonly ChoiceMove[]
}

/** Runs the handler to see its effects. Returns null if the run is in another process. */
function tryHandler(
  { walk: { run }, step }: Position,
  node: string,
  { label, choice }: HandlerMove,
): HandlerPreview | null {
  if (run === undefined) return null
  const state = run.worlds[step]!
  const applied = apply(run.model, state, choice)
  if (applied.kind === 'refused') return null
  const effects = visibleEffects(applied.moment)
  const words = effects.map((effect) => effectWords(run.model, effect))
  // The choices omit a crash that ends like an earlier one, but the slider should stop between all effects.
  const crashes = effects.flatMap((_, after) =>
    disksLeft(run.model, state.nodes[node]!.disk, effects, after).map((left, disk) =>
      crashMove({ ...choice, crash: { after, disk } }, { after, disk: left }),
    ),
  )
  return { outcome: `${label}: ${words.at(-1) ?? t('does nothing')}`, effects: words, crashes }
}

/** Describes a handler without running it, from the crashes that `moves` has for it. */
function listedHandler({ choice }: HandlerMove, moves: readonly HandlerMove[]): HandlerPreview {
  const crashes = moves.flatMap((move) => {
    const { crash, ...withoutCrash } = move.choice
    return crash && sameCanonical(withoutCrash, choice)
      ? crashMove(move.choice, { after: crash.after, disk: '' })
      : []
  })
  return { outcome: say(choiceSentence(choice)), effects: [], crashes }
}

function crashMove(choice: Choice, crash: NonNullable<Partway['crash']>): ChoiceMove {
  return { label: say(choiceSentence(choice)), choice, crash }
}
