/** Two-phase commit: your answer. The task is in task.md; `splitbrain check two-phase-commit` checks it. */
import { defineNode, type OperationId } from 'splitbrain'

type Decision = 'commit' | 'abort'

// ---------------------------------------------------------------------------------------------------------
// The coordinator, tm
// ---------------------------------------------------------------------------------------------------------

/** The messages that tm receives. A handler finds their fields in message.body. */
type ToCoordinator =
  | { type: 'begin'; tx: string }
  | { type: 'vote'; tx: string; yes: boolean }
  | { type: 'inquire'; tx: string }
  | { type: 'ack'; tx: string }

/** The coordinator's in-memory state, which a crash erases. */
interface CoordinatorState {
  /** The client request of each open transaction, for ctx.reply. Add whatever else you need. */
  open: Map<string, { from: string; op: OperationId | null }>
}

// Durable storage: call ctx.disk.write(key, value), and then ctx.disk.sync().
// ctx.disk.read(key) returns the value or null, and ctx.disk.keys() lists the keys.

export const coordinator = defineNode<CoordinatorState, ToCoordinator>({
  /** Runs at the first boot and after every crash. Only synced writes are still on the disk. */
  start(_ctx) {
    return { open: new Map() }
  },

  on: {
    begin(state, { from, op, body }, _ctx) {
      state.open.set(body.tx, { from, op })
      // Ask every participant to prepare:
      //   ctx.broadcast({ type: 'prepare', tx })
      // A vote may never arrive, so set a timeout: ctx.arm('votes', ms, tx)
    },

    vote(_state, _message, _ctx) {
      // const { tx, yes } = message.body. Track who has voted yes on this tx, and decide when you can.
      // Make the decision durable, then output it, send it to the participants and reply to the client:
      //   ctx.output({ type: 'decide', tx, decision })
      //   ctx.broadcast({ type: 'decision', tx, decision })
      //   ctx.reply({ from, op }, { type: 'begin_ok', tx, decision })
    },

    inquire(_state, _message, _ctx) {
      // A participant is in doubt about this tx. It may be decided, still open, or unknown to you.
    },
  },

  timers: {
    votes(_state, _ctx, _tx: string) {
      // A vote is still missing. Which decision is safe without it?
    },
  },
})

// ---------------------------------------------------------------------------------------------------------
// A participant: rm1, rm2, ...
// ---------------------------------------------------------------------------------------------------------

/** The messages that a participant receives. */
type ToParticipant = { type: 'prepare'; tx: string } | { type: 'decision'; tx: string; decision: Decision }

/** The status of a transaction at this participant. An unknown transaction has no phase. */
type Phase = 'prepared' | 'committed' | 'aborted'

interface ParticipantState {
  phases: Map<string, Phase>
}

/** The type of a participant's `ctx.config`. The coordinator has no configuration. */
type ParticipantConfig = {
  /** The name of the coordinator. */
  coordinator: string
  /** How to vote. For 'any', use ctx.pick([true, false]). */
  votes: 'yes' | 'no' | 'any'
}

export const participant = defineNode<ParticipantState, ToParticipant, ParticipantConfig>({
  start(_ctx) {
    return { phases: new Map() }
  },

  on: {
    prepare(_state, _message, _ctx) {
      // ctx.config.votes says how to vote: 'yes', 'no', or 'any' (then ctx.pick([true, false])).
      // A vote is a promise that has to survive a crash. What must be on the disk, and when?
      //   ctx.output({ type: 'vote', tx, yes })
      //   ctx.send(message.from, { type: 'vote', tx, yes })
      // After a yes, this participant is in doubt until it learns the decision.
    },

    decision(_state, _message, _ctx) {
      // Apply the decision in message.body:
      //   ctx.output({ type: 'decide', tx, decision })
    },
  },

  timers: {
    inquire(_state, _ctx, _tx: string) {
      // Still in doubt after a while, so ask the coordinator, ctx.config.coordinator.
    },
  },
})
