/**
 * Lists the moves that concern calls and servers, including their faults. Listing a move changes nothing.
 * `timeMoves.ts` has the moves that let time pass, and `Scheduler` puts all of them in order.
 */
import type { RaceCall } from '../../../core/base/app/race.ts'
import type { Actor } from './actor.ts'
import type { Actors } from './actors.ts'
import type { CallTable, PendingCall } from './callTable.ts'
import type { Option } from './choice.ts'
import type { Clock } from './clock.ts'
import type { Quiescence } from './quiescence.ts'
import type { RunState } from './runState.ts'

/** One thing that can happen next. Its `kind`, `detail`, `ms` and `isPreemption` are those of an `Option`. */
export interface Move {
  readonly kind: Option['kind']
  /** Null if it belongs to no actor: `wait`, `pause`, `duplicate` and `end`. */
  readonly actor: Actor | null
  readonly detail: string
  /** The call that it concerns. */
  readonly pending?: PendingCall
  readonly ms?: number
  /** Set if it lets time pass although another move is ready, which delays that move's actor. */
  readonly isAlwaysPreemption?: boolean
  /** Set by `Scheduler.listMoves`, because it depends on the other moves. */
  readonly isPreemption?: boolean
  /** Starts the move. Its consequences are complete only once `Quiescence.reach` has returned. */
  take(): Promise<void> | void
}

type Fault = Pick<Move, 'kind' | 'take'>

/** The objects that make up one run. `playSchedule` creates them afresh for each. */
export interface RunParts {
  readonly run: RunState
  readonly calls: CallTable
  readonly actors: Actors
  readonly clock: Clock
  readonly quiescence: Quiescence
}

/** Lists the next `send`, `commit` or `receive` of each pending call that can advance. */
export function listCallMoves({ calls }: RunParts): Move[] {
  return calls.pending.flatMap((pending): Move | Move[] => {
    const { actor, call, state } = pending
    if (state === 'sent' || !calls.isNext(pending) || (state === 'held' && call.isReady?.() === false))
      return []
    const move = { actor, pending, detail: identifyCall(call.described) }
    if (state === 'answered') return { ...move, kind: 'receive', take: () => calls.receive(pending) }
    return { ...move, kind: state === 'held' ? 'send' : 'commit', take: () => calls.send(pending) }
  })
}

/** If PostgreSQL has a deadlock, lists a move for each statement in the cycle, which aborts that statement. */
export function listVictims({ calls, quiescence }: RunParts): Move[] {
  const waiting = calls.pending.filter(
    ({ blockers, call }) => blockers !== null && !call.server.choosesVictim,
  )
  const isInCycle = ({ blockers, call }: PendingCall): boolean => {
    const reached = new Set(blockers)
    // The loop also visits what it adds.
    for (const session of reached)
      for (const next of waiting.find((one) => one.call.session === session)?.blockers ?? [])
        reached.add(next)
    return reached.has(call.session!)
  }
  return waiting.filter(isInCycle).map((pending) => ({
    kind: 'victim',
    actor: pending.actor,
    detail: '',
    async take() {
      quiescence.resume(pending)
      await pending.call.session!.cancel!(true)
      await pending.replied
    },
  }))
}

/** Lists a move for each late call, which finally sends it. A run may also end without taking it. */
export function listArrivals({ calls }: RunParts): Move[] {
  return calls.late.map((pending) => ({
    kind: 'arrive',
    actor: pending.actor,
    detail: identifyCall(pending.call.described),
    take: () => calls.sendLate(pending),
  }))
}

/**
 * Lists the faults that can happen instead of a `send` or a `commit`, within the check's budget. Other moves have none,
 * and neither has a consumer's wait for a message.
 */
export function listFaults(parts: RunParts, { pending, detail }: Move): Move[] {
  if (pending === undefined || pending.state === 'answered' || pending.call.isReady) return []
  const faults = [...listCrashes(parts, pending), ...listTimeouts(parts, pending)]
  return faults.map((fault) => ({ ...fault, actor: pending.actor, detail, pending }))
}

/** A process can crash just before an actor's next call, unless it has a statement running or about to commit. */
function listCrashes({ calls, actors }: RunParts, pending: PendingCall): Fault[] {
  const { actor } = pending
  const own = calls.listByProcess(actor.process)
  const hasCallAtServer = own.some(
    ({ call, state }) => !call.serviceRequest && (state === 'sent' || state === 'uncommitted'),
  )
  const firstHeld = own.find((one) => one.actor === actor && one.state === 'held')
  if (!actors.mayCrash(actor) || hasCallAtServer || pending !== firstHeld) return []
  return [{ kind: 'crash', take: () => actors.crash(actor.process) }]
}

/** Lists the ways in which the network can fail a call. Each counts against `faults.timeouts`. */
function listTimeouts({ run, calls }: RunParts, pending: PendingCall): Fault[] {
  const { call, state } = pending
  if (!run.allows('timeouts') || run.check.mayTimeOut?.includes(call.server.name) === false) return []
  const loseRequest = async (): Promise<void> => {
    await calls.timeOut(pending)
    if (call.session === null && !call.serviceRequest) calls.late.push(pending)
  }
  const timeOutThenSend = async (): Promise<void> => {
    await calls.timeOut(pending)
    calls.sendLate(pending)
  }
  const sendWithFate = (fate: PendingCall['fate']): void => {
    pending.fate = fate
    calls.send(pending)
  }

  const faults: Fault[] = []
  if (state === 'held') faults.push({ kind: 'loseRequest', take: loseRequest })
  // Without a session, the caller times out first, and the call then runs without it. With a session, a lost reply is
  // worth trying only if the call commits something, because the timeout rolls back everything else.
  if (call.session === null) faults.push({ kind: 'loseReply', take: timeOutThenSend })
  else if (state === 'uncommitted' || call.isDurable())
    faults.push({ kind: 'loseReply', take: () => sendWithFate('lost') })
  if (call.mayResend && !call.isRead) faults.push({ kind: 'resend', take: () => sendWithFate('resent') })
  return faults.map(({ kind, take }) => ({
    kind,
    take() {
      run.faults.timeouts++
      return take()
    },
  }))
}

/** Lists a fault for each message that a queue could deliver again, within the check's budget. */
export function listDuplicates({ run }: RunParts): Move[] {
  if (!run.allows('duplicates')) return []
  return run.subject.servers.flatMap((server) =>
    (server.listRedeliveries?.() ?? []).map((redeliver) => ({
      kind: 'duplicate',
      actor: null,
      detail: server.name,
      take() {
        run.faults.duplicates++
        run.record(null, null, { kind: 'redeliver', server: server.name })
        redeliver()
      },
    })),
  )
}

/** Names a call in the same way in every run: without its values, and without the aliases that an ORM numbers. */
function identifyCall({ verb, isSql, targets }: RaceCall): string {
  return isSql ? `${verb} ${targets.join().replace(/\w*\d\w*/g, '#')}` : verb
}
