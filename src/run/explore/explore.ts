/**
 * explore: tries every schedule of a model within budgets, breadth first, so that the first story is a shortest one.
 *
 * A world is a row of integers: one interned id for each node's state, timers, disk and fold, then the sorted ids of the
 * messages in flight. A handler runs once for each pair of state and event, and not once for each world. Rows lie in typed
 * arrays (`rows.ts`) and are compared by fingerprint; in exact mode by their contents as well. `test/run/explore/naive.ts` is the same search
 * over plain objects: slow, obvious, and the oracle of this one.
 *
 * There is no symmetry reduction: worlds that differ only by a swap of similar nodes are counted one by one. A sound one
 * would have to rename nodes inside states and messages, which hold names wherever their author put them, and it would cost
 * more than rows of ids save. Ballots, priorities and ties also depend on names, so that few protocols are symmetric.
 */
import type { Bound, Verdict } from '../../base/verdict.ts'
import { begin } from '../../world/apply.ts'
import { type Budgets, budgetsOf, budgetWords } from '../../world/budgets.ts'
import type { Choice } from '../../world/choice.ts'
import type { Model } from '../../world/model.ts'
import type { AnyProperty } from '../../world/property.ts'
import { defaultProperties } from '../../world/protocol.ts'
import type { World } from '../../world/world.ts'
import { NO_THROW, threwAtFirst } from '../judgeRun.ts'
import { replay } from '../replay.ts'
import { type FinishedSearch, isFutureJudge, judgeFutures, SearchStopped } from './judgeFutures.ts'
import { rootsOf } from './roots.ts'
import { expectedCollisions, Row, RowSet } from './rows.ts'
import { type Finding, type Helpers, searchTogether } from './searchTogether.ts'
import { Space } from './space.ts'
import { storyOf } from './storyOf.ts'

/** Where a search begins, what it judges, and when it gives up. */
export interface ExploreOptions {
  /** Where to begin; the first world of the model by default. What was spent before does not count. */
  readonly from?: World
  /** Names of the properties to judge; all of the model's by default, but for those that must be named. */
  readonly properties?: readonly string[]
  readonly budgets?: Partial<Budgets>
  /** Gives up beyond this many distinct worlds. Default: two million. */
  readonly maxWorlds?: number
  /** Gives up on `afterRepair` properties beyond this many worlds after a repair. Default: 200,000. */
  readonly maxRepaired?: number
  /** Gives up before the rows of worlds take more bytes than this, without the values behind their ids. Default: no limit. */
  readonly maxBytes?: number
  /** The deepest level that is searched. Default: no limit. */
  readonly maxDepth?: number
  /** Compares rows and not only their fingerprints. */
  readonly exact?: boolean
  /** Threads that join a search when it turns out to be long. They change how fast it is, and nothing else. */
  readonly helpers?: Helpers
  /** Called now and then. `false` stops the search, and its verdicts are `gaveUp`. */
  onProgress?(seen: { readonly worlds: number; readonly depth: number }): boolean
}

/** What a search has found, and how much it has looked at. */
export interface Exploration {
  /** One verdict for each property, in the order asked for. `NoThrow` is added if a handler threw. */
  readonly verdicts: readonly Verdict<Choice>[]
  /** Different worlds. */
  readonly distinct: number
  /** The first world, once a set of traitors, and every (world, choice), self-loops included. */
  readonly generated: number
  /** Levels as TLC prints them. */
  readonly depth: number
  /** How often handlers were called on this thread. All other steps were remembered. */
  readonly handlerCalls: number
  /** Pairs of worlds that fingerprints alone would have merged: seen in exact mode, expected otherwise. */
  readonly collisions: number
}

/**
 * Tries every schedule within the budgets, so that the story of what breaks is a shortest one. A search that was stopped
 * or reached a limit answers `gaveUp`.
 *
 * ```ts
 * import { explore, makeModel, protocols, requestBody } from 'splitbrain'
 *
 * const twoPhaseCommit = protocols.find(({ name }) => name === 'two-phase-commit')!
 * const clients = { ann: [{ to: 'tm', body: requestBody(twoPhaseCommit, 'begin', { tx: 't1' }) }] }
 * const model = makeModel(twoPhaseCommit, { names: ['tm', 'rm1'], clients })
 * const [verdict] = explore(model, { properties: ['AC1'], budgets: { crashes: 1, timeouts: 1 } }).verdicts
 * console.log(verdict?.kind) // held
 * ```
 */
export function explore(model: Model, options: ExploreOptions = {}): Exploration {
  return new Search(model, options).run()
}

/** A level with a smaller part of all rows is not worth waiting for others. */
const NARROW = 0.01

/** How many worlds are visited before the search asks whether to stop. */
const PROGRESS_EVERY = 64
const BY_HAND = 'stopped by hand'
const DEPTH = 'depth '
const MAX_WORLDS = 2_000_000
const NEVER_SHOWN =
  'no schedule within the budgets shows it: whatever rests on it has not been put to the test'

class Search {
  private readonly model: Model
  private readonly budgets: Budgets
  private readonly root: World
  private readonly space: Space
  private rows: RowSet
  private readonly found = new Map<string, Finding>()
  private readonly unknown = new Map<string, string>()
  private readonly shown = new Set<string>()
  private readonly judged: (string | null | undefined)[][]
  private readonly wanted: ReadonlySet<string>
  /** Indexes of the properties that are judged on every new world. */
  private readonly always: readonly number[]
  private readonly sometimes: readonly number[]
  private readonly judgesRest: boolean
  /** The traitors, by first world. */
  private readonly betrayals = new Map<number, readonly Choice[]>()
  private generated = 0
  private depth = 1
  private stopped: string | null = null
  private cut = false
  private visits = 0
  /** Rows below this number are reached by the model's own choices; those above follow an `Aftermath`. */
  private mainRows = 0
  /** How many worlds several threads have found; null if one thread has searched alone. */
  private foundTogether: number | null = null

  constructor(
    model: Model,
    private readonly options: ExploreOptions,
  ) {
    this.model =
      options.properties === undefined
        ? { ...model, properties: defaultProperties(model) }
        : onlyProperties(model, options.properties)
    this.budgets = budgetsOf(this.model, options.budgets)
    this.root =
      options.from === undefined ? begin(this.model).world : withFolds(model, this.model, options.from)
    this.space = new Space(this.model, this.budgets, this.root)
    this.rows = new RowSet(options.exact ?? false)
    this.judged = this.model.properties.map(() => [])
    this.wanted = new Set(this.model.properties.map((p) => p.name))
    const kinds = this.model.properties.map((p) => p.judge.kind)
    this.always = kinds.flatMap((kind, p) => (kind === 'always' ? [p] : []))
    this.sometimes = kinds.flatMap((kind, p) => (kind === 'sometimes' ? [p] : []))
    this.judgesRest = kinds.includes('atRest')
  }

  run(): Exploration {
    const roots = rootsOf(this.model, this.root, this.budgets)
    for (const { world, trace } of roots) this.betrayals.set(this.add(this.space.rowOf(world), -1), trace)
    this.generated = roots.length
    this.judgeFirstBoot()
    this.search()
    const names = this.found.has(NO_THROW) ? [NO_THROW, ...this.wanted] : [...this.wanted]
    return {
      verdicts: names.map((name) => this.verdict(name)),
      distinct: this.mainRows,
      generated: this.generated,
      depth: this.depth,
      handlerCalls: this.space.nodes.handlerCalls,
      collisions: this.options.exact ? this.rows.collisions : expectedCollisions(this.mainRows),
    }
  }

  /** If the machine has no more memory, what was found until then counts. */
  private search(): void {
    try {
      this.breadthFirst()
      this.mainRows = this.foundTogether ?? this.rows.size
      if (this.stopped === null && !this.allBroken()) this.judgeFutures()
    } catch (error) {
      if (!(error instanceof RangeError && /allocation failed/.test(error.message))) throw error
      this.stopped = 'all the memory that this machine gives'
      this.mainRows ||= this.rows.size
    } finally {
      this.options.helpers?.end()
    }
  }

  private breadthFirst(): void {
    const { maxWorlds = MAX_WORLDS, maxDepth = Number.POSITIVE_INFINITY } = this.options
    const row = new Row(this.space.fixed)
    let levelEnd = this.rows.size
    for (let index = 0; index < this.rows.size; index++) {
      if (index === levelEnd) {
        if (this.depth >= maxDepth) {
          this.stopped = `${DEPTH}${maxDepth}`
          return
        }
        this.depth++
        levelEnd = this.rows.size
        if (this.searchTogether(index)) return
      }
      if (this.allBroken()) return
      if (this.rows.size > maxWorlds) {
        this.stopped = `${maxWorlds} worlds`
        return
      }
      this.stopped = this.whatIsFull()
      if (this.stopped !== null) return
      if (this.isStopped()) {
        this.stopped = BY_HAND
        return
      }
      this.expand(index, this.rows.read(index, row))
    }
  }

  /** Leaves the rest to several threads, if they are there. `first` is the first row of a level. */
  private searchTogether(first: number): boolean {
    const { model, space, rows, depth, options } = this
    const { helpers, maxWorlds = MAX_WORLDS, maxDepth = Number.POSITIVE_INFINITY } = options
    if (helpers === undefined || options.exact || rows.size < helpers.joinAfter) return false
    if (rows.size - first < NARROW * rows.size || !helpers.areReady()) return false
    const settled = new Set([...this.found.keys(), ...this.shown])
    const whyStop = (seen: { readonly worlds: number; readonly depth: number; readonly bytes: number }) => {
      if (options.onProgress?.(seen) === false) return BY_HAND
      return seen.bytes > (options.maxBytes ?? Number.POSITIVE_INFINITY)
        ? `${options.maxBytes} bytes of memory`
        : null
    }
    const levels = searchTogether(
      { model, space, rows, first, depth, settled, maxWorlds, maxDepth, whyStop },
      helpers,
    )
    if (levels === null) return false
    this.generated += levels.generated
    this.depth = levels.depth
    this.cut ||= levels.cut
    this.stopped = levels.stopped
    const looksAhead = model.properties.some(({ judge }) => isFutureJudge(judge.kind))
    for (const [name, finding] of levels.found)
      this.found.set(name, looksAhead ? finding : { ...finding, index: levels.addPath(finding.index) })
    for (const name of levels.shown) this.shown.add(name)
    this.foundTogether = levels.distinct
    // A story needs the rows that lead there, and the future all of them.
    if (looksAhead) this.rows = levels.rows()
    return true
  }

  /** The limit that keeps the search from storing more worlds, or null. `otherBytes` are held outside its rows. */
  private whatIsFull(otherBytes = 0): string | null {
    const { maxBytes } = this.options
    if (this.rows.isFull) return `${this.rows.size} worlds, the most a search can hold`
    return maxBytes !== undefined && this.rows.bytes(PROGRESS_EVERY) + otherBytes > maxBytes
      ? `${Math.ceil(maxBytes / 1024 ** 2)} MB of memory`
      : null
  }

  /** Called for every world that is visited, in each pass. */
  private isStopped(): boolean {
    if (++this.visits % PROGRESS_EVERY !== 0) return false
    return this.options.onProgress?.({ worlds: this.rows.size, depth: this.depth }) === false
  }

  private expand(index: number, row: Row): void {
    this.cut ||= this.space.isCut(row)
    this.space.successors(row, (next, threw) => {
      this.generated++
      this.add(next, index)
      if (threw !== null && !this.found.has(NO_THROW))
        this.found.set(NO_THROW, { index, last: this.space.choice(), why: threw.message })
    })
    if (this.judgesRest) this.judgeAtRest(index, row)
  }

  private add(row: Row, parent: number): number {
    const index = this.rows.add(row, parent)
    if (!this.rows.isNew) return index
    for (const p of this.always) this.judge(this.model.properties[p]!, p, row, index)
    for (const p of this.sometimes) this.show(this.model.properties[p]!, p, row)
    return index
  }

  private show(property: AnyProperty, p: number, row: Row): void {
    if (property.judge.kind !== 'sometimes' || this.shown.has(property.name)) return
    const fold = this.space.fold(p, this.space.foldId(row, p))
    if (property.judge.shown(fold, this.model.cluster)) this.shown.add(property.name)
  }

  /** Judges each distinct fold once, and keeps the first world in which it fails. */
  private judge(property: AnyProperty, p: number, row: Row, index: number): void {
    const id = this.space.foldId(row, p)
    let why = this.judged[p]![id]
    if (why === null || this.found.has(property.name)) return
    if (why === undefined) {
      if (property.judge.kind !== 'always' && property.judge.kind !== 'atRest') return
      why = property.judge.broken(this.space.fold(p, id), this.model.cluster)
      this.judged[p]![id] = why
    }
    if (why !== null) this.found.set(property.name, { index, why })
  }

  private judgeAtRest(index: number, row: Row): void {
    if (this.space.isCut(row)) return
    let moves = false
    this.space.calmSuccessors(row, (next) => {
      moves ||= !this.rows.equals(index, next)
    })
    if (moves) return
    this.model.properties.forEach((property, p) => {
      if (property.judge.kind === 'atRest') this.judge(property, p, row, index)
    })
  }

  private judgeFutures(): void {
    for (const [name, future] of judgeFutures(this.finished())) {
      if (future.kind === 'broken') this.found.set(name, future)
      if (future.kind === 'gaveUp') this.unknown.set(name, future.budget)
    }
  }

  private finished(): FinishedSearch {
    const { model, budgets, space, rows, options } = this
    return {
      model,
      budgets,
      space,
      rows,
      maxRepaired: options.maxRepaired ?? 200_000,
      add: (row, parent) => void this.add(row, parent),
      checkStop: () => {
        if (this.isStopped()) throw new SearchStopped(BY_HAND)
      },
      checkMemory: (otherBytes) => {
        const full = this.whatIsFull(otherBytes)
        if (full !== null) throw new SearchStopped(full)
      },
    }
  }

  private verdict(property: string): Verdict<Choice> {
    const bound = this.bound()
    const finding = this.found.get(property)
    if (finding !== undefined) {
      const { betrayals, mainRows } = this
      const story = storyOf(this.finished(), { betrayals, mainRows }, property, finding)
      return {
        kind: 'broken',
        property,
        ...story,
        why: this.whyAfter(story.trace, property) ?? story.why,
        bound,
      }
    }
    if (this.shown.has(property)) return { kind: 'held', property, bound }
    const budget = this.unknown.get(property) ?? this.stopped
    if (budget !== null) return { kind: 'gaveUp', property, budget, bound }
    const judge = this.model.properties.find((p) => p.name === property)?.judge
    if (judge?.kind === 'sometimes') return { kind: 'broken', property, why: NEVER_SHOWN, trace: [], bound }
    return { kind: 'held', property, bound }
  }

  /**
   * What a property says at the end of a story. Equal worlds may remember the same things in another order, and `why` may name
   * them in that order.
   */
  private whyAfter(trace: readonly Choice[], property: string): string | null {
    const p = this.model.properties.findIndex(({ name }) => name === property)
    const judge = this.model.properties[p]?.judge
    if (judge?.kind !== 'always' && judge?.kind !== 'atRest') return null
    const { worlds } = replay(this.model, this.root, trace)
    return judge.broken(worlds.at(-1)!.folds[p]!, this.model.cluster)
  }

  private bound(): Bound {
    return {
      driver: 'explore',
      worlds: this.mainRows,
      depth: this.depth,
      budgets: budgetWords(this.model, this.budgets),
      cut: this.cut,
      // At the deepest level all worlds of that level are there; any other limit ends the search within one.
      ...(this.stopped !== null && !this.stopped.startsWith(DEPTH) && { partial: true }),
    }
  }

  private judgeFirstBoot(): void {
    if (this.options.from !== undefined) return
    const why = threwAtFirst(this.model)
    if (why !== null) this.found.set(NO_THROW, { index: 0, why })
  }

  private allBroken(): boolean {
    if (this.found.size + this.shown.size === 0) return false
    return (
      this.found.has(NO_THROW) ||
      (this.wanted.size > 0 && [...this.wanted].every((name) => this.found.has(name) || this.shown.has(name)))
    )
  }
}

/** The same model, keeping track of some properties only. Throws `RangeError` for an unknown name. */
export function onlyProperties(model: Model, names: readonly string[]): Model {
  const known = model.properties.map((property) => property.name)
  const chosen = names.map((name) => {
    const property = model.properties.find((p) => p.name === name)
    if (property === undefined)
      throw new RangeError(
        `${model.protocol.name} has no property "${name}"; it has ${known.join(', ') || 'none'}`,
      )
    return property
  })
  return { ...model, properties: chosen }
}

function withFolds(all: Model, some: Model, world: World): World {
  const folds = some.properties.map((property) => world.folds[all.properties.indexOf(property)]!)
  return { ...world, folds }
}
