/** Measures a learner's first waits beside the last release. They are wall-clock times, so use an idle machine. */
import { execFileSync } from 'node:child_process'
import { cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { spawn } from '@lydell/node-pty'
import { temporaryFolder } from '../../src/host/files/temporaryFolder.ts'
import { besideRelease, PARTS } from './besideRelease.ts'

const BESIDE = { unit: 'wall s' }

/** Builds a new copy, as `prepare` does under `npm ci`. */
function buildSeconds(root: string): number {
  const copy = temporaryFolder()
  for (const part of PARTS) cpSync(join(root, part), join(copy, part), { recursive: true })
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'), 'junction')
  const env = { ...process.env, npm_command: 'ci', npm_config_local_prefix: copy }
  const start = performance.now()
  execFileSync(process.execPath, ['cli/build/build.mjs'], { cwd: copy, env })
  const seconds = (performance.now() - start) / 1000
  rmSync(copy, { recursive: true })
  return seconds
}

/** Checks a failing answer to `raft-log` on a terminal, and returns the seconds until its first failure and its end. */
async function checkSeconds(root: string, source: string, edit = (text: string) => text) {
  const cwd = temporaryFolder()
  writeFileSync(
    join(cwd, 'start.ts'),
    edit(readFileSync(join(root, 'exercises/24-raft-log', source), 'utf8')),
  )
  const words = [join(root, 'cli/splitbrain.cjs'), '--workspace', 'work', 'check', 'raft-log', 'start.ts']
  const start = performance.now()
  const elapsed = () => (performance.now() - start) / 1000
  const pty = spawn(process.execPath, words, {
    cwd,
    name: 'xterm',
    env: { ...process.env, LC_ALL: 'C.UTF-8' },
  })
  let first: number | undefined
  pty.onData((text) => {
    if (text.includes('✗')) first ??= elapsed()
  })
  await new Promise((resolve) => pty.onExit(resolve))
  if (first === undefined) throw new Error(`${source} failed no check in ${root}`)
  return { first, end: elapsed() }
}

const withoutSync = (text: string): string => text.replaceAll('ctx.disk.sync()', 'void 0')

/** Returns the CPU seconds of a process that only imports the library. */
function importSeconds(root: string): number {
  const code =
    "await import('splitbrain'); const { user, system } = process.cpuUsage(); console.log(user + system)"
  return Number(execFileSync(process.execPath, ['--input-type=module', '-e', code], { cwd: root })) / 1e6
}

export const waitRows = {
  "beside the release: import 'splitbrain'": () => besideRelease({ target: 0.6, pairs: 15 }, importSeconds),
  'beside the release: the build in npm ci': () => besideRelease(BESIDE, buildSeconds),
  "beside the release: a failing check's first word": () =>
    besideRelease(
      BESIDE,
      async (root) => (await checkSeconds(root, 'hidden/solution.ts', withoutSync)).first,
    ),
  'beside the release: an untouched starter': () =>
    besideRelease(BESIDE, async (root) => (await checkSeconds(root, 'start.ts')).end),
}
