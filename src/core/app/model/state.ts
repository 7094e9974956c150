/** Defines the global state of an application and its servers, and the moves that change it. */
import { nameChannel } from '../../base/app/names.ts'
import type { FaultKind } from '../check/checkOptions.ts'
import type { ChoiceLabel } from '../choices.ts'
import type { AppProblem, Call, Effects, Operation } from '../process/program.ts'
import type { Settlement } from '../process/values.ts'
import type { Action } from '../simulatedServer.ts'
import type { ServerState } from './cachedServer.ts'
import type { Edge, Process, Snapshot, Status } from './snapshots.ts'
import type { StateFacts } from './stateFacts.ts'

export interface AppState {
  readonly servers: readonly ServerState[]
  readonly processes: readonly Process[]
  readonly abandoned: readonly Abandoned[]
  readonly facts: StateFacts
  /** The milliseconds since the simulation began. */
  readonly now: number
  readonly problem: AppProblem | null
}

/** A connection whose client has timed out or crashed. Its calls may arrive at any time, or never. */
export interface Abandoned {
  readonly id: number
  readonly server: number
  readonly channel: string
  readonly calls: readonly Call[]
}

export type Move =
  | { readonly kind: 'start'; readonly request: string }
  | {
      readonly kind: 'send' | 'receive' | 'timeOut' | 'resend'
      readonly process: Process
      readonly index: number
      readonly isSpare?: boolean
    }
  /** A spare round of a loop is one that the run doesn't need. Their number is limited. */
  | {
      readonly kind: 'fire'
      readonly process: Process
      readonly index: number
      readonly at: number
      readonly isSpare?: boolean
    }
  | { readonly kind: 'crash'; readonly process: Process }
  | { readonly kind: 'act' | 'duplicate'; readonly server: number; readonly action: Action }
  | { readonly kind: 'arrive' | 'close'; readonly abandoned: Abandoned }
  | { readonly kind: 'wait' | 'pause'; readonly at: number }
  | { readonly kind: 'begin' | 'afterwards' }

export const FAULT_OF_MOVE: { readonly [kind in Move['kind']]?: FaultKind } = {
  crash: 'crashes',
  timeOut: 'timeouts',
  resend: 'timeouts',
  pause: 'pauses',
  duplicate: 'duplicates',
}

export type Unusual = ChoiceLabel | 'sameMillisecond'

/** What happens within a move, in order. A search gathers its warnings from these, and a replay its picture. */
export interface Observer {
  /** A call has reached its server. The channel of a call to a service is the actor that serves it. */
  sent?(call: Call, channel: string): void
  stepped?(server: number, before: ServerState, after: ServerState, hints: readonly number[]): void
  answered?(channel: string, reply: Settlement): void
  ran?(edge: Edge, settled?: Operation, reply?: Settlement): void
  finished?(ending: Effects['finished'][number]): void
  retried?(request: string): void
  /** Only an invariant reads these. */
  readResult?(request: string, value: string): void
  readField?(server: number, name: string, value: string): void
}

export function isAnswered(status: Status): status is Settlement {
  return typeof status === 'string' && (status[0] === '+' || status[0] === '-')
}

const channels = new WeakMap<Call, string>()

export function getChannel({ name }: Snapshot, call: Call): string {
  return channels.get(call) ?? channels.set(call, nameChannel(name, call.connection)).get(call)!
}
