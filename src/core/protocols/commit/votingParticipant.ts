/**
 * A participant for commit protocols with several coordinators. It resends its vote until it learns the
 * decision. There is a single transaction, `t1`.
 */
import { type Context, defineNode } from '../../node/node.ts'
import type { Decision } from './atomicCommit.ts'
import { participantPicture } from './commitPicture.ts'

/** Votes by participant name. */
export type StoredVotes = { readonly [participant: string]: boolean }

export type ToParticipant =
  { readonly type: 'prepare' } | { readonly type: 'decision'; readonly decision: Decision }

type Config = { readonly votes: string; readonly inquireMs: number }

interface State {
  /** Null until the participant votes or learns the decision. */
  phase: 'prepared' | Decision | null
}

/** Changes the phase and makes it durable with an fsync. */
function moveTo(state: State, ctx: Context<Config>, phase: 'prepared' | Decision): void {
  state.phase = phase
  ctx.disk.write('phase', phase)
  ctx.disk.sync()
  emitPhase(phase, ctx)
}

function emitPhase(phase: 'prepared' | Decision, ctx: Context<Config>): void {
  if (phase === 'prepared') {
    ctx.output({ type: 'vote', tx: 't1', yes: true })
    waitForDecision(ctx)
  } else {
    ctx.output({ type: 'decide', tx: 't1', decision: phase })
    ctx.disarm('inquire')
  }
}

/**
 * Arms the retry timer. An `inquireMs` of 0 disables retries, which shrinks the state space in searches that
 * don't model message loss.
 */
function waitForDecision(ctx: Context<Config>): void {
  const { inquireMs } = ctx.config
  if (inquireMs > 0) ctx.arm('inquire', inquireMs)
}

/**
 * Creates a participant whose peers are the coordinators. `voteTo` selects whether the first vote goes to all
 * coordinators or only to the sender of `prepare`. `ctx.config.votes` is `yes`, `no` or `any`.
 */
export const votingParticipant = (voteTo: 'who asked' | 'all') =>
  defineNode<State, ToParticipant, Config>({
    start(ctx) {
      const phase = ctx.disk.read<'prepared' | Decision>('phase')
      if (phase !== null) emitPhase(phase, ctx)
      return { phase }
    },
    on: {
      prepare(state, { from }, ctx) {
        // 1. On the first request, choose a vote. Later requests get the same vote, or the decision if it is
        // known.
        if (state.phase === null) {
          const choice = ctx.config.votes
          const yes = choice === 'any' ? ctx.pick([true, false]) : choice === 'yes'
          // 2. Make the vote durable.
          moveTo(state, ctx, yes ? 'prepared' : 'abort')
          // 3. Send the vote.
          if (voteTo === 'all') ctx.broadcast({ type: 'vote', yes })
          else ctx.send(from, { type: 'vote', yes })
        } else if (state.phase === 'prepared') ctx.send(from, { type: 'vote', yes: true })
        else ctx.send(from, { type: 'decision', decision: state.phase })
      },
      /** Logs the first decision that arrives from any coordinator. */
      decision(state, { body: { decision } }, ctx) {
        if (state.phase === null || state.phase === 'prepared') moveTo(state, ctx, decision)
      },
    },
    timers: {
      /** Resends the Yes vote to all coordinators while in doubt. */
      inquire(_state, ctx) {
        ctx.broadcast({ type: 'vote', yes: true })
        ctx.arm('inquire', ctx.config.inquireMs)
      },
    },
    picture: ({ phase }) => participantPicture(phase ?? 'working'),
  })
