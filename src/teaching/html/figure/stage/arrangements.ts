/** Lists the ways to arrange the nodes of a run in tiers. A tier becomes a row or a column of cards. */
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

/** The last arrangement has at most two cards in a tier, so that it fits any width. */
export function arrangementsOf(survey: Survey, isLinked: ReturnType<typeof linkTest>): Arrangement[] {
  const groups = [...survey.roles.values()].map(({ names }) => [...names])
  const found = new Map<string, Arrangement>()
  const add = (tiers: Tiers, penalty: number): void => {
    if (!found.has(tiers.join(';'))) found.set(tiers.join(';'), { tiers, penalty })
  }
  const hasPeers = (layer: readonly string[]): boolean => layer.some((name) => isLinked(layer[0]!, name))
  for (const layers of [groups, ...groups.map((root) => layersFrom(root, groups, isLinked))]) {
    add(layers, 0)
    for (const fold of [ring, (names: readonly string[]) => ring(names.toReversed()).toReversed(), halves])
      for (const longest of [3, 2])
        add(
          layers.flatMap((layer) => (hasPeers(layer) || layer.length > longest ? fold(layer) : [layer])),
          groups.length > 1 ? 30 : 0,
        )
    const [hub, rest] = layers
    if (layers.length === 2 && rest!.length > 2) add(halves(rest!).toSpliced(1, 0, hub!), 50)
  }
  return [...found.values(), { tiers: ring(groups.flat()), penalty: 200 }]
}

/** Orders the roles by their distance from `root`. Roles at the same distance share a layer. */
function layersFrom(root: string[], groups: Tiers, isLinked: ReturnType<typeof linkTest>): Tiers {
  const layers = [root]
  for (let rest = groups.filter((group) => group !== root); rest.length > 0; ) {
    const near = rest.filter((group) => layers.at(-1)!.some((name) => isLinked(name, group[0]!)))
    const next = near.length > 0 ? near : rest
    layers.push(next.flat())
    rest = rest.filter((group) => !next.includes(group))
  }
  return layers
}

/** Puts peers around an open middle, in order, so that a partition of neighbors needs only one wall. */
function ring(names: readonly string[]): Tiers {
  if (names.length <= 2) return names.map((name) => [name])
  if (names.length === 3) return [names.slice(0, 1), names.slice(1)]
  const [first, ...rest] = names
  const around = names.length % 2 === 1 ? rest : [...rest, first!]
  const pairs = around.slice(0, around.length / 2).map((name, i) => [around.at(-1 - i)!, name])
  return names.length % 2 === 1 ? [[first!], ...pairs] : pairs
}

function halves(names: readonly string[]): Tiers {
  const middle = Math.floor(names.length / 2)
  return middle === 0 ? [names] : [names.slice(0, middle), names.slice(middle)]
}
