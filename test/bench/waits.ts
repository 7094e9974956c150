/** Measures a learner's first waits beside release 1.1.0. They are wall-clock times, so use an idle machine. */
import { execFileSync } from 'node:child_process'
import { cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { spawn } from '@lydell/node-pty'
import { temporaryFolder } from '../../src/host/files/temporaryFolder.ts'
import { besideRelease, PARTS, RELEASE_1_1 } from './besideRelease.ts'

const BESIDE = { name: RELEASE_1_1, unit: 'wall s' }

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

export const waitRows = {
  'beside 1.1.0: the build in npm ci': () => besideRelease({ ...BESIDE, target: 0.5 }, buildSeconds),
  "beside 1.1.0: a failing check's first word": () =>
    besideRelease(
      BESIDE,
      async (root) => (await checkSeconds(root, 'hidden/solution.ts', withoutSync)).first,
    ),
  'beside 1.1.0: an untouched starter': () =>
    besideRelease(BESIDE, async (root) => (await checkSeconds(root, 'start.ts')).end),
}
