/** A workload defines which requests clients send, how replies are parsed and how the history is checked. */
import type { Json } from '../base/canonical.ts'
import type { RandomStream } from '../base/random.ts'
import type { History } from '../history/history.ts'
import type { Call } from '../history/read.ts'
import type { IsolationVerdict } from '../history/transactions/isolated.ts'
import type { LevelName } from '../history/transactions/levels.ts'
import type { HistoryVerdict } from '../history/verdict.ts'
import type { WireBody } from './message.ts'
import type { Gap, Traffic } from './notShown.ts'
import type { Spread } from './spread.ts'

export interface Workload {
  readonly says: string
  /** The types of request that `draw` generates. */
  readonly types?: readonly string[]
  /** Builds the setup message that each node receives after `init`. */
  before?(names: readonly string[]): WireBody
  /**
   * Generates request number `i`, counting from 1. `answers` holds the target node's successful operations so
   * far.
   */
  draw(rng: RandomStream, i: number, answers?: History): WireBody
  /** The final request, sent to each node after all faults have healed. */
  readonly last: WireBody
  /** Returns a request to send instead of `last` while the node still has unread data, and null otherwise. */
  lastOf?(history: History, answers: History): WireBody | null
  /**
   * Converts a request and its reply (null if there was none) into a call. Returns an error message if the
   * reply is malformed.
   */
  call(request: WireBody, answer: WireBody | null): Call | string
  /**
   * Returns the successful reply that is equivalent to an error code, or null if the code indicates a real
   * error.
   */
  means?(request: WireBody, code: Json): WireBody | null
  /**
   * Whether the workload is eventually consistent. If so, the nodes are given time to converge, and `judge`
   * needs a final reply from each node.
   */
  readonly settles: boolean
  /** Whether the final request needs to succeed on only one node. The others may reject it. */
  readonly oneIsEnough?: true
  /** Whether the workload is transactional, and so is checked against an isolation level. */
  readonly hasLevel?: true
  /**
   * Returns a number that increases while the nodes are converging. Each increase extends the final deadline, up to a limit.
   */
  progress?(history: History, last: History): number
  /**
   * Returns the stable latency of a set's elements. `times` holds each history event's time in milliseconds,
   * by index.
   */
  spread?(history: History, times: readonly number[]): Spread | null
  /**
   * Lists the behavior that a passing run didn't exercise. Request types that never succeeded are reported
   * separately.
   */
  gaps?(traffic: Traffic): readonly Gap[]
  /** Checks the history. `last` holds each node's reply to the final request. */
  judge(history: History, last: History, level: LevelName): HistoryVerdict | IsolationVerdict
}
