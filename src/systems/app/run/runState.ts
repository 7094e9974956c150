/** The state that the parts of a run share. `CheckContext` lasts for a whole check, and `RunState` for one run. */
import type { FaultKind } from '../../../core/app/check/checkOptions.ts'
import type { Check } from '../../../core/app/check/readCheck.ts'
import type { RaceEvent, RaceEventBody } from '../../../core/base/app/race.ts'
import type { SourceLine } from '../../../core/base/sourceLine.ts'
import type { LocalizableText } from '../../../core/base/text/localizableText.ts'
import type { Activity, Problem } from '../runtime/activity.ts'
import type { Server } from '../runtime/call.ts'
import type { Connections } from '../runtime/connections.ts'
import type { Jobs } from '../runtime/jobs.ts'
import { locateError } from '../runtime/stack.ts'
import type { Actor, Process } from './actor.ts'
import type { Chooser } from './choice.ts'
import type { Subject } from './subject.ts'

/** What outlives a run: resources to reuse, facts that later runs need, and observations for the report. */
export class CheckContext {
  /** The idle connections of discarded processes. A new process takes them over, which saves connecting. */
  readonly spareConnections: Connections[] = []
  /**
   * By process name, the connections that stay open between runs, because their code can't be loaded again and still
   * refers to them. That code is a test's invariants, or an application that `Subject.isKept`.
   */
  readonly keptConnections = new Map<string, Connections>()
  /** The servers that may differ from their initial data. `resetServers` restores them and empties the set. */
  readonly dirtyServers = new Set<Server>()
  /** The places where an actor has stayed missing for the whole time limit. `Quiescence` waits only once at each. */
  readonly knownWaits = new Set<string>()
  /** The origins of the packages' timers that have fired as sleeps, and those that `findHousekeeping` has ruled out. */
  readonly packageSleeps = new Set<string>()
  readonly housekeeping = new Set<string>()
  /** The actors that have read the clock before their first call in any run, which makes their start observable. */
  readonly earlyClockReaders = new Set<string>()
  /** The requests and workers that have sent a call. A pass warns about any other request. */
  readonly actorsWithCalls = new Set<string>()
  /** The servers that have received a call. Calls of the setup and of background work don't count. */
  readonly calledServers = new Set<Server>()
  /** For each request, the first few distinct results of all runs, keyed by their text. */
  readonly results = new Map<string, Map<string, LocalizableText>>()
  /** For each worker that has thrown without a fault, its first error. */
  readonly workerErrors = new Map<string, string>()
  /** The actors that have returned while one of their calls was pending, which suggests a missing `await`. */
  readonly returnedEarly = new Set<string>()
  /** The application's own calls of `Math.random`, by their places as text. */
  readonly draws = new Map<string, { readonly place: SourceLine; readonly isJitter: boolean }>()
  /** Set once `findHousekeeping` has finished. */
  isHousekeepingKnown = false
  /** Whether the latest run has filled a server's cache. No later run would behave like it, so it is discarded. */
  hasWarmedCache = false
  /** Whether any request has ever returned. If all of them always throw, a pass would be vacuous. */
  hasSucceeded = false
  /** Whether any run has ended a sleep of its own or left a TTL. This and the next two flags add assumptions to a pass. */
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
  /** The trace so far. Events refer to each other by index, so it is append-only. */
  readonly events: RaceEvent[] = []
  /** The faults injected so far. Each fault move increments its own count, which `allows` compares with the limit. */
  readonly faults: { [kind in FaultKind]: number } = { crashes: 0, timeouts: 0, pauses: 0, duplicates: 0 }
  /** The setup always takes the default move, and has no faults, no invariants and no trace. */
  phase: 'setup' | 'race' | 'afterwards' = 'setup'
  /** The number of moves so far, including the one in progress. */
  step = 0
  /** Whether `checkAlways` must run again. Set by a commit, a crash, a result, time, or code in a shared process. */
  hasChanged = true
  hasFailedAssertion = false
  /** Finds the line that an actor is running. That is slow, so it returns null unless `watchLines` has replaced it. */
  locate: (actor: Actor) => SourceLine | null = () => null
  /** A cache, from which `noteChange` evicts a server. */
  private readonly fingerprints = new Map<Server, string>()

  constructor(
    readonly context: CheckContext,
    readonly chooser: Chooser,
  ) {
    this.subject = context.subject
    this.check = context.subject.check
    this.jobs = context.activity.jobs
  }

  /** Whether a problem has ended the check. `stop` doesn't throw, so every loop of a run must test this. */
  get isStopped(): boolean {
    return this.context.activity.problem !== null
  }

  /** Ends the check, unless an earlier problem has. `place` defaults to the application's line on the stack. */
  stop(kind: Problem['kind'], text: LocalizableText, place?: SourceLine | null): void {
    this.context.activity.stop(kind, text, place)
  }

  locateError(error: unknown): SourceLine | null {
    return locateError(this.context.activity.sources, error)
  }

  /** Appends an event to the trace and returns its index. During the setup, it records nothing and returns -1. */
  record(actor: Actor | null, place: SourceLine | null, body: RaceEventBody): number {
    if (this.phase === 'setup') return -1
    return this.events.push({ step: this.step, actor: actor?.name ?? null, place, ...body }) - 1
  }

  /** Tells whether the check's budget has room for another fault of this kind. */
  allows(kind: FaultKind): boolean {
    return this.phase !== 'setup' && this.faults[kind] < this.check.faults[kind]
  }

  /** Asks the chooser for an index below `count`, in the middle of a move. */
  chooseValue(actor: Actor, count: number): number {
    const options = Array.from({ length: count }, (_, i) => ({
      kind: 'value' as const,
      actor: actor.name,
      detail: `${i}`,
      isPreemption: false,
    }))
    return this.chooser.choose(options, false)
  }

  /** Call this before any of a process's code runs. An invariant can read a shared process's memory, which may then change. */
  noteResumed(process: Process): void {
    process.isResumed = true
    this.hasChanged ||= process.isShared
  }

  /** Call this whenever a server's committed data may have changed. */
  noteChange(server: Server): void {
    this.hasChanged = true
    this.context.dirtyServers.add(server)
    this.fingerprints.delete(server)
  }

  /** Returns a string that changes when the committed data of any server does. */
  async fingerprint(): Promise<string> {
    const { servers } = this.subject
    for (const server of servers)
      if (!this.fingerprints.has(server)) this.fingerprints.set(server, await server.fingerprint())
    return JSON.stringify(servers.map((server) => this.fingerprints.get(server)))
  }
}
