/** Chooses and draws the picture of a protocol's family. Raft, Zab and gossip need none beyond their logs and tiles. */
import { attempt } from '../base/errors.ts'
import { t } from '../base/text/language.ts'
import { shortened } from '../base/text/localizableText.ts'
import type { GridPicture } from '../base/views/statePicture.ts'
import { lastColumns } from '../draw/idea/gridColumns.ts'
import { observerOf } from '../draw/observed/observedTiles.ts'
import type { RecordedRun } from '../draw/pictures/recordedRun.ts'
import { spansPicture } from '../draw/pictures/spansPicture.ts'
import { votesPicture } from '../draw/pictures/votesPicture.ts'
import { causalPast } from './causalPast.ts'
import { groupLogs, tileChanges } from './changes.ts'
import { cacheCopies, replicaCopies } from './copies.ts'
import { detectionTimes } from './detectionTimes.ts'
import { epidemicSpread } from './epidemicSpread.ts'
import { type Idea, MAX_COLUMNS } from './idea.ts'
import { keyRing } from './keyRing.ts'
import { loadHistory } from './loadHistory.ts'
import { consumerOffsets, highWatermark } from './offsets.ts'
import { sagaFlow, tccFlow } from './transactionFlow.ts'
import { mvccVersions, percolatorVersions } from './versions.ts'
import { whoToldWhom } from './whoToldWhom.ts'

/** `steps` keeps the cost of a frame independent of the run's length. */
const MAX = { steps: 300, rows: 12, text: 24 }

const quorums = (run: RecordedRun): Idea => ({
  title: t('Quorums'),
  picture: votesPicture(run),
})

const holders = (run: RecordedRun): Idea => ({
  title: t('Who holds what, and until when'),
  picture: spansPicture(run),
})

const FAMILIES: readonly (readonly [(run: RecordedRun) => Idea, readonly string[]])[] = [
  [highWatermark, ['kafka-partition']],
  [consumerOffsets, ['kafka-group']],
  [quorums, ['paxos', 'paxos-register', 'fast-paxos', 'abd']],
  [holders, ['leases', 'write-lease', 'fencing-token', 'lock-store', 'lock-failover', 'redlock']],
  [causalPast, ['lamport-clocks', 'vector-clocks', 'hybrid-clocks']],
  [keyRing, ['key-placement']],
  [whoToldWhom, ['oral-messages', 'signed-messages', 'pbft']],
  [percolatorVersions, ['percolator']],
  [mvccVersions, ['mvcc']],
  [sagaFlow, ['saga', 'saga-choreography']],
  [tccFlow, ['tcc']],
  [replicaCopies, ['g-counter', 'pn-counter', 'last-writer-wins', 'or-set']],
  [cacheCopies, ['cache-aside']],
  [loadHistory, ['retry-storm']],
  [epidemicSpread, ['epidemic']],
  [detectionTimes, ['swim-crowd']],
  [groupLogs, ['raft-groups']],
  [tileChanges, ['token-bucket', 'circuit-breaker', 'hot-row', 'snowflake', 'single-copy-register']],
]

/**
 * Returns the picture after `at` steps, or null if the family has none. A learner's answer gets none either, nor does
 * an edited protocol whose state no longer has the expected shape.
 */
export function ideaOf({ model, worlds, moments }: RecordedRun, at: number): Idea | null {
  // A variant, named PROTOCOL/VARIANT, has the picture of its protocol.
  const [draw] = FAMILIES.find(([, names]) => names.includes(model.protocol.name.split('/')[0]!)) ?? []
  if (draw === undefined || model.protocol.inNotebook || observerOf(model) !== undefined) return null
  const from = Math.max(0, at - MAX.steps)
  return attempt(() => {
    const idea = draw({ model, worlds: worlds.slice(from, at + 1), moments: moments.slice(from, at) })
    return idea.picture.shape === 'grid' ? { ...idea, picture: bounded(idea.picture) } : idea
  }, null)
}

function bounded(grid: GridPicture): GridPicture {
  const { heads, rows } = lastColumns(grid, MAX_COLUMNS)
  return {
    ...grid,
    heads,
    rows: rows.slice(0, MAX.rows).map((row) => ({
      ...row,
      cells: row.cells.map(
        (chip) => chip && { ...chip, ...shortened({ marking: 'data', ...chip }, MAX.text) },
      ),
    })),
  }
}
