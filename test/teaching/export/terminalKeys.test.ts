/** Tests that the website never tells its readers to press a key that works only in the terminal. */
import { expect, test } from 'vitest'
import { readExercises } from '../../../cli/course/exercises/readExercises.ts'
import { readSite } from '../../../cli/course/publish/readSite.ts'
import { readLessons } from '../../../cli/course/readLessons.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { IDLE } from '../../../src/lessons/run/cellState.ts'
import { exportLessonPage, exportSiteFrame } from '../../../src/teaching/export/exportSite.ts'
import { withoutAnswers } from '../../../src/teaching/export/withoutAnswers.ts'

const KEY = new RegExp(
  [
    '\\b[Pp]ress(?:es|ing)?\\s+(?:<code>|<kbd>|Enter|Tab|Space|a number|a key|the \\w+ key)',
    '\\b(?:Esc|Ctrl-\\w|arrow keys|Enter (?:opens|runs|moves)|Tab completes)\\b',
  ].join('|'),
  'g',
)

function keysIn(html: string): string[] {
  const text = html.replace(/<pre[\s\S]*?<\/pre>/g, '')
  return Array.from(text.matchAll(KEY), ({ index }) => text.slice(index, index + 50).replaceAll('\n', ' '))
}

test('an instruction to press a key is recognized', () => {
  expect(keysIn('<p>Press\n<code>E</code> on that cell. Esc brings you back.</p>')).toHaveLength(2)
  expect(keysIn('<p>Enter the view under pressure.</p>')).toEqual([])
})

test.for([false, true])('no page mentions a key; without answers: %s', { tags: 'full' }, (hidesAnswers) => {
  const { lessons } = readLessons()
  const { course } = readSite(lessons, readExercises(), hidesAnswers)
  const pages = lessons.map((lesson) => {
    const input = { lesson, cells: cellsOf(lesson).map((cell) => ({ cell, ...IDLE })) }
    return exportLessonPage(hidesAnswers ? withoutAnswers(input) : input, course)
  })
  // The manual is about the terminal.
  const files = [...pages, ...exportSiteFrame(course, pages)].filter(
    ({ name }) => name.endsWith('.html') && !name.startsWith('manual-'),
  )
  expect(files.length).toBeGreaterThan(lessons.length)
  expect(files.flatMap(({ name, text }) => keysIn(text).map((found) => `${name}: ${found}`))).toEqual([])
})
