// isolated: the sandbox locks down the process
// @module-tag full
/** Stepping through the runs of an application check, and taking over. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { playPath, showRun } from '../../../src/core/app/play/play.ts'
import { cutPath } from '../../../src/core/base/app/playback.ts'
import { openFile, openText, runChecks } from './checkText.ts'

const STOCK = `const db = createPostgres('CREATE TABLE stock (id int PRIMARY KEY, free int); INSERT INTO stock VALUES (1, 1)')
async function buy(lock) {
  const tx = await db.connect()
  await tx.query('BEGIN')
  const { rows } = await tx.query('SELECT free FROM stock WHERE id = 1' + lock)
  if (rows[0].free > 0) await tx.query('UPDATE stock SET free = 0 WHERE id = 1')
  await tx.query('COMMIT')
  tx.release()
  return rows[0].free > 0
}
const race = (lock) => ({
  requests: { ann: () => buy(lock), bob: () => buy(lock) },
  atEnd: { OneBuyer: ({ ann, bob }) => !(ann === true && bob === true) },
  faults: { crashes: 1, timeouts: 1 },
})
checkApp('bug', race(''))
checkApp('fix', race(' FOR UPDATE'))`

async function open(opening) {
  const opened = await opening
  const results = runChecks(opened)
  const show = (index) => showRun(opened.app, results, index)
  const play = (index, trail) => playPath(opened.app, index, trail)
  /** Takes over at the start, and makes the moves whose texts begin with these words. */
  const choose = (index, ...texts) =>
    texts.reduce(
      (playback, text) => play(index, findMove(playback, text).trail),
      play(index, cutPath(show(index), 0)),
    )
  return { results, show, play, choose }
}

function findMove({ moves, faults }, text) {
  const all = [...moves, ...faults.flatMap((group) => group.moves)]
  expect(all.map((move) => move.text.text.slice(0, text.length))).toContain(text)
  return all.find((move) => move.text.text.startsWith(text))
}

const listTexts = (moves) => moves.map(({ text }) => text.text)
const readRows = ({ frames }, panel = 0) =>
  frames.at(-1).panels[panel].view.rows.map((row) =>
    row
      .map(({ text }) => text)
      .join(' ')
      .trim(),
  )
const BOTH_READ = ['ann runs line 4', 'ann runs line 5', 'bob runs line 4', 'bob runs line 5']

test('a counterexample is played as the check reports it, and survives being copied to another thread', async () => {
  const { results, show } = await open(openText(STOCK))
  const playback = show(0)

  expect(playback.race).toEqual(results[0].verdict.race)
  expect(playback.outcome.text.text).toBe('OneBuyer is violated')
  expect(playback.moves).toEqual([])
  expect(structuredClone(playback)).toEqual(playback)
})

test("the example of a fix follows the bug's order, in which one request waits for the other", async () => {
  const { frames, outcome } = (await open(openText(STOCK))).show(1)

  expect(frames.flatMap(({ waits }) => waits)[0].text).toBe('bob waits for a lock that ann holds')
  expect(outcome.text.text).toBe('OneBuyer held in this run')
})

test('without a bug to follow, the requests take turns', async () => {
  const { show } = await open(openText(STOCK.replace("checkApp('bug', race(''))", '')))

  expect(
    show(0)
      .frames.map(({ actor }) => actor)
      .slice(1, 5),
  ).toEqual(['ann', 'bob', 'ann', 'bob'])
})

test('a write is uncommitted until COMMIT, and a blocked one changes nothing', async () => {
  const { choose } = await open(openText(STOCK))
  const written = choose(0, ...BOTH_READ, 'ann runs line 6')
  const blocked = choose(0, ...BOTH_READ, 'ann runs line 6', 'bob runs line 6')

  expect(readRows(written)).toEqual(['1 1', '1 0 uncommitted: only ann sees it'])
  expect(findMove(written, 'bob runs line 6: UPDATE stock SET free = 0').note.text).toBe('will wait for ann')
  expect(blocked.frames.at(-1).panels[0].hasChanged).toBe(false)
  expect(readRows(choose(0, ...BOTH_READ, 'ann runs line 6', 'ann runs line 7'))).toEqual(['1 0 was 1'])
})

test('faults are grouped by the request that they hit, until their budget is spent', async () => {
  const { choose } = await open(openText(STOCK))
  const crashed = choose(0, 'ann crashes')

  expect(choose(0).faults.map(({ actor, moves }) => [actor, ...listTexts(moves)])).toEqual([
    ['ann', 'ann crashes', "ann's call times out: BEGIN"],
    ['bob', 'bob crashes', "bob's call times out: BEGIN"],
  ])
  expect(crashed.faultsLeft.map(({ text }) => text)).toEqual(['1 timeout'])
  expect(listTexts(crashed.faults.flatMap(({ moves }) => moves))).not.toContain('bob crashes')
})

test('the reader can break the invariant by hand, and go back', async () => {
  const { choose, play } = await open(openText(STOCK))
  const moves = [...BOTH_READ, 'bob runs line 6', 'bob runs line 7', 'ann runs line 6']
  const broken = choose(0, ...moves, 'ann runs line 7')

  expect(broken.race.violation.invariant).toBe('OneBuyer')
  expect(play(0, cutPath(broken, broken.frames.length - 2))).toEqual(choose(0, ...moves))
})

test('the first frame follows the setup, and shows keys, messages and fields', async () => {
  const { choose } = await open(
    openText(`const redis = createRedis(), jobs = createQueue(), bank = fakeApi({ total: 0, pay() { this.total++ } })
      checkApp('all', {
        async setup() { await redis.set('lock', 'ann', 'EX', 30); await jobs.publish({ order: 7 }) },
        requests: { ann: () => bank.pay() },
        atEnd: { Paid: () => bank.total === 1 },
      })`),
  )

  expect([0, 1, 2].map((panel) => readRows(choose(0), panel))).toEqual([
    ["lock 'ann' expires in 30 s"],
    ['#1 {order: 7}'],
    ['total 0'],
  ])
})

test('a run by hand goes on when it reaches a clock that the search never read', async () => {
  const { results, choose } = await open(
    openText(`const redis = createRedis()
      async function late() {
        await redis.get('a')
        await redis.get('b')
        await redis.get('c')
        return Date.now()
      }
      checkApp('clock', {
        requests: { ann: () => redis.set('bad', 1), bob: late },
        always: { Good: async () => !(await redis.get('bad')) },
      })`),
  )
  const { trail, frames } = choose(0, 'bob runs line 3', 'bob runs line 4', 'bob runs line 5')

  expect([results[0].trail.senses, trail.senses]).toEqual([[], ['clock']])
  expect(frames.map(({ caption }) => caption.text).slice(1)).toEqual([
    'bob starts',
    'bob runs line 3: GET a',
    'bob runs line 4: GET b',
    'bob runs line 5: GET c',
  ])
})

test.each(['expiredLock.ts', 'earlyJob.ts'])(
  'every run shown for %s ends as its check does',
  async (name) => {
    const { results, show } = await open(openFile(join(import.meta.dirname, 'corpus', name)))

    expect(results.map((_, i) => show(i).outcome.kind)).toEqual(
      results.map(({ verdict }) => (verdict.kind === 'held' ? 'ended' : 'violated')),
    )
  },
)
