/** Infers from the replies which of a workload's requests the nodes don't know. */
import { ERROR } from './message.ts'
import type { Reply } from './network.ts'

export interface UnknownRequests {
  /** The request types to which every reply was the error "not supported". */
  readonly rejected: readonly string[]
  /** The request types that timed out, and never got a reply. */
  readonly ignored: readonly string[]
}

export class RequestSupport {
  readonly #outcomes = new Map<string, Set<'handled' | 'rejected' | 'ignored'>>()

  record(type: string, reply: Reply): void {
    if (reply.kind === 'refused') return
    const outcomes = this.#outcomes.getOrInsert(type, new Set())
    if (reply.kind === 'silence') outcomes.add('ignored')
    else if (reply.body.type === 'error' && reply.body['code'] === ERROR.notSupported)
      outcomes.add('rejected')
    else outcomes.add('handled')
  }

  /** The nodes did handle the `late` types, although their replies came after the timeout. */
  unknown(late: readonly string[] = []): UnknownRequests {
    const unhandled = [...this.#outcomes].filter(([, outcomes]) => !outcomes.has('handled'))
    const typesWhere = (isRejected: boolean): readonly string[] =>
      unhandled.flatMap(([type, outcomes]) => (outcomes.has('rejected') === isRejected ? [type] : [])).sort()
    return { rejected: typesWhere(true), ignored: typesWhere(false).filter((type) => !late.includes(type)) }
  }
}
