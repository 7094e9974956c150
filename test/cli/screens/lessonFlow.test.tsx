/** Tests the order in which a lesson shows its figures, answers, ending and optional parts. */
// @module-tag full

import { expect, test, vi } from 'vitest'
import { newLessonRun } from '../../../cli/course/kernels/newSession.ts'
import { printedPicture } from '../../../cli/lines/lesson/figureCell.ts'
import { printedPieces } from '../../../cli/lines/lesson/printedBlocks.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import { withLesson } from '../../../src/learner/workspace/progress.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { exportMarkdown, paintedMarkdown } from '../../../src/teaching/export/exportMarkdown.ts'
import { fakeCourse } from '../fakes.ts'
import { lessonAloud, linearLesson } from '../printedLesson.ts'
import { inLesson } from './inLesson.tsx'

const cell = (head: string, body: string): string => `\`\`\`${head}\n${body}\n\`\`\``
const fold = (...parts: string[]): string =>
  `<details><summary>Aside</summary>\n\n${parts.join('\n\n')}\n\n</details>`
const guess = (id: string): string =>
  cell(`predict id=${id}`, `Which ${id}?\n- [ ] No :: Wrong ${id}.\n- [x] Yes :: Right ${id}.`)
const lessonOf = (...parts: string[]) =>
  parseLesson(
    '09-flow.md',
    `---\ntitle: Flow\nunit: A\nexercises: [two-phase-commit]\nsources: [Gray 1978]\n---\n\n${parts.join('\n\n')}\n`,
  )

const FIGURE = cell(
  'scenario id=it',
  `# Figure: The coordinator crashes
cluster two-phase-commit tm rm1 rm2 open=t1
#: The client asks.
request client tm begin tx=t1
deliver begin
#: Both prepare.
deliver prepare to rm1
deliver prepare to rm2
#: Silence follows.
crash tm
check AC1`,
)

const ENDING = [
  '## Takeaways',
  'Remember this.',
  cell('question id=why', 'Why block?\n----\nFor safety.'),
  '## Problems',
  guess('problem'),
]

test('Enter plays a figure that is too tall from its first step, and then reads on', async () => {
  const course = fakeCourse([lessonOf(FIGURE, 'Afterward.')])
  const screen = await inLesson(course, { columns: 80, rows: 16 })
  await screen.sees('[Enter] play')
  expect(screen.text).not.toContain('Silence')
  expect(course.progress.lessons['flow']?.done ?? []).toEqual([])
  for (const text of ['The client asks.', 'Both prepare.', 'Silence follows.', 'Afterward.']) {
    await screen.type('<enter>')
    expect(screen.text).toContain(text)
    if (text !== 'Afterward.') expect(screen.text.includes('Holds')).toBe(text === 'Silence follows.')
  }
  expect(course.progress.lessons['flow'].finished).toBe(true)
})

test('a question in an open fold hides its figure, even above a cell that is done', async () => {
  const course = fakeCourse([lessonOf(fold(guess('inner'), FIGURE), guess('outer'))])
  const screen = await inLesson(course)
  await screen.type('1<shift-tab><right>')
  expect(screen.text).toContain('Which inner?')
  expect(screen.text).not.toContain('Figure')
  expect(course.progress.lessons['flow'].done).toEqual(['outer'])
  await screen.type('1')
  await screen.sees('3. Silence follows.')
})

test('a claim explains itself without running its proof', async () => {
  const lesson = lessonOf(
    cell('claim id=safe verdict=true holds=it:AC1 mutant=it:AC1', 'It is safe.\n----\nNobody decides alone.'),
    fold(FIGURE),
  )
  const course = fakeCourse([lesson])
  const ask = vi.spyOn(course.kernel(lesson), 'ask')
  const screen = await inLesson(course)
  await screen.type('1')
  expect(screen.text).toMatch(/Nobody decides alone.*▸ Exercise.*\[Enter\] open/s)
  expect(ask).not.toHaveBeenCalled()
})

test.each([
  [
    'everything',
    /Remember.*Which problem.*Flow is done.*Optional.*Interview questions \(1\).*Sources \(1\)/s,
  ],
  ['interview', /Remember.*Why block.*Which problem.*Flow is done.*Optional\s+Sources/s],
])('orders the end of a lesson for the path %s', async (path, order) => {
  const course = fakeCourse([lessonOf(...ENDING)])
  course.record((progress) => ({ ...progress, path }))
  const screen = await inLesson(course)
  await screen.type('1')
  expect(screen.text).toMatch(order)
})

test('a position that was saved at an interview question opens its fold', async () => {
  const course = fakeCourse([lessonOf(...ENDING)])
  course.record((p) => withLesson(p, 'flow', { at: { block: 'why', offset: 0, focus: 'why' } }))
  expect((await inLesson(course)).text).toMatch(/┃ +Why block/)
})

test('text has each answer below its figure, and the optional parts below its ending', () => {
  const lesson = lessonOf(guess('first'), FIGURE, 'Afterward.', fold('Inside.'), ...ENDING)
  const notebook = newLessonRun(lesson)
  notebook.runAll()
  for (const print of [linearLesson, lessonAloud]) {
    const textOn = (path?: string): string =>
      print(notebook, 80, printedPieces(lesson, path)).map(lineText).join('\n')
    expect(textOn()).toMatch(
      /Silence.*Right first.*Afterward.*Remember.*Right problem.*start the exercise.*Why block.*Optional: Aside.*Inside.*End of .Aside.*Gray/s,
    )
    expect(textOn().match(/Which first/g)).toHaveLength(1)
    expect(textOn('interview')).toMatch(/Why block.*start the exercise/s)
  }
  expect(exportMarkdown(notebook)).toMatch(/Remember.*Which problem.*start the exercise.*Why block.*Gray/s)
})

test('the frames of a printed figure share one legend', () => {
  const source =
    '# Figure: Logs\ncluster raft-log n1 n2 n3\n#: One.\nrun until elected\n#: Two.\ncrash leader\nshow log'
  const notebook = newLessonRun(lessonOf(cell('scenario', source)))
  notebook.runAll()
  const text = linearLesson(notebook, 80).map(lineText).join('\n')
  expect(text).toContain('After step 2')
  expect(text.match(/not known to be committed/g)).toHaveLength(1)
})

test('an answer in the crash course leads to a figure that the plan skips', async () => {
  const question = cell('question id=why see=it', 'Why block?\n----\nFor safety.')
  const lesson = lessonOf(guess('first'), FIGURE, '## Takeaways', question, '## Problems', guess('last'))
  const screen = await inLesson(fakeCourse([lesson]))
  await screen.stack.open({
    kind: 'lesson',
    id: 'flow',
    section: 'Takeaways',
    plan: { next: 'CAP', goOn() {} },
  })
  await screen.sees(/Why block.*Next in your plan +CAP/s)
  expect(screen.text).not.toMatch(/Figure|Problems/)
  await screen.type('<enter>s')
  await screen.sees(/┃ 3\. Silence follows/)
})

function ran(...parts: string[]) {
  const notebook = newLessonRun(lessonOf(...parts))
  notebook.runAll()
  return notebook
}

const DRAWING = cell(
  'lanes id=bars',
  '# Figure: Bars\n1. a: 1-9 x\n2. b: 10-18 y\n3. c: 4-12 z\n# Axis: 1 | 9 | 15',
)

test.each([
  ['a figure', [FIGURE], /Silence.*Right first/s],
  ['a lead-in', ['Look.', FIGURE], /Right first.*Look\./s],
  ['a heading', ['## Later', FIGURE], /Right first.*Later/s],
  ['a drawing', [DRAWING, 'Afterward.', FIGURE], /Bars.*Right first.*Afterward/s],
])('text answers a question that is followed by %s', (_, parts, order) => {
  for (const print of [linearLesson, lessonAloud])
    expect(
      print(ran(guess('first'), ...parts), 80)
        .map(lineText)
        .join('\n'),
    ).toMatch(order)
})

test('text never wraps the next command', () => {
  expect(linearLesson(ran('Text.'), 24).map(lineText)).toContain('splitbrain check two-phase-commit')
})

test('a listener hears a run and its verdict once, and numbered lanes in their order', () => {
  const figure = FIGURE.replace('Both prepare', 'Both `prepare`').replace('check', 'show spans\ncheck')
  const text = lessonAloud(ran(figure, DRAWING), 80).map(lineText).join('\n')
  expect(text).toMatch(/Step 2: Both prepare\.\nStep 3: Silence follows\.\nHolds[^\n]*\n\n/)
  expect(text).toContain('1. a. From 1 to 9: x.\n2. b. From 10 to 18: y.\n3. c. From 4 to 12: z.\n\n')
})

test('Markdown has the picture, steps and verdict, and then the commands in a fold', () => {
  expect(paintedMarkdown(ran(guess('first'), FIGURE), printedPicture)).toMatch(
    /Correct\. Right first.*coordinator crashes.*●──prepare.*3\. Silence follows\.\n\nHolds[^\n]*\n\n<details>.*> crash tm.*<\/details>/s,
  )
})

test.each([16, 17, 18, 19])('a heading stays with its text on %i rows', async (rows) => {
  const topics = [...'ABCDEFGH']
  const lesson = lessonOf(...topics.flatMap((one) => [`## Topic ${one}`, `Text ${one}.`]))
  const screen = await inLesson(fakeCourse([lesson]), { columns: 80, rows })
  const seen = new Set<string>()
  for (let page = 0; page < 8 && seen.size < topics.length; page++) {
    if (page > 0) await screen.type('<enter>')
    for (const [, one] of screen.text.matchAll(/^ Topic (\w)/gm)) {
      expect(screen.text).toContain(`Text ${one}.`)
      seen.add(one!)
    }
  }
  expect([...seen]).toEqual(topics)
})
