/** Draws the inputs of a protocol in which every node begins with a value, as in consensus. */
import type { RandomStream } from '../base/random.ts'
import type { Model, Protocol, TimedRequest } from './model.ts'
import { requestBody } from './protocol.ts'

export function isInput({ requests }: Protocol, type: string): boolean {
  return requests?.[type]?.inputs !== undefined
}

export function hasInputs(protocol: Protocol): boolean {
  return Object.keys(protocol.requests ?? {}).some((type) => isInput(protocol, type))
}

/** Returns a request for each node that takes an input. Validity needs unanimous runs, so they are common. */
export function drawInputs({ protocol, cluster }: Model, rng: RandomStream): readonly TimedRequest[] {
  return Object.entries(protocol.requests ?? {}).flatMap(([type, { to: role, inputs }]) => {
    if (inputs === undefined) return []
    const allowed = rng.chance(0.2) ? [rng.choose(inputs)] : inputs
    return cluster.names
      .filter((name) => cluster.roleOf[name] === role)
      .map((to) => ({
        atMs: 0,
        client: `client-${to}`,
        to,
        body: requestBody(protocol, type, rng.choose(allowed)),
      }))
  })
}
