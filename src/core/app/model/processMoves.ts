/** Lists what one process can do next. */

import { findSlotService, SHARED_SLOT } from '../../base/app/names.ts'
import { HANDSHAKE_DONE } from '../process/clients/handshake.ts'
import type { Call } from '../process/program.ts'
import { encode } from '../process/values.ts'
import type { QueueState } from '../queue/broker.ts'
import { sharesConnection } from './actors.ts'
import type { AppModel } from './appModel.ts'
import type { Process } from './snapshots.ts'
import { type AppState, getChannel, type Move } from './state.ts'
import { FROZEN, findCallee, isAnswered, isTimer } from './status.ts'

export type Firing = Extract<Move, { kind: 'fire' }>

const RECEIVE = encode(['receive'])

/** Returns the moves that take its calls a step further. A call that is blocked, as by a lock, has none. */
export function listSteps(model: AppModel, state: AppState, process: Process): Move[] {
  const { snapshot, statuses } = process
  const steps: Move[] = []
  for (let index = 0; index < statuses.length; index++) {
    const call = snapshot.operations[index]!
    const status = statuses[index]!
    if (call.kind !== 'call' || !isNextOnConnection(process, index)) continue
    const { server } = call
    if (isAnswered(status)) steps.push({ kind: 'receive', process, index })
    else if (status === 'unsent' && !isQueueEmpty(state, call)) steps.push({ kind: 'send', process, index })
    else if (status === 'sent')
      for (const action of model.listActions(state, server))
        if (action.target === getChannel(snapshot, call)) steps.push({ kind: 'act', server, action })
  }
  return steps
}

/** Returns the firing of its earliest timer, or of the oldest one in a tie, because Node fires them in that order. */
export function findNextTimer(process: Process): Firing | null {
  let next: Firing | null = null
  for (let index = 0; index < process.statuses.length; index++) {
    const at = process.statuses[index]
    if (isTimer(at) && (next === null || at < next.at)) next = { kind: 'fire', process, index, at }
  }
  return next
}

/**
 * Returns a `timeOut` for the calls that still lack their replies, and a `resend` where the client would retry by itself.
 * It skips a consumer's wait for a message, a call behind another on its connection, a call to a server that
 * `mayTimeOut` leaves out, and, without a clock, a call that is `sent`.
 */
export function listTimeouts(model: AppModel, state: AppState, process: Process): Move[] {
  const { snapshot, statuses } = process
  const moves: Move[] = []
  for (let index = 0; index < statuses.length; index++) {
    const call = snapshot.operations[index]!
    const status = statuses[index]!
    if (
      call.kind !== 'call' ||
      (isAnswered(status) && !(status === HANDSHAKE_DONE && call.handshake === 'mayFail')) ||
      isQueueReceive(call) ||
      !isNextOnConnection(process, index)
    )
      continue
    if (model.check.mayTimeOut?.includes(model.app.servers[call.server]!.name) === false) continue
    // Another run covers this one: the call times out while `unsent`, and an `arrive` takes the place of its `send`.
    // The server does the same work, and the code gets the same error, only earlier, which it takes a clock to notice.
    if (status === 'sent' && !model.isTimed) continue
    moves.push({ kind: 'timeOut', process, index })
    // Repeating a read changes nothing, unless the reconnection loses a WATCH.
    const isWatching = (): boolean =>
      state.servers[call.server]!.connections.includes(getChannel(snapshot, call))
    if (call.mayResend && (!call.isRead || isWatching())) moves.push({ kind: 'resend', process, index })
  }
  return moves
}

/**
 * Tells whether the check lets a process crash. An idle one with its initial memory doesn't, since it would restart
 * unchanged.
 */
export function canCrash({ check, requests }: AppModel, { snapshot }: Process): boolean {
  const { slot, operations, changes, actors } = snapshot
  const hasNothingToLose =
    changes.length + actors.length === 0 && operations.every(({ kind }) => kind === 'round')
  if (hasNothingToLose) return false
  if (check.mayCrash === null) return true
  if (slot === SHARED_SLOT) return check.mayCrash.some((listed) => requests.includes(listed))
  return check.mayCrash.includes(findSlotService(slot) ?? slot)
}

/** Tells whether a timer begins a worker's round. */
export function isRound({ process, index }: Firing): boolean {
  return process.snapshot.operations[index]!.kind === 'round'
}

/** Tells whether a call asks a queue for a message. A `fakeApi` may have a method of that name, but has no connection. */
export function isQueueReceive({ command, connection }: Call): boolean {
  return command === RECEIVE && connection !== ''
}

/** Tells whether a call is a `receive` that has nothing to take. It stays `unsent` until there is a message. */
function isQueueEmpty({ servers }: AppState, call: Call): boolean {
  return (
    isQueueReceive(call) &&
    (servers[call.server]!.data as QueueState).pending.every(({ holder }) => holder !== null)
  )
}

/**
 * Tells whether no earlier call on its connection is in the way. A server takes a call only after it has answered the earlier
 * ones, and the code gets a reply only after it has got theirs.
 */
function isNextOnConnection({ snapshot: { operations }, statuses }: Process, index: number): boolean {
  for (let earlier = 0; earlier < index; earlier++) {
    if (statuses[earlier] === FROZEN) continue
    const isAhead = isAnswered(statuses[index]!) || !isAnswered(statuses[earlier]!)
    if (isAhead && sharesConnection(operations[index] as Call, operations[earlier]!)) return false
  }
  return true
}

/** Returns the named process, if it exists, and those that are serving its calls, directly or through other services. */
export function listCallTree({ processes }: AppState, name: string): Process[] {
  const tree = new Set(processes.filter(({ snapshot }) => snapshot.name === name))
  // The loop also visits what it adds.
  for (const { statuses } of tree)
    for (const status of statuses) {
      const callee = findCallee(status)
      if (callee !== null) tree.add(processes.find(({ snapshot }) => snapshot.actors.includes(callee))!)
    }
  return [...tree]
}

/**
 * Returns the moves of a process and its callees in a solo run: nobody else moves, and timers fire without moving the
 * clock.
 */
export function listSoloMoves(model: AppModel, state: AppState, name: string): Move[] {
  const tree = listCallTree(state, name)
  const steps = tree.flatMap((process) => listSteps(model, state, process))
  const timers = tree.flatMap((process) => findNextTimer(process) ?? [])
  return [...steps, ...timers.map((timer) => ({ ...timer, at: state.now }))]
}

/** Returns a key for everything that a solo run depends on. */
export function identifySolo(state: AppState, name: string): string {
  return `${name} ${listCallTree(state, name).map(({ id }) => id)} ${state.servers.map(({ id }) => id)} ${state.now}`
}
