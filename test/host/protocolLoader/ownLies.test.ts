/** Tests the lies that a course's protocol declares, and how the generators add them to its file. */
// @module-tag full
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { withField } from '../../../cli/commands/new/source/copyDefinition.ts'
import { runCli } from '../../e2e/runCli.ts'
import { scratch } from '../../systems/runtime/scratch.ts'

const naive = (lies) => `import { defineNode, defineProtocol, property } from 'splitbrain'
const member = defineNode({
  start: (ctx) => (ctx.self === 'n1' && ctx.broadcast({ type: 'send', value: 'A' }), {}),
  on: { send: (_, { body }, ctx) => ctx.output({ type: 'deliver', value: body.value }) },
})
const onlyA = property({
  name: 'OnlyA',
  first: 'A',
  see: (last, seen) => (seen.kind === 'output' ? seen.body.value : last),
  judge: { kind: 'always', broken: (last) => (last === 'A' ? null : 'delivers ' + last) },
})
export const naive = defineProtocol({
  name: 'naive', cluster: ['n1', 'n2'], roles: () => ({ member }), properties: [onlyA], lies: ${lies},
})
`

test.each([
  ["{ send: { value: ['B'] } }", 1, /delivers B/],
  ["(_, liar) => [{ type: 'send', value: typeof liar.sign(liar.self, 1) }]", 1, /delivers string/],
  ["(_, liar) => [{ type: 'send', value: liar.sign('n2', 1) }]", 2, /lies failed: .*cannot sign for n2/],
  ['() => { for (;;); }', 2, /naive: lies failed/],
  ["() => ['B']", 2, /lies failed: .*must return a list of messages/],
  ["{ send: ['B'] }", 2, /naive\.ts: lies\.send of naive must list values for each field/],
])(
  'a search with lies: %s',
  (lies, code, text) => {
    const cwd = scratch()
    mkdirSync(join(cwd, 'protocols'))
    writeFileSync(join(cwd, 'course.yaml'), 'title: T\nlessons: [cap]\n')
    writeFileSync(join(cwd, 'protocols/naive.ts'), naive(lies))
    const words = 'explore naive OnlyA --byzantine n1 --lies 1 --course . --workspace w'.split(' ')
    const { status, stdout, stderr } = runCli(words, { cwd })
    expect((stdout + stderr).replace(/\s+/g, ' ')).toMatch(text)
    expect(status).toBe(code)
  },
  60_000,
)

test.each([
  ["{ name: 'é中' }", "{ name: 'é中',\nlies, }"],
  ["{\r\n  name: 'p', // why\r\n}", "{\r\n  name: 'p', // why\r\nlies,\r\n}"],
  ['shared', null],
])('a field is added to the definition %j', (before, after) => {
  const file = (definition) => definition && `export const p = defineProtocol(${definition})`
  expect(withField({ file: 'p.ts', exportName: 'p' }, file(before), ['lies,'])).toBe(file(after))
})
