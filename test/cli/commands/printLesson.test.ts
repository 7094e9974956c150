/** Tests that `learn --plain` prints as it goes, runs only what it needs, and prints what a full run would. */
import { expect, test } from 'vitest'
import { print } from '../../../cli/commands/command.ts'
import { printLesson } from '../../../cli/commands/lesson/printLesson.ts'
import { runAllCells, SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { PLAIN } from '../../../cli/terminal/theme.ts'
import { cellsOf } from '../../../src/lessons/format/lesson.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'
import { joinSource, withoutEvidence } from '../../../src/lessons/format/structure/evidence.ts'
import { CellSchedule } from '../../../src/lessons/run/cellSchedule.ts'
import { lessonAloud, linearLesson } from '../printedLesson.ts'

const START = 'cluster two-phase-commit tm rm1 rm2\nrequest client tm begin tx=t1'
const scenario = (id: string, ...lines: string[]) => `\`\`\`scenario id=${id}\n${lines.join('\n')}\n\`\`\`\n`
const claim = (id: string, cell: string) =>
  `\`\`\`claim id=${id} verdict=true holds=${cell}:AC1 mutant=broken:AC1\nAll decide alike.\n\`\`\`\n`
const BROKEN = scenario('broken', 'cluster two-phase-commit tm rm1 rm2', 'check AC1')

function lessonOf(parts: string[], evidence: string[]) {
  const text = `---\ntitle: Printed\nunit: Tests\nminutes: 5\n---\nThe opening.\n\n${parts.join('\n')}`
  return parseLesson('09-printed.md', joinSource(text, ['# Further evidence\n', ...evidence].join('\n')))
}

const LESSON = lessonOf(
  [scenario('first', START), claim('A-1', 'cited'), scenario('second', 'step'), claim('A-2', 'cited')],
  [scenario('uncited', START, 'check AC1'), scenario('cited', START, 'check AC1'), BROKEN],
)

/** The evidence overwrites a saved run, which the lesson still loads below the claim. */
const SAVING = lessonOf(
  [scenario('first', START, 'save x'), claim('A-1', 'cited'), scenario('second', 'load x', 'show cluster')],
  [
    scenario('uncited', START, 'run', 'save x'),
    scenario('cited', 'cluster two-phase-commit tm rm1', 'load x', 'check AC1'),
    BROKEN,
  ],
)

function scheduleOf(lesson) {
  const printed = cellsOf(withoutEvidence(lesson))
  const schedule = new CellSchedule(lesson, printed, SESSION_INPUT.commands)
  return printed.map((cell) => schedule.takeFor(cell).join(' '))
}

const ioInto = (chunks: string[], aloud = false) => ({
  columns: 80,
  aloud,
  ascii: false,
  theme: PLAIN,
  out: (text: string) => void chunks.push(text),
  endWithOutput: () => {},
})

test('evidence runs once, when a claim first cites it, and never otherwise', () => {
  expect(scheduleOf(LESSON)).toEqual(['first', 'cited broken', 'second', ''])
})

test('no cell overtakes one that saves a run', () => {
  expect(scheduleOf(SAVING)).toEqual(['first', 'second uncited cited broken', ''])
})

test('the opening is printed before any cell has run', async () => {
  const chunks = []
  const printing = printLesson(ioInto(chunks), LESSON)
  const early = chunks.join('')
  await printing
  expect(early).toContain('The opening.')
  expect(early).not.toContain('rm1')
  expect(chunks.join('')).toContain('rm1')
})

async function expectSameAsFullRun(lesson) {
  const notebook = await runAllCells(lesson)
  for (const aloud of [false, true]) {
    const [streamed, whole] = [[], []]
    await printLesson(ioInto(streamed, aloud), lesson, undefined, true)
    print(ioInto(whole, aloud), (aloud ? lessonAloud : linearLesson)(notebook, 80, undefined, true))
    expect(streamed.join('')).toBe(whole.join(''))
  }
}

test('the text is that of a full run, also for a claim that fails', async () => {
  await expectSameAsFullRun(LESSON)
  await expectSameAsFullRun(SAVING)
})

test('so is that of a lesson with TypeScript, which runs on a kernel', { tags: 'full' }, () =>
  expectSameAsFullRun(
    lessonOf(
      [
        scenario('first', START),
        '```ts id=a\nconst n = 41\n```\n',
        claim('A-1', 'cited'),
        '```ts id=b\nn + 1\n```\n',
      ],
      [scenario('cited', START, 'check AC1'), BROKEN],
    ),
  ),
)
