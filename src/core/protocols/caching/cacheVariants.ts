/** Faulty variants of cache-aside. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { cacheAside } from './cacheAside.ts'

const variant = overrideOf(cacheAside)

export const cachesVariants: readonly RuleOverride[] = [
  variant('write', 'update-cache', 'a writer stores the new value in the cache', () => ['update', 'set']),
  variant('write', 'delete-first', 'a writer deletes the key before it updates the row', () => [
    'delete',
    'update',
  ]),
  variant('leases', 'none', 'the cache grants no leases, so any reader may fill it at any time', () => false),
  variant('accepts', 'always', 'the cache accepts a fill whose lease was revoked', () => true),
  variant(
    'accepts',
    'any-lease',
    'the cache accepts a fill whenever some lease is outstanding',
    (_token, lease) => lease !== null,
  ),
  variant(
    'accepts',
    'uncontested',
    'the cache also accepts a fill when no lease is outstanding',
    (token, lease) => lease === null || token === lease,
  ),
  variant('outbox', 'none', 'only the writer invalidates the cache', () => false),
]
