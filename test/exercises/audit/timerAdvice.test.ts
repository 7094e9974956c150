/** Tests that a learner is told the name of a timer that the checks depend on. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { timerAdvice } from '../../../src/exercises/audit/timerAdvice.ts'
import { checkExercise } from '../../../src/exercises/check/checker.ts'
import { exerciseFolders } from '../../../src/exercises/format/exerciseFolders.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { exerciseOf } from './auditRules.ts'

const answerWith = (timer: string) => `import { defineNode } from 'splitbrain'
export const server = defineNode<object, { type: 'ping' }>({
  start(ctx) {
    ctx.send(ctx.self, { type: 'ping' })
    ctx.arm('${timer}', 100)
    return {}
  },
  on: { ping: (_state, _message, ctx) => ctx.disarm('${timer}') },
  timers: { ${timer}: (_state, ctx) => ctx.output({ type: 'alarm' }) },
})
`

const exercise = exerciseOf('named timer', {
  'start.ts': answerWith('timeout'),
  'hidden/solution.ts': answerWith('reply'),
  'hidden/checks.test.ts': `
import { answer, defineProtocol, explored, makeModel, property } from 'splitbrain/checks'
import { expect, test } from 'vitest'
const calm = property<boolean>({
  name: 'Calm', first: false,
  see: (fold, { kind }) => fold || kind === 'output',
  judge: { kind: 'always', broken: (isRaised) => (isRaised ? 'a false alarm' : null) },
})
test('answers', { meta: { rung: 4, points: 1, expected: 'no alarm', why: 'n1 is up', hints: ['When?'] } }, () => {
  const protocol = defineProtocol({ name: 'p', cluster: ['n1'], rounds: 'reply', roles: () => answer('server'), properties: [calm] })
  expect(explored(makeModel(protocol))).toHold()
})
`,
})

test('audit advises naming it in the task and the starter', () => {
  expect(timerAdvice(exercise, { checks: [] })).toEqual([
    expect.stringMatching(/timer "reply", but task\.md doesn't/),
    expect.stringMatching(/timer "reply", but start\.ts doesn't/),
  ])
})

test('a failure says that the answer never armed it', { tags: 'full' }, async () => {
  const { checks } = await checkExercise(exercise, join(exercise.folder, 'start.ts'), { types: false })
  expect(JSON.stringify(checks[0])).toContain('never armed the timer \\"reply\\"')
})

test('the built-in exercises give every such name', { tags: 'full' }, () => {
  const advice = exerciseFolders().flatMap(({ folder }) => timerAdvice(loadExercise(folder), { checks: [] }))
  expect(advice).toEqual([])
})
