/** Tests the register with long values, many requests, large tags and many servers. */
import type { Body } from 'splitbrain/checks'
import { type BulkRun, type Emitted, message } from '../../shared/bulkRun.ts'
import {
  HUNDREDS,
  LARGE_NUMBERS,
  meshOf,
  type Start,
  sampleOf,
  withLargeNumbers,
  withLongAndMany,
  withMany,
} from '../../shared/largeSizes.ts'

const SERVERS = ['s1', 's2', 's3']

function expectValue(run: BulkRun, value: string): void {
  for (const server of SERVERS) run.restart(server)
  run.ask('s3', 'bob', { type: 'get' }, { type: 'get_ok', value })
}

function servesConcurrentPuts(start: Start, values: readonly string[]): void {
  const run = start(...meshOf('server', SERVERS))
  run.receiveAll(values.map((value, i) => message(`client${i}`, 's1', { type: 'put', value })))
  run.expect(values.map((_, i) => message('s1', `client${i}`, { type: 'put_ok' })))
  for (const value of sampleOf(values)) {
    run.ask('s1', 'ann', { type: 'put', value }, { type: 'put_ok' })
    expectValue(run, value)
  }
}

function exceedsLargeTags(start: Start): void {
  for (const count of LARGE_NUMBERS.map((edge) => edge - 1)) {
    const record = {
      type: 'record',
      id: `given-${count}`,
      tag: { count, server: 's3' },
      value: 'old',
    }
    const run = start(...meshOf('server', SERVERS))
    run.receiveAll([message('s3', 's1', record), message('s3', 's2', record)])
    run.ask('s1', 'ann', { type: 'put', value: 'A' }, { type: 'put_ok' })
    expectValue(run, 'A')
  }
}

function waitsForMajority(start: Start, peers: readonly string[]): void {
  const run = start({ role: 'server', self: 's1', peers })
  const quorum = peers.slice(-Math.ceil(peers.length / 2))
  const finishPhase = (request: string, reply: Body, next: Emitted): void => {
    run.expect(peers.map((peer) => message('s1', peer, { type: request })))
    const id = run.find(message('s1', peers[0]!, { type: request }))!['id']!
    for (const peer of quorum) run.expectNone(next).receive('s1', peer, { ...reply, id })
    run.expect([next])
  }
  run.receive('s1', 'ann', { type: 'put', value: 'A' })
  const initial = { type: 'queried', tag: { count: 0, server: '' }, value: null }
  finishPhase('query', initial, message('s1', peers[0]!, { type: 'record' }))
  finishPhase('record', { type: 'recorded' }, message('s1', 'ann', { type: 'put_ok' }))
}

export function expectRulesAtLargeSizes(): void {
  withLongAndMany(
    's1 acknowledges every concurrent put, and a later value survives a restart of all servers',
    servesConcurrentPuts,
  )
  withLargeNumbers('a put of A replaces a copy whose tag has a large count', exceedsLargeTags)
  withMany(
    'among many servers, each phase of a put asks all of them, and ends exactly at a majority',
    waitsForMajority,
    HUNDREDS,
  )
}
