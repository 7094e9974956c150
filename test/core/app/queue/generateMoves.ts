/** Generates a queue's options and a random schedule for three connections. */
import { randomStream } from '../../../../src/core/base/random.ts'

export interface Move {
  readonly connection: string
  /** A connection that has received nothing receives instead of settling or stalling. */
  readonly kind: 'publish' | 'receive' | 'ack' | 'nack' | 'stall' | 'crash'
  /** The id to publish with, if any. */
  readonly id: string | null
}

const WEIGHTS = { publish: 5, receive: 2, ack: 3, nack: 5, stall: 2, crash: 1 }
const KINDS: Move['kind'][] = Object.entries(WEIGHTS).flatMap(([kind, weight]) => Array(weight).fill(kind))

export function generateOptions(seed: number) {
  return { ordered: seed % 2 === 0, attempts: 1 + (seed % 3) }
}

export function generateMoves(seed: number): Move[] {
  const random = randomStream(seed, 'queue')
  return Array.from({ length: 40 }, () => ({
    connection: random.choose(['ann', 'bob', 'cat']),
    kind: random.choose(KINDS),
    id: random.choose(['x', 'y', '__proto__', null]),
  }))
}
