/** Tests that every YAML file of a course forgives the same spacing, and locates an alias that can't be expanded. */
// @module-tag full
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { readFrontMatter } from '../../../src/core/base/formats/frontMatter.ts'
import { readCourseFolder } from '../../../src/lessons/format/course/courseFolder.ts'
import { ownTerms } from '../../../src/lessons/format/glossary.ts'
import { readBugNotes } from '../../../src/lessons/run/mutation/bugNotes.ts'
import { scratch } from '../../systems/runtime/scratch.ts'
import { NESTED_ALIASES } from './nestedAliases.ts'

function folderWith(path: string, text: string): string {
  const folder = scratch()
  mkdirSync(dirname(join(folder, path)), { recursive: true })
  writeFileSync(join(folder, path), text)
  return folder
}

const courseOf = (text: string) => ({ ...readCourseFolder(folderWith('course.yaml', text)), folder: '' })
const termsOf = (text: string) => ownTerms(folderWith('lessons/glossary.yaml', text))

const COURSE = `title: Mine
id: mine
strict: true # always

lessons:
  - order
  - cap: 2027-02-15
assignments:
  hw1: { exercises: [paxos, saga] }
`

test.each([
  ['a no-break space after a key', 'title: ', 'title:\u00a0'],
  ['one after a dash', '- order', '-\u00a0order'],
  ['one before a date', 'cap: ', 'cap:\u00a0'],
  ['one at the end of a line', 'order', 'order\u00a0'],
  ['one on an empty line', '\n\n', '\n\u00a0\n'],
  ['nothing but no-break spaces', / /g, '\u00a0'],
  ['ideographic spaces', / /g, '\u3000'],
  ['tabs as indentation', /^ {2}/gm, '\t'],
])('course.yaml means the same with %s', (_, from, to) => {
  expect(courseOf(COURSE.replace(from, to))).toEqual(courseOf(COURSE))
})

test('a no-break space in brackets is not part of a name', () => {
  expect(courseOf('title: A\nlessons: [order,\u00a0cap]').plan).toMatchObject([
    { lesson: 'order' },
    { lesson: 'cap' },
  ])
})

test('course.yaml keeps the spaces within a title, and the line of a mistake', () => {
  expect(courseOf('title:\u00a0Lab:\u00a0one,\u3000two').title).toBe('Lab:\u00a0one,\u3000two')
  expect(() => courseOf('title:\u00a0A\nlessons:\n\t- cap: soon')).toThrow(
    'course.yaml:3: "soon" is not a date',
  )
})

test('a glossary and front matter forgive such spacing too', () => {
  expect(termsOf('- term:\u00a0a\n\tsays: b\n\tlessons: [c]')).toMatchObject([{ term: 'a', says: 'b' }])
  expect(readFrontMatter('---\ntitle:\u00a0A\nneeds:\n\t- b\n---\n').fields).toEqual({
    title: 'A',
    needs: ['b'],
  })
})

test.each([
  ['a: b\nc: *d\n', 2, '*d refers to no &d'],
  ['a: b\nc: &c [*c]\n', 2, '*c is inside the value that it repeats'],
  [NESTED_ALIASES, 5, '*d repeats too much'],
])('the alias in %j is refused with its line', (text, line, message) => {
  expect(() => termsOf(text)).toThrow(`line ${line}: ${message}`)
  expect(readBugNotes([folderWith('bugs/a.yaml', text)]).problems).toEqual([
    expect.stringContaining(`bugs/a.yaml:${line}: ${message}`),
  ])
  expect(() => readFrontMatter(`---\n${text}---\n`)).toThrow(
    expect.objectContaining({ line: line + 1, message: expect.stringContaining(message) }),
  )
})

test('an ordinary alias repeats its value', () => {
  const terms = termsOf(
    '- { term: a, says: b, lessons: &both [c, d] }\n- { term: e, says: f, lessons: *both }',
  )
  expect(terms[1]?.lessons).toEqual(['c', 'd'])
})
