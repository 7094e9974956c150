/** Faulty variants of Zab, ZooKeeper's reads and the ZooKeeper lock. */
import type { RuleOverride } from '../../world/model.ts'
import { type DefineOverride, overrideOf } from '../shared/overrideOf.ts'
import { zab } from './zab.ts'
import { compareLast, type ZabRules } from './zabRules.ts'
import { zookeeper } from './zookeeper.ts'
import { zookeeperLock } from './zookeeperLock.ts'

const of = overrideOf(zab)

const quorumOfOne = (of: DefineOverride<ZabRules>) => of('quorum', 'alone', 'one server is enough', () => 1)

const zabFlaws: readonly RuleOverride[] = [
  of(
    'isNewer',
    'zxid-only',
    'the history with the highest zxid wins, regardless of currentEpoch',
    (a, b) => compareLast(a, b) > 0,
  ),
  of('isNewer', 'longest', 'the longest history wins', (a, b) => a.history.length > b.history.length),
  of(
    'isNewer',
    'promised',
    'the history with the highest acceptedEpoch wins',
    (a, b) => a.promised > b.promised || (a.promised === b.promised && compareLast(a, b) > 0),
  ),
  of.safe(
    'opensWith',
    'new-leader',
    'a new leader writes a transaction of its own into the history (safe)',
    () => 'new-leader',
  ),
  of(
    'save',
    'epoch-first',
    'during synchronization, the new epoch is written to disk before the history',
    (disk, writeHistory, writeEpoch) => {
      writeEpoch()
      disk.sync()
      writeHistory()
      disk.sync()
    },
  ),
  of(
    'deliversAtOnce',
    'always',
    'a new leader applies its inherited history before synchronizing the followers',
    () => true,
  ),
  of(
    'takeOver',
    'keep-more',
    'a server with more transactions than its new leader keeps them',
    (own, leader) => [...leader, ...own.slice(leader.length)],
  ),
  of('forceLog', 'never', 'a server acknowledges a proposal before it is on disk', () => {}),
  of('quorum', 'half', 'half of the servers are enough', (n) => Math.ceil(n / 2)),
  of('quorum', 'all', 'all servers are needed', (n) => n),
  quorumOfOne(of),
  of(
    'mayPromise',
    'again',
    'a server promises the same epoch to every candidate',
    (epoch, promised) => epoch >= promised,
  ),
  of('follows', 'always', 'a follower logs every proposal that arrives, even after a gap', () => true),
  of('waitsForCommit', 'never', 'a follower delivers a proposal as soon as it has logged it', () => false),
  of('isNew', 'always', 'a leader proposes a command again when its client sends it again', () => true),
  of(
    'isSameRequest',
    'always',
    'a leader treats any command with the same text as a retry, regardless of its client',
    () => true,
  ),
  of.safe(
    'proposesAtOnce',
    'always',
    "a new leader proposes before a quorum is in sync (safe while commands don't depend on its state)",
    () => true,
  ),
]

const ofZooKeeper = overrideOf(zookeeper)
const ofLock = overrideOf(zookeeperLock)

/**
 * All the faulty variants in this family. The `zookeeper` protocol inherits all of Zab's rules, but it gets
 * only one of Zab's variants, which is enough to show that writes need a majority.
 */
export const zabVariants: readonly RuleOverride[] = [
  ...zabFlaws,
  quorumOfOne(ofZooKeeper),
  ofZooKeeper(
    'mayAnswer',
    'always',
    'a server accepts a client that has seen a later state than its own',
    () => true,
  ),
  ofZooKeeper('asksLeader', 'never', 'a server answers sync without asking its leader', () => false),
  ofZooKeeper('servesAlone', 'always', 'a server that has no leader keeps answering reads', () => true),
  ofLock('endsNodes', 'never', 'the nodes of a worker stay when its session is over', () => false),
  ofLock('findsOwn', 'never', 'a worker that asks again gets a second node', () => false),
  ofLock(
    'tellsGone',
    'never',
    'a worker that watches an already deleted znode is never notified',
    () => false,
  ),
  ofLock(
    'ignoresLate',
    'never',
    'a late duplicate of create brings back a node that its worker has removed',
    () => false,
  ),
  ofLock('accepts', 'always', 'the store accepts every write, whatever its number', () => true),
  ofLock.safe(
    'watched',
    'first',
    'every waiter watches the lock holder, which causes the herd effect (safe)',
    (before) => before[0]!,
  ),
  ofLock.safe(
    'accepts',
    'consecutive',
    'the store accepts only its highest token or the next one (safe, but an unused token blocks all later writes)',
    (token, highest) => token === highest || token === highest + 1,
  ),
]
