/**
 * Lists what can happen next in a run. The first move is the ordinary one, which lets the last actor carry on. Any move of
 * another actor is then a preemption.
 */
import type { RaceCall } from '../../../core/base/app/race.ts'
import type { Actor } from './actor.ts'
import type { Actors } from './actors.ts'
import type { CallTable, PendingCall } from './callTable.ts'
import type { Option } from './choice.ts'
import type { Clock } from './clock.ts'
import type { Quiescence } from './quiescence.ts'
import type { RunState } from './runState.ts'

export interface Move {
  readonly kind: Option['kind']
  readonly actor: Actor | null
  readonly detail: string
  /** The call that it concerns. */
  readonly pending?: PendingCall
  readonly ms?: number
  /** Set if it counts as a preemption even when no actor could carry on. */
  readonly isUnusual?: boolean
  readonly isPreemption?: boolean
  take(): Promise<void> | void
}

type Fault = Pick<Move, 'kind' | 'take'>

/** The parts of one run. */
export interface RunParts {
  readonly run: RunState
  readonly calls: CallTable
  readonly actors: Actors
  readonly clock: Clock
  readonly quiescence: Quiescence
}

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

/** If statements wait for each other in a cycle, any of them may be aborted. */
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

export function listArrivals({ calls }: RunParts): Move[] {
  return calls.late.map((pending) => ({
    kind: 'arrive',
    actor: pending.actor,
    detail: identifyCall(pending.call.described),
    take: () => calls.sendLate(pending),
  }))
}

/** Lists the faults that can strike instead of a move. */
export function listFaults(parts: RunParts, { pending, detail }: Move): Move[] {
  if (pending === undefined || pending.state === 'answered' || pending.call.isReady) return []
  const faults = [...listCrashes(parts, pending), ...listTimeouts(parts, pending)]
  return faults.map((fault) => ({ ...fault, actor: pending.actor, detail, pending }))
}

function listCrashes({ calls, actors }: RunParts, pending: PendingCall): Fault[] {
  const { actor } = pending
  const own = calls.listByProcess(actor.process)
  const hasCallAtServer = own.some(
    ({ call, state }) => !call.served && (state === 'sent' || state === 'uncommitted'),
  )
  const firstHeld = own.find((one) => one.actor === actor && one.state === 'held')
  if (!actors.mayCrash(actor) || hasCallAtServer || pending !== firstHeld) return []
  return [{ kind: 'crash', take: () => actors.crash(actor.process) }]
}

function listTimeouts({ run, calls }: RunParts, pending: PendingCall): Fault[] {
  const { call, state } = pending
  if (!run.allows('timeouts') || run.check.mayTimeOut?.includes(call.server.name) === false) return []
  const loseRequest = async (): Promise<void> => {
    await calls.timeOut(pending)
    if (call.session === null && !call.served) calls.late.push(pending)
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
  if (state === 'held') faults.push({ kind: 'timeout', take: loseRequest })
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

/** Names a call without its values, and without the names that an ORM numbers. */
function identifyCall({ verb, isSql, targets }: RaceCall): string {
  return isSql ? `${verb} ${targets.join().replace(/\w*\d\w*/g, '#')}` : verb
}
