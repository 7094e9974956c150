/**
 * Applies one change to the current text of a notebook's file. The change may have started from an older version, so
 * it finds its block anew, and never overwrites or removes text that it hasn't seen.
 */

import { createHash } from 'node:crypto'
import { t } from '../../core/base/text/language.ts'
import { isReleasedCell, migrateLines } from '../../migrations/scenario/surplusWords.ts'
import type { RunCell } from '../format/lesson.ts'
import { LessonProblem } from '../format/parseLesson.ts'
import { fenced, isClosed } from './fences.ts'
import { type NotebookDocument, parseNotebook, type SourceBlock } from './parseNotebook.ts'
import { PROTOCOL_FENCE } from './protocolBlocks.ts'
import { bareLines, spliceLines } from './spliceLines.ts'

export interface NewBlock {
  readonly kind: 'text' | 'protocol' | RunCell['kind']
  readonly text: string
  /** Makes a `ts` block a `ts app` block. */
  readonly isApp?: boolean
}

export type NotebookEdit =
  /** Adds a block at the end of the file if `below` is null or gone. */
  | { readonly kind: 'insert'; readonly below: SourceBlock | null; readonly added: NewBlock }
  /** Adds a command to a scenario, or to a new one below it if it has changed. */
  | { readonly kind: 'extend'; readonly block: SourceBlock; readonly line: string }
  /** With `language`, a scenario becomes TypeScript, or the reverse. */
  | {
      readonly kind: 'replace'
      readonly block: SourceBlock
      readonly text: string
      readonly language?: NewBlock['kind']
    }
  | { readonly kind: 'remove'; readonly block: SourceBlock }
  /** Swaps a block with the one above or below it. */
  | { readonly kind: 'move'; readonly block: SourceBlock; readonly by: 1 | -1 }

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

/** Throws `LessonProblem` if the file has a merge conflict, or if the change would damage another block. */
export function editNotebook(path: string, before: string, edit: NotebookEdit): EditedNotebook {
  const file: Version = { source: before, notebook: parseNotebook(path, before) }
  const conflict = file.notebook.notebook.problems.find(({ kind }) => kind === 'conflict')
  if (conflict !== undefined)
    throw new LessonProblem(file.notebook.file, conflict.line, t('resolve this merge conflict first'))
  const { source, line, isConflict = false } = applyTo(file, edit)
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
      if (isUnchanged && !isReleasedCell(block.id)) return replace(file, block, `${block.text}\n${edit.line}`)
      return insert(file, block, { kind: 'scenario', text: edit.line })
    case 'replace': {
      const { text, language: kind = languageOfBlock(edit.block) } = edit
      const added = { kind, text, isApp: edit.block.isApp === true }
      if (block === null || !(isUnchanged || block.text === text))
        return { ...insert(file, block, added), isConflict: true }
      return kind === languageOfBlock(block)
        ? replace(file, block, text)
        : replaceWithFence(file, block, added)
    }
    case 'remove':
      if (isUnchanged) return remove(file, block)
      return { source: file.source, line: (block ?? edit.block).from, isConflict: block !== null }
    case 'move':
      return block === null ? { source: file.source, line: edit.block.from } : move(file, block, edit.by)
  }
}

/** A cell that doesn't run, such as a prediction, is edited as Markdown together with its fences. */
export function languageOfBlock({ kind }: SourceBlock): NewBlock['kind'] {
  return kind === 'scenario' || kind === 'ts' || kind === 'protocol' ? kind : 'text'
}

/** Finds a block by its id, or else by its text, or else by its position. */
function findAgain({ notebook }: Version, { kind, id, text, index }: SourceBlock): SourceBlock | null {
  const distance = (block: SourceBlock): number => Math.abs(block.index - index)
  const alike = notebook.blocks
    .filter((block) => block.kind === kind && block.id === id)
    .sort((a, b) => distance(a) - distance(b))
  // Several cells may have the same id.
  const same = alike.find((block) => block.text === text)
  return same ?? alike.find((block) => id !== null || block.index === index) ?? null
}

function insert(file: Version, below: SourceBlock | null, added: NewBlock): Spliced {
  const lines = bareLines(file.source)
  const at = Math.min(below?.to ?? lines.length, lines.length)
  const above = below ?? file.notebook.blocks.at(-1)!
  const markdown = blockMarkdown(added, newId(file, at, added)).split('\n')
  requireClosed(file, above.from, lines.slice(above.from, at))
  requireClosed(file, at, markdown)
  const next = file.notebook.blocks[above.index + 1]
  const before = [...(at === 0 ? [] : gap(above, added, blankRun(lines, at - 1, -1))), ...markdown]
  const after = next === undefined ? [] : gap(added, next, blankRun(lines, at, 1))
  const source = spliceLines(file.source, { from: at, to: at }, [...before, ...after])
  return { source, line: at + before.length - 1 }
}

function replace(file: Version, { kind, id, from, to, body }: SourceBlock, text: string): Spliced {
  const written = kind === 'title' ? [`# ${text.replace(/\s+/g, ' ')}`] : text.split('\n')
  const lines = bareLines(file.source)
  requireClosed(file, from, [...lines.slice(from, body.from), ...written, ...lines.slice(body.to, to)])
  const source = spliceLines(file.source, body, written)
  if (kind !== 'scenario' || !isReleasedCell(id) || migrateLines(text) === text) return { source, line: from }
  // Under its old id, the cell would ignore some of the words that have just been typed.
  const fence = lines[from]!.replace('id=run-', 'id=cell-')
  return { source: spliceLines(source, { from, to: from + 1 }, [fence]), line: from }
}

/** The cell keeps its id. A recorded output goes, because it belongs to the other language. */
function replaceWithFence(file: Version, block: SourceBlock, added: NewBlock): Spliced {
  const markdown = blockMarkdown(added, block.id ?? newId(file, block.from, added))
  return { source: spliceLines(file.source, block, markdown.split('\n')), line: block.from }
}

/** The blank lines above the block go too, unless they are needed to separate the neighbors. */
function remove({ source, notebook }: Version, { from, to, index }: SourceBlock): Spliced {
  const lines = bareLines(source)
  const start = from - blankRun(lines, from - 1, -1)
  const [above, next] = [notebook.blocks[index - 1], notebook.blocks[index + 1]]
  const kept = above && next && start > 0 ? gap(above, next, blankRun(lines, to, 1)) : []
  return { source: spliceLines(source, { from: start, to }, kept), line: start - 1 }
}

/** The lines between the two blocks stay between them. */
function move(file: Version, block: SourceBlock, by: 1 | -1): Spliced {
  const { blocks, notebook } = file.notebook
  const other = blocks[block.index + by]
  if (other === undefined || [block.kind, other.kind].includes('title'))
    return { source: file.source, line: block.from }
  const [upper, lower] = by < 0 ? [other, block] : [block, other]
  const [above, next] = [blocks[upper.index - 1]!, blocks[lower.index + 1]]
  const lines = bareLines(file.source)
  const between = lines.slice(upper.to, lower.from)
  const head = upper.from === 0 ? [] : gap(above, lower, blankRun(lines, upper.from - 1, -1))
  const raised = [
    ...head,
    ...lines.slice(lower.from, lower.to),
    ...gap(lower, upper, between.length),
    ...between,
  ]
  const tail = next === undefined ? [] : gap(upper, next, blankRun(lines, lower.to, 1))
  const range = { from: upper.from, to: Math.min(lower.to, lines.length) }
  const source = spliceLines(file.source, range, [...raised, ...lines.slice(upper.from, upper.to), ...tail])

  const expected = blocks.with(upper.index, lower).with(lower.index, upper)
  const found = parseNotebook(notebook.path, source).blocks
  const isSame = ({ kind, text }: SourceBlock, i: number): boolean =>
    kind === expected[i]?.kind && (i === 0 || text === expected[i].text)
  if (found.length !== blocks.length || !found.every(isSame))
    throw new LessonProblem(
      file.notebook.file,
      block.from + 1,
      t('this move would change a neighbor, so make it in your editor'),
    )
  return { source, line: upper.from + (by < 0 ? head : raised).length }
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
  if (isClosed(lines.join('\n'))) return
  throw new LessonProblem(notebook.file, from + 1, t("a code fence isn't closed"))
}

function blockMarkdown({ kind, text, isApp }: NewBlock, id: string): string {
  if (kind === 'text') return text
  return fenced(kind === 'protocol' ? PROTOCOL_FENCE : `${isApp ? 'ts app' : kind} id=${id}`, text)
}

/** A counter would give the same id to the cells that two branches add. */
function newId({ source }: Version, line: number, { text }: NewBlock): string {
  return `cell-${createHash('sha256')
    .update(JSON.stringify([source, line, text]))
    .digest('hex')
    .slice(0, 6)}`
}
