/** The replicated map for clients that ask any server. A follower forwards requests to the leader (Ongaro's thesis, section 6.2). */
import type { AnyNode, Body, Context, OperationId } from '../../node/node.ts'
import { defineProtocol, rulesOf } from '../../world/protocol.ts'
import type { ElectionState } from './raftElectionState.ts'
import { keyValueServer, raftKeyValue } from './raftKeyValue.ts'

interface Received<B = Body> {
  readonly from: string
  readonly op: OperationId | null
  readonly body: B
}

type Handler<B = Body> = (state: ElectionState, message: Received<B>, ctx: Context) => unknown

/** A forwarded request. The leader answers the client directly. */
interface Forward {
  readonly type: 'Forward'
  readonly client: string
  readonly op: { readonly client: string; readonly n: number } | null
  readonly request: Body
}

/** Makes a server that forwards `requests` if it does not lead. A server that receives a forwarded request never forwards it again. */
export function forwarding(server: AnyNode, requests: readonly string[]): AnyNode {
  const own = server.on as { readonly [type: string]: Handler }
  const forward: Handler = (state, message, ctx) => {
    const { leader, role } = state
    if (role === 'leader' || leader === null || leader === ctx.self)
      return own[message.body.type]!(state, message, ctx)
    const { from: client, op, body: request } = message
    ctx.send(leader, { type: 'Forward', client, op: op && { ...op }, request })
  }
  const receiveForward: Handler<Forward> = (state, { body: { client, op, request } }, ctx) =>
    own[request.type]!(state, { from: client, op, body: request }, ctx)
  const asked = Object.fromEntries(requests.map((type) => [type, forward]))
  return { ...server, on: { ...own, ...asked, Forward: receiveForward } }
}

export const raftForwarding = defineProtocol({
  ...raftKeyValue,
  name: 'raft-key-value',
  says: 'raft-kv for clients that ask any server: a follower forwards requests to the leader',
  rules: rulesOf(raftKeyValue),
  roles: (rule) => ({ server: forwarding(keyValueServer(rule), Object.keys(raftKeyValue.requests ?? {})) }),
  label: forwardLabel,
})

export function forwardLabel(body: Body): string {
  if (body.type !== 'Forward') return raftKeyValue.label?.(body) ?? body.type
  return `for ${String(body['client'])}: ${raftKeyValue.label?.(body['request'] as Body) ?? ''}`
}
