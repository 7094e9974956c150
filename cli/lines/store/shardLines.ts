/** Draws who owns each shard of a running store, with a row for each group. */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { lineWidth, padLine } from '../../../src/core/draw/wrap.ts'

export interface ShardsView {
  readonly groups: readonly (readonly string[])[]
  /** Null for a shard that no server has seen served yet. */
  readonly owners: readonly (number | null)[]
  /** The destination of each shard that this screen is moving. */
  readonly moving: ReadonlyMap<number, number>
  readonly selected: number
}

export function shardLines({ groups, owners, moving, selected }: ShardsView, width: number): Line[] {
  const isWide = width >= 76
  const labels = groups.map((servers, group) => [
    ...plain(` ${t('group {group}', { group })}`),
    ...toned('dim', isWide ? `  ${servers[0]}${servers.length > 1 ? `-${servers.at(-1)}` : ''}` : ''),
  ])
  const left = Math.max(...labels.map(lineWidth)) + 1
  const cell = Math.max(1, Math.min(3, Math.floor((width - left) / owners.length)))
  const row = (label: Line, cellOf: (shard: number) => Line): Line => [
    ...padLine(label, left),
    ...owners.flatMap((_, shard) => [
      ...plain(' '.repeat(cell - lineWidth(cellOf(shard)))),
      ...cellOf(shard),
    ]),
  ]
  const mark = (group: number, shard: number): Line => {
    if (moving.get(shard) === group) return toned('warn', '□')
    if (owners[shard] !== group) return toned('dim', owners[shard] === null ? '?' : '·')
    return toned(shard === selected ? 'you' : 'good', '■')
  }
  const number = (shard: number): Line =>
    toned(shard === selected ? 'you' : 'dim', `${cell < 3 ? shard % 10 : shard}`)
  return [
    row(toned('strong', ` ${t('Shards')}`), number),
    ...labels.map((label, group) => row(label, (shard) => mark(group, shard))),
    row([], (shard) => toned('you', shard === selected ? '▲' : '')),
  ]
}
