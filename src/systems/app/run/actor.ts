/** A request, a worker, one call of a service, or the background work of a copy of the application. */
import { findRootActor } from '../../../core/base/app/names.ts'
import { randomStream } from '../../../core/base/random.ts'
import type { SourceLine } from '../../../core/base/sourceLine.ts'
import type { Call } from '../runtime/call.ts'
import type { AppProcess, Caller } from '../runtime/caller.ts'
import type { Connections } from '../runtime/connections.ts'
import type { Timer, TimerRequest } from '../runtime/timer.ts'
import { History } from './history.ts'
import type { Copy } from './subject.ts'

/** The memory and the connections that a crash destroys. Its actors all run the same copy of the application. */
export class Process implements AppProcess {
  state: AppProcess['state'] = 'running'
  /** Null until `Processes.load` begins to load the copy. */
  copy: Promise<Copy> | null = null
  /** The copy, once it has loaded. */
  loaded: Copy | null = null
  /** Cleared before each move, and set when we start an actor, deliver a reply or fire a timer in this process. */
  isResumed = false

  constructor(
    /** The name of its only actor, or of the first that shares it. */
    readonly name: string,
    readonly isShared: boolean,
    readonly connections: Connections,
  ) {}
}

/** Connects an actor to the call table and the clock of its run. `Actors` implements it. */
export interface ActorHooks {
  hold(actor: Actor, call: Call): Promise<unknown>
  startTimer(actor: Actor, request: TimerRequest): Timer
  readOffset(actor: Actor): number
  /** `place` is null for a call in a package. `isJitter` means that a timer has followed, before any call. */
  noteRandom(place: SourceLine | null, isJitter: boolean): void
  failAssertion(actor: Actor, text: string): void
  noteLostRace(actor: Actor): void
  noteLog(actor: Actor, text: string): void
  noteError(actor: Actor, error: unknown): void
}

/** The number of values that the seeded `Math.random()` can return. */
const FRACTIONS = 2 ** 32

/** An actor is also the `Caller` of its code, so the gates and the virtual timers reach the run through it. */
export class Actor implements Caller {
  /** The line of its last `Math.random()`, until it makes a call. */
  private latestDraw: SourceLine | null = null
  readonly role = 'actor'
  readonly history = new History()
  borrowing = 0
  /** A `waiting` request hasn't started, and a `waiting` worker is between rounds. A retry is a new actor. */
  status: 'waiting' | 'running' | 'done' = 'waiting'
  /** Whether it has returned before one of its calls, which hasn't turned out to be the loser of a race. */
  hasReturnedEarly = false
  /** The step that has delivered its latest reply. */
  repliedAt = -1
  /** The length of its history when the run last made progress. Set by `Scheduler.noteProgress`. */
  quietSince = 0
  /** The latest answered calls of its current or last round. They show whether it is waiting for time to pass. */
  recentCalls: { readonly call: Call; readonly text: string; readonly place: SourceLine | null }[] = []
  /** Starts a request, or a worker's next round. `Actors` assigns this and `abort` when it creates the actor. */
  begin: () => void = () => {}
  /** Reacts to a crash: a request fails or is retried, a service fails its caller's call, and a worker restarts. */
  abort: (error: Error) => void = () => {}
  private readonly random: ReturnType<typeof randomStream>

  constructor(
    readonly name: string,
    /** A `background` actor owns the timers and calls that a copy starts while it loads. It is always `done`. */
    readonly kind: 'setup' | 'request' | 'worker' | 'service' | 'background',
    readonly process: Process,
    /** Seeds its `Math.random()`, so that a retry draws other values than the first attempt. */
    number: number,
    private readonly hooks: ActorHooks,
  ) {
    this.random = randomStream(number, name)
  }

  /** The request or worker on whose behalf it runs. */
  get root(): string {
    return findRootActor(this.name)
  }

  /** Whether the phase must wait for it to finish. A worker may run forever, so it is never awaited. */
  get isAwaited(): boolean {
    return this.status === 'running' && this.kind !== 'worker'
  }

  /** Whether it has polled in vain for so long that it no longer keeps the phase from ending. */
  get isIdle(): boolean {
    return !this.isAwaited && this.history.isIdle(this.history.length - this.quietSince)
  }

  submit(call: Call): Promise<unknown> {
    this.latestDraw = null
    return this.hooks.hold(this, call)
  }

  startTimer(request: TimerRequest): Timer {
    if (this.latestDraw !== null) this.hooks.noteRandom(this.latestDraw, true)
    return this.hooks.startTimer(this, request)
  }

  readOffset(): number {
    return this.hooks.readOffset(this)
  }

  failAssertion(text: string): void {
    this.hooks.failAssertion(this, text)
  }

  drawFraction(place: SourceLine | null): number {
    this.latestDraw = place
    this.hooks.noteRandom(place, false)
    return this.random.integer(0, FRACTIONS - 1) / FRACTIONS
  }

  noteLostRace(): void {
    this.hooks.noteLostRace(this)
  }

  noteLog(text: string): void {
    this.hooks.noteLog(this, text)
  }

  noteError(error: unknown): void {
    this.hooks.noteError(this, error)
  }
}
