/** Reads any Markdown file as a lesson, and remembers the lines that each of its parts came from. */

import { basename, extname } from 'node:path'
import type { Tokens } from 'marked'
import { ignoreError } from '../../core/base/errors.ts'
import { FrontMatterProblem, readFrontMatter } from '../../core/base/formats/frontMatter.ts'
import { stripControls } from '../../core/draw/controlCharacters.ts'
import { lexBlocks } from '../../core/draw/markdown/lexer.ts'
import { SEPARATOR } from '../../core/scenario/recording/separator.ts'
import { isReleasedCell, migrateLines } from '../../migrations/scenario/surplusWords.ts'
import { numberDrawings } from '../format/figure/figureNumbers.ts'
import {
  type Cell,
  isAppCell,
  isRun,
  type Lesson,
  type NotebookFacts,
  type Part,
  type PartProblem,
} from '../format/lesson.ts'
import { checkedText } from '../format/parseLesson.ts'
import { rebuildCell } from '../format/readCell.ts'
import { plainHeading } from '../format/structure/headings.ts'
import { fenced } from './fences.ts'
import { maskLines, problemMarkdown, TOKEN } from './maskLines.ts'
import { notebookParts, problemOf } from './notebookParts.ts'
import { protocolModule } from './protocolBlocks.ts'
import { skippedFences } from './skippedFences.ts'

export interface NotebookDocument extends Lesson {
  readonly notebook: NotebookFacts
  /** The title, followed by one block for each of the `parts`. */
  readonly blocks: readonly SourceBlock[]
}

/** Lines count from 0, and `to` is exclusive. */
export interface LineRange {
  readonly from: number
  readonly to: number
}

/** The lines of a title, a text, a protocol or a cell. A file that doesn't begin with a title has an empty range for it. */
export interface SourceBlock extends LineRange {
  readonly kind: 'title' | 'text' | 'protocol' | Cell['kind']
  /** Its position among the blocks. */
  readonly index: number
  /** The id that is written on a cell's fence, or null. */
  readonly id: string | null
  readonly isApp?: true
  /** The lines that a learner edits, which exclude the fences and the recorded output of a runnable cell. */
  readonly body: LineRange
  readonly text: string
}

/** Pasted images don't count toward the usual limit, but a file of this size is refused before they are looked for. */
const MAX_CHARACTERS = 30_000_000

/** Throws `LessonProblem` only if the file is too large. An error takes the place of any part that is malformed. */
export function parseNotebook(path: string, source: string): NotebookDocument {
  const file = basename(path)
  if (source.length > MAX_CHARACTERS) checkedText(file, source)
  const written = source.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n')
  const { lines, problems, changed, pastedImages } = maskLines(written)
  const text = lines.join('\n')
  checkedText(file, text.replace(TOKEN, ''))
  const { title, range } = titleOf(text, lines)
  const parsed = notebookParts(lines.slice(range.to).join('\n'), range.to + 1)
  const runs = parsed.flatMap((part) => (part.kind === 'cell' && isRun(part.cell) ? part.cell : []))
  const parts = parsed
    .flatMap(splitTexts)
    .map(withoutRecordedOutput)
    .map((part) => withChangedLines(part, lines, changed))
    .map(withReleasedMeaning)
  const blocks = blocksOf(parts, lines, written.split('\n'))
  const inBlocks = parts.flatMap((part) => problemOf(part) ?? [])
  const inText = problems.filter(({ line }) => !inBlocks.some((one) => one.line === line))
  const notebook: NotebookFacts = {
    path,
    problems: [...inBlocks, ...inText].sort((a, b) => a.line - b.line),
    skipped: skippedFences(parts),
    recordings: Object.fromEntries(
      runs.map(({ line, expected, release }) => [line, { expected, ...(release && { release }) }]),
    ),
    pastedImages,
    protocol: protocolModule(parts),
  }
  const lesson = numberDrawings({
    // No lesson's id has a colon.
    id: `notebook:${path}`,
    number: '00',
    title: stripControls(title || basename(file, extname(file))),
    unit: '',
    minutes: 0,
    needs: [],
    exercises: [],
    sources: [],
    file,
    parts: parts.map((part, i) => withProblemShown(part, lines.slice(blocks[i]!.from, blocks[i]!.to))),
    isNotebook: true,
  })
  const titleBlock: SourceBlock = {
    ...range,
    kind: 'title',
    index: 0,
    id: null,
    body: range,
    text: lesson.title,
  }
  return { ...lesson, notebook, blocks: [titleBlock, ...blocks] }
}

/** A cell must not run on anything but its text in the file. */
function withChangedLines(part: Part, lines: readonly string[], changed: readonly PartProblem[]): Part {
  if (part.kind === 'prose' || !isRun(part.cell) || changed.length === 0) return part
  const { from, to } = fenceRange(part.line, lines)
  const found = changed.find(({ line }) => from < line && line <= to)
  if (found === undefined) return part
  const problem: PartProblem = found.kind === 'text' ? { ...found, kind: 'block' } : found
  const isWritten = (text: string): boolean => text !== lines[found.line - 1]
  const source = part.cell.source.split('\n').filter(isWritten).join('\n')
  return { ...part, cell: { ...rebuildCell(part.cell, source), problem } }
}

function withReleasedMeaning(part: Part): Part {
  if (part.kind === 'prose' || part.cell.kind !== 'scenario' || !isReleasedCell(part.cell.id)) return part
  const source = migrateLines(part.cell.source)
  return source === part.cell.source
    ? part
    : { ...part, cell: { ...part.cell, ...rebuildCell(part.cell, source), expected: null } }
}

/** Shows a malformed block as a listing, below its error. */
function withProblemShown(part: Part, lines: readonly string[]): Part {
  if (part.kind === 'cell' || part.problem === undefined) return part
  return { ...part, markdown: `${problemMarkdown(part.problem)}\n\n${fenced('text', lines.join('\n'))}\n` }
}

/** The title is a leading top-level heading, or else that of the front matter, or else the first heading. */
function titleOf(text: string, lines: readonly string[]): { title: string; range: LineRange } {
  const front = ignoreError(FrontMatterProblem, () => readFrontMatter(text))
  const start = front?.whole ? lineCount(front.whole) : 0
  const { from } = trimmed(lines, { from: start, to: lines.length })
  const tokens = lexBlocks(lines.slice(from).join('\n'))
  const heading = tokens.find((token): token is Tokens.Heading => token.type === 'heading')
  const words = plainHeading(heading?.text ?? '')
  if (heading?.depth === 1 && heading === tokens[0])
    return { title: words, range: { from, to: from + lineCount(heading.raw) } }
  const declared = front?.fields['title']
  return { title: typeof declared === 'string' ? declared : words, range: { from: start, to: start } }
}

/** A new text begins after two blank lines, and with each section, so that a long document isn't edited in one piece. */
function splitTexts(part: Part): Part[] {
  if (part.kind === 'cell' || part.problem !== undefined) return [part]
  let section = { ...part, markdown: '' }
  const sections = [section]
  for (const token of lexBlocks(part.markdown)) {
    const isSection = token.type === 'heading' && token['depth'] <= 2
    // Markdown continues a list across any number of blank lines.
    for (const raw of token.type === 'list' ? token.raw.split(/(?<=\n\n\n)(?=\S)/) : [token.raw]) {
      if (isSection || section.markdown.endsWith('\n\n\n')) {
        section = { ...part, markdown: '', line: section.line + section.markdown.split('\n').length - 1 }
        sections.push(section)
      }
      section.markdown += raw
    }
  }
  return sections.filter(({ markdown }) => markdown.trim() !== '')
}

/** A cell that was copied from a lesson isn't held to that lesson's output. */
function withoutRecordedOutput(part: Part): Part {
  return part.kind === 'cell' && isRun(part.cell) ? { ...part, cell: { ...part.cell, expected: null } } : part
}

/** `lines` are masked, and `written` are as in the file. A malformed cell is edited as text, with its fences. */
function blocksOf(
  parts: readonly Part[],
  lines: readonly string[],
  written: readonly string[],
): SourceBlock[] {
  const blocks: SourceBlock[] = []
  for (const [i, part] of parts.entries()) {
    // Prose begins with the line break of the fence above it.
    const from = Math.max(part.line - 1, blocks.at(-1)?.to ?? 0)
    const to = (parts[i + 1]?.line ?? lines.length + 1) - 1
    const range = trimmed(lines, { from, to })
    const block = fencedBlock(part, lines) ?? { ...range, kind: 'text', id: null, body: range }
    blocks.push({ ...block, index: i + 1, text: written.slice(block.body.from, block.body.to).join('\n') })
  }
  return blocks
}

type PlacedBlock = Omit<SourceBlock, 'index' | 'text'>

function fencedBlock(part: Part, lines: readonly string[]): PlacedBlock | null {
  if (part.kind === 'cell') return problemOf(part) === undefined ? cellBlock(part.cell, lines) : null
  if (part.protocol === undefined) return null
  const range = fenceRange(part.line, lines)
  return { ...range, kind: 'protocol', id: null, body: { from: range.from + 1, to: range.to - 1 } }
}

function cellBlock(cell: Cell, lines: readonly string[]): PlacedBlock {
  const range = fenceRange(cell.line, lines)
  const [from, closing] = [range.from + 1, range.to - 1]
  const output = lines.slice(from, closing).findIndex((line) => SEPARATOR.test(line.replace(/^ {0,3}/, '')))
  const body = isRun(cell) ? { from, to: output < 0 ? closing : from + output } : range
  const id = /\sid=(\S+)/.exec(lines[range.from] ?? '')?.[1] ?? null
  return { ...range, kind: cell.kind, id, body, ...(isAppCell(cell) && { isApp: true }) }
}

function fenceRange(line: number, lines: readonly string[]): LineRange {
  const from = line - 1
  const [fence = '```'] = /`{3,}|~{3,}/.exec(lines[from] ?? '') ?? []
  const pattern = new RegExp(`^ {0,3}${fence}[~\`]* *$`)
  let closing = from + 1
  while (closing < lines.length && !pattern.test(lines[closing]!)) closing++
  return { from, to: closing + 1 }
}

function trimmed(lines: readonly string[], range: LineRange): LineRange {
  let { from, to } = range
  while (from < to && lines[from]?.trim() === '') from++
  while (from < to && lines[to - 1]?.trim() === '') to--
  return { from, to }
}

function lineCount(text: string): number {
  return text.trimEnd().split('\n').length
}
