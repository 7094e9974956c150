/** Finds, for each property of a protocol, the largest search in which the protocol satisfies it. */

import { catchError } from '../../../src/core/base/errors.ts'
import { englishList } from '../../../src/core/base/text.ts'
import { explore } from '../../../src/core/run/explore/explore.ts'
import { type Budgets, budgetsOf, budgetWords } from '../../../src/core/world/budgets.ts'
import type { Model, Protocol } from '../../../src/core/world/model.ts'
import { isSearchedByDefault } from '../../../src/core/world/property.ts'
import { makeModel } from '../../../src/core/world/protocol.ts'
import { CheckFailed } from '../../../src/library/kit/checkFailure.ts'
import { isPromised } from './promisedFaults.ts'
import { type Guidance, playCalls } from './readGuidance.ts'
import { whyGaveUp } from './whyGaveUp.ts'

export interface Search {
  readonly property: string
  readonly clients: Model['clients']
  readonly budgets: Partial<Budgets>
  /** The budgets in words. */
  readonly says: string
  /** The author's options, if this search follows them. */
  readonly guidance: Guidance | null
}

/** The default limit of a probe. A learner's answer may have more states, so its check allows twice as many. */
export const MAX_STATES = 20_000

const BUDGETS: readonly Pick<Search, 'budgets' | 'says'>[] = [
  { budgets: { crashes: 1, timeouts: 2 }, says: 'a crash at any point and two timeouts' },
  { budgets: { duplicates: 1, timeouts: 1 }, says: 'a duplicate message and a timeout' },
  { budgets: { timeouts: 1 }, says: 'a timeout' },
  { budgets: { timeouts: 0 }, says: 'no faults' },
]

/** Accurate timers fire in one order only, so a search can follow far more of them, and often all. */
const SYNCHRONOUS_BUDGETS: typeof BUDGETS = [1, 0].flatMap((crashes) =>
  [Number.POSITIVE_INFINITY, 12, 6].map((timeouts) => ({
    budgets: { crashes, timeouts },
    says: `${crashes > 0 ? 'a crash at any point and ' : ''}${Number.isFinite(timeouts) ? timeouts : 'any number of'} accurate timeouts`,
  })),
)

/** Returns the budgets to try, the largest first. */
function budgetsFor(protocol: Protocol, guidance: Guidance | null): typeof BUDGETS {
  if (guidance !== null && Object.keys(guidance.budgets).length > 0) {
    const model = makeModel(protocol)
    const { budgets } = guidance
    return [{ budgets, says: englishList(budgetWords(model, budgetsOf(model, budgets))) }]
  }
  return (protocol.timing === 'synchronous' ? SYNCHRONOUS_BUDGETS : BUDGETS).filter(
    ({ budgets }) =>
      (!budgets.crashes || isPromised(protocol, 'crash')) &&
      (!budgets.duplicates || isPromised(protocol, 'duplicate')),
  )
}

/** Tries ever smaller searches, until each property has held in a complete one. `misses` says why others didn't. */
export function searchesOf(
  protocol: Protocol,
  workloads: readonly Model['clients'][],
  guidance: Guidance | null,
): { readonly found: readonly Search[]; readonly misses: readonly string[] } {
  const found = new Map<string, Search>()
  const misses = new Map<string, string>()
  for (const { budgets, says } of budgetsFor(protocol, guidance))
    for (const clients of guidance?.after.length ? [guidance.clients] : workloads) {
      const open = protocol.properties.filter((one) => isSearchedByDefault(one) && !found.has(one.name))
      if (open.length === 0) break
      // A script stops at its first violation, which must not cost the other properties their checks.
      const groups = guidance === null ? [open] : open.map((one) => [one])
      for (const properties of groups) {
        const whyNot = probe(makeModel(protocol, { clients, properties }), budgets, guidance)
        for (const { name } of properties) {
          const why = whyNot(name)
          if (why === null) found.set(name, { property: name, clients, budgets, says, guidance })
          else misses.set(name, why)
        }
      }
    }
  return {
    found: protocol.properties.flatMap(({ name }) => found.get(name) ?? []),
    misses: [...new Set([...misses].flatMap(([name, why]) => (found.has(name) ? [] : why)))],
  }
}

/** Runs one search. The result says why a property didn't hold in it, or returns null if it did. */
function probe(
  model: Model,
  budgets: Partial<Budgets>,
  guidance: Guidance | null,
): (property: string) => string | null {
  const run = catchError(CheckFailed, () => playCalls(model, guidance?.calls ?? []))
  if (run instanceof CheckFailed) return (name) => `the script for ${name} fails (${run.failure.happened})`
  const maxWorlds = guidance?.maxStates ?? MAX_STATES
  const { verdicts } = explore(model, { budgets, maxWorlds, maxRepaired: 2 * maxWorlds, from: run.world })
  if (verdicts.some(({ property, kind }) => property === 'NoThrow' && kind === 'broken'))
    return () => 'a handler throws'
  return (name) => {
    const verdict = verdicts.find(({ property }) => property === name)
    if (verdict?.kind === 'held') return null
    return verdict?.kind === 'gaveUp'
      ? `the search of ${name} ${whyGaveUp(verdict)}`
      : `${name} fails even with the correct rules`
  }
}
