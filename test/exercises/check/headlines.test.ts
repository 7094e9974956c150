/** Tests that a failure's headline has the numbers that matter, and that its marked step is the cause. */
// @module-tag full
import { afterAll, expect, test } from 'vitest'
import { knownAnswerText } from '../../../src/exercises/audit/knownAnswers.ts'
import { firstNotPassed, runAnswers } from '../../../src/exercises/audit/runAnswers.ts'
import { handlerAt } from '../../../src/exercises/check/report/shownHandler.ts'
import { loadExercises } from '../../../src/exercises/format/loadExercise.ts'
import { AnswerFolder } from '../answers.ts'

const answers = new AnswerFolder()
afterAll(() => answers.remove())

async function failureOf(id: string, name: string, only?: string) {
  const exercise = loadExercises().find((one) => one.id === id)!
  const file = answers.write(`${id}/start.ts`, (await knownAnswerText(exercise, name))!)
  const { outcomes } = await runAnswers(exercise, [{ file, stopAtFirst: true, ...(only && { only }) }])
  const failure = firstNotPassed(outcomes[0]!.report)!
  const step = failure.trace!.wrongStep!
  const { node } = failure.scene!.steps[step - failure.scene!.first]!
  return { ...failure, marked: `${node}.${handlerAt(failure, step)!.code.functions[0]!.name}` }
}

test.each([
  ['paxos', 'counts-promises', 'p1.promise', 'with promises from 2 of 5 acceptors'],
  [
    'raft-log',
    'empty-log-accepts-a-gap',
    'n2.AppendEntries',
    'prevLogIndex 1 and prevLogTerm 1, although its log has length 0',
  ],
  ['kafka-follower', 'skips-a-truncation', 'follower.diverged', 'kept the record of epoch 1 at offset 1'],
  [
    'shard-handoff',
    'restart-resets-epochs',
    's2.start',
    'had seen epoch 3, but after a restart it obeyed the install of epoch 1',
  ],
])('%s: %s opens on %s', async (id, name, marked, words) => {
  expect(await failureOf(id, name)).toMatchObject({ marked, happened: expect.stringContaining(words) })
})

test.each(['propagates an update to a peer', 'follows every rule of the task'])(
  'a lost update shows its write, and a node that lacks it: %s',
  async (check) => {
    const failure = await failureOf('gossip', 'skips-a-version-gap', check)
    const writer = failure.scene!.steps[failure.trace!.namedStep! - failure.scene!.first]!.node
    expect(failure.marked).toMatch(/^[abc]\.tell$/)
    expect(failure.marked).not.toBe(`${writer}.tell`)
    expect(handlerAt(failure, failure.trace!.namedStep!)!.code.functions[0]!.name).toBe('put')
  },
)

test("a wrong decision is compared with the correct one, which a silent commander didn't order", async () => {
  const { happened } = await failureOf(
    'signed-messages',
    'attack-by-default',
    'retreats if there is no valid order',
  )
  expect(happened).toBe('l1 and l2 decided attack, but the correct decision is retreat')
})

test("a step shows the answer's own state, without the fields of a node that wraps it", async () => {
  const check = 'commits after a failover if all sites are pre-committed'
  const { scene } = await failureOf('three-phase-commit', 'aborts-when-in-charge', check)
  const fields = scene!.steps.flatMap(({ changes, unchanged }) => [
    ...changes.map(({ name }) => name),
    ...unchanged,
  ])
  expect(fields).toContain('phase')
  expect(fields.filter((field) => /^(?:answer|stopped)\b/.test(field))).toEqual([])
})
