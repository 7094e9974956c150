/** A replica of PBFT: your answer. The task is in task.md, and `splitbrain check pbft` runs the checks. */
import { type Context, defineNode } from 'splitbrain'
// service.ts also exports faults, textOf, sign, isSigned, isProven, execute, leaveFor, startTimeout and enter.
import {
  type Certificate,
  type Config,
  clients,
  type Message,
  type Proposal,
  primaryOf,
  type ServiceState,
  serviceStart,
} from './service.ts'

interface State extends ServiceState {
  /** The proposals accepted in this view, by sequence number. */
  proposals: Map<number, Proposal>
  /** The newest certificate for each sequence number. */
  certificates: Map<number, Certificate>
  // Add the prepares, commits and reports that you have received. textOf(proposal) makes a good key.
}

/** Called whenever a command is added to state.wanted. */
function propose(state: State, ctx: Context<Config>): void {
  if (state.isChanging || primaryOf(ctx, state.view) !== ctx.self) return
  // This replica is the primary. For each command in state.wanted that has no sequence number yet:
  //   const proposal = sign(ctx, { view: state.view, seq, command })
  //   ctx.broadcast({ type: 'prePrepare', ...proposal })
}

export const replica = defineNode<State, Message, Config>({
  start: () => ({ ...serviceStart(), proposals: new Map(), certificates: new Map() }),

  on: {
    // The handlers for submit, request and history are given.
    ...clients(propose),

    prePrepare(_state, _message, _ctx) {
      //   const { view, seq, command } = message.body
      // Check the view, message.from and the signature. If this sequence number is still free, prepare it:
      //   ctx.broadcast({ type: 'prepare', ...sign(ctx, message.body) })
    },

    prepare(_state, _message, _ctx) {
      // Record the vote. Once a quorum has signed the proposal, counting the primary and yourself,
      // store the certificate and commit:
      //   ctx.broadcast({ type: 'commit', view, seq, command })
    },

    commit(_state, _message, _ctx) {
      // Record the vote. Once a quorum has committed, execute the command, after all earlier ones:
      //   execute(state, ctx, seq, command)
    },

    viewChange(_state, _message, _ctx) {
      // Record the report if it is valid. If more than f replicas ask for later views, join them.
      // When a quorum first asks for your new view or a later one, start timing the view change:
      //   startTimeout(state, ctx)
      // If you are the primary of the new view and have reports from a quorum, start it:
      //   ctx.broadcast({ type: 'newView', view, changes, proposals })
      //   enter(state, ctx, view)
    },

    newView(_state, _message, _ctx) {
      // Check the sender, the view and the reports, and that the proposals follow from those reports.
      // Then enter the view and prepare its proposals.
    },
  },

  timers: {
    timeout(_state, _ctx) {
      // A command or a view change is overdue, so ask for the next view. But if no quorum has joined your
      // view change yet, ask for the same view again.
      //   const report = leaveFor(state, ctx, view, [...state.certificates.values()])
      //   ctx.broadcast({ type: 'viewChange', ...report })
    },
  },
})
