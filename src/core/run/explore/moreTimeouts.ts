/** Keeps the default number of timeouts from hiding a nearby bug in a user's own protocol. */
import { catchError } from '../../base/errors.ts'
import { BudgetProblem } from '../../world/budgets.ts'
import type { Model } from '../../world/model.ts'
import { hasSpentTimeouts } from '../occurrences.ts'
import type { Exploration, ExploreOptions } from './exploration.ts'

/** Without a limit, a search needn't count its timeouts, so it finishes even if a timer is always set. */
const LARGER_BUDGETS = [4, 6, 9, Number.POSITIVE_INFINITY]
const MAX_MORE_STATES = 200_000

/**
 * Repeats a search that has passed with larger budgets, until none cuts a run short. Returns the first search that finds
 * a violation, or else the last one that has finished.
 */
export function searchWithMoreTimeouts<Search extends Exploration>(
  { protocol }: Model,
  options: ExploreOptions,
  search: (options: ExploreOptions) => Search,
): Search {
  let finished = search(options)
  if (!protocol.isOwn || options.budgets?.timeouts !== undefined) return finished
  const hasPassed = ({ verdicts }: Search): boolean => verdicts.every(({ kind }) => kind === 'held')
  let statesLeft = Math.min(MAX_MORE_STATES, options.maxWorlds ?? MAX_MORE_STATES)
  for (const timeouts of LARGER_BUDGETS) {
    if (!hasPassed(finished) || !hasSpentTimeouts(finished.verdicts) || statesLeft <= 0) break
    const larger = catchError(BudgetProblem, () =>
      search({ ...options, budgets: { ...options.budgets, timeouts }, maxWorlds: statesLeft }),
    )
    if (larger instanceof BudgetProblem) break
    if (larger.verdicts.some(({ kind }) => kind === 'broken')) return larger
    if (!hasPassed(larger)) break
    statesLeft -= larger.distinct
    finished = larger
  }
  return finished
}
