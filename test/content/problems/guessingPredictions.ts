/** Scores strategies that ignore a prediction's question. To print the scores, run this file with tsx. */
import { loadLessonsOf } from '../../../src/lessons/format/course/course.ts'
import { builtInCourse } from '../../../src/lessons/format/course/courseFolder.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { type ShownOption, shownOptions } from '../../../src/lessons/format/optionOrder.ts'

/** Narrows the options down to those among which a learner then guesses. */
type Strategy = (options: readonly ShownOption[]) => readonly ShownOption[]

export const PREDICTIONS = loadLessonsOf(builtInCourse())
  .lessons.flatMap(cellsOf)
  .filter((cell) => cell.kind === 'predict')
  .filter(({ isProblem }) => !isProblem)

export const hasReason = ({ text }: { readonly text: string }): boolean =>
  /: |\b(because|since)\b|, so\b|which is why/.test(text)

const hasCondition = ({ text }: ShownOption): boolean => /\b(if|unless|provided|as long as)\b/i.test(text)

function highest(score: (option: ShownOption) => number): Strategy {
  return (options) => options.filter((option) => score(option) === Math.max(...options.map(score)))
}

const middleLength: Strategy = (options) => {
  const lengths = options.map(({ text }) => text.length).toSorted((a, b) => a - b)
  return options.filter(({ text }) => text.length === lengths[Math.floor(lengths.length / 2)])
}

const BY_WORDING: { readonly [name: string]: Strategy } = {
  'any option': (options) => options,
  'with a reason': highest((option) => Number(hasReason(option))),
  'without a reason': highest((option) => Number(!hasReason(option))),
  'with a condition': highest((option) => Number(hasCondition(option))),
  'without a condition': highest((option) => Number(!hasCondition(option))),
}

const TIE_BREAKERS: { readonly [name: string]: Strategy } = {
  any: (options) => options,
  shortest: highest(({ text }) => -text.length),
  longest: highest(({ text }) => text.length),
  'middle length': middleLength,
  first: (options) => options.slice(0, 1),
  second: (options) => options.slice(0, 2).slice(-1),
  last: (options) => options.slice(-1),
}

function percentRight(strategy: Strategy): number {
  const picks = PREDICTIONS.map((cell) => strategy(shownOptions(cell)))
  const sum = picks.reduce((all, pick) => all + pick.filter(({ right }) => right).length / pick.length, 0)
  return Math.round((1000 * sum) / picks.length) / 10
}

export const PREDICTION_SCORES = Object.entries(BY_WORDING).flatMap(([wording, narrow]) =>
  Object.entries(TIE_BREAKERS).map(([tieBreaker, choose]) => ({
    strategy: `${wording}, then ${tieBreaker}`,
    chance: percentRight((options) => options),
    score: percentRight((options) => choose(narrow(options))),
  })),
)

if (process.argv[1] === import.meta.filename) console.table(PREDICTION_SCORES)
