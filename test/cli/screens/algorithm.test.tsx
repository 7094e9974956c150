/** Tests algorithm cards in the terminal: on the page, in figures, on slides, in exercises and as text. */

import { describe, expect, test } from 'vitest'
import { newLessonRun } from '../../../cli/course/kernels/newSession.ts'
import { readLessons } from '../../../cli/course/readLessons.ts'
import { describeFigure } from '../../../cli/lines/figure/describeFigure.ts'
import { panelAsWritten } from '../../../cli/lines/figure/figureLines.ts'
import { figureScreenLines } from '../../../cli/lines/figure/figureScreenLines.ts'
import type { Size } from '../../../cli/lines/frame.ts'
import { AnswerChecks } from '../../../cli/screens/answerChecks.ts'
import { Exercise } from '../../../cli/screens/Exercise.tsx'
import { Presentation } from '../../../cli/screens/Presentation.tsx'
import { PresentationModel } from '../../../cli/screens/presentationModel.ts'
import { asciiText } from '../../../cli/terminal/theme.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { lineWidth } from '../../../src/core/draw/wrap.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { ALGORITHM_LESSON, FOLDED_LESSON, LOCKED_LESSON } from '../../teaching/algorithmLesson.ts'
import { EXERCISE, fakeCourse } from '../fakes.ts'
import { lessonAloud, linearLesson } from '../printedLesson.ts'
import { inLesson } from './inLesson.tsx'
import { Mounted } from './mounted.tsx'

const LESSON = parseLesson('09-two-phase-commit.md', ALGORITHM_LESSON)

async function atCard(size: Size, course = fakeCourse([LESSON], [])): Promise<Mounted> {
  const screen = await inLesson(course, size)
  await screen.stack.open({ kind: 'lesson', id: LESSON.id, section: 'The algorithm' })
  await screen.sees(/\[Enter\] (?:read on|play)|x break line/)
  // A small screen leaves the card for the page after its heading.
  if (!screen.text.includes('┃')) await screen.type('<enter>')
  return screen
}

/** Breaks the card's line, which opens its figure. */
async function inFigure(size: Size): Promise<Mounted> {
  const screen = await atCard(size)
  await screen.type('x')
  await screen.sees('step 0 of 3')
  await screen.type('<enter><enter>')
  return screen
}

function litNumbers({ text }: Mounted): number[] {
  return [...text.matchAll(/▌ ?(\d+)/g)].map(([, number]) => Number(number))
}

describe('a figure', { tags: 'full' }, () => {
  test('at 80x24 names the line that it breaks, and once that is restored, shows the lit lines that fit', async () => {
    const screen = await inFigure({ columns: 80, rows: 24 })
    expect(screen.text).toMatch(/\n Durable votes \(line 6\): off.*x restore line 6/s)
    expect(litNumbers(screen)).toEqual([])
    await screen.type('c<enter>')
    expect(screen.text).toMatch(/6 +fsync before voting +\[off\]\n ▌ +✗ skip the disk/)
    await screen.type('cx')
    await screen.sees(/Durable votes \(line 6\): on.*x break line 6/s)
    const row = screen.lines.findIndex((line) => line.startsWith(' Both'))
    await screen.type('<right>')
    expect(screen.lines[row]).toContain('tm decides')
    await screen.resize(80, 32)
    expect(litNumbers(screen)).toEqual([8, 9, 10])
    await screen.type('a')
    expect(screen.text).toMatch(/on BEGIN.*▌ 8 Coordinator, on the last vote +tm/s)
  })

  test('at 140x45 has the whole card beside it', async () => {
    const screen = await inFigure({ columns: 140, rows: 45 })
    expect(litNumbers(screen)).toEqual([3, 5, 6, 7])
    expect(screen.text).toMatch(/1\. The client asks.*2\. Both.*3\. tm decides/s)
    expect(screen.text).toMatch(/│ +phase +how far.*on PREPARE +rm1 rm2.*│ +12 +ask the coordinator again/s)
  })

  test('opens a card that is too tall at its lit lines', async () => {
    const screen = await inFigure({ columns: 80, rows: 24 })
    await screen.type('<right>')
    await screen.resize(80, 12)
    await screen.type('a')
    expect(litNumbers(screen)).toEqual([8, 9, 10])
  })

  test('names its line on a slide too', async () => {
    const model = new PresentationModel(fakeCourse([LESSON], []).kernel(LESSON))
    const screen = await Mounted.open(<Presentation model={model} saveStory={() => []} />)
    await screen.type('<end><enter>')
    await screen.sees('Durable votes (line 6): off')
  })
})

test('x breaks the selected line once its prediction is answered, and Esc returns to that line, now ticked', {
  tags: 'full',
}, async () => {
  const course = fakeCourse([parseLesson(LESSON.file, LOCKED_LESSON)], [])
  const screen = await atCard({ columns: 80, rows: 70 }, course)
  expect(screen.text).toMatch(/▶ +6 +fsync.*x break line 6/s)
  await screen.type('<down>x')
  await screen.sees('answers a later question')
  expect(screen.text).toMatch(/▶ +12 .*predict first/)
  await screen.type('<end>1')
  await screen.sees(/▶ +12 .*break it/)
  const card = screen.text.replace(/ +break it/g, '')
  await screen.type('x')
  await screen.sees(/Giving up/)
  expect(screen.text).not.toContain('Violated')
  await screen.type('<end>')
  await screen.sees('Violated')
  await screen.type('<esc>')
  expect(screen.text).toMatch(/voting +break it.*▶ +12 [^\n]*✓ break it/s)
  expect(screen.text.replace(/[ ✓]+break it/g, '')).toBe(card)
  expect(course.progress.lessons[LESSON.id]!.done).not.toContain('gives-up')
})

test('a tall card is paged between its blocks, under its title, and no line is skipped', {
  tags: 'full',
}, async () => {
  const screen = await atCard({ columns: 70, rows: 16 })
  const pages = [screen.text]
  while (pages.length < 6 && !screen.text.includes('Left out')) {
    await screen.type('<enter>')
    pages.push(screen.text)
  }
  expect(pages[0]).toContain('the card continues')
  expect(pages[1]).toMatch(/^.*· Voting <b>twice.*\n.*\n┃ +\d+ [A-Z]/)
  for (let line = 1; line <= 12; line++) expect(pages.join('\n')).toMatch(new RegExp(`[┃▶] +${line} `))
})

test("an exercise's task leads to its lesson's card", async () => {
  const course = fakeCourse([LESSON])
  const checks = new AnswerChecks(course.openExercise(EXERCISE), course)
  const screen = await Mounted.open(
    <Exercise checks={checks} course={course} problem={null} walk={() => {}} watchLive={() => {}} />,
  )
  await screen.type('?/algorithm<enter>')
  expect(screen.text).toMatch(/2 +send PREPARE to \*every\* participant/)
})

describe('as text', () => {
  const notebook = newLessonRun(LESSON)
  notebook.runAll()
  const partsOf = (render: typeof linearLesson): string[] =>
    render(notebook, 80)
      .map(lineText)
      .join('\n')
      .split(/The algorithm|The promise/)

  test('the card is printed once, and a figure quotes only its broken line', () => {
    const [early, card, figure] = partsOf(linearLesson)
    expect(card).toMatch(
      /6 +fsync before voting +break it: Figure 9\.2.*Assumes: honest nodes\..*Left out: recovery\./s,
    )
    expect(figure).toMatch(/Switched off: “fsync before voting”\. Instead: skip the disk\..*2\. Both/s)
    expect(figure).not.toMatch(/lines? \d|repeat its vote|announce it/)
    expect(asciiText(card! + figure!)).toMatch(/^[\n -~]+$/)
    // The card would give away the prediction between this figure and the card.
    expect(early).not.toMatch(/lines? \d|on BEGIN/)
  })

  test('a screen reader gets the lines as sentences', () => {
    const [, card, figure] = partsOf(lessonAloud)
    expect(card).toContain('Line 6: fsync before voting. Figure 9.2 breaks this line.')
    expect(figure).toMatch(/Switched off: .fsync before voting.\. Instead: skip the disk\./)
    expect(figure).not.toMatch(/lines? \d/i)
  })

  test("a link follows its line's last word", () => {
    expect(linearLesson(notebook, 44).map(lineText).join('\n')).toMatch(/fsync before\n│ +voting +break it/)
  })

  test('a line that its rule keeps from running says so, and a setup has no backticks', () => {
    const source = ALGORITHM_LESSON.replace(
      'ask the coordinator again ',
      'abort | write phase, rule.inDoubt\n  ask again',
    ).replace(
      /# Controls:[^`]*/,
      '# Controls: rule.inDoubt=correct|abort\n# Setup: `t1` begins.\ncluster two-phase-commit tm rm1 rm2\nrequest client tm begin\ndeliver begin\ndeliver prepare rm1\n\n#: A timeout.\nfire rm1 inquire\n',
    )
    const waiting = newLessonRun(parseLesson('09-two-phase-commit.md', source))
    waiting.runAll()
    const { cell, figure: run } = waiting.cells.find(({ cell }) => cell.source.includes('fire rm1'))!
    const figure = describeFigure(waiting.lesson, cell)!
    const { lines } = figureScreenLines(
      figure,
      { run, index: run.rest, panel: panelAsWritten(figure) },
      80,
      60,
    )
    expect(lines.map(lineText).join('\n')).toMatch(/╎12 +abort \(not run\s+here\).*▌13/s)
    expect(linearLesson(waiting, 80).map(lineText).join('\n')).toContain('t1 begins')
  })

  test.each([30, 44, 120])('no word is lost at %i columns', (width) => {
    const lines = linearLesson(notebook, width)
    const text = lines
      .map(lineText)
      .join('\n')
      .split(/The algorithm|The promise/)[1]!
    expect(Math.max(...lines.map(lineWidth))).toBeLessThanOrEqual(width)
    for (const word of ['fsync', 'voting', 'again', '9.2']) expect(text).toContain(word)
  })
})

test("PBFT's quorums fit 80x24 with their switch and the damage", {
  tags: 'full',
}, () => {
  const lesson = readLessons().lessons.find(({ id }) => id === 'pbft')!
  const cell = cellsOf(lesson).find(({ source }) => source.includes('rule.quorum=two-f-plus-one'))!
  const figure = describeFigure(lesson, cell)!
  const run = newLessonRun(lesson).run(cell.id).figure!
  const { lines } = figureScreenLines(figure, { run, index: run.rest, panel: panelAsWritten(figure) }, 78, 20)
  expect(lines.slice(0, 20).map(lineText).join('\n')).toMatch(/quorum.*✗ Correct replicas disagree/s)
})

describe('a card with parts', { tags: 'full' }, () => {
  const folded = parseLesson('09-two-phase-commit.md', FOLDED_LESSON)
  const atCore = () => atCard({ columns: 80, rows: 24 }, fakeCourse([folded], []))

  test('starts as its core, and opens and closes one part with its definitions', async () => {
    const screen = await atCore()
    expect(screen.text).toMatch(/▸ 1–7 +Vote +Each participant.*\n.*▸ 8–12 +Decide +One write/)
    expect(screen.text).not.toMatch(/phase|fsync|commit or abort/)
    await screen.type('<down><down><right>')
    expect(screen.text).toMatch(/▶ ▾ 8–12.*commit or abort.* 9 +write the decision.*→ close this part/s)
    await screen.type('<right>')
    expect(screen.text).toMatch(/▸ 1–7.*\n▶ ▸ 8–12/)
    expect(screen.text).not.toContain('write the decision')
  })

  test('breaks a line of an open part', async () => {
    const screen = await atCore()
    await screen.type('<down><right><down>')
    expect(screen.text).toContain('x break line 6')
    await screen.type('x')
    await screen.sees('step 0 of 3')
  })

  test('opens for a search, and stays open after it', async () => {
    const screen = await atCore()
    await screen.type('/announce it<enter>')
    await screen.sees(/›.*10 +announce it/)
    await screen.type('<esc>')
    await screen.sees(/┃ +10 +announce it/)
  })

  test.each([linearLesson, lessonAloud])('is printed as its core, and then in full (%#)', (print) => {
    const text = print(newLessonRun(folded), 80).map(lineText).join('\n')
    expect(text).toMatch(
      /durable promise.*One write settles it.*how far.*vote Yes.*commit or abort.*announce it/s,
    )
    expect(text).toMatch(/Conventions: How to read an algorithm card.*lesson 01/)
    expect(text).toContain('[2] Read this first: A short paper')
  })
})
