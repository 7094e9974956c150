/**
 * Tests that a course, a workspace and tokens from the second release (704f9d80) work unchanged. That release
 * made the files in `second/`, and `said.json` holds excerpts of its output, so they never change.
 */
// @module-tag full
import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { PROGRAM, Terminal } from '../e2e/terminal.ts'
import { filesUnder, readText } from '../house/source.ts'
import { expectLines } from './saidLines.ts'

const HERE = 'test/compatible/second'
const FULL = { timeout: 300_000 }
const home = realpathSync(mkdtempSync(join(tmpdir(), 'splitbrain-compatible-')))
const workspace = join(home, 'workspace')

beforeAll(() => cpSync(join(packageRoot(), HERE), home, { recursive: true }))
afterAll(() => rmSync(home, { recursive: true, force: true }))

function run(...words: readonly string[]): { readonly exit: number | null; readonly out: string } {
  const { XDG_CONFIG_HOME: _, ...env } = process.env
  const { status, stdout } = spawnSync(process.execPath, [PROGRAM, '--course', 'course', ...words], {
    cwd: home,
    encoding: 'utf8',
    env: { ...env, HOME: home, SPLITBRAIN_WORKSPACE: workspace },
  })
  return { exit: status, out: stdout }
}

const said = JSON.parse(readText(`${HERE}/said.json`)) as {
  readonly [name: string]: {
    readonly words: readonly string[]
    readonly exit: number
    readonly says: object | readonly string[]
  }
}

test('the exercise still counts as passed', FULL, () => {
  const { words, says } = said['status']!
  const { exercises } = JSON.parse(run(...words).out) as { exercises: { id: string }[] }
  expect({ exercises: exercises.filter(({ id }) => id === 'tickets') }).toMatchObject(says)
})

test.each(Object.entries(said).filter(([name]) => name !== 'status'))(
  '%s gives the same result',
  FULL,
  (_, { words, exit, says }) => {
    const now = run(...words)
    if (Array.isArray(says)) expectLines(now.out, says)
    else expect(JSON.parse(now.out)).toMatchObject(says)
    expect(now.exit).toBe(exit)
  },
)

test('class counts each answer for the question that was asked', () => {
  const { questions } = JSON.parse(run('class', 'workspace', '--json').out) as {
    questions: { lesson: string; cell: string; chosen: number[] }[]
  }
  const answers = questions.map(({ lesson, cell, chosen }) => [`${lesson} ${cell}`, chosen.indexOf(1)])
  expect(Object.fromEntries(answers)).toEqual({
    'leases invalidation-race': 1,
    'leases slow-clock': 0,
    'leases clock-offset': 1,
    'leases start-of-term': 0,
    'leases server-restart': 2,
    'tickets cell-1': 1,
  })
})

test('these commands have changed nothing in the workspace', () => {
  const files = filesUnder(`${HERE}/workspace`)
  expect(files.length).toBeGreaterThan(5)
  for (const file of files)
    expect(readFileSync(join(home, file.slice(HERE.length + 1)), 'utf8')).toBe(readText(file))
})

function openNotebook(lesson: string): Terminal {
  const words = ['--course', join(home, 'course'), 'learn', lesson]
  const terminal = new Terminal({ columns: 100, rows: 150, words, workspace })
  onTestFinished(() => terminal.close())
  return terminal
}

test('the notebook of tickets opens where it was closed, with its answers and cells', FULL, async () => {
  await openNotebook('tickets').sees(/What happens +◀ you[\s\S]*Figure 2\.1[\s\S]*given: 2/)
})

test('the notebook of leases opens at the cell that had the focus, below its answer', FULL, async () => {
  const terminal = openNotebook('leases')
  await terminal.sees(/┃ ▷ Your cell[\s\S]*> cluster deposit/)
  terminal.type('\x1b[5~')
  // The answer is marked as chosen, or quoted if the question has been reworded since.
  await terminal.sees(/Ask all caches +◀ you|earlier version of this question: Ask all caches/)
})
