/**
 * Lists the moves of a state. The steps of different processes take any order, and `timeMoves.ts` has the rules of
 * time.
 */
import { findRootActor, isOrphan } from '../../base/app/names.ts'
import type { FaultKind } from '../check/checkOptions.ts'
import { SETUP } from '../check/readCheck.ts'
import type { Call } from '../process/program.ts'
import { lookAhead } from './applyMove.ts'
import type { AppModel } from './appModel.ts'
import { listBeginnings } from './boundaries.ts'
import { DeadlineFinder } from './deadlines.ts'
import { type Polling, PollingDetector } from './polling.ts'
import {
  canCrash,
  type Firing,
  findNextTimer,
  isQueueReceive,
  isRound,
  listSteps,
  listTimeouts,
} from './processMoves.ts'
import { listScriptedMoves } from './script.ts'
import { listSlowSteps } from './slowSteps.ts'
import type { Process } from './snapshots.ts'
import type { AppState, Move } from './state.ts'
import { isTimer } from './status.ts'
import { listTimeMoves, type TimeContext, type Work } from './timeMoves.ts'
import { listOtherFirings } from './timerOrder.ts'
import { WideMoves } from './wideMoves.ts'

export interface NextMoves {
  /** Their order is fixed, because a replay path refers to them by position. */
  readonly moves: readonly Move[]
  /** Whether the run may end here, so that `atEnd` must hold. Only faults, late calls and fruitless polls are left. */
  readonly isSettled: boolean
}

/** Bounds a loop that would otherwise reach new states forever. A pass lists this among its assumptions. */
const MAX_SPARE_ROUNDS = 1
const CACHE_ENTRY_BYTES = 200

/** Use one for each search: its caches depend on the model's observables, and it notes what that search left out. */
export class Scheduler implements TimeContext {
  readonly deadlines: DeadlineFinder
  /** The actors whose spare rounds have run out in some state. */
  readonly actorsOutOfRounds = new Set<string>()
  /** For the site of each timer that runs beside a call of its actor, whether it could ever fire before the reply. */
  readonly timerRaces = new Map<number, boolean>()
  /** Set if a deadline has kept a timer from overtaking something, or if a stopped clock has limited an interval. */
  hasHeldBackTimer = false
  private readonly polling: PollingDetector
  private readonly wideMoves: WideMoves

  constructor(readonly model: AppModel) {
    this.deadlines = new DeadlineFinder(model)
    this.polling = new PollingDetector(model)
    this.wideMoves = new WideMoves(this)
  }

  /** An estimate of the memory in use, for the search's limit. */
  get bytes(): number {
    return (this.deadlines.cache.size + this.polling.cache.size) * CACHE_ENTRY_BYTES
  }

  schedule(state: AppState): NextMoves {
    const { phase } = state.facts.values
    if (phase === undefined) return { moves: listBeginnings(this.model), isSettled: false }
    if (this.model.check.stage === 'script') {
      const moves = listScriptedMoves(this.model, state, this.listServerSteps(state))
      return { moves, isSettled: moves.length === 0 }
    }
    const work = this.listWork(state)
    const required = this.listRequired(state, work)

    // This runs for every state, and pushing in loops is faster than spreading.
    const moves: Move[] = []
    for (const abandoned of state.abandoned)
      if (abandoned.calls.length > 0) moves.push({ kind: 'arrive', abandoned })
    for (const move of required) moves.push(move)
    for (const move of required)
      if (move.kind === 'fire')
        moves.push(...listOtherFirings(move), ...listSlowSteps(this.model, state, move, required))
    // With nothing left to happen, a pause would delay nothing.
    const mayPause = moves.length > 0
    for (const move of work.polls) moves.push(move)
    if (!this.model.check.fastCalls || work.urgent.length === 0)
      for (const move of work.sleepingPolls) moves.push(move)
    if (phase !== 'setup') this.addFaults(moves, state, mayPause)
    for (const move of this.wideMoves.list(state, work, moves)) moves.push(move)
    return { moves, isSettled: required.length === 0 }
  }

  limitRounds({ facts }: AppState, move: Move): Move[] {
    if (move.kind !== 'fire' && move.kind !== 'send') return [move]
    const { slot, operations } = move.process.snapshot
    if (facts.count(`spareRounds ${slot}`) < MAX_SPARE_ROUNDS) return [{ ...move, isSpare: true }]
    this.actorsOutOfRounds.add(operations[move.index]!.actor)
    return []
  }

  noteTimerRace({ process, index }: Firing, mayFire: boolean): void {
    const { operations } = process.snapshot
    const { actor, site } = operations[index]!
    if (operations.some((other) => other.kind === 'call' && other.actor === actor))
      this.timerRaces.set(site, mayFire || this.timerRaces.get(site) === true)
  }

  wakesAnyone(state: AppState, at: number): boolean {
    const { urgent } = this.listWork(lookAhead(this.model, state, at))
    return urgent.some((move) => move.kind !== 'act' || move.action.kind !== 'expire')
  }

  /** Returns the moves that keep a run from ending. */
  private listRequired(state: AppState, work: Work): Move[] {
    const required = work.urgent.slice()
    for (const move of work.deliveries) required.push(move)
    for (const request of state.facts.waiting) required.push({ kind: 'start', request })
    for (const move of listTimeMoves(this, state, work)) required.push(move)
    if (required.length === 0 && this.mayBeginAfterwards(state)) required.push({ kind: 'afterwards' })
    return required
  }

  private mayBeginAfterwards({ facts }: AppState): boolean {
    const { requests, afterwards } = this.model.check
    return (
      facts.values.phase === 'race' &&
      afterwards.requests.length + afterwards.workers.length > 0 &&
      requests.every((request) => facts.getResult(request) !== undefined)
    )
  }

  private listWork(state: AppState): Work {
    const urgent = this.listServerSteps(state)
    const work: Work = { urgent, deliveries: [], timers: [], polls: [], sleepingPolls: [] }
    for (const process of listRunnable(state)) this.addProcessWork(work, state, process)
    return work
  }

  /**
   * Returns what the servers do for no waiting client: notice a closed connection, finish its statement, or expire
   * something.
   */
  private listServerSteps(state: AppState): Move[] {
    const steps: Move[] = []
    for (const abandoned of state.abandoned) {
      // Writes on a connection that holds nothing need no `close` to be lost, because a run may end without their
      // `arrive`.
      const holdsSomething = state.servers[abandoned.server]!.connections.includes(abandoned.channel)
      if (holdsSomething || abandoned.calls.length === 0) steps.push({ kind: 'close', abandoned })
    }
    for (let server = 0; server < state.servers.length; server++)
      for (const action of this.model.listActions(state, server))
        if (action.kind === 'expire' || isOrphan(action.target)) steps.push({ kind: 'act', server, action })
    return steps
  }

  private addProcessWork(work: Work, state: AppState, process: Process): void {
    const { model } = this
    const steps = listSteps(model, state, process)
    const timer = findNextTimer(process)
    if (steps.length === 0 && timer === null) return
    // In the middle of a round, it makes no difference whether the process is polling.
    const isMidRound = steps.length > 0 && process.snapshot.loopHead === null
    const polling = isMidRound ? null : this.polling.detect(state, process)
    // Only the start of a fruitless round is optional. Once it has begun, it runs to its sleep or to the loop's head.
    if (polling !== null && (polling.sleeps ? steps.length === 0 : process.snapshot.loopHead !== null))
      return this.addPolls(work, state, polling, timer === null ? steps : [timer])

    const mayBacklog = model.isTimed && !model.check.fastCalls && state.facts.values.phase !== 'setup'
    for (const step of steps) {
      if (mayBacklog && isDelivery(step)) work.deliveries.push(step)
      else work.urgent.push(step)
    }
    if (timer === null) return
    if (timer.at > (model.isTimed ? state.now : 0)) work.timers.push(timer)
    else if (this.overtakesLateStatement(state, timer)) work.urgent.push(...this.limitRounds(state, timer))
    else work.urgent.push(timer)
  }

  /**
   * Tells whether a worker would begin a round while a server has yet to finish with a client that is gone. A stage
   * limits such rounds, because it judges progress by counting their effects, and a real server would finish at once.
   */
  private overtakesLateStatement(state: AppState, timer: Firing): boolean {
    return this.model.check.stage === 'search' && isRound(timer) && this.listServerSteps(state).length > 0
  }

  private addPolls(work: Work, state: AppState, { isEndless }: Polling, moves: readonly Move[]): void {
    for (const move of isEndless ? moves.flatMap((one) => this.limitRounds(state, one)) : moves)
      if (move.kind === 'fire' && move.at > state.now) work.sleepingPolls.push({ ...move, at: state.now })
      else work.polls.push(move)
  }

  /** Appends every fault of each kind whose budget the run hasn't used up. */
  private addFaults(moves: Move[], state: AppState, mayPause: boolean): void {
    const { model } = this
    const hasBudget = (kind: FaultKind): boolean => state.facts.count(kind) < model.check.faults[kind]
    if (hasBudget('crashes'))
      for (const process of state.processes)
        if (canCrash(model, process)) moves.push({ kind: 'crash', process })
    if (hasBudget('timeouts'))
      for (const process of state.processes) moves.push(...listTimeouts(model, state, process))
    if (hasBudget('pauses') && model.isTimed && mayPause)
      for (const at of this.deadlines.listPauseEnds(state)) moves.push({ kind: 'pause', at })
    if (hasBudget('duplicates'))
      for (const server of model.servers.keys())
        for (const action of model.listActions(state, server))
          if (action.isFault) moves.push({ kind: 'duplicate', server, action })
  }
}

/** Tells whether a move hands a queue's message to a consumer. */
function isDelivery(move: Move): boolean {
  return move.kind === 'send' && isQueueReceive(move.process.snapshot.operations[move.index] as Call)
}

/**
 * Returns the processes that may take a step. That is all of them, except that workers yield to the setup unless it
 * sleeps.
 */
function listRunnable({ processes, facts }: AppState): readonly Process[] {
  if (facts.values.phase !== 'setup') return processes
  const setup = processes.filter(({ snapshot }) =>
    snapshot.actors.some((actor) => findRootActor(actor) === SETUP),
  )
  const isAsleep = setup.some(({ statuses }) => statuses.every(isTimer))
  return isAsleep ? processes : setup
}
