/**
 * Lists the **wide** moves, which can happen in production, but which few bugs need. A search takes them late, so that a
 * counterexample has one only if it must. `slowSteps.ts` adds some more.
 */
import type { Call } from '../process/program.ts'
import type { AppModel } from './appModel.ts'
import { findFiringInPause } from './longPauses.ts'
import { canCrash } from './processMoves.ts'
import type { AppState, Move } from './state.ts'
import type { TimeContext, Work } from './timeMoves.ts'
import { UnrelatedDeadlines } from './unrelatedDeadlines.ts'

export class WideMoves {
  private readonly unrelated: UnrelatedDeadlines

  constructor(private readonly context: TimeContext) {
    this.unrelated = new UnrelatedDeadlines(context)
  }

  /** `moves` are the state's other ones. */
  list(state: AppState, work: Work, moves: readonly Move[]): Move[] {
    const { model } = this.context
    const wide = model.check.stage === undefined ? listExits(model, moves) : []
    if (model.isWide && model.isTimed)
      wide.push(...this.unrelated.listHeldBack(state, moves), ...this.listFiringsInPause(state, work))
    return wide.map((move) => ({ ...move, isWide: true }))
  }

  private listFiringsInPause(state: AppState, { urgent, timers }: Work): Move[] {
    const firing = findFiringInPause(state, urgent, timers)
    if (firing === undefined) return []
    const isInterval = firing.process.snapshot.operations[firing.index]!.kind === 'interval'
    return isInterval ? this.context.limitRounds(state, firing) : [firing]
  }
}

/** Node exits if a connection breaks and its client has no `error` listener. An allowed crash covers that. */
function listExits(model: AppModel, moves: readonly Move[]): Move[] {
  const exits: Move[] = []
  for (const move of moves)
    if (
      move.kind === 'timeOut' &&
      (move.process.snapshot.operations[move.index] as Call).mayExit &&
      !(model.check.faults.crashes > 0 && canCrash(model, move.process))
    )
      exits.push({ ...move, exits: true })
  return exits
}
