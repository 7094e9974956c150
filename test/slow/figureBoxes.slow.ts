/** Shows that in neither language a figure misorders events, overlaps or clips labels, or is higher than a phone. */
// isolated: it changes the language
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { setLanguage } from '../../cli/course/chooseLanguage.ts'
import { runAllCells, SESSION_INPUT } from '../../cli/course/kernels/newSession.ts'
import { findLesson, readLessons } from '../../cli/course/readLessons.ts'
import { drawingsOf } from '../../src/lessons/format/figure/drawings.ts'
import { figureNumbers } from '../../src/lessons/format/figure/figureNumbers.ts'
import { isRun, type Lesson } from '../../src/lessons/format/lesson.ts'
import { lessonVariants } from '../../src/lessons/run/figure/recordFigure.ts'
import type { ExportInput } from '../../src/teaching/export/exportInput.ts'
import { figureHtml } from '../../src/teaching/export/figureHtml.ts'
import { drawingHtml } from '../../src/teaching/html/figure/drawingHtml.ts'
import { lessonTimeFlaws } from '../core/draw/timeFlaws.ts'
import { launchChromium } from '../e2e/launchChromium.ts'
import { measureFigures, openFigurePage, tallerThanPhone } from '../web/measurePictures.ts'

let browser: Browser
let page: Page

beforeAll(async () => {
  browser = await launchChromium()
  page = await openFigurePage(browser)
})
afterAll(async () => {
  await setLanguage('en')
  await browser?.close()
})

/** Returns the HTML of each figure, by its number. */
function figuresOf(lesson: Lesson, runs: Omit<ExportInput, 'lesson'>): Record<string, string> {
  const numbers = figureNumbers(lesson)
  const figures = lesson.parts.flatMap((part) => {
    if (part.kind === 'prose')
      return drawingsOf(part).map(({ drawing }) => [numbers.get(drawing.id), drawingHtml(drawing)])
    const number = numbers.get(part.cell.id)
    return number && isRun(part.cell) ? [[number, figureHtml(part.cell, number, { ...runs, lesson })]] : []
  })
  return Object.fromEntries(figures.filter(([number]) => number !== undefined))
}

const onPhone = { all: [] as string[], tooTall: [] as string[] }

for (const lesson of readLessons().lessons)
  test(`${lesson.number}-${lesson.id}`, { timeout: 900_000 }, async () => {
    await setLanguage('en')
    const { cells } = await runAllCells(lesson)
    const runs = { cells, variants: lessonVariants(lesson, SESSION_INPUT), isLive: true }
    for (const language of ['en', 'zh-CN']) {
      await setLanguage(language)
      expect.soft(lessonTimeFlaws(findLesson(lesson.id), cells, runs.variants), language).toEqual([])
      const figures = figuresOf(findLesson(lesson.id), runs)
      expect.soft(await measureFigures(page, figures), language).toEqual([])
      onPhone.all.push(...Object.keys(figures))
      onPhone.tooTall.push(...(await tallerThanPhone(page, figures)))
    }
  })

test('nine figures in ten fit a phone with their sentence', () => {
  expect(onPhone.tooTall.length, onPhone.tooTall.join(' ')).toBeLessThan(onPhone.all.length / 10)
})
