/** Draws the versions and locks of each row by timestamp, cut by the snapshots of the transactions. */
import { t } from '../base/text/language.ts'
import { data, joined, type LocalizableText, label, sentence } from '../base/text/localizableText.ts'
import type { Chip, GridRow } from '../base/views/statePicture.ts'
import type { RecordedRun } from '../draw/pictures/recordedRun.ts'
import { type Database, openIn } from '../protocols/isolation/sessions.ts'
import type { Commit } from '../protocols/isolation/table.ts'
import type { Row } from '../protocols/timestamps/percolatorRow.ts'
import type { Idea } from './idea.ts'
import { namesOf, statesOf } from './nodesOf.ts'

/** Something that a row or a client has at a timestamp. */
type Mark = readonly [at: number, chip: Chip]

interface Lane extends Pick<GridRow, 'name' | 'note'> {
  readonly marks: readonly Mark[]
  readonly isDown?: boolean
  /** Only a client has this. It is null while the client has no transaction. */
  readonly snapshot?: number | null
}

interface Client {
  readonly start: number | null
  readonly commit: number | null
  readonly reads: { readonly [row: string]: number }
}

export const SNAPSHOT_LEGEND = sentence`A vertical bar is a client's snapshot: it should see the last commit to the left.`

const snapshotMarks = (at: number | null): Mark[] =>
  at === null ? [] : [[at, { ...label('snapshot'), hue: 'c0', isFaint: true }]]

export function percolatorVersions(run: RecordedRun): Idea {
  const rows = statesOf<Row>(run, 'row').map(([name, { data: values, locks, writes }]): Lane => {
    const versions = writes.map(
      ({ start, commit }): Mark =>
        commit === null
          ? [start, { ...sentence`rolled back`, hue: 'bad', isFaint: true }]
          : [commit, { text: String(values[start]), hue: 'good', note: label('committed') }],
    )
    const locked = locks.map(({ start, primary }): Mark => {
      const note = primary === name ? sentence`primary lock` : label('locked')
      return [start, { text: String(values[start]), hue: 'warn', isFaint: true, note }]
    })
    return { name: data(name), note: label('row'), marks: [...versions, ...locked] }
  })
  const clients = statesOf<Client>(run, 'client').map(([name, { start, commit, reads }]): Lane => {
    const { up, paused } = run.worlds.at(-1)!.nodes[name]!
    const read = Object.entries(reads).map(([row, value]) => `${row}=${value}`)
    const hasAborted = start === null && read.length > 0
    const isDown = !up && !hasAborted
    const status = hasAborted ? label('aborted') : paused ? label('paused') : label('client')
    const commits: Mark[] =
      commit === null ? [] : [[commit, { ...sentence`commit time`, hue: 'plain', isFaint: true }]]
    const facts = [
      ...(isDown ? [] : [status]),
      ...(read.length === 0 ? [] : [sentence`has read ${read.join(' ')}`]),
    ]
    const note = facts.length > 1 ? joined(facts) : facts[0]
    return { name: data(name), note, isDown, snapshot: start, marks: [...snapshotMarks(start), ...commits] }
  })
  return cutBySnapshots([...rows, ...clients])
}

export function mvccVersions(run: RecordedRun): Idea {
  const { disk } = run.worlds.at(-1)!.nodes[namesOf(run, 'database')[0]!]!
  const versions = ((disk.current.keys['commits'] ?? []) as readonly Commit[]).flatMap(
    ({ client, write }, i) => (write === null ? [] : [{ ...write, client, at: i + 1 }]),
  )
  const isBooking = run.model.params['job'] === 'book'
  const rows = [...Map.groupBy(versions, ({ key }) => key)].map(
    ([key, own]): Lane => ({
      name: sentence`row ${key}`,
      marks: own.map(({ at, value, client }) => [
        at,
        isBooking
          ? { ...sentence`${key}:00 to ${key + 2}:00`, hue: 'good', note: sentence`booked by ${client}` }
          : { ...sentence`value ${value}`, hue: 'good', note: sentence`written by ${client}` },
      ]),
    }),
  )
  // A client's latest snapshot stays after its transaction has ended, because it explains the outcome.
  const latest = new Map(
    run.worlds.flatMap((world) =>
      openIn(statesOf<Database<{ snapshot: number }>>({ ...run, worlds: [world] }, 'database')[0]![1]),
    ),
  )
  const clients = namesOf(run, 'worker').map((name): Lane => {
    const snapshot = latest.get(name)?.snapshot ?? null
    return { name: data(name), note: latestReply(run, name), snapshot, marks: snapshotMarks(snapshot) }
  })
  return cutBySnapshots([...rows, ...clients])
}

/** Words what the database has last told a client. */
function latestReply({ moments }: RecordedRun, client: string): LocalizableText {
  const reply = moments.flatMap(({ sent }) => sent).findLast(({ to }) => to === client)?.body
  if (reply?.type !== 'rows') return label(reply?.type ?? 'client')
  const [row] = reply['rows'] as readonly { readonly key: number }[]
  return row === undefined ? sentence`sees no rows` : sentence`sees row ${row.key}`
}

function cutBySnapshots(lanes: readonly Lane[]): Idea {
  const times = [...new Set(lanes.flatMap(({ marks }) => marks.map(([at]) => at)))].sort((a, b) => a - b)
  const cutsOf = ({ snapshot = null }: Lane): number[] =>
    snapshot === null ? [] : [times.indexOf(snapshot) + 1]
  const rows = lanes.map(
    (lane): GridRow => ({
      name: lane.name,
      note: lane.note,
      ...(lane.isDown && { marks: ['down'] }),
      cells: times.map((time) => lane.marks.findLast(([at]) => at === time)?.[1] ?? null),
      cuts: [...new Set(lane.snapshot === undefined ? lanes.flatMap(cutsOf) : cutsOf(lane))],
    }),
  )
  return {
    title: t('Versions and snapshots'),
    picture: {
      shape: 'grid',
      heads: [label('timestamp'), ...times.map(String).map(data)],
      rows,
      legend: SNAPSHOT_LEGEND,
    },
  }
}
