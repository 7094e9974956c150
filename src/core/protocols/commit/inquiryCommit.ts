/**
 * Two-phase commit preceded by a non-binding inquiry. It is often presented as three-phase commit, but the
 * extra phase doesn't prevent blocking.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { labelBy } from '../shared/labels.ts'
import { atomicCommit, type Decision } from './atomicCommit.ts'
import { oneCommitLabel } from './commitLabels.ts'
import { coordinatorPicture, participantPicture } from './commitPicture.ts'

type ToCoordinator =
  { readonly type: 'can'; readonly yes: boolean } | { readonly type: 'vote'; readonly yes: boolean }

interface Coordinator {
  asking: 'canCommit' | 'prepare' | null
  yes: string[]
}

const coordinator = defineNode<Coordinator, ToCoordinator>({
  start(ctx) {
    if (ctx.boot === 'first') ctx.broadcast({ type: 'canCommit' })
    return { asking: ctx.boot === 'first' ? 'canCommit' : null, yes: [] }
  },
  on: {
    can: (state, { from, body }, ctx) => countResponse(state, ctx, 'canCommit', from, body.yes),
    vote: (state, { from, body }, ctx) => countResponse(state, ctx, 'prepare', from, body.yes),
  },
  picture: ({ asking, yes }) => coordinatorPicture(asking ?? 'done', yes),
})

function countResponse(
  state: Coordinator,
  ctx: Context,
  round: Coordinator['asking'],
  from: string,
  yes: boolean,
) {
  // 1. Ignore a duplicate, or a response from another round.
  if (state.asking !== round || state.yes.includes(from)) return ctx.refuse()
  // 2. Abort on a No.
  if (!yes) return decide(state, ctx, 'abort')
  state.yes = [...state.yes, from].sort()
  // 3. Wait until every participant has said Yes.
  if (state.yes.length < ctx.peers.length) return
  // 4. After the vote, commit.
  if (round === 'prepare') return decide(state, ctx, 'commit')
  // 5. After the inquiry, send `prepare` to start the vote.
  state.asking = 'prepare'
  state.yes = []
  ctx.broadcast({ type: 'prepare' })
}

/** Sends the decision to all participants. */
function decide(state: Coordinator, ctx: Context, decision: Decision): void {
  state.asking = null
  state.yes = []
  ctx.output({ type: 'decide', tx: 't1', decision })
  ctx.broadcast({ type: 'decision', decision })
}

type ParticipantConfig = { readonly votes: string }

type ToParticipant =
  | { readonly type: 'canCommit' }
  | { readonly type: 'prepare' }
  | { readonly type: 'decision'; readonly decision: Decision }

/** A participant. Its reply to `canCommit` is not binding. As in two-phase commit, only the vote is. */
const participant = defineNode<
  { phase: 'working' | 'prepared' | Decision },
  ToParticipant,
  ParticipantConfig
>({
  start: () => ({ phase: 'working' }),
  on: {
    canCommit: (_state, { from }, ctx) => ctx.send(from, { type: 'can', yes: true }),
    /** Votes. After a Yes, the participant is in doubt until it learns the decision. */
    prepare(state, { from }, ctx) {
      if (state.phase !== 'working') return ctx.refuse()
      const yes = ctx.config.votes === 'any' ? ctx.pick([true, false]) : ctx.config.votes === 'yes'
      ctx.output({ type: 'vote', tx: 't1', yes })
      ctx.send(from, { type: 'vote', yes })
      state.phase = yes ? 'prepared' : 'abort'
      if (!yes) ctx.output({ type: 'decide', tx: 't1', decision: 'abort' })
    },
    decision(state, { body: { decision } }, ctx) {
      if (state.phase === 'commit' || state.phase === 'abort') return ctx.refuse()
      state.phase = decision
      ctx.output({ type: 'decide', tx: 't1', decision })
    },
  },
  picture: ({ phase }) => participantPicture(phase),
})

export const inquiryCommit = defineProtocol({
  name: 'inquiry-commit',
  source: 'folklore; compare Skeen 1981, whose third phase comes after the vote',
  says: 'an inquiry (can you commit?), and then two-phase commit, which still blocks',
  cluster: ['c', 'p1', 'p2'],
  rules: {},
  roles: () => ({ coordinator, participant }),
  params: {
    votes: { default: 'yes', says: 'how participants vote: yes, no, or any (every combination is tried)' },
  },
  assign([c, ...participants], params) {
    if (c === undefined || participants.length === 0)
      throw new RangeError(
        'inquiry-commit needs a coordinator and at least one participant, such as: c p1 p2',
      )
    return {
      [c]: { role: 'coordinator', peers: participants, config: {} },
      ...Object.fromEntries(
        participants.map((p) => [
          p,
          { role: 'participant', peers: [c], config: { votes: params['votes'] ?? 'yes' } },
        ]),
      ),
    }
  },
  // This protocol is incorrect by design.
  tolerates: [],
  properties: atomicCommit(),
  label: labelBy({ can: ({ yes }) => [yes ? 'can commit' : 'cannot commit'] }, oneCommitLabel),
})
