/** Tests that `run NOTE.md` reports every check that failed, gave up or didn't run. */
import { symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { runCli } from '../../e2e/runCli.ts'
import { scratch } from '../../systems/runtime/scratch.ts'

const fence = (info: string, text: string) => `\`\`\`${info}\n${text}\n\`\`\`\n\n`

const DESIGN = fence(
  'ts protocol',
  `const db = defineNode({ start: () => ({ term: 0 }), on: { set(state) { state.term += 1 } } })
  export default defineProtocol({
    name: 'terms', roles: { db }, requests: { set: { to: 'db' } },
    invariants: {
      Small: ({ db }) => db.term <= 1,
      Positive: ({ db }) => db.term >= 0,
    },
    eventually: { Raised: ({ db }) => db.term > 0 },
  })`,
)
const SETUP = 'cluster terms\nrequest ann db set\nrequest bob db set'
const search = (more = '') =>
  fence('scenario', `# Expect: violated\n${SETUP}\nexplore Small\nexplore Positive Raised${more}`)
const trial = (commands: string) => `trial(\`${SETUP}; ${commands}\`)`

function run(text: string, ...flags: string[]) {
  const cwd = scratch()
  writeFileSync(join(cwd, 'note.md'), text)
  const { status, stdout, stderr } = runCli(['run', 'note.md', ...flags], { cwd })
  return { status, output: stdout + stderr }
}

test('each property gets one verdict, and an assumption is no warning', () => {
  const { status, output } = run(DESIGN + search(), '--fail-on-warning')
  expect(output.match(/\w+ (?:held|violated)|livelock/g)).toEqual([
    'Small violated',
    'Positive held',
    'Raised held',
    'livelock',
  ])
  expect(status).toBe(0)
})

test.each([
  ['a search that gives up beside an expected violation', DESIGN + search(' states=1'), 4, 'Positive'],
  ['a failed assertion', DESIGN + search() + fence('ts id=a', "console.assert(false, 'oops')"), 1, 'oops'],
  [
    'one in a handler',
    DESIGN.replace('state.term +=', "console.assert(false, 'oops'); $&") + search(),
    1,
    'oops',
  ],
  [
    "a cell that doesn't run",
    `${DESIGN + search()}<details><summary>More</summary>\n${search()}</details>`,
    4,
    'note.md: ',
  ],
  ['a repeated invariant', DESIGN.replace('Positive:', 'Small:') + search(), 3, 'note.md:7'],
])('%s', (_, text, status, named) => {
  expect(run(text)).toEqual({ status, output: expect.stringContaining(named) })
})

const UNDECIDED = `console.assert(${trial('explore Small states=1; check Small')}.verdicts.Small === 'gaveUp')`

test.each([
  ['a trial that gave up', fence('ts id=a', UNDECIDED), 'gaveUp'],
  ['a failed expect in a trial', fence('ts id=a', trial('deliver all; expect Small')), 'expect Small'],
  ['a recorded verdict that differs', search('\n----\nSmall  held in all 3 states'), '----'],
  ['a recorded value that differs', fence('ts id=a', '6 * 7\n---- 2.0\n41'), '----'],
])('%s fails only with --fail-on-warning', (_, cell, named) => {
  const text = DESIGN + search() + cell
  expect(run(text)).toEqual({ status: 0, output: expect.stringContaining(named) })
  expect(run(text, '--fail-on-warning').status).toBe(1)
})

test('a recording that matches gets no warning', () => {
  const text = DESIGN + search() + fence('ts id=a', '6 * 7\n----\n42')
  expect(run(text, '--fail-on-warning')).toMatchObject({ status: 0 })
})

test('a scenario fails on its warnings too', () => {
  const input = 'cluster deposit seed=1 seed=2\n'
  expect(runCli(['run', '-'], { input }).status).toBe(0)
  expect(runCli(['run', '-', '--fail-on-warning'], { input }).status).toBe(1)
})

test.each(['example-app', 'example-design', 'example-tour'])('%s has no warning', (name) => {
  const { status, stdout, stderr } = runCli(['run', `lessons/notebooks/${name}.md`, '--fail-on-warning'])
  expect(status, stdout + stderr).toBe(0)
})

test('a file without an end is refused', () => {
  const cwd = scratch()
  symlinkSync('/dev/zero', join(cwd, 'zero.md'))
  expect(runCli(['run', 'zero.md'], { cwd })).toMatchObject({
    status: 3,
    stderr: expect.stringContaining('60 MB'),
  })
})

test("the results keep their colors, but a file's name can't send escape codes", () => {
  const [cwd, name] = [scratch(), 'a\x1b[2J.md']
  writeFileSync(join(cwd, name), DESIGN + search())
  const { stdout } = runCli(['run', name], { cwd, env: { FORCE_COLOR: '1', NO_COLOR: undefined } })
  expect(stdout).toMatch(/^\x1b\[[\d;]+m✓/)
  expect(stdout).not.toContain('\x1b[2J')
})
