/** Searches the states of one check for a violation, with the fewest faults and unusual choices first. */

import { CheapestFirst } from '../../run/explore/cheapestFirst.ts'
import type { ExploreOptions } from '../../run/explore/exploration.ts'
import { INTERRUPTED, memoryLimit, type SearchLimit, stateLimit } from '../../run/explore/searchLimit.ts'
import { FAULT_KINDS } from '../check/checkOptions.ts'
import { ASSERTION, NEVER_STUCK } from '../check/readCheck.ts'
import type { AppModel } from '../model/appModel.ts'
import { requireBoundaries } from '../model/boundaries.ts'
import { Scheduler } from '../model/scheduler.ts'
import { type AppState, FAULT_OF_MOVE, type Move } from '../model/state.ts'
import { StateKeys } from '../model/stateKeys.ts'
import { AppProblem } from '../process/program.ts'
import { Evidence } from './evidence.ts'
import { InvariantEvaluator, listStuck } from './invariants.ts'
import { expandPath, listMergedSuccessors } from './mergedPaths.ts'
import { countOverlap, isSerial, LEAST_OVERLAP } from './overlap.ts'
import { dependsOnIdDigits } from './randomIds.ts'

export type AppSearchOptions = Pick<ExploreOptions, 'maxBytes' | 'onProgress'> & {
  /** The number of states after which the search starts again, and merges those that the code can't tell apart. */
  readonly mergeAfter?: number
  /** Measures the memory that is really in use, whereas `maxBytes` limits an estimate. */
  isMemoryFull?(): boolean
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
/** The cost of each further request that overlaps, which outweighs any number of faults. */
const OVERLAP_COST = 64 * FAULT_COST
/** A larger search starts again, with the fewest overlapping requests first. A smaller one needs the fewest faults. */
const MAX_PLAIN_STATES = 5000
/** The number of states between two checks of the memory limit and of `onProgress`. */
const PROGRESS_INTERVAL = 16
/** A smaller search compares states exactly. */
const MERGE_AFTER = 2000
/** So many states of the servers count as one of the search. */
const SERVER_STATES_PER_STATE = 2

/** One search, which can run only once. If `run` throws `ModelRefined`, start a new one on the same model. */
export class AppSearch {
  readonly evidence: Evidence
  readonly scheduler: Scheduler
  readonly evaluator: InvariantEvaluator
  private frontier: CheapestFirst<AppState>
  private ranksOverlap = false
  private isSerialOnly = false

  constructor(
    readonly model: AppModel,
    readonly options: AppSearchOptions,
  ) {
    model.merger.begin(options.mergeAfter === 0, () => new StateKeys(model))
    this.evidence = new Evidence(model)
    this.scheduler = new Scheduler(model)
    this.evaluator = new InvariantEvaluator(model, (name) => this.evidence.observeInvariant(name))
    this.frontier = createFrontier(model)
  }

  get states(): number {
    return this.frontier.visited
  }

  /** The runs that it is trying now. `overlap` is null if it takes those with any number of requests together. */
  get level(): { readonly overlap: number | null; readonly faults: number } {
    const { cost } = this.frontier
    return {
      overlap: this.ranksOverlap ? LEAST_OVERLAP + Math.floor(cost / OVERLAP_COST) : null,
      faults: Math.floor((cost % OVERLAP_COST) / FAULT_COST),
    }
  }

  /**
   * Stops at the first violation or problem. If the check expects one invariant by name, a violation of another is
   * returned only if the search then finishes, or reaches a limit, without finding that one.
   */
  run(): Finding {
    const { merger } = this.model
    const finding = this.exploreSerialRuns() ?? this.explore()
    if (merger.isOn && finding.kind === 'held' && !merger.keepsDraws) {
      merger.seesRandom = dependsOnIdDigits(this.model, this.evidence)
      merger.requireCurrent(false)
    }
    merger.end()
    return merger.isOn && 'path' in finding ? this.confirm(finding) : finding
  }

  /**
   * Many bugs of a worker need faults, but no race. Trying such runs first finds those, and shows early what the code
   * looks at after a fault. They get only as many states as a small search. Returns null unless they have a
   * finding that would end the whole search.
   */
  private exploreSerialRuns(): Finding | null {
    const { merger, workers, check } = this.model
    if (!merger.isOn || workers.length === 0 || FAULT_KINDS.every((kind) => check.faults[kind] === 0))
      return null
    this.isSerialOnly = true
    const finding = this.explore()
    this.isSerialOnly = false
    if (finding.kind === 'problem' || (finding.kind === 'violated' && this.isExpected(finding.invariant)))
      return finding
    this.restart()
    return null
  }

  private restart(): void {
    this.frontier.release()
    this.model.merger.keys?.forgetVisits()
    this.frontier = createFrontier(this.model)
  }

  private isExpected(invariant: string): boolean {
    return ['held', 'violated', invariant].includes(this.model.check.expect)
  }

  private explore(): Finding {
    const { frontier, model } = this
    let unexpected: Finding | null = null
    for (const state of frontier.visit()) {
      const limit = this.findLimit()
      if (limit !== null) {
        frontier.release()
        return unexpected ?? { kind: 'limit', limit }
      }
      if (
        !this.ranksOverlap &&
        frontier.visited > MAX_PLAIN_STATES &&
        this.gainsByOverlap() &&
        unexpected === null
      ) {
        this.ranksOverlap = true
        this.restart()
        return this.explore()
      }
      try {
        const invariant = this.visit(state)
        model.merger.requireCurrent(this.isLarge())
        if (invariant === undefined) continue
        const finding: Finding = { kind: 'violated', invariant, path: frontier.tracePath() }
        if (this.isExpected(invariant)) return finding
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

  /** Returns the finding with the path of a real run. If there is none, the search starts again without merging. */
  private confirm(finding: Extract<Finding, { path: unknown }>): Finding {
    const { model } = this
    const scheduler = new Scheduler(model)
    const listMoves = (state: AppState): readonly Move[] => scheduler.schedule(state).moves
    const { state, path } = expandPath(model, listMoves, finding.path) ?? model.merger.abandon()
    if (state.problem !== null) return { kind: 'problem', problem: state.problem, path }
    try {
      const invariant = findViolation(
        model,
        new InvariantEvaluator(model),
        state,
        scheduler.schedule(state).isSettled,
      )
      const isSame =
        finding.kind === 'trap' || (finding.kind === 'violated' && finding.invariant === invariant)
      return isSame ? { ...finding, path } : model.merger.abandon()
    } catch (problem) {
      if (!(problem instanceof AppProblem)) throw problem
      return { kind: 'problem', problem, path }
    }
  }

  /** The trials that look for deadlines may cost far more than the states themselves, so their work counts too. */
  private isLarge(): boolean {
    const { mergeAfter = MERGE_AFTER } = this.options
    const serverStates = this.model.servers.reduce((sum, { states }) => sum + states.size, 0)
    return this.frontier.visited >= mergeAfter || serverStates >= SERVER_STATES_PER_STATE * mergeAfter
  }

  private gainsByOverlap(): boolean {
    const { requests, afterwards } = this.model.check
    return Math.max(requests.length, afterwards.requests.length) > LEAST_OVERLAP
  }

  /** Expands a state, and returns the invariant that it violates, if any. Throws the state's `AppProblem`. */
  private visit(state: AppState): string | undefined {
    const { frontier, model, evidence } = this
    if (state.problem !== null) throw state.problem
    if (model.merger.keys?.tryVisit(state) === false) {
      frontier.skip(state)
      return undefined
    }
    const { moves, isSettled } = this.scheduler.schedule(state)
    requireBoundaries(model, state, () => this.scheduler.deadlines.list(state))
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
    const { overlap } = this.level
    let choice = 0
    for (const move of moves) {
      const fault = FAULT_OF_MOVE[move.kind]
      if (fault !== undefined) evidence.faults.add(fault)
      // A fault or an abandoned call may never happen, so a run can't rely on one to leave a cycle, unless a script forces it.
      const isFair =
        (fault === undefined && move.kind !== 'arrive' && !move.isWide) || model.check.stage === 'script'
      // A state without a spare round can stand for its copies that have spent one, but only if it is visited first.
      const isDeferred = move.isWide === true || (model.merger.isOn && 'isSpare' in move)
      const moveCost = fault === undefined ? Number(isDeferred) : FAULT_COST
      for (const next of listMergedSuccessors(context, state, move)) {
        for (const label of next.unusual) evidence.choices.add(label)
        const beyond = overlap === null ? 0 : Math.max(0, countOverlap(model, next) - overlap)
        const cost = beyond * OVERLAP_COST + moveCost + next.unusual.length
        if (!this.isSerialOnly || isSerial(model, next)) frontier.add(next, choice, cost, isFair)
        choice++
      }
    }
  }

  private findLimit(): SearchLimit | null {
    const { frontier, model } = this
    const { maxBytes = Infinity, onProgress, isMemoryFull } = this.options
    const maxStates = Math.min(model.check.maxStates, this.isSerialOnly ? MAX_PLAIN_STATES : Infinity)
    if (frontier.visited > maxStates) return stateLimit(maxStates)
    if (frontier.visited % PROGRESS_INTERVAL !== 0) return null
    const bytes = frontier.bytes + model.bytes + this.scheduler.bytes
    if (bytes > maxBytes || isMemoryFull?.()) return memoryLimit(Math.min(bytes, maxBytes))
    return onProgress?.({ worlds: frontier.visited, depth: frontier.depth }) === false ? INTERRUPTED : null
  }
}

function createFrontier(model: AppModel): CheapestFirst<AppState> {
  return new CheapestFirst(model.empty, (state) => model.listIds(state))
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
  const assertion = state.facts.values.hasFailedAssertion ? ASSERTION : undefined
  const builtIn = isStuck ? NEVER_STUCK : assertion
  if (!isRacing(state) || builtIn === expect) return builtIn
  const due = isSettled && !isStuck ? [...always, ...atEnd] : always
  const expectedFirst = due.includes(expect) ? [expect, ...due] : due
  return evaluator.findViolated(state, expectedFirst) ?? builtIn
}
