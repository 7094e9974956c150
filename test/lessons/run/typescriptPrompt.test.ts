/** Tests that TypeScript at the prompt sees the current state, remembers names and stays sandboxed. */
// @module-tag full
import { afterAll, expect, test } from 'vitest'
import { viewText } from '../../../src/core/draw/text.ts'
import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import type { Audience } from '../../../src/core/scenario/prompt/answerLine.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { Kernel, type Outcome } from '../../../src/lessons/run/kernel/kernel.ts'

const LESSON: Lesson = {
  id: 'none',
  number: '00',
  title: '',
  unit: '',
  minutes: 0,
  needs: [],
  exercises: [],
  sources: [],
  file: '',
  parts: [],
}

const kernel = new Kernel(LESSON, { protocols, alternatives, commands }, kitFile('kernel.js'))

afterAll(() => kernel.close())

/** Evaluates a line and returns its output, or the column and message of its error. */
async function type(line: string, audience: Audience = 'pipe'): Promise<string | null> {
  const outcome = await new Promise<Outcome>((done) => kernel.ask({ kind: 'line', line, audience }, { done }))
  switch (outcome.kind) {
    case 'done':
      return outcome.result?.view ? viewText(outcome.result.view) : null
    case 'problem':
      return `${outcome.problem.column}: ${outcome.problem.message}`
    case 'ended':
      return outcome.says
  }
}

/** Matches the error for a line that is neither a command nor TypeScript. */
const rejectionOf = (line: string): RegExp => new RegExp(`^0: .* doesn't understand "${line}"`)

test('a line sees a copy of the current state and cannot modify the original', async () => {
  expect(await type('Object.keys(nodes)')).toBe('[]')
  await type('cluster two-phase-commit tm rm1 rm2')
  await type('request client tm begin tx=t1')
  expect(await type('wire.map((m) => [m.from, m.type, m.to].join(" "))')).toBe('["client begin tm"]')
  await type('run 5ms')
  expect(await type('now')).toBe('5')
  const before = structuredClone(kernel.notebook.session.world)
  expect(await type('wire.length = 0; nodes.tm = null; wire.length')).toBe('0')
  expect(await type('nodes.tm === null')).toBe('false')
  expect(kernel.notebook.session.world).toEqual(before)
  await type('crash tm')
  expect(await type('nodes.tm')).toBe('null')
})

test('declared names persist, can be redeclared, and can shadow the globals', async () => {
  expect(await type('const n = 1')).toBeNull()
  expect(await type('const n: number = 2; n + 1')).toBe('3')
  expect(await type('n')).toBe('2')
  expect(await type('const now = 7')).toBeNull()
  expect(await type('now')).toBe('7')
})

test('reports unknown commands and TypeScript errors with their column', async () => {
  expect(await type('crsh')).toMatch(rejectionOf('crsh'))
  expect(await type('who dances')).toMatch(rejectionOf('who dances'))
  expect(await type('const = 3')).toBe('6: Expected identifier but found "="')
  expect(await type('1 + missing')).toBe('4: missing is not defined')
  expect(await type('[1,\n2 +* 3]')).toBe('7: Unexpected "*"')
  expect(await type('1 +')).toBe('3: something is missing at the end')
  expect(await type('# only a note')).toBeNull()
})

test('stops infinite loops and blocks sandbox escapes', async () => {
  expect(await type('while (true) {}')).toBe(
    '0: it had not returned after 20,000,000 loop iterations and calls',
  )
  expect(await type('typeof globalThis.process')).not.toBe('object')
  expect(await type("import('node:fs')")).toContain('import() is not available')
  expect(await type("bars.constructor('return process')()")).toContain('code cannot be made from text')
})

test('shows charts below the printed output, and rejects invalid ones', async () => {
  expect(await type('console.log("so:"); bars("terms", { n1: 1, n2: 2 }, "of 3")')).toMatch(
    /^so:\n\nterms\nn1 .* 1 of 3\nn2 .* 2 of 3$/,
  )
  expect(await type('table([{ name: "two\\nlines" }])')).toContain('two lines')
  expect(await type('table([{ node: "n1", sent: 3 }, { node: "n2", sent: 12 }])')).toBe(
    'node  sent\nn1    3\nn2    12',
  )
  expect(await type('curve("c", "x", "y", { a: [[0, 1], [1, 2]] })')).toContain('c')
  expect(await type('ring("r", [{ at: 0.5, owner: "n1" }])')).toContain('n1')
  expect(await type('histogram("h", [])')).toContain('a histogram needs at least one value')
  expect(await type('bars(3, { a: 1 })')).toContain('titles, names and labels must be strings, not 3')
  expect(await type('bars("b", [{ value: 1 }])')).toContain('labels must be strings')
  expect(await type('for (let i = 0; i < 21; i++) bars("b", { a: i })')).toContain(
    'one line draws at most 20',
  )
})

test('treats a hyphenated typo as an unknown command rather than a subtraction', async () => {
  expect(await type('heal-all')).toMatch(rejectionOf('heal-all'))
  expect(await type('heal-all; 3')).toMatch(rejectionOf('heal-all; 3'))
  expect(await type('let heal = 5; let all = 2')).toBe(null)
  expect(await type('heal-all')).toBe('3')
})

test('explains unavailable globals, and identifies JavaScript built-ins', async () => {
  expect(await type('process')).toBe(
    '0: process is not available here: a node has no process: it sees its state, its messages and ctx',
  )
  expect(await type('process.exit()')).toMatch(/^\d+: process is not available here/)
  expect(await type('const p = process')).toBe(null)
  expect(await type('p')).toBe('something that is not available here')
  expect(await type('Array')).toBe('Array: a JavaScript built-in')
  expect(await type('(x) => x')).toBe('a function')
})

test.each([
  ['[1, undefined, 2n, () => 1]', '[1,undefined,2n,<function>]'],
  ['console.log(new Map([[1, new Set([undefined])]]))', 'Map{1=>Set{undefined}}'],
  ['class Loop { self = this }; new Loop()', 'Loop{"self":<circular>}'],
  ['({ get a() { while (true); } })', '{"a":<getter>}'],
])('%s prints for a person, and is only described in a pipe', async (line, printed) => {
  expect(await type(line, 'screen')).toBe(printed)
  expect(await type(line)).toContain('not plain data')
})
