/** Runs an election in which two candidates ask the same follower for its vote. */
import { currentViolation } from '../../../src/core/run/explore/evaluateProperties.ts'
import type { Run } from '../../../src/core/scenario/session.ts'
import { newSession } from '../../course/kernels/newSession.ts'
import type { ElectionStep, VoteMessage } from '../../lines/map/openingLines.ts'
import { snapshotOf } from './snapshotOf.ts'

/** The commands of each step. `openingLines.ts` narrates them in the same order. */
const SCHEDULE = [
  ['fire n1 election', 'fire n3 election'],
  ['deliver RequestVote n2 from n1', 'deliver RequestVoteResult n1'],
  ['deliver RequestVote n2 from n3', 'deliver RequestVoteResult n3'],
]

/** Returns the cluster before the first step, and after each one. If `isBroken`, a server votes for every candidate. */
export function runRivalElection(isBroken: boolean): ElectionStep[] {
  const session = newSession()
  const cluster = `cluster raft-log n1 n2 n3${isBroken ? ' rule.isFree=always' : ''}`
  return [[cluster], ...SCHEDULE].map((commands) => {
    for (const command of commands) session.execute(command)
    const run = session.current
    const property = run.model.properties.find(({ name }) => name === 'ElectionSafety')!
    return {
      ...snapshotOf(run),
      messages: voteMessages(run),
      isSplit: currentViolation(run.model, run.worlds.at(-1)!, property) !== null,
    }
  })
}

/** Leaves out what the candidates send each other, which the schedule never delivers. */
function voteMessages({ moments }: Run): VoteMessage[] {
  return moments
    .flatMap(({ sent }) => sent)
    .flatMap(({ from, to, body }): VoteMessage[] => {
      if (body.type === 'RequestVoteResult') return [{ from, to, kind: body['voteGranted'] ? 'yes' : 'no' }]
      return body.type === 'RequestVote' && to === 'n2' ? [{ from, to, kind: 'request' }] : []
    })
}
