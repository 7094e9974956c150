/** The course in a real terminal: the map, a lesson, stepping through a run, and exiting cleanly. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, describe, expect, test } from 'vitest'
import { KEYS, type Start, Terminal } from './terminal.ts'

let terminal: Terminal | null = null

function open(start: Partial<Start> = {}): Terminal {
  terminal = new Terminal({ columns: 80, rows: 24, ...start })
  return terminal
}

afterEach(() => {
  terminal?.close()
  terminal = null
})

describe.each([
  [80, 24],
  [120, 40],
])('in %i columns and %i rows', (columns, rows) => {
  test('opens a lesson from the map, steps through a run in both directions, and exits', async () => {
    const t = open({ columns, rows })
    await t.sees('[Enter] crash n1')
    t.type('m')
    await t.sees(/0 of \d+ lessons/)
    t.type(`\t\t${KEYS.enter}`)
    await t.sees('▸ ○ 09')
    t.type(KEYS.enter)
    await t.sees(/^ 09 Two-phase commit/)
    // The first run of the lesson, with the prediction before it skipped.
    await t.toFirstPicture()
    t.type('t')
    await t.sees(/ step (\d+) of \1/)
    t.type(KEYS.home)
    await t.sees('before the first step')
    t.type(KEYS.right)
    await t.sees('after step 1')
    t.type(KEYS.left)
    await t.sees('before the first step')
    t.type(KEYS.esc)
    // The debugger offers to step too, and a key that follows Esc at once would be read together with it.
    await t.sees(/^(?!.*before the first step).*┃ Figure.*←→ step/s)
    t.type('q')
    await t.sees(/\d+ min left/)
    t.type('q')
    expect(await t.ended()).toBe(0)
    expect(t.text()).not.toContain('Splitbrain')
  })
})

test('an idle screen writes nothing and is never cleared', async () => {
  const t = open()
  await t.sees('? more')
  await t.quiet()
  const before = t.written.length
  await new Promise((resolve) => setTimeout(resolve, 2_000))
  expect(t.written.length - before).toBe(0)
  t.type('?')
  await t.sees('The twelve keys')
  t.type(KEYS.esc)
  await t.sees('? more')
  expect(t.written.slice(before)).not.toContain('\u001b[2J')
})

test('changing one line writes few bytes', async () => {
  const t = open({ words: ['learn', '09'] })
  await t.sees('? more')
  await t.toFirstRun()
  t.type(':')
  await t.sees('Try ↓')
  // The first letters also change the hints and the footer.
  t.type('cra')
  await t.sees('› cra')
  await t.quiet()
  const before = t.written.length
  t.type('s')
  await t.sees('› cras')
  await t.quiet()
  expect(t.written.length - before).toBeLessThan(400)
})

test('answers a prediction, reports an error at the prompt, and completes a command', async () => {
  const t = open({ words: ['learn', '09'] })
  await t.sees('? more')
  t.type('n1')
  await t.sees(/Correct\.|Incorrect\./)
  await t.toFirstRun()
  t.type(':')
  await t.sees('The lesson keeps your commands')
  t.type(`crsh${KEYS.enter}`)
  await t.sees(/> crsh\n.*Try ↓ +crash /s)
  t.type(`cra${KEYS.tab}`)
  await t.sees('crash inventory')
  t.type(KEYS.esc)
  await t.sees('Esc back')
  t.type(KEYS.esc)
  await t.sees('? more')
})

test("y copies the cell to the terminal's clipboard and redraws only the notice", async () => {
  const t = open({ words: ['learn', '09'] })
  t.type('ny')
  await t.sees('Copied this cell')
  const [, base64 = ''] = /\u001b\]52;c;([A-Za-z0-9+/=]+)\u0007/.exec(t.written) ?? []
  expect(Buffer.from(base64, 'base64').toString()).toMatch(/\n1 .+\n2 /)
})

test('SIGTERM restores the terminal, and the next visit resumes at the same place', async () => {
  const workspace = mkdtempSync(join(tmpdir(), 'splitbrain-'))
  try {
    const t = open({ workspace, words: ['learn', '09'] })
    await t.toFirstPicture()
    t.signal('SIGTERM')
    expect(await t.ended()).toBe(143)
    expect(t.written).toContain('\u001b[?1049l')
    t.close()
    const again = open({ workspace })
    // The cell's output and the current cell are both restored.
    await again.sees(/┃ Figure 9\.\d.*←→ step/s)
  } finally {
    rmSync(workspace, { recursive: true, force: true })
  }
})

test('Ctrl-C exits with 130 and restores the terminal', async () => {
  const t = open()
  await t.sees('? more')
  t.type(KEYS.ctrlC)
  expect(await t.ended()).toBe(130)
  expect(t.written).toContain('\u001b[?1049l')
  expect(t.written).toContain('\u001b[?25h')
})

test('a terminal that is too small shows a message, and recovers when it grows', async () => {
  const t = open({ columns: 20, rows: 8 })
  await t.sees('columns and 8 rows')
  t.resize(80, 24)
  await t.sees('Crash the leader now')
  t.resize(39, 24)
  await t.sees('39 columns')
  t.resize(40, 10)
  await t.sees('? more')
  t.type('q')
  expect(await t.ended()).toBe(0)
})

test('keys typed during start-up are not echoed into the first line', async () => {
  const t = open({ words: ['learn', '09'] })
  t.type('%'.repeat(51))
  await t.sees('? more')
  await t.quiet()
  const lines = t.lines()
  expect(lines[0]).toMatch(/^ 09 Two-phase commit$/)
  expect(lines.at(-1)).toContain('? more')
  expect(t.text()).not.toContain('%%')
})

test('NO_COLOR keeps bold and reverse video', async () => {
  const t = open({ env: { NO_COLOR: '1', FORCE_COLOR: '' } })
  await t.sees('? more')
  expect(t.written).not.toMatch(/\u001b\[(?:\d+;)*(?:3|4|9|10)\d(?:;\d+)*m/)
  expect(t.written).toContain('\u001b[7m[Enter]')
})
