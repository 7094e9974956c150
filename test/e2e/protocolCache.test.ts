/** The cache of compiled code and protocols never changes what a command prints. */
import { execFile } from 'node:child_process'
import { chmodSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { beforeEach, expect, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { scratch } from '../systems/runtime/scratch.ts'
import { runCli } from './runCli.ts'
import { PROGRAM } from './terminal.ts'

const protocolWith = (limit: string): string => `
  import { defineNode, defineProtocol, property } from 'splitbrain'
  import { LIMIT } from './lib/limit.ts'
  const counter = defineNode({
    start: (ctx) => (ctx.arm('tick', 1), { count: 0 }),
    on: {},
    timers: { tick: (state, ctx) => void (++state.count < ${limit} && ctx.arm('tick', 1)) },
  })
  const judge = { kind: 'always', broken: () => null }
  export const counting = defineProtocol({
    name: 'counting',
    cluster: ['n1'],
    rules: {},
    roles: () => ({ counter }),
    assign: () => ({ n1: { role: 'counter', peers: [], config: {} } }),
    properties: [property({ name: 'Fine', says: 'nothing breaks', first: 0, see: (fold) => fold, judge })],
  })`

let home: string
let cache: string
const save = (name: string, text: string): void => writeFileSync(join(home, 'protocols', name), text)

beforeEach(() => {
  home = scratch()
  cache = join(home, 'cache')
  mkdirSync(join(home, 'protocols', 'lib'), { recursive: true })
  writeFileSync(join(home, 'course.yaml'), 'title: C\nlessons:\n  - two-phase-commit\n')
  save('counting.ts', protocolWith('LIMIT'))
  save('lib/limit.ts', 'export const LIMIT = 3')
})

function splitbrain(words: readonly string[], user = {}) {
  const env = { ...process.env, HOME: home, NODE_COMPILE_CACHE: cache }
  return promisify(execFile)(process.execPath, [PROGRAM, '--course', home, ...words], { env, ...user })
}

/** Searches the protocol, and returns the number of states. */
async function states(user = {}): Promise<number> {
  const { stdout, stderr } = await splitbrain(['explore', 'counting', '--timeouts', 'any'], user)
  expect(stderr).toBe('')
  return Number(/(\d+) states/.exec(stdout)?.[1])
}

/** Returns our files, without the folder of Node's own cache. */
const entries = (): string[] => readdirSync(cache).filter((name) => !name.startsWith('v'))
const writeTimes = (): number[] => entries().map((name) => statSync(join(cache, name)).mtimeMs)
const KINDS = ['kernel', 'program', 'protocols'].map((kind) => expect.stringMatching(`^${kind}-.*-\\w{8}$`))

test('concurrent commands fill the cache, which is then reused until a protocol or its import changes', async () => {
  expect(await Promise.all([states(), states(), states()])).toEqual([4, 4, 4])
  expect(entries()).toEqual(KINDS)
  await states()
  const warm = writeTimes()
  expect(await states()).toBe(4)
  expect(writeTimes()).toEqual(warm)
  save('lib/limit.ts', 'export const LIMIT = 5')
  expect(await states()).toBe(6)
  save('counting.ts', protocolWith('LIMIT + 1'))
  expect(await states()).toBe(7)
  expect(entries()).toEqual(KINDS)
  save('lib/limit.ts', 'export const LIMIT =')
  await expect(states()).rejects.toThrow('protocols/lib/limit.ts:1')
})

test('damaged entries are replaced', async () => {
  await states()
  for (const file of entries().map((name) => join(cache, name)))
    writeFileSync(file, readFileSync(file).fill('x', 500, 600))
  const damaged = writeTimes()
  expect(await states()).toBe(4)
  expect(writeTimes().filter((time, i) => time === damaged[i])).toEqual([])
})

test('an outdated cache that is read-only does no harm', async () => {
  await states()
  const stored = writeTimes()
  save('lib/limit.ts', 'export const LIMIT = 5')
  chmodSync(home, 0o755)
  for (const name of entries()) chmodSync(join(cache, name), 0o444)
  chmodSync(cache, 0o555)
  try {
    // Root can write anywhere, so switch to the user `nobody`.
    expect(await states(process.geteuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {})).toBe(6)
  } finally {
    chmodSync(cache, 0o755)
  }
  expect(writeTimes()).toEqual(stored)
})

test('the compiler still loads after cached protocols have locked the thread down', async () => {
  await states()
  const solution = join(packageRoot(), 'exercises/09-two-phase-commit/hidden/solution.ts')
  const { stdout } = await splitbrain(['check', 'two-phase-commit', solution, '--json'])
  expect(JSON.parse(stdout)).toMatchObject({ verdict: 'passed' })
})

test("Node's switch turns the cache off", () => {
  const env = { NODE_COMPILE_CACHE: cache, NODE_DISABLE_COMPILE_CACHE: '1' }
  expect(runCli(['--course', home, 'explore', 'counting'], { env }).status).toBe(0)
  expect(readdirSync(home)).not.toContain('cache')
})
