/** Tests the explanations that lead from a failed check to the mistake. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { CheckedAnswers, firstFailure } from '../answers.ts'

const answers = new CheckedAnswers('14-tcc')
const solution = readFileSync(join(answers.exercise.folder, 'hidden/solution.ts'), 'utf8')

async function failureWith(original: string, replacement: string) {
  expect(solution).toContain(original)
  const file = answers.write('start.ts', solution.replace(original, replacement))
  return firstFailure(await answers.checker.check(file, { types: false, stopAtFirst: true }))
}

test('reading a field from the message instead of its body is explained at its line', {
  tags: 'full',
}, async () => {
  const original = 'confirm(_state, { from, body: { tx } }, ctx) {'
  const { happened, place, hints } = await failureWith(original, 'confirm(_state, { from, tx }: any, ctx) {')
  expect(happened).toBe(
    'on.confirm reads message.tx, which is undefined. The fields of a message are in message.body: write message.body.tx',
  )
  const line = solution.split('\n').findIndex((one) => one.includes(original)) + 1
  expect(place).toMatch(new RegExp(`^start\\.ts:${line}:`))
  expect(hints[0]).toContain('message.body')
})

test('the first hint belongs to the broken rule', { tags: 'full' }, async () => {
  const original = 'if (row === null || row.status ==='
  const blocks = `if (row === null) save(ctx, tx, { status: 'cancelled', amount: 0 })\n${original}`
  const { name, why, hints, trace } = await failureWith(original, blocks)
  expect([name, trace?.steps]).toEqual(['follows every rule of the task', 2])
  expect(why).toContain('A later Try is handled as if that request had never arrived.')
  expect(hints[0]).toBe('A request that fails must not write a record.')
})
