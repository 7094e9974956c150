/** Tests the built-in course's route on the website, and its pages when no address is set. */
// @module-tag full
import { expect, test } from 'vitest'
import { otherStages, readExercises } from '../../../cli/course/exercises/readExercises.ts'
import { readSite } from '../../../cli/course/publish/readSite.ts'
import { readLessons } from '../../../cli/course/readLessons.ts'
import { exportSiteFrame } from '../../../src/teaching/export/exportSite.ts'

test('the map asks a question per unit, and has the stages in order', () => {
  const own = readExercises()
  const stages = otherStages(own)
  const pages = exportSiteFrame(readSite(readLessons().lessons, [...own, ...stages], false).course, [])
  const textOf = (name: string): string => pages.find((page) => page.name === name)!.text
  const units = textOf('index.html').split('<details class="unit"').slice(1)
  expect(units.filter((unit) => !unit.includes('class="question"'))).toEqual([])
  const links = Array.from(units.join('').matchAll(/href="(.+?)\.html"/g), ([, page]) => page!)
  const stagePages = stages.map(({ id }) => `exercise-${id}`)
  expect(links.filter((page) => stagePages.includes(page))).toEqual(stagePages)
  expect(links.indexOf('exercise-store-copies')).toBeLessThan(links.indexOf('24-raft-log'))
  expect(units.at(-1)).toContain('href="34-claims-court.html"><b>★</b>')
  expect(textOf('final-project.html').match(/<li><h2>/g)).toHaveLength(stages.length)

  expect(textOf('index.html')).toContain('<title>Splitbrain: a course in distributed consistency</title>')
  for (const { name, text } of pages.filter((page) => page.name.endsWith('.html'))) {
    expect(text, name).toMatch(/<meta name="description" content="[^"]{30,}">/)
    expect(text, name).not.toMatch(/REPOSITORY|og:url|rel="canonical"|Source code|="undefined/)
  }
})
