/** Runs with long strings, many keys, many leases of one key, and long leases and TTLs. */
import {
  HUNDREDS,
  type LargeRun,
  LONG_DURATIONS,
  LONG_STRINGS,
  lengthen,
  MANY_ITEMS,
  MONTH_MS,
  playLarge,
  quote,
  repeat,
} from '../../shared/largeInputs.ts'
import { rules, specification } from './specification.ts'

const identify = (leaseMs: number, ttlMs: number) => ({
  self: 'cache',
  peers: ['app', 'db'],
  config: { leaseMs, ttlMs },
})
/** The time by which the cache may be late to notice an expiry. */
const SLACK_MS = 10

function get(run: LargeRun, key: string): LargeRun {
  return run.receive('app', { type: 'get', key, id: `${key}${run.effects.length}` })
}

function lease(run: LargeRun, key: string): string {
  return get(run, key).expect<{ token: string }>({ type: 'miss', key }, rules.miss).token
}

function invalidate(run: LargeRun, key: string): void {
  const id = `${key}${run.effects.length}`
  run.receive('db', { type: 'invalidate', key, id }).expect({ type: 'invalidated', key, id }, rules.reply)
}

/** All keys have a lease at once. The oldest and the newest then get a value, and are invalidated. */
function storesEach(run: LargeRun, keys: readonly string[]): void {
  const tokens = keys.map((key) => lease(run, key))
  get(run, keys[0]!).expect({ type: 'wait', key: keys[0]! }, rules.wait)
  const [first, last] = [keys[0]!, keys.at(-1)!]
  for (const key of [first, last])
    run.receive('app', { type: 'fill', key, token: tokens[keys.indexOf(key)]!, value: `${key}v` })
  for (const key of [first, last]) get(run, key).expect({ type: 'hit', key, value: `${key}v` }, rules.hit)
  for (const key of [first, last]) {
    invalidate(run, key)
    lease(run, key)
  }
}

function issuesFreshTokens(run: LargeRun): void {
  const tokens = new Set<string>()
  const renew = (): void => {
    invalidate(run, 'k')
    const token = lease(run, 'k')
    if (tokens.has(token))
      run.fail(`cache issued the token ${quote(token)} again for the same key`, rules.token)
    tokens.add(token)
  }
  for (let n = 0; n < HUNDREDS; n++) renew()
  run.restart()
  renew()
}

function expiresOnTime(run: LargeRun, leaseMs: number, ttlMs: number): void {
  const expectExpired = (key: string): void => {
    get(run.wait(1 + SLACK_MS), key)
    if (!run.hasPaused) run.expect({ type: 'miss' }, rules.expiry)
  }
  const token = lease(run, 'filled')
  lease(run, 'abandoned')
  get(run.idle(leaseMs - 1), 'abandoned').expect({ type: 'wait' }, rules.expiry)
  run.receive('app', { type: 'fill', key: 'filled', token, value: 'v' })
  expectExpired('abandoned')
  get(run.idle(ttlMs - 2 - SLACK_MS), 'filled').expect({ type: 'hit', value: 'v' }, rules.expiry)
  expectExpired('filled')
}

export function expectRulesAtScale(): void {
  const usual = identify(1000, 10_000)
  playLarge(LONG_STRINGS, specification, usual, (run) => storesEach(run, ['A', 'B'].map(lengthen)))
  playLarge(MANY_ITEMS, specification, usual, (run) =>
    storesEach(
      run,
      repeat(HUNDREDS, (n) => `k${n}.`),
    ),
  )
  playLarge(MANY_ITEMS, specification, usual, issuesFreshTokens)
  const [leaseMs, ttlMs] = [MONTH_MS, MONTH_MS + 3_600_000]
  playLarge(LONG_DURATIONS, specification, identify(leaseMs, ttlMs), (run) =>
    expiresOnTime(run, leaseMs, ttlMs),
  )
}
