/** Renders the editor that takes the place of a cell on the page. */

import { phrase, t, tn } from '../../../src/core/base/text/language.ts'
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import { type Line, linesView, plain, type Tone, toned } from '../../../src/core/base/views/view.ts'
import { highlight } from '../../../src/core/draw/markdown/highlight.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { indentBy, justify, textWidth } from '../../../src/core/draw/wrap.ts'
import { experimentLines } from '../../../src/core/scenario/functionHelp.ts'
import { panelAsWritten } from '../figure/figureLines.ts'
import { figureScreenLines } from '../figure/figureScreenLines.ts'
import { dimLine } from '../figure/playing.ts'
import { ownOutcomeLines } from './cellOutput.ts'
import type { CellProps } from './cellParts.ts'
import { innerWidth, withBar } from './cells.ts'
import { highlightCommand } from './codeListing.ts'
import { isPlainCell, plainResultLines } from './notebookCell.ts'
import { type BoxLines, boxLines, type TextBox } from './textBox.ts'

export type TextKind = 'scenario' | 'ts' | 'protocol' | 'text' | 'title'

export interface EditorProps {
  readonly kind: TextKind
  readonly box: TextBox
  /** Whether the box differs from the saved text. */
  readonly isChanged: boolean
  /** The saved cell, or null for text and for a cell that is new. */
  readonly cell: CellProps | null
  /** A notebook's cell is edited in place, without a title, and above a row for the prompt's hint. */
  readonly isInNotebook?: boolean
}

const NAMES: { readonly [kind in TextKind]: string } = {
  scenario: phrase('New scenario cell'),
  ts: phrase('New TypeScript cell'),
  protocol: phrase('Protocol'),
  text: phrase('Text'),
  title: phrase('Title'),
}

const PLACEHOLDERS: { readonly [kind in TextKind]: string } = {
  scenario: phrase('One command per line, such as: cluster raft-log'),
  ts: phrase('Read the run above with nodes, wire, clients or now. Or experiment:'),
  protocol: phrase('Write nodes with defineNode, and export a defineProtocol. Esc saves it.'),
  text: phrase('Write in Markdown. Esc saves it.'),
  title: phrase('Type a title, and press Enter.'),
}

const MARGIN = 4

/** The lines fit in `height`, so the page can always show the cursor. */
export function editorLines(props: EditorProps, width: number, height: number): Line[] {
  const { kind, box, isChanged, cell } = props
  const inner = innerWidth(width)
  const name = toned('accent', cell?.figure?.name ?? t(NAMES[kind]))
  const title = justify(name, isChanged ? toned('warn', t('changed')) : [], inner)
  const text =
    box.text === ''
      ? placeholder(props, inner - MARGIN).slice(0, height - 1)
      : visibleText(props, width, height).lines
  const hintRow = kind === 'scenario' || kind === 'ts' ? [plain('')] : []
  const editor = props.isInNotebook ? [...text, ...hintRow] : [title, ...indentBy(MARGIN, text)]
  const result = cell === null ? [] : resultLines(cell, isChanged, inner, height - editor.length)
  return withBar([...editor, ...result], width)
}

function placeholder({ kind, isInNotebook }: EditorProps, width: number): Line[] {
  if (isInNotebook && kind === 'scenario') return [toned('dim', t('Commands, one per line, or TypeScript'))]
  const first = toned('dim', t(PLACEHOLDERS[kind]))
  if (kind !== 'ts') return [first]
  const [question = [], ...example] = renderView(linesView(...experimentLines().slice(0, -1)), {
    width: width + 2,
  })
  const last = toned('dim', t('Run a name such as trial, table, bars, histogram or curve for its help.'))
  return [first, question, ...example, last].map(dimLine)
}

/** Renders the cell's latest result under a rule. It is dimmed once the text has changed. */
function resultLines(cell: CellProps, isChanged: boolean, width: number, height: number): Line[] {
  const rule = (label: string): Line =>
    toned('dim', `╌╌ ${label} ${'╌'.repeat(Math.max(0, width - textWidth(label) - 4))}`)
  if (cell.isRunning) return [rule(t('running ...'))]
  if (cell.state.status === 'idle') return []
  const all = pictureOrOutput(cell, width, height - 1)
  // A figure ends with its verdict, which matters most.
  const lines =
    all.length < height
      ? all
      : [...all.slice(0, Math.max(0, height - 4)), toned('dim', '…'), ...all.slice(-2)]
  return isChanged ? [rule(t('before your change')), ...lines.map(dimLine)] : [rule(t('result')), ...lines]
}

/** The editor is redrawn after every key, but its figure rarely changes. */
const pictures = new WeakMap<FigureRun, { readonly size: string; readonly lines: readonly Line[] }>()

function pictureOrOutput(
  { figure, recording, state, isInNotebook }: CellProps,
  width: number,
  height: number,
): readonly Line[] {
  if (isInNotebook && isPlainCell(state)) return plainResultLines(state, width).lines
  if (!figure || recording === undefined) return ownOutcomeLines(state, width).lines.slice(1)
  const size = `${width} ${height}`
  const drawn = pictures.get(recording)
  if (drawn?.size === size) return drawn.lines
  const bare = { ...figure, caption: null, controls: [], algorithm: null }
  const playing = {
    run: recording,
    index: recording.rest,
    panel: panelAsWritten(bare),
    place: 'page',
  } as const
  // The first line is the figure's name, which the editor already shows.
  const lines = figureScreenLines(bare, playing, width, height + 1).lines.slice(1)
  pictures.set(recording, { size, lines })
  return lines
}

/** Returns the cursor's position within `editorLines`. */
export function editorCursor(props: EditorProps, width: number, height: number): BoxLines['cursor'] {
  const { cursor } = visibleText(props, width, height)
  return {
    x: width - boxWidth(width, props.isInNotebook) + cursor.x,
    y: cursor.y + (props.isInNotebook ? 0 : 1),
  }
}

/** Returns the index of the row that a notebook's editor leaves for a hint. */
export function findHintRow(props: EditorProps, width: number, height: number): number {
  return visibleText(props, width, height).lines.length
}

/** Returns the width of the text in an editor of this width. */
export function boxWidth(width: number, isInNotebook = false): number {
  return innerWidth(width) - (isInNotebook ? 0 : MARGIN)
}

/** Returns the rows around the cursor. The first and the last one count the rows that are out of view. */
function visibleText({ box, kind, isInNotebook }: EditorProps, width: number, height: number): BoxLines {
  const { lines, cursor } = boxLines(box, boxWidth(width, isInNotebook), syntaxTones(box.text, kind))
  const rows = Math.max(3, height - 5)
  const above = Math.max(0, Math.min(cursor.y - Math.floor(rows / 2), lines.length - rows))
  const below = lines.length - above - rows
  const shown = lines.slice(above, above + rows)
  if (above > 0) shown[0] = toned('dim', `↑ ${tn(above + 1, '{n} line', '{n} lines')}`)
  if (below > 0) shown[rows - 1] = toned('dim', `↓ ${tn(below + 1, '{n} line', '{n} lines')}`)
  return { lines: shown, cursor: { x: cursor.x, y: cursor.y - above } }
}

/** Returns the tone of each code unit, in the colors that the cell has on the page. Text has none. */
function syntaxTones(text: string, kind: TextKind): Tone[] {
  if (kind === 'text' || kind === 'title') return []
  const source = text.replaceAll('\t', ' ')
  const lines = kind === 'scenario' ? source.split('\n').map(highlightCommand) : highlight(source, 'ts')
  return lines.flatMap((line) => [
    ...line.flatMap((span) => Array<Tone>(span.text.length).fill(span.tone)),
    'plain',
  ])
}
