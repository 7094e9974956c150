/** Tests figures in the terminal: on the page, played, with their controls changed, and taken over. */
// @module-tag full

import { afterEach, describe, expect, test, vi } from 'vitest'
import { newLessonRun } from '../../../cli/course/kernels/newSession.ts'
import { Presentation } from '../../../cli/screens/Presentation.tsx'
import { PresentationModel } from '../../../cli/screens/presentationModel.ts'
import { lineText } from '../../../src/core/base/views/view.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { type FakeCourse, fakeCourse } from '../fakes.ts'
import { lessonAloud, linearLesson } from '../printedLesson.ts'
import { inLesson } from './inLesson.tsx'
import { Mounted } from './mounted.tsx'

const SMALL = { columns: 80, rows: 24 }

function lessonWith(cell: string): Lesson {
  const fence = '```'
  return parseLesson(
    '09-votes.md',
    `---\ntitle: Votes\nunit: A\n---\n\n${fence}scenario id=it\n${cell}\n${fence}\n`,
  )
}

const VOTE = lessonWith(`# Figure: Which writes have to reach the disk first?
# Controls: rule.forceVote "fsync before voting", crashes=0|1 "Crashes"
cluster two-phase-commit tm rm1 rm2 open=t1 rule.forceVote=never
request client tm begin tx=t1
explore AC1 crashes=1`)

const NARRATED = lessonWith(`# Figure: The coordinator crashes.
cluster two-phase-commit tm rm1 rm2 open=t1
#: The client asks to commit.
request client tm begin tx=t1
deliver begin
#: Both participants prepare.
deliver prepare to rm1
deliver prepare to rm2
#: Nobody hears from the coordinator again.
crash tm
show timeline`)

const SILENT_START = `# Figure: A request arrives.
cluster two-phase-commit tm rm1 rm2 open=t1
#: The client asks to commit.
request client tm begin tx=t1
#: The coordinator never hears of it.
drop begin`

const QUORUMS = lessonWith(`# Figure: When does a read see a completed write?
# Controls: r=1..nodes "R", w=1..nodes "W"
cluster abd s1 s2 s3 r=1 w=1 rule.writeBack=never
client ann s1 put value=A then s3 get
explore Linearizable show=votes`)

/** Runs the cell, which leaves the focus on its figure. */
async function afterRun(course: FakeCourse, size = SMALL): Promise<Mounted> {
  const screen = await inLesson(course, size)
  await screen.type(screen.text.includes('┃') ? 'r' : 'nr')
  return screen
}

test.each(['FZ', 'Z'])(
  'after %s, a figure fills the screen, starts over and follows a remote',
  async (keys) => {
    const screen = await afterRun(fakeCourse([NARRATED], []))
    await screen.type(`${keys}<pgdn> <right><pgup>`)
    expect(screen.text).toMatch(/Both participants prepare.*Esc leaves/s)
    expect(screen.text).not.toContain('09 Votes')
    await screen.type('<esc>')
    expect(screen.text).toMatch(/09 Votes.*step 2 of 3/)
  },
)

test("in a presentation, a remote steps through a slide's figure", async () => {
  const model = new PresentationModel(fakeCourse([NARRATED], []).kernel(NARRATED))
  const screen = await Mounted.open(<Presentation model={model} saveStory={() => []} />)
  await screen.type('<pgdn><pgdn>')
  await screen.sees('The coordinator crashes.')
  await screen.type('<pgdn><pgdn><pgup>')
  expect(screen.text).toMatch(/The client asks to commit/)
})

/** Holds back the kernel's answers to changes of a control, until the test releases them one by one. */
function holdFigures(course: FakeCourse) {
  const kernel = course.kernel(course.lessons[0]!)
  const { ask } = kernel
  const held: (() => void)[] = []
  kernel.ask = (request, callbacks) => {
    if (request.kind !== 'figure') return ask(request, callbacks)
    held.push(() => ask(request, callbacks))
    callbacks.seen?.({ kind: 'explore', worlds: 1234, depth: 5 }, 100)
  }
  return { held, stop: vi.spyOn(kernel, 'stop') }
}

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllEnvs()
})

describe('on the page', () => {
  test('a figure that fits has its controls, picture, sentences and verdict without a run', async () => {
    const screen = await inLesson(fakeCourse([VOTE], []))
    await screen.sees(
      /Figure 9\.1 +Which writes.*\n. \[1\] fsync before voting: off {3}\[2\] Crashes: \( \) 0 {2}\(•\) 1/,
    )
    expect(screen.text).toMatch(
      /●──prepare.* 1\. .* 7\. .*✗ t1 was committed by one process and aborted by another\.\n.*Votes is done.*1-2 change {3}←→ step/s,
    )
    expect(screen.text).not.toMatch(/cluster two|Figure:|Controls:/)
  })

  test('e and a search show the commands', async () => {
    const screen = await afterRun(fakeCourse([VOTE], []))
    await screen.type('/crashes=1')
    expect(screen.text).toMatch(/match 1 of 1.*> explore AC1 crashes=1/s)
    await screen.type('<esc>e')
    expect(screen.text).toContain('request client tm begin tx=t1')
  })

  test('a cell from an earlier visit is recorded again, and can be played', async () => {
    const course = fakeCourse([NARRATED], [])
    ;(await afterRun(course)).close()
    const screen = await inLesson(course)
    expect(screen.text).toMatch(/The coordinator crashes\..*●──prepare.*Nobody hears.*←→ step/s)
    await screen.type('<left>')
    await screen.sees(/step 2 of 3.*Both participants prepare/s)
    await screen.type('<esc>')
    expect(screen.text).toMatch(/Nobody hears.*←→ step/s)
  })
})

describe('playing', () => {
  test('the arrows step, and the picture shows the run and the state up to that step', async () => {
    const screen = await afterRun(fakeCourse([NARRATED], []))
    await screen.type('<left>')
    expect(screen.text).toContain('step 2 of 3')
    await screen.type('<right>')
    expect(screen.text).toMatch(/■ t1: collecting.*✗ crash.*\n Nobody hears/s)
    const row = screen.lines.findIndex((line) => line.includes('Nobody hears'))
    await screen.type('<left><left>')
    expect(screen.lines[row]).toContain('The client asks to commit.')
    expect(screen.text).not.toMatch(/✗|prepared/)
    await screen.type('<right>')
    expect(screen.text).toMatch(/t1: prepared.*t1: prepared/s)
  })

  test('p plays from the start to the end, and Enter pauses', async () => {
    const screen = await afterRun(fakeCourse([NARRATED], []))
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    await screen.type('p')
    expect(screen.text).toMatch(/step 0 of 3.*p pause/s)
    await screen.type('p')
    await vi.advanceTimersByTimeAsync(10_000)
    await screen.type('p')
    expect(screen.text).toContain('step 0 of 3')
    for (const step of [1, 2, 3]) {
      await vi.advanceTimersToNextTimerAsync()
      await screen.sees(`step ${step} of 3`)
    }
    expect(screen.text).not.toContain('p pause')
  })

  test('→ opens a figure paused at its start, and Enter goes on with the lesson after the last step', async () => {
    const screen = await afterRun(fakeCourse([NARRATED], []))
    await screen.type('<right>')
    expect(screen.text).toMatch(/· Figure 9\.1 +step 0 of 3.*next step/s)
    await screen.type('<enter><enter><enter><enter>')
    expect(screen.text).toContain('Votes is done.')
  })

  test('Tab skips the rest of the figure', async () => {
    const screen = await afterRun(fakeCourse([VOTE], []))
    await screen.type('<right><tab>')
    expect(screen.text).toContain('Votes is done.')
  })

  test('the damage appears with the violation, and c has the property', async () => {
    const screen = await afterRun(fakeCourse([VOTE], []))
    await screen.type('<left>')
    expect(screen.text).not.toContain('✗ t1')
    await screen.type('<right>')
    expect(screen.text).toMatch(/✗ t1 was committed.*1-2 change {3}c details/s)
    expect(screen.text).not.toContain('everyone reaches')
    await screen.type('c<enter>')
    expect(screen.text).toContain('everyone reaches')
  })

  test('a tall terminal has the property under the damage', async () => {
    const screen = await afterRun(fakeCourse([VOTE], []), { columns: 80, rows: 34 })
    await screen.type('<left><right>')
    expect(screen.text).toMatch(/✗ t1 was committed.*\n +Violated in 7 steps: “everyone reaches/)
  })

  test('a short terminal counts the rows that it hides', async () => {
    const screen = await afterRun(fakeCourse([VOTE], []))
    await screen.type('<left><right>')
    await screen.resize(80, 18)
    expect(screen.text).toMatch(/⋮ omitted.*─ ⋮ \d+ hidden rows ─/s)
  })

  test("the first lesson's footer has no key for details or for playing", async () => {
    const screen = await afterRun(fakeCourse([{ ...VOTE, number: '01' }], []))
    await screen.type('<right>')
    expect(screen.lines.at(-1)).toMatch(/^ \[Enter\] next step +←→ step +1-2 change +Esc back +\? more/)
  })

  test('a step that draws nothing shares the label of the next row', async () => {
    const screen = await afterRun(fakeCourse([lessonWith(SILENT_START)], []))
    expect(screen.text).toMatch(/1–2 +●─+begin/)
  })

  test('the lanes move closer, so that a label has room beside the last one', async () => {
    const screen = await afterRun(fakeCourse([NARRATED], []))
    expect(screen.text).toMatch(/■ t1: prepared/)
    expect(screen.text).not.toMatch(/rm\d: t1/)
  })

  test(': opens the prompt, which says where it starts', async () => {
    const screen = await afterRun(fakeCourse([NARRATED], []))
    await screen.type('<right>:')
    expect(screen.text).toContain('You start where Figure 9.1 ends')
    await screen.type('<esc>')
    expect(screen.text).toContain('┃ Figure 9.1')
  })

  test('without motion, the play key takes one step', async () => {
    vi.stubEnv('SPLITBRAIN_MOTION', 'off')
    const screen = await afterRun(fakeCourse([NARRATED], []))
    await screen.type('pp')
    expect(screen.text).toMatch(/step 1 of 3.*next step/s)
  })
})

describe('controls', () => {
  test('x changes the verdict, its bound and the commands, but not the page', async () => {
    const screen = await afterRun(fakeCourse([VOTE], []))
    await screen.type('<left><right>x')
    expect(screen.text).toMatch(/step 2 of .*voting: on.*✓ Holds in all [\d,]+ states/s)
    expect(screen.text).not.toMatch(/allowing|AC1/)
    await screen.type('c')
    expect(screen.text).toMatch(/\(AC1\).*allowing\s+1\s+crash/s)
    await screen.type('cx2')
    expect(screen.text).toMatch(/voting: off.*Crashes: \(•\) 0 {2}\( \) 1.*✓ Holds in all/s)
    expect(screen.text).not.toContain('allowings+1s+crash')
    await screen.type('c<enter>')
    expect(screen.text).toContain('> explore AC1 crashes=0')
    await screen.type('<esc>')
    expect(screen.text).toMatch(/\[2\] Crashes: \( \) 0 {2}\(•\) 1.*✗ t1 was/s)
  })

  test("a control's digit changes it from the lesson's page", async () => {
    const screen = await afterRun(fakeCourse([VOTE], []))
    await screen.type('3')
    expect(screen.text).toContain('Nothing here has this number.')
    await screen.type('2')
    expect(screen.text).toMatch(/\[2\] Crashes: \(•\) 0 {2}\( \) 1.*✓ Holds in all/s)
  })

  test('a search shows its progress, leaves the keys working, and is stopped by Esc', async () => {
    const course = fakeCourse([VOTE], [])
    const { held, stop } = holdFigures(course)
    const screen = await afterRun(course)
    await screen.type('<left>x<left>')
    expect(screen.text).toMatch(/step 5 of 7.*voting: on.*exploring +1,234 states/s)
    expect(screen.text).not.toContain('violated')
    await screen.type('<esc>')
    expect(stop).toHaveBeenCalledOnce()
    held.shift()!()
    await screen.sees(/step 5 of 7.*voting: off/s)

    // The stopped search's result is discarded, and a complete one is kept.
    await screen.type('x')
    held.shift()!()
    await screen.sees('Holds in all')
    await screen.type('xx')
    expect(screen.text).toContain('Holds in all')
    expect(held).toEqual([])
  })

  test('two ranges are a grid that fills in as the verdicts arrive', async () => {
    const course = fakeCourse([QUORUMS], [])
    const { held } = holdFigures(course)
    const screen = await afterRun(course)
    await screen.type('<left>')
    expect(screen.text).toMatch(/R=1 \[✗\] +· +·/)
    while (held.length > 0) held.shift()!()
    await screen.sees(/R=1 \[✗\] +✗ +✓.*\n R=2 +✗ +✓ +✓.*\n R=3 +✓ +✓ +✓/)
  })

  test('taking over continues from the step and the setting, and Esc comes back', async () => {
    const screen = await afterRun(fakeCourse([VOTE], []))
    await screen.type('<left>x<home><right><right><right>w')
    expect(screen.text).toMatch(/step 4 of 4/)
    // A prepared participant survives a restart only with the changed rule.
    await screen.type('22')
    expect(screen.text).toMatch(/rm1 +prepared.*rm1 restarts/s)
    await screen.type('<esc>')
    expect(screen.text).toMatch(/step 3 of .*voting: on/s)
  })

  test('a presentation shows the figure, and Tab opens its steps and controls', async () => {
    const course = fakeCourse([VOTE], [])
    const model = new PresentationModel(course.kernel(VOTE))
    const screen = await Mounted.open(<Presentation model={model} saveStory={course.saveStory} />)
    await screen.type('<enter>')
    expect(screen.text).toContain('Figure 9.1  Which writes')
    await screen.type('<enter>')
    expect(screen.text).toMatch(/✗ t1 was.*Tab steps and controls/s)
    await screen.type('<tab><left>')
    expect(screen.text).toContain('step 6 of 7')
    await screen.type('x')
    expect(screen.text).toContain('Holds in all')
  })
})

describe('as text', () => {
  function textOf(render: typeof linearLesson, lesson: Lesson, showsCommands = false): string {
    const notebook = newLessonRun(lesson)
    notebook.runAll()
    return render(notebook, 80, undefined, showsCommands).map(lineText).join('\n')
  }

  test('plain text has the caption, the picture and the narration, but no commands', () => {
    const text = textOf(linearLesson, NARRATED)
    expect(text).toMatch(/Figure 9\.1.*The coordinator crashes\..*●──prepare.*3\. Nobody hears/s)
    expect(text).not.toContain('crash tm')
  })

  test('plain text and a screen reader name the property of a run that has no narration', () => {
    for (const render of [linearLesson, lessonAloud]) {
      const text = textOf(render, VOTE)
      expect(text).not.toContain('makes the difference')
      expect(text).toContain('(AC1)')
    }
  })

  test('--commands prints the commands and their output', () => {
    const text = textOf(linearLesson, NARRATED, true)
    expect(text).toMatch(/Figure 9\.1.*The coordinator crashes\..*> crash tm.*●──prepare.*3\. Nobody hears/s)
    expect(text).not.toContain('#')
  })

  test('a screen reader gets the caption, the verdict and each step as sentences', () => {
    const text = textOf(lessonAloud, VOTE)
    expect(text).toMatch(/Figure 9\.1\. Which writes.*Violated in 7 steps.*Step 7: rm\d restarts/s)
    expect(text).not.toMatch(/[#●│]/)
  })
})
