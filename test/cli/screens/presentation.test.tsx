/** Tests slide navigation and block letters in presentation mode. */
// @module-tag full
import { describe, expect, test } from 'vitest'
import { newLessonRun } from '../../../cli/course/kernels/newSession.ts'
import { blockLetters } from '../../../cli/lines/lesson/blockLetters.ts'
import { Presentation } from '../../../cli/screens/Presentation.tsx'
import { PresentationModel } from '../../../cli/screens/presentationModel.ts'
import { loadCourse } from '../../../src/lessons/format/course/course.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { headingsOf } from '../../../src/lessons/format/structure/headings.ts'
import { fakeCourse, LESSON } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

const { saveStory } = fakeCourse()

async function open(): Promise<{ readonly screen: Mounted; readonly model: PresentationModel }> {
  const model = new PresentationModel(fakeCourse().kernel(LESSON))
  return { model, screen: await Mounted.open(<Presentation model={model} saveStory={saveStory} />) }
}

test('Enter shows the title, the opening, a heading, a question, its answer, and then a run', async () => {
  const { screen } = await open()
  expect(screen.text).toContain('▀▀█▀▀ █   █ ▄▀▀▄')
  expect(screen.text).toContain('1 of 10')
  await screen.type('<enter>')
  expect(screen.text).toContain('A transfer touches two banks.')
  await screen.type('<enter><enter>')
  expect(screen.text).toContain('The coordinator dies')
  expect(screen.text).toContain('[Enter] show the answer')
  expect(screen.text).not.toContain('Both outcomes are still possible')
  await screen.type('<enter>')
  expect(screen.text).toMatch(/✓ {2}Nothing but wait\n +Both outcomes are still possible/)
  expect(screen.text).toContain('The coordinator dies')
  await screen.type('<enter><enter><enter>')
  expect(screen.text).toContain('cluster two-phase-commit tm rm1 rm2')
  expect(screen.text).toContain('[Enter] run ')
  await screen.type('<enter>')
  await screen.sees(/Figure 9\.1.*●──/s)
  expect(screen.text).toContain('[Enter] next')
})

test('going back reverses each step, and Enter exits after the last slide', async () => {
  const { screen, model } = await open()
  await screen.type('<enter><enter><enter><enter><left>')
  expect(screen.text).toContain('[Enter] show the answer')
  await screen.type('<left><left><left><left>')
  expect(screen.text).toContain('This is the beginning.')
  await screen.type('r')
  expect(screen.text).toContain('Nothing runs here.')
  await screen.type('<end>')
  expect(screen.text).toContain(`${model.slides.length} of ${model.slides.length}`)
  expect(screen.text).toContain('[Enter] show a solution')
  await screen.type('<enter>')
  expect(screen.text).toMatch(/Leave a participant in doubt[\s\S]*One solution\s+deliver all/)
  expect(screen.text).toContain('[Enter] leave')
  await screen.type('<enter>')
  expect(screen.stack.exitCode).toBe(0)
})

test("Tab opens a challenge's puzzle", async () => {
  const { screen } = await open()
  await screen.type('<end><tab>')
  expect(screen.text).toMatch(/Challenge +0 of \d+ steps/)
})

test('the takeaways follow their heading, and other prose stays off the slides', async () => {
  const text =
    '## Setup\n\nAn opening.\n\nNarrated.\n\n## Takeaways\n\n- **Problem:** a lost reply.\n- **Fix:** retry.\n'
  const lesson = parseLesson('01-small.md', `---\ntitle: Small\nunit: Tools\nsources: []\n---\n\n${text}`)
  const screen = await Mounted.open(
    <Presentation model={new PresentationModel(fakeCourse().kernel(lesson))} saveStory={saveStory} />,
  )
  await screen.type('<enter><enter><enter><enter>')
  expect(screen.text).toMatch(/5 of 5.*Problem: a lost reply\..*Fix: retry\./s)
})

test('Enter scrolls through a tall slide before advancing', async () => {
  const commands = `cluster two-phase-commit tm rm1\n\n#: ${'It begins. '.repeat(40)}\nrequest client tm begin\ndeliver all`
  const source = `---\ntitle: Tall\nunit: A\n---\n\n~~~scenario\n${commands}\n~~~\n\n## After\n\nMore.\n`
  const lesson = parseLesson('01-tall.md', source.replaceAll('~', '`'))
  const model = new PresentationModel(fakeCourse([lesson], []).kernel(lesson))
  const screen = await Mounted.open(<Presentation model={model} saveStory={saveStory} />)
  await screen.resize(80, 10)
  await screen.type('<enter>')
  const [slide] = /\d of \d/.exec(screen.text)!
  if (screen.text.includes('[Enter] run')) await screen.type('<enter>')
  await screen.sees('[Enter] read on')
  await screen.type('<enter>')
  for (let i = 0; i < 5 && screen.text.includes('read on'); i++) await screen.type('<enter>')
  expect(screen.text).toContain(slide)
  expect(screen.text).toContain('[Enter] next')
})

describe('a history with 43 commands and a long timeline', () => {
  const steps = Array.from({ length: 20 }, (_, i) => `history ann write v${i}\nhistory ann ok\n`)
  const commands = `history\n${steps.join('')}history bob read ok v19\njudge Linearizable`
  const lesson = parseLesson(
    '01-long.md',
    `---\ntitle: Long\nunit: A\n---\n\n~~~scenario\n${commands}\n~~~\n`.replaceAll('~', '`'),
  )

  async function run(columns: number, rows: number): Promise<Mounted> {
    const model = new PresentationModel(fakeCourse([lesson], []).kernel(lesson))
    model.go(1)
    model.open()
    return Mounted.open(<Presentation model={model} saveStory={saveStory} />, { columns, rows })
  }

  test('counts the commands that it leaves out, and going back shows them', async () => {
    const screen = await run(80, 24)
    const hidden = Number(/… (\d+) more commands/.exec(screen.text)?.[1])
    const shown = screen.text.match(/history|judge/g)
    expect(hidden + shown!.length).toBe(43)
    await screen.type('<left>')
    expect(screen.text).toContain('[Enter] read on')
    await screen.type('<enter><enter>')
    expect(screen.text).toMatch(/judge Linearizable[\s\S]*\[Enter\] run /)
  })

  test.each([
    [80, 24],
    [140, 16],
  ])('shows every step under the node names and with the commands, at %i by %i', async (columns, rows) => {
    const screen = await run(columns, rows)
    const seen = new Set<string>()
    for (let page = 0; page < 10; page++) {
      expect(screen.text).toMatch(/history[\s\S]*judge Linearizable/)
      expect(screen.text).toMatch(/ann {2,}bob/)
      for (const [step] of screen.text.matchAll(/┌ write v\d+/g)) seen.add(step)
      if (!screen.text.includes('read on')) break
      await screen.type('<enter>')
    }
    expect(seen.size).toBe(20)
    expect(screen.text).toContain('held')
  })

  test('puts the commands to the left of the output on a wide terminal', async () => {
    const screen = await run(140, 50)
    expect(screen.text).toMatch(/history +│ +ann +bob/)
    expect(screen.text).not.toContain('more commands')
  })
})

test('the commands stay while a cell runs, and a stopped run says so', async () => {
  const kernel = fakeCourse().kernel(LESSON)
  kernel.ask = (_, { done }) => {
    kernel.stop = () => {
      done({ kind: 'ended', cause: 'stopped', says: 'Stopped.' })
      return true
    }
  }
  const screen = await Mounted.open(
    <Presentation model={new PresentationModel(kernel)} saveStory={saveStory} />,
  )
  await screen.type('<enter>'.repeat(8))
  expect(screen.text).toMatch(/deliver all[\s\S]*running/)
  await screen.type('q')
  expect(screen.text).toMatch(/deliver all[\s\S]*Stopped\./)
})

test('collapsed sections get no slides, and the notebook is unchanged', async () => {
  const { model } = await open()
  expect(model.slides.some((slide) => slide.kind === 'cell' && slide.cell.id === 'folded')).toBe(false)
  expect(newLessonRun(LESSON).cells.every(({ status }) => status === 'idle')).toBe(true)
})

describe('block letters', () => {
  test('use the large size if it fits, then the small size, and otherwise return null', () => {
    expect(blockLetters('Tic', 80, 20)).toEqual([
      '██████████  ██    ██████',
      '    ██      ██  ██',
      '    ██      ██  ██',
      '    ██      ██  ██',
      '    ██      ██    ██████',
    ])
    expect(blockLetters('Tic', 12, 20)).toEqual(['▀▀█▀▀ █ ▄▀▀▀', '  █   █ █', '  ▀   ▀  ▀▀▀'])
    expect(blockLetters('Tic', 11, 20)).toBeNull()
    expect(blockLetters('naïve', 80, 20)).toBeNull()
  })

  test('fit every heading of the course on an 80 by 24 terminal, unless it has a very long word', () => {
    const { lessons } = loadCourse('lessons')
    const headings = lessons.flatMap((lesson) => [lesson.title, ...headingsOf(lesson)])
    const ordinary = headings.filter((text) => !/[\w.]{15}/.test(text))
    expect(ordinary.filter((text) => blockLetters(text.replace(/[*`]/g, ''), 76, 20) === null)).toEqual([])
  })
})
