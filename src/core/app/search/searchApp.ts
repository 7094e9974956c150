/** Searches the states of one check for a violation, with the fewest faults and unusual choices first. */

import { CheapestFirst } from '../../run/explore/cheapestFirst.ts'
import type { ExploreOptions } from '../../run/explore/exploration.ts'
import { INTERRUPTED, memoryLimit, type SearchLimit, stateLimit } from '../../run/explore/searchLimit.ts'
import { NEVER_STUCK } from '../check/readCheck.ts'
import type { AppModel } from '../model/appModel.ts'
import { Scheduler } from '../model/scheduler.ts'
import { type AppState, FAULT_OF_MOVE, type Move } from '../model/state.ts'
import { AppProblem } from '../process/program.ts'
import { Evidence } from './evidence.ts'
import { InvariantEvaluator, listStuck } from './invariants.ts'
import { expandPath, listMergedSuccessors } from './mergedPaths.ts'
import { dependsOnIdDigits } from './randomIds.ts'

export type AppSearchOptions = Pick<ExploreOptions, 'maxBytes' | 'onProgress'> & {
  /** The number of states after which the search starts again, and merges those that the code can't tell apart. */
  readonly mergeAfter?: number
}

/** How a search ended. A path has the index of each step among the successors of its state. */
export type Finding =
  | { readonly kind: 'held' }
  | { readonly kind: 'violated'; readonly invariant: string; readonly path: readonly number[] }
  | { readonly kind: 'problem'; readonly problem: AppProblem; readonly path: readonly number[] }
  /** A livelock: the path leads into a cycle in which no state is settled, and which no fair move leaves. */
  | { readonly kind: 'trap'; readonly path: readonly number[] }
  | { readonly kind: 'limit'; readonly limit: SearchLimit }

/** An unusual choice costs 1, so in practice a fault outweighs any number of them. */
const FAULT_COST = 1024
/** The number of states between two checks of the memory limit and of `onProgress`. */
const PROGRESS_INTERVAL = 16
const MERGE_AFTER = 2000

/** One search, which can run only once. If `run` throws `ModelRefined`, start a new one on the same model. */
export class AppSearch {
  readonly evidence: Evidence
  readonly scheduler: Scheduler
  readonly evaluator: InvariantEvaluator
  /** The number of visited states, indexed by the fewest faults that lead to them. */
  readonly statesByFaults: number[] = []
  private readonly frontier: CheapestFirst<AppState>

  constructor(
    readonly model: AppModel,
    private readonly options: AppSearchOptions,
  ) {
    model.merger.begin(options.mergeAfter === 0)
    this.evidence = new Evidence(model)
    this.scheduler = new Scheduler(model)
    this.evaluator = new InvariantEvaluator(model, (name) => this.evidence.observeInvariant(name))
    this.frontier = new CheapestFirst(model.empty, (state) => model.listIds(state))
  }

  get states(): number {
    return this.frontier.visited
  }

  /**
   * Stops at the first violation or problem. If the check expects one invariant by name, a violation of another is
   * returned only if the search then finishes, or reaches a limit, without finding that one.
   */
  run(): Finding {
    const { merger } = this.model
    const finding = this.explore()
    if (merger.isOn && finding.kind === 'held' && !merger.keepsDraws) {
      merger.seesRandom = dependsOnIdDigits(this)
      merger.requireCurrent(false)
    }
    merger.end()
    return merger.isOn && 'path' in finding ? confirmFinding(this, finding) : finding
  }

  private explore(): Finding {
    const { frontier, model } = this
    let unexpected: Finding | null = null
    for (const state of frontier.visit()) {
      const limit = this.findLimit()
      if (limit !== null) return unexpected ?? { kind: 'limit', limit }
      try {
        const invariant = this.visit(state)
        model.merger.requireCurrent(frontier.visited >= (this.options.mergeAfter ?? MERGE_AFTER))
        if (invariant === undefined) continue
        const finding: Finding = { kind: 'violated', invariant, path: frontier.tracePath() }
        if (['held', 'violated', invariant].includes(model.check.expect)) return finding
        unexpected ??= finding
      } catch (problem) {
        if (!(problem instanceof AppProblem)) throw problem
        model.merger.requireCurrent(false)
        return { kind: 'problem', problem, path: frontier.tracePath() }
      }
    }
    const mayCycle = this.evidence.edges.keys().some(({ to }) => to.isLooping)
    const path = mayCycle ? frontier.findTrap() : null
    return unexpected ?? (path === null ? { kind: 'held' } : { kind: 'trap', path })
  }

  /** Expands a state, and returns the invariant that it violates, if any. Throws the state's `AppProblem`. */
  private visit(state: AppState): string | undefined {
    const { frontier, model, evidence } = this
    if (state.problem !== null) throw state.problem
    model.merger.keys?.noteVisit(state)
    const faults = Math.floor(frontier.cost / FAULT_COST)
    this.statesByFaults[faults] = (this.statesByFaults[faults] ?? 0) + 1
    const { moves, isSettled } = this.scheduler.schedule(state)
    this.addSuccessors(state, moves)
    if (isSettled) frontier.markGoal()
    if (isRacing(state)) evidence.addState(state, isSettled)
    evidence.hasBranched ||= moves.length > 1
    return findViolation(model, this.evaluator, state, isSettled)
  }

  /** Numbers the successors in the same order as `Replay.listSuccessors`, so that a path can be replayed. */
  private addSuccessors(state: AppState, moves: readonly Move[]): void {
    const { frontier, model, evidence } = this
    const context = { model, observer: evidence.observer, isTrial: false }
    let choice = 0
    for (const move of moves) {
      const fault = FAULT_OF_MOVE[move.kind]
      if (fault !== undefined) evidence.faults.add(fault)
      // A fault or an abandoned call may never happen, so a run can't rely on one to leave a cycle.
      const isFair = fault === undefined && move.kind !== 'arrive'
      for (const next of listMergedSuccessors(context, state, move)) {
        for (const label of next.unusual) evidence.choices.add(label)
        const cost = (fault === undefined ? 0 : FAULT_COST) + next.unusual.length
        frontier.add(next, choice++, cost, isFair)
      }
    }
  }

  private findLimit(): SearchLimit | null {
    const { frontier, model } = this
    const { maxBytes = Infinity, onProgress } = this.options
    if (frontier.visited > model.check.maxStates) return stateLimit(model.check.maxStates)
    if (frontier.visited % PROGRESS_INTERVAL !== 0) return null
    if (frontier.bytes + model.bytes + this.scheduler.bytes > maxBytes) return memoryLimit(maxBytes)
    return onProgress?.({ worlds: frontier.visited, depth: frontier.depth }) === false ? INTERRUPTED : null
  }
}

/** Returns a merging search's finding with the path of a real run. If there is none, the search starts again without merging. */
function confirmFinding({ model }: AppSearch, finding: Finding & { path: readonly number[] }): Finding {
  const scheduler = new Scheduler(model)
  const run = expandPath(model, (state) => scheduler.schedule(state).moves, finding.path)
  if (run === null) return model.merger.abandon()
  const { state, path } = run
  try {
    if (state.problem !== null) throw state.problem
    const invariant = findViolation(
      model,
      new InvariantEvaluator(model),
      state,
      scheduler.schedule(state).isSettled,
    )
    if (finding.kind === 'trap' || (finding.kind === 'violated' && finding.invariant === invariant))
      return { ...finding, path }
  } catch (problem) {
    if (!(problem instanceof AppProblem)) throw problem
    return { kind: 'problem', problem, path }
  }
  return model.merger.abandon()
}

/** Whether the setup is over. Faults, and the check's own invariants, apply only from then on. */
export function isRacing({ facts }: AppState): boolean {
  return (facts.values.phase ?? 'setup') !== 'setup'
}

/**
 * Returns an invariant that is false in this state, and prefers the expected one. `atEnd` applies only to a settled
 * state in which nobody is stuck. Throws whatever `InvariantEvaluator.evaluate` throws.
 */
export function findViolation(
  model: AppModel,
  evaluator: InvariantEvaluator,
  state: AppState,
  isSettled: boolean,
): string | undefined {
  const { always, atEnd, expect } = model.check
  const isStuck = isSettled && listStuck(model, state).length > 0
  const builtIn = isStuck ? NEVER_STUCK : undefined
  if (!isRacing(state) || builtIn === expect) return builtIn
  const due = isSettled && !isStuck ? [...always, ...atEnd] : always
  const expectedFirst = due.includes(expect) ? [expect, ...due] : due
  return evaluator.findViolated(state, expectedFirst) ?? builtIn
}
