/** Flawed rules of Raft with all its parts, which real processes show within seconds. */
import { overrideOf } from '../shared/overrideOf.ts'
import { flawedMembers } from './raftMembersFlaws.ts'

const of = overrideOf('raft-complete')

export const flawedComplete = [
  of(
    'readsNeedRound',
    'never',
    'a server answers a read from its own map, without a round of heartbeats',
    () => false,
  ),
  ...flawedMembers
    .filter(({ rule, name }) => rule === 'mayChange' && name === 'again')
    .map((flaw) => ({ ...flaw, protocol: 'raft-complete' })),
]
