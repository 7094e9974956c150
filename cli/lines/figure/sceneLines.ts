/** Renders the state of a scene's nodes, either below the lanes of a timeline or as a table. */

import { say, sayLabel, t } from '../../../src/core/base/text/language.ts'
import type { FigurePicture } from '../../../src/core/base/views/figure.ts'
import type { Hue, Scene, SceneLevels, SceneMessage, SceneNode } from '../../../src/core/base/views/scene.ts'
import { type Line, lineText, plain, type Tone, termTone, toned } from '../../../src/core/base/views/view.ts'
import { type LogRow, logColumns, paintState } from '../../../src/core/draw/live/paintState.ts'
import { LOOKS } from '../../../src/core/draw/live/paintTiles.ts'
import { describeDelay } from '../../../src/core/draw/networkNotes.ts'
import { beside, cell, legend, widest } from '../../../src/core/draw/pictures/cells.ts'
import { levelRows } from '../../../src/core/draw/pictures/levelRows.ts'
import { withMarks } from '../../../src/core/draw/pictures/nodeMarks.ts'
import { conflictKey } from '../../../src/core/draw/shown/paintVariables.ts'
import { cutLine, lineWidth, padLine } from '../../../src/core/draw/wrap.ts'
import { wrapAfter } from '../wrapAfter.ts'

const MAX_CARRIED = 3

export function toneOf(hue: Hue): Tone {
  if (hue === 'plain' || hue === 'good' || hue === 'warn' || hue === 'bad') return hue
  // The other hues are a letter and a number that counts from 0.
  return termTone(Number(hue.slice(1)) + 1)
}

/** Returns a node's status and term, such as `leader (term 2)`. */
function statusOf({ mood, status, term, hue }: SceneNode): Line {
  const { tone, word: fixed } = LOOKS[mood]
  const word = fixed === undefined ? status : sayLabel(fixed)
  const own = cell(mood === 'plain' ? toneOf(hue) : tone, word)
  if (term === null) return own
  return [...own, ...cell(termTone(term.number), word === '' ? term.text : ` (${term.text})`)]
}

/** Returns a heading and one cell per node for each column in which a node has a value. */
function valueCells({ nodes }: Scene): (readonly [head: Line, cells: readonly Line[]])[] {
  const heads = nodes.flatMap(({ values }) => values.flatMap(({ column, text }) => (text ? [column] : [])))
  return [...new Set(heads)].map((head) => [
    cell('dim', head),
    nodes.map(({ values }) => {
      const value = values.find(({ column }) => column === head)
      return value?.text ? cell(toneOf(value.hue), value.text) : toned('dim', '·')
    }),
  ])
}

/** Puts each node's state at the column of its lane. Returns null if a text would run into the next lane. */
export function laneStates(scene: Scene, lanes: ReadonlyMap<string, number>, width: number): Line[] | null {
  const starts = scene.nodes.map(({ name }) => lanes.get(name) ?? 0)
  const statuses = scene.nodes.map((node) => [
    ...toned(LOOKS[node.mood].tone, LOOKS[node.mood].sign),
    ...statusOf(node),
  ])
  const lines: Line[] = []
  for (const [head, cells] of [[[], statuses] as const, ...valueCells(scene)]) {
    let line: Line = head
    for (const [i, one] of cells.entries()) {
      const start = starts[i] ?? 0
      if (lineWidth(line) >= start) return null
      line = [...padLine(line, start), ...one]
    }
    if (lineWidth(line) > width) return null
    if (lineText(line).trim() !== '') lines.push(line)
  }
  return lines
}

/** Renders one row per node, with its status and values. */
export function stateTable({ nodes }: Scene, width: number): Line[] {
  const hasStatus = nodes.some((node) => lineWidth(statusOf(node)) > 0)
  const rows = nodes.map((node) => {
    const status = { column: t('status'), text: lineText(statusOf(node)), tone: LOOKS[node.mood].tone }
    const values = node.values.map(({ column, text, hue }) => ({ column, text, tone: toneOf(hue) }))
    return { ...node, side: 0, log: null, values: hasStatus ? [status, ...values] : values }
  })
  return paintState({ nodes: rows, ring: null, blockedSide: null, notes: [] }, width)
}

/** Renders each node by itself, with its status, log and values. */
export function nodeLines({ nodes }: Scene, width: number): Line[][] {
  const names = nodes.map(({ name, mood }) => [
    ...toned(LOOKS[mood].tone, LOOKS[mood].sign.padEnd(2)),
    ...cell('strong', name),
  ])
  const logs = logColumns(nodes, width / 2)
  return nodes.map((node, i) => {
    const log = node.log?.length ? logs.flatMap(({ cells }) => cells[i]!) : []
    const values = node.values
      .filter(({ text }) => text !== '')
      .map(({ column, text, hue }) => [...cell('dim', `${column} `), ...cell(toneOf(hue), text, width)])
    const role = [node.name, node.status].includes(node.role) ? [] : cell('dim', node.role)
    const parts = [role, statusOf(node), log, ...values].filter((part) => lineWidth(part) > 0)
    const line = parts.flatMap((part) => [...part, ...plain('  ')])
    return wrapAfter(padLine(names[i]!, widest(names) + 2), line, width)
  })
}

/** Renders one row per log, and with `showsMessages` the entries in flight, under their indexes. */
export function logTable(scene: Scene, showsMessages: boolean, width: number): Line[] {
  const { nodes } = scene
  const carried = showsMessages ? carriersOf(scene) : []
  const names = nodes.map(({ name, mood }) => cell(LOOKS[mood].tone, LOOKS[mood].sign.padEnd(2) + name, 14))
  const heads = beside(
    [
      [[], ...names],
      [[], ...nodes.map(statusOf)],
    ],
    2,
  ).concat(carried.map(messageLine))
  const columns = logColumns([...nodes, ...carried.map(carriedLog)], width - widest(heads) - 2)
  const logs = beside(
    columns.map(({ head, cells }) => [head, ...cells]),
    1,
  )
  let table = beside([heads, logs], 2)
  for (const [head, cells] of valueCells(scene)) {
    const wider = beside([table, [head, ...cells]], 2)
    if (widest(wider) <= width) table = wider
  }
  const marked = table.map((line, row) =>
    withMarks(line, showsMessages ? nodes[row - 1]?.marks?.filter((mark) => mark !== 'down') : [], width),
  )
  return [...marked, ...logLegend(scene, width, carried)]
}

export function logLegend(scene: Scene, width: number, carried = carriersOf(scene)): Line[] {
  const hasTerms = scene.nodes.some(({ log }) => log?.some((entry) => entry?.term !== undefined))
  const shape = hasTerms ? t('term entry') : t('entry')
  const signs = [
    [toned('strong', `[${shape}]`), t('committed')],
    [toned('plain', `(${shape})`), t('not known to be committed')],
  ] as const
  const expects = carried.some((message) => carriedLog(message).logStart < message.carries!.start)
  const question = expects ? [[toned('term1', '?'), t('must match')] as const] : []
  return legend([...signs, ...question, ...conflictKey(scene)], width).slice(1)
}

/** Prefers the messages that will arrive. */
function carriersOf({ messages }: Scene): SceneMessage[] {
  return messages
    .filter(({ carries }) => carries?.entries.length)
    .sort((a, b) => Number(b.fate === 'arrives') - Number(a.fate === 'arrives'))
    .slice(0, MAX_CARRIED)
}

/** The entry that the receiver must already have precedes the new ones, as a term with a question mark. */
function carriedLog({ carries }: SceneMessage): LogRow {
  const { start, entries, afterTerm } = carries!
  const expected = afterTerm === undefined || start <= 1 ? [] : [{ term: afterTerm, text: '?' }]
  return { mood: 'plain', log: [...expected, ...entries], logStart: start - expected.length, isExcerpt: true }
}

const MAX_MESSAGE_WIDTH = 64

function messageLine({ from, to, label, fate }: SceneMessage): Line {
  return fate === 'arrives'
    ? cell('accent', `${from}→${to} ${label}`, MAX_MESSAGE_WIDTH)
    : cell('fault', `${from}→${to} ${label} ✗`, MAX_MESSAGE_WIDTH)
}

/** Renders the faulty links and the messages in flight, in at most one line each. */
export function networkLines(scene: Scene, picture: FigurePicture, width: number): Line[] {
  const drawn = picture === 'logs' ? carriersOf(scene) : []
  const flying = scene.messages.filter((message) => message.fate !== 'lost' && !drawn.includes(message))
  const lines: Line[] = []
  const faults = [
    ...(scene.cuts.length > 0 ? [`${t('partition')}  ${partitionText(scene)}`] : []),
    ...(scene.slow ?? []).map((one) => say(describeDelay(one))),
  ]
  if (faults.length > 0) lines.push(cell('fault', faults.join(' · ')))
  if (flying.length > 0) {
    const title = toned('dim', t('in flight'))
    const messages = flying.map((message) => [...plain('  '), ...messageLine(message)])
    const join = (count: number): Line => [
      ...title,
      ...messages.slice(0, count).flat(),
      ...(count < messages.length ? toned('dim', '  …') : []),
    ]
    let count = messages.length
    while (count > 1 && lineWidth(join(count)) > width) count--
    lines.push(join(count))
  }
  return lines.map((line) => cutLine(line, width))
}

/** Like `networkLines`, but gives each label a row, as in `echo  a→b,c  b→a,c`. The last of the `rows` takes the rest. */
export function roundLines(scene: Scene, width: number, rows: number): Line[] {
  const partition = networkLines({ ...scene, messages: [] }, 'stage', width)
  const flying = scene.messages.filter(({ fate }) => fate !== 'lost')
  const rounds = [...Map.groupBy(flying, ({ label }) => label)].map(([label, messages]) => [
    ...plain('  '),
    ...cell('strong', label),
    ...[...Map.groupBy(messages, ({ from }) => from).values()].flatMap(broadcastLine),
  ])
  const last = Math.max(0, rows - partition.length - 1)
  const title = toned('dim', t('in flight'))
  const lines = [...rounds.slice(0, last), rounds.slice(last).flat()]
    .filter((line) => line.length > 0)
    .map((line, row) => cutLine([...padLine(row === 0 ? title : [], lineWidth(title)), ...line], width))
  return [...partition, ...lines]
}

/** Takes the messages of one sender. */
function broadcastLine(messages: readonly SceneMessage[]): Line {
  return messages.flatMap(({ from, to, fate }, i) => [
    ...(i === 0 ? [...plain('  '), ...cell('accent', `${from}→`)] : toned('accent', ',')),
    ...(fate === 'arrives' ? cell('accent', to) : cell('fault', `${to}✗`)),
  ])
}

/** Lists the sides, as in `a b ╎ c`, or else the links that are cut, as in `a→b  a╎c`. */
function partitionText({ nodes, cuts }: Scene): string {
  const sides = [...Map.groupBy(nodes, ({ side }) => side).values()]
  if (sides.length > 1 && !cuts.some(({ isOneWay }) => isOneWay))
    return sides.map((side) => side.map(({ name }) => name).join(' ')).join(' ╎ ')
  return cuts.map(({ from, to, isOneWay }) => `${from}${isOneWay ? '→' : '╎'}${to}`).join('  ')
}

/** The columns that a level of a search needs beside its dots. */
const LEVEL_LABELS = 18

export function levelLines(levels: SceneLevels, width: number): Line[] {
  const { rows, caption } = levelRows(levels, Math.max(1, width - LEVEL_LABELS))
  const labels = rows.map(({ label, age }) => toned(age === 'new' ? 'strong' : 'dim', label))
  const dots = rows.map(({ count, dots, age, violates }): Line => {
    if (age === 'future') return []
    const marks = toned(age === 'new' ? 'accent' : 'dim', '●'.repeat(dots - Number(violates)))
    return withMarks(
      [...marks, ...(violates ? toned('bad', '●') : []), ...plain(` ${count}`)],
      violates ? ['violation'] : [],
      width - widest(labels) - 2,
    )
  })
  return [...beside([labels, dots], 2), toned('dim', caption)]
}
