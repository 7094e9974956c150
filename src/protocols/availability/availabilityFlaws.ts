/** Flawed rules for what keeps a service available: circuit breakers, limits, copies, versions. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import type { Mode } from './breakerState.ts'
import type { Bucket } from './tokenBucket.ts'

const breaker = overrideOf('circuit-breaker')
const upgrade = overrideOf('rolling-upgrade')
const job = overrideOf('reconciliation')
const bucket = overrideOf('token-bucket')

type Orders = readonly string[]

export const flawedAvailability: readonly RuleOverride[] = [
  breaker(
    'isFailure',
    'unless-probe',
    'a probe without an answer keeps its place',
    (mode: Mode) => mode !== 'half-open',
  ),
  breaker('mayAsk', 'always', 'the shop never stops asking', () => true),
  breaker(
    'mayAsk',
    'unless-open',
    'a half-open breaker lets all calls through',
    (mode: Mode) => mode !== 'open',
  ),
  breaker('counts', 'always', 'an old call that succeeds closes an open breaker', () => true),
  bucket(
    'refill',
    'whole-tokens',
    'the time since the last call is rounded down to whole tokens',
    ({ contentMs, fullMs, everyMs, lastMs, nowMs }: Bucket) =>
      Math.min(fullMs, contentMs + Math.floor((nowMs - lastMs) / everyMs) * everyMs),
  ),
  bucket(
    'refill',
    'by-window',
    'the bucket is filled to the top at fixed times',
    ({ contentMs, fullMs, lastMs, nowMs }: Bucket) =>
      Math.floor(nowMs / fullMs) > Math.floor(lastMs / fullMs) ? fullMs : contentMs,
  ),
  bucket(
    'refill',
    'no-cap',
    'a bucket that nobody uses holds more and more',
    ({ contentMs, lastMs, nowMs }: Bucket) => contentMs + nowMs - lastMs,
  ),
  bucket('takes', 'always', 'a refused call takes a token too', () => true),
  overrideOf('sessions')('place', 'memory', 'each copy remembers its own users, in memory', () => 'memory'),
  upgrade('sends', 'new-field', 'the new version no longer sends the old field', () => ({
    amount: 'EUR 49.90',
  })),
  upgrade(
    'reads',
    'new-field',
    'the new version reads only the new field',
    ({ amount }: { readonly amount?: string }) => amount ?? null,
  ),
  job(
    'finds',
    'errors',
    'the job looks only for errors',
    (_paid: Orders, _shipped: Orders, errors: Orders) => errors,
  ),
  job('finds', 'all', 'the job raises an alarm for every order', (paid: Orders) => paid),
]
