/**
 * A **hazard** is a kind of move that the model leaves out, although it can happen in production. Many right programs have
 * one, so after a pass we search again with those moves, and warn only if the check then fails.
 */
import { data, type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import { canCrash } from '../model/processMoves.ts'
import type { Scheduler } from '../model/scheduler.ts'
import type { AppState, Move } from '../model/state.ts'
import type { Call } from '../process/program.ts'
import { UnrelatedDeadlines } from './unrelatedDeadlines.ts'

export type OperationMove = Extract<Move, { readonly index: number }>

export interface Hazard {
  readonly problem: LocalizableText
  readonly remedy: LocalizableText
  /** Set if a deadline is what rules its moves out. */
  readonly isHeldByDeadline?: true
  /** Returns the moves that it adds to those of a state. */
  listMoves(state: AppState, moves: readonly Move[]): OperationMove[]
}

export function listHazards(scheduler: Scheduler): Hazard[] {
  const { model } = scheduler
  const unrelated = new UnrelatedDeadlines(scheduler)
  const exit: Hazard = {
    problem: sentence`if the connection breaks here, Node exits, because this client has no ${data("'error'")} listener`,
    remedy: sentence`add one to the client, since the pool's covers only idle ones`,
    // If the check lets the process crash, that covers the exit.
    listMoves: (_, moves) =>
      moves.flatMap((move) =>
        move.kind === 'timeOut' &&
        (move.process.snapshot.operations[move.index] as Call).mayExit &&
        !(model.check.faults.crashes > 0 && canCrash(model, move.process))
          ? { ...move, exits: true }
          : [],
      ),
  }
  const slowCall: Hazard = {
    problem: sentence`a call may outlast this sleep, which an unrelated TTL has kept the search from trying`,
    remedy: sentence`add ${data('pauses: 1')} to see the run`,
    isHeldByDeadline: true,
    listMoves: (state, moves) => unrelated.listHeldBack(state, moves),
  }
  return [exit, slowCall]
}
