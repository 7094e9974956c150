/**
 * Defines a simulated server: a set of pure functions over plain data. Its states are canonical, so that
 * `JSON.stringify(state)` identifies one, and an idle connection leaves no trace in them.
 */
import type { Json } from '../base/canonical.ts'
import type { Choose } from './choices.ts'

/** A step's inputs from outside the server. */
export interface StepContext {
  /** The time in whole milliseconds since 1970. It never goes back, and many steps may share one value. */
  readonly now: number
  readonly choose: Choose
  /** Set if no other connection exists and any order of rows will do, so that a statement need not pause. */
  readonly isAlone?: boolean
}

/** An error that the real server would send, in its own words. */
export interface Failure {
  readonly code: string
  readonly message: string
  readonly constraint?: string
  readonly schema?: string
  readonly table?: string
  readonly column?: string
  readonly detail?: string
}

export type Answer<Result> = { readonly ok: Result } | { readonly error: Failure }

/** `to` names a connection. */
export type Reply<Result> = { readonly to: string } & Answer<Result>

export interface Stepped<State, Result> {
  readonly state: State
  /** Each command gets one reply, which may come in a later step. */
  readonly replies: readonly Reply<Result>[]
  /** The later times at which this step might have gone differently, because it compared something with the clock. */
  readonly deadlines?: readonly number[]
}

/** Something that a server does by itself. A fault may never happen, whereas any other action eventually does. */
export interface Action {
  readonly kind: 'continue' | 'lockTimeout' | 'expire' | 'redeliver'
  /** The connection, key or message. */
  readonly target: string
  readonly isFault: boolean
}

/** The uncommitted writes and the waits for locks, for the picture of a race. */
export interface WorkInProgress {
  /** `before` is null for an insert, and `after` for a delete. */
  readonly uncommitted: readonly {
    readonly connection: string
    readonly table: string
    readonly before: Json
    readonly after: Json
  }[]
  readonly waits: readonly { readonly connection: string; readonly blockedBy: string }[]
}

/** Any function may throw a `Refusal`. None of them changes its arguments. */
export interface SimulatedServer<State, Command, Result, View> {
  start(now: number): State
  /** A connection is any string, and needs no opening. It must wait for each reply before it sends again. */
  step(state: State, connection: string, command: Command, context: StepContext): Stepped<State, Result>
  /** Closes a connection, whose name may then be used again. */
  disconnect(state: State, connection: string, context: StepContext): Stepped<State, Result>
  /** Returns the connections that have left something in this state, such as an open transaction. */
  listConnections(state: State): readonly string[]
  /** Returns only what is committed, as if no connection were open. */
  dropConnections(state: State, now: number): State
  listActions(state: State, now: number): readonly Action[]
  act(state: State, action: Action, context: StepContext): Stepped<State, Result>
  /** Returns the times after `now` at which something expires or falls due, in ascending order. */
  listDeadlines(state: State, now: number): readonly number[]
  /** Returns those of them at which a wait ends because of a `lock_timeout`. */
  listLockLimits?(state: State): readonly number[]
  /** Whether a command may depend on the time although its text doesn't mention it, as under a CHECK that calls `now()`. */
  readonly hasTimedConstraints?: boolean
  /** Returns the committed data, for invariants. */
  view(state: State, now: number): View
  /** Returns the ordinary answer that a command would get if it ran alone on the committed data. */
  ask(state: State, command: Command, now: number): Answer<Result>
  inspect(state: State): WorkInProgress
  /** Returns a shorter equivalent of a large state. `numberText` gives each distinct text a number of its own. */
  abbreviate?(state: State, numberText: (text: string) => number): unknown
  /** Describes a state with its times counted from `now`. A server without times needs none. */
  summarize?(state: State, now: number): unknown
  readonly reduction?: Reduction<State>
}

/** The findings of a database about its statements so far, for a search that merges states. A label names a column. */
export interface Reduction<State> {
  /** Grows whenever it learns something, which invalidates the earlier results of the other functions. */
  getVersion(): number
  /** Whether anything can see the exact value of the server's clock. */
  isClockExposed(): boolean
  /** Whether a statement sorts or matches text or UUIDs, and so could look at the digits of a random id. */
  ordersText(): boolean
  /** Describes a state without the details that no statement could see. */
  summarize(state: State, now: number): unknown
  /** For each column that is compared with the clock, how long after its time a comparison changes its result. */
  listOffsets(): ReadonlyMap<string, readonly number[]>
  /** Returns the last millisecond before each deadline, given those offsets. */
  listDueTimes(state: State, now: number, offsets: ReadonlyMap<string, readonly number[]>): readonly number[]
  /** Returns the fields of a statement's result that are columns which nobody has read. */
  listHiddenFields(
    text: string,
  ): readonly { readonly name: string; readonly label: string; readonly category: string }[]
  /** False if the statement has never run, or only stores the parameter in a column that nobody has read. */
  readsParameter(text: string, index: number): boolean
  /** Notes that an invariant has sent this statement, and so gets its rows in only one order. */
  noteListing(text: string): void
  /** Makes a column count as read, or all of them. */
  reveal(label?: string): void
  /** Whether nobody could tell if the connection has a transaction open. */
  holdsNothing(state: State, connection: string): boolean
  /** Returns the connection whose new statement has paused, if nobody could tell whether it went on at once. */
  findNeedlessPause(before: State, after: State): string | undefined
}

/** Carries a `Failure` to the end of a command. It isn't an `Error`, because stack traces are slow. */
export class ServerError {
  constructor(readonly failure: Failure) {}
}

/** Ends a command with an error that the real server would send. Unlike a `Refusal`, it reaches the application. */
export function fail(code: string, message: string, fields?: Omit<Failure, 'code' | 'message'>): never {
  throw new ServerError({ code, message, ...fields })
}

/** Returns the distinct times after `now`, in ascending order. */
export function sortDeadlines(times: Iterable<number>, now: number): number[] {
  return [...new Set(times)].filter((time) => time > now).sort((a, b) => a - b)
}
