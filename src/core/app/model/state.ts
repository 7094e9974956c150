/** Defines the global state of an application and its servers, and the moves that change it. */
import { nameChannel } from '../../base/app/names.ts'
import type { FaultKind } from '../check/checkOptions.ts'
import type { ChoiceLabel } from '../choices.ts'
import type { AppProblem, Call, Effects, Operation } from '../process/program.ts'
import type { Settlement } from '../process/values.ts'
import type { Action } from '../simulatedServer.ts'
import type { ServerState } from './cachedServer.ts'
import type { Edge, Process, Snapshot } from './snapshots.ts'
import type { StateFacts } from './stateFacts.ts'

/** Every part is interned and every list has a fixed order, so two states are equal if their parts' ids are. */
export interface AppState {
  /** In the order of their declarations. A `server: number` anywhere in the checker is an index into this list. */
  readonly servers: readonly ServerState[]
  /** Only those that have started and not ended, sorted by `AppModel.rankSlot` and then by name. */
  readonly processes: readonly Process[]
  /** Sorted by id. */
  readonly abandoned: readonly Abandoned[]
  readonly facts: StateFacts
  /** The milliseconds since the simulation began. It stays 0 unless the model is timed. */
  readonly now: number
  /** Set if the move to this state met a mistake or a limit. The search reports it when it visits the state. */
  readonly problem: AppProblem | null
}

/**
 * A connection whose client has timed out, closed it or crashed, although its server hasn't noticed yet. It may also hold
 * a single call that needs no connection, such as one to a `fakeApi`.
 */
export interface Abandoned {
  readonly id: number
  readonly server: number
  readonly channel: string
  /**
   * The writes that are still in the network. They arrive in order, at any time or never, and nobody gets the
   * replies.
   */
  readonly calls: readonly Call[]
}

/** Refers to one of a process's calls or timers, by its index in `statuses` and in the snapshot's `operations`. */
interface OperationRef {
  readonly process: Process
  readonly index: number
  /** Set if it begins a round of a loop that the run doesn't need. The scheduler limits the number of those. */
  readonly isSpare?: boolean
}

/** One step of a run. `Scheduler` lists the possible ones, and `applyMove` performs them. */
export type Move = PlainMove & {
  /** Replaces the state's facts before the move is performed. A script records its progress this way. */
  readonly facts?: StateFacts
  /** Set for a move of `wideMoves.ts`. A search takes it late, and no run relies on it to end. */
  readonly isWide?: true
}

type PlainMove =
  /** The first move of every run, which begins the setup or the race, and the move that begins the last phase. */
  | { readonly kind: 'begin' | 'afterwards'; readonly at?: number }
  /** A waiting request runs until its first `await`. If this move or a `receive` has `at`, the clock moves there first. */
  | { readonly kind: 'start'; readonly request: string; readonly at?: number; readonly isDated?: true }
  /** An `unsent` call reaches its server, or the reply to an answered call resumes the code. */
  | ({ readonly kind: 'send' | 'receive'; readonly at?: number } & OperationRef)
  /** A timer fires, after the clock has moved to `at`. If it `overtakes`, an earlier one of its process is late. */
  | ({ readonly kind: 'fire'; readonly at: number; readonly overtakes?: boolean } & OperationRef)
  /** A server does something by itself, such as continuing a paused statement. */
  | { readonly kind: 'act'; readonly server: number; readonly action: Action }
  /** The next call of an abandoned connection reaches its server, or the server notices the close and loses the rest. */
  | { readonly kind: 'arrive' | 'close'; readonly abandoned: Abandoned }
  /** The clock moves to `at`. A `pause` is a fault, because it may pass a deadline in the middle of a request. */
  | { readonly kind: 'wait' | 'pause'; readonly at: number }
  /**
   * Faults: the client gives up on a call, or `ioredis` loses the reply and silently sends the command again. With
   * `exits`, the broken connection ends the process instead.
   */
  | ({ readonly kind: 'timeOut' | 'resend'; readonly exits?: boolean } & OperationRef)
  /** A fault: the process's code never runs again. */
  | { readonly kind: 'crash'; readonly process: Process }
  /** A fault: a queue delivers a message again. */
  | { readonly kind: 'duplicate'; readonly server: number; readonly action: Action }

/** The budget of the check's `faults` from which a move spends one. A move that isn't listed is free. */
export const FAULT_OF_MOVE: { readonly [kind in Move['kind']]?: FaultKind } = {
  crash: 'crashes',
  timeOut: 'timeouts',
  resend: 'timeouts',
  pause: 'pauses',
  duplicate: 'duplicates',
}

/**
 * Labels a choice within a move that didn't take its ordinary option. The search tries such runs later, and a
 * counterexample says which of them it needs. `oneOf` has no label.
 */
export type UnusualChoice =
  ChoiceLabel | 'sameMillisecond' | 'samePacket' | 'lateTimer' | 'exit' | 'random' | 'boundary'

/** Is told what happens within a move, in order. A search gathers its warnings this way, and a replay its picture. */
export interface Observer {
  /** A call has reached its server. For a call of a service, `channel` is the name of the callee. */
  sent?(call: Call, channel: string): void
  /** A server has taken a step, which may have changed nothing. `candidateDeadlines` are as in `ServerOutcome`. */
  stepped?(
    server: number,
    before: ServerState,
    after: ServerState,
    candidateDeadlines: readonly number[],
  ): void
  /** A server or a callee has replied, whether or not anybody still waits on the channel. */
  answered?(channel: string, reply: Settlement): void
  /** A reply reaches the code together with that of the move's own call. */
  joined?(call: Call, reply: Settlement): void
  /** The application's code has run. `settled` is the call or timer that resumed it, unless it has just started. */
  ran?(edge: Edge, settled?: Operation, reply?: Settlement): void
  /** An actor has returned or thrown. */
  finished?(ending: Effects['finished'][number]): void
  /** A request has failed, and its client submits it again. */
  retried?(request: string): void
  /** An invariant has read a request's result. `value` is encoded. */
  readResult?(request: string, value: string): void
  /** An invariant has read a field of a server, such as a `fakeApi`. `value` is encoded. */
  readField?(server: number, name: string, value: string): void
}

/** Caches the names, because the scheduler compares them in every state. A `Call` belongs to only one process. */
const channels = new WeakMap<Call, string>()

/** Returns the name under which a call's server knows its connection. */
export function getChannel({ name }: Snapshot, call: Call): string {
  return channels.get(call) ?? channels.set(call, nameChannel(name, call.connection)).get(call)!
}
