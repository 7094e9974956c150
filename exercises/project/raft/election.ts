/** Leader election (§5.2), restricted to candidates whose logs hold every committed entry (§5.4.1). */
import type { Message } from 'splitbrain'
import { broadcast } from './replication.ts'
import { type Ctx, type Leader, last, majority, type RequestVote, type State, type Vote } from './state.ts'
import { append, saveVote } from './storage.ts'
import { becomeFollower, observeTerm, resetElectionTimer } from './terms.ts'

export function onElectionTimeout(state: State, ctx: Ctx): void {
  resetElectionTimer(ctx)
  if (state.role.name === 'leader') checkQuorum(state, ctx, state.role)
  else campaign(state, ctx)
}

/** A leader that can't reach a majority steps down, so that its clients look for one that can. */
function checkQuorum(state: State, ctx: Ctx, leader: Leader): void {
  if (majority(leader, 'ackedRound') <= leader.checkedRound) becomeFollower(state, ctx, null)
  leader.checkedRound = leader.round
}

function campaign(state: State, ctx: Ctx): void {
  state.currentTerm += 1
  state.votedFor = ctx.self
  saveVote(state, ctx)
  state.role = { name: 'candidate', votes: new Set() }
  ctx.broadcast({ type: 'RequestVote', term: state.currentTerm, last: last(state) })
  countVote(state, ctx, ctx.self)
}

export function onRequestVote(state: State, { from, body }: Message<RequestVote>, ctx: Ctx): void {
  observeTerm(state, ctx, body.term)
  const own = last(state)
  const isUpToDate =
    body.last.term > own.term || (body.last.term === own.term && body.last.index >= own.index)
  const isFree = state.votedFor === null || state.votedFor === from
  const granted = body.term === state.currentTerm && isFree && isUpToDate
  if (granted) {
    state.votedFor = from
    saveVote(state, ctx)
    resetElectionTimer(ctx)
  }
  ctx.send(from, { type: 'Vote', term: state.currentTerm, granted })
}

export function onVote(state: State, { from, body }: Message<Vote>, ctx: Ctx): void {
  observeTerm(state, ctx, body.term)
  if (body.granted && body.term === state.currentTerm) countVote(state, ctx, from)
}

function countVote(state: State, ctx: Ctx, voter: string): void {
  if (state.role.name !== 'candidate') return
  state.role.votes.add(voter)
  if (2 * state.role.votes.size > ctx.peers.length + 1) becomeLeader(state, ctx)
}

function becomeLeader(state: State, ctx: Ctx): void {
  const nextIndex = last(state).index + 1
  const servers = [ctx.self, ...ctx.peers]
  state.role = {
    name: 'leader',
    progress: new Map(
      servers.map((name) => [name, { nextIndex, matchIndex: 0, ackedRound: 0, rewoundIn: 0 }]),
    ),
    round: 0,
    checkedRound: 0,
    isBroadcastDue: false,
    writes: new Map(),
    reads: [],
  }
  resetElectionTimer(ctx)
  // The entries of earlier terms commit only behind one of this term, so append a no-op at once (§8).
  append(state, ctx, { index: nextIndex, term: state.currentTerm, command: null })
  broadcast(state, ctx)
}
