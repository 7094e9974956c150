/** Checks that the failure of a wrong answer opens on the step that went wrong, in the smallest usual terminal. */
import { verdictPage } from '../../../cli/lines/exercise/exercisePage.ts'
import { firstFailure } from '../../../cli/lines/exercise/report.ts'
import { bodyHeight } from '../../../cli/lines/frame.ts'
import { lineText } from '../../../src/core/base/view.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import { listedSteps } from '../../../src/exercises/excerpt/listedSteps.ts'
import type { CheckReport, Exercise } from '../../../src/exercises/format/exercise.ts'

const WIDTH = 78
const HEIGHT = bodyHeight({ columns: 80, rows: 24 }, 0)

/** Returns the lines of the exercise screen that are visible at 80x24 without scrolling. */
export function firstScreen(exercise: Exercise, report: CheckReport, hints = 0): string[] {
  const options = { width: WIDTH, height: HEIGHT, exercise, lessons: [], hints, unit: [] }
  return verdictPage(report, options).slice(0, HEIGHT).map(lineText)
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
  const handler = failed.scene?.steps[wrongStep - failed.scene.first]?.handler
  const hasCode = listedSteps(failed).length > 0
  // A trace in which only time passes runs no handler, and an answer that is out of fuel can't be replayed.
  if (!hasCode && failed.place === null && picture.rows.some(({ what }) => what.kind === 'message'))
    return ["none of the answer's code is shown"]
  return [0, failed.hints.length].flatMap((hints) => {
    const lines = firstScreen(exercise, report, hints)
    const shows = (pattern: RegExp): boolean => lines.some((line) => pattern.test(line))
    return [
      ...(isDrawn && shows(new RegExp(`^│ ▶ +${label} `)) ? [] : [`step ${wrongStep} is not marked`]),
      ...(!handler || shows(/││ +\d+ [┃○✗▶] /) ? [] : ['no executed line is visible']),
      ...(!hasCode || shows(/^(?:[▸ ] step \d+ | {2}Your steps )/) ? [] : ['no step is listed']),
      ...(lines.every((line) => textWidth(line) <= WIDTH) ? [] : ['a line is too long']),
    ].map((problem) => `${problem} at 80x24 with ${hints} hints:\n${lines.join('\n')}`)
  })
}
