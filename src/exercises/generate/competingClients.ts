/** Builds the workloads in which clients compete. Each client sends a request once its previous one has a reply. */
import type { Json } from '../../core/base/canonical.ts'
import type { Body } from '../../core/node/node.ts'
import type { ClientRequest, Model } from '../../core/world/model.ts'
import type { Cluster } from '../../core/world/property.ts'

/** Returns workloads with a client for each node that takes the first request, from the busiest to the lightest. */
export function competingClients(
  requests: readonly ClientRequest[],
  { names, roleOf }: Cluster,
): readonly Model['clients'][] {
  if (requests[0] === undefined) return []
  const alike = (node: string): readonly string[] => names.filter((name) => roleOf[name] === roleOf[node])
  const workload = (count: number, sent: readonly ClientRequest[]): Model['clients'] =>
    Object.fromEntries(
      Array.from({ length: count }, (_, i) => [
        `user${i + 1}`,
        sent.map(({ to, body }) => ({ to: alike(to)[i % alike(to).length]!, body })),
      ]),
    )
  const count = Math.max(2, alike(requests[0].to).length)
  const twice = [...requests, ...requests]
  return [workload(count + 1, twice), workload(count, twice), workload(count, requests)]
}

/** Returns workloads that alternate the types of request, or overlap them, as a read may follow or overlap a write. */
export function orderlyClients(requests: readonly ClientRequest[]): readonly Model['clients'][] {
  if (requests.length < 2) return []
  const overlapping = requests.map((request, i) => [`user${i + 1}`, [request, request, request]])
  return [{ user1: Array(5).fill(requests).flat() }, Object.fromEntries(overlapping)]
}

/**
 * Gives the requests different values, since nodes that all propose the same one can't disagree. A field stays
 * as it is if it names a node, or if another type of request has it too, as `put` and `get` have a key.
 */
export function withDistinctValues(clients: Model['clients'], { names }: Cluster): Model['clients'] {
  const bodies = Object.values(clients).flatMap((requests) => requests.map(({ body }) => body))
  let made = 0
  const vary = (body: Body): Body => {
    // The offsets go up and down, so that the latest value isn't always the largest.
    const offset = (made++ * 17) % 43
    const varied = (field: string, value: Json): Json => {
      const isShared = bodies.some((other) => other.type !== body.type && field in other)
      if (offset === 0 || field === 'type' || isShared) return value
      if (typeof value === 'number') return value + offset
      return typeof value === 'string' && !names.includes(value) ? `${value}${offset}` : value
    }
    return Object.fromEntries(
      Object.entries(body).map(([field, value]) => [field, varied(field, value)]),
    ) as Body
  }
  return Object.fromEntries(
    Object.entries(clients).map(([client, requests]) => [
      client,
      requests.map(({ to, body }) => ({ to, body: vary(body) })),
    ]),
  )
}
