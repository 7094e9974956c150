/** Tests that the opening follows what the visitor does, and ends with two leaders. */
// @module-tag full
// isolated: changes the language and the environment
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { setLanguage } from '../../../cli/course/chooseLanguage.ts'
import { FirstStart } from '../../../cli/screens/FirstStart.tsx'
import { CrashedCluster } from '../../../cli/screens/opening/crashedCluster.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import { fakeCourse } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

beforeEach(() => void vi.stubEnv('SPLITBRAIN_MOTION', 'off'))
afterEach(async () => {
  vi.unstubAllEnvs()
  await setLanguage('en')
})

async function afterCrash(size = { columns: 80, rows: 24 }): Promise<Mounted> {
  const screen = await Mounted.open(<FirstStart course={fakeCourse()} />, size)
  await screen.type('<enter>')
  await screen.sees('1-3')
  return screen
}

const leadersOn = ({ text }: Mounted): number => text.split('★').length - 1

test.each([
  ['en', 'One election has two winners: n1 and n3'],
  ['zh-CN', '两个获胜者：n1 和 n3'],
])('five Enters from a first start reach two leaders in %s', async (language, verdict) => {
  await setLanguage(language)
  const screen = await afterCrash()
  await screen.type('<enter>'.repeat(4))
  expect([leadersOn(screen), screen.text.includes(verdict)]).toEqual([2, true])
  await screen.type('x')
  expect([leadersOn(screen), screen.text.includes('✗')]).toEqual([1, false])
})

test('the election draws the requests, and then each reply', async () => {
  const screen = await afterCrash()
  await screen.type('<enter><enter>')
  expect(screen.text).toMatch(/●──vote for me\?─+▶│◀─+vote for me\?──●\n +│ +│ +│\n/)
  await screen.type('<enter><enter>')
  expect(screen.text).toMatch(/│◀─+yes──●──yes─+▶│/)
  expect(screen.text).not.toContain('term')
  await screen.type('x')
  expect(screen.text).toMatch(/│◀─+yes──●──no─+▶│/)
})

test('the caption follows the visitor, even when no majority is left', async () => {
  const screen = await afterCrash()
  expect(screen.text).toMatch(/You crashed n1, and the others elected n3.*voted for n3/s)
  for (const [key, caption] of [
    ['1', 'You restarted n1, and the leader is n3'],
    ['2', 'You crashed n2, but n3 still has a majority'],
    ['1', "n3 can't complete any write"],
    ['3', 'no election can succeed'],
    ['2', 'no election can succeed'],
    ['1', /You restarted n1, and the leader is n[12]/],
  ] as const) {
    await screen.type(key)
    expect(screen.text).toMatch(caption)
  }
})

test('after any moves, however hasty, the cluster settles with a leader if it has a majority', () => {
  for (let moves = 0; moves < 3 ** 4; moves++) {
    const cluster = new CrashedCluster(true)
    for (const digit of moves.toString(3).padStart(4, '0')) {
      for (let frame = 0; frame < moves % 29 && !cluster.isSettled; frame++) cluster.advance()
      cluster.toggle(`n${Number(digit) + 1}`)
    }
    for (let frame = 0; frame < 400 && !cluster.isSettled; frame++) cluster.advance()
    expect([cluster.isSettled, !cluster.hasMajority || cluster.leader !== undefined]).toEqual([true, true])
  }
})

test.each([
  [40, 10],
  [40, 24],
  [120, 40],
])('in %i columns and %i rows the verdict is in view', async (columns, rows) => {
  const screen = await afterCrash()
  await screen.resize(columns, rows)
  await screen.type('<enter>'.repeat(4))
  expect(screen.text).toContain('two winners')
  expect(screen.lines).toHaveLength(rows)
  for (const line of screen.lines) expect(textWidth(line)).toBeLessThanOrEqual(columns)
})
