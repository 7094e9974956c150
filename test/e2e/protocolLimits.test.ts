/** Tests that a course's protocol is limited on every thread, and that signals work while it runs. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { expect, onTestFinished, test, vi } from 'vitest'
import { PROGRAM } from './terminal.ts'

const ALLOCATE = 'for (const all = []; ; ) all.push(new Array(1e6).fill(1))'
const OPTIONS = { timeout: 120_000 }

/** Starts the program on a course whose protocol runs the given statements at load and in its handler. */
function start(atLoad: string, inHandler: string, ...words: readonly string[]): ChildProcess {
  const course = mkdtempSync(join(tmpdir(), 'splitbrain-'))
  mkdirSync(join(course, 'protocols'))
  writeFileSync(join(course, 'course.yaml'), 'title: C\nid: c-1\nlessons:\n  - first-faults\n')
  writeFileSync(
    join(course, 'protocols', 'hog.ts'),
    `import { defineNode, defineProtocol } from 'splitbrain'
    ${atLoad}
    export const hog = defineProtocol({
      name: 'hog',
      cluster: ['n1'],
      requests: { go: { to: 'server', fields: {}, says: 'goes' } },
      roles: () => ({ server: defineNode({ start: () => ({}), on: { go() { ${inHandler} } } }) }),
      properties: [{ name: 'Ok', says: 'ok', first: 0, see: (n) => n, judge: { kind: 'always', broken: () => null } }],
    })`,
  )
  const flags = ['--course', course, '--workspace', join(course, 'workspace')]
  const program = spawn(process.execPath, [PROGRAM, ...flags, ...words], {
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  onTestFinished(() => {
    program.kill('SIGKILL')
    rmSync(course, { recursive: true, force: true })
  })
  return program
}

test.each([
  ['loading the file', ALLOCATE, '', ['status']],
  ['server: on.go', '', ALLOCATE, ['fuzz', 'hog', '--workers', '2']],
])('%s is stopped at the memory limit', OPTIONS, async (label, atLoad, inHandler, words) => {
  const program = start(atLoad, inHandler, ...words)
  const [stderr, [code]] = await Promise.all([text(program.stderr!), once(program, 'exit')])
  expect(stderr).toBe(
    `splitbrain: protocols/hog.ts: ${label} was stopped because it allocated more than 512 MB of memory. Look for an array, string or Map that is very large or keeps growing\n`,
  )
  expect(code).toBe(3)
})

test.runIf(process.platform === 'linux')(
  'Ctrl-C ends a protocol that hangs while loading',
  OPTIONS,
  async () => {
    const program = start(`/^(a+)+$/.test('a'.repeat(50) + '!')`, '', 'status')
    const exit = once(program, 'exit')
    const cpuSeconds = (): number =>
      Number(spawnSync('ps', ['-o', 'times=', '-p', String(program.pid)]).stdout)
    await vi.waitUntil(() => cpuSeconds() >= 2, { ...OPTIONS, interval: 200 })
    program.kill('SIGINT')
    const [code, signal] = await exit
    expect(signal ?? code).toBeOneOf(['SIGINT', 130])
  },
)
