/** Flawed rules of Raft with all its parts, which real processes show within seconds. */
import { overrideOf } from '../shared/overrideOf.ts'
import { raftComplete } from './raftComplete.ts'
import { overlappingChanges } from './raftMembersFlaws.ts'

const of = overrideOf(raftComplete)

export const flawedComplete = [
  of(
    'readsNeedRound',
    'never',
    'a server answers a read from its own map, without a round of heartbeats',
    () => false,
  ),
  overlappingChanges(of),
]
