/** Checks that the failure of a wrong answer opens on the step that went wrong and prints its functions whole, in the smallest usual terminal. */
import { pageAt, pageStarts } from '../../../cli/lines/exercise/column.ts'
import { verdictPage } from '../../../cli/lines/exercise/exercisePage.ts'
import { firstFailure } from '../../../cli/lines/exercise/report.ts'
import { bodyHeight } from '../../../cli/lines/frame.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import { listedSteps } from '../../../src/exercises/excerpt/listedSteps.ts'
import type { CheckReport, Exercise } from '../../../src/exercises/format/exercise.ts'

const WIDTH = 78
const HEIGHT = bodyHeight({ columns: 80, rows: 24 }, 0)

/** Returns the text of each page that Enter turns to at 80x24. */
function pagesOf(exercise: Exercise, report: CheckReport, hints: number): string[] {
  const column = verdictPage(report, { width: WIDTH, height: HEIGHT, exercise, lessons: [], hints, unit: [] })
  return pageStarts(column, HEIGHT).map((top) => pageAt(column, top, HEIGHT).lines.map(lineText).join('\n'))
}

export function screenProblems(exercise: Exercise, report: CheckReport): string[] {
  const failed = firstFailure(report)
  if (failed?.trace == null || failed.trace.steps === 0) return []
  const { wrongStep, picture } = failed.trace
  if (wrongStep === undefined || picture.kind !== 'timeline') return ['no step is marked']
  const isDrawn = picture.rows.some(({ step }) => step + 1 === wrongStep)
  const label = picture.rows
    .findLast((row) => row.step < wrongStep && row.label !== '')
    ?.label.replace(' ', '')
  const functions = listedSteps(failed).flatMap(({ code }) => code.functions)
  // A trace in which only time passes runs no handler, and an answer that is out of fuel can't be replayed.
  if (
    functions.length === 0 &&
    failed.place === null &&
    picture.rows.some(({ what }) => what.kind === 'message')
  )
    return ["none of the answer's code is shown"]
  const pages = pagesOf(exercise, report, failed.hints.length)
  const [first = '', all] = [pages[0], pages.join('\n')]
  const isPrinted = (number: number): boolean => new RegExp(`^ *${number} [┃○ ] `, 'm').test(all)
  const partial = functions.filter((one) => !one.text.every((_, i) => isPrinted(one.first + i)))
  return [
    ...(isDrawn && new RegExp(`^▶ +${label} `, 'm').test(first) ? [] : [`page 1 lacks step ${wrongStep}`]),
    ...(/^ {2}(?:Why|Expected) /m.test(first) ? [] : ['page 1 lacks the rule']),
    ...partial.map(({ name }) => `${name} is not printed whole`),
    ...(all.split('\n').every((line) => textWidth(line) <= WIDTH) ? [] : ['a line is too long']),
  ].map((problem) => `${problem} at 80x24:\n${all}`)
}
