/** Draws a figure's table of variables at one step, with what that step has changed. */

import { t } from '../../../core/base/text/language.ts'
import type { Scene } from '../../../core/base/views/scene.ts'
import { markWord } from '../../../core/draw/pictures/nodeMarks.ts'
import { cellTexts, type VariableRow, variableRows } from '../../../core/draw/shown/variableRows.ts'
import { nameFont } from '../../../core/draw/svg/nameFont.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { bindNumbers, textPixels } from '../../../core/draw/svg/textPixels.ts'
import { entryHtml, type GridLog, logColumns } from './logGrid.ts'
import { focusOf, gridLog, stepKeyHtml } from './logsHtml.ts'
import { marksHtml, steadyHtml } from './markHtml.ts'
import { valueHtml } from './valueHtml.ts'

/** A longer log is cut to the indexes around the latest change. */
const MAX_INDEXES = 8

/** In pixels. A column wraps its text beyond `max`, and breaks a word beyond `word`. */
const COLUMN = { word: 110, max: 220, padding: 14 }
/** The width at which the note under a node's name wraps. */
const NOTE = 90
const MARK_SIGN = 24
/** The places at which a heading such as `nextIndex.n1` can wrap. */
const SEAMS = /(?<= )|(?<=[a-z])(?=[A-Z.])/

/** `scenes` has one scene per step. The layout has room for all of them, so nothing moves. */
export function variablesHtml(scenes: readonly Scene[], at: number): string {
  const scene = scenes[at]!
  const { log: logName, letter } = scene.shown!
  const steps = scenes.map((one, i) => variableRows(one, scenes[i - 1] ?? one))
  const logsAt = scenes.map(({ nodes }, i) => nodes.map((node) => gridLog(node, scenes.slice(0, i), nodes)))
  const { first, last, longest } = logColumns(logsAt.flat(), logsAt.flat())
  const count = Math.min(MAX_INDEXES, last - first + 1)
  const start = Math.max(first, Math.min(focusOf(logsAt[at]!) - 1, last - count + 1))
  const indexes = Array.from({ length: count }, (_, i) => start + i)

  const lineHtml = (look: string, cells: string, log: string): string =>
    `<div class="vars-row${look}"><div class="vars-cells">${cells}</div>${logName === null ? '' : `<div class="vars-log">${log}</div>`}</div>`
  const headings = steps[at]![0]!.cells.map(
    ({ column }) => `<span>${column.split(SEAMS).map(escapeXml).join('<wbr>')}</span>`,
  )
  const numbers = last > 1 ? indexes.map((index) => `<small>${index}</small>`) : []
  const rows = steps[at]!.map(({ node, fault }, n) =>
    lineHtml(
      node.mood === 'down' ? ' vars-down' : fault === '' ? '' : ' vars-faulty',
      cellsHtml(
        steps.map((all) => all[n]!),
        at,
      ),
      node.log === null ? '' : entriesHtml(logsAt[at]![n]!, indexes, scene),
    ),
  )
  const head = lineHtml(
    ' vars-head',
    `<span></span>${headings.join('')}`,
    `<span>${escapeXml(logName ?? '')}</span>${numbers.join('')}`,
  )
  const key = logName === null ? '' : stepKeyHtml(scenes, at, letter, false)
  const entry = Math.max(38, Math.min(longest, 13) * 8 + 12)
  const logs = Math.max(count * (entry + 4), textPixels(logName ?? '', 14))
  const style = `--tracks:${tracksOf(steps.flat())};--entry:${entry}px;--logs:${logs}px`
  return `<div class="logs vars" style="${style}">${key}<div>${head}${rows.join('')}</div></div>`
}

function noteOf({ status, fault }: VariableRow): string {
  return `${status} ${fault}`.trim()
}

function tracksOf(rows: readonly VariableRow[]): string {
  const names = Math.max(
    ...rows.flatMap((row) => [
      textPixels(row.node.name, 18),
      Math.min(NOTE, textPixels(noteOf(row), 13)),
      ...row.marks.map((mark) => textPixels(markWord(mark)) + MARK_SIGN),
    ]),
  )
  const tracks = rows[0]!.cells.map(({ column, isMessage }, c) => {
    const texts = rows.map(({ cells }) => cellTexts(cells[c]!).join(''))
    const widthOf = (headings: readonly string[], values: readonly string[], size: number): number =>
      Math.max(
        ...headings.map((text) => textPixels(text, 14)),
        ...values.map((text) => textPixels(text, size) + COLUMN.padding),
      )
    const least = widthOf(column.split(SEAMS), texts.join(' ').split(' '), 14)
    return `minmax(${Math.min(COLUMN.word, least)}px,${Math.min(COLUMN.max, widthOf([column], texts, isMessage ? 14 : 17))}px)`
  })
  return [`${names}px`, ...tracks].join(' ')
}

/** `rows` are one node's at every step. */
function cellsHtml(rows: readonly VariableRow[], at: number): string {
  const { node, cells } = rows[at]!
  const notes = rows.map(({ status, fault, marks }) =>
    `${escapeXml(bindNumbers(status))} ${fault && `<i>${escapeXml(fault)}</i>`} ${marksHtml(marks)}`.trim(),
  )
  const note = steadyHtml(notes[at]!, notes)
  return [
    `<div class="vars-who"><b${nameFont(node.name)}>${escapeXml(node.name)}</b>${note}</div>`,
    ...cells.map((cell, c) =>
      steadyHtml(
        valueHtml(cell),
        rows.map((row) => valueHtml(row.cells[c]!)),
      ),
    ),
  ].join('')
}

function entriesHtml({ entries, start }: GridLog, indexes: readonly number[], scene: Scene): string {
  const cells = indexes.map((index, i) => {
    const entry = entries[index - start]
    const note = index < start ? t('snapshot') : entries.length === 0 && i === 0 ? t('empty') : ''
    if (!entry) return `<small>${escapeXml(note)}</small>`
    return entryHtml(entry, scene.shown!.letter, entry.committed ? '' : ' log-open')
  })
  return cells.join('')
}
