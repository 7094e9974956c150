/** Lists the ways to arrange the nodes of a run in tiers. A tier becomes a row or a column of tiles. */
import { pairKey, type Survey } from './survey.ts'

export type Tiers = readonly (readonly string[])[]

export interface Arrangement {
  readonly tiers: Tiers
  /** How much the tiers obscure the roles, in the unit of a layout's cost. */
  readonly penalty: number
}

/** Returns whether two nodes need a link. If any two of one role do, then all of that role are peers. */
export function linkTest({ roles, links }: Survey): (a: string, b: string) => boolean {
  const roleOf = new Map([...roles].flatMap(([role, { names }]) => [...names].map((name) => [name, role])))
  const keyOf = (a: string, b: string): string => pairKey(roleOf.get(a)!, roleOf.get(b)!)
  const pairs = [...links.values()].map(({ ends }) => ends)
  const linked = new Set(
    pairs.filter(([a, b]) => a !== b && roleOf.has(a) && roleOf.has(b)).map(([a, b]) => keyOf(a, b)),
  )
  return (a, b) => a !== b && linked.has(keyOf(a, b))
}

/** The last arrangement has at most two tiles in a tier, so that it fits any width. */
export function arrangementsOf(survey: Survey, isLinked: ReturnType<typeof linkTest>): Arrangement[] {
  const groups = [...survey.roles.values()].map(({ names }) => [...names])
  const found = new Map<string, Arrangement>()
  const add = (tiers: Tiers, penalty: number): void => {
    if (!found.has(tiers.join(';'))) found.set(tiers.join(';'), { tiers, penalty })
  }
  const hasPeers = (layer: readonly string[]): boolean => layer.some((name) => isLinked(layer[0]!, name))
  for (const layers of [groups, ...groups.map((root) => layersFrom(root, groups, isLinked))]) {
    add(layers, 0)
    const isLong = (layer: readonly string[], longest: number): boolean =>
      hasPeers(layer) || layer.length > longest
    for (const fold of [pointedRing, flatRing, halves])
      for (const longest of [Number.POSITIVE_INFINITY, 3, 2]) {
        const tiers = layers.flatMap((layer) => (isLong(layer, longest) ? fold(layer) : [layer]))
        add(tiers, longest > 3 || groups.length === 1 ? 0 : 240)
      }
    const [hub, rest] = layers
    if (layers.length === 2 && rest!.length > 2) add(halves(rest!).toSpliced(1, 0, hub!), 190)
  }
  return [...found.values(), { tiers: flatRing(groups.flat()), penalty: 400 }]
}

/** Orders the roles by their distance from `root`. Roles at the same distance share a layer. */
function layersFrom(root: string[], groups: Tiers, isLinked: ReturnType<typeof linkTest>): Tiers {
  const layers = [root]
  for (let rest = groups.filter((group) => group !== root); rest.length > 0;) {
    const near = rest.filter((group) => layers.at(-1)!.some((name) => isLinked(name, group[0]!)))
    const next = near.length > 0 ? near : rest
    layers.push(next.flat())
    rest = rest.filter((group) => !next.includes(group))
  }
  return layers
}

/** Puts peers around an open middle, in order, so that a partition of neighbors needs only one wall. */
function flatRing(names: readonly string[]): Tiers {
  if (names.length > 3 && names.length % 2 === 1) return pointedRing(names)
  const [first, ...rest] = names
  return facing([...rest, first!]).map((tier) => tier.toReversed())
}

/** Like `flatRing`, with the first node alone at the top. */
function pointedRing([first, ...rest]: readonly string[]): Tiers {
  return [[first!], ...facing(rest)]
}

/** Pairs the first with the last, the second with the second to last, and so on. */
function facing(names: readonly string[]): Tiers {
  const half = names.slice(0, Math.ceil(names.length / 2))
  return half.map((name, i) => [...new Set([name, names.at(-1 - i)!])])
}

function halves(names: readonly string[]): Tiers {
  const middle = Math.floor(names.length / 2)
  return middle === 0 ? [names] : [names.slice(0, middle), names.slice(middle)]
}
