/** Faulty variants of the deposit protocol. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { deposit } from './deposit.ts'

const of = overrideOf(deposit)

export const depositVariants: readonly RuleOverride[] = [
  of('isNew', 'always', 'the bank books every request that arrives', () => true),
  of(
    'isNew',
    'last-entry',
    'the bank compares a payment only with the last entry of its ledger',
    (booked, id) => booked.at(-1) !== id,
  ),
  of('again', 'never', 'the shop never retries', () => false),
  of('force', 'never', 'the bank replies without syncing its ledger to disk', () => {}),
  of('reference', 'none', 'the ledger does not record which payment was booked', () => 'a payment'),
]
