/** Tests the search screen, opening a lesson at a section, and aliases in the glossary and the sidebar. */
// @module-tag full
import { expect, test } from 'vitest'
import { lessonMargin } from '../../../cli/lines/lesson/lessonMargin.ts'
import { findSection, sectionPieces } from '../../../cli/lines/lesson/sectionStart.ts'
import { glossaryLines, termsWith } from '../../../cli/lines/map/glossary.ts'
import { CourseMap } from '../../../cli/screens/CourseMap.tsx'
import { placesOf } from '../../../cli/screens/places.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { readGlossary } from '../../../src/lessons/format/glossary.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { TermNames } from '../../../src/lessons/search/termNames.ts'
import { EXERCISE, fakeCourse } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

const FILLER = Array.from({ length: 15 }, (_, i) => `Paragraph ${i}.`).join('\n\n')
const BIRDS = parseLesson(
  '07-birds.md',
  `---\ntitle: Birds\nunit: Tools\nminutes: 5\n---\n\n${[
    'Birds carry messages.',
    '```predict id=guess\nWill it arrive?\n- [x] No :: Hawks.\n- [ ] Yes :: No.\n```',
    '## Carrier `pigeons`\n\n<!-- formerly: Those that come home -->',
    FILLER,
    '### Notes\n\nSparrows are too small.',
    FILLER,
    '<details>\n<summary>Rare species</summary>',
    FILLER,
    '### Notes\n\nAn albatross crosses oceans.',
    FILLER,
    '</details>',
  ].join('\n\n')}\n`,
)

async function openMap(): Promise<Mounted> {
  const course = fakeCourse([BIRDS], [])
  return Mounted.open(<CourseMap course={course} start={null} />, undefined, placesOf(course))
}

test('Enter opens a result past a prediction and inside a fold, and q returns to the results', async () => {
  const screen = await openMap()
  screen.write('/albatros')
  await screen.sees(/▸ 07 Birds · Notes[\s│]+An albatross crosses oceans\./)
  await screen.type('<enter>')
  await screen.sees('Paragraph 0.')
  expect(screen.lines.slice(2, 6).join('\n')).toMatch(/^\W*Notes\s+An albatross/)
  expect(screen.lines.at(-1)).toContain('Esc back')
  await screen.type('q')
  await screen.sees('› albatros')
  await screen.type('<esc>')
  expect(screen.text).toContain('/ search')
  screen.close()
})

test('a former heading opens its section, and goOn closes the search', async () => {
  const screen = await openMap()
  screen.write('/')
  await screen.sees('Search the lessons')
  screen.stack.goOn({ kind: 'lesson', id: 'birds', section: 'Those that come home' })
  await screen.sees('Paragraph 0.')
  expect(screen.lines[2]).toContain('Carrier pigeons')
  expect(screen.stack.depth()).toBe(2)
  screen.close()
})

test('a digit starts a search for a lesson number, and no match is reported', async () => {
  const screen = await openMap()
  screen.write('7')
  await screen.sees(/▸ 07 Birds[\s│]+Birds carry messages\./)
  await screen.type('<backspace>zzzz<enter>')
  expect(screen.text).toContain('Nothing matches "zzzz". Try "Birds".')
  expect(screen.text).not.toContain('[Enter]')
  screen.close()
})

test('a failed check names the current heading, and l opens it', async () => {
  const exercise = { ...EXERCISE, lesson: 'birds' }
  const course = fakeCourse([BIRDS], [exercise])
  const session = course.openExercise(exercise)
  const check = session.check.bind(session)
  session.check = async (onResult) => {
    const report = await check(onResult)
    return { ...report, checks: report.checks.map((one) => ({ ...one, section: 'Those that come home' })) }
  }
  const places = placesOf(Object.assign(course, { openExercise: () => session }))
  const screen = await Mounted.open(<CourseMap course={course} start={null} />, undefined, places)
  await screen.stack.open({ kind: 'exercise', id: exercise.id })
  await screen.sees('? more')
  await screen.type('?/it now<enter>')
  await screen.sees(/Read +lesson \d+, Carrier `?pigeons/)
  await screen.type('l')
  await screen.sees('Paragraph 0.')
  expect(screen.lines[2]).toContain('Carrier pigeons')
  screen.close()
})

test('a printed section starts at its heading and ends with its fold', () => {
  const [only, ...rest] = sectionPieces(BIRDS, findSection(BIRDS, 'notes', 1)!)
  expect(only).toMatchObject({ markdown: expect.stringMatching(/^### Notes\n\nAn albatross/) })
  expect(rest).toEqual([])
})

const TERMS = [
  { term: 'BASE', chinese: '', says: 'Not ACID.', lessons: ['birds'] },
  { term: 'firewall', chinese: '', says: 'A filter.', lessons: ['birds'] },
  { term: 'write-ahead log', chinese: '', aliases: ['WAL'], says: 'A log.', lessons: ['birds'] },
]

test('the glossary lists an exact alias first, and shows the aliases', () => {
  const lines = glossaryLines(termsWith(TERMS, 'wal'), [BIRDS], 60).map(lineText)
  expect(lines.slice(0, 3)).toEqual(['write-ahead log', '  A log.', '  also: WAL'])
  expect(lines).toContain('firewall')
})

test('the sidebar recognizes an abbreviation only in capitals', () => {
  const content = { sections: [], here: null, counted: [], current: undefined, done: [], lesson: 'birds' }
  const names = new TermNames(TERMS)
  const lines = lessonMargin({ ...content, names, text: 'The base walks to a WAL.' }, 60, 20).map(lineText)
  expect(lines.slice(3, -1).join('').replace(/ *│ */g, '')).toBe('write-ahead log (WAL)  A log.')
})

test('the sidebar defines an everyday word only in the lessons on its list', async () => {
  const word = readGlossary().find(({ everyday, lessons }) => everyday === true && lessons.length > 0)!
  const lessons = [`01-${word.lessons[0]}.md`, '02-later.md'].map((file) =>
    parseLesson(file, `---\ntitle: Title\nunit: Tools\nminutes: 5\n---\n\nThe word is ${word.term}.\n`),
  )
  const course = fakeCourse(lessons, [])
  const defines = []
  for (const { id } of lessons) {
    const size = { columns: 140, rows: 30 }
    const screen = await Mounted.open(<CourseMap course={course} start={null} />, size, placesOf(course))
    screen.stack.visit({ kind: 'lesson', id })
    await screen.sees('In this lesson')
    defines.push(screen.text.includes(`${word.term}  ${word.says.slice(0, 8)}`))
    screen.close()
  }
  expect(defines).toEqual([true, false])
})

test('g defines the underlined terms first', async () => {
  const text = `---\ntitle: Title\nunit: Tools\nminutes: 5\n---\n\nA zxid is a number.\n${'\nText.\n'.repeat(20)}`
  const course = fakeCourse([parseLesson('01-first.md', text), parseLesson('02-zab.md', text)], [])
  const screen = await Mounted.open(<CourseMap course={course} start={null} />, undefined, placesOf(course))
  screen.stack.visit({ kind: 'lesson', id: 'zab' })
  await screen.sees('g terms')
  await screen.type('g')
  expect(screen.text).toMatch(/Terms on this screen\s+zxid.*All terms/s)
})
