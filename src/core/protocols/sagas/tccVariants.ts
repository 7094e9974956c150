/** Faulty variants of Try-Confirm-Cancel (TCC). */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { tcc } from './tcc.ts'

const of = overrideOf(tcc)

export const tccVariants: readonly RuleOverride[] = [
  of('onTry', 'always', 'an account reserves on every Try, without checking the fence log', () => 'reserve'),
  of('onTry', 'forgets', 'an account deletes its fence record after rejecting a late Try', (note) =>
    note === null ? 'reserve' : note === 'cancelled' ? 'refuse and forget' : 'answer',
  ),
  of.safe(
    'onTry',
    'any-record',
    'an account reports success for any Try that finds a fence record (safe: a decision to cancel is final)',
    (note) => (note === null ? 'reserve' : 'answer'),
  ),
  of(
    'onConfirm',
    'always',
    'an account is charged on every Confirm, without checking the fence log',
    () => 'spend',
  ),
  of(
    'onCancel',
    'always',
    'an account refunds on every Cancel, without checking the fence log',
    () => 'give back',
  ),
  of('onCancel', 'no-note', 'a Cancel that finds no reservation leaves no fence record', (note) =>
    note === 'tried' ? 'give back' : 'answer',
  ),
  of(
    'save',
    'money-first',
    'an account commits the balance first and the fence record separately',
    (write, before, after) => {
      write({ ...after, note: before.note })
      write(after)
    },
  ),
  of(
    'save',
    'note-first',
    'an account commits the fence record first and the balance separately',
    (write, before, after) => {
      write({ ...before, note: after.note })
      write(after)
    },
  ),
  of('forceBegin', 'never', 'the coordinator sends Try before the transaction is logged on disk', () => {}),
  of('forceDecision', 'never', 'the coordinator sends its decision before it is on disk', () => {}),
  of.safe(
    'forceDecision',
    'confirm-only',
    'the coordinator syncs its decision only if it is Confirm (safe: a restart cancels undecided transactions)',
    (ctx, phase) => {
      if (phase === 'confirm') ctx.disk.sync()
    },
  ),
  of('repeats', 'never', 'the coordinator sends its decision only once', () => false),
]
