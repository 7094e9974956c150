/** Provides exercises that each violate one audit rule, with the expected messages. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { folderInClone } from '../../setup/folderInClone.ts'

const course = folderInClone()

interface Files {
  readonly [path: string]: string
}

export const lesson = { id: 'leases', headings: ['A heading'], exercises: ['leases'] }

/** Writes and loads the `small` exercise with `files` overriding its own, in a folder named after `rule`. */
export function exerciseOf(rule: string, files: Files) {
  const folder = join(course, rule.replaceAll(/\W+/g, '-'), '14-leases')
  for (const [path, text] of Object.entries({ ...small, ...files })) {
    const file = join(folder, path)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
  return loadExercise(folder)
}

/**
 * Returns a file with two checks. `fuller` is extra top-level code, and `body` is extra code for the first
 * check.
 */
export const checks = ({ fuller = '', body = '', section = '' } = {}) => `
import { answer, byHand, defineProtocol, makeModel } from 'splitbrain/checks'
import fc from 'fast-check'
import { expect, test } from 'vitest'
${fuller}
const model = () => makeModel(defineProtocol({
  name: 'hello', source: 'a test', says: 'hello', cluster: ['n1'], rules: {},
  roles: () => answer('server'),
  assign: () => ({ n1: { role: 'server', peers: [], config: {} } }),
  requests: { hello: { to: 'server', fields: {}, says: 'greets' } },
  properties: [],
}))
const greeted = () => byHand(model()).request('n1', { type: 'hello' }).deliverAll()
const meta = { points: 1, expected: 'an answer', why: 'who greets waits', hints: ['Who waits?'] }
test('answers', { meta: { ...meta, rung: 1${section} } }, () => {
  ${body}
  expect(greeted()).toSend({ type: 'hello_ok' })
})
test('counts', { meta: { ...meta, rung: 2 } }, () => {
  expect(greeted().request('n1', { type: 'hello' }, 'c2').deliverAll()).toSend({ type: 'hello_ok', n: 2 })
})
`

const server = (effects: string) => `import { defineNode } from 'splitbrain'
export const server = defineNode<{ n: number }, { type: 'hello' }>({
  start: () => ({ n: 0 }),
  on: { hello(state, message, ctx) { ${effects} } },
})
`
export const RIGHT = server("state.n += 1; ctx.reply(message, { type: 'hello_ok', n: state.n })")
export const SILENT = server('state.n += 1; void message; void ctx')
export const FORGETS = server("void state; ctx.reply(message, { type: 'hello_ok', n: 1 })")

export const small = {
  'task.md': '---\nlesson: leases\n---\n\n# Hello\n\nAnswer, and count.\n',
  'start.ts': SILENT,
  'hidden/checks.test.ts': checks(),
  'hidden/solution.ts': RIGHT,
  'hidden/wrong/silent.ts': `// fails: answers\n${SILENT}`,
  'hidden/wrong/forgets.ts': `// fails: counts\n${FORGETS}`,
  'hidden/right/same.ts': RIGHT,
}

const MUST =
  'the same seed would not give the same result; write the numbers in the check, or derive them from runSeed()'

/** The test cases, each with the rule that it violates and the exact messages expected. */
export const RULES: readonly (readonly [rule: string, files: Files, problems: readonly string[]])[] = [
  ['no violations', {}, []],
  [
    'a starter that passes',
    { 'start.ts': RIGHT },
    ['start.ts passes all checks, so the learner has nothing to do: remove a part of it'],
  ],
  [
    'a starter that passes one check',
    { 'start.ts': FORGETS },
    [
      'start.ts passes "answers", so that check doesn\'t depend on the learner\'s work: first demand something in it that start.ts does not do',
    ],
  ],
  [
    'a starter that does not compile',
    { 'start.ts': `${SILENT}const =\n` },
    [
      'start.ts has a type error at start.ts:6: Variable declaration expected.',
      'start.ts cannot run: Expected identifier but found "=" (start.ts:6:7)',
    ],
  ],
  [
    'a starter with a type error',
    { 'start.ts': `${SILENT}export const n: number = 'one'\n` },
    ["start.ts has a type error at start.ts:6: Type 'string' is not assignable to type 'number'."],
  ],
  [
    'a solution that fails',
    { 'hidden/solution.ts': FORGETS },
    [
      'solution.ts must pass, but "counts" ends as failed: no hello_ok n=2 was sent; client sent hello to n1, n1 sent hello_ok n=1 to client, c2 sent hello to n1, n1 sent hello_ok n=1 to c2',
    ],
  ],
  [
    'a wrong answer that another check catches',
    { 'hidden/wrong/mute.ts': `// fails: counts\n${SILENT}` },
    [
      'wrong/mute.ts should fail "counts" first, but it fails "answers": no hello_ok was sent; client sent hello to n1; name that check in its "Fails:" line, or make its bug subtler',
    ],
  ],
  [
    'a wrong answer that nothing catches',
    { 'hidden/wrong/fine.ts': `// fails: counts\n${RIGHT}` },
    ['wrong/fine.ts passes, but it should fail "counts": make that check catch its bug'],
  ],
  [
    'a check that no wrong answer names',
    { 'hidden/wrong/forgets.ts': `// fails: answers\n${SILENT}` },
    ['no wrong answer shows that "counts" can fail: add one that it rejects to hidden/wrong.md'],
  ],
  [
    'a check that cannot fail',
    { 'hidden/checks.test.ts': `${checks()}test('is kind', { meta: { ...meta, rung: 2 } }, () => {})\n` },
    [
      'no wrong answer shows that "is kind" can fail: add one that it rejects to hidden/wrong.md',
      `start.ts passes "is kind", so that check doesn't depend on the learner's work: first demand something in it that start.ts does not do`,
    ],
  ],
  [
    'a right answer that fails',
    { 'hidden/right/same.ts': SILENT },
    ['right/same.ts must pass, but "answers" ends as failed: no hello_ok was sent; client sent hello to n1'],
  ],
  [
    'checks that use random numbers or the clock',
    {
      'hidden/checks.test.ts': checks({
        fuller: 'const began = Date.now()',
        body: 'if (Math.random() > 2 || new Date().getTime() < began) throw new Error()',
      }),
    },
    [
      `hidden/checks.test.ts calls Date.now(): ${MUST}`,
      `"answers" calls Math.random(): ${MUST}`,
      `"answers" calls new Date(): ${MUST}`,
    ],
  ],
  [
    'a check that calls an unseeded random library',
    { 'hidden/checks.test.ts': checks({ body: 'fc.assert(fc.property(fc.nat(), () => true))' }) },
    [`"answers" calls Date.now(): ${MUST}`, `"answers" calls Math.random(): ${MUST}`],
  ],
  [
    'a check that calls a seeded random library',
    {
      'hidden/checks.test.ts': checks({ body: 'fc.assert(fc.property(fc.nat(), () => true), { seed: 1 })' }),
    },
    [],
  ],
  [
    'a check with an undetected source of nondeterminism',
    {
      'hidden/checks.test.ts': checks({
        fuller: 'let times = globalThis.process.hrtime.bigint()',
        body: "greeted().request('n1', { type: 'hello', at: String(times++) }).fail('it is over')",
      }),
      'hidden/solution.ts': SILENT,
      'hidden/right/same.ts': SILENT,
    },
    [
      'solution.ts must pass, but "answers" ends as failed: it is over',
      'solution.ts ran twice with the same seed, and "answers" differs in its story: a check must not depend on the clock or a random number',
      'right/same.ts must pass, but "answers" ends as failed: it is over',
      'wrong/forgets.ts should fail "counts" first, but it fails "answers": it is over; name that check in its "Fails:" line, or make its bug subtler',
      'wrong/forgets.ts ran twice with the same seed, and "answers" differs in its story: a check must not depend on the clock or a random number',
      'wrong/silent.ts ran twice with the same seed, and "answers" differs in its story: a check must not depend on the clock or a random number',
    ],
  ],
  [
    'a section that the lesson does not have',
    { 'hidden/checks.test.ts': checks({ section: ", section: 'Elsewhere'" }) },
    [
      '"answers" names the section "Elsewhere", which the lesson "leases" does not have: copy one of its headings',
    ],
  ],
  [
    'a missing lesson',
    { 'task.md': small['task.md'].replace('leases', 'loans') },
    ['task.md names the lesson "loans", which does not exist: correct "lesson:" at its top'],
  ],
]
