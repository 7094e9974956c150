/** Describes why a search stopped before it was complete. */
import type { GiveUpReason } from '../../base/verdict.ts'

export interface SearchLimit {
  readonly reason: GiveUpReason
  /** The limit as it appears in the verdict. */
  readonly budget: string
}

/** Thrown to abort a pass over the states. */
export class SearchStopped extends Error {
  constructor(readonly limit: SearchLimit) {
    super(limit.budget)
  }
}

export const INTERRUPTED: SearchLimit = { reason: 'interrupted', budget: 'stopped by hand' }

export function stateLimit(states: number): SearchLimit {
  return { reason: 'states', budget: `${states} states` }
}

export function depthLimit(depth: number): SearchLimit {
  return { reason: 'depth', budget: `depth ${depth}` }
}

export function memoryLimit(bytes: number): SearchLimit {
  return { reason: 'memory', budget: `${Math.ceil(bytes / 1024 ** 2)} MB of memory` }
}
