/** The interface between a run, which offers options at each decision, and a search, which picks one of them. */

export type OptionKind =
  /** A request starts, or a worker begins another round. */
  | 'start'
  /** A held call reaches its server. */
  | 'send'
  /** A write outside a transaction commits. Its statement has run in an earlier `send`. */
  | 'commit'
  /** A reply that was held back reaches its caller. */
  | 'receive'
  /** A call reaches a simulated server after its sender has timed out or crashed. */
  | 'arrive'
  /** A sleep ends. The clock first advances to its end, if need be. */
  | 'wake'
  /** Time passes until a TTL expires, or until a timer that isn't a sleep is due. */
  | 'wait'
  /** No actor can move, so the phase ends. */
  | 'end'
  /** PostgreSQL aborts this actor's statement to break a deadlock. */
  | 'victim'
  /** A choice inside a move: the value of a `oneOf`, the next message, or responding instead of crashing. */
  | 'value'
  /** A lost request: the caller gets ETIMEDOUT, and the call hasn't reached its server. */
  | 'loseRequest'
  /** A lost reply: the call takes effect, but the caller gets ETIMEDOUT. */
  | 'loseReply'
  /** A Redis command takes effect, its reply is lost, and `ioredis` will send it again. */
  | 'resend'
  /** The actor's process dies, just before a call or just before it responds. */
  | 'crash'
  /** All processes stall while the clock jumps, so a TTL can expire in the middle of a request. */
  | 'pause'
  /** A queue makes a message available for another delivery. */
  | 'duplicate'

/** A move or a value as a chooser sees it: plain data that can be compared between runs. */
export interface Option {
  readonly kind: OptionKind
  readonly actor: string | null
  /** Tells an actor's options apart. It omits a call's values, which may differ between runs. */
  readonly detail: string
  /** Whether it counts against the preemption bound, usually because it interrupts an actor that could continue. */
  readonly isPreemption: boolean
  /** The virtual time that passes in a `wake`, a `wait` or a `pause`. */
  readonly ms?: number
}

const FAULTS: readonly OptionKind[] = ['loseRequest', 'loseReply', 'resend', 'crash', 'pause', 'duplicate']

export function isFault({ kind }: Option): boolean {
  return FAULTS.includes(kind)
}

export interface Chooser {
  /** False while the run replays an earlier run's decisions, whose states have already been checked. */
  readonly isNew: boolean
  /**
   * Returns the index of an option. Index 0 is the default, which is neither a fault nor a preemption. `isForced` means
   * that the run is only polling, so a search should take the default without branching.
   */
  choose(options: readonly Option[], isForced: boolean): number
}
