// @module-tag long
/** Repeats schedules on real servers while the machine is busy. `REPEAT` sets how often. */
import { Worker } from 'node:worker_threads'
import { afterAll, expect, test } from 'vitest'
import { readCheck } from '../../src/core/app/check/readCheck.ts'
import { randomStream } from '../../src/core/base/random.ts'
import { takeTurn, withGates } from '../../src/systems/app/gates/withGates.ts'
import { playSchedule, resetServers } from '../../src/systems/app/run/playSchedule.ts'
import { CheckContext } from '../../src/systems/app/run/runState.ts'
import { Activity } from '../../src/systems/app/runtime/activity.ts'
import { sleep } from '../../src/systems/app/runtime/virtualTime.ts'
import { makeClient } from '../../src/systems/app/servers/clients.ts'
import { startServer } from '../../src/systems/app/servers/realServers.ts'
import { inTransaction } from './app/runReport.ts'
import { inTransaction as inMysqlTransaction } from './corpus/shared.ts'

const REPEAT = Number(process.env['REPEAT'] ?? 100)
const schema = 'CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0), (3, 0)'
const started = [
  await startServer('db', { kind: 'postgres', schema, options: {} }),
  await startServer('maria', { kind: 'mysql', schema, options: {} }),
  await startServer('redis', { kind: 'redis', keys: {}, options: {} }),
]
const servers = started.map(({ server }) => server)
const [db, maria, redis] = started.map(({ server, lend }) => makeClient(server, lend))

const load = new Worker('for (;;);', { eval: true })
afterAll(() => load.terminate())

async function update(tx, ids) {
  for (const id of ids) await tx.query(`UPDATE t SET n = n * 2 + ${ids[0]} WHERE id = ${id}`)
  await tx.query('SELECT id, n FROM t')
}
const swap = (n) => inTransaction(db, (tx) => update(tx, [n, 3 - n]))
const queue = (n) =>
  db.query('UPDATE t SET n = n * 10 + $1 WHERE id = 1 RETURNING n', [n]).then(({ rows }) => rows)
const swapInMysql = (n) => inMysqlTransaction(maria, (tx) => update(tx, [n, 3 - n]))
async function lock(n) {
  while (!(await redis.set('lock', n, 'PX', 60_000, 'NX'))) await sleep(10_000)
  await queue(n)
  await redis.del('lock')
}

const has =
  (kind, count = 1) =>
  (events) =>
    events.filter((event) => event.kind === kind).length >= count
const hasDeadlock = (events) => events.some(({ result }) => result?.isDeadlock)
const losesCommit = (events) => events.some(({ kind, sent }) => kind === 'timeout' && sent !== null)

const CASES = [
  ['a wait', swap, 2, {}, has('block')],
  ['a deadlock', swap, 2, {}, hasDeadlock],
  ['waiters that wake together', queue, 4, {}, has('block', 3)],
  ['a crash in a transaction', swap, 2, { crashes: 1 }, has('disconnect')],
  ['a lost reply', queue, 2, { timeouts: 1 }, losesCommit],
  ['a command that is sent twice', lock, 2, { timeouts: 1 }, has('resend')],
  ['a lock that expires', lock, 2, { pauses: 1 }, has('expire')],
  ['a wait in MySQL', swapInMysql, 2, {}, (events) => has('block')(events) && !hasDeadlock(events)],
  ['a deadlock in MySQL', swapInMysql, 2, {}, hasDeadlock],
  ['a crash in MySQL', swapInMysql, 2, { crashes: 1 }, has('disconnect')],
]

for (const [name, run, count, faults, isWanted] of CASES)
  test(`a schedule with ${name} repeats`, {
    timeout: 3_600_000,
    tags: name.startsWith('waiters') ? ['ci'] : [],
  }, async () => {
    const requests = Object.fromEntries(Array.from({ length: count }, (_, i) => [`r${i}`, () => run(i + 1)]))
    const { check, functions } = readCheck(name, { requests, faults, atEnd: { Any: () => true } })
    const copy = { call: (one) => functions.get(one)() }
    const subject = {
      check,
      file: '',
      servers,
      services: [],
      isKept: false,
      invariants: copy,
      load: () => copy,
    }
    const ports = new Map(servers.map((server) => [server.address.port, server]))
    const activity = new Activity('check', ports, { locate: () => null, read: () => '' })
    const context = new CheckContext(subject, activity)
    const play = async (seed) => {
      const random = randomStream(seed, name)
      const chooser = { isNew: true, choose: (options) => random.integer(0, options.length - 1) }
      return (await playSchedule(context, chooser)).race.events
    }
    const traces = new Set()
    await takeTurn(() =>
      withGates(activity, async () => {
        for (const server of servers) await server.save()
        let seed = 0
        while (!isWanted(await play(seed))) expect(++seed).toBeLessThan(500)
        for (let i = 0; i < REPEAT; i++) traces.add(JSON.stringify(await play(seed)))
        for (const connections of context.spareConnections) connections.close()
        await resetServers(context)
      }),
    )
    expect([activity.problem, traces.size]).toEqual([null, 1])
  })
