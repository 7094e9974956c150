/** Adds the servers' logs to a failure's walkthrough, with the entries that a restart could lose and the index to look at. */
import type { ClusterNode, ClusterView } from '../../../core/base/views/view.ts'
import { describedCluster, recoveredPicture } from '../../../core/draw/clusterView.ts'
import type { DiskImage } from '../../../core/node/node.ts'
import type { NodePicture, PictureEntry } from '../../../core/node/picture.ts'
import type { Model } from '../../../core/world/model.ts'
import { layoutOf } from '../../../core/world/shards.ts'
import type { World } from '../../../core/world/world.ts'
import type { CheckFailure } from './checkFailure.ts'
import type { Walkthrough } from './walkthrough.ts'

/** The number of steps on either side of the wrong one that get logs. */
const REACH = 100

export function withLogs(
  walkthrough: Walkthrough,
  model: Model,
  worlds: readonly World[],
  wrongStep: number,
  { namedIndex, namedStep = wrongStep }: Pick<CheckFailure, 'namedIndex' | 'namedStep'>,
): Walkthrough {
  const recovered = new Map<DiskImage, NodePicture | null>()
  const boards = walkthrough.steps.map((_, i): ClusterView | null => {
    const state = worlds[walkthrough.first + i]!
    const board = Math.abs(walkthrough.first + i - wrongStep) <= REACH ? describedCluster(model, state) : null
    if (board === null) return null
    const nodes = board.nodes.map((node): ClusterNode => {
      const { survivors, current } = state.nodes[node.name]!.disk
      let { log } = node
      // A crash may lose an unsynced append, but it may also preserve an unsynced deletion.
      for (const image of [survivors[0]!, current]) {
        if (!recovered.has(image)) recovered.set(image, recoveredPicture(model, state, node.name, image))
        log = markUnsynced({ ...node, log }, recovered.get(image)!)
      }
      // A shrunk trace leaves its lost messages in flight, so their number would only mislead.
      return { ...node, incoming: 0, log }
    })
    return { ...board, nodes }
  })
  const nodes = boards[namedStep - walkthrough.first]?.nodes ?? []
  const groups = layoutOf(model).groups.map((group) => nodes.filter(({ name }) => group.includes(name)))
  const focus = namedIndex ?? groups.flatMap(unsafeCommits)[0]
  const steps = walkthrough.steps.map((step, i) =>
    boards[i] ? { ...step, logs: { ...boards[i], focus } } : step,
  )
  return { ...walkthrough, steps }
}

function markUnsynced({ log, logStart }: ClusterNode, synced: NodePicture | null): ClusterNode['log'] {
  if (log === null || synced?.log === undefined) return log
  return log.map((entry, i) => {
    const offset = logStart + i - (synced.logStart ?? 1)
    const stored = synced.log?.[offset]
    const isSynced = offset < 0 || (stored?.text === entry?.text && stored?.term === entry?.term)
    return entry === null || isSynced ? entry : { ...entry, isUnsynced: true }
  })
}

/** Returns the indexes at which a server has committed an entry that no majority of its group has on disk. */
function unsafeCommits(group: readonly ClusterNode[]): number[] {
  const holdersOf = ({ text }: PictureEntry, index: number): ClusterNode[] =>
    group.filter(({ log, logStart }) => {
      const own = log?.[index - logStart]
      return index < logStart || (own?.text === text && !own.isUnsynced)
    })
  return group.flatMap(({ log, logStart }) =>
    (log ?? []).flatMap((entry, i) =>
      entry?.committed && 2 * holdersOf(entry, logStart + i).length <= group.length ? logStart + i : [],
    ),
  )
}
