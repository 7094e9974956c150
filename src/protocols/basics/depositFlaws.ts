/** Faulty variants of the deposit protocol. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { deposit } from './deposit.ts'

const of = overrideOf(deposit)

export const flawedDeposit: readonly RuleOverride[] = [
  of('isNew', 'always', 'the bank books every request that arrives', () => true),
  of('again', 'never', 'the shop asks only once', () => false),
  of('force', 'never', 'the bank answers before its books are on disk', () => {}),
  of('reference', 'none', 'the books do not say which payment was booked', () => 'a payment'),
]
