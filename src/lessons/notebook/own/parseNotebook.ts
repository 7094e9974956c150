/** Reads any Markdown file as a lesson, and remembers the lines that each of its parts came from. */
import { basename, extname } from 'node:path'
import type { Tokens } from 'marked'
import { ignoreError } from '../../../core/base/errors.ts'
import { FrontMatterProblem, readFrontMatter } from '../../../core/base/frontMatter.ts'
import { stripControls } from '../../../core/draw/controlCharacters.ts'
import { lexBlocks } from '../../../core/draw/markdown/lexer.ts'
import { numberDrawings } from '../../format/figure/figureNumbers.ts'
import { plainHeading } from '../../format/headings.ts'
import { type Cell, isNamed, isRun, type Lesson, type Part } from '../../format/lesson.ts'
import { checkedText, checkNames, partsOf } from '../../format/parseLesson.ts'

export interface NotebookDocument extends Lesson {
  /** The title, followed by one block for each of the `parts`. */
  readonly blocks: readonly SourceBlock[]
}

/** Lines count from 0, and `to` is exclusive. */
export interface LineRange {
  readonly from: number
  readonly to: number
}

/** The lines of a title, a text or a cell. A file that doesn't begin with a title has an empty range for it. */
export interface SourceBlock extends LineRange {
  readonly kind: 'title' | 'text' | Cell['kind']
  /** Its position among the blocks. */
  readonly index: number
  /** The id that is written on a cell's fence, or null. */
  readonly id: string | null
  /** The lines that a learner edits, which exclude the fences and the recorded output of a runnable cell. */
  readonly body: LineRange
  readonly text: string
}

/** Matches a fence with another program's options, such as `ts twoslash`. Without an id, it is a listing. */
const LISTING = /^( {0,3}(?:```+|~~~+)ts)(?!.*\bid=) .*/gm
/** Matches the token of a trace, which may be longer than a line of prose can be. */
const TOKEN = /(?<=^```scenario id=\S+\nreplay )[\w.-]+$/gm

/** Throws `LessonProblem` if a cell is malformed. */
export function parseNotebook(path: string, source: string): NotebookDocument {
  const file = basename(path)
  const text = source.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n')
  checkedText(file, text.replace(TOKEN, ''))
  const lines = text.split('\n')
  const { title, range } = titleOf(text, lines)
  const body = lines.slice(range.to).join('\n').replace(LISTING, '$1')
  const parts = partsOf(file, body, range.to + 1)
    .flatMap(splitTexts)
    .map(withoutRecordedOutput)
  checkNames(file, parts)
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
    parts,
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
  return { ...lesson, blocks: [titleBlock, ...blocksOf(parts, lines)] }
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
  if (part.kind === 'cell') return [part]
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

function blocksOf(parts: readonly Part[], lines: readonly string[]): SourceBlock[] {
  const blocks: SourceBlock[] = []
  for (const [i, part] of parts.entries()) {
    // Prose begins with the line break of the fence above it.
    const from = Math.max(part.line - 1, blocks.at(-1)?.to ?? 0)
    const to = (parts[i + 1]?.line ?? lines.length + 1) - 1
    const range = trimmed(lines, { from, to })
    const block =
      part.kind === 'cell'
        ? cellBlock(part.cell, lines)
        : { ...range, kind: 'text' as const, id: null, body: range }
    blocks.push({ ...block, index: i + 1, text: lines.slice(block.body.from, block.body.to).join('\n') })
  }
  return blocks
}

function cellBlock(cell: Cell, lines: readonly string[]): Omit<SourceBlock, 'index' | 'text'> {
  const from = cell.line - 1
  const [fence = '```'] = /`{3,}|~{3,}/.exec(lines[from] ?? '') ?? []
  const next = (pattern: RegExp): number => {
    const at = lines.findIndex((line, i) => i > from && pattern.test(line))
    return at < 0 ? lines.length : at
  }
  const closing = next(new RegExp(`^ {0,3}${fence}[~\`]* *$`))
  const range = { from, to: closing + 1 }
  const body = isRun(cell) ? { from: from + 1, to: Math.min(closing, next(/^ {0,3}----\s*$/)) } : range
  return { ...range, kind: cell.kind, id: isNamed(cell.id) ? cell.id : null, body }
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
