/** Tells whether a file shows that one of its invariants can fail, which no search of correct code can. */
import type { Check } from './readCheck.ts'

export function isShownToFail(invariant: string, checks: readonly Check[]): boolean {
  return checks.some(
    ({ expect, always, atEnd }) =>
      expect === invariant || (expect === 'violated' && [...always, ...atEnd].includes(invariant)),
  )
}
