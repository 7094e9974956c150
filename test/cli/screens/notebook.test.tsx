/** Tests running, editing, adding and removing cells, and restoring them on a later visit. */
// @module-tag full
import { expect, test, vi } from 'vitest'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { fakeCourse, LESSON } from '../fakes.ts'
import { inLesson } from './inLesson.tsx'
import type { Mounted } from './mounted.tsx'

/** Returns a new version of the lesson in which `from` is replaced by `to`. */
function changed(from: string, to: string) {
  const text = SOURCE.replace(from, to)
  expect(text).not.toBe(SOURCE)
  return { kind: 'lesson' as const, lesson: parseLesson(LESSON.file, text) }
}

const SOURCE = `---
title: Two-phase commit
unit: Atomic commit
minutes: 25
sources: []
---

Both or neither.

\`\`\`predict id=guess preview=no
What can a participant do?
- [ ] Commit :: No.
- [x] Wait :: Yes.
\`\`\`

\`\`\`scenario id=blocked
cluster two-phase-commit tm rm1 rm2
request client tm begin tx=t1
deliver all
\`\`\`

\`\`\`scenario id=next-run
crash tm
show state
\`\`\`

The end.
`
const small = () => fakeCourse([parseLesson(LESSON.file, SOURCE)])

test('outputs, answers and the prompt lines that succeeded are restored on the next visit', async () => {
  const course = small()
  const first = await inLesson(course)
  await first.type('2n<enter>:crash rm1<enter>crahs<enter><esc>n<enter>')
  await first.type('q')
  const again = await inLesson(course)
  await again.type('<home>')
  for (const part of ['◀ you', '> crash rm1', '• Figure 9.2']) expect(again.text).toContain(part)
  expect(again.text).not.toContain('crahs')
  expect(again.text).toMatch(/Figure 9.2.*rm1 +t1 +commit/s)
})

test('on a later visit, opening the prompt replays the saved lines to restore the state', async () => {
  const course = small()
  await (await inLesson(course)).type('n<enter>:crash rm1<enter><esc>q')
  const host = await inLesson(course)
  await host.type('<shift-tab><home>n:show state<enter>')
  const text = host.text
  expect(text.match(/> crash rm1/g)).toHaveLength(1)
  expect(text).toMatch(/rm1 .*down/)
})

test('r reruns a cell with its prompt lines, and the menu removes them after confirmation', async () => {
  const host = await inLesson(small())
  await host.type('n<enter>:crash rm1<enter><esc>r')
  expect(host.text).toContain('> crash rm1')
  await host.type('?/remove<enter>')
  expect(host.text).toContain('Remove the lines that you typed under this cell?')
  await host.type('y')
  expect(host.text).not.toContain('> crash rm1')
})

test('prompt lines skipped by stopping a rerun are kept and marked', async () => {
  const course = small()
  const waiting: (() => void)[] = []
  const kernelOf = course.kernel
  course.kernel = (lesson) => {
    const kernel = kernelOf(lesson)
    return {
      ...kernel,
      ask: (ask, asker) => void waiting.push(() => kernel.ask(ask, asker)),
      stop: () => waiting.length > 0,
    }
  }
  const answer = (n: number): void => {
    for (let i = 0; i < n; i++) waiting.shift()!()
  }
  const host = await inLesson(course)
  await host.type('n<enter>')
  answer(1)
  await host.type(':')
  for (const line of ['crash rm1', 'crash rm2', 'show state']) {
    await host.type(`${line}<enter>`)
    answer(1)
  }
  await host.type('<esc>r')
  answer(1)
  await host.sees('running 2 of 4: crash rm1')
  await host.type('<esc>')
  answer(1)
  await host.sees('Stopped.')
  expect(waiting).toEqual([])
  expect(host.text).toMatch(
    /> crash rm1[\s\S]*> crash rm2\n.*not run again[\s\S]*> show state\n.*not run again/,
  )
  // The kernel is not in the displayed state, so opening the prompt replays the cell first.
  await host.type(':')
  answer(4)
  await host.sees(/Figure 9.1 .* 4 ms/)
  expect(host.text).not.toContain('not run again')
})

test('u runs up to the current cell, a runs all cells, and both report that the output matches', async () => {
  const host = await inLesson(small())
  await host.type('nu')
  expect(host.text).toContain('Every cell matches the lesson.')
  expect(host.text).toContain('▷ Figure 9.2 · next-run')
  await host.type('a')
  expect(host.text).toContain('Every cell matches the lesson.')
  expect(host.text).toContain('• Figure 9.2 · next-run')
})

test('R restarts the kernel, reruns cells and prompt lines, and discards saved states', async () => {
  const host = await inLesson(small())
  await host.type('n<enter>:save here<enter>crash rm1<enter><esc>R')
  expect(host.text).toContain('Restarted: 1 cell ran again.')
  expect(host.text.match(/> crash rm1/g)).toHaveLength(1)
  expect(host.text).toContain('▷ Figure 9.2 · next-run')
  await host.type('?/remove<enter>yR:load here<enter>')
  expect(host.text).toMatch(/> load here\n.*\^/)
})

test('after running all cells, opening the prompt replays the lines under its cell', async () => {
  const host = await inLesson(small())
  await host.type('nn<enter>:crash rm1<enter><esc>a:show wire<enter>')
  expect(host.text.match(/> crash rm1/g)).toHaveLength(1)
  await host.type('restart rm1<enter>')
  expect(host.text).not.toMatch(/> restart rm1\n.*\^/)
})

test('an edited cell is marked as changed, and the menu reverts it after confirmation', async () => {
  const course = small()
  const host = await inLesson(course)
  await host.type('nne<ctrl-u>crahs rm1<ctrl-r><esc>')
  expect(host.text).toMatch(/✗ Figure 9.2 +changed by you · stopped/)
  expect(host.lines.at(-1)).toContain('e edit')
  await host.type('e<ctrl-u>crash rm1<esc>')
  expect(host.text).toMatch(/• Figure 9.2 +changed by you · ran/)
  expect(host.text).toContain('> crash rm1')
  await host.type('q')
  const again = await inLesson(course)
  await again.type('?/remove<enter>')
  expect(again.text).toContain('Restore the original cell and discard your edit?')
  await again.type('n')
  expect(again.text).toContain('> crash rm1')
  await again.type('?/remove<enter>y')
  expect(again.text).not.toContain('> crash rm1')
  expect(again.text).toMatch(/next-run +ran/)
})

test('an unfinished edit is saved however the screen is closed', async () => {
  for (const leave of [(screen: Mounted) => screen.type('<ctrl-c>'), (screen: Mounted) => screen.close()]) {
    const course = small()
    const host = await inLesson(course)
    await host.type('nne<ctrl-u>crash rm2')
    await leave(host)
    expect((await inLesson(course)).text).toContain('> crash rm2')
  }
})

test('o adds a cell below, an empty cell is discarded, and the menu removes an added cell', async () => {
  const course = small()
  const host = await inLesson(course)
  await host.type('no<esc>')
  expect(host.text).not.toContain('Your cell')
  await host.type('ocrash rm1<enter>show state<ctrl-r><esc>')
  expect(host.text).toMatch(/Your cell +ran/)
  // The new cell continues from the one above, which ran with it. Only that one counts toward progress.
  expect(course.progress.lessons[LESSON.id]?.done).toEqual(['blocked'])
  await host.type('<shift-tab>q')
  const again = await inLesson(course)
  expect(again.text).toMatch(/Figure 9.1[\s\S]*Your cell[\s\S]*next-run/)
  await again.type('n?/remove<enter>y')
  expect(again.text).not.toContain('Your cell')
})

test('v edits a cell in the external editor, and reports when it cannot', async () => {
  const course = small()
  const host = await inLesson(course)
  course.edited = (text) => ({ kind: 'text', text: `${text}\ncrash rm1` })
  await host.type('nnv')
  await host.sees(/Figure 9.2 +changed by you[\s\S]*> crash tm[\s\S]*> show state[\s\S]*> crash rm1/)
  course.edited = () => ({ kind: 'problem', says: '$EDITOR is not set.' })
  await host.type('v')
  await host.sees('$EDITOR is not set.')
  await host.type('<shift-tab><shift-tab>v')
  expect(host.text).toContain('There are no commands here.')
})

test('a changed lesson reloads at the same position and marks outdated results', async () => {
  const course = small()
  const host = await inLesson(course, { columns: 80, rows: 16 })
  await host.type('2n<enter>n<enter>')
  const top = () => host.text.split('\n')[2]
  const before = top()
  course.author(changed('Both or neither.', 'Both or neither.\n\nA line more.\n\nAnother one.'))
  expect(top()).toBe(before)
  course.author(changed('show state', 'show timeline'))
  await host.sees('[Enter] run ')
  await host.type('<enter>')
  expect(host.text).toMatch(/Figure 9.2.*\n[\s\S]*✗ crash/)
  course.author(changed('What can a participant do?', 'What is left to do?'))
  await host.type('<home><enter>')
  await host.sees('Your answer to an earlier version of this question: Wait')
})

test('a cell removed by the author moves to the end, and the menu discards it after confirmation', async () => {
  const course = small()
  const host = await inLesson(course)
  await host.type('nn<enter>')
  course.author(changed('```scenario id=next-run\ncrash tm\nshow state\n```\n', ''))
  await host.sees('▸ From an earlier version of this lesson (1)')
  await host.type('n<right>')
  expect(host.text).toMatch(/next-run[\s\S]*crash tm[\s\S]*tm .*down/)
  await host.type('?/remove<enter>y')
  expect(host.text).not.toContain('From an earlier version')
})

test('a parse error is shown with its line while the last valid version stays on screen', async () => {
  const course = small()
  const host = await inLesson(course)
  course.author({ kind: 'problem', says: '09-two-phase-commit.md:11: a prediction needs a right answer' })
  await host.type('n')
  await host.sees('✗ 09-two-phase-commit.md:11: a prediction needs a right answer. Showing')
  expect(host.text).toContain('Both or neither.')
  course.author({ kind: 'problem', says: '09-two-phase-commit.md:2: did you mean "title"?' })
  await host.sees('did you mean "title"? Showing')
  course.author(changed('Both or neither.', 'Both, or neither.'))
  await host.sees('Both, or neither.')
  expect(host.text).not.toContain('Showing')
})

test('a reload waits until the learner has finished editing', async () => {
  const course = small()
  const host = await inLesson(course)
  await host.type('nne<ctrl-u>crash rm1')
  course.author(changed('Both or neither.', 'Both, or neither.'))
  await host.sees('Both or neither.')
  await host.type('<esc>')
  expect(host.text).toContain('Both, or neither.')
  expect(host.text).toContain('> crash rm1')
})

test('o waits for the answer to a question, and a new cell that stays empty leaves the page where it was', async () => {
  const host = await inLesson(small())
  await host.type('o')
  expect(host.text).toContain('Answer the question first, or skip it with Tab')
  await host.type('no')
  expect(host.text).toContain('Esc finish')
  const long = SOURCE.replace('Both or neither.', 'Both or neither.\n\n'.repeat(20))
  const top = await inLesson(fakeCourse([parseLesson(LESSON.file, long)]), { columns: 80, rows: 24 })
  await top.type('nn<enter>')
  const before = top.text
  for (const keys of ['o<esc>', 'O<ctrl-r>', '#<esc>']) {
    await top.type(keys)
    expect(top.text).toBe(before)
  }
})

test("two sessions on the same lesson keep each other's results and edits", async () => {
  const [course, other] = [small(), small()]
  other.results = course.results
  const [a, b] = [await inLesson(course), await inLesson(other)]
  await a.type('2')
  await b.type('n<enter>')
  await a.type('nocrash rm1<esc>')
  await b.type('ocrash rm2<esc>')
  await a.type('q')
  await b.type('q')
  const { text } = await inLesson(course)
  expect(text).toContain('◀ you')
  expect(text).toContain('──prepare──')
  expect(text).toContain('> crash rm1')
  expect(text).toContain('> crash rm2')
})

/** Opens a lesson of these scenario cells, and runs them all. */
async function afterRunning(...cells: string[]) {
  const blocks = cells.map((cell, i) => `\`\`\`scenario id=c${i}\n${cell}\n\`\`\`\n`)
  const text = `${SOURCE.slice(0, SOURCE.indexOf('Both or'))}${blocks.join('\n')}`
  const course = fakeCourse([parseLesson(LESSON.file, text)])
  const screen = await inLesson(course)
  await screen.type('a<home>')
  return { course, screen }
}

const LOST_PAYMENT = `# Figure: A lost payment
cluster deposit shop bank rule.again=never
#: Ann pays.
request ann shop pay id=o1
deliver pay
#!: The request is lost.
drop add
#: Nothing is booked.
run 10s
check Booked`

test('a figure looks the same on the next visit, and is not marked as running', async () => {
  const { course, screen } = await afterRunning(LOST_PAYMENT, '#: The bank crashes.\ncrash bank')
  const figures = (text: string) => text.slice(text.indexOf('Figure 9.1'), text.lastIndexOf('[Enter]'))
  const before = figures(screen.text)
  expect(before).toMatch(/The request is lost\..*The bank crashes\./s)
  await screen.type('q')
  const again = await inLesson(course)
  await again.type('<home>')
  expect(figures(again.text)).toBe(before)
})

test('a figure that rests before its violation names the damage', async () => {
  const { screen } = await afterRunning(LOST_PAYMENT)
  expect(screen.text).toMatch(/✗ a client requested payment o1, but it is never booked/)
})

test('a figure that only draws a violation names its property', async () => {
  const { screen } = await afterRunning(`# Figure: A stale read
cluster replicated-register eu us
request ann eu put value=A
deliver put
deliver put_ok
request bob us get
deliver get
deliver get_ok
show spans`)
  expect(screen.text).toMatch(/\[!] violates Linearizable/)
})

test('a saved figure says that it is running until it is recorded, and leaving stops that', async () => {
  const { course, screen } = await afterRunning(LOST_PAYMENT)
  await screen.type('q')
  const { spareKernel } = course
  const close = vi.fn()
  course.spareKernel = (...args) => ({ ...spareKernel(...args), ask: () => {}, close })
  const again = await inLesson(course)
  await again.sees(/Figure 9.1 .*running/s)
  expect(again.text).not.toContain('Booked')
  await again.type('q')
  expect(close).toHaveBeenCalledOnce()
})

test('an open prediction shows the first frame of the figure that it hides, unless its author opts out', async () => {
  const course = () => fakeCourse([changed(' preview=no', '').lesson])
  const screen = await inLesson(course())
  await screen.sees(/What can a participant do\?.*Before the first step.*rm2.*\[1\]/s)
  expect(screen.text).not.toMatch(/Figure 9.1|t1 +commit/)
  for (const other of [await inLesson(small()), await inLesson(course(), { columns: 80, rows: 11 })]) {
    await other.type('n')
    expect(other.text).not.toContain('Before the first step')
  }
})

const PRESUMED_COMMIT = `# Figure: One yes vote says nothing about the others
# Controls: rule.unknown=commit|correct "Unknown transaction: commit|abort"
# Show: t1, status, send vote decision inquire
# Draw: lanes rm1 tm rm2
# Setup: tm has crashed before deciding.
cluster two-phase-commit tm rm1 rm2 open=t1 rule.unknown=commit
request client tm begin tx=t1
deliver begin
deliver prepare rm1
drop prepare rm2
deliver vote
crash tm

fire rm2 patience t1
restart tm
fire rm1 inquire t1
#!: tm has no record of t1 and commits it.
deliver inquire
deliver decision rm1
check AC1`

test('repairing a figure redraws it with its switch but without the old narration, which returns with the old commands', async () => {
  const { screen } = await afterRunning(PRESUMED_COMMIT, '#: Half is applied.\ncrash rm1')
  await screen.type('e')
  expect(screen.text).not.toMatch(/# (Figure|Controls|Show|Draw|Setup)|#!/)
  await screen.type('<ctrl-w><ctrl-r><esc>a<home>')
  expect(screen.text).toMatch(/\[1\] Unknown transaction.*\(•\) abort.*rm1 +tm +rm2.*✓ Holds/s)
  expect(screen.text).not.toMatch(/commits it|One yes vote|before deciding|Half is|c0/)
  await screen.type('erule.unknown=commit<esc>')
  expect(screen.text).toContain('and commits it.')
})

test('# adds a note anywhere, which is stored as the comments that earlier releases read', async () => {
  const course = small()
  const screen = await inLesson(course)
  await screen.type('#A **first** note<enter><enter>Figure: no<esc>q')
  expect(course.results(LESSON).read().scratch).toMatchObject([
    { language: 'scenario', text: '# A **first** note\n# \n# Figure: no' },
  ])
  const again = await inLesson(course)
  expect(again.text).toMatch(/Your note.*A first note.*Figure: no.*Both or neither/s)
  await again.type('e!<esc>')
  expect(again.text).toContain('Figure: no!')
  await again.type('dy')
  expect(again.text).not.toContain('Your note')
})
