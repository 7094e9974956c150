/** Lists what one process can do next. */
import { findSlotService, SHARED_SLOT } from '../../base/app/names.ts'
import type { Call } from '../process/program.ts'
import { encode } from '../process/values.ts'
import type { QueueState } from '../queue/broker.ts'
import { sharesConnection } from './actors.ts'
import type { AppModel } from './appModel.ts'
import type { Process } from './snapshots.ts'
import { FROZEN } from './snapshots.ts'
import { type AppState, getChannel, isAnswered, type Move } from './state.ts'

export type Firing = Extract<Move, { kind: 'fire' }>

const RECEIVE = encode(['receive'])

/** Returns the moves that take its calls a step further. */
export function listSteps(model: AppModel, state: AppState, process: Process): Move[] {
  const { snapshot, statuses } = process
  const steps: Move[] = []
  for (let index = 0; index < statuses.length; index++) {
    const call = snapshot.operations[index]!
    const status = statuses[index]!
    if (call.kind !== 'call' || !isNextOnConnection(process, index)) continue
    const { server } = call
    if (isAnswered(status)) steps.push({ kind: 'receive', process, index })
    else if (status === 'unsent' && !awaitsMessage(state, call)) steps.push({ kind: 'send', process, index })
    else if (status === 'sent')
      for (const action of model.servers[server]!.getMoment(state.servers[server]!, state.now).actions)
        if (action.target === getChannel(snapshot, call)) steps.push({ kind: 'act', server, action })
  }
  return steps
}

/** The timers of one process fire in order. */
export function findNextTimer(process: Process): Firing | null {
  let next: Firing | null = null
  for (let index = 0; index < process.statuses.length; index++) {
    const at = process.statuses[index]
    if (typeof at === 'number' && (next === null || at < next.at)) next = { kind: 'fire', process, index, at }
  }
  return next
}

export function listTimeouts(model: AppModel, state: AppState, process: Process): Move[] {
  const { snapshot, statuses } = process
  const moves: Move[] = []
  for (let index = 0; index < statuses.length; index++) {
    const call = snapshot.operations[index]!
    const status = statuses[index]!
    if (call.kind !== 'call' || isAnswered(status) || isReceive(call) || !isNextOnConnection(process, index))
      continue
    if (model.check.mayTimeOut?.includes(model.app.servers[call.server]!.name) === false) continue
    // Without a clock, it might as well have timed out before it arrived.
    if (status === 'sent' && !model.isTimed) continue
    moves.push({ kind: 'timeOut', process, index })
    const isWatching = (): boolean =>
      state.servers[call.server]!.connections.includes(getChannel(snapshot, call))
    if (call.mayResend && (!call.isRead || isWatching())) moves.push({ kind: 'resend', process, index })
  }
  return moves
}

export function canCrash({ check, requests }: AppModel, { snapshot }: Process): boolean {
  const { slot, operations, changes, actors } = snapshot
  const hasNothingToLose =
    changes.length + actors.length === 0 && operations.every(({ kind }) => kind === 'round')
  if (hasNothingToLose || check.mayCrash === null) return !hasNothingToLose
  if (slot === SHARED_SLOT) return check.mayCrash.some((listed) => requests.includes(listed))
  return check.mayCrash.includes(findSlotService(slot) ?? slot)
}

export function isReceive({ command, connection }: Call): boolean {
  return command === RECEIVE && connection !== ''
}

function awaitsMessage({ servers }: AppState, call: Call): boolean {
  return (
    isReceive(call) &&
    (servers[call.server]!.data as QueueState).pending.every(({ holder }) => holder !== null)
  )
}

/** The calls on a connection arrive in order, and so do their replies. */
function isNextOnConnection({ snapshot: { operations }, statuses }: Process, index: number): boolean {
  for (let earlier = 0; earlier < index; earlier++) {
    if (statuses[earlier] === FROZEN) continue
    const isAhead = isAnswered(statuses[index]!) || !isAnswered(statuses[earlier]!)
    if (isAhead && sharesConnection(operations[index] as Call, operations[earlier]!)) return false
  }
  return true
}

/** Returns a process and those that are serving its calls. */
export function listFamily({ processes }: AppState, name: string): Process[] {
  const family = new Set(processes.filter(({ snapshot }) => snapshot.name === name))
  // The loop also visits what it adds.
  for (const { statuses } of family)
    for (const status of statuses) {
      if (typeof status !== 'string' || status[0] !== '@') continue
      family.add(processes.find(({ snapshot }) => snapshot.actors.includes(status.slice(1)))!)
    }
  return [...family]
}

/** Returns the moves of a family that runs alone, with the clock stopped. */
export function listSoloMoves(model: AppModel, state: AppState, name: string): Move[] {
  const family = listFamily(state, name)
  const steps = family.flatMap((process) => listSteps(model, state, process))
  const timers = family.flatMap((process) => findNextTimer(process) ?? [])
  return [...steps, ...timers.map((timer) => ({ ...timer, at: state.now }))]
}

/** Identifies all that a family's future depends on, if it runs alone. */
export function identifySolo(state: AppState, name: string): string {
  return `${name} ${listFamily(state, name).map(({ id }) => id)} ${state.servers.map(({ id }) => id)} ${state.now}`
}
