/** Holds what all states of one check share: its options, its servers, and the caches of every step computed so far. */

import type { ReplayPath } from '../../base/app/appResult.ts'
import { findRootActor, nameSharedSlot } from '../../base/app/names.ts'
import { sum } from '../../base/collections.ts'
import { estimateBytes } from '../../run/intern.ts'
import { type Check, SETUP } from '../check/readCheck.ts'
import type { Outline } from '../process/liveProcess.ts'
import { AppProblem, type Call, EPOCH, type Program } from '../process/program.ts'
import { Refusal, requireKnown } from '../refusal.ts'
import type { Action } from '../simulatedServer.ts'
import type { ParseSql } from '../sql/parseTree.ts'
import { createBackend } from './backends.ts'
import { CachedServer } from './cachedServer.ts'
import { Merger } from './merger.ts'
import { Snapshots } from './snapshots.ts'
import type { Abandoned, AppState } from './state.ts'
import { StateFacts } from './stateFacts.ts'

/** A loaded application, with the servers and checks that it declares. */
export interface App extends Outline {
  readonly program: Program
  readonly parseSql: ParseSql
}

/**
 * A detail that multiplies the states, so the model leaves it out until some code could notice it:
 *
 * - `clock`: the time, once the code reads it or something can expire.
 * - `locks`: that an autocommit write holds its locks for a moment, once a statement probes one, as NOWAIT does.
 * - `results`: the moment at which a request returns, once an `always` invariant reads its result.
 * - `memory`: every handshake and joint reply, once the requests of one process share memory (`interleavings.ts`).
 * - `begin 59000`: a run that begins at that time, once the code has a deadline that makes it matter (`boundaries.ts`).
 * - `random 7 0.5`: a value for `Math.random` at that site, once the code turns out to depend on it (`widenRandom.ts`).
 *
 * `storedTimes` and the `due` entries are the opposite: a large search has them while it can (`storedTimes.ts`).
 * `stoppedClock` and `looseClock` keep the model from gaining a clock (`stoppedClock.ts`).
 */
export type Observable = ReplayPath['senses'][number]

/** Thrown when the model gains an observable. The states found so far are then too coarse, so the search starts again. */
export class ModelRefined extends Error {}

export class AppModel {
  readonly snapshots: Snapshots
  readonly servers: readonly CachedServer[]
  /** The state before anything has started. */
  readonly empty: AppState
  /** These two include those of `afterwards`. */
  readonly requests: readonly string[]
  readonly workers: readonly string[]
  /** Only `requireObservable` and `setStoredTimes` change it. */
  readonly observables: Set<Observable>
  /** Numbers the values of `now`, which are too large to be ids themselves. */
  readonly timeIds = new Map<number, number>()
  /** Whether it has the moves of `wideMoves.ts`. An exercise has scripted stages instead. */
  readonly isWide: boolean
  /** Under `stoppedClock`, how often the intervals of one process may overtake something. */
  maxTicks = Infinity
  readonly merger: Merger = new Merger(this)
  private readonly sharing = new Set<string>()
  private readonly abandoned = new Map<string, Abandoned>()
  /** Finds the usual kind of abandoned connection, with a single call, without building its key. */
  private readonly abandonedByCall = new Map<Call, Abandoned>()

  /** Throws an `AppProblem` if a server's settings or the check's `faults` are invalid. */
  constructor(
    readonly app: App,
    readonly check: Check & { readonly site: number },
    observables: readonly Observable[] = [],
  ) {
    this.observables = new Set(observables)
    this.isWide = check.stage === undefined && !check.accept.includes('timing')
    const isScripted = check.stage === 'script'
    this.snapshots = new Snapshots(app.program, check.name, isScripted)
    this.requests = [...check.requests, ...check.afterwards.requests]
    this.workers = [...check.workers, ...check.afterwards.workers]
    if (isScripted) this.observables.add('clock')
    const searched = this.observables.has('locks') ? 'observable' : 'unprobed'
    const pauses = isScripted ? 'scripted' : searched
    this.servers = app.servers.map((declaration) =>
      locateRefusal(
        declaration.site,
        () => new CachedServer(declaration, createBackend(declaration, app.parseSql, pauses), isScripted),
      ),
    )
    const servers = this.servers.map((cached) =>
      locateRefusal(cached.declaration.site, () => cached.intern(cached.backend.server.start(EPOCH))),
    )
    this.empty = { servers, processes: [], abandoned: [], facts: new StateFacts(), now: 0, problem: null }
    locateRefusal(check.site, () => this.requireFaultTargets())
  }

  get isTimed(): boolean {
    return this.observables.has('clock')
  }

  /** Whether it stays without a clock, although the code uses one. */
  get ignoresClock(): boolean {
    return this.observables.has('stoppedClock') || this.observables.has('looseClock')
  }

  /** An estimate of the memory in use, for the search's limit. */
  get bytes(): number {
    const factBytes = this.empty.facts.distinct * 3 * estimateBytes('')
    return (
      factBytes +
      (this.merger.keys?.bytes ?? 0) +
      this.snapshots.bytes +
      sum(this.servers.map(({ bytes }) => bytes))
    )
  }

  /** Returns only if the model already has the observable. Otherwise it adds it, and throws `ModelRefined`. */
  requireObservable(observable: Observable): void {
    if (this.observables.has(observable) || (observable === 'clock' && this.ignoresClock)) return
    this.observables.add(observable)
    if (observable === 'locks')
      for (const server of this.servers)
        server.replaceBackend(createBackend(server.declaration, this.app.parseSql, 'observable'))
    this.refine()
  }

  /** Makes the search start again. */
  refine(): never {
    throw new ModelRefined()
  }

  /** The observable `memory` needs both a use of shared memory and an order to omit, which a search may meet in any order. */
  noteSharing(sign: 'use' | 'omission'): void {
    if (this.sharing.add(sign).size === 2) this.requireObservable('memory')
  }

  /** Returns where an actor runs: in a slot of its own, unless the check has `processes: 'one'`. Workers never share. */
  findSlot(actor: string): string {
    if (this.check.processes !== 'one' || this.workers.includes(actor)) return actor
    return nameSharedSlot(actor)
  }

  /** Processes are ordered as the check lists them, which is also the order in which a search tries them. */
  rankSlot(slot: string): number {
    return [SETUP, ...this.requests, ...this.workers].indexOf(findRootActor(slot))
  }

  /** Returns what a server could do by itself in a state, including its faults. */
  listActions({ servers, now }: AppState, server: number): readonly Action[] {
    return this.servers[server]!.getMoment(servers[server]!, now).actions
  }

  internAbandoned(server: number, channel: string, calls: readonly Call[]): Abandoned {
    const lone = calls.length === 1 ? calls[0]! : null
    const known = lone && this.abandonedByCall.get(lone)
    if (known) return known
    const key = JSON.stringify([server, channel, calls])
    const abandoned = this.abandoned.get(key) ?? { id: this.abandoned.size, server, channel, calls }
    this.abandoned.set(key, abandoned)
    if (lone !== null) this.abandonedByCall.set(lone, abandoned)
    return abandoned
  }

  /** Returns the key by which a search recognizes a state. */
  listIds(state: AppState): number[] {
    const { servers, processes, abandoned, facts, now } = state
    if (!this.timeIds.has(now)) this.timeIds.set(now, this.timeIds.size)
    if (this.merger.keys !== null) return this.merger.keys.listIds(state)
    const ids = [facts.id, this.timeIds.get(now)!, processes.length]
    for (const { id } of servers) ids.push(id)
    for (const { id } of processes) ids.push(id)
    for (const { id } of abandoned) ids.push(id)
    return ids
  }

  private requireFaultTargets(): void {
    const { servers } = this.app
    const services = servers.filter(({ kind }) => kind === 'service').map(({ name }) => name)
    for (const name of this.check.mayCrash ?? [])
      requireKnown(name, [...this.requests, ...this.workers, ...services])
    for (const name of this.check.mayTimeOut ?? [])
      requireKnown(
        name,
        servers.map((server) => server.name),
      )
  }
}

/** A `Refusal` has no position, so this turns one into an `AppProblem` at `site`. */
function locateRefusal<Result>(site: number, work: () => Result): Result {
  try {
    return work()
  } catch (error) {
    throw error instanceof Refusal ? new AppProblem(error.kind, error.localizable, site) : error
  }
}

/** Repeats some work until it ends without `ModelRefined`. That happens only once for each detail that the code can see. */
export function retryAfterRefinement<Result>(work: () => Result): Result {
  for (;;)
    try {
      return work()
    } catch (error) {
      if (!(error instanceof ModelRefined)) throw error
    }
}
