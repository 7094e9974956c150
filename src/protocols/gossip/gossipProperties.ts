/**
 * The properties of gossip: news can reach every site that is up, and a deleted row does not come back.
 *
 * A site announces `{ type: 'holds', value }` when its copy changes and after a restart. `value` lists its rows that are not
 * deleted, each as `key=value`.
 */
import { type AnyProperty, type Observation, property } from '../../world/property.ts'
import { convergence } from '../convergence/replicaProperties.ts'

type Row = string

const rowsIn = (seen: Observation): { readonly node: string; readonly rows: readonly Row[] } | null =>
  seen.kind === 'output' && seen.body.type === 'holds'
    ? { node: seen.node, rows: seen.body['value'] as readonly Row[] }
    : null

/** A site that is down must not keep the news from any other site. */
export const spread = property<{ readonly [node: string]: readonly Row[] }>({
  name: 'Spread',
  says: 'Spread: where one site holds something, every other that is up can come to hold something, without a repair',
  first: {},
  see(fold, seen) {
    const now = rowsIn(seen)
    return now === null ? fold : { ...fold, [now.node]: now.rows }
  },
  judge: {
    kind: 'nonBlocking',
    open(fold, { names }) {
      const source = names.find((name) => (fold[name]?.length ?? 0) > 0)
      if (source === undefined) return []
      return names
        .filter((name) => (fold[name]?.length ?? 0) === 0)
        .map((node) => ({
          node,
          what: `${node} hears the news`,
          why: `${source} holds ${fold[source]!.join(' ')}, and nothing that can still happen without a repair tells ${node}`,
          state: 'hears nothing',
        }))
    },
  },
})

interface SiteRows {
  readonly [node: string]: { readonly rows: readonly Row[]; readonly gone: readonly Row[] }
}

/**
 * A row that a site has deleted or replaced does not come back there. A row is known by its key and value, so the property
 * ignores rows that clients have put twice.
 */
export const noResurrection = property<{
  readonly sites: SiteRows
  /** How often each row was put: 1, or 2 for more than once. */
  readonly puts: { readonly [row: Row]: number }
  readonly back: string
}>({
  name: 'NoResurrection',
  says: 'No resurrection: what a site has let go is not there again unless a client put it again',
  first: { sites: {}, puts: {}, back: '' },
  see(fold, seen) {
    if (seen.kind === 'invoke' && seen.body.type === 'put') {
      const row = `${seen.body['key']}=${seen.body['value']}`
      return { ...fold, puts: { ...fold.puts, [row]: row in fold.puts ? 2 : 1 } }
    }
    const now = rowsIn(seen)
    if (now === null) return fold
    const { rows = [], gone = [] } = fold.sites[now.node] ?? {}
    const back = now.rows.find((row) => gone.includes(row) && fold.puts[row] !== 2)
    const lost = rows.filter((row) => !now.rows.includes(row))
    return {
      ...fold,
      sites: {
        ...fold.sites,
        [now.node]: { rows: now.rows, gone: [...new Set([...gone, ...lost])].sort() },
      },
      back:
        fold.back === '' && back !== undefined
          ? `${now.node} had let ${back} go, and holds it again`
          : fold.back,
    }
  },
  judge: { kind: 'always', broken: ({ back }) => (back === '' ? null : back) },
})

/** Three properties of anti-entropy: `Convergence`, `Spread` and `NoResurrection`. */
export function gossipProperties(): readonly AnyProperty[] {
  return [convergence, spread, noResurrection]
}
