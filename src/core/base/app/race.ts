/** The record of one run of an application, from which its picture is drawn. Its strings are data, and never translated. */

import type { SourceLine } from '../sourceLine.ts'
import type { LocalizableText } from '../text/localizableText.ts'

export interface Race {
  /** The file of the checks. */
  readonly file: string
  readonly events: readonly RaceEvent[]
  /** The faults and the unusual choices that the run has. */
  readonly needs: readonly LocalizableText[]
  /** The invariant that fails at the end, and what it has read. */
  readonly violation: { readonly invariant: string; readonly readings: readonly Reading[] } | null
}

export type Reading =
  | { readonly kind: 'result' | 'field'; readonly name: string; readonly value: string }
  | { readonly kind: 'call'; readonly call: RaceCall; readonly result: CallResult }

export interface RaceCall {
  readonly server: string
  readonly isSql: boolean
  /** Such as `UPDATE`, `GET` or `bank.charge`. */
  readonly verb: string
  /** The whole call on one line, with its values filled in. */
  readonly text: string
  /** The tables or keys that it names. */
  readonly targets: readonly string[]
  /** Set for a call that manages a transaction or a message. */
  readonly role?: 'begin' | 'commit' | 'rollback' | 'receive' | 'ack' | 'nack'
}

export type CallResult =
  | {
      readonly kind: 'rows'
      readonly rows: readonly (readonly (readonly [column: string, value: string])[])[]
    }
  | { readonly kind: 'count'; readonly count: number }
  | { readonly kind: 'value'; readonly text: string }
  | { readonly kind: 'error'; readonly text: string; readonly isDeadlock: boolean }
  /**
   * A COMMIT of a failed transaction is `rolledBack`, a message whose id is taken is `deduplicated`, and one that is
   * given back after its last attempt is a `deadLetter`. A MULTI is `aborted` by a WATCH.
   */
  | { readonly kind: 'done' | 'rolledBack' | 'deduplicated' | 'deadLetter' | 'aborted' }

export type RaceEvent = {
  /** The number of moves up to and including the one in which it happens. One move may have several events. */
  readonly step: number
  /** A request or a worker, or `ann›stock` for a service that `ann` has called. Null for time and for a server. */
  readonly actor: string | null
  readonly place: SourceLine | null
} & RaceEventBody

/** A field named `sent` or `by` is the index of another event. */
export type RaceEventBody =
  /** A call reaches its server. It is late if its sender has timed out or crashed. A `callee` serves it. */
  | {
      readonly kind: 'send'
      readonly call: RaceCall
      readonly connection: string
      readonly isLate: boolean
      /** Whether it is a command that writes, even if it changes nothing this time. */
      readonly isWrite: boolean
      readonly callee?: string
      readonly missed?: MissedWrite
    }
  /** The call has changed data. Only a `committed` change is visible to others. */
  | { readonly kind: 'write'; readonly sent: number; readonly isCommitted: boolean }
  /** `written` has the uncommitted rows of the sender and of the holder. */
  | {
      readonly kind: 'block'
      readonly sent: number
      readonly holder: string
      readonly written: readonly WrittenRows[]
    }
  /** The server has finished the call. */
  | { readonly kind: 'answer'; readonly sent: number; readonly result: CallResult }
  /** The sender gets that answer only now. Without this event, it has got it at once, if at all. */
  | { readonly kind: 'receive'; readonly sent: number }
  /** `sent` is null if the call hasn't arrived. It still may. */
  | { readonly kind: 'timeout'; readonly call: RaceCall; readonly sent: number | null }
  /** The connection to Redis drops, and the client will send this call again. */
  | { readonly kind: 'resend'; readonly call: RaceCall }
  /** `call` is the one that the actor was about to make, or has sent. It may still arrive. */
  | { readonly kind: 'crash'; readonly call: RaceCall | null }
  /** The server has noticed that a client with an open transaction is gone, and has rolled it back. */
  | { readonly kind: 'disconnect'; readonly connection: string }
  | { readonly kind: 'return' | 'throw' | 'log'; readonly text: string }
  /** A start matters if the code before the first call reads the clock, sets a timer or may share memory. */
  | { readonly kind: 'start'; readonly matters: boolean }
  /** A top-level variable has changed. Null is its initial value. */
  | { readonly kind: 'assign'; readonly name: string; readonly value: string | null }
  /** A worker has a `rest` after each round of its work. */
  | { readonly kind: 'rest' | 'retry' | 'poolWait' | 'idleClose' | 'stuck' | 'afterwards' }
  /** `pending` is a call whose reply the actor still awaits, and `slow` one of another actor that the sleep has overtaken. */
  | {
      readonly kind: 'wake'
      readonly ms: number
      readonly pending: RaceCall | null
      readonly slow?: SlowCall
    }
  | { readonly kind: 'time'; readonly ms: number; readonly isPause: boolean }
  | { readonly kind: 'expire'; readonly server: string; readonly keys: readonly string[] }
  | { readonly kind: 'redeliver'; readonly server: string }

/** A call that has been under way while the clock moved by `ms`, without any fault. */
export interface SlowCall {
  readonly actor: string
  readonly verb: string
  readonly ms: number
}

export interface WrittenRows {
  readonly actor: string
  readonly table: string
  readonly rows: CallResult
}

/**
 * The first committed write of another actor, or expiry, after which a read would have got another answer. It
 * precedes a read that has used an older snapshot.
 */
export interface MissedWrite {
  readonly by: number
  readonly before: CallResult
  readonly after: CallResult
}
