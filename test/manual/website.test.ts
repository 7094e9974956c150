/** Checks the manual, and the race on the home page, as the website of the built-in course has them. */
// @module-tag full
import { expect, test } from 'vitest'
import { readSite } from '../../cli/course/publish/readSite.ts'
import { readLessons } from '../../cli/course/readLessons.ts'
import { listPages } from '../../src/lessons/manual/manualPage.ts'
import { homeRaceHtml } from '../../src/teaching/export/home/homeRace.ts'
import { listManualPages } from '../../src/teaching/export/manualPages.ts'

const { course } = readSite(readLessons().lessons, [], false)

test("every link between the manual's pages leads to a page and a heading", { timeout: 120_000 }, () => {
  const pages = new Map(listManualPages(course).map(({ name, text }) => [name, text]))
  expect(pages.size).toBe(listPages(course.manual).length + 1)
  const dead = [...pages].flatMap(([name, text]) =>
    [...text.matchAll(/href="(manual-[^"#]+)(?:#([^"]+))?"/g)]
      .filter(([, file, id]) => !pages.get(file)?.includes(id === undefined ? '<main' : `id="${id}"`))
      .map(([link]) => `${name}: ${link}`),
  )
  expect(dead).toEqual([])
})

test('the home page shows the race only if the course has the lesson that explains it', () => {
  const html = homeRaceHtml(course).join('')
  expect(html).toContain('href="43-concurrent-requests.html"')
  expect(html.match(/data-line="\d+"/g).length).toBeGreaterThan(10)
  expect(html).toContain('SoldOnce is violated')
  expect(homeRaceHtml({ lessons: course.lessons.slice(0, 3) })).toEqual([])
})
