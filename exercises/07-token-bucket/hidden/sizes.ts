/** Tests the limiter with many customers, a large burst and a long interval. */
import type { BulkRun } from '../../shared/bulkRun.ts'
import {
  type Start,
  sampleOf,
  WEEKS_MS,
  withLongAndMany,
  withLongDuration,
  withMany,
} from '../../shared/largeSizes.ts'

function expectCall(run: BulkRun, customer: string, type: 'call_ok' | 'call_refused'): void {
  run.ask('limiter', customer, { type: 'call' }, { type })
}

function tracksEveryCustomer(start: Start, customers: readonly string[]): void {
  const run = start({ role: 'limiter', config: { burst: 1, everyMs: 100 } })
  for (let round = 0; round < 2; round++) {
    for (const customer of customers) expectCall(run, customer, 'call_ok')
    for (const customer of sampleOf(customers)) expectCall(run, customer, 'call_refused')
    run.wait(110)
  }
}

function admitsLargeBurst(start: Start, { length: burst }: readonly string[]): void {
  const run = start({ role: 'limiter', config: { burst, everyMs: 10 } })
  for (let round = 0; round < 2; round++) {
    for (let call = 0; call < burst; call++) expectCall(run, 'ann', 'call_ok')
    expectCall(run, 'ann', 'call_refused')
    run.wait(10 * (burst + 1))
  }
}

function refillsAfterWeeks(start: Start): void {
  const run = start({ role: 'limiter', config: { burst: 1, everyMs: WEEKS_MS } })
  expectCall(run, 'ann', 'call_ok')
  // An answer that counts fractions of a token may round them.
  const marginMs = WEEKS_MS / 100
  const isOnTime = run.skip(WEEKS_MS - marginMs)
  expectCall(run, 'ann', 'call_refused')
  if (isOnTime && run.skip(2 * marginMs)) expectCall(run, 'ann', 'call_ok')
}

export function expectRulesAtLargeSizes(): void {
  withLongAndMany(
    'with a burst of 1, each customer is admitted once, and once more after the refill',
    tracksEveryCustomer,
  )
  withMany(
    'a large bucket admits exactly burst calls, and as many again once it has refilled',
    admitsLargeBurst,
  )
  withLongDuration(
    'with an everyMs of 40 days, the next token arrives after that time',
    refillsAfterWeeks,
  )
}
