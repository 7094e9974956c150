/** The hidden checks of Spanner's timestamps, ordered by level. */
import {
  byHand,
  conforming,
  explored,
  inTwoSeries,
  makeModel,
  scenariosOn,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import { protocol } from './cluster.ts'
import { type Clocks, Driver, skewed } from './driver.ts'
import { expectRulesAtScale } from './largeRuns.ts'
import { type Keys, readRule, type Writes } from './rules.ts'
import { specification } from './specification.ts'

scenariosOn(() => [protocol()])

const X = { s1: ['x'] }
const Y = { s2: ['y'] }
const BOTH = { ...X, ...Y }
const TRANSFER = { s1: { x: 1 }, s2: { y: 2 } }
const DELETE = { s1: { x: null }, s2: { y: null } }

describe('one transaction', () => {
  test('acknowledges a write once its timestamp has passed', {
    meta: {
      rung: 1,
      points: 2,
      section: 'Commit wait',
      expected:
        "a write's timestamp lies between its arrival and its acknowledgment, on a slow or a fast clock",
      why: 'a transaction that starts after the acknowledgment must get a higher timestamp',
      hints: ['Compare the timestamp with the true times in the trace.'],
    },
  }, () => {
    for (const epsilonMs of [4, 50])
      for (const s1 of [-1, 1] as const) {
        const driver = new Driver({ s1 }, epsilonMs)
        driver.write('s1', { s1: { x: 1 } }).settle()
        driver
          .write('s1', TRANSFER)
          .wait(1)
          .write('s1', { s1: { z: 3 } })
          .settle()
      }
  })

  test('reads the versions at one current timestamp', {
    meta: {
      rung: 1,
      points: 2,
      section: 'Commit wait',
      covers: [readRule.says],
      expected: 'a read sees the writes that finished before it began, and none with a higher timestamp',
      why: 'the shards are read at different moments, and only the timestamp makes their values consistent',
      hints: ['Which versions does the shard have, and which one belongs to the timestamp of the read?'],
    },
  }, () => {
    for (const epsilonMs of [4, 50]) {
      const driver = new Driver({ s1: 1, reader: -1 }, epsilonMs).read(BOTH).settle()
      driver
        .write('s1', { s1: { x: 0 }, s2: { y: 0 } })
        .settle()
        .read(BOTH)
        .settle()
      driver
        .hold({ type: 'get' })
        .read(BOTH)
        .settle()
        .wait(3 * epsilonMs)
      driver.write('s1', TRANSFER).settle().release().settle().read(BOTH).settle()
    }
    // A null hides the earlier value from new reads, but not from an old one, and that value can be written again.
    const deleted = new Driver({}).write('s1', TRANSFER).settle()
    deleted.hold({ type: 'get', tx: 'r1' }).read(BOTH).settle().wait(20)
    for (const writes of [DELETE, TRANSFER]) deleted.read(BOTH).settle().wait(20).write('s1', writes).settle()
    deleted.release().settle().read(BOTH).settle()
    // After many writes to one key, an old read needs its first version, and a new one the other key.
    const busy = new Driver({}).write('s1', { s1: { x: 0, z: 0 } }).settle()
    busy.hold({ type: 'get', tx: 'r1' }).read(X).settle().wait(20)
    for (let x = 1; x <= 40; x++) busy.write('s1', { s1: { x } }).settle()
    busy
      .release()
      .settle()
      .read({ s1: ['x', 'z'] })
      .settle()
  })
})

describe('one race', () => {
  test('waits for pending transactions', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Safe time',
      expected:
        'a read waits for the transactions that may commit at or below its timestamp, and then sees them',
      why: 'another shard may already have shown its part of the transaction',
      hints: ['Which transactions had a timestamp at this shard, but were not applied yet?'],
    },
  }, () => {
    new Driver({})
      .hold({ type: 'commit' })
      .write('s1', TRANSFER)
      .settle()
      .read(BOTH)
      .settle()
      .release()
      .settle()
    new Driver({ s1: -1 })
      .write('s1', { s1: { x: 1 } })
      .wait(1)
      .read(X)
      .settle()
    // Two transactions are prepared at s2, and their commits arrive in either order.
    for (const key of ['z', 'y'])
      for (const order of [
        ['t1', 't2'],
        ['t2', 't1'],
      ]) {
        const driver = new Driver({})
        for (const tx of order) driver.hold({ type: 'commit', tx })
        driver.write('s1', TRANSFER).settle()
        driver.write('s1', { s1: { x: 3 }, s2: { [key]: 4 } }).settle()
        driver
          .read({ s2: ['y', 'z'] })
          .settle()
          .release()
          .settle()
          .release()
          .settle()
      }
  })

  test('hides a write during commit wait', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Commit wait',
      expected:
        'no shard shows a write to a reader with a fast clock while its timestamp is still in the future',
      why: 'a later read on a slow clock would get a lower timestamp, and miss the write',
      hints: ['When did the shard apply the write, and what was the true time then?'],
    },
  }, () => {
    for (const keys of [X, Y])
      for (const s2 of [0, 1] as const)
        for (const afterMs of [1, 5, 8])
          new Driver({ s1: 1, s2, reader: 1 }).write('s1', TRANSFER).wait(afterMs).read(keys).settle()
  })

  test('commits above the reads that were answered', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Safe time',
      expected:
        'a reader with a fast clock reads a shard, and the next write to it commits above that timestamp',
      why: 'a snapshot must not change after somebody has read it',
      hints: ["How does a coordinator with a slow clock learn the read's timestamp?"],
    },
  }, () => {
    const clocks: Clocks = { s1: -1, s2: -1, reader: 1 }
    new Driver(clocks)
      .read(X)
      .write('s1', { s1: { x: 1 } })
      .settle()
    new Driver(clocks).read(Y).write('s1', TRANSFER).wait(1).read(Y).settle()
    new Driver(clocks).hold({ type: 'prepared' }).write('s1', TRANSFER).read(X).release().settle()
    const slow = new Driver(clocks).hold({ type: 'prepare' }).write('s1', TRANSFER)
    slow.wait(20).read(Y).settle().release().settle()
    // The request of an older read arrives last.
    const late = new Driver(clocks).hold({ type: 'get', tx: 'r1' }).read(X).wait(20).read(X).release()
    late.write('s1', { s1: { x: 1 } }).settle()
    // s2's prepare timestamp is the higher one, because of the read or of its clock. Either vote may come last.
    for (const s2 of [-1, 1] as const)
      for (const from of ['s2', 's3']) {
        const driver = new Driver({ ...clocks, s2, s3: -1 }).read(Y).hold({ type: 'prepared', from })
        driver
          .write('s1', { ...TRANSFER, s3: { z: 3 } })
          .release()
          .settle()
      }
    // The read pushes the timestamp above the coordinator's own interval, so commit wait takes longer than 2ε.
    new Driver({ s1: 1, reader: 1 })
      .read(X)
      .write('s1', { s1: { x: 1 } })
      .settle()
  })

  test('answers a read below a prepared transaction', {
    meta: {
      rung: 2,
      points: 1,
      section: 'Safe time',
      expected:
        'a read is answered although a transaction that was prepared above its timestamp is still undecided',
      why: 'that transaction cannot be part of the snapshot, so the read has nothing to wait for',
      hints: ["Compare the read's timestamp with the prepare timestamp."],
    },
  }, () => {
    const driver = new Driver({}).hold({ type: 'get', tx: 'r1' }).hold({ type: 'commit' })
    driver.read(Y).settle().wait(20).read(Y).settle()
    driver.write('s1', TRANSFER).settle().read(Y).settle().release().settle().release().settle()
  })
})

describe('random runs', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 3,
      section: 'Safe time',
      expected:
        'a shard follows every rule while it coordinates, prepares and serves many transactions at once',
      why: 'the reader and the other shards rely on each of these rules',
      hints: ['Read the trace from the end. Which transactions were in progress, and with which timestamps?'],
    },
  }, () => {
    inTwoSeries(() => expect(conforming(specification)).toHold())
    expectRulesAfterSilence(specification)
    expectRulesAtScale()
  })
})

const write = (writes: Writes) => ({ to: 's1', body: { type: 'write', tx: 't1', writes } })
const read = (tx: string, keys: Keys) => ({ to: 'reader', body: { type: 'read', tx, keys } })

describe('every schedule', () => {
  test('is strictly serializable in every schedule', {
    meta: {
      rung: 4,
      points: 2,
      section: 'Safe time',
      expected:
        'with clocks at their bound, every read is fresh, and sees all of a transaction or none of it',
      why: 'the guarantee has to hold however the messages are delayed',
      hints: ['Compare the timestamp of the last read with those of the write and of the other read.'],
    },
  }, () => {
    const searches = [
      { clocks: { s1: -1, s2: -1, reader: 1 }, clients: { ann: [write(TRANSFER)], bob: [read('r1', BOTH)] } },
      {
        clocks: { s1: 1, reader: -1 },
        clients: { ann: [write({ s1: { x: 1 } }), read('r2', X)], bob: [read('r1', X)] },
      },
    ] as const
    for (const { clocks, clients } of searches) {
      const run = skewed(byHand(makeModel(protocol(), { clients })), clocks, 4)
      const budgets = { ticks: 4, tickMs: 5, timeouts: 6 }
      expect(explored(run, { budgets, maxWorlds: 40_000 })).toHold()
    }
  })
})
