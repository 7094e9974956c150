/** Renders a terminal table that shows where a class is struggling. */

import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { padLine, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import { exerciseNumber } from '../../../src/lessons/format/course/exerciseOrder.ts'
import {
  type Counts,
  type ExerciseCounts,
  hardestChecks,
  hardestQuestions,
  type QuestionCounts,
} from '../../../src/teaching/grade/index.ts'

export interface ClassCounts {
  readonly students: number
  readonly exercises: readonly ExerciseCounts[]
  readonly questions: readonly QuestionCounts[]
}

const COLUMNS = ['passed', 'stuck', 'gave up', 'hints'] as const
const NUMBERS_WIDTH = COLUMNS.reduce((sum, { length }) => sum + length + 2, 0)

export function classLines({ students, exercises, questions }: ClassCounts, width: number): readonly Line[] {
  const names = Math.max(20, width - NUMBERS_WIDTH)
  const checks = hardestChecks(exercises)
  const surprises = hardestQuestions(questions)
  const item = (text: string): readonly Line[] =>
    wrapSpans(plain(text), width, { first: plain('  '), rest: plain('    ') })
  return [
    plain(`The progress of ${count(students, 'student')}.`),
    ...(checks.length === 0 ? [] : [plain(''), toned('strong', 'The hardest checks')]),
    ...checks.flatMap(({ exercise, check }) =>
      item(`${exercise.title}: "${check.name}". ${struggleWords(check)}`),
    ),
    ...(surprises.length === 0 ? [] : [plain(''), toned('strong', 'The hardest questions')]),
    ...surprises.flatMap(({ lesson, question, answered, right }) =>
      item(
        `${right} of ${answered} right: ${lessonNumber(lesson)} ${lesson.title}, "${lastSentence(question.question)}"`,
      ),
    ),
    ...(exercises.length === 0
      ? [plain(''), plain('Nobody has checked an exercise yet.')]
      : [plain(''), toned('dim', `${' '.repeat(names)}${COLUMNS.map((name) => `  ${name}`).join('')}`)]),
    ...exercises.flatMap((one) => [
      ...row(`${exerciseNumber(one.exercise)} ${one.exercise.title}, tried by ${one.tried}`, one, names, 0),
      ...one.checks.flatMap((check) => row(check.name, check, names, 2)),
    ]),
  ]
}

/** Formats counts as a sentence such as `3 are stuck, 1 gave up, 4 needed hints.` */
export function struggleWords({ open, gaveUp, hinted }: Counts): string {
  const parts = [
    ...(open === 0 ? [] : [`${open} ${open === 1 ? 'is' : 'are'} stuck`]),
    ...(gaveUp === 0 ? [] : [`${gaveUp} gave up`]),
    ...(hinted === 0 ? [] : [`${hinted} needed hints`]),
  ]
  return `${parts.join(', ')}.`
}

/** Returns the last sentence of a question, dropping the setup that precedes it. */
function lastSentence(text: string): string {
  return text
    .replace(/\s+/g, ' ')
    .trim()
    .split(/(?<=[.?!:]) (?=\S)/)
    .at(-1)!
}

function row(name: string, counts: Counts, width: number, margin: number): readonly Line[] {
  const { passed, open, gaveUp, hinted } = counts
  const cells = [passed, open, gaveUp, hinted].map((number, i) => {
    const text = `  ${String(number === 0 ? '-' : number).padStart(COLUMNS[i]!.length)}`
    return i === 1 && open > 0 ? toned('warn', text) : plain(text)
  })
  const title = toned(margin === 0 ? 'strong' : 'plain', name)
  const [first = [], ...rest] = wrapSpans(title, width, {
    first: plain(' '.repeat(margin)),
    rest: plain(' '.repeat(margin + 2)),
  })
  return [[...padLine(first, width), ...cells.flat()], ...rest]
}
