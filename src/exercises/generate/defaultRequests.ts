/** Lists the requests that a protocol's cluster can handle. */
import type { Body } from '../../core/node/node.ts'
import type { Protocol } from '../../core/world/model.ts'
import type { Cluster } from '../../core/world/property.ts'
import { requestBody } from '../../core/world/protocol.ts'

export interface DefaultRequest {
  readonly type: string
  readonly role: string
  readonly says: string
  readonly inputs: readonly object[] | undefined
  /** The node that receives the request. */
  readonly to: string
  readonly body: Body
}

/** Returns one request of each type, with its default fields, for the first node that has its role. */
export function defaultRequests(protocol: Protocol, { names, roleOf }: Cluster): readonly DefaultRequest[] {
  return Object.entries(protocol.requests ?? {}).flatMap(([type, { to: role, says, inputs }]) => {
    const to = names.find((name) => roleOf[name] === role)
    return to === undefined
      ? []
      : [{ type, role, says, inputs, to, body: requestBody(protocol, type, inputs?.[0] ?? {}) }]
  })
}

/** Returns where a second client sends its request. Nodes compete only if it asks another one of the role. */
export function rivalOf(to: string, { names, roleOf }: Cluster): string {
  return names.find((name) => name !== to && roleOf[name] === roleOf[to]) ?? to
}
