/** Finds, for each property of a protocol, the largest search in which the protocol satisfies it. */

import { catchError, ignoreError } from '../../core/base/errors.ts'
import { englishList } from '../../core/base/text/text.ts'
import { count } from '../../core/base/verdict.ts'
import { explore } from '../../core/run/explore/explore.ts'
import { isUnjudged } from '../../core/run/neverAtRest.ts'
import { type Budgets, budgetsOf, budgetWords } from '../../core/world/budgets.ts'
import type { Model, Protocol } from '../../core/world/model.ts'
import { isSearchedByDefault } from '../../core/world/property.ts'
import { makeModel } from '../../core/world/protocol.ts'
import { CheckFailed } from '../../library/kit/failure/checkFailure.ts'
import { competing } from '../../library/kit/script/progress.ts'
import { byHand } from '../../library/kit/script/scriptedRun.ts'
import { RUN_LIMITS } from '../../library/kit/underFaults.ts'
import { finishOf } from './finishOf.ts'
import { type Call, type Guidance, playCalls } from './guidance.ts'
import { crashLimit, isPromised } from './promisedFaults.ts'
import { watchResults } from './watchResults.ts'
import { whyGaveUp } from './whyGaveUp.ts'

export interface Search {
  readonly property: string
  readonly clients: Model['clients']
  /** The script that leads to its first state. */
  readonly calls: readonly Call[]
  readonly budgets: Partial<Budgets>
  /** The budgets in words. */
  readonly says: string
  /** The author's options, if this search follows them. */
  readonly guidance: Guidance | null
  /** Ends the name of its check, if the property has another search too. */
  readonly qualifier?: string
  readonly maxStates?: number
  /** The types of the outputs and replies that the protocol produces in it. */
  readonly reached: ReadonlySet<string>
}

/** Why a property didn't hold in a search. */
interface Miss {
  readonly why: string
  /** Whether the search had no verdict, so that random runs can take its place. */
  readonly gaveUp: boolean
}

/** The default limit of a probe. A learner's answer may have more states, so its check allows twice as many. */
export const MAX_STATES = 20_000

const BUDGETS: readonly Pick<Search, 'budgets' | 'says'>[] = [
  { budgets: { crashes: 1, timeouts: 2 }, says: 'a crash at any point and two timeouts' },
  { budgets: { duplicates: 1, timeouts: 1 }, says: 'a duplicate message and a timeout' },
  { budgets: { drops: 1, timeouts: 2 }, says: 'a lost message and two timeouts' },
  { budgets: { timeouts: 4 }, says: 'four timeouts' },
  { budgets: { timeouts: 2 }, says: 'two timeouts' },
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
  return (protocol.timing === 'synchronous' ? SYNCHRONOUS_BUDGETS : BUDGETS)
    .filter(
      ({ budgets }) =>
        (!budgets.crashes || isPromised(protocol, 'crash')) &&
        (!budgets.duplicates || isPromised(protocol, 'duplicate')) &&
        (!budgets.drops || isPromised(protocol, 'loss')),
    )
    .map(({ budgets, says }) => ({ budgets: { ...budgets, ...crashLimit(protocol) }, says }))
}

type Start = Pick<Search, 'clients' | 'calls'>

/**
 * A search may lose or duplicate a client's request too, which few protocols tolerate. The second start
 * prevents that by delivering the requests first. It is left out if one type of request has to follow another.
 */
export function startsOf(
  clients: Model['clients'],
  { drops, duplicates }: Partial<Budgets>,
): readonly Start[] {
  const requests = Object.entries(clients).flatMap(([client, all]) => all.map((one) => ({ ...one, client })))
  const calls = requests.map(({ to, client, body }): Call => ['receive', to, client, body])
  const isNeeded = (drops || duplicates) && new Set(requests.map(({ body }) => body.type)).size === 1
  return [{ clients, calls: [] }, ...(isNeeded ? [{ clients: {}, calls }] : [])]
}

/** Tries ever smaller searches, until each property has held in a complete one. `misses` says why others didn't. */
export function searchesOf(
  protocol: Protocol,
  workloads: readonly Model['clients'][],
  guidance: Guidance | null,
  tried: typeof BUDGETS = budgetsFor(protocol, guidance),
): {
  readonly found: readonly Search[]
  readonly misses: readonly Miss[]
  readonly firstMisses: ReadonlyMap<string, Miss>
} {
  const found = new Map<string, Search>()
  const misses = new Map<string, Miss>()
  const firstMisses = new Map<string, Miss>()
  for (const { budgets, says } of tried) {
    const starts = guidance?.after.length ? [guidance] : workloads.flatMap((one) => startsOf(one, budgets))
    for (const { clients, calls } of starts) {
      const open = protocol.properties.filter((one) => isSearchedByDefault(one) && !found.has(one.name))
      if (open.length === 0) break
      // A script stops at its first violation, which must not cost the other properties their checks.
      const groups = guidance === null ? [open] : open.map((one) => [one])
      for (const properties of groups) {
        const { whyNot, reached } = probe(
          makeModel(protocol, { clients, properties }),
          budgets,
          calls,
          guidance?.maxStates,
        )
        for (const { name } of properties) {
          const why = whyNot(name)
          if (why === null)
            found.set(name, { property: name, clients, calls, budgets, says, guidance, reached })
          else misses.set(name, why)
        }
      }
    }
    for (const [name, miss] of misses)
      if (!found.has(name) && !firstMisses.has(name))
        firstMisses.set(name, { ...miss, why: `with ${says}, ${miss.why}` })
  }
  return {
    found: protocol.properties.flatMap(({ name }) => found.get(name) ?? []),
    firstMisses,
    misses: [...misses].flatMap(([name, miss]) => (found.has(name) ? [] : miss)),
  }
}

/** Searches the larger workload, and the smaller one too for a property that can then have larger budgets. */
export function defaultSearches(
  protocol: Protocol,
  [larger, ...smaller]: readonly Model['clients'][],
): {
  readonly found: readonly Search[]
  readonly weakened: readonly string[]
  readonly gaveUpOn: readonly string[]
} {
  const { found, firstMisses } = searchesOf(protocol, [larger!], null)
  const searchOf = (name: string): Search | undefined => found.find(({ property }) => property === name)
  const properties = protocol.properties.filter(({ name }) => firstMisses.has(name))
  const withFaults = searchesOf({ ...protocol, properties }, smaller, null)
    .found.filter(({ property, says }) => says !== searchOf(property)?.says)
    .map((search) => ({ ...search, qualifier: 'with one client' }))
  const finishing = finishingSearches(protocol, smaller.at(-1) ?? larger!, [...found, ...withFaults])
  const single = [...withFaults, ...finishing]
  const weakened = [...firstMisses].flatMap(([name, { why, gaveUp }]) => {
    if (gaveUp) return []
    const kept = [
      ...[searchOf(name)?.says ?? []].flat(),
      ...single.filter(({ property }) => property === name).map(({ says }) => `one client, ${says}`),
    ]
    return `${why}, so ${name} is ${kept.length === 0 ? 'not searched' : `searched only with ${kept.join(', and with ')}`}`
  })
  const gaveUpOn = [...firstMisses].flatMap(([name, { gaveUp }]) => (gaveUp ? name : []))
  return { found: [...found, ...single], weakened, gaveUpOn }
}

/** Allows as many timeouts as the workload needs, for each property whose other searches all end before its results. */
function finishingSearches(
  protocol: Protocol,
  clients: Model['clients'],
  others: readonly Search[],
): readonly Search[] {
  const model = makeModel(protocol, { properties: [] })
  const run = ignoreError(CheckFailed, () =>
    competing(byHand(model).drawPicks(), clients, RUN_LIMITS.untilMs),
  )
  if (run === null) return []
  const { results, timeouts } = finishOf(model, run.moments)
  const complete = others.filter(({ reached }) => [...results].every((type) => reached.has(type)))
  const properties = protocol.properties.filter(({ name }) => complete.every((one) => one.property !== name))
  const tried = [{ budgets: { timeouts }, says: count(timeouts, 'timeout') }]
  const { found } = searchesOf({ ...protocol, properties }, [clients], null, tried)
  return found.map((search) => ({ ...search, qualifier: 'of a complete run' }))
}

interface Probe extends Pick<Search, 'reached'> {
  /** Says why a property didn't hold in the search, or returns null if it did. */
  whyNot(property: string): Miss | null
}

/** Runs one search. */
export function probe(
  model: Model,
  budgets: Partial<Budgets>,
  calls: readonly Call[],
  maxWorlds = MAX_STATES,
): Probe {
  const reached = new Set<string>()
  const watched = watchResults(model, (type) => reached.add(type))
  return { reached, whyNot: missesIn(watched, budgets, calls, maxWorlds) }
}

function missesIn(
  model: Model,
  budgets: Partial<Budgets>,
  calls: readonly Call[],
  maxWorlds: number,
): Probe['whyNot'] {
  const run = catchError(CheckFailed, () => playCalls(model, calls))
  if (run instanceof CheckFailed)
    return (name) => ({ why: `the script for ${name} fails (${run.failure.happened})`, gaveUp: false })
  const { verdicts } = explore(model, { budgets, maxWorlds, maxRepaired: 2 * maxWorlds, from: run.world })
  if (verdicts.some(({ property, kind }) => property === 'NoThrow' && kind === 'broken'))
    return () => ({ why: 'a handler throws', gaveUp: false })
  return (name) => {
    const verdict = verdicts.find(({ property }) => property === name)
    if (verdict?.kind === 'held')
      return isUnjudged(verdict)
        ? { why: `no state is at rest, where ${name} is judged`, gaveUp: true }
        : null
    return verdict?.kind === 'gaveUp'
      ? { why: `the search of ${name} ${whyGaveUp(verdict)}`, gaveUp: true }
      : { why: `${name} fails even with the correct rules`, gaveUp: false }
  }
}
