/** Defines a call as the scheduler sees it, whichever driver has made it and whichever server answers it. */
import type { CallResult, RaceCall } from '../../../core/base/app/race.ts'

/** Returns an index below `count`. A search tries each of them. */
export type Choose = (count: number) => number

/** A real or simulated server, as a run needs it. It omits the optional members that don't apply to it. */
export interface Server {
  /** The name of the variable that holds its client, such as `db`. */
  readonly name: string
  /** Such as `PostgreSQL 15.18`. Null for a simulated server. */
  readonly version: string | null
  /** Takes its present data as the initial data of every run. */
  save(): Promise<void>
  reset(): Promise<void>
  /** Returns a string that changes when its committed data does. */
  fingerprint(): Promise<string>
  /** Returns the name of something that a reset has failed to restore, if there is any. */
  findUnrestored?(): Promise<string | null>
  /** Removes whatever `save` has added to it. */
  forget?(): Promise<void>
  /** Returns the times from now at which its keys expire. */
  listDeadlines?(): readonly Deadline[]
  /** Lets time pass, and returns the keys that have expired. */
  age?(ms: number): Promise<readonly string[]>
  /** Returns, for each call, those of `sessions` that block it. Returns null unless all of the calls are blocked. */
  findBlockers?(calls: readonly Call[], sessions: readonly Session[]): Promise<Session[][] | null>
  /** Set if it breaks a deadlock at once, so that we can't choose the victim. */
  readonly choosesVictim?: boolean
  /** Returns a function for each message that it could deliver again, which makes that happen. */
  listRedeliveries?(): readonly (() => void)[]
}

export interface Deadline {
  readonly key: string
  readonly inMs: number
}

/** One connection. Its calls arrive in order, and so do their replies. */
export interface Session {
  readonly server: Server
  /** The server's number for it. */
  readonly id: number
  /** The actor that last sent a call on it. `CallTable` sets this, so that the trace can name a lock's holder. */
  user: string | null
  /** Whether it has state that `release` doesn't clear, such as a setting. If so, it never becomes a spare. */
  readonly isTainted: boolean
  readonly isClosed: boolean
  /** False while its statements don't commit by themselves. */
  readonly isAutocommit?: boolean
  /** Whether it has a transaction open, or has asked for a lock that outlasts one. */
  readonly mayHoldLocks: boolean
  /** Rolls back and frees its locks as if the client were gone, but stays open. Returns whether it rolled back. */
  release(): Promise<boolean>
  /** Closes it without an `error` event. */
  close(): void
  /** Makes its waiting statement fail. */
  cancel?(isDeadlockVictim: boolean): Promise<void>
  /** Suspends the server's process for it, and returns the function that resumes it. */
  suspend?(): () => void
}

/** An intercepted statement, command or method call. Nothing reaches the server until `send` is called. */
export interface Call {
  readonly server: Server
  /** Null for a call that needs no connection: one to a `fakeApi` or an `ownService`, or a queue's `publish`. */
  readonly session: Session | null
  /** How it appears in the trace. */
  readonly described: RaceCall
  /**
   * Whether it is known to change no data. That includes a queue's `receive`, whose message stays until it is
   * acknowledged, and every call of an `ownService`, whose callee makes any change through calls of its own.
   */
  readonly isRead: boolean
  /** Whether it is a driver's or an ORM's housekeeping, such as `SET` or `PING`, which is sent without a move. */
  readonly isRoutine?: boolean
  /** Whether its client would send it again after losing the reply. */
  readonly mayResend?: boolean
  /** Set only for Redis: its pipeline, or else an object of its own. No code runs between one pipeline's replies. */
  readonly pipeline?: object
  /** Set for a handshake, which has already happened. Only the delivery of this reply is left to schedule. */
  readonly earlyReply?: Reply
  /** Set if its driver has a timeout of its own, which fails with this message and leaves the connection open. */
  readonly timeoutMessage?: string | undefined
  /** The option that limits its wait for a lock, if one is set. It goes by the real clock, so no schedule tries it. */
  readonly waitLimit?: string | undefined
  /** How it uses the clock of an SQL server, which we can't move. */
  readonly serverClock?: 'reads' | 'compares' | undefined
  /**
   * Whether sending it now may have a lasting effect in a single move, as `COMMIT` or a Redis write does. It errs towards
   * true, and so includes a `WATCH`, and an advisory lock outside a transaction.
   */
  isDurable(): boolean
  /** Whether it can be sent now. Only a queue's `receive` has this method, because it waits for a message. */
  isReady?(): boolean
  /** Performs the call. A server's error is part of the reply, so a rejection means that the check can't go on. */
  send(options: SendOptions): Promise<Reply>
  /** Set for a call of an `ownService`, which another copy of the application serves. */
  readonly serviceRequest?: { readonly method: string; readonly args: readonly unknown[] }
}

export interface SendOptions {
  /** Whether a move is sending it. Only then may the reply have a `commit`, which takes a second move. */
  readonly isScheduled: boolean
  readonly choose: Choose
  /** How far the application's clock is ahead. */
  readonly offsetMs: number
}

export type Settled = { readonly value: unknown } | { readonly error: unknown }

export interface Reply {
  /** The value or error that the caller receives. `result` describes the same outcome for the trace. */
  readonly settled: Settled
  readonly result: CallResult
  /** Whether it is known to have changed something. */
  readonly hasWritten?: boolean
  /** Whether its error means that the call could never succeed, as with a misspelled column. */
  readonly isMistake?: boolean
  /** Whether it has missed a cache that later runs will find filled, such as Redis's cache of scripts. */
  readonly isColdStart?: boolean
  /** Set if a write outside a transaction has yet to commit. The caller gets the reply that this returns. */
  commit?(): Promise<Reply>
}

/** Captures a promise's outcome as a value, so the result never rejects. */
export function settle(promise: Promise<unknown>): Promise<Settled> {
  return promise.then(
    (value) => ({ value }),
    (error: unknown) => ({ error }),
  )
}

/** The inverse of `settle`: returns the value, or throws the error. */
export function unwrap(settled: Settled): unknown {
  if ('error' in settled) throw settled.error
  return settled.value
}
