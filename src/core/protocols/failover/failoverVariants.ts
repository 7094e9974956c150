/** Faulty variants of primary-backup replication. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { primaryBackup } from './primaryBackup.ts'

const variant = overrideOf(primaryBackup)

export const failoverVariants: readonly RuleOverride[] = [
  variant('mayReply', 'at-once', 'the primary replies without waiting for the backup', () => true),
  variant(
    'mayReply',
    'until-timeout',
    'the primary replies without waiting, until the backup has timed out',
    (isAcked, isLate) => isAcked || !isLate,
  ),
  variant(
    'mayReply',
    'after-timeout',
    'the primary stops waiting for the backup after a timeout',
    (isAcked, isLate) => isAcked || isLate,
  ),
  variant('isFenced', 'never', 'a server accepts the log of a primary that has been replaced', () => false),
  variant('readsLocally', 'primary', 'the primary answers reads on its own', (isPrimary) => isPrimary),
  variant('readsLocally', 'anywhere', 'every server answers reads on its own', () => true),
  variant('mayPromote', 'always', 'the view service promotes a backup that has not caught up', () => true),
  variant(
    'successor',
    'spare',
    'the view service promotes a spare instead of the backup',
    (all) => all.at(-1)!,
  ),
  variant.safe(
    'isFenced',
    'other-view',
    'a server also ignores the log of a newer view, until the view service tells it of that view (safe)',
    (view, ownView) => view !== ownView,
  ),
]
