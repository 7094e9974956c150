/** The messages of Raft, and the comparisons that its specifications share. */
import { formatValue, type Json, labelBy, labels, valuePart } from 'splitbrain/checks'

export type Entry = { readonly term: number; readonly command: Json }
/** The end of a log. */
export type Last = { readonly lastLogTerm: number; readonly lastLogIndex: number }

export type RequestVote = { readonly type: 'RequestVote'; readonly term: number } & Last
export type VoteResult = {
  readonly type: 'RequestVoteResult'
  readonly term: number
  readonly voteGranted: boolean
}
export type Heartbeat = { readonly type: 'AppendEntries'; readonly term: number }
export type HeartbeatResult = { readonly type: 'AppendEntriesResult'; readonly term: number }
export type ElectionMessage = RequestVote | VoteResult | Heartbeat | HeartbeatResult

export type Append = Heartbeat & {
  readonly prevLogIndex: number
  readonly prevLogTerm: number
  readonly entries: readonly Entry[]
  readonly leaderCommit: number
}
export type AppendResult = HeartbeatResult & { readonly success: boolean; readonly index: number }
export type LogMessage = RequestVote | VoteResult | Append | AppendResult

export const VOTE_SHAPES = {
  RequestVote: { term: 'number', lastLogTerm: 'number', lastLogIndex: 'number' },
  RequestVoteResult: { term: 'number', voteGranted: 'boolean' },
} as const

/** How long a server may take to do something "at once". */
export const AT_ONCE_MS = 5

/** Returns the term of an entry, or 0 if the log has no such entry. */
export const termAt = (log: readonly Entry[], index: number): number => log[index - 1]?.term ?? 0

export const lastOf = (log: readonly Entry[]): Last => ({
  lastLogTerm: termAt(log, log.length),
  lastLogIndex: log.length,
})

export const lastText = ({ lastLogTerm, lastLogIndex }: Last): string =>
  `index ${lastLogIndex} of term ${lastLogTerm}`

/** Returns whether the candidate's log is at least as up to date as the voter's (section 5.4.1). */
export const isUpToDate = (candidate: Last, voter: Last): boolean =>
  candidate.lastLogTerm === voter.lastLogTerm
    ? candidate.lastLogIndex >= voter.lastLogIndex
    : candidate.lastLogTerm > voter.lastLogTerm

export const majorityOf = (servers: number): number => Math.floor(servers / 2) + 1

/** Returns how many entries of `log` survive a request that passed the consistency check, or null if it adds none. */
export function keptBy({ prevLogIndex, entries }: Append, log: readonly Entry[]): number | null {
  const first = entries.findIndex(({ term }, i) => termAt(log, prevLogIndex + i + 1) !== term)
  return first < 0 ? null : prevLogIndex + first
}

export const raftLabel = labelBy(
  {
    Confirm: ({ term, round }) => ['Confirm', `term ${term}`, `round ${round}`],
    ConfirmResult: ({ term, round }) => ['Confirm reply', `term ${term}`, `round ${round}`],
    ReadIndex: ({ read }) => ['ReadIndex', `for ${formatValue(read)}`],
    ReadIndexResult: ({ index, read }) => ['ReadIndex reply', `index ${index}`, `for ${formatValue(read)}`],
    peek: ({ key }) => ['peek', formatValue(key)],
    peek_ok: ({ value }) => ['returns', valuePart(value)],
    members: ({ members }) => ['set members', `to ${formatValue(members)}`],
    error: ({ code }) => ['error:', `code ${code}`],
    apply: ({ index }) => `apply index ${index}`,
  },
  labels.raftKeyValue,
)
