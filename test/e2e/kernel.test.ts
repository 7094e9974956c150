/**
 * A search of millions of states in a real terminal: the screen stays responsive, and Esc and Ctrl-C stop the
 * search.
 */
import { afterEach, describe, expect, test } from 'vitest'
import { KEYS, STOPPED, type Start, Terminal } from './terminal.ts'

const HEAVY = 'explore LogMatching crashes=2 drops=2 timeouts=6 worlds=50000000'

let terminal: Terminal | null = null

afterEach(() => {
  terminal?.close()
  terminal = null
})

/** Opens a lesson's prompt and starts the search. */
async function searching(start: Partial<Start> = {}): Promise<Terminal> {
  terminal = new Terminal({ columns: 80, rows: 24, words: ['learn', '01'], ...start })
  const t = terminal
  await t.sees('? more')
  t.type(':')
  await t.sees('The lesson keeps your commands')
  t.type(`cluster raft-log n1 n2 n3${KEYS.enter}`)
  await t.sees('> cluster raft-log n1 n2 n3')
  t.type(`${HEAVY}${KEYS.enter}`)
  await t.sees(/exploring {2}[\d,]+ states · depth \d+ · \d+k?\/s · Esc stops/)
  return t
}

describe.each([
  [80, 24],
  [120, 40],
])('in %i columns and %i rows', (columns, rows) => {
  test('input is echoed during the search, Esc stops it, and the next line runs', async () => {
    const t = await searching({ columns, rows })
    t.type('check ElectionSafety')
    await t.sees('› check ElectionSafety')
    t.type(KEYS.esc)
    await t.sees(STOPPED)
    t.type(KEYS.enter)
    await t.sees('held so far')
  })
})

test('the first Ctrl-C stops the search, and two more exit', async () => {
  const t = await searching()
  t.type(KEYS.ctrlC)
  await t.sees(STOPPED)
  t.type(KEYS.ctrlC)
  await t.sees('Press Ctrl-C again to quit.')
  t.type(KEYS.ctrlC)
  expect(await t.ended()).toBe(130)
  expect(t.text()).not.toContain('Splitbrain')
})
