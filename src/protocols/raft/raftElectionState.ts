/** ElectionState: the state and the messages of a Raft election, which pre-vote and check-quorum share. */
import type { Context } from '../../node/node.ts'
import type { Millis } from '../shared/millis.ts'

/** Term and index of the last entry of a log; both are 0 if the log is empty. */
export interface LastEntry {
  readonly term: number
  readonly index: number
}

/** The settings that every Raft server has. Optional features extend this type. */
export type ElectionConfig = {
  electionMs: Millis
  /** The width of the election timeout's random range. Defaults to `electionMs`. */
  rangeMs?: Millis
  heartbeatMs: Millis
  terms: number
  preVote?: boolean
  checkQuorum?: boolean
}

export interface ElectionState {
  role: 'follower' | 'preCandidate' | 'candidate' | 'leader'
  currentTerm: number
  votedFor: string | null
  /** The leader of the current term, if this node has heard it. */
  leader: string | null
  /** The servers that have voted for this candidate, or would vote for this pre-candidate. */
  votes: string[]
  /** True if this node has heard the leader within the shortest election timeout. Only pre-vote and check-quorum use it. */
  hearsLeader: boolean
  /** The servers that have answered this leader since it last counted. */
  heard: string[]
}

interface VoteRequest<Type> {
  readonly type: Type
  readonly term: number
  readonly lastLogTerm: number
  readonly lastLogIndex: number
}

interface VoteResult<Type> {
  readonly type: Type
  readonly term: number
  readonly voteGranted: boolean
}

/** `PreVote` has the fields of `RequestVote`, for a term that has not begun (thesis, section 9.6). */
export type ElectionMessage =
  | VoteRequest<'RequestVote'>
  | VoteResult<'RequestVoteResult'>
  | VoteRequest<'PreVote'>
  | VoteResult<'PreVoteResult'>

/** A message of one type, as a handler receives it. */
export interface Received<Type> {
  readonly from: string
  readonly body: Extract<ElectionMessage, { type: Type }>
}

/** The functions of an election that pre-vote and check-quorum call. */
export interface Election<State, Config> {
  /** Moves to a later term, in which the node has not voted yet. Returns false if the term is not later. */
  seeTerm(state: State, ctx: Context<Config>, term: number): boolean
  remember(state: State, ctx: Context<Config>): void
  /** Stops leading or being a candidate. */
  becomeFollower(state: State, ctx: Context<Config>): void
  /** Begins a new term and asks all others for their votes. */
  campaign(state: State, ctx: Context<Config>): void
  waitForLeader(ctx: Context<Config>): void
  isMajority(state: State, ctx: Context<Config>, who: readonly string[]): boolean
  last(state: State): LastEntry
}
