/**
 * The rows of the bug table: one for each faulty variant, and one for each misconfiguration in `settings.ts`.
 */
import { alternatives, protocols } from '../../src/core/protocols/index.ts'
import type { Model, Protocol, RuleOverride } from '../../src/core/world/model.ts'
import { makeModel, variant } from '../../src/core/world/protocol.ts'
import { confirmSafe, type Found, findBug, Reference } from './findBug.ts'
import { type Race, undirected, withRequests } from './race.ts'
import { losses, searches } from './searches.ts'
import { type Setting, settings } from './settings.ts'
import type { VariantSearch } from './variantSearch.ts'

export interface Row {
  readonly name: string
  search(): Found
  /** Sets up the comparison of the fuzzing strategies. Safe variants and misconfigurations have none. */
  race?(): Race
}

/** Reference results by search and protocol, so that variants with the same search share them. */
const references = new Map<VariantSearch, Map<string, Reference>>()
const racedReferences = new Map<VariantSearch, Map<string, Model>>()

const DEFAULT_SEARCH: VariantSearch = {}
/** Short timeouts, which make elections frequent. */
const FAST_ELECTIONS: VariantSearch = { params: { electionMs: 50, heartbeatMs: 20 } }

export const bugRows: readonly Row[] = [...alternatives.map(rowOf), ...settings.map(settingRow)]

/**
 * Returns the row for a faulty variant. A variant that is described as safe is checked for safety, and then
 * for the weaker guarantee that it gives up, if `losses` has a search for it.
 */
export function rowOf(variant: RuleOverride): Row {
  const name = `${variant.protocol}/${variant.rule}=${variant.name}`
  if (variant.says.includes('(safe')) return { name, search: () => foundSafe(name, variant) }
  const search = searchFor(name, variant)
  return { name, search: () => found(variant, search), race: () => raceOf(variant, search) }
}

function raceOf({ protocol, name, rule, is }: RuleOverride, directed: VariantSearch): Race {
  const base = withRequests(modelOf(protocolOf(protocol), directed), directed)
  const search = undirected(base, directed)
  return {
    wrong: modelOf(variant(base, name, { [rule]: is }), search),
    right: rightOf(base, directed),
    search,
    isDirected: directed.within !== undefined,
  }
}

function rightOf(base: Protocol, directed: VariantSearch): Model {
  const byName = racedReferences.get(directed) ?? new Map<string, Model>()
  racedReferences.set(directed, byName)
  const known = byName.get(base.name) ?? modelOf(base, undirected(base, directed))
  byName.set(base.name, known)
  return known
}

function foundSafe(name: string, variant: RuleOverride): Found {
  const search = searchFor(name, variant)
  const safe = confirmSafe(pairOf(variant, search), search)
  const loss = losses[name]
  if (safe.kind !== 'safe' || loss === undefined) return safe
  const lost = found(variant, loss)
  return { ...lost, how: `${lost.how}; else safe in ${safe.how}` }
}

function found(variant: RuleOverride, search: VariantSearch): Found {
  return findBug(pairOf(variant, search), search)
}

export function searchFor(name: string, { protocol }: RuleOverride): VariantSearch {
  return (
    searches[name] ??
    searches[`${protocol}/`] ??
    (protocol.startsWith('raft') ? FAST_ELECTIONS : DEFAULT_SEARCH)
  )
}

function pairOf({ protocol, name, rule, is }: RuleOverride, search: VariantSearch) {
  const base = protocolOf(protocol)
  return { wrong: modelOf(variant(base, name, { [rule]: is }), search), right: referenceOf(base, search) }
}

function settingRow({ protocol, says, flaws = [], wrong, right }: Setting): Row {
  const base = protocolOf(protocol)
  const faulty = alternatives.filter(
    (one) => one.protocol === protocol && flaws.includes(`${one.rule}=${one.name}`),
  )
  const rules = Object.fromEntries(faulty.map(({ rule, is }) => [rule, is]))
  return {
    name: `${protocol}: ${says}`,
    search: () =>
      findBug(
        { wrong: modelOf(variant(base, 'wrong', rules), wrong), right: referenceOf(base, right) },
        wrong,
      ),
  }
}

function referenceOf(base: Protocol, search: VariantSearch): Reference {
  const byName = references.get(search) ?? new Map<string, Reference>()
  references.set(search, byName)
  const known = byName.get(base.name) ?? new Reference(modelOf(base, search), search)
  byName.set(base.name, known)
  return known
}

export function modelOf(
  protocol: Protocol,
  { names, clients, options, overrides, properties, params }: VariantSearch,
) {
  return makeModel(protocol, {
    ...(names && { names }),
    ...(clients && { clients }),
    ...(options && { options }),
    ...(overrides && { overrides }),
    ...(properties && { properties }),
    params: paramsFor(protocol.name, params),
  })
}

export function paramsFor(
  protocol: string,
  params: VariantSearch['params'],
): NonNullable<VariantSearch['params']> {
  return { ...(protocol.startsWith('raft') && FAST_ELECTIONS.params), ...params }
}

export function protocolOf(name: string): Protocol {
  const found = protocols.find((protocol) => protocol.name === name)
  if (found === undefined) throw new RangeError(`there is no protocol ${name}`)
  return found
}
