/** Faulty variants of the lease and fencing token protocols. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { fencingToken } from './fencingToken.ts'
import { safeLeaseMs } from './leaseDuration.ts'
import { leases } from './leases.ts'
import { writeLease } from './writeLease.ts'

/** Half of the shortest lease term used in the lesson. */
const SHORT_TIMEOUT_MS = 20

const lease = overrideOf(leases)
const writer = overrideOf(writeLease)
const fencing = overrideOf(fencingToken)

export const leasesVariants: readonly RuleOverride[] = [
  lease(
    'until',
    'whole-term',
    'the holder uses the whole term, with no margin for clock drift',
    ({ askedMs, termMs }) => askedMs + termMs,
  ),
  lease(
    'until',
    'one-clock',
    'the holder allows only for the drift of its own clock',
    ({ askedMs, termMs, drift }) => askedMs + termMs * (1 - drift),
  ),
  lease(
    'until',
    'from-arrival',
    'the holder counts the term from the arrival of the grant',
    ({ grantedMs, termMs, drift }) => grantedMs + safeLeaseMs(termMs, drift),
  ),
  lease(
    'mayRead',
    'to-the-end',
    'the holder still uses the lease at the instant it expires',
    (nowMs, untilMs) => nowMs <= untilMs,
  ),
  lease('notes', 'never', 'the server does not record its leaseholders', () => false),
  lease(
    'patienceMs',
    'short',
    'a write proceeds after a short wait, even if a lease has not expired',
    () => SHORT_TIMEOUT_MS,
  ),
  lease('mayRead', 'always', 'a cache uses its copy until the server recalls it', () => true),
  lease('mayRead', 'never', 'every read goes to the server', () => false),
  lease('isDated', 'always', 'the server sends an absolute expiry time from its own clock', () => true),
  lease(
    'answered',
    'everyone',
    'a grant serves all waiting reads, even if its lease has expired',
    (_isLive, _waitedThen, waitNow) => waitNow,
  ),
  lease.safe(
    'answered',
    'live-only',
    'a grant that has expired serves no reads (safe, but a distant cache never responds)',
    (isLive, _pendingAtRequest, pendingNow) => (isLive ? pendingNow : 0),
  ),
  lease(
    'mayWrite',
    'at-once',
    'the server writes immediately and invalidates the caches afterward',
    () => true,
  ),
  lease('mayGrant', 'always', 'the server grants leases while a write waits', () => true),
  lease('expires', 'never', 'a lease never expires unless its holder gives it up', () => false),
  lease(
    'recoverMs',
    'at-once',
    'a restarted server writes at once, although old leases may still be in use',
    () => 0,
  ),
  lease('recoverMs', 'half-a-term', 'a restarted server waits for only half a term', (termMs) => termMs / 2),
  lease(
    'recoverMs',
    'minus-margin',
    'a restarted server waits for one term minus the margin for a drift of 10%',
    (termMs) => safeLeaseMs(termMs, 0.1),
  ),
  writer(
    'until',
    'from-arrival',
    'the holder counts the term from the arrival of the grant',
    ({ grantedMs, termMs, drift }) => grantedMs + safeLeaseMs(termMs, drift),
  ),
  writer('mayUse', 'always', 'a holder uses its lease without checking whether it has expired', () => true),
  writer('mayGrant', 'always', 'the server grants the lease to everybody who asks', () => true),
  writer(
    'keepsQuestions',
    'always',
    'a request that comes too early is stored, and granted when the lease is free',
    () => true,
  ),
  writer('accepts', 'always', 'the server accepts every write, without checking the lease', () => true),
  fencing('accepts', 'always', 'the storage accepts every write, without comparing the tokens', () => true),
  fencing.safe(
    'mayUse',
    'always',
    'a worker uses its lock without looking at its clock (safe: the storage compares the tokens)',
    () => true,
  ),
  fencing(
    'keepsQuestions',
    'always',
    'a request that comes too early is stored, and granted when the lock is free',
    () => true,
  ),
]
