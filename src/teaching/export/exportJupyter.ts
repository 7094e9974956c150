/**
 * Exports a lesson and the output of its cells as a Jupyter notebook (nbformat 4.5).
 *
 * Diagrams are embedded as HTML images, because GitHub and untrusted notebooks display SVG in no other form.
 */

import { say, t } from '../../core/base/text/language.ts'
import type { View } from '../../core/base/views/view.ts'
import { stripControls } from '../../core/draw/controlCharacters.ts'
import { unbalancedTags } from '../../core/draw/markdown/balanceTags.ts'
import { applyEdits } from '../../core/draw/markdown/placeTokens.ts'
import { isPicture } from '../../core/draw/svg/svg.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { viewText } from '../../core/draw/text.ts'
import { shellText } from '../../host/files/shellWord.ts'
import { isRun, type Lesson, type RunCell } from '../../lessons/format/lesson.ts'
import { type Embed, embedderOf } from '../../lessons/format/media/documentImages.ts'
import { SHARED_PROGRAM } from '../../lessons/format/pages/sharedProgram.ts'
import { answerPieces, answerStart, type Piece } from './answers/answerPieces.ts'
import { type ExportInput, partsWithPicture, stateOf, stripInput } from './exportInput.ts'
import {
  cellMarkdown,
  endMarkdown,
  figureMarkdown,
  listedSource,
  partMarkdown,
  titleMarkdown,
} from './exportMarkdown.ts'
import { portableView } from './portableView.ts'
import { standaloneDocument } from './standaloneProse.ts'

interface MarkdownCell {
  readonly cell_type: 'markdown'
  readonly id: string
  readonly metadata: object
  readonly source: readonly string[]
}

interface CodeCell {
  readonly cell_type: 'code'
  readonly id: string
  readonly metadata: object
  readonly execution_count: number | null
  readonly source: readonly string[]
  readonly outputs: readonly Output[]
}

type Output =
  | { readonly output_type: 'stream'; readonly name: 'stdout' | 'stderr'; readonly text: readonly string[] }
  | {
      readonly output_type: 'display_data'
      readonly data: { readonly [type: string]: readonly string[] }
      readonly metadata: object
    }

export function exportJupyter(given: ExportInput): string {
  const input = stripInput(given)
  const { lesson } = input
  let runs = 0
  const cellOf = ({ part, depth }: Piece, i: number): readonly (MarkdownCell | CodeCell)[] => {
    // Cell ids are limited to 64 letters, digits, hyphens and underscores. The index makes them unique.
    const id = `${i + 1}-${part.kind === 'cell' ? part.cell.id : 'text'}`.replace(/[^\w-]/g, '_').slice(0, 64)
    const fold = (text: string): string => (depth === 0 ? text : foldCell(text))
    if (part.kind === 'prose') return markdownCell(id, fold(partMarkdown(part.markdown)), embedderOf(lesson))
    if (!isRun(part.cell)) return markdownCell(id, fold(cellMarkdown(part.cell, input)))
    const hasRun = stateOf(input, part.cell.id).status !== 'idle'
    const code = codeCell(id, part.cell, input, hasRun ? ++runs : null)
    return [
      ...markdownCell(`${i + 1}_figure`, fold(figureMarkdown(part.cell, input))),
      depth === 0 ? code : { ...code, outputs: code.outputs.map(foldOutput) },
    ]
  }
  const notebook = {
    cells: [
      ...markdownCell('title', `${titleMarkdown(lesson)}\n\n${howToRead(lesson)}`),
      ...answerPieces(input).flatMap(cellOf),
      ...markdownCell('end', endMarkdown(lesson)),
    ],
    metadata: { language_info: { name: 'text', file_extension: '.scenario', mimetype: 'text/plain' } },
    nbformat: 4,
    nbformat_minor: 5,
  }
  return `${JSON.stringify(notebook, null, 1)}\n`
}

/** A notebook's id contains its folder, which doesn't belong in a file that is shared. */
function howToRead({ id, file, isNotebook }: Lesson): string {
  const command = isNotebook
    ? `${SHARED_PROGRAM} notebook ${shellText(file)}`
    : `${SHARED_PROGRAM} learn ${id}`
  return t(
    'The cells are commands of Splitbrain, and no kernel runs them here: if you are asked for one, choose none. To run and change them: `{command}`.',
    { command },
  )
}

function markdownCell(id: string, text: string, embed?: Embed): readonly MarkdownCell[] {
  const source = standaloneDocument(text.trim(), 'jupyter', embed)
  return source === '' ? [] : [{ cell_type: 'markdown', id, metadata: {}, source: linesOf(source) }]
}

function codeCell(id: string, cell: RunCell, input: ExportInput, count: number | null): CodeCell {
  const state = stateOf(input, cell.id)
  const { problem } = state
  const source = cell.kind === 'ts' ? listedSource(cell) : cell.commands.map(({ text }) => text).join('\n')
  return {
    cell_type: 'code',
    id,
    metadata: { vscode: { languageId: cell.kind === 'ts' ? 'typescript' : 'plaintext' } },
    execution_count: count,
    source: linesOf(source.trimEnd()),
    outputs: [
      ...partsWithPicture(state, input.lesson).map((view) =>
        viewOutput(view, `${input.lesson.title}: ${cell.id}`),
      ),
      ...(problem === null ? [] : [streamOutput('stderr', say(problem))]),
    ],
  }
}

/** A fold can't span cells, so each cell of an answer gets its own, which an author's fold must not end early. */
function foldCell(markdown: string): string {
  const text = markdown.trim()
  return text && `${answerStart()}\n\n${balanceFolds(text)}\n\n</details>`
}

function balanceFolds(markdown: string): string {
  const stray = unbalancedTags([markdown]).filter(({ name }) => name === 'details')
  const ends = stray.filter(({ isEnd }) => isEnd).map(({ from, to }) => ({ from, to, text: '' }))
  return applyEdits(markdown, ends) + '\n\n</details>'.repeat(stray.length - ends.length)
}

/** Plain text can't be folded, so it only says where the answer is. */
function foldOutput(output: Output): Output {
  const shown =
    'data' in output ? output.data['text/html']! : [`<pre>${escapeXml(output.text.join(''))}</pre>`]
  const data = {
    'text/html': [answerStart(), ...shown, '</details>'],
    'text/plain': [
      t('This output is an answer. To show it, open the notebook in a viewer that displays HTML.'),
    ],
  }
  return { output_type: 'display_data', data, metadata: {} }
}

function streamOutput(name: 'stdout' | 'stderr', text: string): Output {
  return { output_type: 'stream', name, text: linesOf(`${text}\n`) }
}

/** Converts a view to an output: plain text, or a diagram with a text version below it. */
function viewOutput(view: View, title: string): Output {
  const text = viewText(view, { width: 100 })
  if (!isPicture(view)) return streamOutput('stdout', text)
  const html = [
    portableView(view, title),
    `<details><summary>${escapeXml(t('as text'))}</summary><pre>${escapeXml(text)}</pre></details>`,
  ].join('\n')
  return {
    output_type: 'display_data',
    data: { 'text/html': linesOf(html), 'text/plain': linesOf(text) },
    metadata: {},
  }
}

/** Splits text into lines that retain their newlines, as Jupyter stores them, without control characters. */
function linesOf(text: string): readonly string[] {
  return stripControls(text).match(/[^\n]*\n|[^\n]+$/g) ?? []
}
