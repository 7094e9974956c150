/** Tests that the kernel behaves like a local notebook and can always be stopped. */
import { afterEach, describe, expect, test } from 'vitest'
import { viewText } from '../../../../src/core/draw/text.ts'
import { alternatives, protocols } from '../../../../src/core/protocols/index.ts'
import { commands } from '../../../../src/core/scenario/commands/index.ts'
import type { Progress } from '../../../../src/core/scenario/session.ts'
import { kitFile } from '../../../../src/host/files/kitFile.ts'
import { parseLesson } from '../../../../src/lessons/format/parseLesson.ts'
import { Kernel, type Outcome } from '../../../../src/lessons/run/kernel/kernel.ts'
import type { KernelRequest } from '../../../../src/lessons/run/kernel/kernelMessages.ts'
import { LessonRun } from '../../../../src/lessons/run/lessonRun.ts'

const INPUT = { protocols, alternatives, commands }
const HEAVY = 'explore LogMatching crashes=2 drops=2 timeouts=6 worlds=50000000'

const LESSON = parseLesson(
  '09-two-phase-commit.md',
  `---
title: Two-phase commit
unit: Atomic commit
minutes: 25
sources: [Gray 1978]
---

Both or neither.

\`\`\`predict id=guess
Which?
- [x] Both :: Yes.
- [ ] Neither :: No.
\`\`\`

\`\`\`scenario id=first
cluster two-phase-commit tm rm1 rm2
request client tm begin tx=t1
deliver all
\`\`\`

\`\`\`scenario id=second
crash tm
show state
\`\`\`

\`\`\`challenge id=doubt property=NonBlocking steps=9
Leave a participant in doubt.
----
cluster two-phase-commit tm rm1 rm2
request client tm begin tx=t1
\`\`\`

<!-- solution:
deliver all
-->
`,
)

let kernel: Kernel

function start(): Kernel {
  kernel = new Kernel(LESSON, INPUT, kitFile('kernel.js'))
  return kernel
}

afterEach(() => kernel.close())

function ask(what: KernelRequest, seen?: (progress: Progress) => void): Promise<Outcome> {
  return new Promise((done) => kernel.ask(what, { done, ...(seen && { seen }) }))
}

const line = (text: string, seen?: (progress: Progress) => void) => ask({ kind: 'line', line: text }, seen)

const LINES = [
  'deliver all',
  'branch kept 2',
  'crash rm1',
  'load kept',
  'back 1',
  'check',
  'crahs tm',
  'show timeline',
]

test('matches a local notebook after every line', { tags: 'full' }, async () => {
  start()
  const here = new LessonRun(LESSON, INPUT)
  for (const id of ['first', 'second', 'doubt']) {
    await ask({ kind: 'cell', id })
    here.run(id)
    expect(kernel.notebook.cells).toEqual(here.cells)
  }
  for (const text of LINES) {
    const outcome = await line(text)
    try {
      const result = here.prompt(text)
      expect(outcome).toEqual({ kind: 'done', result, challenge: here.challengeState() })
    } catch (problem) {
      expect(outcome).toEqual({ kind: 'problem', problem })
    }
    expect(kernel.notebook.session.run!.worlds).toEqual(here.session.run!.worlds)
    expect(kernel.notebook.session.run!.moments).toEqual(here.session.run!.moments)
  }
})

test('a canceled search reports that it gave up because it was stopped', { tags: 'full' }, async () => {
  start()
  await line('cluster raft-log n1 n2 n3')
  const seen: Progress[] = []
  const outcome = await line(HEAVY, (progress) => {
    seen.push(progress)
    if (seen.length === 3) expect(kernel.stop(60_000)).toBe(true)
  })
  expect(outcome).toMatchObject({
    kind: 'done',
    result: { view: { verdict: 'gaveUp', headline: 'gave up: stopped by hand' } },
  })
  const states = seen.flatMap((progress) => (progress.kind === 'explore' ? [progress.worlds] : []))
  expect(states).toHaveLength(seen.length)
  expect(states).toEqual([...states].sort((a, b) => a - b))
  expect(kernel.stop()).toBe(false)
})

test('after a thread is terminated, a new one resumes from the last state', { tags: 'full' }, async () => {
  start()
  await ask({ kind: 'cell', id: 'first' })
  kernel.notebook.predict('guess', 0)
  await line('save before')
  // `run` never checks the cancellation flag, so its thread has to be terminated.
  await line('cluster raft-log n1 n2 n3')
  const asked = line('run 3000s')
  kernel.stop()
  const outcome = await asked
  expect(outcome.kind).toBe('ended')
  expect(kernel.notebook.session.run!.moments).toHaveLength(0)
  expect((await line('load before')).kind).toBe('done')
  expect(kernel.notebook.session.run!.origin.program).toBe('two-phase-commit')
  expect(kernel.notebook.cells.find((state) => state.cell.id === 'first')!.status).toBe('done')
  expect(kernel.notebook.cells.find((state) => state.cell.id === 'guess')!.chosen).toBe(0)
})

test('a thread that fails on startup is not restarted forever, and each request fails once', async () => {
  const entry = new URL('data:text/javascript,throw new Error("no such chip")')
  kernel = new Kernel(LESSON, INPUT, entry)
  kernel.warm()
  const outcomes = await Promise.all([line('help'), line('help')])
  const says = 'this is our bug, not yours: no such chip'
  expect(outcomes).toEqual([
    { kind: 'ended', cause: 'mistake', says },
    { kind: 'ended', cause: 'mistake', says },
  ])
  expect(kernel.busy).toBe(false)
  expect(kernel.stop()).toBe(false)
})

test('a line that is stopped mid-run reports it, and the next line runs', { tags: 'full' }, async () => {
  start()
  // With this many servers each step is slow, so the run cannot finish before it is stopped.
  await line(`cluster raft-log ${Array.from({ length: 200 }, (_, i) => `n${i}`).join(' ')}`)
  const asked = line('run 3000s')
  await new Promise((resolve) => setTimeout(resolve, 300))
  expect(kernel.busy).toBe(true)
  kernel.stop()
  const next = line('show state')
  expect(await asked).toEqual({
    kind: 'ended',
    cause: 'stopped',
    says: 'interrupted; the cluster is unchanged',
  })
  expect((await next).kind).toBe('done')
})

describe.each(['screen', 'pipe'] as const)('at a prompt for a %s', { tags: 'full' }, (audience) => {
  const type = (text: string) => ask({ kind: 'line', line: text, audience })
  const countSteps = (): number => kernel.notebook.session.current.moments.length

  async function print(text: string): Promise<string> {
    const outcome = await type(text)
    if (outcome.kind !== 'done') return outcome.kind
    return viewText((outcome.result!.answer ?? outcome.result!.view)!)
  }

  test.each([
    ['a verb', 'write', 'const write = 5', /write ok/],
    ['a node', 'n1', 'let n1 = 5', /^n1: follower/],
    ["one of the prompt's words", 'status', 'const status = 5', /n1.*n2.*n3/s],
  ])('a declared variable wins over %s', async (_, name, declaration, answer) => {
    start()
    await type('cluster raft-kv')
    expect(await print(name === 'write' ? 'write x 1' : name)).toMatch(answer)
    const steps = countSteps()
    await type(declaration)
    expect([await print(name), await print(`${name} + 1`)]).toEqual(['5', '6'])
    expect(countSteps()).toBe(steps)
  })

  test("a node's field is read from the node until a variable takes its name", async () => {
    start()
    await type('cluster raft-kv')
    expect(await type('n1.currentTerm')).toMatchObject({ result: { commands: ['nodes.n1.currentTerm'] } })
    await type('const n1 = { currentTerm: 7 }')
    expect(await print('n1.currentTerm')).toBe('7')
  })

  test('a challenge refuses a verb that another cell accepts, and takes its long form', async () => {
    start()
    await ask({ kind: 'cell', id: 'first' })
    expect(await print('begin t2')).toContain('reply committed, t2')
    await ask({ kind: 'cell', id: 'doubt' })
    const steps = countSteps()
    expect((await type('begin t2')).kind).toBe('problem')
    expect(countSteps()).toBe(steps)
    expect((await type('deliver begin')).kind).toBe('done')
    expect(countSteps()).toBe(steps + 1)
  })
})
