/** Tests that commands validate their arguments before starting work that can take minutes. */
// @module-tag full

import { expect, test, vi } from 'vitest'
import type { CliCommand, Io, Options } from '../../../cli/commands/command.ts'
import { check } from '../../../cli/commands/exercise/check.ts'
import { classProgress } from '../../../cli/commands/grade/class.ts'
import { worker } from '../../../cli/commands/grade/worker.ts'
import { cheatsheet } from '../../../cli/commands/lesson/cheatsheet.ts'
import { exportLesson } from '../../../cli/commands/lesson/export.ts'
import { review } from '../../../cli/commands/review/review.ts'
import { judge } from '../../../cli/commands/run/judge.ts'
import { fuzz } from '../../../cli/commands/run/search.ts'
import { simulate } from '../../../cli/commands/run/simulate.ts'
import { trace } from '../../../cli/commands/trace/trace.ts'
import { UsageProblem } from '../../../cli/errors.ts'

const WORK = vi.hoisted(() => (): never => {
  throw new Error('the work began')
})
vi.mock('../../../src/exercises/check/checker.ts', () => ({ checkExercise: WORK }))
vi.mock('../../../cli/course/kernels/newSession.ts', () => ({ runAllCells: WORK }))
vi.mock(import('../../../src/systems/maelstrom/foreignRun.ts'), async (original) => ({
  ...(await original()),
  foreignRun: WORK,
}))

const refuse = (): never => {
  throw new UsageProblem('refused')
}
const io = {
  get workspace(): never {
    return refuse()
  },
  requireWritable: refuse,
  readFile: () => ({ text: '' }),
  read: WORK,
} as Partial<Io> as Io

test.each<[string, CliCommand, readonly string[], Options]>([
  ['check rejects a missing workspace', check, ['vector-clock'], {}],
  ['check rejects a missing workspace even for another file', check, ['vector-clock', 'other.ts'], {}],
  ['export rejects an unwritable page', exportLesson, ['order'], { output: 'page.html' }],
  ['export rejects an unwritable folder for diagrams', exportLesson, ['order'], { to: 'svg' }],
  [
    'simulate rejects an unwritable log folder',
    simulate,
    [],
    { exec: 'node echo.js', workload: 'echo', keep: 'logs' },
  ],
])('%s', async (_, command, words, options) => {
  await expect(async () => command.run(io, words, options)).rejects.toThrow('refused')
})

test.each<[string, CliCommand, readonly string[], Options]>([
  ['.pptx', exportLesson, ['order'], { output: 'slides.pptx' }],
  ['.pdf', exportLesson, ['order'], { output: 'notes.PDF', to: 'md' }],
  ['.json', exportLesson, ['order'], { output: 'order.json' }],
  ['.png', exportLesson, ['order'], { output: 'order.png', to: 'svg' }],
  ['.csv', exportLesson, ['order'], { output: 'quiz.csv', to: 'moodle' }],
  ['.zip', exportLesson, [], { output: 'site.zip', all: true }],
  ['.md', exportLesson, [], { output: 'course.md', all: true }],
  ['.docx', cheatsheet, ['order'], { output: 'sheet.docx', to: 'html' }],
  ['.apkg', review, ['order'], { export: 'cards.apkg' }],
  ['.svg', trace, ['export', 'TOKEN'], { output: 'trace.svg' }],
  ['.xlsx', classProgress, ['class'], { output: 'report.xlsx' }],
])('an export refuses %s before it writes anything', async (extension, command, words, options) => {
  const run = async (): Promise<number> => command.run({ err: () => {} } as Partial<Io> as Io, words, options)
  await expect(run).rejects.toThrow(`has no ${extension} format`)
})

test('judge rejects --level for a non-transactional model before reading the history', async () => {
  const options = { model: 'kv', level: 'serializable' }
  await expect(async () => judge.run(io, ['-'], options)).rejects.toThrow('--level is for transactions')
})

test.each<[string, CliCommand, readonly string[], Options]>([
  ['worker needs a queue to take jobs from', worker, [], {}],
  ['--judges needs a whole number, not "0"', worker, [], { queue: 'redis://127.0.0.1', judges: '0' }],
  ['--workers runs threads', fuzz, ['raft-log'], { queue: 'redis://127.0.0.1', workers: '2' }],
  ['the queue needs the address of a Redis server', fuzz, ['raft-log'], { queue: '127.0.0.1' }],
])('fails before opening the queue: %s', async (says, command, words, options) => {
  await expect(async () => command.run(io, words, options)).rejects.toThrow(says)
})

test('judge shows a status message only in a terminal, and erases it afterward', () => {
  const errors: string[] = []
  const text = '{"process":0,"f":"read","value":null,"start":1,"end":2}'
  const terminal = (interactive: boolean) =>
    ({
      ...{ interactive, out: () => {}, err: (part: string) => errors.push(part) },
      compute: (work: () => unknown) => work(),
      readFile: () => ({ text }),
    }) as unknown as Io
  judge.run(terminal(true), ['h.json'], { model: 'register', json: true })
  expect(errors.join('')).toMatch(/^judging; Ctrl-C ends it\r +\r$/)
  judge.run(terminal(false), ['h.json'], { model: 'register', json: true })
  expect(errors).toHaveLength(2)
})
