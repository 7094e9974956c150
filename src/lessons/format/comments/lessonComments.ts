/** Removes the comments that parsing keeps for an author: those in a cell's script, and in a notebook's prose. */
import { dropComments, stripComments } from '../../../core/draw/markdown/comments.ts'
import type { Cell, Lesson, Part } from '../lesson.ts'
import { stripCellComments, stripCommands } from './cellComments.ts'

export function stripLesson(lesson: Lesson): Lesson {
  const parts = (lesson.isNotebook ? stripProse(lesson.parts) : lesson.parts).map((part) =>
    part.kind === 'cell' ? { ...part, cell: stripCell(part.cell) } : part,
  )
  const isSame =
    parts.length === lesson.parts.length && parts.every((part, i) => isSamePart(part, lesson.parts[i]!))
  const title = dropComments(lesson.title)
  return isSame && title === lesson.title ? lesson : { ...lesson, title, parts }
}

function isSamePart(a: Part, b: Part): boolean {
  return a === b || (a.kind === 'cell' && b.kind === 'cell' && a.cell === b.cell)
}

/** Returns the cell itself if it has no such comment. */
export function stripCell(cell: Cell): Cell {
  if (cell.kind !== 'scenario' && cell.kind !== 'lab' && cell.kind !== 'challenge') return cell
  const source = stripCellComments(cell.kind, cell.source).trimEnd()
  const commands = stripCommands(cell.commands)
  if (cell.kind !== 'challenge') return source === cell.source ? cell : { ...cell, source, commands }
  const solution = stripCommands(cell.solution.map((text) => ({ text }))).map(({ text }) => text)
  return { ...cell, source, commands, solution }
}

/** A notebook's text is divided at headings and blank lines, so a comment may span several parts. */
export function stripProse(parts: readonly Part[]): readonly Part[] {
  const isText = (part: Part): boolean =>
    part.kind === 'prose' && (part.problem ?? part.protocol) === undefined
  const markdownOf = (some: readonly Part[]): string =>
    some.map((part) => (part.kind === 'prose' ? part.markdown : '')).join('')
  const runs: Part[][] = []
  for (const part of parts) {
    const run = runs.at(-1)
    if (run !== undefined && isText(run[0]!) && isText(part)) run.push(part)
    else runs.push([part])
  }
  const document = markdownOf(parts)
  return runs.flatMap((run): Part[] => {
    const markdown = stripComments(markdownOf(run), document)
    return markdown === markdownOf(run) ? run : [{ kind: 'prose', markdown, line: run[0]!.line }]
  })
}
