/** Draws Kafka's logs by offset, cut at the high watermark or at a consumer group's committed offset. */
import { t } from '../base/text/language.ts'
import { data, joined, type LocalizableText, label, sentence } from '../base/text/localizableText.ts'
import { termHue } from '../base/views/scene.ts'
import type { Chip, GridRow } from '../base/views/statePicture.ts'
import { clusterViewOf } from '../draw/clusterView.ts'
import type { RecordedRun } from '../draw/pictures/recordedRun.ts'
import { type Idea, MAX_COLUMNS } from './idea.ts'
import { statesOf } from './nodesOf.ts'

const MIN_OFFSETS = 3
const DOWN = { marks: ['down'] } as const

const offsets = (count: number): number[] => Array.from({ length: count }, (_, offset) => offset)

const offsetHeads = (count: number): LocalizableText[] => [
  label('offset'),
  ...offsets(count).map(String).map(data),
]

export function highWatermark(run: RecordedRun): Idea {
  const [, { metadata }] = statesOf<{ metadata: { leader: string; isr: string[] } }>(run, 'controller')[0]!
  const [producer, { unacked }] = statesOf<{ unacked: number[] }>(run, 'producer')[0]!
  const brokers = clusterViewOf(run.model, run.worlds.at(-1)!).nodes.filter(({ log }) => log !== null)
  const hasEpochs = brokers.some(({ log }) => log!.some((one) => one?.term))
  const rows = brokers.map(({ name, up, leads, log }): GridRow => {
    const cells = log!.map(
      (one) =>
        one && {
          text: one.text,
          hue: termHue((one.term ?? 0) + 1),
          isFaint: !one.committed,
          note: hasEpochs ? sentence`epoch ${one.term ?? 0}` : undefined,
        },
    )
    const leader = metadata.leader === name ? label('leader') : sentence`former leader`
    const role = leads ? leader : label('follower')
    const membership = metadata.isr.includes(name) ? sentence`in the ISR` : sentence`not in the ISR`
    const state = up ? { note: joined([role, membership]) } : { note: membership, ...DOWN }
    return { name: data(name), ...state, cells, cuts: [log!.filter((one) => one?.committed).length] }
  })
  const sequences = offsets(Number(run.model.assignment[producer]!.config['records'])).map((i) => i + 1)
  const acked = sequences.filter((one) => !unacked.includes(one)).map((one) => `m${one}`)
  const shown = acked.length > MAX_COLUMNS ? ['…', ...acked.slice(-MAX_COLUMNS)] : acked
  const line = sentence`The line is each broker's high watermark: it knows that the records before it are committed.`
  return {
    title: t('High watermark'),
    picture: {
      shape: 'grid',
      heads: offsetHeads(Math.max(MIN_OFFSETS, ...rows.map(({ cells }) => cells.length))),
      rows,
      legend:
        acked.length === 0
          ? line
          : joined([line, sentence`Acknowledged to the producer: ${shown.join(' ')}.`], ' '),
    },
  }
}

export function consumerOffsets(run: RecordedRun): Idea {
  const [coordinator, group] = statesOf<{ offset: number }>(run, 'coordinator')[0]!
  const [database, { applied }] = statesOf<{ applied: number[] }>(run, 'database')[0]!
  const all = offsets(Number(run.model.assignment[coordinator]!.config['records']))
  const consumers = statesOf<{ offset: number }>(run, 'consumer').map(([name, { offset }]) => ({
    name: data(name),
    ...(run.worlds.at(-1)!.nodes[name]!.up ? { note: label('consumer') } : DOWN),
    cells: all.map((one): Chip | null => (one === offset ? { ...label('position'), hue: 'c0' } : null)),
  }))
  const effects = all.map((offset): Chip | null => {
    const times = applied.filter((one) => one === offset).length
    if (times > 0) return { ...sentence`applied ${times}×`, hue: times === 1 ? 'good' : 'bad' }
    return applied.some((one) => one > offset) ? { ...label('skipped'), hue: 'bad', isFaint: true } : null
  })
  const rows = [...consumers, { name: data(database), note: label('database'), cells: effects }]
  return {
    title: t('Consumer offsets'),
    picture: {
      shape: 'grid',
      heads: offsetHeads(all.length),
      rows: rows.map((row) => ({ ...row, cuts: [group.offset] })),
      legend: sentence`The line is the group's committed offset, where the next consumer starts.`,
    },
  }
}
