/** Faulty variants of the shard handoff and the online migration. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { onlineMigration } from './onlineMigration.ts'
import { shardHandoff } from './shardHandoff.ts'

const handoff = overrideOf(shardHandoff)
const migration = overrideOf(onlineMigration)

export const reshardingVariants: readonly RuleOverride[] = [
  handoff(
    'serves',
    'while-copying',
    'the old owner accepts writes until the copy is complete',
    (status) => status !== 'absent',
  ),
  handoff(
    'serves',
    'unless-frozen',
    'a server assumes that clients send it only the shards that it owns',
    (status) => status !== 'frozen',
  ),
  handoff('sessionsToSend', 'none', 'the rows move, but the client sessions stay behind', () => ({})),
  handoff('installs', 'always', 'a server installs every copy of a shard that it receives', () => true),
  migration('overwrites', 'always', 'the new database stores whichever version arrives last', () => true),
  migration('hasCaughtUp', 'always', 'the cutover does not wait for outstanding dual writes', () => true),
  handoff(
    'installs',
    'other-epoch',
    'a server installs every copy whose epoch differs from its own',
    (epoch, ownEpoch) => epoch !== ownEpoch,
  ),
  migration.safe(
    'hasCaughtUp',
    'beyond',
    'the cutover waits for a write that follows the freeze (safe, but there is none)',
    (copiedVersion, version) => copiedVersion > version,
  ),
]
