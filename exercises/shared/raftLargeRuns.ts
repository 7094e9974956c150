/** The elections with large terms and long timeouts that both the Raft election and the Raft log must handle. */
import { EDGES, LARGE_NUMBERS, type LargeRun, LONG_DURATIONS, MONTH_MS, playLarge } from './largeInputs.ts'
import { electionRules as rules } from './raftElectionMonitor.ts'

type Subject = Parameters<typeof playLarge>[1]

/** The time that the task on the log allows for "at once". */
export const AT_ONCE_MS = 5
export const SERVER = { self: 'n1', peers: ['n2', 'n3'], config: { electionMs: 150, heartbeatMs: 50 } }

/** Lets the election timeout of `SERVER` expire, and grants it a vote. Returns the term that it then leads. */
export function elect(run: LargeRun): number {
  run.forget().waitFor({ type: 'RequestVote' }, 310)
  const { term } = run.expect<{ term: number }>({ type: 'RequestVote' }, rules.campaign)
  run.receive('n2', { type: 'RequestVoteResult', term, voteGranted: true }).wait(AT_ONCE_MS)
  run.expect({ type: 'elected', term }, rules.majority)
  return term
}

/** `emptyLog` has the fields of `ctx.config` that describe an empty log, if the task has any. */
export function expectElectionsAtScale(
  subject: Subject,
  emptyLog: { readonly [field: string]: number },
): void {
  playLarge(LARGE_NUMBERS, subject, { ...SERVER, config: { ...SERVER.config, ...emptyLog } }, (run) => {
    const askForVote = (from: string, term: number): LargeRun =>
      run
        .receive(from, { type: 'RequestVote', term, lastLogTerm: term - 1, lastLogIndex: 1 })
        .wait(AT_ONCE_MS)
    for (const term of EDGES) {
      askForVote('n2', term).expect({ type: 'RequestVoteResult', term, voteGranted: true }, rules.vote)
      askForVote('n3', term + 1).expect({ type: 'RequestVoteResult', term: term + 1 }, rules.term)
      run.restart()
      for (const late of [term, term + 1])
        askForVote('n2', late).expect(
          { type: 'RequestVoteResult', term: term + 1, voteGranted: false },
          rules.durable,
        )
      elect(run)
      run.expect({ type: 'elected', term: term + 2 }, rules.campaign)
    }
  })

  const [electionMs, heartbeatMs] = [MONTH_MS, MONTH_MS / 10]
  playLarge(
    LONG_DURATIONS,
    subject,
    { ...SERVER, config: { electionMs, heartbeatMs, ...emptyLog } },
    (run) => {
      run.forbid({ type: 'RequestVote' }, rules.timeout, () => run.idle(electionMs - 1))
      run.idle(electionMs + 1 + AT_ONCE_MS)
      if (run.hasPaused) return
      const { term } = run.expect<{ term: number }>({ type: 'RequestVote' }, rules.campaign)
      run.receive('n2', { type: 'RequestVoteResult', term, voteGranted: true }).wait(AT_ONCE_MS)
      // The followers stay silent, but for less than `electionMs`.
      for (let beats = 0; beats < 9; beats++) {
        run.forget().idle(heartbeatMs + AT_ONCE_MS)
        if (!run.hasPaused) run.expect({ type: 'AppendEntries', to: 'n2', term }, rules.heartbeat)
      }
    },
  )
}
