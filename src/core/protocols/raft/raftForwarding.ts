/**
 * The Raft key-value store with request forwarding, so that clients can contact any server (Ongaro's thesis,
 * section 6.2).
 */

import type { AnyNode, Body, Context, OperationId } from '../../node/node.ts'
import { defineProtocol, rulesOf } from '../../world/protocol.ts'
import type { ElectionState } from './raftElectionState.ts'
import { keyValueServer, raftKeyValue } from './raftKeyValue.ts'
import { withForwarding } from './raftLabels.ts'
import { allFaults, despiteMinority, hastyElections, STABLE_LEADER, WRITE_PROBE } from './raftTolerances.ts'

interface Received<B = Body> {
  readonly from: string
  readonly op: OperationId | null
  readonly body: B
}

type Handler<B = Body> = (state: ElectionState, message: Received<B>, ctx: Context) => unknown

/** A request forwarded to the leader, which replies directly to the client. */
interface Forward {
  readonly type: 'Forward'
  readonly client: string
  readonly op: { readonly client: string; readonly n: number } | null
  readonly request: Body
}

/**
 * Wraps a server so that followers forward the given request types to the leader. A request is forwarded at
 * most once.
 */
export function forwarding(server: AnyNode, requests: readonly string[]): AnyNode {
  const handlers = server.on as { readonly [type: string]: Handler }
  /** Forwards a request to the leader, or handles it locally if no other leader is known. */
  const forward: Handler = (state, message, ctx) => {
    const { leader, role } = state
    if (role === 'leader' || leader === null || leader === ctx.self)
      return handlers[message.body.type]!(state, message, ctx)
    const { from: client, op, body: request } = message
    ctx.send(leader, { type: 'Forward', client, op: op && { ...op }, request })
  }
  const receiveForward: Handler<Forward> = (state, { body: { client, op, request } }, ctx) =>
    handlers[request.type]!(state, { from: client, op, body: request }, ctx)
  const forwarded = Object.fromEntries(requests.map((type) => [type, forward]))
  return { ...server, on: { ...handlers, ...forwarded, Forward: receiveForward } }
}

export const forwardLabel = withForwarding(raftKeyValue.label!)

export const raftForwarding = defineProtocol({
  ...raftKeyValue,
  name: 'raft-key-value',
  says: 'raft-kv for clients that ask any server: a follower forwards requests to the leader',
  rules: rulesOf(raftKeyValue),
  tolerates: despiteMinority(
    [allFaults(), hastyElections(['Progress']), allFaults(STABLE_LEADER)],
    WRITE_PROBE,
  ),
  roles: (rule) => ({ server: forwarding(keyValueServer(rule), Object.keys(raftKeyValue.requests ?? {})) }),
  label: forwardLabel,
})
