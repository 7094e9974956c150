/** Faulty variants of PBFT. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { pbft } from './pbft.ts'

const of = overrideOf(pbft)

export const pbftVariants: readonly RuleOverride[] = [
  of('quorum', 'f-plus-one', 'f + 1 replicas are enough', (_n, f) => f + 1),
  of(
    'quorum',
    'two-f-plus-one',
    'a quorum is always 2f + 1, even with more than 3f + 1 replicas',
    (_n, f) => 2 * f + 1,
  ),
  of('changeQuorum', 'f-plus-one', 'f + 1 replicas are enough to start a view', (_n, f) => f + 1),
  of(
    'waitsForCommit',
    'never',
    'a replica executes a prepared command without waiting for commits',
    () => false,
  ),
  of(
    'preparesTwo',
    'always',
    'a replica accepts conflicting pre-prepares for the same sequence number',
    () => true,
  ),
  of('repeated', 'nothing', 'a new primary ignores the prepared certificates', () => null),
  of(
    'repeated',
    'oldest',
    'a new primary uses the certificate from the lowest view',
    (certificates) => certificates.toSorted((a, b) => a.view - b.view)[0]?.command ?? null,
  ),
  of('believes', 'always', 'nobody checks signatures', () => true),
  of(
    'checksNewView',
    'never',
    'backups accept a new view without checking it against the view-change messages',
    () => false,
  ),
  of.safe(
    'timeout',
    'for-ever',
    'no replica ever starts a view change (safe)',
    () => Number.POSITIVE_INFINITY,
  ),
  of('checksClient', 'never', "replicas accept a command without its client's signature", () => false),
  of('isNew', 'always', 'a replica executes a command as often as the primary proposes it', () => true),
  of.safe(
    'relays',
    'never',
    'a backup waits for a request from another replica without relaying it to the primary (safe)',
    () => false,
  ),
  of.safe(
    'startsTimer',
    'at-once',
    'a replica times a view change that no quorum has asked for, and runs ahead of the others (safe)',
    () => true,
  ),
  of(
    'repeated',
    'reported-twice',
    'a new primary ignores a command unless two replicas report a certificate for it',
    (certificates) =>
      certificates
        .toSorted((a, b) => b.view - a.view)
        .find(({ command }) => certificates.filter((one) => one.command === command).length >= 2)?.command ??
      null,
  ),
  of.safe(
    'startsTimer',
    'above-quorum',
    'a replica times a view change only once more than a quorum has asked for it (safe, but a silent new primary may never be replaced)',
    (replicas, quorum) => replicas > quorum,
  ),
]
