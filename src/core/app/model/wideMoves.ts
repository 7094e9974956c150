/**
 * Lists the **wide** moves, which can happen in production, but which few bugs need. A search takes them late, so that a
 * counterexample has one only if it must. `slowSteps.ts` adds some more.
 */
import { type Call, EPOCH } from '../process/program.ts'
import type { AppModel } from './appModel.ts'
import { CalendarStarts } from './calendarStarts.ts'
import { GRAIN_MS } from './deadlines.ts'
import { findFiringInPause } from './longPauses.ts'
import { canCrash, findNextTimer } from './processMoves.ts'
import type { AppState, Move } from './state.ts'
import type { TimeContext, Work } from './timeMoves.ts'
import { UnrelatedDeadlines } from './unrelatedDeadlines.ts'

export class WideMoves {
  private readonly unrelated: UnrelatedDeadlines
  private readonly calendar: CalendarStarts

  constructor(private readonly context: TimeContext) {
    this.unrelated = new UnrelatedDeadlines(context)
    this.calendar = new CalendarStarts(context.model, context.deadlines)
  }

  /** `moves` are the state's other ones. */
  list(state: AppState, work: Work, moves: readonly Move[]): Move[] {
    const { model } = this.context
    const wide = model.check.stage === undefined ? listExits(model, moves) : []
    if (model.isWide && model.isTimed) {
      wide.push(...this.unrelated.listHeldBack(state, moves), ...this.listFiringsInPause(state, work))
      if (work.urgent.length > 0) wide.push(...this.listLockTimeouts(state))
      else if (work.timers.length === 0) wide.push(...this.calendar.list(state))
    }
    return wide.map((move) => ({ ...move, isWide: true }))
  }

  /** The holder of a lock may be slower than a waiter's `lock_timeout`, as it may be slower than any sleep. */
  private listLockTimeouts(state: AppState): Move[] {
    const { model, deadlines } = this.context
    const limits = model.servers.flatMap(
      ({ backend }, i) => backend.server.listLockLimits?.(state.servers[i]!.data) ?? [],
    )
    if (limits.length === 0 || model.check.fastCalls) return []
    const [next] = deadlines.list(state)
    const limit = Math.min(...limits) - EPOCH
    const isNext = next !== undefined && limit < next && next <= limit + GRAIN_MS
    const isBeforeTimers = state.processes.every(
      (process) => (findNextTimer(process)?.at ?? Infinity) > limit,
    )
    return isNext && isBeforeTimers ? [{ kind: 'wait', at: next }] : []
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
