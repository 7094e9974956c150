/** Tests the server with long values, many leases and writes, and a long term. */
import { message } from '../../shared/bulkRun.ts'
import {
  numbered,
  type Start,
  sampleOf,
  WEEKS_MS,
  withLongAndMany,
  withLongDuration,
} from '../../shared/largeSizes.ts'
import { ROUNDING_MS } from './specification.ts'

const serverWith = (termMs: number, peers: readonly string[] = ['a', 'b']) => ({
  role: 'server',
  peers,
  config: { termMs, drift: 0.1 },
})
const PUT_OK = message('server', 'bob', { type: 'put_ok' })

function recallsEveryLease(start: Start, ids: readonly string[]): void {
  const caches = numbered('cache', ids.length)
  // One cache may hold many leases, too.
  for (const holderOf of [(i: number) => caches[i]!, () => caches[0]!]) {
    const run = start(serverWith(1000, caches))
    for (const [i, id] of ids.entries())
      run.ask('server', holderOf(i), { type: 'fetch', id }, { type: 'grant', id })
    run.forget().receive('server', 'bob', { type: 'put', value: 'A' })
    run.expect(ids.map((id, i) => message('server', holderOf(i), { type: 'recall', id })))
    for (const [i, id] of ids.entries())
      run.expectNone(PUT_OK).forget().receive('server', holderOf(i), { type: 'approve', id })
    run.expect([PUT_OK])
  }
}

function completesEveryWrite(start: Start, values: readonly string[]): void {
  const run = start(serverWith(1000))
  const last = values.at(-1)!
  run.ask('server', 'a', { type: 'fetch', id: 'first' }, { type: 'grant' })
  run.receiveAll(values.map((value, i) => message(`client${i}`, 'server', { type: 'put', value })))
  run.receiveAll(values.map((id) => message('b', 'server', { type: 'fetch', id })))
  run.expectNone(message('server', 'b', { type: 'grant' }))
  for (const i of sampleOf([...values.keys()]))
    run.expectNone(message('server', `client${i}`, { type: 'put_ok' }))
  run.forget().receive('server', 'a', { type: 'approve', id: 'first' })
  run.expect(values.map((_, i) => message('server', `client${i}`, { type: 'put_ok' })))
  run.expect(values.map((id) => message('server', 'b', { type: 'grant', id, value: last })))
  run.restart('server').wait(1010)
  run.ask('server', 'a', { type: 'fetch', id: 'later' }, { type: 'grant', value: last })
}

function waitsForWeeks(start: Start): void {
  const safeMs = (WEEKS_MS * 0.9) / 1.1
  for (const restarts of [false, true]) {
    const run = start(serverWith(WEEKS_MS))
    const useMs = Number(run.ask('server', 'a', { type: 'fetch', id: 'a 1.1' }, { type: 'grant' })['useMs'])
    if (!(useMs <= safeMs + ROUNDING_MS && useMs >= 0.9 * safeMs - ROUNDING_MS))
      run.fail(`useMs is ${Math.round(useMs)}, but the longest safe time is ${Math.round(safeMs)}`)
    if (restarts) run.restart('server')
    const isOnTime = run.receive('server', 'bob', { type: 'put', value: 'A' }).skip(WEEKS_MS - 1000)
    run.expectNone(PUT_OK)
    if (isOnTime) run.expect([PUT_OK], 1010)
  }
}

export function expectRulesAtLargeSizes(): void {
  withLongAndMany('a put recalls every lease, and completes with the last approval', recallsEveryLease)
  withLongAndMany(
    'puts and fetches wait for one lease. When it ends, each gets its reply, and the last value survives a restart',
    completesEveryWrite,
  )
  withLongDuration(
    "with a term of 40 days, useMs grows with the term, and bob's put waits that long for a's lease, with or without a restart",
    waitsForWeeks,
  )
}
