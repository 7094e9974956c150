/** Tests gossip with long keys and values, many keys, many versions and many nodes. */
import type { Body } from 'splitbrain/checks'
import { type BulkRun, message } from '../../shared/bulkRun.ts'
import {
  EVERY_PEER_MS,
  HUNDREDS,
  MANY_PEERS,
  meshOf,
  type Start,
  sampleOf,
  withLongAndMany,
  withLongStrings,
  withMany,
} from '../../shared/largeSizes.ts'

const PAIR = meshOf('site', ['a', 'b'])
/** These sort before and after all other keys. */
const OUTER_KEYS = ['A', 'z']

function change(run: BulkRun, node: string, key: string, value: string | null): void {
  const body: Body = value === null ? { type: 'delete', key } : { type: 'put', key, value }
  run.ask(node, 'ann', body, { type: `${body.type}_ok` })
}

function expectValue(run: BulkRun, node: string, key: string, value: string | null): void {
  run.ask(node, 'ann', { type: 'get', key }, { type: 'get_ok', value })
}

function spreadsEveryKey(start: Start, keys: readonly string[]): void {
  const run = start(...PAIR)
  for (const key of keys) change(run, 'a', key, key)
  run.restart('a').wait(2000).restart('b')
  for (const key of keys) expectValue(run, 'b', key, key)
  // The new values differ from the old ones only at the end.
  for (const key of sampleOf(keys)) change(run, 'b', key, `${key}!`)
  run.wait(2000)
  for (const key of sampleOf(keys)) expectValue(run, 'a', key, `${key}!`)
}

function keepsEveryTombstone(start: Start, keys: readonly string[]): void {
  const run = start(...PAIR)
  for (const key of sampleOf(keys)) change(run, 'a', key, 'A')
  run.wait(2000)
  for (const key of keys) change(run, 'b', key, null)
  for (const key of OUTER_KEYS) change(run, 'b', key, 'B')
  run.restart('b').wait(2000)
  for (const node of ['a', 'b']) {
    for (const key of sampleOf(keys)) expectValue(run, node, key, null)
    for (const key of OUTER_KEYS) expectValue(run, node, key, 'B')
  }
}

function ordersManyVersions(start: Start, values: readonly string[]): void {
  const run = start(...PAIR)
  const checkpoints = [9, 99, 255, 999, values.length]
  for (const [i, value] of values.entries()) {
    change(run, 'a', 'x', value)
    if (checkpoints.includes(i + 1)) expectValue(run.wait(2000), 'b', 'x', value)
  }
  change(run, 'b', 'x', 'B')
  expectValue(run.wait(2000), 'a', 'x', 'B')
}

function asksEveryPeer(start: Start, peers: readonly string[]): void {
  const run = start({ role: 'site', self: 'a', peers })
  run.expect(
    peers.map((peer) => message('a', peer, { type: 'ask' })),
    EVERY_PEER_MS,
    { isRandom: true },
  )
}

export function expectRulesAtLargeSizes(): void {
  const spreads =
    'every key that is put at a reaches b within 2 s, and a newer value comes back as fast, although each node restarts'
  withLongStrings(spreads, spreadsEveryKey)
  // An answer may store all rows in every handler, so only one scenario has the full size.
  withMany(spreads, spreadsEveryKey, HUNDREDS)
  withLongAndMany(
    'b deletes keys, some of which a had put. It then puts two others and restarts. After 2 s, both nodes have only those two',
    keepsEveryTombstone,
  )
  withMany(
    'a puts x many times, and then b puts it once. The latest value always reaches the other node within 2 s',
    ordersManyVersions,
  )
  withMany('a sends ask to each of many peers sooner or later', asksEveryPeer, MANY_PEERS)
}
