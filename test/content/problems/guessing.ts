/** Scores strategies that ignore a problem's picture or proposal. To print the scores, run this file with tsx. */
import { cellsOf, isProblemCell, type PredictCell } from '../../../src/lessons/format/lesson.ts'
import { versionsOf } from '../../../src/lessons/format/problem/versionCells.ts'
import { lessons } from './builtInFamilies.ts'

/** Returns the position to choose. A strategy may study the keys of all the other problems. */
type Strategy = (cell: PredictCell, others: readonly PredictCell[]) => number

export const problemsOf = (lesson: (typeof lessons)[number]) =>
  cellsOf(lesson).filter(isProblemCell) as PredictCell[]
export const keyPosition = ({ answers }: PredictCell): number => answers.findIndex(({ right }) => right)

const PROBLEMS = lessons.flatMap(problemsOf)
export const REVIEWS = PROBLEMS.filter(({ generated }) => generated === undefined)

const SETS = {
  'design reviews': REVIEWS,
  'versions in lessons': PROBLEMS.filter(({ generated }) => generated !== undefined),
  'all versions': PROBLEMS.flatMap(versionsOf),
}

const indexOfMax = (numbers: readonly number[]): number => numbers.indexOf(Math.max(...numbers))
const keyName = (cell: PredictCell, position: number) => cell.generated?.keys[position] ?? position

const commonest: Strategy = (cell, others) =>
  indexOfMax(
    cell.answers.map(
      (_, i) => others.filter((one) => keyName(one, keyPosition(one)) === keyName(cell, i)).length,
    ),
  )

const SECOND = new Set(lessons.flatMap((lesson) => problemsOf(lesson).filter((_, i) => i % 2 === 1)))

const STRATEGIES: { readonly [name: string]: Strategy } = {
  'first option': () => 0,
  'second option': () => 1,
  'third option': () => 2,
  'last option': ({ answers }) => answers.length - 1,
  'longest option': ({ answers }) => indexOfMax(answers.map(({ text }) => text.length)),
  'shortest option': ({ answers }) => indexOfMax(answers.map(({ text }) => -text.length)),
  'commonest key': (cell, others) => commonest(cell, [cell, ...others]),
  'commonest key at this place in a lesson': (cell, others) =>
    commonest(
      cell,
      [cell, ...others].filter((one) => SECOND.has(one) === SECOND.has(cell)),
    ),
  'commonest key at this length of question': (cell, others) => {
    const distance = ({ question }: PredictCell): number => Math.abs(question.length - cell.question.length)
    return commonest(cell, others.toSorted((a, b) => distance(a) - distance(b)).slice(0, others.length / 3))
  },
}

export const SCORES = Object.entries(SETS).flatMap(([set, cells]) => {
  const percent = (sum: number): number => Math.round((1000 * sum) / cells.length) / 10
  const chance = percent(cells.reduce((sum, { answers }) => sum + 1 / answers.length, 0))
  return Object.entries(STRATEGIES).map(([strategy, choose]) => {
    const right = cells.filter((cell, i) => choose(cell, cells.toSpliced(i, 1)) === keyPosition(cell))
    return { set, problems: cells.length, strategy, chance, score: percent(right.length) }
  })
})

if (process.argv[1] === import.meta.filename) console.table(SCORES)
