/** The state that all parts of one run share, and the record of its events. */
import type { FaultKind } from '../../../core/app/check/checkOptions.ts'
import type { Check } from '../../../core/app/check/readCheck.ts'
import type { RaceEvent, RaceEventBody } from '../../../core/base/app/race.ts'
import type { LocalizableText } from '../../../core/base/localizableText.ts'
import type { SourceLine } from '../../../core/base/sourceLine.ts'
import type { Activity, Problem } from '../runtime/activity.ts'
import type { Server } from '../runtime/call.ts'
import type { Connections } from '../runtime/connections.ts'
import type { Jobs } from '../runtime/jobs.ts'
import { locateError } from '../runtime/stack.ts'
import type { Actor } from './actor.ts'
import type { Chooser } from './choice.ts'
import type { Subject } from './subject.ts'

/** What the runs of one check have in common. */
export class CheckContext {
  readonly spareConnections: Connections[] = []
  /** The connections of an application that is kept, and those of a test's invariants. */
  readonly keptConnections = new Map<string, Connections>()
  /** The servers that may differ from their initial data. */
  readonly dirtyServers = new Set<Server>()
  /** The places at which an actor has been seen to wait for something that we can't see. */
  readonly knownWaits = new Set<string>()
  /** The actors that have read the clock before their first call. A driver may do so only when it connects. */
  readonly earlyClockReaders = new Set<string>()
  /** The actors that have made a call, and the servers that have got one. */
  readonly actorsWithCalls = new Set<string>()
  readonly calledServers = new Set<Server>()
  /** The distinct results of each request, by their text. */
  readonly results = new Map<string, Map<string, LocalizableText>>()
  /** For each worker that has thrown without a fault, its first error. */
  readonly workerErrors = new Map<string, string>()
  /** The requests that have returned while a call of theirs was under way. */
  readonly returnedEarly = new Set<string>()
  /** Whether the latest run has filled a server's cache, and so can't be repeated. */
  hasWarmedCache = false
  hasSucceeded = false
  isTimed = false
  hasPolled = false
  usesRandom = false

  constructor(
    readonly subject: Subject,
    readonly activity: Activity,
  ) {}
}

export class RunState {
  readonly subject: Subject
  readonly check: Check
  readonly jobs: Jobs
  readonly events: RaceEvent[] = []
  readonly faults: { [kind in FaultKind]: number } = { crashes: 0, timeouts: 0, pauses: 0, duplicates: 0 }
  phase: 'setup' | 'race' | 'afterwards' = 'setup'
  /** The number of moves so far. */
  step = 0
  /** Whether an invariant might now get other answers than when it was last evaluated. */
  hasChanged = true
  /** Finds the line of an actor's running code. Only a replay does, because that is slow. */
  locate: (actor: Actor) => SourceLine | null = () => null
  private readonly fingerprints = new Map<Server, string>()

  constructor(
    readonly context: CheckContext,
    readonly chooser: Chooser,
  ) {
    this.subject = context.subject
    this.check = context.subject.check
    this.jobs = context.activity.jobs
  }

  get isStopped(): boolean {
    return this.context.activity.problem !== null
  }

  stop(kind: Problem['kind'], text: LocalizableText, place?: SourceLine | null): void {
    this.context.activity.stop(kind, text, place)
  }

  locateError(error: unknown): SourceLine | null {
    return locateError(this.context.activity.sources, error)
  }

  /** Returns the index of the event. The setup is left out of the record. */
  record(actor: Actor | null, place: SourceLine | null, body: RaceEventBody): number {
    if (this.phase === 'setup') return -1
    return this.events.push({ step: this.step, actor: actor?.name ?? null, place, ...body }) - 1
  }

  allows(kind: FaultKind): boolean {
    return this.phase !== 'setup' && this.faults[kind] < this.check.faults[kind]
  }

  chooseValue(actor: Actor, count: number): number {
    const options = Array.from({ length: count }, (_, i) => ({
      kind: 'value' as const,
      actor: actor.name,
      detail: `${i}`,
      isPreemption: false,
    }))
    return this.chooser.choose(options, false)
  }

  noteChange(server: Server): void {
    this.hasChanged = true
    this.context.dirtyServers.add(server)
    this.fingerprints.delete(server)
  }

  /** Identifies the committed data of all servers. */
  async fingerprint(): Promise<string> {
    const { servers } = this.subject
    for (const server of servers)
      if (!this.fingerprints.has(server)) this.fingerprints.set(server, await server.fingerprint())
    return JSON.stringify(servers.map((server) => this.fingerprints.get(server)))
  }
}
