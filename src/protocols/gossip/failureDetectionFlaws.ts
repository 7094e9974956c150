/** Flawed rules for failure detectors and for the news about members. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { heartbeats } from './heartbeats.ts'
import type { Status } from './membershipProperties.ts'
import { swim } from './swim.ts'

const RANK: { readonly [status in Status]: number } = { alive: 0, suspect: 1, dead: 2 }

const of = overrideOf(swim)

export const flawedFailureDetection: readonly RuleOverride[] = [
  overrideOf(heartbeats)(
    'patienceMs',
    'fixed',
    'a member always waits equally long, however often it was wrong',
    (firstMs) => firstMs,
  ),
  overrideOf(heartbeats)('patienceMs', 'for-ever', 'a member never lists another one as dead', () => null),
  of(
    'wins',
    'no-incarnations',
    'dead beats suspect, and suspect beats alive, whatever the incarnations',
    (news, own) => RANK[news.status] > RANK[own.status],
  ),
  of(
    'wins',
    'alive-wins-a-tie',
    'alive beats suspect and dead of the same incarnation',
    (news, own) =>
      news.incarnation > own.incarnation ||
      (news.incarnation === own.incarnation && (RANK[news.status] + 2) % 3 > (RANK[own.status] + 2) % 3),
  ),
  of(
    'wins',
    'only-higher',
    'news wins only with a higher incarnation, suspicions too',
    (news, own) => news.incarnation > own.incarnation,
  ),
  of(
    'wins',
    'dead-is-final',
    'a member that was once listed as dead stays dead',
    (news, own) =>
      own.status !== 'dead' &&
      (news.status === 'dead' ||
        news.incarnation > own.incarnation ||
        (news.incarnation === own.incarnation && RANK[news.status] > RANK[own.status])),
  ),
  of('relays', 'nobody', 'a member asks nobody else to ping', () => []),
  of('unanswered', 'dead', 'a member that does not answer once is listed as dead at once', () => 'dead'),
  of('mayRefute', 'friends-too', 'every member that lists another one as alive defends it', () => true),
]
