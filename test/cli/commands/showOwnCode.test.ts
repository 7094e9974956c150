/** Tests that `show code` quotes the function that runs, whatever the variables around it are called. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { runCli } from '../../e2e/runCli.ts'
import { readText } from '../../house/source.ts'
import { scratch } from '../../systems/runtime/scratch.ts'

const DECOY = `
const db = defineNode({
  start: () => ({ says: 'DECOY' }),
  on: { book(state) { state.says = 'DECOY' } },
  timers: { expire(state) { state.says = 'DECOY' } },
})`

/** Returns the words in capitals that the commands print. */
function quoteDesign(code: string, input: string, others = {}): string[] {
  const cwd = scratch()
  const file = Object.keys(others).length === 0 ? 'seats.md' : 'seats.ts'
  const text = file === 'seats.md' ? `\`\`\`ts protocol\n${code}\n\`\`\`\n` : code
  for (const [name, own] of Object.entries({ ...others, [file]: text })) writeFileSync(join(cwd, name), own)
  const { status, stdout, stderr } = runCli(['repl', file], { cwd, input })
  expect(status, stderr).toBe(0)
  return stdout.match(/\b[A-Z]{4,}\b/g) ?? []
}

const withRole = (node: string, more = ''): string =>
  `export default defineProtocol({ name: 'seats', roles: { db: ${node} }, ${more} })`

test.each(['', 'invariants: { Any: () => true }'])('a role that is named like another node: %j', (more) => {
  const code = `${DECOY}
    const fixedDb = defineNode({
      start: () => ({ says: 'START' }),
      on: { book(state) { state.says = 'BOOK' } },
      timers: { expire(state) { state.says = 'EXPIRE' } },
    })
    ${withRole('fixedDb', more)}`
  const input = 'show code db.start\nshow code db.on.book\nshow code expire\n'
  expect(quoteDesign(code, input)).toEqual(['START', 'BOOK', 'EXPIRE'])
})

test.each([
  ['is declared elsewhere', "function take(state) { state.says = 'RUNS' }", '{ book: take }'],
  ['comes from a factory', "const make = () =>\n  (state) => { state.says = 'RUNS' }", '{ book: make() }'],
  [
    'shares its first line',
    '',
    "{ other: () => {}, book(state, _, __, f = () => 1) {\n state.says = 'RUNS'\n} }",
  ],
  [
    'follows an enum',
    "enum Kind { a }\nconst take =\n  (state) => {\n state.says = 'RUNS' + Kind.a\n}",
    '{ book: take }',
  ],
])('a handler that %s', (_, declaration, on) => {
  const code = [DECOY, declaration, withRole(`{ ...db, on: ${on} }`)].join('\n')
  expect(quoteDesign(code, 'show code db.on.book\n')).toEqual(['RUNS'])
})

test('a handler from another file', () => {
  const code = `import { on } from './other.ts'\n${DECOY}\n${withRole('{ ...db, on }')}`
  const other = "export const on = { book(state) { state.says = 'RUNS' } }"
  expect(quoteDesign(code, 'show code db.on.book\n', { 'other.ts': other })).toEqual(['RUNS'])
})

test('a rule, and a flaw whose function precedes its name', () => {
  const code = `${DECOY}
    const rules = { reply: () => 'DECOY' }
    const fixedRules = { reply: () => 'RIGHT' }
    export const flaws = [
      { is: () => 'FIRST', rule: 'reply', name: 'first' },
      { is: () => 'SECOND', rule: 'reply', name: 'second' },
    ]
    export default defineProtocol({
      name: 'seats', cluster: ['db'], rules: fixedRules, roles: () => ({ db }), properties: [],
    })`
  const input = 'show code rule.reply\ncluster seats rule.reply=first\nshow code rule.reply\n'
  expect(quoteDesign(code, input)).toEqual(['RIGHT', 'FIRST'])
})

test('an answer that exports its node under another name', () => {
  const cwd = scratch()
  const solution = readText('exercises/01-book-once/hidden/solution.ts').replace(
    'export const bank',
    'const fixed',
  )
  const decoy = "const bank = defineNode({ start: () => ({}), on: { add: () => 'DECOY' } })"
  writeFileSync(join(cwd, 'start.ts'), `${solution}\n${decoy}\nexport { fixed as bank }`)
  const { stdout, stderr } = runCli(['repl', '--answer', 'book-once', 'start.ts'], {
    cwd,
    input: 'show code bank.on.add\n',
  })
  expect(stdout, stderr).toContain('ctx.disk.sync()')
  expect(stdout).not.toContain('DECOY')
})

test.each([
  ['11-three-phase-commit', 'coordinator.on.vote', 0],
  ['07-circuit-breaker', 'service.on.call', 2],
])("in %s, %s is quoted only if the checks' node wraps the answer's", (exercise, handler, status) => {
  const solution = join(packageRoot(), 'exercises', exercise, 'hidden/solution.ts')
  const words = ['repl', '--answer', exercise.slice('00-'.length), solution]
  const result = runCli(words, { input: `show code ${handler}\n` })
  expect(result.status, result.stderr).toBe(status)
  expect(status === 0 ? result.stdout : result.stderr).toContain(handler)
})
