/** Tests the choice of a language in a real terminal. No test depends on the wording of a translation. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { KEYS, Terminal } from './terminal.ts'

const OFFER = '按 L 切换'
const CHINESE_LOCALE = { LC_ALL: 'zh_CN.UTF-8' }

let folder: string
let terminals: Terminal[]

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-'))
  terminals = []
})

afterEach(() => {
  for (const terminal of terminals) terminal.close()
  rmSync(folder, { recursive: true, force: true })
})

function start(words: readonly string[], env: { readonly [name: string]: string } = {}): Terminal {
  const workspace = join(folder, 'workspace')
  const terminal = new Terminal({
    columns: 80,
    rows: 24,
    words,
    workspace,
    env: { XDG_CONFIG_HOME: join(folder, 'config'), ...env },
  })
  terminals.push(terminal)
  return terminal
}

/** Returns the learner's notebook answers, progress and review history. */
function stored() {
  const read = (...path: string[]) => JSON.parse(readFileSync(join(folder, 'workspace', ...path), 'utf8'))
  const [notebook] = readdirSync(join(folder, 'workspace', 'notebooks')).filter((name) =>
    name.endsWith('.json'),
  )
  const { done, chosen } = read('progress.json').lessons['two-phase-commit']
  return { cells: read('notebooks', notebook!).cells, done, chosen, reviews: read('review.json') }
}

test('a Chinese locale gets an offer, and the choice is remembered', async () => {
  const first = start([], CHINESE_LOCALE)
  await first.sees(new RegExp(`Crash the leader now.*${OFFER}.*L 中文`, 's'))
  first.type('L')
  await first.sees('L English')
  first.type('m')
  await first.sees('[L] English')
  const second = start([], CHINESE_LOCALE)
  await second.sees('L English')
  second.type('L')
  await second.sees(/Crash the leader now.*L 中文/s)
  expect(second.text()).not.toContain(OFFER)
})

test('a choice that cannot be saved still applies, with a warning', async () => {
  mkdirSync(join(folder, 'config'))
  writeFileSync(join(folder, 'config', 'splitbrain'), 'a file in place of the folder')
  const terminal = start([])
  await terminal.sees('L 中文')
  expect(terminal.text()).not.toContain(OFFER)
  terminal.type('L')
  await terminal.sees(/--language\s+zh-CN.*L English/s)
})

test('answers, progress and review history survive a switch', async () => {
  const review = start(['review', 'two-phase-commit', '--interview'])
  await review.sees('[Enter] show the answer')
  review.type(`${KEYS.enter}`)
  await review.sees('I knew it')
  review.type('3qq')
  await review.ended()

  const terminal = start(['learn', 'two-phase-commit'])
  await terminal.sees('? more')
  terminal.type('n')
  await terminal.sees(/\[1-\d\] answer/)
  terminal.type('1')
  await terminal.sees(/◀ you|Your verdict/)
  terminal.type('q')
  await terminal.sees('[L] 中文')
  const before = stored()
  expect(before.done).not.toEqual([])

  // Opening and closing the lesson saves it again.
  terminal.type(`L${KEYS.enter}`)
  await terminal.sees('◀ ')
  terminal.type('q')
  await terminal.sees('[L] English')
  expect(stored()).toEqual(before)
  terminal.type(`L${KEYS.enter}`)
  await terminal.sees('◀ you')
})
