/** Tests that an answer to an earlier exercise gains the starter's new parts, however the learner wrote it. */
import { expect, test } from 'vitest'
import { mergeStarter } from '../../src/exercises/format/mergeStarter.ts'
import { parseTask } from '../../src/exercises/format/parseTask.ts'
import { ModuleOutline } from '../../src/host/source/moduleOutline.ts'

const STARTER = `import { type Context, defineNode, type OperationId } from 'splitbrain'
import { limit } from './given.ts'
type Entry = { op: OperationId }
type In = { type: 'ping'; term: number; entries: Entry[] } | { type: 'submit'; command: string }
type Config = { ms: number }
interface State { log: Entry[] }
/** The last entry. */
const last = (log: Entry[]) => log.at(-1)
const old = () => 1
function size(state: State) { return state.log.length }
function replicate(_state: State, _ctx: Context<Config>): void {}
export const server = defineNode<State, In, Config>({
  start: () => ({ log: [] }),
  on: {
    ping() {},
    submit(state) {
      size(state)
    },
  },
})
`
const HEAD = "import { defineNode } from 'splitbrain'\n"
const PING = "type Rpc = { type: 'ping'; term: number; mine: true } | { type: 'own' }\n"
const node = (on: string) => `export const server = defineNode<Mine, Rpc>({ start: () => ({}), ${on} })\n`

function merged(answer: string): string {
  const text = mergeStarter(new ModuleOutline(HEAD + answer), new ModuleOutline(STARTER), new Set(['old']))!
  return new ModuleOutline(text).text
}

test('adds new messages and fields, and keeps those that the learner invented', () => {
  expect(merged(PING + node('on: { ping() {} }'))).toContain(
    "type Rpc = { type: 'ping'; term: number; mine: true; entries: Entry[] } | { type: 'own' }\n  | { type: 'submit'; command: string }\n",
  )
})

test('adds fields to a message that is declared as an interface', () => {
  const text = merged(`interface Rpc {\n  type: 'ping'\n  term: number\n}\n${node('on: {}')}`)
  expect(text).toContain('  term: number\n  entries: Entry[]\n}')
  expect(text).toContain("defineNode<Mine, Rpc\n  | { type: 'submit'; command: string }>")
})

test('overrides a union that comes from another file', () => {
  expect(merged(`import type { Rpc } from './types.ts'\n${node('on: {}')}`)).toContain(
    "defineNode<Mine, StarterMessage | Exclude<Rpc, { type: StarterMessage['type'] }>>",
  )
})

test("copies given code with its imports, but nothing that needs the starter's state", () => {
  const text = merged(PING + node('on: { ping() {} }'))
  for (const part of [
    "import { type OperationId } from 'splitbrain'",
    "import { limit } from './given.ts'",
    '/** The last entry. */\nconst last',
    'function replicate(_state: Mine, _ctx: Context): void {}',
  ])
    expect(text).toContain(part)
  expect(text).not.toMatch(/function size|const old|interface State/)
})

test("keeps the learner's declaration if the starter has one of the same name", () => {
  expect(merged(`const last = 7\n${PING}${node('on: {}')}`).match(/const last.*/g)).toEqual([
    'const last = 7',
  ])
})

test.each(['on: { ...handlers }', 'on: handlers'])('adds only the missing handler to %s', (on) => {
  const text = merged(`${PING}const handlers = { ping() {} }\n${node(on)}`)
  expect(text).toMatch(/on: \{\n +submit\(state\) \{\n.*\n +\/\/ +size\(state\)\n +\},\s+\.\.\.handlers/)
})

test('returns null for a file that defines none of the nodes', () => {
  expect(mergeStarter(new ModuleOutline(PING), new ModuleOutline(STARTER), new Set())).toBeNull()
})

test.each([
  ['extends: [a, b]', '"extends" is not the name of an exercise'],
  ['extends: next', 'an exercise cannot extend itself'],
  ['changes: [Add a log.]', '"changes" needs "extends"'],
])('rejects the front matter %s', (fields, message) => {
  expect(() => parseTask('next', `---\n${fields}\n---\n# Next\n`)).toThrow(message)
})
