/** Tests that every problem of the course fits a terminal of 80x24, before and after each answer. */
// isolated: it changes the language
// @module-tag full
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { setLanguage } from '../../../cli/course/chooseLanguage.ts'
import { type CellLines, inlineMarkdown } from '../../../cli/lines/lesson/cellParts.ts'
import { predictLines } from '../../../cli/lines/lesson/predictCell.ts'
import { problemLines } from '../../../cli/lines/lesson/problemLines.ts'
import { reviewPage } from '../../../cli/lines/review/reviewPage.ts'
import { type Line, lineText } from '../../../src/core/base/views/view.ts'
import { loadCourse } from '../../../src/lessons/format/course/course.ts'
import { cellsOf, type PredictCell } from '../../../src/lessons/format/lesson.ts'
import { shownOptions } from '../../../src/lessons/format/optionOrder.ts'
import { feedbackBeforeRule } from '../../../src/lessons/format/problem/feedback.ts'
import { versionsOf } from '../../../src/lessons/format/problem/versionCells.ts'

/** The room inside a lesson's cell, and inside the pane of a review. */
const [WIDTH, HEIGHT] = [76, 20]

const LAYOUTS = {
  lesson: (cell: PredictCell, chosen: number | null): CellLines =>
    predictLines(cell, { state: { chosen }, height: HEIGHT }, WIDTH),
  review(cell: PredictCell, chosen: number | null): CellLines {
    const question = cell.generated?.family.question ?? cell.question
    const flashcard = { ...cell, title: '', question, options: shownOptions(cell), answer: '', run: null }
    return reviewPage({ flashcard, chosen, phase: chosen === null ? 'asking' : 'answered' }, WIDTH, HEIGHT)
  },
}

/** Leaves out the spaces, so that it doesn't matter where a line wraps. */
const squeezed = (lines: readonly Line[]): string => lines.map(lineText).join('').replace(/\s/g, '')

function offScreen({ lines, resultAt }: CellLines, cell: PredictCell, texts: readonly string[]): string[] {
  const screen = squeezed(lines.slice(resultAt, resultAt + HEIGHT))
  const picture = problemLines(cell.generated?.version.picture, WIDTH)
  return [picture, ...texts.map((text) => [inlineMarkdown(text)])]
    .map(squeezed)
    .filter((part) => !screen.includes(part))
    .map((part) => `${cell.id}: ${part}`)
}

afterAll(() => setLanguage('en'))

describe.each(['en', 'zh-CN'])('in %s', (language) => {
  let problems: PredictCell[]
  beforeAll(async () => {
    await setLanguage(language)
    problems = loadCourse('lessons')
      .lessons.flatMap((lesson) => cellsOf(lesson))
      .filter((cell) => cell.kind === 'predict' && cell.isProblem)
      .flatMap((cell) => [cell, ...versionsOf(cell).slice(1)])
    expect(problems.length).toBeGreaterThan(300)
  }, 120_000)

  describe.each(Object.entries(LAYOUTS))('a %s', (name, layout) => {
    test('shows the whole question, the picture and all options together', () => {
      const missing = problems.flatMap((cell) =>
        offScreen(layout(cell, null), cell, [
          name === 'review' ? (cell.generated?.family.question ?? cell.question) : cell.question,
          ...cell.answers.map(({ text }) => text),
        ]),
      )
      expect(missing).toEqual([])
    })

    test('shows the picture, the chosen option, its mistake, the working and the right option together', () => {
      const missing = problems.flatMap((cell) =>
        shownOptions(cell).flatMap((option) =>
          offScreen(layout(cell, option.index), cell, [
            option.text,
            ...feedbackBeforeRule(cell, option),
            cell.answers.find(({ right }) => right)!.text,
          ]),
        ),
      )
      expect(missing).toEqual([])
    })
  })
})
