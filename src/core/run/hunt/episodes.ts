/** The ways in which an episode divides a cluster. */
import type { RandomStream } from '../../base/random.ts'
import { linksBetween } from '../../world/choice.ts'
import { linkText } from '../../world/faults/links.ts'
import type { LiveCluster } from './liveCluster.ts'

/**
 * - `partition`, `slow` and `crash` take a minority away. `slow` delivers its messages afterward.
 * - `relay` is a partition that ends a few steps after the election, so leaders follow each other with work half done.
 * - `pause` stops the minority's processes, and resumes them while they still can't reach the others.
 * - `mesh` cuts or slows random links for a moment, too short for an election, while clients write.
 * - `shatter` divides the nodes into pairs, so that elections gather some votes but can't finish.
 * - `oneWay` cuts the minority's links in one direction.
 * - `bridge` leaves one node in touch with two sides, each of which has a majority with it.
 * - `race` is a bridge that holds all messages back until both sides have timed out.
 */
export type EpisodeKind =
  | 'none'
  | 'partition'
  | 'slow'
  | 'crash'
  | 'relay'
  | 'pause'
  | 'mesh'
  | 'shatter'
  | 'oneWay'
  | 'bridge'
  | 'race'

export interface Episode {
  readonly fault: EpisodeKind
  /** A largest minority, and a node outside it. */
  readonly outsiders: readonly string[]
  readonly bridge: string
}

/** Returns the faults of one run's episodes. A run has only a few kinds, so that it can repeat them. */
export function drawFaults(nodes: number, random: RandomStream): readonly EpisodeKind[] {
  const one = (...faults: EpisodeKind[]): EpisodeKind => random.choose(faults)
  const [kinds, most] = random.choose<readonly [readonly EpisodeKind[], number]>([
    [['relay'], 14],
    [['relay', 'relay', one('race', 'bridge', 'pause', 'partition')], 12],
    [['mesh', 'mesh', 'mesh', one('relay', 'partition')], 24],
    [['partition', one('slow', 'crash', 'none'), one('pause', 'oneWay')], 8],
    [['partition', one('slow', 'pause', 'mesh'), one('bridge', 'race')], 8],
    [['race', 'bridge'], 6],
    // Among three nodes, a pair is a majority.
    nodes > 3 ? [['shatter', 'shatter', 'partition'], 10] : [['relay'], 14],
  ])
  const episodes = nodes === 1 ? random.integer(2, 6) : random.integer(most >> 1, most)
  return Array.from({ length: episodes }, () => (nodes === 1 ? 'none' : random.choose(kinds)))
}

/** Gives each clock its own origin, and a rate within 1% of true time. No clock changes while its node runs. */
export function skewClocks(cluster: LiveCluster, random: RandomStream): void {
  for (const node of cluster.names) {
    const rate = [random.choose([99, 100, 101]), 100] as const
    cluster.crash(node)
    cluster.take({ kind: 'clock', node, stepUs: random.integer(0, 5) * 1_000_000, rate })
    cluster.restart(node)
  }
}

/** Puts `target` among the outsiders. In a race it is the bridge, because the two sides need to time out. */
export function drawEpisode(
  fault: EpisodeKind,
  names: readonly string[],
  target: string | null,
  random: RandomStream,
): Episode {
  const size = (names.length - 1) >> 1
  const isBridge = fault === 'race' || size === 0
  const outsiders = new Set(target === null || isBridge ? [] : [target])
  while (outsiders.size < size) outsiders.add(random.choose(names.filter((name) => name !== target)))
  const others = names.filter((name) => !outsiders.has(name))
  return { fault, outsiders: [...outsiders], bridge: isBridge && target ? target : random.choose(others) }
}

export function inject(
  cluster: LiveCluster,
  { fault, outsiders, bridge }: Episode,
  random: RandomStream,
): void {
  const others = cluster.names.filter((name) => !outsiders.includes(name))
  if (fault === 'partition' || fault === 'relay') cluster.partition(linksBetween([outsiders, others]))
  if (fault === 'slow') cluster.slow(linksBetween([outsiders, others]))
  if (fault === 'crash') for (const node of outsiders) cluster.crash(node, random.integer(0, 3))
  if (fault === 'pause') for (const node of outsiders) cluster.pause(node)
  if (fault === 'pause' || fault === 'oneWay') {
    const [from, to] = fault === 'pause' || random.chance(0.5) ? [outsiders, others] : [others, outsiders]
    cluster.partition(from.flatMap((sender) => to.map((receiver) => linkText(sender, receiver))))
  }
  if (fault === 'bridge' || fault === 'race')
    cluster.partition(linksBetween([outsiders, others.filter((name) => name !== bridge)]))
  if (fault === 'shatter') {
    const order = cluster.names
      .map((name) => ({ name, rank: random.integer(0, 1000) }))
      .sort((a, b) => a.rank - b.rank)
    const pairs = Map.groupBy(order, (_, i) => i >> 1)
    cluster.partition(linksBetween([...pairs.values()].map((pair) => pair.map(({ name }) => name))))
  }
  if (fault === 'mesh') {
    const links = linksBetween(cluster.names.map((name) => [name]))
    cluster.partition(links.filter(() => random.chance(0.2)))
    cluster.slow(links.filter(() => random.chance(0.25)))
  }
  if (fault === 'race') cluster.slow(linksBetween(cluster.names.map((name) => [name])))
}
