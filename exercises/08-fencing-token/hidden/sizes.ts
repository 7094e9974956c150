/** Tests the lock and the store with long names, many keys and grants, large tokens and a long term. */
import type { Body } from 'splitbrain/checks'
import { type BulkRun, message } from '../../shared/bulkRun.ts'
import {
  LARGE_NUMBERS,
  type Start,
  sampleOf,
  WEEKS_MS,
  withLargeNumbers,
  withLongAndMany,
  withLongDuration,
  withMany,
} from '../../shared/largeSizes.ts'

const WORKERS = ['ann', 'bob']
const STORE = { role: 'store', peers: WORKERS }
const lockWith = (termMs: number) => ({ role: 'lock', peers: WORKERS, config: { termMs } })
const grantTo = (worker: string, fields = {}) => message('lock', worker, { type: 'grant', ...fields })

function expectLarger(run: BulkRun, grant: Body, previous: number): number {
  const token = Number(grant['token'])
  if (!(token > previous)) run.fail(`the lock granted the token ${token} after the token ${previous}`)
  return token
}

function locksEveryKey(start: Start, keys: readonly string[]): void {
  const run = start(lockWith(1000))
  const tokens = keys.map((key, i) =>
    Number(run.ask('lock', 'ann', { type: 'acquire', key, id: `a${i}` }, { type: 'grant', key })['token']),
  )
  for (const i of sampleOf([...keys.keys()])) {
    const key = keys[i]!
    run
      .forget()
      .receive('lock', 'bob', { type: 'acquire', key, id: `b${i}` })
      .expectNone(grantTo('bob'))
    run.receive('lock', 'ann', { type: 'release', key, id: `a${i}` }).expect([grantTo('bob', { key })])
    expectLarger(run, run.find(grantTo('bob'))!, tokens[i]!)
  }
  run.restart('lock').wait(1010)
  for (const i of sampleOf([...keys.keys()])) {
    const acquire = { type: 'acquire', key: keys[i]!, id: `c${i}` }
    run
      .forget()
      .receive('lock', 'ann', acquire)
      .expect([grantTo('ann')], 1010)
    expectLarger(run, run.find(grantTo('ann'))!, tokens[i]!)
  }
}

function grantsEveryWaiter(start: Start, ids: readonly string[]): void {
  const run = start(lockWith(1000))
  const waiting = new Set(ids)
  let token = 0
  run.receiveAll(ids.map((id) => message('ann', 'lock', { type: 'acquire', key: 'x', id })))
  while (waiting.size > 0) {
    const grants = run.emitted.filter(({ body }) => body.type === 'grant').map(({ body }) => body)
    const id = String(grants[0]?.['id'])
    if (grants.length !== 1 || !waiting.has(id))
      run.fail(
        `the lock is free and ${waiting.size} requests are waiting, but it did not grant exactly one of them`,
      )
    waiting.delete(id)
    token = expectLarger(run, grants[0]!, token)
    run.forget().receive('lock', 'ann', { type: 'release', key: 'x', id })
  }
  run.restart('lock').wait(1010)
  expectLarger(run, run.ask('lock', 'bob', { type: 'acquire', key: 'x', id: 'b' }, { type: 'grant' }), token)
}

function holdsForWeeks(start: Start): void {
  const run = start(lockWith(WEEKS_MS))
  run.ask('lock', 'ann', { type: 'acquire', key: 'x', id: 'a' }, { type: 'grant' })
  const isOnTime = run.receive('lock', 'bob', { type: 'acquire', key: 'x', id: 'b' }).skip(WEEKS_MS - 1000)
  run.expectNone(grantTo('bob'))
  if (isOnTime) run.expect([grantTo('bob')], 1010)
}

function write(run: BulkRun, key: string, token: number, value: number, type = 'written'): void {
  run.ask('store', 'ann', { type: 'write', key, token, value }, { type, key, token })
}

function expectValue(run: BulkRun, key: string, token: number, value: number): void {
  run.ask('store', 'ann', { type: 'read', key, token }, { type: 'value', key, token, value })
}

function fencesEveryKey(start: Start, keys: readonly string[]): void {
  const run = start(STORE)
  for (const [i, key] of keys.entries()) write(run, key, 2, i + 1)
  run.restart('store')
  for (const key of sampleOf(keys)) {
    write(run, key, 1, 0, 'refused')
    expectValue(run, key, 3, keys.indexOf(key) + 1)
  }
}

function remembersEveryWrite(start: Start, { length }: readonly string[]): void {
  const run = start(STORE)
  const tokens = Array.from({ length }, (_, i) => 2 * i + 1)
  for (const token of tokens) write(run, 'x', token, token)
  run.restart('store')
  for (const token of sampleOf(tokens)) write(run, 'x', token, token)
  write(run, 'x', 2, 0, 'refused')
  expectValue(run, 'x', 2 * length, tokens.at(-1)!)
}

function comparesLargeTokens(start: Start): void {
  const run = start(STORE)
  for (const token of LARGE_NUMBERS) {
    write(run, 'x', token, token)
    write(run.restart('store'), 'x', token - 1, 0, 'refused')
    expectValue(run, 'x', token + 1, token)
  }
}

export function expectRulesAtLargeSizes(): void {
  withLongAndMany(
    'ann holds the lock of every key. bob gets each one only after its release, and its tokens increase even across a restart',
    locksEveryKey,
  )
  withLongAndMany(
    'the requests for one key are granted one at a time, with tokens that increase even across a restart',
    grantsEveryWaiter,
  )
  withLongDuration('with a term of 40 days, bob gets the lock exactly that long after ann', holdsForWeeks)
  withLongAndMany(
    'after a restart, the store still has the value of every key, and refuses a stale token',
    fencesEveryKey,
  )
  withMany(
    'after many writes to one key and a restart, the store still recognizes each write that arrives again',
    remembersEveryWrite,
  )
  withLargeNumbers(
    'the store keeps a large token and value exactly, and refuses the token below it',
    comparesLargeTokens,
  )
}
