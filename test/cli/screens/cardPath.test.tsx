/** Tests that a learner who only presses Enter meets a lesson's card, and has it at hand afterward. */
// @module-tag full

import { expect, test } from 'vitest'
import { findLesson } from '../../../cli/course/readLessons.ts'
import type { Size } from '../../../cli/lines/frame.ts'
import { originalLesson } from '../../../src/lessons/format/course/course.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { joinSource } from '../../../src/lessons/format/structure/evidence.ts'
import { FOLDED_LESSON } from '../../teaching/algorithmLesson.ts'
import { type FakeCourse, fakeCourse } from '../fakes.ts'
import { inLesson } from './inLesson.tsx'
import type { Mounted } from './mounted.tsx'

const SMALL = { columns: 80, rows: 26 }
const TEXT = Array.from({ length: 60 }, (_, i) => `- line ${i + 1} of the text`).join('\n')

const EVIDENCE = `# Further evidence

\`\`\`scenario id=gives-up
cluster two-phase-commit tm rm1 rm2 rule.inDoubt=abort
request client tm begin tx=t1
deliver begin
deliver prepare rm1
deliver prepare rm2
deliver vote from rm1
deliver vote from rm2
#: rm1 gives up.
fire rm1 inquire
check AC1
----
violated  AC1  t1 was committed at tm and aborted at rm1
\`\`\`
`

/** Only the evidence breaks the card's last line. */
const CARD = FOLDED_LESSON.replace('| send inquire', '| send inquire, rule.inDoubt')
const LESSON = parseLesson(
  '09-votes.md',
  joinSource(`${CARD}\n## Later\n\n${TEXT}\n\n## Takeaways\n\n${TEXT}\n`, EVIDENCE),
)

async function at(
  section: string,
  size: Size,
  course: FakeCourse = fakeCourse([LESSON], []),
): Promise<Mounted> {
  const screen = await inLesson(course, size)
  await screen.stack.open({ kind: 'lesson', id: LESSON.id, section })
  await screen.sees(section)
  return screen
}

test('Enter breaks the suggested line, whose part is open, and then reads on', async () => {
  const course = fakeCourse([LESSON], [])
  const screen = await at('The algorithm', SMALL, course)
  expect(screen.text).toMatch(/▸ 1–7.*1 line to break.*▾ 8–12.*▶ +12 .*\[Enter\] break line 12 .*Tab skip/s)
  await screen.type('<enter>')
  await screen.sees('Breaking line 12')
  await screen.type('<end><enter>')
  await screen.sees('The promise')
  const { done, broken } = course.progress.lessons[LESSON.id]!
  expect(broken).toHaveLength(1)
  expect(done).not.toContain('gives-up')
  expect((await at('The algorithm', SMALL, course)).text).toMatch(/✓ break it.*\[Enter\] read on/s)
})

test('Enter breaks a line only at the end of a card that takes two pages', async () => {
  const lesson = findLesson('first-faults')
  const screen = await inLesson(fakeCourse([lesson], []), { columns: 80, rows: 24 })
  await screen.stack.open({ kind: 'lesson', id: lesson.id, section: 'Crashes and durability' })
  await screen.sees('[1-3] answer')
  await screen.type('1<enter>')
  await screen.sees('the card continues')
  expect(screen.text).toContain('[Enter] read on')
  await screen.type('<enter>')
  await screen.sees('[Enter] break line 3')
  expect(screen.text).toContain('Bank, on a restart')
  await screen.type('<enter>')
  await screen.sees('[off]')
})

test('Tab declines the suggested line', async () => {
  const course = fakeCourse([LESSON], [])
  const screen = await at('The algorithm', SMALL, course)
  await screen.type('<tab>')
  await screen.sees('The promise')
  expect(screen.text).not.toContain('[Enter] break')
  expect(course.progress.lessons[LESSON.id]?.broken ?? []).toEqual([])
})

test('the right arrow opens the selected part, and Enter reads on', async () => {
  const screen = await at('The algorithm', SMALL)
  await screen.type('<up><up>')
  expect(screen.text).toMatch(/▶ ▸ 1–7.*\[Enter\] read on +→ open this part/s)
  await screen.type('<right>')
  expect(screen.text).toMatch(/▶ ▾ 1–7.*\[Enter\] read on/s)
})

test('the right arrow opens a part that an arrow only scrolled to, or stopped at', async () => {
  const screen = await at('The algorithm', SMALL)
  await screen.type('<up><up><up><up>')
  expect(screen.text).toMatch(/▶ ▸ .*→ open this part/s)
})

test('the right arrow expands a folded card', async () => {
  const screen = await at('The algorithm', SMALL)
  expect(screen.lines.at(-1)).toMatch(/→ expand +Tab skip +↑↓ select/)
  await screen.type('<right>')
  expect(screen.text).toMatch(/how far.*fsync before voting/s)
  expect(screen.text).not.toContain('→ expand')
})

test('the margin does not repeat a card that is on the page', async () => {
  const screen = await at('The algorithm', { columns: 160, rows: 26 })
  expect(screen.text).toMatch(/In this lesson.*▸ 1–7/s)
})

test('rules separate the handlers in a margin that has no room for gaps', async () => {
  const screen = await at('Later', { columns: 160, rows: 21 })
  expect(screen.text).toMatch(/│ +1 \w[^\n]* ───/)
})

test('a card that fits arrives open', async () => {
  const screen = await at('The algorithm', { columns: 80, rows: 50 })
  expect(screen.text).toMatch(/how far.*fsync before voting.*announce it/s)
})

test('a tall terminal opens a card that takes two pages', async () => {
  const lesson = originalLesson({ file: '09-two-phase-commit.md' })
  const card = { ...lesson, parts: lesson.parts.filter((part) => part.cell?.kind === 'algorithm') }
  const screen = await inLesson(fakeCourse([card], []), { columns: 160, rows: 50 })
  expect(screen.text).toMatch(/▾ 1–4.*▾ 5–14/s)
})

test('the menu opens the whole card, in place or from further down', async () => {
  const screen = await at('The algorithm', SMALL)
  await screen.type('?/whole card<enter>')
  expect(screen.text).toMatch(/how far.*fsync before voting/s)
  const later = await at('Later', SMALL)
  await later.type('?/whole card<enter>')
  expect(later.text).toMatch(/^ Algorithm.*how far/s)
  await later.type('<esc>')
  expect(later.text).toContain('line 1 of the text')
})

test.each([
  ['Later', 140, true],
  ['Later', 139, false],
  ['Takeaways', 140, false],
])('the margin at %s, with %i columns, has the card: %s', async (section, columns, hasCard) => {
  const screen = await at(section, { columns, rows: 40 })
  expect(/│ +10 +announce it/.test(screen.text)).toBe(hasCard)
  expect(screen.text.includes('In this lesson')).toBe(!hasCard)
})

test('the margin has no card before its introduction, and marks its lines beside a figure', async () => {
  const size = { columns: 160, rows: 30 }
  expect((await inLesson(fakeCourse([LESSON], []), size)).text).not.toContain('announce it')
  await (await at('The promise', size)).sees(/▌10 +announce it/)
})

test('a selected line that wraps has the pointer on its first row', async () => {
  const screen = await at('The algorithm', { columns: 40, rows: 60 })
  expect(screen.text).toMatch(/▶ +12 +ask the[^\n]*\n {3,}\w[^\n]*break it/)
})
