/** Tests the client with the longest keys, long values, many reads and redirections, and a large table. */
import type { Body } from 'splitbrain/checks'
import { type BulkRun, message } from '../../shared/bulkRun.ts'
import { numbered, type Start, sampleOf, withLongAndMany, withMany } from '../../shared/largeSizes.ts'
import { plainSlot } from './cluster.ts'

const SLOTS = 16_384
const MAX_KEY_LENGTH = 100
const CLIENT = {
  role: 'client',
  self: 'app',
  peers: ['a', 'b', 'c'],
  config: { slots: [{ from: 0, to: SLOTS - 1, server: 'a' }] },
}

function expectGet(run: BulkRun, from: string, body: Body, server: string): void {
  const get = { type: 'get', key: body['key']!, asking: body.type === 'ask' }
  run
    .forget()
    .receive('app', from, body)
    .expect([message('app', server, get)])
}

function expectValue(run: BulkRun, server: string, user: string, key: string, value: string): void {
  run.forget().receive('app', server, { type: 'value', key, value })
  run.expect([message('app', user, { type: 'get_ok', key, value })])
}

function tracksEveryRead(start: Start, values: readonly string[]): void {
  const run = start(CLIENT)
  const keys = values.map((_, i) => String(i).padStart(MAX_KEY_LENGTH, '\u20ac'))
  for (const [i, key] of keys.entries()) expectGet(run, `user${i}`, { type: 'get', key }, 'a')
  for (const key of keys) expectGet(run, 'a', { type: 'moved', key, to: 'b' }, 'b')
  for (const [i, key] of keys.entries()) expectValue(run, 'b', `user${i}`, key, values[i]!)
  for (const key of sampleOf(keys)) {
    expectGet(run, 'ann', { type: 'get', key }, 'b')
    for (const one of [key, `${key.slice(4)}{ab}`, `{${key.slice(2)}}`])
      run.ask('app', 'ann', { type: 'slot', key: one }, { type: 'slot_ok', slot: plainSlot(one) })
  }
}

function followsEveryRedirection(start: Start, { length }: readonly string[]): void {
  for (const type of ['moved', 'ask']) {
    const run = start(CLIENT)
    const serverAt = (hop: number) => CLIENT.peers[hop % CLIENT.peers.length]!
    expectGet(run, 'ann', { type: 'get', key: 'foo' }, 'a')
    for (let hop = 1; hop <= length; hop++)
      expectGet(run, serverAt(hop - 1), { type, key: 'foo', to: serverAt(hop) }, serverAt(hop))
    expectValue(run, serverAt(length), 'ann', 'foo', 'bar')
  }
}

function searchesLargeTable(start: Start, peers: readonly string[]): void {
  const firstOf = (i: number) => Math.round((i * SLOTS) / peers.length)
  const slots = peers.map((server, i) => ({ from: firstOf(i), to: firstOf(i + 1) - 1, server }))
  const run = start({ ...CLIENT, peers, config: { slots } })
  const keys = numbered('key', 2 * peers.length)
    .map((key) => ({ key, slot: plainSlot(key) }))
    .sort((a, b) => a.slot - b.slot)
  for (const { key, slot } of sampleOf(keys)) {
    expectGet(run, 'ann', { type: 'get', key }, slots.find(({ to }) => slot <= to)!.server)
  }
}

export function expectRulesAtLargeSizes(): void {
  withLongAndMany(
    'concurrent reads of keys with 100 characters are all redirected. Each user gets the whole value, and the table keeps every moved slot',
    tracksEveryRead,
  )
  withMany('the client follows a long chain of redirections to its end', followsEveryRedirection)
  withMany(
    'with many servers in its table, the client sends each read to the owner of the slot',
    searchesLargeTable,
  )
}
