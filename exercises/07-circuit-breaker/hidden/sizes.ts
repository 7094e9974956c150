/** Tests the breaker with long IDs, a large window, many probes and long waits. */
import { type BulkRun, message } from '../../shared/bulkRun.ts'
import { type Start, WEEKS_MS, withLongAndMany, withLongDuration } from '../../shared/largeSizes.ts'

function startBreaker(start: Start, config: { readonly [setting: string]: number }): BulkRun {
  return start({ role: 'breaker', peers: ['service'], config: { percent: 50, ...config } })
}

function forward(run: BulkRun, id: string): void {
  run.forget().receive('breaker', 'ann', { type: 'call', id })
  run.expect([message('breaker', 'service', { type: 'call', id })])
}

function finish(run: BulkRun, id: string, ok: boolean): void {
  run.forget().receive('breaker', 'service', { type: 'result', id, ok })
  run.expect([message('breaker', 'ann', { type: ok ? 'call_ok' : 'call_failed' })])
}

function expectOpen(run: BulkRun, id: string): void {
  run.ask('breaker', 'ann', { type: 'call', id }, { type: 'call_refused' })
}

function countsWholeWindow(start: Start, ids: readonly string[]): void {
  const run = startBreaker(start, { calls: ids.length, probes: ids.length, timeoutMs: 1000, waitMs: 100 })
  const half = ids.length / 2
  for (const id of ids) forward(run, id)
  for (const [i, id] of ids.slice(0, -1).entries()) finish(run, id, i >= half)
  forward(run, 'before-the-last-result')
  finish(run, ids.at(-1)!, true)
  expectOpen(run, 'after-the-last-result')
  run.wait(110)
  for (const [i, id] of ids.entries()) {
    forward(run, `probe-${id}`)
    finish(run, `probe-${id}`, i + 1 <= half)
  }
  expectOpen(run, 'after-the-last-probe')
}

function waitsForWeeks(start: Start): void {
  const slow = startBreaker(start, { calls: 1, probes: 1, timeoutMs: WEEKS_MS, waitMs: 100 })
  const failed = message('breaker', 'ann', { type: 'call_failed' })
  forward(slow, 'slow')
  const isPunctual = slow.skip(WEEKS_MS - 1000)
  slow.expectNone(failed)
  if (isPunctual) slow.expect([failed], 1010)

  const run = startBreaker(start, { calls: 1, probes: 1, timeoutMs: 100, waitMs: WEEKS_MS })
  forward(run, 'first')
  finish(run, 'first', false)
  const isOnTime = run.skip(WEEKS_MS - 1000)
  expectOpen(run, 'a-second-early')
  if (isOnTime) forward(run.wait(1010), 'probe')
}

export function expectRulesAtLargeSizes(): void {
  withLongAndMany(
    'calls and probes are both set to the number of concurrent calls. Half of these fail, so the last result opens the breaker, and so does the last probe',
    countsWholeWindow,
  )
  withLongDuration(
    'with a timeoutMs or a waitMs of 40 days, the call fails or the breaker becomes half-open after exactly that time',
    waitsForWeeks,
  )
}
