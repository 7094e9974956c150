/** sampleLesson: the part of a lesson that `npm test` runs. */
import { type Cell, cellsOf, chainTo, type Lesson } from '../../src/lesson/lesson.ts'

/** The commands that take long. */
const SEARCHES = ['explore', 'fuzz', 'simulate']

/** How many scenarios run, each with those that continue it. */
const MAX_CHAINS = 6

/**
 * The lesson with few of its cells: its first scenarios without a search, or the very first one if all of them search. Cells
 * that continue each other stay together, and a cell may refer to one above it. TypeScript, claims and challenges are left out.
 */
export function sampleLesson(lesson: Lesson): Lesson {
  const scenarios = cellsOf(lesson).filter((cell) => cell.kind === 'scenario')
  const chains = scenarios
    .map((first) => scenarios.filter((cell) => chainTo(lesson, cell)[0]!.id === first.id))
    .filter((chain) => chain.length > 0)
  const quick = chains.slice(0, MAX_CHAINS).filter((chain) => !chain.some(searches))
  const chosen = (quick.length > 0 ? quick : chains.slice(0, 1)).flat()
  return {
    ...lesson,
    parts: lesson.parts.filter(
      (part) => part.kind === 'cell' && chosen.some(({ id }) => id === part.cell.id),
    ),
  }
}

function searches(cell: Cell): boolean {
  return (
    cell.kind === 'scenario' &&
    cell.commands.some(({ text }) => SEARCHES.some((name) => text.trimStart().startsWith(`${name} `)))
  )
}
