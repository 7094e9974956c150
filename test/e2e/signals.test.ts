/** Signals during a search: the program and its children exit immediately, and it reports why. */
// @module-tag long
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { designSource, withStore } from '../project/stores.ts'

const PROGRAM = fileURLToPath(new URL('../../cli/splitbrain.cjs', import.meta.url))
const HEAVY = 'explore LogMatching crashes=2 drops=2 timeouts=6 worlds=50000000'

/** Lists the running descendants of a process. */
function children(pid: number): number[] {
  const { stdout } = spawnSync('ps', ['-o', 'pid=', '--ppid', String(pid)], { encoding: 'utf8' })
  return stdout.split('\n').flatMap((line) => (line.trim() === '' ? [] : [Number(line)]))
}

function runs(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

test.each([
  ['SIGINT', 130],
  ['SIGTERM', 143],
  ['SIGHUP', 129],
] as const)(
  '%s ends a search with its thread, and the compiler of typed lines',
  { timeout: 60_000 },
  async (signal, code) => {
    const program = spawn(process.execPath, [PROGRAM, 'repl', 'raft-log'], {
      stdio: ['pipe', 'pipe', 'inherit'],
    })
    const ended = new Promise((resolve) => program.on('exit', resolve))
    const typed = new Promise<void>((resolve) =>
      program.stdout.on('data', (text) => {
        if (String(text).includes('42')) resolve()
      }),
    )
    program.stdin.write(`6 * 7\n${HEAVY}\n`)
    await typed
    const compiler = children(program.pid!)
    expect(compiler).toHaveLength(1)
    await new Promise((resolve) => setTimeout(resolve, 300))
    program.kill(signal)
    expect(await ended).toBe(code)
    // The child exits once its parent is gone, which can take a while on a busy machine.
    for (let i = 0; i < 200 && compiler.some(runs); i++)
      await new Promise((resolve) => setTimeout(resolve, 50))
    expect(compiler.filter(runs)).toEqual([])
  },
)

const FUZZ = ['fuzz', 'raft-log', 'LogMatching', '--seeds', '9999999']

describe('an interrupted search command reports its progress', { timeout: 60_000 }, () => {
  test.each([
    ['SIGINT', 130, FUZZ, /^LogMatching {2}gave up: stopped after [\d,]+ runs?$/],
    ['SIGTERM', 143, [...FUZZ, '--workers', '3'], /^LogMatching {2}gave up: stopped after [\d,]+ runs?$/],
    [
      'SIGINT',
      130,
      ['explore', 'raft-log', 'LogMatching', '--timeouts', '6', '--states', '9999999'],
      /^LogMatching {2}gave up: stopped by hand$/,
    ],
  ] as const)('%s, exit code %i: %s', async (signal, code, words, says) => {
    const { out, exit } = await signalled(words, signal)
    expect(exit).toBe(code)
    expect(out.split('\n')[0]).toMatch(says)
    expect(out.replace(/\s+/g, ' ')).toMatch(
      /This is not a pass: a counterexample may exist beyond this limit\. Checked [\d,a-z ]+;.*\.$/,
    )
  })

  test('its JSON output is complete', { tags: 'ci' }, async () => {
    const { out, exit } = await signalled([...FUZZ, '--workers', '2', '--json'], 'SIGINT')
    expect(exit).toBe(130)
    expect(JSON.parse(out)).toMatchObject({ verdicts: [{ property: 'LogMatching', kind: 'gaveUp' }] })
  })

  test('an interrupt before the search starts reports nothing and starts nothing', async () => {
    const after = Array.from({ length: 60 }, () => 'run 20s').join('; ')
    const { out, exit } = await signalled([...FUZZ, '--after', after], 'SIGINT')
    expect([out, exit]).toEqual(['', 130])
  })
})

test('Ctrl-C ends a scenario file immediately, although its thread is busy', {
  timeout: 60_000,
}, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-signals-'))
  const file = join(folder, 'heavy.scenario')
  writeFileSync(file, `cluster raft-log n1 n2 n3\n${HEAVY}\n`)
  // A process killed by a signal has no exit code; a shell reports 130.
  expect(await signalled(['run', file], 'SIGINT')).toEqual({ exit: null, out: '' })
  rmSync(folder, { recursive: true })
})

test('Ctrl-C stops a deep check of a store, which reports what it has', { timeout: 300_000 }, async () => {
  const { out, exit } = await withStore(designSource('oneServer'), async (file) => {
    const workspace = join(dirname(file), 'workspace')
    const words = [PROGRAM, '--workspace', workspace, 'check', 'store-durable', file, '--deep']
    const program = spawn(process.execPath, words, { detached: true, stdio: ['ignore', 'pipe', 'pipe'] })
    const [out, ended] = [text(program.stdout), once(program, 'close')]
    for await (const line of createInterface(program.stderr)) if (/^\d+%/.test(line)) break
    // A terminal signals the whole process group, which includes the forks.
    process.kill(-program.pid!, 'SIGINT')
    program.stderr.resume()
    return { out: await out, exit: (await ended)[0] }
  })
  expect(exit).toBe(130)
  expect(out).toContain('The rest of the deep check, which was stopped.')
})

/** Returns a process's CPU time, which `ps` prints as `00:00:02` or `0:02.31`. */
function cpuSeconds(pid: number): number {
  const { stdout } = spawnSync('ps', ['-o', 'time=', '-p', String(pid)], { encoding: 'utf8' })
  return stdout.split(':').reduce((seconds, part) => 60 * seconds + Number(part), 0)
}

/** Sends a signal to a running command, and returns its output and exit code. */
async function signalled(words: readonly string[], signal: NodeJS.Signals) {
  const program = spawn(process.execPath, [PROGRAM, ...words], { stdio: ['ignore', 'pipe', 'ignore'] })
  let out = ''
  program.stdout.on('data', (text) => {
    out += text
  })
  const ended = new Promise((resolve) => program.on('close', resolve))
  // Waiting for CPU time ensures that the work has started, however busy the machine is.
  while (program.exitCode === null && cpuSeconds(program.pid!) < 2)
    await new Promise((resolve) => setTimeout(resolve, 100))
  program.kill(signal)
  return { exit: await ended, out: out.trimEnd() }
}
