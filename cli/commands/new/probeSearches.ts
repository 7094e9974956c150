/** Finds, for each property of a protocol, the largest search in which the protocol satisfies it. */

import { ignoreError } from '../../../src/core/base/errors.ts'
import { englishList } from '../../../src/core/base/text.ts'
import { count } from '../../../src/core/base/verdict.ts'
import { explore } from '../../../src/core/run/explore/explore.ts'
import { type Budgets, budgetsOf, budgetWords } from '../../../src/core/world/budgets.ts'
import type { Model, Protocol } from '../../../src/core/world/model.ts'
import { isSearchedByDefault } from '../../../src/core/world/property.ts'
import { makeModel } from '../../../src/core/world/protocol.ts'
import { CheckFailed } from '../../../src/library/kit/checkFailure.ts'
import { isPromised } from './promisedFaults.ts'
import { type Guidance, playCalls } from './readGuidance.ts'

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
  const maxWorlds = guidance?.maxStates ?? MAX_STATES
  for (const { budgets, says } of budgetsFor(protocol, guidance))
    for (const clients of guidance?.after.length ? [guidance.clients] : workloads) {
      const open = protocol.properties.filter((one) => isSearchedByDefault(one) && !found.has(one.name))
      if (open.length === 0) break
      // A script stops at its first violation, which must not cost the other properties their checks.
      for (const properties of guidance === null ? [open] : open.map((one) => [one])) {
        const model = makeModel(protocol, { clients, properties })
        const run = ignoreError(CheckFailed, () => playCalls(model, guidance?.calls ?? []))
        const options = { budgets, maxWorlds, maxRepaired: 2 * maxWorlds }
        const verdicts = run === null ? [] : explore(model, { ...options, from: run.world }).verdicts
        const hasThrown = verdicts.some(({ property, kind }) => property === 'NoThrow' && kind === 'broken')
        for (const { name } of properties) {
          const kind = hasThrown ? 'broken' : verdicts.find(({ property }) => property === name)?.kind
          if (kind === 'held') found.set(name, { property: name, clients, budgets, says, guidance })
          misses.set(
            name,
            kind === 'gaveUp'
              ? `the search of ${name} reached its limit of ${count(maxWorlds, 'state')}`
              : `${name} fails even with the correct rules`,
          )
        }
      }
    }
  return {
    found: protocol.properties.flatMap(({ name }) => found.get(name) ?? []),
    misses: [...misses].flatMap(([name, why]) => (found.has(name) ? [] : why)),
  }
}
