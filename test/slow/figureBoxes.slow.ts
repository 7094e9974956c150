/** Shows that no cards or labels overlap in Chromium, at any step of any figure and any setting of its controls. */
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runAllCells, SESSION_INPUT } from '../../cli/course/newSession.ts'
import { readLessons } from '../../cli/course/readLessons.ts'
import { lessonVariants } from '../../src/lessons/notebook/figure/recordFigure.ts'
import { launchChromium } from '../e2e/launchChromium.ts'
import { measurePictures, openPicturePage } from '../web/measurePictures.ts'

let browser: Browser
let page: Page

beforeAll(async () => {
  browser = await launchChromium()
  page = await openPicturePage(browser)
})
afterAll(() => browser?.close())

for (const lesson of readLessons().lessons)
  test(`${lesson.number}-${lesson.id}`, { timeout: 900_000 }, async () => {
    const { cells } = await runAllCells(lesson)
    const variants = [...lessonVariants(lesson, SESSION_INPUT)].flatMap(([id, runs]) =>
      Object.entries(runs).map(([setting, figure]) => ({ name: `${id} with ${setting}`, figure })),
    )
    const figures = [...cells.map(({ cell, figure }) => ({ name: cell.id, figure })), ...variants]
    for (const { name, figure } of figures)
      if (figure !== undefined) expect.soft(await measurePictures(page, figure), name).toEqual([])
  })
