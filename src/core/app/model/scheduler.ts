/**
 * Lists the moves of a state. Calls take any order, and these rules govern time:
 *
 * - While no call is under way, time passes freely, from one deadline or timer to the next. A request that hasn't started
 *   doesn't hold it up, and neither does a message that waits in a queue.
 * - A call may be slower than any sleep, unless the check assumes `fastCalls`.
 * - But only a pause takes the clock past a deadline in the middle of a request, unless the deadline is a moment away.
 */
import { findRootActor, isOrphan } from '../../base/app/names.ts'
import type { FaultKind } from '../check/checkOptions.ts'
import { SETUP } from '../check/readCheck.ts'
import type { Call } from '../process/program.ts'
import { applyMove } from './applyMove.ts'
import type { AppModel } from './appModel.ts'
import { DeadlineFinder, GRAIN_MS } from './deadlines.ts'
import { type Polling, PollingDetector } from './polling.ts'
import { canCrash, type Firing, findNextTimer, isReceive, listSteps, listTimeouts } from './processMoves.ts'
import type { Process } from './snapshots.ts'
import type { AppState, Move } from './state.ts'

export interface Schedule {
  readonly moves: readonly Move[]
  /** Whether the run may end here. Only faults, late calls and fruitless polls are left. */
  readonly isSettled: boolean
}

/** The moves that need no fault, by how they relate to time. */
interface Work {
  /** These are under way, and hold up the clock. */
  readonly urgent: Move[]
  /** A message may wait in its queue for any time. */
  readonly deliveries: Move[]
  readonly timers: Firing[]
  readonly polls: Move[]
  readonly sleepingPolls: Move[]
}

const MAX_SPARE_ROUNDS = 1
const CACHED_BYTES = 200

export class Scheduler {
  readonly deadlines: DeadlineFinder
  /** The actors whose spare rounds have run out in some state. */
  readonly bounded = new Set<string>()
  /** For the site of each timer that runs beside a call of its actor, whether it could ever fire before the reply. */
  readonly timerRaces = new Map<number, boolean>()
  private readonly polling: PollingDetector

  constructor(private readonly model: AppModel) {
    this.deadlines = new DeadlineFinder(model)
    this.polling = new PollingDetector(model)
  }

  get bytes(): number {
    return (this.deadlines.known.size + this.polling.known.size) * CACHED_BYTES
  }

  schedule(state: AppState): Schedule {
    const { check } = this.model
    const { phase } = state.facts.values
    if (phase === undefined) return { moves: [{ kind: 'begin' }], isSettled: false }
    const work = this.listWork(state)
    const needed = work.urgent.slice()
    for (const move of work.deliveries) needed.push(move)
    for (const request of state.facts.waiting) needed.push({ kind: 'start', request })
    for (const move of this.listTimeMoves(state, work)) needed.push(move)
    const hasAfterwards = check.afterwards.requests.length + check.afterwards.workers.length > 0
    if (
      needed.length === 0 &&
      phase === 'race' &&
      hasAfterwards &&
      check.requests.every((request) => state.facts.getResult(request))
    )
      needed.push({ kind: 'afterwards' })

    const moves: Move[] = []
    for (const abandoned of state.abandoned)
      if (abandoned.calls.length > 0) moves.push({ kind: 'arrive', abandoned })
    const mayPause = needed.length + moves.length > 0
    for (const move of needed) moves.push(move)
    for (const move of work.polls) moves.push(move)
    if (!check.fastCalls || work.urgent.length === 0) for (const move of work.sleepingPolls) moves.push(move)
    if (phase !== 'setup') this.addFaults(moves, state, mayPause)
    return { moves, isSettled: needed.length === 0 }
  }

  private listWork(state: AppState): Work {
    const { model } = this
    const work: Work = { urgent: [], deliveries: [], timers: [], polls: [], sleepingPolls: [] }
    for (const abandoned of state.abandoned)
      if (
        abandoned.calls.length === 0 ||
        state.servers[abandoned.server]!.connections.includes(abandoned.channel)
      )
        work.urgent.push({ kind: 'close', abandoned })
    for (let server = 0; server < state.servers.length; server++)
      for (const action of model.servers[server]!.getMoment(state.servers[server]!, state.now).actions)
        if (action.kind === 'expire' || isOrphan(action.target))
          work.urgent.push({ kind: 'act', server, action })

    const mayBacklog = model.isTimed && !model.check.fastCalls && state.facts.values.phase !== 'setup'
    for (const process of listAwake(state)) {
      const steps = listSteps(model, state, process)
      const timer = findNextTimer(process)
      const polling = steps.length > 0 || timer !== null ? this.polling.detect(state, process) : null
      // A poll that has begun goes on until it sleeps.
      if (polling !== null && (polling.sleeps ? steps.length === 0 : process.snapshot.loopHead !== null))
        this.addPolls(work, state, polling, timer === null ? steps : [timer])
      else {
        for (const step of steps) (mayBacklog && isDelivery(step) ? work.deliveries : work.urgent).push(step)
        if (timer !== null) (timer.at <= state.now ? work.urgent : work.timers).push(timer)
      }
    }
    return work
  }

  private addPolls(work: Work, state: AppState, { isEndless }: Polling, moves: readonly Move[]): void {
    for (const move of isEndless ? moves.flatMap((one) => this.limitRounds(state, one)) : moves)
      if (move.kind === 'fire' && move.at > state.now) work.sleepingPolls.push({ ...move, at: state.now })
      else work.polls.push(move)
  }

  private limitRounds({ facts }: AppState, move: Move): Move[] {
    if (move.kind !== 'fire' && move.kind !== 'send') return [move]
    const { slot, operations } = move.process.snapshot
    if (facts.count(`spareRounds ${slot}`) < MAX_SPARE_ROUNDS) return [{ ...move, isSpare: true }]
    this.bounded.add(operations[move.index]!.actor)
    return []
  }

  private listTimeMoves(state: AppState, { urgent, deliveries, timers }: Work): Move[] {
    const { check, isTimed } = this.model
    const { now, facts } = state
    if (!isTimed) return timers
    const isQuiet = urgent.length === 0
    if (!isQuiet && timers.length === 0 && now < GRAIN_MS) return []

    const deadlines = this.deadlines.list(state)
    const [deadline = Infinity] = deadlines
    const isNear = deadline - GRAIN_MS <= now
    const stop = isNear ? deadline : deadline - GRAIN_MS
    const limit =
      facts.waiting.length > 0 ? facts.count('beganAt') + (check.startWithinMs ?? Infinity) : Infinity
    const soonest = Math.min(...timers.map(({ at }) => at))
    const maySlowDown = !check.fastCalls && facts.values.phase !== 'setup'
    const moves = timers.flatMap((timer): Move[] => {
      if (maySlowDown) this.noteRace(timer, timer.at <= stop)
      if (timer.at > Math.min(stop, limit)) return []
      if (isQuiet && timer.at === soonest) return [timer]
      if (!maySlowDown || (timer.at === stop && !isNear)) return []
      return timer.process.snapshot.operations[timer.index]!.kind === 'interval'
        ? this.limitRounds(state, timer)
        : [timer]
    })
    const isAwaited = (): boolean =>
      facts.waiting.length + deliveries.length + timers.length > 0 ||
      deadlines.some((at) => this.wakesAnyone(state, at))
    if (stop < soonest && stop <= limit && (isQuiet ? isAwaited() : isNear))
      moves.push({ kind: 'wait', at: stop })
    const start =
      isQuiet && facts.waiting.length > 0 ? this.deadlines.findNextStart(state, deadlines) : Infinity
    if (start < Math.min(stop, soonest) && start <= limit) moves.push({ kind: 'wait', at: start })
    return moves
  }

  private noteRace({ process, index }: Firing, mayWin: boolean): void {
    const { operations } = process.snapshot
    const { actor, site } = operations[index]!
    if (operations.some((other) => other.kind === 'call' && other.actor === actor))
      this.timerRaces.set(site, mayWin || this.timerRaces.get(site) === true)
  }

  private wakesAnyone(state: AppState, at: number): boolean {
    const later = applyMove({ model: this.model, observer: {}, isTrial: true }, state, { kind: 'wait', at })
    return this.listWork(later).urgent.some((move) => move.kind !== 'act' || move.action.kind !== 'expire')
  }

  private addFaults(moves: Move[], state: AppState, mayPause: boolean): void {
    const { model } = this
    const hasLeft = (kind: FaultKind): boolean => state.facts.count(kind) < model.check.faults[kind]
    if (hasLeft('crashes'))
      for (const process of state.processes)
        if (canCrash(model, process)) moves.push({ kind: 'crash', process })
    if (hasLeft('timeouts'))
      for (const process of state.processes) moves.push(...listTimeouts(model, state, process))
    if (hasLeft('pauses') && model.isTimed && mayPause)
      for (const at of this.deadlines.listPauseEnds(state)) moves.push({ kind: 'pause', at })
    if (hasLeft('duplicates'))
      for (const [server, cached] of model.servers.entries())
        for (const action of cached.getMoment(state.servers[server]!, state.now).actions)
          if (action.isFault) moves.push({ kind: 'duplicate', server, action })
  }
}

function isDelivery(move: Move): boolean {
  return move.kind === 'send' && isReceive(move.process.snapshot.operations[move.index] as Call)
}

/** During the setup, the workers run only while it sleeps. */
function listAwake({ processes, facts }: AppState): readonly Process[] {
  if (facts.values.phase !== 'setup') return processes
  const own = processes.filter(({ snapshot }) =>
    snapshot.actors.some((actor) => findRootActor(actor) === SETUP),
  )
  return own.some(({ statuses }) => statuses.every((status) => typeof status === 'number')) ? processes : own
}
