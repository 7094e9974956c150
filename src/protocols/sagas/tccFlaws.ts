/** Faulty variants of Try-Confirm-Cancel (TCC). */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { tcc } from './tcc.ts'

const of = overrideOf(tcc)

export const flawedTcc: readonly RuleOverride[] = [
  of('onTry', 'always', 'an account reserves on every Try, whatever has come before', () => 'reserve'),
  of('onTry', 'forgets', 'an account deletes its note when it has refused a late Try', (note) =>
    note === null ? 'reserve' : note === 'cancelled' ? 'refuse and forget' : 'answer',
  ),
  of('onConfirm', 'always', 'an account spends on every Confirm, whatever has come before', () => 'spend'),
  of(
    'onCancel',
    'always',
    'an account gives back on every Cancel, whatever has come before',
    () => 'give back',
  ),
  of('onCancel', 'no-note', 'a Cancel that finds no reservation leaves no note', (note) =>
    note === 'tried' ? 'give back' : 'answer',
  ),
  of(
    'save',
    'money-first',
    'an account writes the money in one local transaction and the note in the next',
    (write, before, after) => {
      write({ ...after, note: before.note })
      write(after)
    },
  ),
  of(
    'save',
    'note-first',
    'an account writes the note in one local transaction and the money in the next',
    (write, before, after) => {
      write({ ...before, note: after.note })
      write(after)
    },
  ),
  of(
    'forceBegin',
    'never',
    'the coordinator asks for reservations before its record of them is on disk',
    () => {},
  ),
  of('forceDecision', 'never', 'the coordinator sends its decision before it is on disk', () => {}),
  of('repeats', 'never', 'the coordinator sends its decision only once', () => false),
]
