/** A participant with several coordinators. It repeats its vote until it hears a decision. There is one transaction, t1. */
import { type Context, defineNode } from '../../node/node.ts'
import type { Decision } from './atomicCommit.ts'

/** The votes of participants, by name. */
export type StoredVotes = { readonly [participant: string]: boolean }

export type ToParticipant =
  | { readonly type: 'prepare' }
  | { readonly type: 'decision'; readonly decision: Decision }

type Config = { readonly votes: string; readonly inquireMs: number }

interface State {
  /** Null until it has voted. */
  phase: 'prepared' | Decision | null
}

function moveTo(state: State, ctx: Context<Config>, phase: 'prepared' | Decision): void {
  state.phase = phase
  ctx.disk.write('phase', phase)
  ctx.disk.sync()
  announce(phase, ctx)
}

function announce(phase: 'prepared' | Decision, ctx: Context<Config>): void {
  if (phase === 'prepared') {
    ctx.output({ type: 'vote', tx: 't1', yes: true })
    waitForDecision(ctx)
  } else {
    ctx.output({ type: 'decide', tx: 't1', decision: phase })
    ctx.disarm('inquire')
  }
}

/** With `inquireMs` 0 it never asks, which keeps a search small in which no message is lost. */
function waitForDecision(ctx: Context<Config>): void {
  const { inquireMs } = ctx.config
  if (inquireMs > 0) ctx.arm('inquire', inquireMs)
}

/**
 * `ctx.peers` are the coordinators, and `ctx.config.votes` is "yes", "no" or "any". The first vote goes to the coordinator that has asked, or to all
 * of them.
 */
export const votingParticipant = (tells: 'who asked' | 'all') =>
  defineNode<State, ToParticipant, Config>({
    start(ctx) {
      const phase = ctx.disk.read<'prepared' | Decision>('phase')
      if (phase !== null) announce(phase, ctx)
      return { phase }
    },
    on: {
      prepare(state, { from }, ctx) {
        if (state.phase === null) {
          const choice = ctx.config.votes
          const yes = choice === 'any' ? ctx.pick([true, false]) : choice === 'yes'
          moveTo(state, ctx, yes ? 'prepared' : 'abort')
          if (tells === 'all') ctx.broadcast({ type: 'vote', yes })
          else ctx.send(from, { type: 'vote', yes })
        } else if (state.phase === 'prepared') ctx.send(from, { type: 'vote', yes: true })
        else ctx.send(from, { type: 'decision', decision: state.phase })
      },
      decision(state, { body: { decision } }, ctx) {
        if (state.phase === null || state.phase === 'prepared') moveTo(state, ctx, decision)
      },
    },
    timers: {
      inquire(_state, ctx) {
        ctx.broadcast({ type: 'vote', yes: true })
        ctx.arm('inquire', ctx.config.inquireMs)
      },
    },
  })
