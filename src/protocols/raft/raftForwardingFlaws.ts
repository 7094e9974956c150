/** Flawed rules for the map with forwarding, which are those of the map itself. */
import type { RuleOverride } from '../../world/model.ts'
import { flawedRaft } from './raftFlaws.ts'

export const flawedForwarding: readonly RuleOverride[] = flawedRaft
  .filter(({ protocol }) => protocol === 'raft-kv')
  .map((reading) => ({ ...reading, protocol: 'raft-key-value' }))
