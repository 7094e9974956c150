/** Tests which handlers run only once, and that the test suites and `audit` still run all of them twice. */
// @module-tag full
// isolated: it switches trust on
import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, globSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { SESSION_INPUT } from '../../../cli/course/kernels/newSession.ts'
import { observeHandlers } from '../../../src/core/node/handlerObserver.ts'
import { enableTrust } from '../../../src/core/node/trustedHandlers.ts'
import { deposit } from '../../../src/core/protocols/basics/deposit.ts'
import { depositVariants } from '../../../src/core/protocols/basics/depositVariants.ts'
import { toleratedModel, toleratedRun } from '../../../src/core/run/fuzz/toleratedRuns.ts'
import { simulate } from '../../../src/core/run/simulate/simulate.ts'
import { allOutcomes } from '../../../src/core/world/allOutcomes.ts'
import { apply, begin } from '../../../src/core/world/apply.ts'
import type { Model } from '../../../src/core/world/model.ts'
import { makeModel, variant } from '../../../src/core/world/protocol.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { RUN_TWICE, trustBuiltIns } from '../../../src/host/sandbox/builtInTrust.ts'
import { compileEdits, withEdits } from '../../../src/lessons/code/editedProtocol.ts'
import { AnswerFolder } from '../../exercises/answers.ts'

describe('the number of runs of a handler', () => {
  afterEach(trustBuiltIns)

  /** Counts the runs of the shop's `pay` handler in a simulation, a search and a single step. */
  function runsOfPay(model: Model): readonly number[] {
    const request = { client: 'c1', to: 'shop', body: { type: 'pay', id: 'o1' } }
    const message = { from: 'c1', to: 'shop', body: { id: 'o1', type: 'pay' }, op: { client: 'c1', n: 1 } }
    const { world } = apply(model, begin(model).world, { kind: 'request', ...request })!
    return [
      () => simulate(model, { requests: [{ atMs: 1, ...request }] }),
      () => allOutcomes(model, 'shop', world.nodes['shop']!, { kind: 'receive', ...message }, null, false),
      () => apply(model, world, { kind: 'deliver', parcel: message }),
    ].map((drive) => {
      let runs = 0
      observeHandlers<unknown>(
        {
          enter({ event }) {
            if (event.kind === 'receive' && event.body.type === 'pay') runs++
          },
          leave() {},
          usedLate() {},
        },
        drive,
      )
      return runs
    })
  }

  const flaw = depositVariants[0]!
  const copy = () =>
    withEdits(SESSION_INPUT, compileEdits('deposit', {})).protocols.find(({ name }) => name === 'deposit')!

  function withOwnHandler(): Model {
    const model = makeModel(deposit)
    Object.assign(model.nodes['shop']!.on, { pay: () => {} })
    return model
  }

  function withOwnNode(): Model {
    const model = makeModel(deposit)
    return { ...model, nodes: { ...model.nodes, shop: { start: () => ({}), on: { pay: () => {} } } } }
  }

  test.each<[string, number, () => Model]>([
    ['a built-in protocol', 1, () => makeModel(deposit)],
    ['a built-in faulty variant', 1, () => makeModel(variant(deposit, flaw.name, { [flaw.rule]: flaw.is }))],
    ["a user's rule", 2, () => makeModel(variant(deposit, flaw.name, { again: () => true }))],
    [
      "a user's roles under a built-in name",
      2,
      () => makeModel({ ...deposit, roles: (rules) => deposit.roles({ ...rules, again: () => true }) }),
    ],
    ["a user's node", 2, withOwnNode],
    ["a user's handler in a built-in node", 2, withOwnHandler],
    ["a learner's copy", 2, () => makeModel(copy())],
  ])('outside the tests, %s: %d', (_, runs, model) => {
    enableTrust(true)
    expect(runsOfPay(model())).toEqual([runs, runs, runs])
  })

  test('in the tests, a built-in protocol: 2', () => {
    trustBuiltIns()
    expect(runsOfPay(makeModel(deposit))).toEqual([2, 2, 2])
  })
})

test('every built-in protocol has the same random runs with and without trust', () => {
  for (const protocol of SESSION_INPUT.protocols)
    for (const tolerance of protocol.tolerates?.slice(0, 1) ?? []) {
      const [trusted, checked] = [true, false].map((isTrusted) => {
        enableTrust(isTrusted)
        const model = toleratedModel(protocol, tolerance)
        return [1, 2].map((seed) => JSON.stringify(toleratedRun(model, tolerance, seed).trace))
      })
      expect(trusted, protocol.name).toEqual(checked)
    }
})

describe('a nondeterministic handler in a built-in protocol', { timeout: 180_000 }, () => {
  const files = new AnswerFolder()
  const program = join(files.folder, 'program')
  afterAll(() => files.remove())

  // Copies the built program, and makes the bank in `deposit` number its replies with a global counter.
  beforeAll(() => {
    const built = globSync('.build/*.{js,cjs,mjs,json,jsonl}', {
      cwd: packageRoot(),
      exclude: ['**/claims.json', '**/bench*'],
    })
    for (const file of ['package.json', ...globSync('cli/*.cjs', { cwd: packageRoot() }), ...built])
      cpSync(join(packageRoot(), file), join(program, file))
    for (const name of ['node_modules', 'lessons', 'exercises'])
      symlinkSync(join(packageRoot(), name), join(program, name))
    for (const file of built.filter((one) => /\.c?js$/.test(one)).map((one) => join(program, one))) {
      const counter = 'n:(globalThis.replies=(globalThis.replies??0)+1),$&'
      writeFileSync(file, readFileSync(file, 'utf8').replace(/type: ?"added"/, counter))
    }
    files.write('course/course.yaml', 'id: own\ntitle: Own\n')
    files.write('course/lessons/01-pay.md', LESSON)
    files.write('course/exercises/01-own/task.md', '# Own\n')
    files.write('course/exercises/01-own/hidden/checks.test.ts', CHECKS)
    for (const name of ['start.ts', 'hidden/solution.ts'])
      files.write(`course/exercises/01-own/${name}`, 'export const unused = 1\n')
    files.write('pay.scenario', PAY)
    files.write('program/library.mjs', `import { ${NAMES} } from 'splitbrain'\nconsole.log(${FIRST_VERDICT})`)
  })

  function run(words: string, asUser: boolean) {
    const env = { ...process.env, SPLITBRAIN_WORKSPACE: join(files.folder, 'workspace') }
    const user = { [RUN_TWICE]: '', SPLITBRAIN_NO_CACHE: '', CI: 'true' }
    const { stdout, stderr, status } = spawnSync(process.execPath, words.split(' '), {
      cwd: files.folder,
      env: { ...env, ...(asUser && user) },
      encoding: 'utf8',
    })
    return { status, output: stdout + stderr }
  }

  function isReported(words: string, asUser: boolean): boolean {
    const { status, output } = run(words, asUser)
    const isFound = /not\s+deterministic/.test(output)
    if (!isFound) expect(status, output).toBe(0)
    return isFound
  }

  const SPLITBRAIN = 'program/cli/splitbrain.cjs'

  test.each([
    ['the main thread', `${SPLITBRAIN} run pay.scenario`],
    ['the kernel thread', `${SPLITBRAIN} fuzz deposit EffectOnce --seeds 4`],
    ['fuzzing threads', `${SPLITBRAIN} fuzz deposit EffectOnce --seeds 4 --workers 2`],
    ['a sandbox', `${SPLITBRAIN} --course course check own`],
    ['the library', 'program/library.mjs'],
  ])('is reported by the tests, but not for a user, in %s', (_, words) => {
    expect(isReported(words, false)).toBe(true)
    expect(isReported(words, true)).toBe(false)
  })

  test("is reported by a user's audit of an exercise", () => {
    expect(isReported(`${SPLITBRAIN} --course course audit own`, true)).toBe(true)
  })

  test("fails a user's audit of a lesson, even if claims has cached the results of its cells", () => {
    expect(run(`${SPLITBRAIN} --course course claims`, true).status).toBe(0)
    expect(existsSync(join(program, '.build', 'claims.json'))).toBe(true)
    expect(run(`${SPLITBRAIN} --course course audit pay`, true).output).toContain('OWN-1 is not proven')
  })
})

const PAY = 'cluster deposit\nrequest c1 shop pay\ndeliver all\n'

const LESSON = `---
title: Pay
unit: Own
minutes: 1
sources: []
---

\`\`\`scenario id=pay
cluster deposit
fuzz EffectOnce seeds=2
\`\`\`

\`\`\`scenario id=bug
cluster deposit rule.isNew=always
request ann shop pay
explore EffectOnce timeouts=1
\`\`\`

\`\`\`claim id=OWN-1 verdict=true holds=pay:EffectOnce mutant=bug:EffectOnce
"A payment is booked once."
----
The bank deduplicates it.
\`\`\`
`

const NAMES = 'makeModel, protocols, simulate'
const FIRST_VERDICT = `simulate(makeModel(protocols.find(({ name }) => name === 'deposit')), {
  requests: [{ atMs: 1, client: 'c1', to: 'shop', body: { type: 'pay', id: 'o1' } }],
}).verdicts[0].why ?? 'held'`

const CHECKS = `import { ${NAMES} } from 'splitbrain'
import { test } from 'vitest'
test('pays', { meta: { rung: 1, points: 1, expected: 'it pays', why: 'it must', hints: ['Pay.'] } }, () => {
  const says = ${FIRST_VERDICT}
  if (says !== 'held') throw new Error(says)
})
`
