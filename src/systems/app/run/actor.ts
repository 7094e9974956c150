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

export class Process implements AppProcess {
  state: AppProcess['state'] = 'running'
  copy: Promise<Copy> | null = null
  /** The copy, once it has loaded. */
  loaded: Copy | null = null
  /** Whether the current step has resumed any of its code. */
  isResumed = false

  constructor(
    /** The name of its only actor, or of the first that shares it. */
    readonly name: string,
    readonly isShared: boolean,
    readonly connections: Connections,
  ) {}
}

/** The parts of a run that serve an actor's code. */
export interface ActorHooks {
  hold(actor: Actor, call: Call): Promise<unknown>
  startTimer(actor: Actor, request: TimerRequest): Timer
  readOffset(actor: Actor): number
  noteRandom(): void
  noteLog(actor: Actor, text: string): void
  noteError(actor: Actor, error: unknown): void
}

const FRACTIONS = 2 ** 32

export class Actor implements Caller {
  readonly role = 'actor'
  readonly history = new History()
  borrowing = 0
  /** A `waiting` request hasn't started, and a `waiting` worker is between two rounds. */
  status: 'waiting' | 'running' | 'done' = 'waiting'
  /** Its number of history entries when something last happened that could end its polling. */
  quietSince = 0
  /** Its latest calls. They tell whether an idle worker is waiting for a time. */
  recentCalls: { readonly call: Call; readonly text: string; readonly place: SourceLine | null }[] = []
  /** Runs its code, or its next round. */
  begin: () => void = () => {}
  /** Ends it with the error of a crash. */
  abort: (error: Error) => void = () => {}
  private readonly random: ReturnType<typeof randomStream>

  constructor(
    readonly name: string,
    readonly kind: 'setup' | 'request' | 'worker' | 'service' | 'background',
    readonly process: Process,
    /** Tells it apart from earlier actors of its name. */
    number: number,
    private readonly hooks: ActorHooks,
  ) {
    this.random = randomStream(number, name)
  }

  /** The request or worker on whose behalf it runs. */
  get root(): string {
    return findRootActor(this.name)
  }

  /** Whether the run can't end before it does. */
  get isAwaited(): boolean {
    return this.status === 'running' && this.kind !== 'worker'
  }

  get isIdle(): boolean {
    return !this.isAwaited && this.history.isIdle(this.history.length - this.quietSince)
  }

  submit(call: Call): Promise<unknown> {
    return this.hooks.hold(this, call)
  }

  startTimer(request: TimerRequest): Timer {
    return this.hooks.startTimer(this, request)
  }

  readOffset(): number {
    return this.hooks.readOffset(this)
  }

  drawFraction(): number {
    this.hooks.noteRandom()
    return this.random.integer(0, FRACTIONS - 1) / FRACTIONS
  }

  noteLog(text: string): void {
    this.hooks.noteLog(this, text)
  }

  noteError(error: unknown): void {
    this.hooks.noteError(this, error)
  }
}
