/**
 * The debugger in a real terminal at three sizes: stepping through a token's trace, branching, copying and
 * saving.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { LOST_COORDINATOR, sessionAfter } from '../cli/lostCoordinator.ts'
import { KEYS, Terminal } from './terminal.ts'

let terminal: Terminal | null = null

afterEach(() => {
  terminal?.close()
  terminal = null
})

test.each([
  [80, 24],
  [120, 40],
  [40, 20],
])('a counterexample is debugged in %i columns and %i rows', { timeout: 60_000 }, async (columns, rows) => {
  const t = new Terminal({ columns, rows, words: ['debug', sessionAfter(LOST_COORDINATOR).token()] })
  terminal = t
  await t.sees('step 7 of 7')
  t.type('v')
  await t.sees('is violated here')
  await t.sees('step 4 of 7')
  t.type(`${KEYS.left}${KEYS.up}`)
  await t.sees('Deliver “prepare t1” from tm to')
  t.type(KEYS.enter)
  await t.sees('branch 1, from step 3')
  await t.sees('step 4 of 4')
  t.type('s')
  await t.sees('save as:')
  await t.sees(/\[Enter\] save +Esc leave/)
  t.type(`other-way${KEYS.enter}`)
  await t.sees('Saved')
  const file = join(t.home, 'workspace', 'stories', 'other-way.story')
  expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({ program: 'two-phase-commit' })
  t.type('y')
  await t.sees('sb1.')
  const copied = /\u001b\]52;c;([^\u0007]+)\u0007/.exec(t.written)
  expect(Buffer.from(copied![1]!, 'base64').toString()).toMatch(/^sb1\.[\w-]+$/)
  t.type(KEYS.esc)
  await t.sees('step 4 of 4')
  t.type('O')
  await t.sees('step 3 of 7')
  t.type('?')
  await t.sees('[Enter] do it')
  t.type('q')
  await t.sees('step 3 of 7')
  t.type('q')
  expect(await t.ended()).toBe(0)
  expect(t.written).toContain('\u001b[?1049l')
})

test('branching in the debugger leaves the lesson unchanged', {
  timeout: 60_000,
}, async () => {
  const t = new Terminal({ columns: 100, rows: 40, words: ['learn', '09'] })
  terminal = t
  await t.sees('? more')
  await t.toFirstPicture()
  await t.quiet()
  const before = t.text()
  t.type('t')
  await t.sees('step 7 of 7')
  t.type(KEYS.left)
  await t.sees('after step 6')
  t.type(`${KEYS.down}x`)
  await t.sees('branch 1, from step 6')
  t.type('q')
  await t.sees(before)
  expect(t.text()).toBe(before)
})

test('the prompt offers to continue from a branch, but not from the original run', async () => {
  const t = new Terminal({ columns: 100, rows: 40, words: ['repl', 'two-phase-commit'] })
  terminal = t
  await t.sees('two-phase-commit: tm rm1 rm2')
  t.type(`request client tm begin tx=t1${KEYS.enter}`)
  await t.sees('> request')
  t.type('\u0014')
  await t.sees('after step')
  t.type(`${KEYS.down}x`)
  await t.sees('✗ down')
  t.type('O')
  t.type('q')
  await t.sees('Try ↓')
  expect(t.text()).not.toContain('› replay')
  t.type('\u0014')
  await t.sees('after step')
  t.type(`${KEYS.down}x`)
  await t.sees('✗ down')
  t.type('q')
  await t.sees('Press Enter to continue from your branch.')
})
