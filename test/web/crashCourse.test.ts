// isolated: switches the language
/** Reads the crash course in Chromium. Its sections don't depend on the results of the cells, so no lesson is run. */
// @module-tag long
// @module-tag full
import { expect, onTestFinished, test } from 'vitest'
import { contentsOf, readEdition } from '../../cli/commands/lesson/siteEdition.ts'
import { setLanguage } from '../../cli/course/chooseLanguage.ts'
import { topicSections } from '../../src/lessons/format/digest/topicSections.ts'
import { cellsOf } from '../../src/lessons/format/lesson.ts'
import { IDLE } from '../../src/lessons/run/cellState.ts'
import { builtFiles } from '../../src/teaching/export/siteScripts.ts'
import { launchChromium } from '../e2e/launchChromium.ts'

const built = builtFiles()

test.each([
  ['en', 17],
  ['zh-CN', 2],
])(
  'in %s, one button leads through %i topics, each with just its sections',
  { timeout: 400_000 },
  async (language, topics) => {
    await setLanguage(language)
    const edition = readEdition({ languages: [language], hidesAnswers: false, phrasesOf: () => ({}) })
    const files = new Map()
    const idle = (lesson) => ({
      cells: cellsOf(lesson).map((cell) => ({ ...IDLE, cell })),
      variants: new Map(),
    })
    for (const file of edition.files(idle)) if (files.set(file.name, file).has('style.css')) break
    const browser = await launchChromium()
    onTestFinished(() => browser.close())
    const page = await browser.newPage()
    await page.route('**', (route) => {
      const name = new URL(route.request().url()).pathname.slice(1)
      const contentType = `text/${name.endsWith('.js') ? 'javascript' : name.split('.').at(-1)}`
      return route.fulfill({ body: built.get(name) ?? contentsOf(files.get(name)), contentType })
    })
    const shown = (selector: string) => page.locator(`main :is(${selector}):not([hidden], [hidden] *)`)

    await page.goto('http://localhost/paths.html')
    const { lessons, digest } = edition.course.paths.find(({ id }) => id === 'crash-course')
    for (const [i, lesson] of lessons.slice(0, topics).entries()) {
      await shown('a.button.primary').click()
      await page.locator(`.on-plan [data-lesson="${lesson.id}"]`).waitFor()
      const sections = topicSections(digest.topics[i], lesson)
      const headings = sections.flatMap(({ heading }) => heading || [])
      expect((await shown('h2, h3').allTextContents()).slice(0, headings.length)).toEqual(headings)
      const kinds = sections.flatMap(({ parts }) => parts.map(({ cell }) => cell?.kind))
      const count = (kind: string): number => kinds.filter((one) => one === kind).length
      expect(await shown('figure[id^="run-"]').count(), lesson.id).toBe(
        count('scenario') + count('ts') + count('lab'),
      )
      expect(await page.locator('[id^="question-"]:visible').count(), lesson.id).toBe(count('question'))
      const deadLinks = await shown('a[href^="#"]').evaluateAll((links) =>
        links
          .map(({ hash }) => hash)
          .filter((hash) => document.getElementById(decodeURI(hash.slice(1)))?.closest('[hidden]')),
      )
      expect(deadLinks).toEqual([])
    }
  },
)
