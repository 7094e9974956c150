/** Says why one of a generator's searches has no verdict. */
import type { Verdict } from '../../core/base/verdict.ts'

/** Returns the rest of a sentence whose subject is the search. */
export function whyGaveUp({ reason, budget }: Verdict & { readonly kind: 'gaveUp' }): string {
  return reason === 'undecided'
    ? `can't decide within the limit "${budget}"`
    : `reached its limit of ${budget}`
}
