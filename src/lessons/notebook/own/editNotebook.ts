/**
 * Applies one change to the current text of a notebook's file. The change may have started from an older version, so
 * it finds its block anew, and never overwrites or removes text that it hasn't seen.
 */
import { t } from '../../../core/base/language.ts'
import { lexBlocks } from '../../../core/draw/markdown/lexer.ts'
import type { RunCell } from '../../format/lesson.ts'
import { LessonProblem } from '../../format/parseLesson.ts'
import { type NotebookDocument, parseNotebook, type SourceBlock } from './parseNotebook.ts'
import { bareLines, spliceLines } from './spliceLines.ts'

export interface NewBlock {
  readonly kind: 'text' | RunCell['kind']
  readonly text: string
}

export type NotebookEdit =
  /** Adds a block at the end of the file if `below` is null or gone. */
  | { readonly kind: 'insert'; readonly below: SourceBlock | null; readonly added: NewBlock }
  /** Adds a command to a scenario, or to a new one below it if it has changed. */
  | { readonly kind: 'extend'; readonly block: SourceBlock; readonly line: string }
  | { readonly kind: 'replace'; readonly block: SourceBlock; readonly text: string }
  | { readonly kind: 'remove'; readonly block: SourceBlock }

export interface EditedNotebook {
  readonly source: string
  readonly notebook: NotebookDocument
  /** The block that has the new text or, after a removal, the one above. */
  readonly block: SourceBlock
  /** Whether somebody else had changed the block, so that their version is still in the file. */
  readonly isConflict: boolean
}

/** A version of the file. */
interface Version {
  readonly source: string
  readonly notebook: NotebookDocument
}

/** The new text of the file, and a line of the block that has changed. */
interface Spliced {
  readonly source: string
  readonly line: number
  readonly isConflict?: boolean
}

/** Throws `LessonProblem` if the file or the result is malformed. */
export function editNotebook(path: string, before: string, edit: NotebookEdit): EditedNotebook {
  const {
    source,
    line,
    isConflict = false,
  } = applyTo({ source: before, notebook: parseNotebook(path, before) }, edit)
  const notebook = parseNotebook(path, source)
  const block = notebook.blocks.findLast(({ from }) => from <= line) ?? notebook.blocks[0]!
  return { source, notebook, block, isConflict }
}

function applyTo(file: Version, edit: NotebookEdit): Spliced {
  if (edit.kind === 'insert') return insert(file, edit.below && findAgain(file, edit.below), edit.added)
  const block = findAgain(file, edit.block)
  const isUnchanged = block !== null && block.text === edit.block.text
  switch (edit.kind) {
    case 'extend':
      if (isUnchanged) return replace(file, block, `${block.text}\n${edit.line}`)
      return insert(file, block, { kind: 'scenario', text: edit.line })
    case 'replace':
      if (block !== null && (isUnchanged || block.text === edit.text)) return replace(file, block, edit.text)
      return {
        ...insert(file, block, { kind: languageOfBlock(edit.block), text: edit.text }),
        isConflict: true,
      }
    case 'remove':
      if (isUnchanged) return remove(file, block)
      return { source: file.source, line: (block ?? edit.block).from, isConflict: block !== null }
  }
}

/** A cell that doesn't run, such as a prediction, is edited as Markdown together with its fences. */
export function languageOfBlock({ kind }: SourceBlock): NewBlock['kind'] {
  return kind === 'scenario' || kind === 'ts' ? kind : 'text'
}

/** Finds a block by its id, or else by its text, or else by its position. */
function findAgain({ notebook }: Version, { kind, id, text, index }: SourceBlock): SourceBlock | null {
  const distance = (block: SourceBlock): number => Math.abs(block.index - index)
  const alike = notebook.blocks
    .filter((block) => block.kind === kind && block.id === id)
    .sort((a, b) => distance(a) - distance(b))
  return (
    alike.find((block) => id !== null || block.text === text) ??
    alike.find((block) => block.index === index) ??
    null
  )
}

function insert(file: Version, below: SourceBlock | null, added: NewBlock): Spliced {
  const lines = bareLines(file.source)
  const at = Math.min(below?.to ?? lines.length, lines.length)
  const above = below ?? file.notebook.blocks.at(-1)!
  const markdown = blockMarkdown(added, freeId(file.notebook)).split('\n')
  requireClosed(file, above.from, lines.slice(above.from, at))
  requireClosed(file, at, markdown)
  const next = file.notebook.blocks[above.index + 1]
  const before = [...(at === 0 ? [] : gap(above, added, blankRun(lines, at - 1, -1))), ...markdown]
  const after = next === undefined ? [] : gap(added, next, blankRun(lines, at, 1))
  const source = spliceLines(file.source, { from: at, to: at }, [...before, ...after])
  return { source, line: at + before.length - 1 }
}

function replace(file: Version, { kind, from, to, body }: SourceBlock, text: string): Spliced {
  const written = kind === 'title' ? [`# ${text.replace(/\s+/g, ' ')}`] : text.split('\n')
  const lines = bareLines(file.source)
  requireClosed(file, from, [...lines.slice(from, body.from), ...written, ...lines.slice(body.to, to)])
  return { source: spliceLines(file.source, body, written), line: from }
}

/** The blank lines above the block go too, unless they are needed to separate the neighbors. */
function remove({ source, notebook }: Version, { from, to, index }: SourceBlock): Spliced {
  const lines = bareLines(source)
  const start = from - blankRun(lines, from - 1, -1)
  const [above, next] = [notebook.blocks[index - 1], notebook.blocks[index + 1]]
  const kept = above && next && start > 0 ? gap(above, next, blankRun(lines, to, 1)) : []
  return { source: spliceLines(source, { from: start, to }, kept), line: start - 1 }
}

/** Returns the blank lines to add to those `present` between two blocks. Two texts need two to stay apart. */
function gap(above: Pick<SourceBlock, 'kind'>, below: Pick<SourceBlock, 'kind'>, present: number): string[] {
  return (above.kind === 'text' && below.kind === 'text' ? ['', ''] : ['']).slice(present)
}

function blankRun(lines: readonly string[], from: number, by: 1 | -1): number {
  let count = 0
  while (lines[from + by * count] === '') count++
  return count
}

/** An unclosed fence would swallow everything that is written below it. */
function requireClosed({ notebook }: Version, from: number, lines: readonly string[]): void {
  if (lexBlocks(`${lines.join('\n')}\n\n# end`).at(-1)?.type === 'heading') return
  throw new LessonProblem(notebook.file, from + 1, t("a code fence isn't closed"))
}

function blockMarkdown({ kind, text }: NewBlock, id: string): string {
  if (kind === 'text') return text
  const longest = Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length))
  const fence = '`'.repeat(longest + 1)
  return `${fence}${kind} id=${id}\n${text}\n${fence}`
}

function freeId({ blocks }: NotebookDocument): string {
  const numbers = blocks.map(({ id }) => Number(/^run-(\d{1,9})$/.exec(id ?? '')?.[1] ?? 0))
  return `run-${Math.max(0, ...numbers) + 1}`
}
