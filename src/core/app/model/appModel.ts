/** One check of an application, with everything that has been computed about it. */
import { findRootActor, nameSharedSlot } from '../../base/app/names.ts'
import { sum } from '../../base/collections.ts'
import { estimateBytes } from '../../run/intern.ts'
import { type Check, SETUP } from '../check/readCheck.ts'
import type { Outline } from '../process/liveProcess.ts'
import { AppProblem, type Call, EPOCH, type Program } from '../process/program.ts'
import { Refusal, requireKnown } from '../refusal.ts'
import type { ParseSql } from '../sql/parseTree.ts'
import { createBackend } from './backends.ts'
import { CachedServer } from './cachedServer.ts'
import { Snapshots } from './snapshots.ts'
import type { Abandoned, AppState } from './state.ts'
import { StateFacts } from './stateFacts.ts'

export interface App extends Outline {
  readonly program: Program
  readonly parseSql: ParseSql
}

/**
 * What the code can observe. Each multiplies the states, so a search leaves it out until the code uses it: the `clock`,
 * `locks` that are held only briefly, and the moment at which `results` appear.
 */
export type Observable = 'clock' | 'locks' | 'results'

/** Tells a search to start again, because the model has gained an observable. */
export class ModelRefined extends Error {}

export class AppModel {
  readonly snapshots: Snapshots
  readonly servers: readonly CachedServer[]
  /** The state before anything has started. */
  readonly empty: AppState
  readonly requests: readonly string[]
  readonly workers: readonly string[]
  readonly observables: Set<Observable>
  readonly times = new Map<number, number>()
  private readonly abandoned = new Map<string, Abandoned>()
  private readonly loneCalls = new Map<Call, Abandoned>()

  constructor(
    readonly app: App,
    readonly check: Check & { readonly site: number },
    observables: readonly Observable[] = [],
  ) {
    this.observables = new Set(observables)
    this.snapshots = new Snapshots(app.program, check.name)
    this.requests = [...check.requests, ...check.afterwards.requests]
    this.workers = [...check.workers, ...check.afterwards.workers]
    const pauses = this.observables.has('locks') ? 'observable' : 'unprobed'
    this.servers = app.servers.map((declaration) =>
      locateRefusal(
        declaration.site,
        () => new CachedServer(declaration, createBackend(declaration, app.parseSql, pauses)),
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

  get bytes(): number {
    const factBytes = this.empty.facts.distinct * 3 * estimateBytes('')
    return factBytes + this.snapshots.bytes + sum(this.servers.map(({ bytes }) => bytes))
  }

  requireObservable(observable: Observable): void {
    if (this.observables.has(observable)) return
    this.observables.add(observable)
    if (observable === 'locks')
      for (const server of this.servers)
        server.replaceBackend(createBackend(server.declaration, this.app.parseSql, 'observable'))
    throw new ModelRefined()
  }

  /** Returns where an actor runs. */
  findSlot(actor: string): string {
    if (this.check.processes !== 'one' || this.workers.includes(actor)) return actor
    return nameSharedSlot(actor)
  }

  /** Processes are ordered as the check lists them, which is also the order in which a search tries them. */
  rankSlot(slot: string): number {
    return [SETUP, ...this.requests, ...this.workers].indexOf(findRootActor(slot))
  }

  internAbandoned(server: number, channel: string, calls: readonly Call[]): Abandoned {
    const lone = calls.length === 1 ? calls[0]! : null
    const known = lone && this.loneCalls.get(lone)
    if (known) return known
    const key = JSON.stringify([server, channel, calls])
    const abandoned = this.abandoned.get(key) ?? { id: this.abandoned.size, server, channel, calls }
    this.abandoned.set(key, abandoned)
    if (lone !== null) this.loneCalls.set(lone, abandoned)
    return abandoned
  }

  listIds({ servers, processes, abandoned, facts, now }: AppState): number[] {
    if (!this.times.has(now)) this.times.set(now, this.times.size)
    const ids = [facts.id, this.times.get(now)!, processes.length]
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

function locateRefusal<Result>(site: number, work: () => Result): Result {
  try {
    return work()
  } catch (error) {
    throw error instanceof Refusal ? new AppProblem(error.kind, error.localizable, site) : error
  }
}

/** Repeats some work until the model has all the observables that it needs. */
export function retryAfterRefinement<Result>(work: () => Result): Result {
  for (;;)
    try {
      return work()
    } catch (error) {
      if (!(error instanceof ModelRefined)) throw error
    }
}
