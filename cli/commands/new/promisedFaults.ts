/** Says which faults a protocol promises to tolerate. */
import type { Protocol } from '../../../src/core/world/model.ts'

/** A few lucky runs prove little, so a protocol that declares its faults is only held to those. */
export function promiseOf({ tolerates }: Protocol): NonNullable<Protocol['tolerates']>[number] | undefined {
  return tolerates?.find(({ names, params }) => names === undefined && params === undefined)
}

export function isPromised(protocol: Protocol, fault: 'crash' | 'duplicate' | 'loss'): boolean {
  return promiseOf(protocol)?.faults.includes(fault) ?? true
}
