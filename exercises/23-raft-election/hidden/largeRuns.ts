/** Runs with large terms, long logs and long timeouts. */
import { EDGES, LARGE_NUMBERS, playLarge } from '../../shared/largeInputs.ts'
import { expectElectionsAtScale, SERVER } from '../../shared/raftLargeRuns.ts'
import { rules, specification } from './specification.ts'

export function expectRulesAtScale(): void {
  expectElectionsAtScale(specification, { lastLogTerm: 0, lastLogIndex: 0 })
  for (const edge of EDGES) {
    const own = { lastLogTerm: edge + 1, lastLogIndex: edge + 1 }
    playLarge(LARGE_NUMBERS, specification, { ...SERVER, config: { ...SERVER.config, ...own } }, (run) => {
      const candidates = [
        { lastLogTerm: edge, lastLogIndex: 2 ** 40, voteGranted: false },
        { lastLogTerm: edge + 1, lastLogIndex: edge, voteGranted: false },
        { ...own, voteGranted: true },
        { lastLogTerm: edge + 2, lastLogIndex: 1, voteGranted: true },
      ]
      for (const [i, { voteGranted, ...log }] of candidates.entries()) {
        run.receive('n2', { type: 'RequestVote', term: edge + 3 + i, ...log })
        run.expect({ type: 'RequestVoteResult', voteGranted }, rules.vote)
      }
      run.waitFor({ type: 'RequestVote' }, 310).expect({ type: 'RequestVote', ...own }, rules.campaign)
    })
  }
}
