/** Tests how the program reports a field that a course's protocol lacks, and a message that it doesn't handle. */
// @module-tag full
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { PROGRAM } from '../../e2e/terminal.ts'
import { scratch } from '../../systems/runtime/scratch.ts'

/** n2 outputs once it receives `done`. The fold says whether it has. */
const own = ({
  judge,
  sent = 'done',
  more = '',
}) => `import { defineNode, defineProtocol, property } from 'splitbrain'
const member = defineNode({
  start: (ctx) => (ctx.self === 'n1' && ctx.send('n2', { type: '${sent}' }), {}),
  on: { done: (_state, _message, ctx) => ctx.output({ type: 'finished' }) },
})
const ends = property({ name: 'Ends', first: false, see: (fold, seen) => fold || seen.kind === 'output', judge: ${judge} })
export const own = defineProtocol({ name: 'own', cluster: ['n1', 'n2'], roles: () => ({ member }), properties: [ends], ${more} })
`

function run(protocol: Parameters<typeof own>[0], command: string, input = '') {
  const cwd = scratch()
  mkdirSync(join(cwd, 'protocols'))
  writeFileSync(join(cwd, 'course.yaml'), 'title: T\n')
  writeFileSync(join(cwd, 'protocols/own.ts'), own(protocol))
  writeFileSync(join(cwd, 'note.md'), `# Note\n\n\`\`\`scenario\n${input}\`\`\`\n`)
  const words = [PROGRAM, '--course', '.', '--workspace', 'workspace', ...command.split(' ')]
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { cwd, input, encoding: 'utf8' })
  return { status, text: (stdout + stderr).replace(/\s+/g, ' ') }
}

const owing = (obligation: string) =>
  `{ kind: 'afterRepair', open: (fold) => (fold ? [] : [{ ${obligation} }]) }`
const NO_STATE = owing("node: 'n2', what: 'finish', why: 'n2 waits'")
const HOLDS = "{ kind: 'always', broken: () => null }"

test.each([
  [NO_STATE, 'an obligation of Ends needs "state"'],
  [owing("node: 'n2', what: 'finish', state: 'waiting'"), 'an obligation of Ends needs "why"'],
  [owing("what: 'finish', why: 'n2 waits', state: 'waiting'"), 'an obligation of Ends needs "node"'],
  ["{ kind: 'afterRepair', open() {} }", 'open of Ends must return a list of obligations'],
  ["{ kind: 'always', broken() {} }", 'broken of Ends must return a description of the violation, or null'],
  ["{ kind: 'eventually', met: () => false }", 'the judge of Ends needs "why"'],
])('the judge %s is a mistake in the protocol', (judge, says) => {
  const { status, text } = run({ judge }, 'explore own Ends --drops 1')
  expect(text).toContain(`own: ${says}`)
  expect(status).toBe(3)
})

test('so is a situation without its steps', () => {
  const { status, text } = run(
    { judge: HOLDS, more: "situations: [{ name: 'late' }]" },
    'fuzz own --seeds 20',
  )
  expect(text).toContain('own: a situation needs "play"')
  expect(status).toBe(3)
})

test.each([
  ['run -', 3],
  ['repl', 3],
  ['fuzz own Ends --workers 2', 3],
  ['notebook note.md --plain', 2],
])('%s names the missing field, and exits with %i', (command, code) => {
  const { status, text } = run({ judge: NO_STATE }, command, 'cluster own\nexplore Ends drops=1\n')
  expect(text).toContain('needs "state"')
  expect(status).toBe(code)
})

test('a search that never needs the missing field passes, as it did in earlier releases', () => {
  expect(run({ judge: NO_STATE }, 'explore own Ends').status).toBe(0)
})

test.each(['explore own', 'fuzz own --seeds 20 --workers 2', 'repl', 'run -', 'notebook note.md --plain'])(
  '%s warns about a misspelled message, and still passes',
  (command) => {
    const { status, text } = run({ judge: HOLDS, sent: 'dome' }, command, 'cluster own\nexplore Ends\n')
    expect(text).toMatch(/n1 sends "dome" to n2, which has no handler for it; did you mean.*"done"\?/)
    expect(status).toBe(0)
  },
)
