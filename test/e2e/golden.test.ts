/** Compares screens with the images shown in the docs. `npm run test:all -- golden --update` redraws them. */
// @module-tag long
import { mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterEach, expect, inject, test } from 'vitest'
import { LOST_COORDINATOR, sessionAfter } from '../cli/lostCoordinator.ts'
import { TWO_LEADERS } from '../cli/twoLeaders.ts'
import { svgOf } from './svg.ts'
import { KEYS, Terminal } from './terminal.ts'

const GOLDEN = fileURLToPath(new URL('../golden/', import.meta.url))
const SOLUTION = fileURLToPath(
  new URL('../../exercises/09-two-phase-commit/hidden/solution.ts', import.meta.url),
)

const SAVED = new Date('2026-01-01T14:02:00Z')

const workspace = mkdtempSync(join(tmpdir(), 'splitbrain-'))
let terminal: Terminal | null = null

afterEach(() => {
  terminal?.close()
  rmSync(workspace, { recursive: true, force: true })
})

/**
 * Compares the screen with its golden image. `again` repeats an action that a busy machine may have cut
 * short.
 */
async function golden(name: string, t: Terminal, again: () => Promise<void> = async () => {}): Promise<void> {
  const file = join(GOLDEN, `${name}.svg`)
  await t.quiet()
  if (inject('update')) {
    mkdirSync(GOLDEN, { recursive: true })
    writeFileSync(file, svgOf(t))
  }
  const golden = readFileSync(file, 'utf8')
  for (let i = 0; i < 2 && svgOf(t) !== golden; i++) {
    await again()
    await t.quiet(1_000)
  }
  expect(svgOf(t), `the screen is now:\n${t.text()}`).toBe(golden)
}

test('the map of a small course', async () => {
  const file = fileURLToPath(new URL('./smallCourse.ts', import.meta.url))
  terminal = new Terminal({ columns: 80, rows: 24, run: [process.execPath, '--import', 'tsx', file] })
  await terminal.sees('? more', 60_000)
  await golden('map', terminal)
})

test('the welcome screen crashes a Raft leader with one key', { tags: 'ci' }, async () => {
  terminal = new Terminal({ columns: 80, rows: 24, workspace })
  await terminal.sees('[Enter] crash n1')
  terminal.type(KEYS.enter)
  await terminal.sees(/You crashed n1, and the others elected n[23]/)
})

test('the map of the real course opens', async () => {
  terminal = new Terminal({ columns: 80, rows: 24, workspace })
  await terminal.sees('Choose a path')
  terminal.type('m')
  await terminal.sees(/0 of \d+ lessons/)
  await terminal.sees('01 Faults and retries')
})

test('a lesson with a run', { tags: 'ci' }, async () => {
  terminal = new Terminal({ columns: 80, rows: 30, workspace, words: ['learn', '09'] })
  await terminal.sees('? more')
  await terminal.toFirstPicture()
  await golden('lesson', terminal)
})

test.each([
  ['card', 'en', 'Tab skip', '←→ step', '· Figure 9.6'],
  ['card.zh-CN', 'zh-CN', 'Tab 跳过', '←→ ', '· 图 9.6'],
])('a figure beside its %s', async (name, language, question, figure, stepping) => {
  const words = ['learn', '09', '--section', 'Durable votes and decisions', '--language', language]
  terminal = new Terminal({ columns: 140, rows: 40, workspace, words })
  await terminal.sees(question)
  terminal.type('n')
  await terminal.sees(figure)
  terminal.type('F')
  await terminal.sees(stepping)
  await golden(name, terminal)
})

test('the debugger, on a trace in which the coordinator crashes', async () => {
  const token = sessionAfter(LOST_COORDINATOR).token()
  terminal = new Terminal({ columns: 124, rows: 26, workspace, words: ['debug', token] })
  await terminal.sees('step 7 of 7')
  terminal.type('v')
  await terminal.sees('step 4 of 7')
  terminal.type('l')
  await terminal.sees('after step 5')
  await golden('timeline', terminal)
})

test('the live cluster, with a Raft leader on each side of a partition', async () => {
  const token = sessionAfter(TWO_LEADERS).token()
  terminal = new Terminal({ columns: 100, rows: 26, workspace, words: ['debug', token] })
  await terminal.sees(/step (\d+) of \1/)
  await terminal.sees(/is leader in term 2/)
  await golden('cluster', terminal)
})

test('a check that fails', { timeout: 120_000 }, async () => {
  terminal = new Terminal({ columns: 80, rows: 30, workspace })
  await terminal.sees('Choose a path')
  terminal.type('m')
  await terminal.sees(/0 of \d+ lessons/)
  terminal.type(`\t\t${KEYS.enter}`)
  await terminal.sees('▸ ○ 09')
  // The map lists exercises once a lesson is begun.
  terminal.type(KEYS.enter)
  await terminal.sees(/^ 09 Two-phase commit/)
  terminal.type('q')
  await terminal.sees('Exercise: ')
  terminal.type(KEYS.down)
  await terminal.sees('begin the exercise')
  terminal.type(KEYS.enter)
  await terminal.sees('Start here')
  const forgets = readFileSync(SOLUTION, 'utf8').replaceAll('ctx.disk.sync()', 'void ctx')
  const answer = join(workspace, 'answers', 'two-phase-commit', 'start.ts')
  writeFileSync(answer, forgets)
  await terminal.sees(/\d+ of \d+ checks passed/, 60_000)
  const t = terminal
  // The title shows when the answer was saved, and this edit counts as a save.
  utimesSync(answer, SAVED, SAVED)
  await t.sees(/saved 14:02 +\d+ of \d+ checks passed/, 60_000)
  await golden('check', t, async () => {
    t.type('?/it now\r')
    await t.sees('checking')
    await t.sees(/\d+ of \d+ checks passed/, 60_000)
  })
})
