/** Faulty variants of XA, such as overeager recovery jobs and non-compliant resource managers. */

import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { xa } from './xa.ts'

const of = overrideOf(xa)

export const xaVariants: readonly RuleOverride[] = [
  of(
    'recover',
    'any-manager',
    'the recovery job also rolls back the branches of other managers',
    ({ isInProgress, isCommitted }) => (isInProgress ? null : isCommitted ? 'commit' : 'rollback'),
  ),
  of(
    'recover',
    'in-progress',
    'the recovery job also rolls back branches whose transaction is still in progress',
    ({ isMine, isCommitted }) => (!isMine ? null : isCommitted ? 'commit' : 'rollback'),
  ),
  of(
    'recover',
    'by-age',
    'the recovery job rolls back its old branches without checking the log',
    ({ isMine, isInProgress }) => (!isMine || isInProgress ? null : 'rollback'),
  ),
  of(
    'recover',
    'commit-all',
    'the recovery job commits its prepared branches without checking the log',
    ({ isMine, isInProgress }) => (!isMine || isInProgress ? null : 'commit'),
  ),
  of('recover', 'nothing', 'the recovery job settles nothing', () => null),
  of.safe(
    'recover',
    'commits-only',
    'the recovery job skips branches that have no commit record (safe, but orphans keep their locks)',
    ({ isCommitted }) => (isCommitted ? 'commit' : null),
  ),
  of('mayCommit', 'without-votes', 'the manager commits without waiting for anybody to prepare', () => true),
  of(
    'mayForget',
    'first-answer',
    'the manager deletes the commit from its log when the first resource manager has confirmed it',
    (missing, all) => missing.length < all.length,
  ),
  of('onUnknown', 'repeat', 'the manager keeps retrying a commit that returns XAER_NOTA', () => 'repeat'),
  of(
    'onUnknown',
    'ended',
    'the manager treats XAER_NOTA as a confirmed commit, without checking whether the branch is still prepared',
    () => 'ended',
  ),
  of(
    'onDamage',
    'says-nothing',
    'the manager ignores a heuristic decision that contradicts its own',
    (_report, forget) => forget(),
  ),
  of(
    'onDamage',
    'forget-first',
    'the manager calls forget before it has reported the damage',
    (report, forget) => {
      forget()
      report()
    },
  ),
  of(
    'outlivesConnection',
    'never',
    'a resource manager rolls back a prepared branch when its connection closes, as MySQL did before 5.7.7',
    () => false,
  ),
  of(
    'canPrepare',
    'not-the-last',
    'the last resource manager cannot prepare, so it commits its work immediately',
    (isLast) => !isLast,
  ),
]
