/** The limits of the simulated Redis, which keep every step short and every state small. */
import { counted } from '../../base/worded.ts'
import { exceedLimit } from '../refusal.ts'

const LIMITS = {
  keys: [200, 'Redis key', 'Redis keys'],
  // A real hash may lose its insertion order beyond 128 fields.
  elements: [128, 'element in a hash, list or set', 'elements in a hash, list or set'],
  arguments: [500, 'argument in a command', 'arguments in a command'],
  characters: [10_000, 'character in a string or script', 'characters in a string or script'],
  queued: [100, 'command in a transaction', 'commands in a transaction'],
  // These are the orders of five members.
  orders: [120, 'possible order of a reply', 'possible orders of a reply'],
  steps: [10_000, 'step in a script', 'steps in a script'],
  variables: [50, 'variable in a script', 'variables in a script'],
  nesting: [50, 'level of nesting in a script', 'levels of nesting in a script'],
} as const

export function enforceLimit(name: keyof typeof LIMITS, count: number): void {
  const [max, noun, plural] = LIMITS[name]
  if (count > max) exceedLimit(counted(max, noun, plural))
}
