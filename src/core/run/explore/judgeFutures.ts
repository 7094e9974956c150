/** Checks liveness properties by examining the fault-free futures of every state that a search has found. */
import type { HandlerError } from '../../node/step.ts'
import type { Budgets } from '../../world/budgets.ts'
import type { Model } from '../../world/model.ts'
import type { AnyProperty, Judge } from '../../world/property.ts'
import { checkObligations, type Region, type RegionResult } from './checkObligations.ts'
import { judgeEventually } from './judgeEventually.ts'
import { Row, type RowSet } from './rows.ts'
import { type SearchLimit, SearchStopped } from './searchLimit.ts'
import type { Space } from './space.ts'

/** A search that has found every state within its budgets. */
export interface FinishedSearch {
  readonly model: Model
  readonly budgets: Budgets
  readonly space: Space
  readonly rows: RowSet
  /** The maximum number of states that one pass may add. */
  readonly maxRepaired: number
  /** Adds a state to `rows` and checks that it satisfies the invariants. */
  add(row: Row, parent: number): void
  /** Reports that the step being visited, from the row `index`, has thrown. */
  noteThrow(index: number, error: HandlerError): void
  /** Called for every state visited. Throws `SearchStopped` if the user has asked to stop. */
  readonly checkStop: () => void
  /** Throws `SearchStopped` if no more states can be stored. `otherBytes` is memory in use outside `rows`. */
  checkMemory(otherBytes?: number): void
}

/** The result for a liveness property. `index` is the row of the state that violates it. */
export type Future =
  | { readonly kind: 'held' }
  | { readonly kind: 'broken'; readonly index: number; readonly why: string }
  | { readonly kind: 'gaveUp'; readonly limit: SearchLimit }

type FutureJudge = Extract<Judge<never>['kind'], 'nonBlocking' | 'eventually' | 'afterRepair'>

const JUDGES: { readonly [kind in FutureJudge]: (region: Region) => RegionResult } = {
  nonBlocking: checkObligations,
  eventually: judgeEventually,
  afterRepair: checkObligations,
}

export function isFutureJudge(kind: string): kind is FutureJudge {
  return Object.hasOwn(JUDGES, kind)
}

/** Checks one liveness property over a region. Throws for any other kind of property. */
export function judgeRegion({ judge }: AnyProperty, region: Region): RegionResult {
  if (!isFutureJudge(judge.kind)) throw new Error(`${judge.kind} does not look ahead`)
  return JUDGES[judge.kind](region)
}

/**
 * Checks all liveness properties. If messages can be lost permanently, `eventually` and `afterRepair` are
 * checked twice: first with all messages still in flight, then with all of them lost.
 *
 * We don't try losing just a subset, because additional messages only enable more behavior. That argument
 * assumes that timers can fire at any time, so it can fail with a small `timeouts` budget. For example, one
 * message may do harm only after the repair, and a second message may undo that harm unless it is lost.
 */
export function judgeFutures(search: FinishedSearch): ReadonlyMap<string, Future> {
  const { model, space, rows, checkStop } = search
  const found = rows.size
  const futures = new Map<string, Future>()
  const open = (kind: FutureJudge) =>
    model.properties.filter(({ name, judge }) => judge.kind === kind && !futures.has(name))
  // A property that survives the first of two passes is still undecided.
  const judge = (kind: FutureJudge, first: number, isLastPass: boolean) => {
    for (const property of open(kind)) {
      const index = model.properties.indexOf(property)
      const region: Region = { model, space, rows, first, end: rows.size, property: index, checkStop }
      const met = judgeRegion(property, region)
      if (met.kind === 'broken' || isLastPass) futures.set(property.name, futureOf(met, kind, search.budgets))
    }
  }
  try {
    judge('nonBlocking', 0, true)
    for (const kind of ['eventually', 'afterRepair'] as const) {
      if (open(kind).length === 0) continue
      const repaired = kind === 'afterRepair'
      const first = repaired ? rows.size : 0
      if (repaired) addAftermaths(search, found, { repaired, withLoss: false })
      judge(kind, first, !space.allowsPermanentLoss)
      if (open(kind).length === 0) continue
      addAftermaths(search, found, { repaired, withLoss: true })
      judge(kind, first, true)
    }
  } catch (error) {
    if (!(error instanceof SearchStopped)) throw error
    for (const { name, judge } of model.properties)
      if (isFutureJudge(judge.kind) && !futures.has(name))
        futures.set(name, { kind: 'gaveUp', limit: error.limit })
  }
  return futures
}

function futureOf(met: RegionResult, kind: FutureJudge, budgets: Budgets): Future {
  if (met.kind !== 'unknown') return met
  return { kind: 'gaveUp', limit: { reason: 'undecided', budget: truncatingBudgets(kind, budgets) } }
}

/** Names the budgets that can truncate states. After a repair, timeouts are unlimited. */
function truncatingBudgets(kind: FutureJudge, { ticks, timeouts }: Budgets): string {
  const counted = Number.isFinite(timeouts) && kind !== 'afterRepair'
  return [...(counted ? [`timeouts ${timeouts}`] : []), ...(ticks > 0 ? [`ticks ${ticks}`] : [])].join(' or ')
}

/**
 * Applies the final faults (message loss, a repair, or both) to each of the first `found` states, and adds
 * every state that is then reachable without further faults.
 */
function addAftermaths(
  search: FinishedSearch,
  found: number,
  { repaired, withLoss }: { readonly repaired: boolean; readonly withLoss: boolean },
): void {
  const { space, rows, maxRepaired } = search
  // Invariants were checked with all messages still in flight, so a loss cannot add a violation.
  const add = (next: Row, parent: number) =>
    withLoss ? void rows.add(next, parent) : search.add(next, parent)
  const row = new Row(space.fixed)
  const first = rows.size
  for (let index = 0; index < found; index++) {
    search.checkStop()
    rows.read(index, row)
    const lost = withLoss ? space.losable(row, repaired) : []
    if (!withLoss || lost.length > 0) add(space.after(row, { lost, repaired }), index)
  }
  for (let index = first; index < rows.size; index++) {
    search.checkStop()
    search.checkMemory()
    if (rows.size - first > maxRepaired) throw new SearchStopped(tooMany(search, repaired))
    space.faultFreeSuccessors(rows.read(index, row), (next, threw) => {
      add(next, index)
      // Timeouts are unlimited after a repair, so a strict protocol's mistake may show only here.
      if (threw !== null && !withLoss && search.model.protocol.strict) search.noteThrow(index, threw)
    })
  }
}

function tooMany({ model, maxRepaired }: FinishedSearch, repaired: boolean): SearchLimit {
  const advice =
    model.options.wire === 'bag'
      ? ' (retries make the state space infinite with network=bag: try network=set)'
      : ''
  return {
    reason: 'states',
    budget: `${maxRepaired} states after a ${repaired ? 'repair' : 'loss'}${advice}`,
  }
}
