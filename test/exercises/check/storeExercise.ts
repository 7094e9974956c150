/** A small exercise whose answer has several files, and whose checks fail in different ways. */
import { join } from 'node:path'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import type { AnswerFolder } from '../answers.ts'

const START = `import { defineNode } from 'splitbrain'
import { latest } from './parts/log.ts'

export const server = defineNode({
  start(ctx) {
    ctx.arm('beat', 10)
    return { log: [] }
  },
  on: {
    put(state, message, ctx) {
      state.log.push({ value: message.body.value, by: message.from })
      ctx.output({ type: 'store', value: message.body.value })
    },
    get(state, message, ctx) {
      latest(state.log, (value) => ctx.reply(message, { type: 'get_ok', value }))
    },
    beat() {},
  },
  timers: {
    beat(_state, ctx) {
      ctx.broadcast({ type: 'beat' })
      ctx.arm('beat', 10)
    },
  },
})
`

const logReading = (index: string): string => `export function latest(log, respond): void {
  if (log.length === 0)
    return respond('empty')
  const secretIndex = ${index}
  respond(log[secretIndex].value)
}
`

const CHECKS = `import { answer, byHand, defineProtocol, makeModel, property, simulated } from 'splitbrain/checks'
import { expect, test } from 'vitest'

const fresh = property({
  name: 'Fresh',
  says: 'a read returns the latest value',
  first: { latest: 'empty', stale: null },
  see(fold, seen) {
    if (seen.kind === 'output') return { ...fold, latest: seen.body.value }
    const isStale = seen.kind === 'return' && seen.body.value === 'a' && fold.latest === 'b'
    return isStale ? { ...fold, stale: 'a read returned a after b was stored' } : fold
  },
  judge: { kind: 'always', broken: ({ stale }) => stale },
})
const cluster = (properties = []) =>
  makeModel(defineProtocol({ name: 'store', cluster: ['n1', 'n2', 'n3'], roles: () => answer('server'), properties }))
const meta = { rung: 2, points: 1, expected: 'the latest value', why: 'clients rely on it', hints: ['Which entry?'] }
const put = (value) => ({ type: 'put', value })
const written = () => byHand(cluster()).request('n1', put('a'), 'ann').wait(50).request('n1', put('b'), 'ann').wait(50)
const wasStale = (run) => run.sent.some(({ body }) => body.type === 'get_ok' && body.value !== 'b')

test('reply', { meta }, () => {
  const run = written().request('n1', { type: 'get' }, 'bob').deliver({ type: 'get' })
  run.receive('n3', 'n2', { type: 'beat' }).deliver({ to: 'bob' })
  if (wasStale(run)) run.fail('bob saw a stale value')
})

test('late', { meta }, () => {
  const run = written().request('n1', { type: 'get' }, 'bob').wait(300)
  if (wasStale(run)) run.fail('n1 replied get_ok with a, although b was stored')
})

test('unwanted', { meta }, () => {
  expect(written().request('n1', { type: 'get' }, 'bob').wait(300)).not.toSend({ type: 'get_ok', value: 'a' })
})

test('random', { meta }, () => {
  const requests = [put('a'), put('b'), { type: 'get' }].map((body, i) => ({ atMs: 100 + 50 * i, client: 'c' + i, to: 'n1', body }))
  const faults = { untilMs: 150, crashes: 2, mayCrash: ['n2', 'n3'], downMs: 20, loss: 0.1, sparesClients: true }
  expect(simulated(() => cluster([fresh]), { runs: 3, run: () => ({ untilMs: 300, requests, faults }), faults: ['crashes', 'loss'] })).toHold()
})
`

/** Writes the exercise, an answer that reads the oldest entry of its log, and one that reads the newest. */
export function storeExercise(folder: AnswerFolder): { exercise: Exercise; wrong: string; right: string } {
  folder.write(
    '90-store/task.md',
    '---\nlesson: store\nnotShown:\n  - Disks.\n---\n\n# A store\n\nStore values.\n',
  )
  folder.write('90-store/start.ts', START)
  folder.write('90-store/hidden/solution.ts', START)
  folder.write('90-store/hidden/checks.test.ts', CHECKS)
  folder.write('wrong/parts/log.ts', logReading('0'))
  folder.write('right/parts/log.ts', logReading('log.length - 1'))
  return {
    exercise: loadExercise(join(folder.folder, '90-store')),
    wrong: folder.write('wrong/start.ts', START),
    right: folder.write('right/start.ts', START),
  }
}
