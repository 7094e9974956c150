/** Tests the picture of each family's idea, as `watch` draws it. */
// @module-tag full
import { expect, test } from 'vitest'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import { livePage } from '../../../cli/lines/trace/livePage.ts'
import { asciiText } from '../../../cli/terminal/theme.ts'
import type { CrowdsPicture } from '../../../src/core/base/views/statePicture.ts'
import { lineText, type TimelineView } from '../../../src/core/base/views/view.ts'
import { historySpans } from '../../../src/core/draw/history.ts'
import { ringLabels } from '../../../src/core/draw/idea/ringParts.ts'
import { liveViewOf } from '../../../src/core/draw/live/liveViewOf.ts'
import { paintPicture } from '../../../src/core/draw/pictures/paintPicture.ts'
import { viewText } from '../../../src/core/draw/text.ts'
import { ideaOf } from '../../../src/core/ideas/ideaOf.ts'
import type { Run } from '../../../src/core/scenario/session.ts'
import { flatViews } from '../../../src/lessons/run/figure/figureSubject.ts'

function runOf(...lines: string[]): Run {
  const session = newSession()
  for (const line of lines) session.execute(line)
  return session.current
}

function drawn(...lines: string[]): string {
  const run = runOf(...lines)
  return paintPicture(ideaOf(run, run.moments.length)!.picture, 100)
    .map((line) => lineText(line).trimEnd())
    .join('\n')
}

test("at 80x24, watch cuts each broker's offsets at its own high watermark", () => {
  const run = runOf('cluster kafka-partition records=4', 'watch 25ms')
  const at = run.moments.length
  const page = livePage({ ...liveViewOf(run, at), idea: ideaOf(run, at) }, [], {
    width: 80,
    height: 21,
  })
  const text = page.lines.map(lineText).join('\n')
  for (const row of ['offset 0  1  2  3', 'b1     m1 m2 m3 m4┃', 'b2     m1 m2┃m3 m4'])
    expect(text).toContain(row)
})

test.for(['ring', 'modulo'])('a join under the scheme %s marks the keys that moved', (scheme) => {
  const cluster = `cluster key-placement ring nodes=4 points=3 keys=200 scheme=${scheme}`
  expect(drawn(cluster)).not.toContain('●')
  const rows = drawn(cluster, 'request ann ring join node=n11', 'deliver all')
  const gainers = [...rows.matchAll(/(n\d+) +\d+ keys +·*●/g)].map(([, name]) => name)
  if (scheme === 'ring') expect(gainers).toEqual(['n11'])
  else expect(gainers.length).toBeGreaterThan(2)
})

test.for([
  ['oral-messages c l1 l2 l3', 'value=retreat'],
  ['signed-messages c l1 l2', 'saying="retreat :c"'],
])("%s pairs a traitor's contradicting orders, and accuses nobody who relays them", ([cluster, lie]) => {
  expect(drawn(`cluster ${cluster}`, 'deliver all')).not.toContain('(lie)')
  const text = drawn(`cluster ${cluster}`, `traitor c tells l2 ${lie}`, 'deliver all')
  expect(text.match(/^.*\(lie\).*$/gm)).toEqual([
    expect.stringMatching(/^sent by c +attack +retreat \(lie\) .*traitor$/),
  ])
  expect(text).toContain('c told l1 "attack", but l2 "retreat".')
})

test('a lie is marked even if everybody hears the same one', () => {
  const text = drawn('cluster oral-messages', 'run 1ms', 'traitor l1 tells all value=retreat', 'deliver all')
  expect(text).toContain('l1 told l2 "retreat" instead of "attack".')
})

test('a version that commits after a snapshot is beyond its line', () => {
  expect(drawn('cluster percolator', 'watch 45ms')).toMatch(/^bob +10 \(committed\) · +┃· +┃3 \(committed\)/m)
  expect(drawn('cluster mvcc', 'run 4ms')).toMatch(/^row 9 +· +┃9:00 to 11:00 \(booked by ann\)/m)
})

test('a withheld order is drawn, and so is the decision that it causes', () => {
  const text = drawn('cluster oral-messages c l1 l2', 'run 1ms', 'traitor l1 tells l2 nothing', 'run 30ms')
  expect(text).toMatch(/^sent by l1 +· +nothing .*\n.*\ndecision +· +retreat$/m)
})

test('a paced epidemic fills its field round by round, and ends like an unpaced one', () => {
  const run = runOf('cluster epidemic push runs=1 down=0.1 roundMs=5', 'run 200ms')
  const crowdAt = (one: Run, at: number) => (ideaOf(one, at)!.picture as CrowdsPicture).crowds[0]!
  const { curve, sites } = crowdAt(runOf('cluster epidemic push runs=1 down=0.1', 'step'), 1)
  expect(curve.map((_, at) => crowdAt(run, at).sites.match(/[#+]/g)!.length)).toEqual(curve)
  expect(crowdAt(run, run.moments.length).sites).toBe(sites)
  expect(sites.match(/ /g)).toHaveLength(100)
  expect(() => runOf('cluster epidemic roundMs=-1')).toThrow('roundMs is a whole number')
})

test('an epidemic has no Braille in ASCII, and its stragglers are counted for a screen reader', () => {
  const session = newSession()
  for (const line of ['cluster epidemic k1 stops=counter runs=1', 'run 2ms']) session.execute(line)
  const view = session.execute('show idea').view!
  expect(asciiText(viewText(view))).toMatch(/^[ -~\n]+$/)
  expect(viewText(view, { width: 80, sentences: true })).toContain('k1: 165 never reached.')
})

test('the labels of a ring keep their distance, even across zero', () => {
  const labels = ringLabels(
    [0.001, 0.002, 0.5, 0.999].map((at, owner) => ({ at, owner })),
    0.05,
  )
  const turns = [...labels.map(({ labelAt }) => labelAt), labels[0]!.labelAt + 1]
  for (const [i, at] of turns.slice(1).entries()) expect(at - turns[i]!).toBeGreaterThan(0.049)
  expect(labels[2]!.labelAt).toBe(0.5)
})

test('show idea names the pictures of a protocol that has no idea', () => {
  expect(() => runOf('cluster two-phase-commit', 'show idea')).toThrow(
    /has no picture of its own for "show idea"; its pictures are .*state/,
  )
})

test("a concurrent event is outside the latest event's causal past", () => {
  const events = ['request x ann tell to=bob', 'deliver all', 'request y ann act', 'deliver all']
  const text = drawn('cluster vector-clocks', ...events, 'request z bob act', 'deliver all')
  expect(text).toMatch(/^ann +\[1 0 0\]┃\[2 0 0\]\nbob +\[1 1 0\] \[1 2 0\]┃$/m)
})

test('a refused step sends a saga back along its compensations', () => {
  const text = drawn('cluster saga amounts=1,1,0', 'request ann trip begin saga=s1', 'deliver all')
  expect(text).toMatch(/do → +done +done +refused\nundo ← undone undone ·/)
})

test('a replica that has missed an update is marked until it catches up', () => {
  const lines = ['cluster or-set a b', 'request ann a add element=milk', 'deliver add']
  expect(drawn(...lines)).toContain('(differs)')
  expect(drawn(...lines, 'watch 500ms')).toContain('The copies agree.')
})

test.for([
  ...[
    'kafka-group',
    'paxos',
    'paxos-register',
    'fast-paxos',
    'abd',
    'leases',
    'write-lease',
    'fencing-token',
  ],
  ...[
    'lock-store',
    'lock-failover',
    'redlock',
    'lamport-clocks',
    'hybrid-clocks',
    'pbft',
    'percolator',
    'mvcc',
  ],
  ...['saga-choreography', 'tcc', 'g-counter', 'pn-counter', 'last-writer-wins', 'cache-aside'],
])('%s has a picture at every step, even with all nodes down', (protocol) => {
  const crashes = runOf(`cluster ${protocol}`).model.cluster.names.map((name) => `crash ${name}`)
  const run = runOf(`cluster ${protocol}`, 'watch 20ms', ...crashes)
  for (const at of run.worlds.keys())
    expect(paintPicture(ideaOf(run, at)!.picture, 37).length).toBeGreaterThan(0)
})

test.for([
  [
    'swim-crowd ten n=10 runs=10; run 11ms',
    /^trial +4 .* 10 +mean$[\s\S]*^ten: last knows( +\d+){7} +\d+\.\d$/m,
  ],
  [
    'raft-groups n1 groups=2; run 400ms; request ann n1 transfer; run 4ms',
    /#2 a-30[\s\S]*^total +100 +70 +100$/m,
  ],
  ['hot-row one; run 11ms', /^one: requests served +0 +1 +2$/m],
  ['mvcc; run 12ms', /^ann +snapshot┃/m],
] as const)('the picture of “%s” keeps the history that the cards overwrite', ([script, expected]) => {
  expect(drawn(...`cluster ${script}`.split('; '))).toMatch(expected)
})

test('a history has a bar for each operation, which stays open without a response', () => {
  const session = newSession()
  for (const line of ['history', 'history ann write new', 'history bob read ok old', 'history ann info'])
    session.execute(line)
  const [history] = flatViews(session.execute('judge Linearizable').view)
  expect(historySpans(history as TimelineView)!.lanes.flatMap(({ spans }) => spans)).toMatchObject([
    { text: 'write new → no response', from: 0, to: null },
    { text: 'read → old', from: 1, to: 2 },
  ])
})

test('only the word in which two nodes differ stands out', () => {
  const rows = ['x=1 y=2', 'x=1 y=3'].map((value, i) => ({ node: `n${i}`, field: 'holds', values: [value] }))
  const spans = paintPicture({ shape: 'fields', points: ['now'], rows }, 80).flat()
  expect(spans.filter(({ tone }) => tone === 'warn').map(({ text }) => text)).toEqual(['y=2', 'y=3'])
})
