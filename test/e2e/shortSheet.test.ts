/** Prints the short cheat sheet in Chromium. */
import { expect, test } from 'vitest'
import { loadCourse } from '../../src/lessons/format/course/course.ts'
import { chosenPath } from '../../src/lessons/format/course/paths.ts'
import { cheatSheetOf, cheatSheetPage, shortSheet } from '../../src/teaching/export/cheatSheet.ts'
import { launchChromium } from './launchChromium.ts'

test('it covers every lesson of a path on at most two pages, of A4 or Letter', async () => {
  const { lessons: all } = loadCourse('lessons')
  const browser = await launchChromium()
  try {
    const page = await browser.newPage()
    for (const path of ['everything', 'interview', 'crash-course']) {
      const { lessons } = chosenPath(path, all)
      await page.setContent(cheatSheetPage(shortSheet(cheatSheetOf(path, lessons))))
      expect(await page.locator('h2').count()).toBe(lessons.length)
      for (const format of ['A4', 'Letter']) {
        const pages = (await page.pdf({ format })).toString('latin1').match(/\/Type \/Page\b/g)
        expect(pages.length, `${path} on ${format}`).toBeLessThanOrEqual(2)
      }
    }
  } finally {
    await browser.close()
  }
})
