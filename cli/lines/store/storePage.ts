/** Lays out a store that runs as real processes: a tile for each server, its figures, and the latest events. */
import { t } from '../../../src/core/base/text/language.ts'
import { grouped } from '../../../src/core/base/text/localizableText.ts'
import type { LiveNode } from '../../../src/core/base/views/liveView.ts'
import { type Line, plain, type Tone, toned } from '../../../src/core/base/views/view.ts'
import { LOOKS, paintTiles, placeTiles, TILE_HEIGHT } from '../../../src/core/draw/live/paintTiles.ts'
import { Canvas } from '../../../src/core/draw/paint/canvas.ts'
import { cutLine, padLine, safeLine, wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { Member } from '../../../src/systems/runtime/index.ts'
import { byteSize } from './byteSize.ts'
import { type ShardsView, shardLines } from './shardLines.ts'

export type ServerRow = Pick<Member, 'name' | 'port' | 'pid' | 'state' | 'status' | 'failure'> & {
  readonly isCutOff: boolean
  /** Whether the process has stopped responding, as it does in an endless loop. */
  readonly isStuck: boolean
  /** Whether its group has no shard, and so nothing to answer. */
  readonly isSpare?: boolean
  readonly operationsPerSecond: number
  readonly syncsPerSecond: number
}

export interface StoreEvent {
  readonly seconds: number
  readonly text: string
  readonly tone: Tone
}

export interface StoreView {
  readonly servers: readonly ServerRow[]
  /** The index of the server that the keys act on. */
  readonly selected: number
  readonly events: readonly StoreEvent[]
  /** Set if there are several groups. */
  readonly shards?: ShardsView | undefined
}

const FIGURES = 5
const MIN_EVENT_ROWS = 3

export function storePage(view: StoreView, width: number, height: number): Line[] {
  const shards = view.shards ? shardLines(view.shards, width).map((line) => cutLine(line, width)) : []
  const hasRoom = height - shards.length >= TILE_HEIGHT + FIGURES + MIN_EVENT_ROWS + 4
  const top = [
    ...((hasRoom ? tiles(view, width) : null) ?? list(view, width)),
    [],
    ...shards,
    cutLine(suggestion(view), width),
    [],
  ]
  const events = view.events.slice(-height).flatMap((event) => eventLines(event, width))
  const room = height - top.length - 1
  return room < 1
    ? top.slice(0, height)
    : [...top, toned('strong', ` ${t('Just now')}`), ...events.slice(-room)]
}

/** Suggests the selected server if it can answer, and otherwise another that can. */
function suggestion({ servers, selected }: StoreView): Line {
  const isResponsive = ({ state, isStuck }: ServerRow): boolean => state === 'up' && !isStuck
  // A server keeps naming the one that answered last, until a request finds that one gone.
  const canAnswer = (server: ServerRow): boolean => {
    const side = servers.filter((one) => isResponsive(one) && one.isCutOff === server.isCutOff)
    return side.includes(server) && side.some(({ name }) => name === server.status?.answeredBy)
  }
  const server = [servers[selected]!, ...servers].find(canAnswer)
  if (server === undefined) return toned('warn', ` ${t('No server can answer a request right now.')}`)
  return [
    ...toned('dim', ` ${t('In another terminal:')} `),
    ...toned('code', `redis-cli -p ${server.port} SET a 1`),
  ]
}

function liveNode(server: ServerRow): LiveNode {
  const empty = { role: '', term: null, timer: null, log: null, logStart: 1, values: [], records: [] }
  return { ...empty, name: server.name, side: server.isCutOff ? 1 : 0, ...standing(server) }
}

/** The runtime can't see a store's roles, only which server gives the results. */
function standing({ name, state, status, isStuck, isSpare }: ServerRow): Pick<LiveNode, 'mood' | 'status'> {
  if (state === 'down' || state === 'paused') return { mood: state, status: '' }
  if (isStuck) return { mood: 'waits', status: 'stuck' }
  if (status === null) return { mood: 'waits', status: 'starting' }
  if (isSpare) return { mood: 'plain', status: 'no shards' }
  if (status.answeredBy === null) return { mood: 'waits', status: 'no answer' }
  return status.answeredBy === name
    ? { mood: 'leads', status: 'leader' }
    : { mood: 'plain', status: `follows ${status.answeredBy}` }
}

/** Returns null if the tiles don't fit. */
function tiles({ servers, selected }: StoreView, width: number): Line[] | null {
  const nodes = servers.map(liveNode)
  const places = placeTiles({ nodes, hasClients: false }, width)
  if (places === null || places.tileWidth < 14) return null
  const canvas = new Canvas(width, TILE_HEIGHT + 1 + FIGURES)
  paintTiles(canvas, { nodes, timeUs: 0 }, places)
  for (const [i, server] of servers.entries()) {
    const { name, port, pid } = server
    const put = (y: number, line: Line): void =>
      canvas.put(places.tiles.get(name)! + 2, y, cutLine(line, places.tileWidth - 3))
    put(2, plain(`port ${port}`))
    put(3, pid === null ? toned('bad', server.failure === null ? '' : 'failed') : toned('dim', `pid ${pid}`))
    if (i === selected) canvas.set(places.lanes.get(name)!, TILE_HEIGHT, '▲', 'you')
    for (const [row, line] of figures(server).entries()) put(TILE_HEIGHT + 1 + row, line)
  }
  for (const x of places.walls) for (let y = 0; y < canvas.height; y++) canvas.set(x, y, '╎', 'fault')
  return canvas.lines()
}

function figures({ status, operationsPerSecond, syncsPerSecond }: ServerRow): Line[] {
  if (status === null) return []
  const figure = (value: string, unit: string): Line => [...plain(value), ...toned('dim', ` ${unit}`)]
  return [
    figure(grouped(operationsPerSecond), 'commands/s'),
    figure(grouped(syncsPerSecond), 'syncs/s'),
    figure(byteSize(status.diskBytes), 'disk'),
    figure(byteSize(status.memoryBytes), 'memory'),
    status.applied === null ? [] : figure(grouped(status.applied), 'applied'),
  ]
}

function list({ servers, selected }: StoreView, width: number): Line[] {
  return servers.map((server, i) => {
    const { mood, status } = standing(server)
    const { sign, tone, word } = LOOKS[mood]
    const line = [
      ...toned('you', i === selected ? ' ▸ ' : '   '),
      ...plain(`${server.name}  ${server.port}  `),
      ...padLine(toned(tone, sign + (word ?? status)), 13),
      ...toned('fault', server.isCutOff ? 'cut off  ' : ''),
      ...figures(server).flatMap((figure) => [...figure, ...plain('  ')]),
    ]
    return cutLine(line, width)
  })
}

function eventLines({ seconds, text, tone }: StoreEvent, width: number): Line[] {
  const first = toned('dim', `${seconds.toFixed(1).padStart(7)} s  `)
  const sentence = safeLine(text.slice(0, 500).replaceAll('\n', '; '))
  return wrapSpans(toned(tone, sentence), width - 1, { first, rest: plain(' '.repeat(11)) })
}
