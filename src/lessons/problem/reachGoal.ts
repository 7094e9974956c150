/** Decides whether an event occurs in a run, or can still occur: the `does` and `can` of a problem. */
import type { Body } from '../../core/node/node.ts'
import { explore } from '../../core/run/explore/explore.ts'
import { withBudgetErrors } from '../../core/scenario/commands/budgets.ts'
import { readOptions } from '../../core/scenario/commands/checkAndExplore.ts'
import { ScenarioProblem } from '../../core/scenario/problem.ts'
import { eventMatcher, isEventPattern } from '../../core/scenario/requiredEvents.ts'
import type { Session } from '../../core/scenario/session.ts'
import { splitWords } from '../../core/scenario/words.ts'
import type { StepRecord } from '../../core/world/draft.ts'
import type { Model } from '../../core/world/model.ts'
import { property } from '../../core/world/property.ts'
import { isSynchronous } from '../../core/world/timing.ts'

/** An output at its node, or a reply at its client. */
export interface GoalEvent {
  readonly node: string
  readonly body: Body
}

/** The steps that lead to the event, of which the last produces it. */
export interface Witness {
  readonly model: Model
  readonly steps: readonly StepRecord[]
  readonly event: GoalEvent
}

type Progress = 'open' | 'reached' | 'missed'
type Judge = (event: GoalEvent) => Progress

const GOAL = /^(can|does) (\S+)(?: before (\S+))?(?: with((?: \S+=\S+)+))?$/
const MAX_STATES = 200_000

/**
 * Returns null if the goal is out of reach. Only the steps after `from` count. With `isGenerous`, the search gets more
 * timeouts than the author asked for. Throws `ScenarioProblem` if it gives up, because a "no" would be a guess.
 * `seen` collects the events by their type.
 */
export function reachGoal(
  session: Session,
  goal: string,
  from: number,
  isGenerous: boolean,
  seen: Map<string, GoalEvent>,
): Witness | null {
  const [, verb, wanted = '', unwanted, budgets] = GOAL.exec(goal) ?? []
  if (![wanted, unwanted ?? wanted].every(isEventPattern) || (verb === 'does' && budgets !== undefined))
    throw new ScenarioProblem(
      0,
      'write "does EVENT [before EVENT]" or "can EVENT [before EVENT] [with timeouts=N]", where an event is TYPE[@NODE][:FIELD=VALUE]',
    )
  const isWanted = eventMatcher(wanted)
  const isUnwanted = unwanted === undefined ? null : eventMatcher(unwanted)
  const judge: Judge = ({ node, body }) => {
    seen.set(body.type, { node, body })
    if (isWanted(node, body)) return 'reached'
    return isUnwanted?.(node, body) ? 'missed' : 'open'
  }
  if (verb === 'can' && decisiveEvent(session, from, judge) === null)
    search(session, judge, budgets ?? '', isGenerous)
  const found = decisiveEvent(session, from, judge)
  return found !== null && judge(found.event) === 'reached' ? found : null
}

/** Writes an event as a goal would name it. */
export function eventText({ node, body: { type, ...fields } }: GoalEvent): string {
  const settings = Object.entries(fields).filter(([, value]) => typeof value !== 'object')
  return [`${type}@${node}`, ...settings.map(([name, value]) => `${name}=${value}`)].join(':')
}

function decisiveEvent({ current }: Session, from: number, judge: Judge): Witness | null {
  const { model } = current
  const steps = current.moments.slice(from)
  for (const [i, { choice, outputs }] of steps.entries()) {
    const isReply = choice.kind === 'deliver' && model.nodes[choice.parcel.to] === undefined
    const events = isReply ? [{ node: choice.parcel.to, body: choice.parcel.body }] : outputs
    const event = events.find((one) => judge(one) !== 'open')
    if (event !== undefined) return { model, steps: steps.slice(0, i + 1), event }
  }
  return null
}

/** Extends the run by a shortest way to the goal, if there is one. */
function search(session: Session, judge: Judge, settings: string, isGenerous: boolean): void {
  const goal = property<Progress>({
    name: 'Goal',
    first: 'open',
    see(progress, seen) {
      if (progress !== 'open') return progress
      if (seen.kind === 'return') return judge({ node: seen.op.client, body: seen.body })
      return seen.kind === 'output' ? judge(seen) : 'open'
    },
    judge: { kind: 'always', broken: (progress) => (progress === 'reached' ? progress : null) },
  })
  const model = { ...session.current.model, properties: [goal] }
  const words = splitWords(settings)
  const options = readOptions(session, words, session.current.budgets)
  const { timeouts = isSynchronous(model) ? Number.POSITIVE_INFINITY : 0 } = options.budgets ?? {}
  const budgets = { ...options.budgets, timeouts: isGenerous ? Math.max(1, 2 * timeouts) : timeouts }
  const from = { ...session.world, folds: ['open'] }
  const { verdicts } = withBudgetErrors(words, () =>
    explore(model, { maxWorlds: MAX_STATES, ...options, budgets, from }),
  )
  for (const verdict of verdicts.toReversed()) {
    if (verdict.kind === 'held') continue
    if (verdict.kind === 'gaveUp')
      throw new ScenarioProblem(
        0,
        `the search with timeouts=${budgets.timeouts} gave up (${verdict.budget}); use fewer nodes, script more of the future, or add "with states=N"`,
      )
    if (verdict.property !== goal.name) throw new ScenarioProblem(0, verdict.why)
    for (const choice of verdict.trace) session.take(choice)
  }
}
