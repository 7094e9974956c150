/** Splits a notebook into parts. Unlike in a lesson, a mistake affects only the block that has it. */

import { catchError } from '../../core/base/errors.ts'
import { say, t } from '../../core/base/text/language.ts'
import { replaceDrawings } from '../format/figure/drawings.ts'
import { isRun, type Part, type PartProblem } from '../format/lesson.ts'
import { checkNames, LessonProblem, partsOf, type RawBlock } from '../format/parseLesson.ts'
import { APP_FENCE, CELL_KINDS, runCell, swallowedKind } from '../format/readCell.ts'
import { isTypoOf } from '../format/typos.ts'
import { definesProtocol } from './protocolBlocks.ts'

/** A part with a `problem` still has its own Markdown, or none if it was a cell. */
export function notebookParts(body: string, line: number): Part[] {
  const dialect = { infoOf: fenceInfo, definesProtocol, malformed }
  const parts = withDistinctIds(partsOf('', body, line, dialect).map(withOpenFence))
  for (;;) {
    const problem = catchError(LessonProblem, () => checkNames('', parts))
    if (!(problem instanceof LessonProblem)) return parts
    const at = parts.findLastIndex((part) => part.line <= problem.line)
    parts[at] = { kind: 'prose', markdown: '', line: parts[at]!.line, problem: blockProblem(problem) }
  }
}

/**
 * Accepts a language in any letter case, and `typescript` for `ts`. Without an id, TypeScript is a listing, which may
 * have another program's options, such as `ts twoslash`.
 */
export function fenceInfo(written: string): string {
  const [, word = '', options = ''] = /^(\S*)(.*)$/s.exec(written)!
  const language = word.toLowerCase()
  const hasId = /\bid=/.test(options)
  // As a listing, such a cell would drop out of `run` without failing it.
  if (isTypoOf(language, 'scenario')) return `scenario${options}`
  if (language === 'typescript' && hasId) return `ts${options}`
  if (language === 'ts' && !hasId && !APP_FENCE.test(`ts${options}`)) return word
  return CELL_KINDS.includes(language) ? language + options : written
}

function malformed(cause: LessonProblem, block: RawBlock, line: number): Part {
  const problem = blockProblem(cause)
  const [kind] = block.type === 'code' ? fenceInfo(block.lang ?? '').split(/\s/) : []
  if (block.type !== 'code' || (kind !== 'scenario' && kind !== 'ts'))
    return { kind: 'prose', markdown: block.raw, line, problem }
  return { kind: 'cell', cell: { ...runCell(kind, `line-${line}`, block.text ?? '', line), problem }, line }
}

function blockProblem({ line, reason }: LessonProblem): PartProblem {
  return { line, reason: say(reason), kind: 'block' }
}

/** No command looks like a fence, so a scenario that contains one has lost its own end. */
function withOpenFence(part: Part): Part {
  if (part.kind !== 'cell' || part.cell.kind !== 'scenario' || swallowedKind(part.cell) === null) return part
  const problem: PartProblem = { line: part.line, reason: t("a code fence isn't closed"), kind: 'block' }
  return { ...part, cell: { ...part.cell, problem } }
}

/** Copying a cell or merging two branches repeats an id. The first cell keeps it, and the others get a suffix. */
function withDistinctIds(parts: readonly Part[]): Part[] {
  const written = new Set(parts.flatMap((part) => (part.kind === 'cell' ? [part.cell.id] : [])))
  const given = new Set<string>()
  const distinct = (id: string): string => {
    let free = id
    for (let n = 2; given.has(free) || (free !== id && written.has(free)); n++) free = `${id}-${n}`
    given.add(free)
    return free
  }
  const renamed = parts.map(
    (part): Part =>
      part.kind === 'cell' ? { ...part, cell: { ...part.cell, id: distinct(part.cell.id) } } : part,
  )
  return renamed.map((part) => {
    if (part.kind === 'cell') return part
    const markdown = replaceDrawings(part.markdown, ({ drawing: { id }, block }) =>
      block.replace(`id=${id}`, () => `id=${distinct(id)}`),
    )
    return { ...part, markdown }
  })
}

export function problemOf(part: Part): PartProblem | undefined {
  if (part.kind === 'prose') return part.problem
  return isRun(part.cell) ? part.cell.problem : undefined
}
