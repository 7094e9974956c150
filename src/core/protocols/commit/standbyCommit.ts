/**
 * Two-phase commit with a standby coordinator that takes over after a timeout (tlaplus/Examples,
 * transaction_commit/2PCwithBTM.tla).
 *
 * The standby can't read the primary's log, so it polls the participants instead. The model has a single
 * transaction, `t1`.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { atomicCommit, type Decision, someCommit } from './atomicCommit.ts'
import { oneCommitLabel } from './commitLabels.ts'
import { coordinatorPicture } from './commitPicture.ts'
import { type StoredVotes, votingParticipant } from './votingParticipant.ts'

/** The rules that the faulty variants in `paxosCommitVariants.ts` override. */
interface StandbyCommitRules {
  /** Returns the action that a coordinator takes when a participant doesn't respond in time. */
  onSilence(isStandby: boolean): 'wait' | Decision
}

const rules: StandbyCommitRules = { onSilence: () => 'wait' }

/** A weaker form of AC1 that compares only the decisions of participants and ignores the coordinators. */
const noHalf = property<{ readonly [participant: string]: string }>({
  name: 'NoHalf',
  says: 'No half: no participant commits what another one aborts',
  first: {},
  see: (decisions, seen, { roleOf }) =>
    seen.kind === 'output' && seen.body.type === 'decide' && roleOf[seen.node] === 'participant'
      ? { ...decisions, [seen.node]: String(seen.body['decision']) }
      : decisions,
  judge: {
    kind: 'always',
    broken: (decisions) =>
      new Set(Object.values(decisions)).size < 2
        ? null
        : Object.entries(decisions)
            .map(([name, decision]) => `${name} decided ${decision}`)
            .join(', and '),
  },
})

type Config = { readonly isStandby: boolean; readonly patienceMs: number }

interface Coordinator {
  /** The votes received so far. */
  votes: StoredVotes
  decision: Decision | null
}

type ToCoordinator =
  | { readonly type: 'vote'; readonly yes: boolean }
  | { readonly type: 'decision'; readonly decision: Decision }

function coordinator(rule: StandbyCommitRules) {
  /** Forces the decision to disk (fsync), and then sends it to the participants. */
  function decide(state: Coordinator, ctx: Context<Config>, decision: Decision): void {
    if (state.decision !== null) return
    ctx.disk.write('decision', decision)
    ctx.disk.sync()
    broadcastDecision(state, ctx, decision)
  }

  function broadcastDecision(state: Coordinator, ctx: Context<Config>, decision: Decision): void {
    state.decision = decision
    ctx.disarm('silence')
    ctx.output({ type: 'decide', tx: 't1', decision })
    ctx.broadcast({ type: 'decision', decision })
  }

  function requestVotes(ctx: Context<Config>): void {
    ctx.broadcast({ type: 'prepare' })
    ctx.arm('silence', ctx.config.patienceMs)
  }

  return defineNode<Coordinator, ToCoordinator, Config>({
    /** Resends a logged decision. Without one, the primary requests votes and the standby waits. */
    start(ctx) {
      const state: Coordinator = { votes: {}, decision: null }
      const decision = ctx.disk.read<Decision>('decision')
      if (decision !== null) broadcastDecision(state, ctx, decision)
      else if (ctx.config.isStandby) ctx.arm('takeover', ctx.config.patienceMs)
      else requestVotes(ctx)
      return state
    },
    on: {
      /** Aborts on a No vote, and commits once every participant has voted Yes. */
      vote(state, { from, body: { yes } }, ctx) {
        if (state.decision !== null) return ctx.send(from, { type: 'decision', decision: state.decision })
        state.votes = { ...state.votes, [from]: yes }
        if (!yes) decide(state, ctx, 'abort')
        else if (ctx.peers.every((name) => state.votes[name])) decide(state, ctx, 'commit')
      },
      /** A participant that already knows the decision replies with it instead of a vote. */
      decision: (state, { body: { decision } }, ctx) => decide(state, ctx, decision),
    },
    timers: {
      /** Fails over to the standby, which polls the participants for their votes. */
      takeover(state, ctx) {
        if (state.decision === null) requestVotes(ctx)
      },
      /** Polls again after a timeout. Deciding here could contradict the other coordinator. */
      silence(state, ctx) {
        const action = rule.onSilence(ctx.config.isStandby)
        if (action === 'wait') requestVotes(ctx)
        else decide(state, ctx, action)
      },
    },
    picture: ({ votes, decision }) => ({
      ...coordinatorPicture(
        decision ?? 'undecided',
        Object.keys(votes).filter((name) => votes[name]),
      ),
      leads: decision !== null || Object.keys(votes).length > 0,
    }),
  })
}

export const standbyCommit = defineProtocol({
  name: 'standby-commit',
  source: 'tlaplus/Examples, transaction_commit/2PCwithBTM.tla',
  says: 'two-phase commit with a second coordinator that takes over when the first one is silent',
  cluster: ['tm', 'standby', 'rm1', 'rm2'],
  rules,
  roles: (rule) => ({ coordinator: coordinator(rule), participant: votingParticipant('who asked') }),
  params: {
    votes: { default: 'yes', says: 'how participants vote: yes, no, or any (every combination is tried)' },
    patienceMs: {
      default: 100,
      says: 'how long the standby waits for a decision, and a coordinator for a response',
    },
    inquireMs: { default: 200, says: 'how often a participant in doubt repeats its vote; 0 is never' },
  },
  assign(names, { votes = 'yes', patienceMs = 100, inquireMs = 200 }) {
    const [tm, standby, ...participants] = names
    if (tm === undefined || standby === undefined || participants.length === 0)
      throw new RangeError(
        'standby-commit needs a coordinator, a standby and at least one participant, such as: tm standby rm1 rm2',
      )
    const assignCoordinator = (isStandby: boolean) => ({
      role: 'coordinator',
      peers: participants,
      config: { isStandby, patienceMs },
    })
    const participant = { role: 'participant', peers: [tm, standby], config: { votes, inquireMs } }
    return {
      [tm]: assignCoordinator(false),
      [standby]: assignCoordinator(true),
      ...Object.fromEntries(participants.map((name) => [name, participant])),
    }
  },
  properties: [...atomicCommit(), someCommit, noHalf],
  tolerates: [
    { faults: BENIGN_FAULTS, staysDown: { count: 1, among: ['tm'] } },
    {
      faults: BENIGN_FAULTS,
      names: ['tm', 'standby', 'rm1', 'rm2', 'rm3'],
      params: { votes: 'any' },
      staysDown: { count: 1, among: ['tm'] },
    },
  ],
  label: oneCommitLabel,
})
