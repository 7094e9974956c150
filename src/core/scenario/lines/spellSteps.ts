/** Writes steps as the lines that take them, so that a counterexample or the moves on a board can join the list of lines. */
import { sameCanonical } from '../../base/canonical.ts'
import { catchError } from '../../base/errors.ts'
import type { Body } from '../../node/node.ts'
import { applyNextDue } from '../../run/due.ts'
import { playNext } from '../../run/playback.ts'
import { type Choice, type HandlerPath, linksBetween, type Parcel, type Timed } from '../../world/choice.ts'
import { endsOf } from '../../world/faults/links.ts'
import { oneWayOf } from '../../world/faults/oneWay.ts'
import type { Scheduler } from '../advance.ts'
import { writeFiring } from '../commands/fire.ts'
import { writeSelector } from '../commands/selectMessages.ts'
import { writeLie } from '../faults/byzantineTells.ts'
import { ScenarioProblem } from '../problem.ts'
import type { Session } from '../session.ts'
import { writeRequest, writeSettings } from './writeCluster.ts'

/** From this many steps on, those that time would bring anyway become one `run`. */
const MIN_RUN_STEPS = 4
/** `run` refuses many more. */
const MAX_RUN_STEPS = 5000

/**
 * Returns lines that continue the session's run with these choices, or null if the language has no words for one. Each line
 * is tried on a copy. It may take a choice at another time than the one that the choice names.
 */
export function spellSteps(session: Session, choices: readonly Choice[]): string[] | null {
  const copy = session.copy()
  const start = copy.current.moments.length
  const lines: string[] = []
  return copy.batch(() => {
    while (copy.current.moments.length < start + choices.length) {
      const wanted = choices.slice(copy.current.moments.length - start)
      const candidates = [
        ...listSituations(copy),
        ...spellTime(copy, wanted),
        ...spellChoice(copy, wanted[0]!),
      ]
      const line = candidates.find((one) => takesSteps(copy, one, wanted))
      if (line === undefined) return null
      lines.push(line)
    }
    return lines
  })
}

export function isSameStep(a: Choice, b: Choice): boolean {
  const essence = (choice: Choice): object => {
    const { atUs: _, picks = [], ...rest } = choice as Choice & HandlerPath & Timed
    return JSON.parse(JSON.stringify({ ...rest, picks: picks.slice(0, picks.findLastIndex(Boolean) + 1) }))
  }
  return sameCanonical(essence(a), essence(b))
}

/** Executes the line, and takes it back unless its steps are the first that are wanted. */
function takesSteps(session: Session, line: string, wanted: readonly Choice[]): boolean {
  const from = session.current.moments.length
  if (catchError(ScenarioProblem, () => session.execute(line)) instanceof ScenarioProblem) return false
  const taken = session.current.moments.slice(from)
  if (taken.length > 0 && taken.every(({ choice }, i) => wanted[i] && isSameStep(choice, wanted[i])))
    return true
  session.goto(from)
  return false
}

/** A search may have begun in one of the protocol's situations. */
function listSituations({ current: { model, moments } }: Session): string[] {
  const situations = moments.length === 0 ? (model.protocol.situations ?? []) : []
  return situations.map(({ name }) => `situation ${name}`).reverse()
}

/** A `run` can't stop between two events that are due at once, so there are shorter candidates too. */
function spellTime({ current: { model }, world }: Session, wanted: readonly Choice[]): string[] {
  const hasPicks = wanted.some((choice) => 'picks' in choice && choice.picks?.some(Boolean))
  const schedulers: Scheduler[] = hasPicks ? [playNext, applyNextDue] : [applyNextDue]
  return schedulers.flatMap((next) => {
    const timesUs: number[] = []
    for (let state = world; timesUs.length < Math.min(wanted.length, MAX_RUN_STEPS);) {
      const taken = next(model, state, Number.POSITIVE_INFINITY)
      if (taken === null || !isSameStep(taken.moment.choice, wanted[timesUs.length]!)) break
      state = taken.world
      timesUs.push(state.timeUs)
    }
    const run = (untilUs: number): string =>
      `run ${(untilUs - world.timeUs) / 1000}ms${next === playNext ? ' pick=random' : ''}`
    const following = wanted[timesUs.length]
    const waits = following?.kind === 'wait' ? [run(following.untilUs)] : []
    if (timesUs.length < MIN_RUN_STEPS) return waits
    const earlier = timesUs.findLast((us) => us < timesUs.at(-1)!)
    return [...waits, run(timesUs.at(-1)!), `step ${timesUs.length}`, ...(earlier ? [run(earlier)] : [])]
  })
}

function spellChoice(session: Session, choice: Choice): string[] {
  const select = (parcel: Parcel): string => writeSelector(session, parcel)
  switch (choice.kind) {
    case 'deliver':
      return [['deliver', select(choice.parcel), ...spellPath(choice)].join(' ')]
    case 'fire':
      return [[writeFiring(choice), ...spellPath(choice)].join(' ')]
    case 'drop':
      return [`drop ${select(choice.parcel)}`]
    case 'duplicate':
      return [`dup ${select(choice.parcel)}`]
    case 'delay':
      return [`delay ${select(choice.parcel)} by ${choice.byUs / 1000}ms`]
    case 'corrupt':
      return [`corrupt ${select(choice.parcel)} ${spellChanges(choice.parcel.body, choice.into)}`]
    case 'crash':
      if (choice.disk === 'cache') return [`crash ${choice.node} process`]
      return [`crash ${choice.node}${choice.disk === 0 ? '' : ` disk=${choice.disk}`}`]
    case 'restart':
    case 'pause':
    case 'resume':
      return [`${choice.kind} ${choice.node}`]
    case 'traitor':
      return [`byzantine ${choice.node}`]
    case 'lie':
      return spellLie(session, choice).map((words) => `byzantine ${choice.node} tells ${words}`)
    case 'request':
      return [`request ${choice.client} ${writeRequest(choice.to, choice.body)}`]
    case 'clock': {
      const jump = `${choice.stepUs < 0 ? '' : '+'}${choice.stepUs / 1000}ms`
      return [`clock ${choice.node} ${jump}${choice.rate ? ` rate=${choice.rate.join('/')}` : ''}`]
    }
    case 'cut':
      return [`partition ${spellSides(choice.links)}`]
    case 'slow':
      return spellLinks(session, choice.links).map((words) => `slow ${words} ${choice.byUs / 1000}ms`)
    case 'heal':
      return choice.links ? spellLinks(session, choice.links).map((words) => `heal ${words}`) : ['heal']
    case 'wait':
    case 'arm':
    case 'boot':
    case 'repair':
      return []
  }
}

function spellPath({ picks = [], crash }: HandlerPath): string[] {
  const crashes = crash ? [`crash=${crash.after}`, ...(crash.disk > 0 ? [`disk=${crash.disk}`] : [])] : []
  return [...(picks.some(Boolean) ? picks.map((pick) => `pick=${pick}`) : []), ...crashes]
}

function spellChanges(from: Body, into: Body): string {
  const changed = Object.entries(into).filter(([field, value]) => !sameCanonical(value, from[field] ?? null))
  return writeSettings(Object.fromEntries(changed)).join(' ')
}

/** A changed field may lead to a lie that the protocol doesn't list. */
function spellLie(session: Session, lie: Choice & { kind: 'lie' }): string[] {
  const { to, instead, body } = lie
  const changed = instead && body ? [`${to} ${body.type} ${spellChanges(instead.body, body)}`] : []
  return [writeLie(session, lie), ...changed]
}

function spellSides(links: readonly string[]): string {
  const oneWay = oneWayOf(links)
  if (oneWay !== null) return `${oneWay.from.join(' ')} > ${oneWay.to.join(' ')}`
  const ends = links.map(endsOf)
  const listPeers = (node: string): string => ends.flatMap(([from, to]) => (from === node ? to : [])).join()
  const sides = Map.groupBy(new Set(ends.flat()), listPeers)
  return Array.from(sides.values(), (side) => side.join(' ')).join(' | ')
}

/** One node's name stands for all its links. */
function spellLinks({ current }: Session, links: readonly string[]): string[] {
  const { names } = current.model.cluster
  const hasAll = (node: string): boolean => {
    const own = linksBetween([[node], names.filter((name) => name !== node)])
    return links.every((link) => own.includes(link))
  }
  return [...names.filter(hasAll), spellSides(links)]
}
