/**
 * A search with a clock tries only some delays of a reply, whereas one without a clock covers them all. So that an
 * unrelated TTL or reading of the clock can't hide a bug, a check that has passed is searched again with its clock stopped.
 *
 * A violation in that search may be an artifact, such as a wait for a key that never expires. It counts only if the same
 * moves also violate the invariant under a **loose** clock, which advances whenever a timer fires.
 */
import { catchError } from '../../base/errors.ts'
import { SETUP } from '../check/readCheck.ts'
import { AppModel, type Observable, retryAfterRefinement } from '../model/appModel.ts'
import { Scheduler } from '../model/scheduler.ts'
import { hasComparedTimes } from '../model/storedTimes.ts'
import { AppProblem } from '../process/program.ts'
import { Replay, type Successor } from '../replay/replay.ts'
import { InvariantEvaluator } from './invariants.ts'
import { AppSearch, type Finding, findViolation } from './searchApp.ts'

/** If the code depends on the time, a stopped clock may make its loops endless, so it gets only about this many states. */
const FEW_STATES = 5000
/** The ticks of an interval that a second, small search allows during a call. */
const MANY_TICKS = 8

export interface Searched {
  readonly model: AppModel
  readonly search: AppSearch
  readonly finding: Finding
}

/** Returns null if the search is needless, or shows nothing. A limit is returned only if the code ignores the time. */
export function searchWithStoppedClock(timed: AppSearch): Searched | null {
  if (!isWorthwhile(timed)) return null
  const { model, scheduler, states } = timed
  const dependsOnTime = scheduler.deadlines.hasFoundChange || hasComparedTimes(model)
  const few = Math.min(Math.max(FEW_STATES, states), model.check.maxStates)
  const first = searchOnce(timed, 1, dependsOnTime ? few : model.check.maxStates)
  if (first?.finding.kind === 'limit') return dependsOnTime ? null : first
  if (first?.finding.kind !== 'held' || !first.search.scheduler.hasHeldBackTimer) return first
  const second = searchOnce(timed, MANY_TICKS, Math.min(FEW_STATES, few))
  return second?.finding.kind === 'violated' ? second : first
}

/** Without a clock, a search couldn't honor the options that restrict time, or a setup that sleeps. */
function isWorthwhile({ model, scheduler, evidence }: AppSearch): boolean {
  const { fastCalls, startWithinMs, processes } = model.check
  if (!model.isTimed || !model.isWide || fastCalls || (startWithinMs !== null && processes === 'one'))
    return false
  const hasSetupSlept = evidence.edges
    .keys()
    .some(({ to }) => to.operations.some(({ kind, actor }) => kind !== 'call' && actor === SETUP))
  return !hasSetupSlept && (scheduler.hasHeldBackTimer || evidence.hasRivalTimers())
}

function searchOnce(timed: AppSearch, maxTicks: number, maxStates: number): Searched | null {
  const { app, check, observables } = timed.model
  const model = new AppModel(app, { ...check, maxStates }, [...omitTime(observables), 'stoppedClock'])
  model.maxTicks = maxTicks
  const searched = retryAfterRefinement(() => {
    const search = new AppSearch(model, timed.options)
    return { model, search, finding: search.run() }
  })
  const { finding } = searched
  if (finding.kind === 'held' || finding.kind === 'limit') return searched
  if (finding.kind !== 'violated') return null
  const loose = new AppModel(app, check, [...omitTime(model.observables), 'looseClock'])
  const path = retryAfterRefinement(() => follow(loose, new Replay(model, []), finding))
  return path && { ...searched, model: loose, finding: { ...finding, path } }
}

function omitTime(observables: ReadonlySet<Observable>): Observable[] {
  return [...observables].filter((one) => /^(?:locks|results|memory|random )/.test(one))
}

/** Returns the path of the same moves under the loose clock, or null unless it ends in the same violation. */
function follow(
  loose: AppModel,
  stopped: Replay,
  { path, invariant }: Finding & { kind: 'violated' },
): number[] | null {
  const replay = new Replay(loose, [])
  const choices: number[] = []
  for (const choice of path) {
    const wanted = stopped.listSuccessors()[choice]!
    const options = replay.listSuccessors()
    const index = options.findIndex((option) => identify(option) === identify(wanted))
    if (index < 0 || options[index]!.state.problem !== null) return null
    stopped.take(wanted)
    replay.take(options[index]!)
    choices.push(index)
  }
  const isSettled = replay.isSettled && staysSettled(replay)
  const found = catchError(AppProblem, () =>
    findViolation(loose, new InvariantEvaluator(loose), replay.state, isSettled),
  )
  return found === invariant ? choices : null
}

function identify({ move, state }: Successor): string {
  const { kind } = move
  const process = 'process' in move ? move.process.snapshot : null
  const operation = 'index' in move ? [move.index, process!.operations[move.index]!.site] : null
  const flags = ['request', 'action', 'overtakes', 'exits'].map((name) => Reflect.get(move, name))
  const channel = 'abandoned' in move ? move.abandoned.channel : null
  return JSON.stringify([kind, process?.name, operation, flags, channel, state.picks])
}

/** Only a scheduler with a clock knows whether a deadline would wake somebody. */
function staysSettled({ model, state }: Replay): boolean {
  model.observables.add('clock')
  try {
    return new Scheduler(model).schedule(state).isSettled
  } finally {
    model.observables.delete('clock')
  }
}
