/** Tests where a lesson's pages break, and that every Enter shows something new. */
// @module-tag full
import { expect, test } from 'vitest'
import { readLessons } from '../../../cli/course/readLessons.ts'
import { pieceBlock } from '../../../cli/lines/lesson/pageBlocks.ts'
import { piecesOf } from '../../../cli/lines/lesson/pieces.ts'
import { screenOrder } from '../../../cli/lines/lesson/readingOrder.ts'
import { Pages } from '../../../cli/lines/pages.ts'
import { pageAt } from '../../../cli/screens/lesson/scrollTarget.ts'
import { Viewport } from '../../../cli/screens/lesson/viewport.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { fakeCourse } from '../fakes.ts'
import { inLesson } from './inLesson.tsx'
import type { Mounted } from './mounted.tsx'

const SMALL = { columns: 80, rows: 24 }

const cell = (head: string, body: string): string => `\`\`\`${head}\n${body}\n\`\`\``
const text = (rows: number): string => Array.from({ length: rows }, (_, i) => `- line ${i + 1}`).join('\n')
const courseOf = (...parts: string[]) =>
  fakeCourse(
    [parseLesson('01-a.md', `---\ntitle: A\nunit: U\nsources: []\n---\n\n${parts.join('\n\n')}\n`)],
    [],
  )
const footerOf = ({ lines }: Mounted): string => lines.at(-1)!

const GUESS = cell('predict id=guess', 'Which?\n- [x] This :: Yes.\n- [ ] That :: No.')
const DRAWING = cell('lanes id=bars', '# Figure: Bars\nfirst: 1-9 x\nsecond: 10-18 y\nlast: 4-12 z')
const CHALLENGE = `${cell(
  'challenge id=doubt property=NonBlocking steps=4',
  'Block it.\n----\ncluster two-phase-commit tm rm1 rm2',
)}\n\n<!-- solution:\ncrash tm\n-->`
const TALL_FIGURE = cell(
  'scenario id=tall',
  `# Figure: A commit
cluster two-phase-commit tm rm1 rm2 rm3
request client tm begin tx=t1
${['begin', 'prepare rm1', 'prepare rm2', 'prepare rm3', 'all'].map((one) => `#: A step.\ndeliver ${one}`).join('\n')}
check AC1`,
)

test.each([8, 9, 10, 11, 12, 13, 14])(
  'a drawing below %i lines is shown whole or not at all',
  async (rows) => {
    const screen = await inLesson(courseOf(text(rows), DRAWING, text(30)), SMALL)
    const pages = [screen.text]
    for (let i = 0; i < 2; i++) {
      await screen.type('<enter>')
      pages.push(screen.text)
    }
    const withDrawing = pages.filter((page) => /Bars|first|second|last/.test(page))
    expect(withDrawing).not.toEqual([])
    for (const page of withDrawing) expect(page).toMatch(/Bars.*first.*second.*last/s)
  },
)

function proseOf(lesson: Lesson): Pages {
  const noCells = (): never => expect.unreachable()
  const look = { lesson, version: 0, isOpen: () => true, look: noCells, end: noCells }
  const prose = piecesOf(lesson).filter(({ kind }) => kind === 'prose')
  return new Pages(
    prose.map((piece) => pieceBlock(piece, look)),
    80,
  )
}

test('no page of the course ends inside a drawing, listing or table that a page can hold', () => {
  const height = 20
  const rules = { isAlgorithm: () => false, isUnplayed: () => false }
  let moved = 0
  for (const lesson of readLessons().lessons) {
    const pages = proseOf(lesson)
    let page = new Viewport(pages, height, pageAt(pages.first), rules)
    while (page.firstUnread() !== undefined) {
      const { bottom } = page
      const display = pages.displayAt(bottom)
      if (display !== undefined && display.last - display.first < height)
        expect(bottom.offset, `${lesson.id} ${bottom.block}`).toBe(display.last)
      if (page.endsEarly) moved++
      page = new Viewport(pages, height, { kind: 'page', place: page.turnedTop(1), read: bottom }, rules)
    }
  }
  expect(moved).toBeGreaterThan(0)
})

test('pages break between paragraphs or list items, and leave none out', async () => {
  const sentences = (name: string) => `Start${name} ${'word '.repeat(100)}End${name}.`
  const names = [...'ABCDEFG']
  const list = names.slice(3).map((name) => `- ${sentences(name)}`)
  const screen = await inLesson(
    courseOf(...names.slice(0, 3).map(sentences), list.join('\n'), text(40)),
    SMALL,
  )
  const seen = new Set<string>()
  for (let i = 0; i < 4; i++) {
    const started = names.filter((name) => screen.text.includes(`Start${name}`))
    expect(names.filter((name) => screen.text.includes(`End${name}`))).toEqual(started)
    for (const name of started) seen.add(name)
    await screen.type('<enter>')
  }
  expect([...seen]).toEqual(names)
})

test('a figure that follows a skipped challenge is not alone on its page', async () => {
  const screen = await inLesson(courseOf(CHALLENGE, TALL_FIGURE, text(30)), SMALL)
  await screen.type('<tab>')
  await screen.sees('steps to play')
  expect(screen.text).toContain('Block it.')
})

test.each(['<tab>', '<pgdn>', '<enter><end><enter>'])(
  'the text below an unplayed figure waits for %s',
  async (keys) => {
    const screen = await inLesson(courseOf(TALL_FIGURE, 'It commits.'), SMALL)
    await screen.sees('steps to play')
    expect(screen.text).not.toContain('It commits.')
    await screen.type(keys)
    expect(screen.text).toContain('It commits.')
  },
)

test.each([
  ['a challenge', CHALLENGE, '[Enter] begin   Tab skip'],
  ['a figure', TALL_FIGURE, '[Enter] play   Tab skip'],
  ['a question', GUESS.replace('id=guess', 'id=other'), '[1-2] answer   Tab skip'],
])('below an answer, %s on the screen needs no Enter to get the focus', async (_, next, keys) => {
  const screen = await inLesson(courseOf(GUESS, next, 'Afterward.', text(30)), SMALL)
  await screen.type('1')
  await screen.sees(keys)
  await screen.type('<tab>')
  expect(screen.lines[2]).toContain('Afterward.')
})

test('Enter passes the finished cells on the screen, and turns the page', async () => {
  const screen = await inLesson(courseOf(GUESS, GUESS.replace('id=guess', 'id=other'), text(30)), SMALL)
  await screen.type('11<shift-tab><enter>')
  expect(screen.text).toContain('line 20')
})

test('Enter on a figure that is still being drawn plays it once it is', async () => {
  const course = courseOf(TALL_FIGURE)
  const spareOf = course.spareKernel
  let draw = (): void => {}
  course.spareKernel = (...what) => {
    const kernel = spareOf(...what)
    return {
      ...kernel,
      ask(ask, asker) {
        draw = () => kernel.ask(ask, asker)
      },
    }
  }
  const screen = await inLesson(course, SMALL)
  expect(footerOf(screen)).toContain('[Enter] play when ready')
  await screen.type('<enter>')
  draw()
  await screen.sees('step 1 of 5')
})

test('the progress bar ends with the lesson, and not with its last cell', async () => {
  const sections = [...'ABC'].map((name) => `## ${name}\n\n${text(18)}`)
  const screen = await inLesson(courseOf(GUESS, ...sections), SMALL)
  await screen.type('1')
  expect(screen.lines[1]).toMatch(/^━+●━*─{40,}$/)
  await screen.type('<end>')
  expect(screen.lines[1]).toMatch(/^━{70,}●━*$/)
})

test('no optional part of the course stands directly above the takeaways, under the heading of the exercise', () => {
  for (const lesson of readLessons().lessons) {
    const main = screenOrder(lesson, piecesOf(lesson)).filter(({ fold }) => fold === null)
    const takeaways = main.findIndex((piece) => piece.kind === 'prose' && piece.heading === 'Takeaways')
    expect(main[takeaways - 1]?.kind, lesson.id).not.toBe('fold')
  }
})
