/** Tests a challenge in the terminal: its card in the lesson, and its puzzle. */
// @module-tag full
import { expect, onTestFinished, test } from 'vitest'
import { readLessons } from '../../../cli/course/readLessons.ts'
import { challengeScreen } from '../../../cli/screens/lesson/challengeScreen.tsx'
import { LessonModel } from '../../../cli/screens/lesson/lessonModel.ts'
import { type ChallengeCell, cellsOf } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { hintsOf } from '../../../src/lessons/run/challengeHints.ts'
import { fakeCourse } from '../fakes.ts'
import { inLesson } from './inLesson.tsx'
import { Mounted } from './mounted.tsx'

const lessonWith = (hints = '', goal = 'Make the bank book one payment twice.') =>
  parseLesson(
    '01-first.md',
    `---
title: First
unit: Tools
---

\`\`\`challenge id=twice property=EffectOnce steps=4
${goal}
----
cluster deposit shop bank rule.isNew=always${hints}
request ann shop pay id=o1
\`\`\`

<!-- solution:
deliver pay
deliver add
fire shop retry
deliver add
-->
`,
  )

async function begun(course = fakeCourse([lessonWith()], [])) {
  const screen = await inLesson(course, { columns: 80, rows: 24 })
  await screen.type('<enter>')
  return screen
}

const flowed = (screen: Mounted): string => screen.text.replace(/\s+/g, ' ')

test("in full screen, a remote plays the solution, and doesn't replace other moves", async () => {
  const screen = await begun()
  await screen.type('Z<pgdn> <right><left>')
  expect(screen.text).toContain('Esc leaves · 2 of 4 steps')
  await screen.type('<home>x<pgdn>')
  expect(screen.text).toContain('These moves differ from the solution')
  await screen.type('<home><pgdn><pgdn><pgdn><pgdn><esc>')
  expect(screen.text).toMatch(/4 of 4 steps.*solution was shown.*\[Enter\] continue/s)
})

test('is solved with the arrows and Enter, without a command on the screen', { tags: 'sample' }, async () => {
  const course = fakeCourse([lessonWith()], [])
  const screen = await begun(course)
  expect(screen.text).toContain('0 of 4 steps')
  expect(screen.text).not.toMatch(/\bpar\b/i)
  await screen.type('<enter>')
  expect(screen.text).toMatch(
    /╭─ shop .*╭─ bank .*○ retry o1.*●━+ add o1 ▶│.*Deliver “add o1” from shop to bank/s,
  )
  expect(screen.text).not.toMatch(/EffectOnce|rule\.|cluster/)
  await screen.type('<up><enter><enter><enter>')
  expect(flowed(screen)).toContain('o1 at bank took effect twice. ✓ Solved in 4 steps, which makes par. 1. ')
  expect(course.progress.lessons['first']!.finished).toBe(true)
  await screen.type('y')
  expect(screen.text).toContain('replays your run')
  await screen.type('<enter>')
  expect(screen.text).toMatch(/✓ Challenge +Solved in 4 steps/)
})

test('loses a message, undoes a move, and keeps the moves for the next visit', {
  tags: 'sample',
}, async () => {
  const screen = await begun()
  await screen.type('x')
  expect(screen.text).toContain('The network loses “pay o1”')
  expect(screen.text).toContain('Nothing more can happen')
  await screen.type('<enter>u<enter><esc>')
  expect(screen.text).toMatch(/Challenge +1 of 4 steps/)
  await screen.type('<enter>')
  expect(screen.text).toContain('shop receives “pay o1” from ann')
  await screen.type('<home>')
  expect(screen.text).toContain('0 of 4 steps')
})

test('← undoes and → redoes, and without a step left, the footer says how to start over', async () => {
  const screen = await begun()
  await screen.type('<enter><enter><left><left><right>')
  expect(screen.text).toMatch(/1 of 4 steps.*shop receives “pay o1”/s)
  await screen.type('<right><right>')
  expect(screen.text).toMatch(/2 of 4 steps.*nothing to redo/s)
  await screen.type('<home><enter><up><enter><up><enter><enter>')
  expect(screen.text).toMatch(/at the limit, but can go on.*\[Enter\].*← undo +Home start over/s)
  await screen.type('x')
  expect(screen.text).toMatch(/5 of 4 steps.*over the limit, but can go on.*\[Enter\]/s)
})

test("a crash slides through a handler's effects, which show the written values", async () => {
  const screen = await builtIn('tcc')
  await screen.type('<tab><tab><tab>')
  expect(screen.text).toContain('from tm to bank ── in the menu: Crash bank partway')
  await screen.type('?<enter><down>')
  expect(screen.text).toMatch(
    /✓ writes .*tried.*spent 30.*\n.*✓ syncs.*\n.*✗ the power fails here.*\n │ {3}writes .*confirmed[\s\S]*Left on its disk: .*tried/,
  )
  await screen.type('<enter>')
  expect(screen.text).toMatch(/1 step\b.*✗ down.*\[Enter\] restart/s)
  await screen.type('3')
  expect(screen.text).toMatch(/ {2}2 steps.*bank restarts/s)
})

function builtIn(id: string): Promise<Mounted> {
  const lesson = readLessons().lessons.find((one) => one.id === id)!
  const model = new LessonModel(lesson, fakeCourse([lesson], []))
  onTestFinished(() => model.close())
  const cell = cellsOf(lesson).find((one) => one.kind === 'challenge')!
  return Mounted.open(challengeScreen(model, cell, false))
}

test("a built-in challenge takes a solution of any length, and uses its figure's names", async () => {
  const screen = await builtIn('first-faults')
  expect(screen.text).toMatch(/ {2}0 steps.*total charged +0/s)
  await screen.type(':')
  await screen.paste('deliver pay\ndeliver add\ndrop added\nfire shop retry\ndeliver add\n')
  expect(screen.text).toMatch(/Solved in 5 steps\. Can you do it in 4\?.*Par is the length/s)
})

test('a tile shows what a node has only in memory, and a crash says that it is lost', async () => {
  const screen = await builtIn('outbox')
  await screen.type(
    ':deliver pay<enter>fire orders relay<enter>deliver publish<enter>deliver event<enter><esc>',
  )
  expect(screen.text).toMatch(/in memory +t1/)
  await screen.type(':crash stock<enter><esc>')
  expect(screen.text).toContain('stock crashes and forgets “t1”, which it had only in memory.')
  await screen.type(':restart stock<enter><esc>')
  expect(screen.text).toContain('reports “applied t1” from its disk')
  expect(screen.text).not.toMatch(/in memory +t1/)
})

test('Tab visits one move of each node, and the footer and the cards name the keys', async () => {
  const screen = await builtIn('kafka')
  const visited = async (key: string): Promise<Set<string>> => {
    const captions = new Set<string>()
    for (let i = 0; i < 12; i++) {
      await screen.type(key)
      captions.add(screen.lines.at(-2)!)
    }
    return captions
  }
  const [stops, all] = [await visited('<tab>'), await visited('<down>')]
  expect(stops.size).toBeLessThan(all.size)
  expect([...stops].join()).toContain('Fire')
  expect([...stops].join()).not.toContain("can't")
  expect(screen.lines.at(-1)).toMatch(/↑↓ select.* 1-\d crash/)
  expect(screen.text).toContain('[3] crash')
  await screen.type('3')
  expect(screen.text).toContain('[3] restart')
  expect(screen.lines.at(-1)).toContain(' 3 restart')
})

test('a request is on offer until it has been sent', async () => {
  const screen = await builtIn('leases')
  await screen.type('<down><enter>')
  expect(screen.text).toContain('  1 step')
  expect(screen.text).not.toContain("Send Bob's request")
  await screen.type('<left>')
  expect(screen.text).toContain("Send Bob's request")
})

test('the first frame after a solved challenge is up to date', async () => {
  const screen = await begun()
  await screen.type('<enter><up><enter><enter><enter>')
  const frames: string[] = []
  screen.onFrame = () => frames.push(screen.text)
  await screen.type('<enter>')
  expect(frames[0]).toMatch(/✓ Challenge +Solved in 4 steps/)
})

test('a closed screen stays, without its keys, until the next one has loaded', async () => {
  const screen = await begun()
  screen.stack.back()
  screen.stack.browse(new Promise(() => {}))
  await screen.sees('Loading…')
  expect(screen.text).toContain('0 of 4 steps')
  expect(screen.text).not.toContain('[Enter]')
})

test('moves survive a rewording of the challenge, and later ones are saved', async () => {
  const course = fakeCourse([lessonWith()], [])
  for (const [steps, lesson] of [
    lessonWith(),
    lessonWith('', 'Twice.'),
    lessonWith('', 'Twice.'),
  ].entries()) {
    const model = new LessonModel(lesson, course)
    const screen = await Mounted.open(challengeScreen(model, cellsOf(lesson)[0] as ChallengeCell, false))
    expect(screen.text).toContain(`${steps} of 4 steps`)
    await screen.type('<enter>')
    model.close()
  }
})

test('counts the steps of typed commands up to the first violation', async () => {
  const screen = await begun()
  await screen.type(':')
  await screen.paste('deliver pay\ndup add\ndup add\ndeliver all\n')
  expect(screen.text).toContain('takes too many steps')
  await screen.paste('reset\ndeliver pay\ncrash bnak\n')
  expect(screen.text).toMatch(/1 of 4 steps[\s\S]*crash bnak *\n +\^/)
  await screen.paste('cluster raft-election\n')
  expect(screen.text).toContain("This isn't the challenge's cluster")
  await screen.paste('reset\ndeliver pay\ndup add bank\ndeliver all\n')
  expect(screen.text).toContain('Solved in 4 steps')
})

test('derives progressive hints from the solution, and keeps the latest one visible', async () => {
  const course = fakeCourse([lessonWith()], [])
  const screen = await begun(course)
  await screen.type('h')
  expect(screen.text).toMatch(/Hint 1 of 3\. One solution uses .?deliver.? 3 times and .?fire.? once/)
  await screen.type('h<enter>')
  expect(screen.text).toMatch(/Hint 2 of 3\..*fire shop retry/)
  expect(course.progress.lessons['first']!.finished).toBe(false)
})

test("the author's hints replace the derived ones, and don't outdate a saved attempt", async () => {
  const lesson = lessonWith('\nhint: What if no\n  reply arrives?\nhint: Think of the timer.')
  expect(cellsOf(lesson)[0]).toMatchObject({
    source: cellsOf(lessonWith())[0]!.source,
    commands: [{ line: 9 }, { line: 13 }],
  })
  const screen = await begun(fakeCourse([lesson], []))
  expect(screen.text).not.toContain('reply arrives')
  await screen.type(':hint<enter>')
  expect(screen.text).toContain('Hint 1 of 2. What if no reply arrives?')
})

test('viewing the solution finishes the lesson without crediting the violation', async () => {
  const course = fakeCourse([lessonWith()], [])
  const screen = await begun(course)
  await screen.type('<enter>S')
  expect(screen.text).toContain('3. shop fires its “retry” timer')
  expect(course.progress.lessons['first']).toMatchObject({ finished: true, revealed: ['twice'] })
  expect(screen.text).not.toContain('Solved')
  await screen.type('<left><right>')
  expect(screen.text).toContain('The solution was shown')
  await screen.type('<esc>')
  expect(screen.text).toMatch(/Challenge +Solution shown/)
  await screen.type('<end>')
  expect(screen.text).toContain('First is done.')
})

test('a search for "challenge" finds the card', async () => {
  const screen = await inLesson(fakeCourse([lessonWith()], []))
  await screen.type('/challenge<enter>')
  expect(screen.text).toMatch(/›.*Challenge/)
})

test('only the footer says what Enter does, because the card may not be the current cell', async () => {
  const screen = await inLesson(fakeCourse([lessonWith()], []))
  expect(screen.lines.at(-1)).toContain('begin')
  await screen.type('n')
  expect(screen.text).toContain('│ Challenge')
  expect(screen.lines.filter((line) => /^│.*Enter/.test(line))).toEqual([])
})

test('every built-in challenge has several distinct hints', () => {
  const challenges = readLessons()
    .lessons.flatMap(cellsOf)
    .filter((cell) => cell.kind === 'challenge')
  expect(challenges).not.toEqual([])
  expect(challenges.filter((cell) => new Set(hintsOf(cell)).size < 2)).toEqual([])
})

test('help lists only the moves, and "help all" lists every command', async () => {
  const screen = await begun()
  await screen.type(':help<enter>')
  expect(screen.text).toMatch(/deliver 1, fire 2[\s\S]*help all/)
  expect(screen.text).not.toContain('concurrency')
  await screen.type('<esc>help all<enter>')
  expect(screen.text).toMatch(/Lists the commands, or explains one|Starts a cluster|protocols/)
})

test('the digit of a paused node resumes it, although the puzzle also allows a crash', async () => {
  const source = `---
title: First
unit: Tools
---

\`\`\`challenge id=twice property=EffectOnce steps=7
Make the bank book one payment twice.
----
cluster deposit shop bank rule.isNew=always
request ann shop pay id=o1
pause bank
\`\`\`

<!-- solution:
resume bank
crash bank
restart bank
deliver pay
deliver add
fire shop retry
deliver add
-->
`
  const screen = await begun(fakeCourse([parseLesson('01-first.md', source)], []))
  await screen.type('<enter>2')
  expect(flowed(screen)).toContain('bank resumes')
})

test('a tile keeps the name of a value that a figure labels by where it is stored, and the hint stays in the footer', async () => {
  const screen = await builtIn('two-phase-commit')
  await screen.type('<enter>')
  expect(screen.text).toMatch(/t1 +collecting/)
  expect(flowed(screen)).toContain('sets t1 to “collecting”')
  expect(screen.lines.at(-1)).toMatch(/← undo +h hint/)
})
