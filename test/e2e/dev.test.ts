/**
 * `npm run dev` runs the course from source, including its kernel thread, fuzz workers and check processes.
 */
import { afterEach, expect, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { KEYS, Terminal } from './terminal.ts'

const DEV = ['npm', '--prefix', packageRoot(), 'run', '-s', 'dev', '--'] as const
let terminal: Terminal | null = null

afterEach(() => terminal?.close())

test('opens a lesson from the map and runs fuzz at its prompt', { timeout: 200_000 }, async () => {
  terminal = new Terminal({ columns: 100, rows: 30, run: DEV })
  const t = terminal
  await t.sees('Choose a path', 60_000)
  t.type('m')
  await t.sees(/0 of \d+ lessons/)
  t.type('/two-phase')
  await t.sees('› two-phase')
  t.type(KEYS.enter)
  await t.sees('A customer pays', 60_000)
  t.type('n')
  await t.sees('What do you expect?')
  // Skip the first question, because no cell runs until it is answered.
  t.type('n')
  await t.sees(/\[Enter\] play |←→ step/, 60_000)
  t.type(':')
  await t.sees('The lesson keeps your commands')
  t.type(`cluster two-phase-commit tm rm1 rm2${KEYS.enter}`)
  await t.sees('> cluster two-phase-commit tm rm1 rm2', 60_000)
  t.type(`request client tm begin${KEYS.enter}`)
  await t.sees('> request client tm begin')
  t.type(`fuzz AC1 seeds=300 workers=2${KEYS.enter}`)
  await t.sees('held in 300 random runs', 60_000)
})

test('a check runs the answer', { timeout: 200_000 }, async () => {
  terminal = new Terminal({ columns: 100, rows: 30, run: [...DEV, 'check', 'two-phase-commit'] })
  expect(await terminal.ended(100_000)).toBe(1)
  expect(terminal.written).toContain('splitbrain hint two-phase-commit')
  expect(terminal.written).toContain('Running the remaining checks')
})
