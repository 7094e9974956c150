/** Stores a note in a lesson as an added scenario of comments, which every release can read. */
import type { Cell } from '../format/lesson.ts'

export function isNote(cell: Cell): boolean {
  return cell.kind === 'scenario' && cell.own === 'scratch' && cell.commands.length === 0
}

export function noteSource(markdown: string): string {
  return markdown.replace(/^/gm, '# ')
}

export function noteMarkdown(source: string): string {
  return source.replace(/^ *# ?/gm, '')
}
