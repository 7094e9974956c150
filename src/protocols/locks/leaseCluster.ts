/** The roles and parameters shared by the lease protocols that have one server and several holders. */
import type { Json } from '../../base/canonical.ts'
import type { Assignment } from '../../world/model.ts'
import { safeLeaseMs } from './leaseDuration.ts'

type Params = { readonly [name: string]: Json }

export type ServerConfig = { readonly termMs: number }

export type HolderConfig = {
  readonly server: string
  readonly others: readonly string[]
  readonly termMs: number
  readonly drift: number
  readonly retryMs: number
}

export const leaseParams = {
  termMs: { default: 40, says: 'how long a lease lasts by the clock of the server' },
  maxDrift: {
    default: 0.1,
    says: 'how far the rate of a clock may be off: 0.1 is a tenth',
  },
}

/**
 * Assigns the server role to the first name and the holder role to the rest. Throws `RangeError` with the
 * message `missing` if there is no holder. Also throws `RangeError` if `maxDrift` is outside [0, 1).
 */
export function leaseCluster(
  names: readonly string[],
  params: Params,
  missing: string,
): { readonly [name: string]: Assignment } {
  const [server, ...holders] = names
  if (server === undefined || holders.length === 0) throw new RangeError(missing)
  const { termMs = 40, maxDrift = 0.1, retryMs = 100 } = params
  safeLeaseMs(Number(termMs), Number(maxDrift))
  const holder = (own: string): Assignment => {
    const others = holders.filter((name) => name !== own)
    return {
      role: 'holder',
      peers: [server],
      config: { server, others, termMs, drift: maxDrift, retryMs },
    }
  }
  return {
    [server]: { role: 'server', peers: holders, config: { termMs } },
    ...Object.fromEntries(holders.map((name) => [name, holder(name)])),
  }
}
