/** Cooperative termination: your answer. The task is in task.md; `splitbrain check cooperative-termination` checks it. */
import { defineNode } from 'splitbrain'

type Decision = 'commit' | 'abort'

/** The messages that a participant receives. */
type ToParticipant =
  | { type: 'prepare'; tx: string }
  | { type: 'decision'; tx: string; decision: Decision }
  | { type: 'inquire'; tx: string }
  | { type: 'uncertain'; tx: string }

/** The status of a transaction at this participant. An unknown transaction has no phase. */
type Phase = 'prepared' | Decision

/** The participant's in-memory state, which a crash erases. */
interface State {
  phases: Map<string, Phase>
}

/** The type of `ctx.config`. */
interface Config {
  /** The coordinator's name. It is not one of `ctx.peers`. */
  coordinator: string
  /** How to vote. For `any`, choose with `ctx.pick([true, false])`. */
  votes: 'yes' | 'no' | 'any'
}

// Durable storage: call ctx.disk.write(key, value), and then ctx.disk.sync().
// ctx.disk.read(key) returns the value or null, and ctx.disk.keys() lists the keys.

export const participant = defineNode<State, ToParticipant, Config>({
  /** Runs at the first boot and after every crash. Recover your decisions and timers from the disk. */
  start(_ctx) {
    return { phases: new Map() }
  },

  on: {
    prepare(_state, _message, _ctx) {
      // ctx.config.votes is 'yes', 'no' or 'any' (then ctx.pick([true, false])).
      // What has to be on the disk before you reveal your vote?
      //   const { tx } = message.body
      //   ctx.output({ type: 'vote', tx, yes })
      //   ctx.send(message.from, { type: 'vote', tx, yes })
    },

    decision(_state, _message, _ctx) {
      // The decision comes from the coordinator or from another participant:
      //   ctx.output({ type: 'decide', tx, decision })
    },

    inquire(_state, _message, _ctx) {
      // Another participant is in doubt. Your answer depends on whether you've voted or decided.
      //   ctx.send(message.from, { type: 'decision', tx, decision })
    },

    uncertain(_state, _message, _ctx) {
      // The sender is in doubt too. Does that tell you anything about the outcome?
    },
  },

  timers: {
    ask(_state, _ctx, _tx: string) {
      // ctx.arm('ask', ms, tx) starts a timer, and its handler receives the last argument.
      // Ask everyone who might know the decision.
    },
  },
})
