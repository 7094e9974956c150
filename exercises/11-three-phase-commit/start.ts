/** Three-phase commit: your answer. The task is in task.md; `splitbrain check three-phase-commit` checks it. */
import { type Context, defineNode } from 'splitbrain'

type Decision = 'commit' | 'abort'

/**
 * `working`: the site has not voted. `wait`: it has voted yes and is uncertain. `preCommitted`: it knows that
 * everyone has voted yes.
 */
type Phase = 'working' | 'wait' | 'preCommitted' | Decision

/** The messages that a site receives. */
type Messages =
  | { type: 'begin' }
  | { type: 'canCommit' }
  | { type: 'vote'; yes: boolean }
  | { type: 'preCommit' }
  | { type: 'ack' }
  | { type: 'decision'; decision: Decision }
  | { type: 'down'; who: string }
  | { type: 'stateRequest' }
  | { type: 'state'; phase: Phase }

interface State {
  phase: Phase
  /** The sites that have stopped. */
  down: string[]
  // Add what you need. A coordinator has to track which replies it is still waiting for.
}

/** The type of `ctx.config`. */
interface Config {
  /** Every site, in the order in which they become coordinator. */
  order: readonly string[]
  /** How to vote. For `any`, choose with `ctx.pick([true, false])`. */
  votes: 'yes' | 'no' | 'any'
}

export const site = defineNode<State, Messages, Config>({
  start(_ctx: Context<Config>) {
    return { phase: 'working', down: [] }
  },

  on: {
    begin(_state, _message, _ctx) {
      // Only the first site receives this. Ask for votes: ctx.broadcast({ type: 'canCommit' })
    },

    canCommit(_state, _message, _ctx) {
      // ctx.config.votes says how to vote: 'yes', 'no', or 'any' (then ctx.pick([true, false])).
      //   ctx.output({ type: 'vote', tx: 't1', yes })
      //   ctx.send(message.from, { type: 'vote', yes })
      // After voting no, a site doesn't have to wait for the decision.
    },

    vote(_state, _message, _ctx) {
      // You are the coordinator, and message.body.yes is the vote of message.from.
    },

    preCommit(_state, _message, _ctx) {
      // Everyone has voted yes. Update your phase and reply { type: 'ack' }
    },

    ack(_state, _message, _ctx) {
      // You are the coordinator. Decide when every running site is pre-committed:
      //   ctx.output({ type: 'decide', tx: 't1', decision })
    },

    decision(_state, _message, _ctx) {
      // The coordinator has decided message.body.decision.
    },

    down(state, { body }, _ctx) {
      state.down.push(body.who)
      // Stop waiting for this site's reply.
      // If it was the coordinator, the next running site in ctx.config.order takes over.
    },

    stateRequest(_state, _message, _ctx) {
      // Another site has taken over as coordinator. Reply { type: 'state', phase }
    },

    state(_state, _message, _ctx) {
      // You have taken over. Once every running site has replied, follow the termination protocol.
    },
  },
})
