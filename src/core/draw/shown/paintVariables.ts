/** Lays out a figure's table of variables as text. */

import { sum } from '../../base/collections.ts'
import { t } from '../../base/text/language.ts'
import type { Scene } from '../../base/views/scene.ts'
import type { NodeMark } from '../../base/views/statePicture.ts'
import { type Line, lineText, plain, type Tone, toned } from '../../base/views/view.ts'
import { logColumns } from '../live/paintState.ts'
import { conflictsOf } from '../nodeChanges.ts'
import { beside, cell, hueTone, legend, padLine } from '../pictures/cells.ts'
import { markSpan, withMarks } from '../pictures/nodeMarks.ts'
import { lineWidth } from '../wrap.ts'
import { type Cells, COLUMN_GAP, columnWidths, rowPainter, trimLine } from './fitColumns.ts'
import { spellLogs } from './spellLogs.ts'
import {
  cellTexts,
  discardedWords,
  termName,
  type VariableCell,
  type VariableRow,
  variableRows,
} from './variableRows.ts'

/** The room for the numbers of steps. */
const STEP_COLUMN = 9

interface Table {
  /** The names of the columns, and below them the indexes of the log, if it has any. */
  readonly head: readonly Cells[]
  /** A row for each node at each step. */
  readonly rows: readonly TableRow[]
  readonly legend: readonly Line[]
}

interface TableRow {
  readonly step: number
  readonly cells: Cells
  readonly isChanged: boolean
  readonly marks: readonly NodeMark[]
  /** Set in the row of a log's terms, whose other columns are free for this text and for the marks. */
  readonly remark?: string
}

/** Returns the table of each step, given the scene in which each ends. All have the same columns. */
export function paintVariables(scenes: readonly Scene[], width: number): Line[][] {
  const { head, rows, legend: key } = tableOf(scenes, width)
  const paint = rowPainter([...head, ...rows.map(({ cells }) => cells)], width)
  const painted = scenes.map((_, step) =>
    rows.filter((row) => row.step === step).map((row) => remarked(paint(row.cells), row, width)),
  )
  const heightOf = (node: number): number => Math.max(...painted.map((all) => all[node]!.length))
  return scenes.map((scene, step) => [
    ...head.flatMap(paint),
    ...painted[step]!.flatMap((lines, node) =>
      Array.from({ length: heightOf(node) }, (_, i) => lines[i] ?? []),
    ),
    ...key,
    ...legend(conflictKey(scene), width).slice(1),
  ])
}

/** Returns one table for a medium that can't play: every node at first, and then the rows that each step changes. */
export function paintChanges(scenes: readonly Scene[], width: number): Line[] {
  const { head, rows } = tableOf(scenes, width - STEP_COLUMN)
  const changes = rows.filter(({ step, isChanged }) => step === 0 || isChanged)
  const numbered = [
    ...head.map((cells, i) => [toned('dim', i === 0 ? t('at step') : ''), ...cells]),
    ...changes.map(({ step, cells }, i) => {
      const opensStep = step !== changes[i - 1]?.step
      return [toned('dim', opensStep ? String(step) : ''), ...cells]
    }),
  ]
  const paint = rowPainter(numbered, width)
  const lines = numbered.flatMap((cells, i) =>
    marked(paint(cells), changes[i - head.length]?.marks ?? [], width),
  )
  return [...lines, ...entryLegend(scenes, width)]
}

function remarked(lines: Line[], { marks, remark }: TableRow, width: number): Line[] {
  if (remark === undefined) return marked(lines, marks, width)
  const [terms = []] = lines
  const start = terms.findIndex(({ text }) => text.trim() !== '')
  const room = start < 0 ? width : lineWidth(terms.slice(0, start))
  const [notes = []] = marked([[...plain('    '), ...cell('bad', remark)]], marks, Infinity)
  return lineWidth(notes) < room ? [[...padLine(notes, room), ...terms.slice(start)]] : [terms, notes]
}

/** Ends a row with its marks, on a line of their own if it is full. `down` is beside the node's name instead. */
function marked(lines: Line[], all: readonly NodeMark[], width: number): Line[] {
  const marks = all.filter((mark) => mark !== 'down')
  if (marks.length === 0) return lines
  const last = withMarks(lines.at(-1)!, marks, Number.POSITIVE_INFINITY)
  return lineWidth(last) <= width
    ? lines.with(-1, last)
    : [...lines, withMarks(toned('dim', '└'), marks, width)]
}

/** The columns are the node's name, its status, its variables, and its log if the author has selected that. */
function tableOf(scenes: readonly Scene[], width: number): Table {
  const [opening] = scenes
  const variables = opening?.nodes[0]?.values ?? []
  const names = [[], [], ...variables.map(({ column }) => cell('dim', column))]
  const rows = scenes.flatMap((scene, step) =>
    variableRows(scene, scenes[step - 1] ?? scene).map((row) => ({ ...row, step, values: nodeCells(row) })),
  )
  const logName = opening?.shown?.log ?? null
  if (logName === null)
    return {
      head: [names],
      rows: rows.map((row) => ({ ...row, cells: row.values })),
      legend: entryLegend(scenes, width),
    }

  const usedWidth = sum(
    columnWidths([names, ...rows.map(({ values }) => values)]).map((one) => one + COLUMN_GAP),
  )
  const nameRow = [...names, cell('dim', logName)]
  const spelled = opening?.isSpelledOut ? spellLogs(rows, scenes, width - usedWidth) : null
  const { indexes, entries } = spelled ?? paintLogs(rows, Math.max(width / 3, width - usedWidth))
  const rowsOf = (row: (typeof rows)[number], i: number): TableRow[] => {
    if (spelled === null) return [{ ...row, cells: [...row.values, logCell(row, entries[i] ?? [])] }]
    return [
      { ...row, marks: [], cells: [...row.values, logCell({ ...row, discarded: [] }, entries[i]!)] },
      { ...row, cells: [...names.map(() => []), spelled.terms[i]!], remark: discardedWords(row.discarded) },
    ]
  }
  return {
    head: indexes === null ? [nameRow] : [nameRow, [...names.map(() => []), indexes]],
    rows: rows.flatMap(rowsOf),
    legend: entryLegend(scenes, width, spelled !== null),
  }
}

/** Aligns the logs of all rows by index. `indexes` is the heading, which a log with one entry doesn't need. */
function paintLogs(rows: readonly VariableRow[], width: number): { indexes: Line | null; entries: Line[] } {
  const nodes = rows.map(({ node }) => node)
  const columns = logColumns(nodes, width).map(({ head, cells }) => [head, ...cells])
  const [indexes = [], ...entries] = beside(columns, 1)
  const needsIndexes = columns.length > 1 || lineText(indexes).trim().length > 1
  return { indexes: needsIndexes ? indexes : null, entries: entries.map(trimLine) }
}

function logCell({ node, discarded }: VariableRow, entries: Line): Line {
  if (discarded.length > 0) {
    const space = entries.length > 0 ? ' ' : ''
    return [...entries, ...cell('bad', space + discardedWords(discarded))]
  }
  return entries.length === 0 && node.log !== null
    ? toned('dim', node.log.length === 0 ? t('empty') : '…')
    : entries
}

function nodeCells({ node, fault, status, cells }: VariableRow): Cells {
  const space = status && fault ? ' ' : ''
  const note = [...cell('plain', status), ...cell('fault', space + fault)]
  if (node.mood !== 'down') return [cell('strong', node.name), note, ...cells.map(valueCell)]
  const down = [markSpan('down'), ...(status || fault ? [...plain(' '), ...note] : [])]
  return [cell('dim', node.name), down, ...cells.map((value) => cell('dim', cellTexts(value).join('')))]
}

function valueCell(value: VariableCell): Line {
  const [old, now] = cellTexts(value)
  return [...cell('dim', old), ...cell(hueTone(value.hue, usualTone(value)), now)]
}

function usualTone({ was, isMessage, text }: VariableCell): Tone {
  if (was !== null || isMessage) return 'accent'
  return text === '' ? 'dim' : 'plain'
}

/** Returns an entry for a legend that names the first index at which nodes have committed different entries. */
export function conflictKey({ nodes }: Scene): (readonly [sign: Line, meaning: string])[] {
  const indexes = nodes.flatMap((node) => conflictsOf(nodes, node))
  if (indexes.length === 0) return []
  const text = t('conflicting commits at index {index}', { index: Math.min(...indexes) })
  return [[toned('bad', `≠ ${text}`), '']]
}

/** Explains how log entries are drawn, if there are any. */
function entryLegend(scenes: readonly Scene[], width: number, hasTermsBelow = false): Line[] {
  const entries = scenes.flatMap(({ nodes }) => nodes.flatMap(({ log }) => log ?? []))
  if (entries.length === 0) return []
  const hasTerms = !hasTermsBelow && entries.some((entry) => entry?.term !== undefined)
  const shape = hasTerms ? `${termName(scenes[0]?.shown?.letter ?? '')} ${t('entry')}` : t('entry')
  const signs = [
    [toned('strong', `[${shape}]`), t('committed')],
    [toned('plain', `(${shape})`), t('not known to be committed')],
  ] as const
  return legend(signs, width).slice(1)
}
