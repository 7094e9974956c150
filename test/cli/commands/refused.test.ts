/** What can be refused at once is refused before the work, which may take minutes. */
import { expect, test, vi } from 'vitest'
import type { CliCommand, Io, Options } from '../../../cli/commands/command.ts'
import { check } from '../../../cli/commands/exercise/check.ts'
import { worker } from '../../../cli/commands/grade/worker.ts'
import { exportLesson } from '../../../cli/commands/lesson/export.ts'
import { judge } from '../../../cli/commands/run/judge.ts'
import { fuzz } from '../../../cli/commands/run/search.ts'
import { simulate } from '../../../cli/commands/run/simulate.ts'
import { UsageProblem } from '../../../cli/errors.ts'

const WORK = vi.hoisted(() => (): never => {
  throw new Error('the work began')
})
vi.mock('../../../src/exercise/check/checker.ts', () => ({ checkExercise: WORK }))
vi.mock('../../../cli/course/newSession.ts', () => ({ runAllCells: WORK }))
vi.mock(import('../../../src/maelstrom/foreignRun.ts'), async (original) => ({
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
  ['a workspace that is gone, for its answer', check, ['vector-clock'], {}],
  ['a workspace that is gone, for another file', check, ['vector-clock', 'other.ts'], {}],
  ['a page that cannot be written', exportLesson, ['order'], { output: 'page.html' }],
  ['pictures that cannot be written', exportLesson, ['order'], { to: 'svg' }],
  ['a log that cannot be written', simulate, [], { exec: 'node echo.js', workload: 'echo', keep: 'logs' }],
])('%s', async (_, command, words, options) => {
  await expect(async () => command.run(io, words, options)).rejects.toThrow('refused')
})

test('a level for a model without transactions, before the history is read', async () => {
  const options = { model: 'kv', level: 'serializable' }
  await expect(async () => judge.run(io, ['-'], options)).rejects.toThrow('--level is for transactions')
})

test.each<[string, CliCommand, readonly string[], Options]>([
  ['worker needs the queue from which it takes its work', worker, [], {}],
  ['--judges needs a whole number, not "0"', worker, [], { queue: 'redis://127.0.0.1', judges: '0' }],
  ['--workers is for threads', fuzz, ['raft-log'], { queue: 'redis://127.0.0.1', workers: '2' }],
  ['the queue needs the address of a Redis server', fuzz, ['raft-log'], { queue: '127.0.0.1' }],
])('before a queue is opened: %s', async (says, command, words, options) => {
  await expect(async () => command.run(io, words, options)).rejects.toThrow(says)
})

test('whoever waits at a terminal for a judgement is told so, and the note is gone afterwards', () => {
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
