/** Shows how values have changed over time, for protocols whose work happens inside a node. */
import { t } from '../base/text/language.ts'
import { data, joined, type LocalizableText, label, sentence } from '../base/text/localizableText.ts'
import type { Chip, GridPicture } from '../base/views/statePicture.ts'
import { pictureOf } from '../draw/clusterView.ts'
import type { RecordedRun } from '../draw/pictures/recordedRun.ts'
import type { Booking, GroupState } from '../protocols/raft/raftGroups.ts'
import type { World } from '../world/world.ts'
import { type Idea, MAX_COLUMNS } from './idea.ts'
import { statesOf } from './nodesOf.ts'

type Reading = readonly [row: LocalizableText, chip: Chip]

export function tileChanges({ model, worlds }: RecordedRun): Idea {
  const read = (world: World): Reading[] =>
    model.cluster.names.flatMap((node, i) => {
      const { status, values } = pictureOf(model, world, node)
      return Object.entries({ '': status, ...values }).flatMap(([field, value]): Reading[] =>
        value === undefined
          ? []
          : [
              [
                field ? joined([node, label(field)], ': ') : data(node),
                { text: String(value ?? '–'), hue: `c${i}` },
              ],
            ],
      )
    })
  return { title: t('What changed, and when'), picture: changesOf(worlds, read), isHistory: true }
}

export function groupLogs(run: RecordedRun): Idea {
  const node = run.model.cluster.names[0]!
  const read = (world: World): Reading[] => {
    const [, { groups }] = statesOf<{ groups: GroupState[] }>({ ...run, worlds: [world] }, 'server')[0]!
    const total = groups.flatMap(({ balances }) => [...balances.values()]).reduce((a, b) => a + b, 0)
    const rows = groups.flatMap(({ log, lastApplied, balances }, group): Reading[] => {
      const { adds = [] } = (log[lastApplied - 1]?.command ?? {}) as Partial<Booking>
      const entry = adds.map(([account, amount]) => `${account}${amount < 0 ? '' : '+'}${amount}`).join(' ')
      const hue = `c${group}` as const
      const accounts = [...balances].map(
        ([name, balance]): Reading => [
          sentence`account ${name}`,
          { text: String(balance), hue, isFaint: true },
        ],
      )
      return [
        [sentence`log of group ${group}`, { text: entry && `#${lastApplied} ${entry}`, hue }],
        ...accounts,
      ]
    })
    return [...rows, [label('total'), { text: String(total), hue: total === 100 ? 'good' : 'bad' }]]
  }
  return {
    title: t('The entries that {node} applies', { node }),
    picture: {
      ...changesOf(run.worlds, read),
      legend: sentence`Each group numbers and applies its own entries. Between the two halves of a transfer, money is missing.`,
    },
  }
}

/** Has a column for each of the latest changes. After the first column, a cell is filled only if its value is new. */
function changesOf(worlds: readonly World[], read: (world: World) => Reading[]): GridPicture {
  const names = new Map<string, LocalizableText>()
  const chipsIn = (world: World): Map<string, Chip> =>
    new Map(
      read(world).map(([row, chip]) => {
        names.set(row.text, row)
        return [row.text, chip]
      }),
    )
  const columns = worlds
    .map((world) => ({ ms: Math.round(world.timeUs / 1000), chips: chipsIn(world) }))
    .filter(({ chips }, i, all) =>
      [...chips].some(([row, { text }]) => text !== all[i - 1]?.chips.get(row)?.text),
    )
    .slice(-MAX_COLUMNS)
  const rows = [...new Set(columns.flatMap(({ chips }) => [...chips.keys()]))].map((name) => ({
    name: names.get(name)!,
    cells: columns
      .map(({ chips }) => chips.get(name))
      .map((chip, i, all) => (chip?.text && chip.text !== all[i - 1]?.text ? chip : null)),
  }))
  return { shape: 'grid', heads: [label('time'), ...columns.map(({ ms }) => data(`${ms} ms`))], rows }
}
