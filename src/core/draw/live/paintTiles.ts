/** Lays out the nodes of a live view as a row of tiles, each with its role, term and timer. */
import { phrase, sayLabel, t } from '../../base/text/language.ts'
import type { LiveNode, LiveTimer, LiveView } from '../../base/views/liveView.ts'
import { type Line, lineText, type Tone, termTone, toned } from '../../base/views/view.ts'
import type { Canvas } from '../paint/canvas.ts'
import { cutLine, lineWidth, padLine, safeLine, textWidth } from '../wrap.ts'

export const TILE_HEIGHT = 5
export const MIN_TILE = 11
export const MAX_TILE = 26
/** The columns between two sides of a partition. */
const WALL = 3
/** The columns left of the tiles, for the times and the clients' lane. */
const MARGIN = 14
/** The margin if there are no clients, or if their lane would make the tiles narrower than `MIN_TILE_BESIDE_CLIENTS`. */
const SMALL_MARGIN = 2
const MIN_TILE_BESIDE_CLIENTS = 16
const MAX_SINGLE_TILE = 40
const WIDE_GAP = 3
/** The clients' lane is this far to the left of the first tile, but never left of `MIN_CLIENT_COLUMN`. */
const CLIENT_DISTANCE = 8
const MIN_CLIENT_COLUMN = 10
const MAX_DIGIT = 9
/** A timer with less than this share left is about to fire. */
const LOW_TIMER_SHARE = 0.25

/** The columns of a row of tiles, which the lanes below them share. */
export interface Places {
  readonly tileWidth: number
  readonly tileHeight: number
  /** The left edge of each node's tile. */
  readonly tiles: ReadonlyMap<string, number>
  readonly lanes: ReadonlyMap<string, number>
  /** The column of each partition. */
  readonly walls: readonly number[]
  /** The column that all clients share. Without room for a lane, it has no name and lies at the edge. */
  readonly client: { readonly x: number; readonly name: string | null }
}

/** Places the nodes, with each side of a partition together. Returns null if the tiles don't fit. */
export function placeTiles(
  { nodes, hasClients }: Pick<LiveView, 'nodes' | 'hasClients'>,
  width: number,
): Places | null {
  const sorted = nodes.toSorted((a, b) => a.side - b.side)
  const cuts = new Set(nodes.map(({ side }) => side)).size - 1
  const { margin, gap, tileWidth } = spacingOf(nodes.length, cuts, hasClients, width)
  if (tileWidth < MIN_TILE || nodes.length === 0) return null
  const used = nodes.length * (tileWidth + gap) - gap + cuts * WALL
  let x = Math.max(0, margin - 1) + Math.floor((width - margin - used + 1) / 2)
  const client =
    margin === MARGIN
      ? { x: Math.max(MIN_CLIENT_COLUMN, x - CLIENT_DISTANCE), name: 'client' }
      : { x: 0, name: null }
  const tiles = new Map<string, number>()
  const lanes = new Map<string, number>()
  const walls: number[] = []
  for (const [i, { name, side }] of sorted.entries()) {
    if (i > 0 && side !== sorted[i - 1]!.side) {
      walls.push(x - gap + ((gap + WALL) >> 1))
      x += WALL
    }
    tiles.set(name, x)
    lanes.set(name, x + (tileWidth >> 1))
    x += tileWidth + gap
  }
  return { tileWidth, tileHeight: TILE_HEIGHT, tiles, lanes, walls, client }
}

/** Chooses the widest margin, and then the widest gap between tiles, that leaves the tiles enough room. */
function spacingOf(
  count: number,
  cuts: number,
  hasClients: boolean,
  width: number,
): { margin: number; gap: number; tileWidth: number } {
  // There is always room for one partition, so that the tiles keep their size when it appears.
  const room = width - WALL * Math.max(1, cuts)
  const widthWith = (margin: number, gap: number): number =>
    Math.floor((room - margin - gap * (count - 1)) / count)

  let margin = 0
  if (hasClients && widthWith(MARGIN, 1) >= MIN_TILE_BESIDE_CLIENTS) margin = MARGIN
  else if (widthWith(SMALL_MARGIN, 0) > MIN_TILE) margin = SMALL_MARGIN

  let gap = 0
  if (widthWith(margin, WIDE_GAP) >= MAX_TILE) gap = WIDE_GAP
  else if (widthWith(margin, 1) > MIN_TILE + 1) gap = 1

  return {
    margin,
    gap,
    tileWidth: Math.min(count === 1 ? MAX_SINGLE_TILE : MAX_TILE, widthWith(margin, gap)),
  }
}

interface Look {
  readonly sign: string
  readonly tone: Tone
  readonly edge: Tone
  /** The four corners, the horizontal and vertical edges, and the place where the lane starts. */
  readonly border: string
  /** The word that replaces the node's own status. */
  readonly word?: string
}

const ROUND = '╭╮╰╯─│┬'

export const LOOKS: { readonly [mood in LiveNode['mood']]: Look } = {
  plain: { sign: '', tone: 'plain', edge: 'dim', border: ROUND },
  leads: { sign: '★ ', tone: 'lead', edge: 'lead', border: '┏┓┗┛━┃┯' },
  waits: { sign: '◐ ', tone: 'warn', edge: 'warn', border: ROUND },
  expired: { sign: '○ ', tone: 'warn', edge: 'dim', border: ROUND, word: 'lease expired' },
  paused: { sign: '‖ ', tone: 'fault', edge: 'fault', border: ROUND, word: 'paused' },
  byzantine: { sign: '≠ ', tone: 'fault', edge: 'fault', border: ROUND, word: 'Byzantine' },
  down: { sign: '✗ ', tone: 'bad', edge: 'fault', border: '╭╮╰╯╌╎╌', word: 'down' },
}

/** The action of a node's digit, unless it crashes the node. */
export const POWER_VERBS: { readonly [mood: string]: string } = {
  down: phrase('restart'),
  paused: phrase('resume'),
}

export interface TileOptions {
  /** Returns the rows below a node's status, instead of its timer. */
  readonly body?: ((node: LiveNode, width: number, rows: number) => readonly Line[]) | undefined
  /** Returns what goes in the rows that a node's status and timer leave empty. */
  readonly filler?: TileOptions['body']
  /** Whether a digit crashes or restarts the node. If this is given, the tile also says what the digit does. */
  readonly hasDigit?: ((node: string) => boolean) | undefined
  /** Whether a lane starts at the bottom of each tile. Default: true. */
  readonly hasLanes?: boolean
  /** The node at which the selection is, and whether that is the tile itself. */
  readonly focus?: { readonly node: string | null; readonly isTile: boolean } | undefined
}

export function paintTiles(
  canvas: Canvas,
  { nodes, timeUs }: Pick<LiveView, 'nodes' | 'timeUs'>,
  places: Places,
  options: TileOptions = {},
): void {
  for (const [i, node] of nodes.entries()) {
    const x = places.tiles.get(node.name)
    if (x === undefined) continue
    for (const [y, line] of tileLines(node, i + 1, timeUs, places, options).entries()) canvas.put(x, y, line)
  }
  const { x, name } = places.client
  if (name !== null)
    canvas.put(x - (textWidth(name) >> 1), places.tileHeight - 1, toned('strong', safeLine(name)))
}

/** The settings that the top, the sides and the bottom of a tile's border share. */
interface Frame extends Pick<Look, 'border' | 'edge'> {
  readonly width: number
  /** The columns by which a tile that isn't narrow sets its text off from the border. */
  readonly pad: number
}

/** `key` is the digit that crashes or restarts the node. */
function tileLines(
  node: LiveNode,
  key: number,
  timeUs: number,
  { tileWidth: width, tileHeight }: Places,
  options: TileOptions,
): Line[] {
  const { focus, hasDigit, hasLanes = true } = options
  const { border, edge: usualEdge } = LOOKS[node.mood]
  const hasFocus = focus?.node === node.name
  const edge = hasFocus ? 'you' : usualEdge
  const pad = width > MIN_TILE + 2 ? 1 : 0
  const frame: Frame = { border, edge, width, pad }
  const [, , , , , side] = border
  // Both sides and a space after the left one take three columns.
  const innerWidth = width - 3 - pad
  const innerHeight = tileHeight - 2
  const rows = tileContents(node, timeUs, innerWidth, innerHeight, options)
  return [
    topBorder(node, frame, hasFocus && focus.isTile),
    ...Array.from({ length: innerHeight }, (_, i) => [
      ...toned(edge, `${side} `),
      ...padLine(rows[i] ?? [], innerWidth),
      ...toned(edge, `${' '.repeat(pad)}${side}`),
    ]),
    bottomBorder(digitLabel(node, key, width, hasDigit), frame, hasLanes),
  ]
}

/** The top has the node's name on the left, and its term on the right. */
function topBorder(node: LiveNode, { border, edge, width, pad }: Frame, isSelected: boolean): Line {
  const [topLeft, topRight, , , across = ''] = border
  // The corners and the spaces around the name take four columns.
  const inside = width - 4 - 2 * pad
  const { text = '', letter = '', number = 0 } = node.term ?? {}
  const shown = textWidth(`${node.name} ${text} `) <= inside ? text : `${letter}${number}`
  const term = node.term === null ? [] : toned(termTone(number), ` ${shown} `)
  const room = inside - lineWidth(term)
  const name = cutLine(toned('strong', safeLine(node.name)), room)
  const title = [...toned(edge, ' '), ...name, ...toned(edge, ' ')]
  return [
    ...toned(edge, `${topLeft}${across.repeat(pad)}`),
    ...(isSelected ? toned('go', lineText(title)) : title),
    ...toned(edge, across.repeat(Math.max(0, room - lineWidth(name)))),
    ...term,
    ...toned(edge, `${across.repeat(pad)}${topRight}`),
  ]
}

/** The node's lane starts in the middle of the bottom, unless the label covers that place. */
function bottomBorder(label: Line, { border, edge, width }: Frame, hasLane: boolean): Line {
  const [, , bottomLeft, bottomRight, across = '', , tee] = border
  const rule = (length: number): string => across.repeat(Math.max(0, length))
  const lane = Math.floor(width / 2)
  const afterCorner = `${rule(lane - 2)}${hasLane ? tee : across}${rule(width - lane - 2)}${bottomRight}`
  return [
    ...toned(edge, `${bottomLeft}${across}`),
    ...label,
    ...toned(edge, afterCorner.slice(lineWidth(label))),
  ]
}

/** Returns a label such as `[1] crash`. */
function digitLabel(node: LiveNode, key: number, width: number, hasDigit: TileOptions['hasDigit']): Line {
  if (key > MAX_DIGIT) return []
  if (hasDigit === undefined) return toned('accent', ` ${key} `)
  if (!hasDigit(node.name)) return []
  const digit = toned('accent', `[${key}]`)
  const verb = toned('dim', ` ${t(POWER_VERBS[node.mood] ?? phrase('crash'))} `)
  // The border takes two columns before the label, and one after it.
  return lineWidth(digit) + lineWidth(verb) + 3 <= width ? [...digit, ...verb] : digit
}

/** Returns the status, followed by the caller's `body`, or else by any `filler` and the timer. */
function tileContents(
  node: LiveNode,
  timeUs: number,
  width: number,
  height: number,
  { body, filler }: TileOptions,
): Line[] {
  const status = statusLine(node, width)
  const skipsStatus = lineWidth(status) === 0 && (body ?? filler) !== undefined
  const head = skipsStatus ? [] : [status]
  const free = height - head.length
  if (body !== undefined) return [...head, ...body(node, width, free)]

  const timer = node.timer === null ? [replacedStatus(node), []] : timerLines(node, node.timer, timeUs, width)
  const foot = filler === undefined ? timer : timer.filter((line) => lineWidth(line) > 0)
  const filled = filler?.(node, width, free - foot.length) ?? []
  const middle = Array.from({ length: free - foot.length }, (_, i) => filled[i] ?? [])
  return [...head, ...middle, ...foot]
}

function statusLine(node: LiveNode, width: number): Line {
  const { sign, tone, word } = LOOKS[node.mood]
  const text = word === undefined ? ownStatus(node) : sayLabel(word)
  const isRoleOnly = node.status === '' && node.mood === 'plain'
  const isTight = textWidth(sign + text) > width
  return toned(isRoleOnly ? 'dim' : tone, (isTight ? sign.trim() : sign) + text)
}

/** Returns what a word such as `paused` has replaced in the status line. */
function replacedStatus(node: LiveNode): Line {
  // A node that is down has no memory, so its tile can only name its role.
  if (node.mood === 'down') return toned('dim', roleOf(node))
  const own = ownStatus(node)
  const isReplaced = LOOKS[node.mood].word !== undefined && own !== ''
  return toned('dim', isReplaced ? `(${own})` : '')
}

function ownStatus(node: LiveNode): string {
  if (node.status !== '') return safeLine(node.status)
  if (node.mood === 'waits') return t('blocked')
  return node.mood === 'leads' ? t('leads') : roleOf(node)
}

function roleOf({ role, name }: LiveNode): string {
  return role === name ? '' : safeLine(role)
}

function timerLines(
  { mood }: LiveNode,
  { name, dueUs, longestUs }: LiveTimer,
  timeUs: number,
  width: number,
): Line[] {
  const leftUs = Math.max(0, dueUs - timeUs)
  const share = Math.min(1, leftUs / Math.max(1, longestUs))
  const left = `${Math.ceil(leftUs / 1000)} ms`
  const tone = share < LOW_TIMER_SHARE && mood !== 'leads' ? 'warn' : 'plain'
  const label = (text: string): Line => toned('dim', safeLine(text))
  // A bare name such as `election` would read as something that is under way.
  const [long, short] =
    name === 'lease' ? [t('lease for'), t('lease')] : [t('{name} in', { name }), t('{name} timer', { name })]
  if (textWidth(long) + Math.max(6, left.length) < width)
    return [label(`${long} ${left}`), meter(share, width, tone)]
  if (textWidth(short) <= width) return [label(short), meter(share, width, tone)]
  return [label(name), [...label(`${t('in')} `), ...meter(share, width - 3, tone)]]
}

/** Renders a bar that is empty only at 0 and full only at about 1. */
export function meter(share: number, width: number, tone: Tone): Line {
  const full = share <= 0 ? 0 : Math.max(1, Math.round(share * width))
  return [...toned(tone, '━'.repeat(full)), ...toned('dim', '─'.repeat(width - full))]
}
