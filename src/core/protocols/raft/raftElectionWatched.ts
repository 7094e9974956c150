/**
 * Raft leader election, instrumented to measure whether a leader is elected, how stable the leadership is,
 * and how long the cluster goes without a leader (Ongaro's thesis, chapter 9).
 */

import { type Context, defineNode } from '../../node/node.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { allFaultsExcept } from '../../world/tolerance.ts'
import { labelBy } from '../shared/labels.ts'
import type { Millis } from '../shared/millis.ts'
import {
  election,
  electionPicture,
  electionView,
  heartbeat,
  type RaftElectionRules,
  raftElectionRules,
  raftParams,
} from './raftElection.ts'
import type { ElectionConfig, ElectionMessage, ElectionState } from './raftElectionState.ts'
import { raftLabel } from './raftLabels.ts'
import { raftPictures } from './raftPicture.ts'
import { deposedLearns, electionEnds, electionSafety, steadyLeader } from './raftProperties.ts'
import { allFaults, STABLE_LEADER } from './raftTolerances.ts'

/** A period of leadership, measured on the leader's own clock. */
export interface Reign {
  readonly term: number
  readonly fromMs: number
  readonly toMs: number
}

type Config = ElectionConfig & { reignMs: Millis }

interface State extends ElectionState {
  /** Whether this leader has failed. A failed leader is unresponsive until it hears from a newer leader. */
  fallen: boolean
  reigns: Reign[]
}

type Message =
  | ElectionMessage
  | { readonly type: 'AppendEntries'; readonly term: number }
  | { readonly type: 'AppendEntriesResult'; readonly term: number }

/**
 * Defines a server without a log. If `reignMs` is set, each leader fails within that time after its election,
 * as if it had lost power.
 */
function server(rule: RaftElectionRules) {
  const vote = election<State, Config>(rule, {
    last: () => ({ term: 0, index: 0 }),
    lead(state, ctx) {
      ctx.output({ type: 'elected', term: state.currentTerm })
      const reignMs = Number(ctx.config.reignMs)
      if (reignMs > 0) {
        state.reigns.push({ term: state.currentTerm, fromMs: ctx.now(), toMs: 0 })
        ctx.arm('fall', [0, reignMs])
      }
      sendHeartbeat(state, ctx)
    },
  })

  function sendHeartbeat(state: State, ctx: Context<Config>): void {
    ctx.broadcast({ type: 'AppendEntries', term: state.currentTerm })
    heartbeat(ctx)
  }

  type Handler<Received> = (state: State, received: Received, ctx: Context<Config>) => unknown

  /** Wraps a handler to emit `deposed` when a message makes the leader step down. */
  const emitIfDeposed =
    <Received>(handle: Handler<Received>) =>
    (state: State, received: Received, ctx: Context<Config>) => {
      const { role, currentTerm: term } = state
      const refused = handle(state, received, ctx)
      if (role === 'leader' && state.role !== 'leader') ctx.output({ type: 'deposed', term })
      return refused as undefined
    }

  /** Wraps a handler to ignore messages after the server has failed. */
  const unlessFailed = <Received>(handle: Handler<Received>) =>
    emitIfDeposed<Received>((state, received, ctx) =>
      state.fallen ? ctx.refuse() : handle(state, received, ctx),
    )

  return defineNode<State, Message, Config>({
    start: (ctx) => ({ ...vote.start(ctx), fallen: false, reigns: [] }),
    on: {
      RequestVote: unlessFailed(vote.on.RequestVote),
      RequestVoteResult: unlessFailed(vote.on.RequestVoteResult),
      PreVote: unlessFailed(vote.on.PreVote),
      PreVoteResult: unlessFailed(vote.on.PreVoteResult),
      AppendEntries: emitIfDeposed((state, { from, body: { term } }, ctx) => {
        const reply = () => ctx.send(from, { type: 'AppendEntriesResult', term: state.currentTerm })
        // 1. After a failure, ignore everything until a newer leader appears.
        if (state.fallen && term <= state.currentTerm) return ctx.refuse()
        state.fallen = false
        // 2. Reject a stale term.
        if (rule.isStale(term, state.currentTerm)) return rule.answersPast() ? reply() : ctx.refuse()
        // 3. If the leader's term is newer, adopt it durably.
        if (vote.observeTerm(state, ctx, term)) vote.persist(state, ctx)
        // 4. Follow the leader and reset the election timer.
        vote.follow(state, ctx, from)
        if (ctx.config.checkQuorum === true) reply()
      }),
      AppendEntriesResult: unlessFailed((state, { from, body: { term } }, ctx) => {
        if (vote.observeTerm(state, ctx, term)) return vote.persist(state, ctx)
        if (state.role !== 'leader' || term < state.currentTerm) return ctx.refuse()
        vote.recordResponse(state, from)
      }),
    },
    timers: {
      ...vote.timers,
      election(state, ctx) {
        const refused = vote.timers.election(state, ctx)
        if (state.role === 'candidate') ctx.output({ type: 'stands', term: state.currentTerm })
        return refused
      },
      heartbeat: sendHeartbeat,
      /** Simulates a failure of the leader, which stops sending heartbeats. */
      fall(state, ctx) {
        if (state.role !== 'leader') return ctx.refuse()
        const last = state.reigns.length - 1
        state.reigns[last] = { ...state.reigns[last]!, toMs: ctx.now() }
        state.fallen = true
        ctx.disarm('heartbeat')
        if (ctx.config.checkQuorum === true) ctx.disarm('quorum')
      },
    },
    view: electionView,
    picture: (state) => ({
      ...electionPicture(state),
      ...(state.fallen && { status: `failed, term ${state.currentTerm}`, leads: false }),
    }),
  })
}

const NEEDS_TIMELY_NETWORK = {
  ElectionEnds: 'a server that cannot reach a majority starts one term after another',
  SteadyLeader: 'a leader whose heartbeats do not arrive is replaced',
}

export const raftElectionWatched = defineProtocol({
  name: 'raft-election-watched',
  source: 'Ongaro, Consensus: Bridging Theory and Practice, 2014, sections 3.4 and 9.1 to 9.4',
  says: 'the election of Raft alone; leaders can fail, to measure how long the next election takes',
  cluster: ['n1', 'n2', 'n3', 'n4', 'n5'],
  rules: raftElectionRules,
  roles: (rule) => ({ server: server(rule) }),
  params: {
    ...raftParams,
    electionMs: { default: 150, says: 'the shortest election timeout' },
    rangeMs: { default: 150, says: 'an election timeout is electionMs and a random part of this' },
    reignMs: { default: 0, says: 'a leader fails within this time after its election; 0: never' },
  },
  assign: (names, params) => assignAlike('server', names, params),
  properties: [electionSafety, electionEnds, steadyLeader, deposedLearns],
  tolerates: [
    allFaults(
      {},
      {
        except: {
          ...NEEDS_TIMELY_NETWORK,
          DeposedLearns: 'a crashed leader never announces that it stepped down',
        },
      },
    ),
    { faults: allFaultsExcept('crash'), params: STABLE_LEADER, except: NEEDS_TIMELY_NETWORK },
    { faults: ['duplicate', 'drift', 'delay'], limits: { delayMs: 15 } },
    {
      faults: ['duplicate', 'drift', 'delay'],
      params: { reignMs: 50 },
      limits: { delayMs: 15 },
      except: {
        SteadyLeader: 'every leader fails',
        DeposedLearns: 'a leader may fail before it hears of its successor',
      },
    },
  ],
  label: labelBy({ stands: '', deposed: '' }, raftLabel),
  pictures: raftPictures,
})
