/** The limits of the simulated Redis, which keep every step short and every state small. */
import { sentence } from '../../base/text/localizableText.ts'
import { exceedLimit } from '../refusal.ts'

const LIMITS = {
  keys: [200, (max: number) => sentence`${max} Redis keys`],
  // A real hash may lose its insertion order beyond 128 fields.
  elements: [128, (max: number) => sentence`${max} elements in a hash, list or set`],
  arguments: [500, (max: number) => sentence`${max} arguments in a command`],
  characters: [10_000, (max: number) => sentence`${max} characters in a string or script`],
  queued: [100, (max: number) => sentence`${max} commands in a transaction`],
  // These are the orders of five members.
  orders: [120, (max: number) => sentence`${max} possible orders of a reply`],
  steps: [10_000, (max: number) => sentence`${max} steps in a script`],
  variables: [50, (max: number) => sentence`${max} variables in a script`],
  nesting: [50, (max: number) => sentence`${max} levels of nesting in a script`],
} as const

export function enforceLimit(name: keyof typeof LIMITS, count: number): void {
  const [max, describe] = LIMITS[name]
  if (count > max) exceedLimit(describe(max))
}
