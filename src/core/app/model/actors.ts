/**
 * Starts actors, resumes their processes with replies, and ends them. These steps cascade within one move: code that
 * resumes may close a connection, which frees a lock, which answers another process's call.
 */

import { isCallee, isSharedSlot, nameChannel } from '../../base/app/names.ts'
import { data, sentence } from '../../base/text/localizableText.ts'
import { SETUP } from '../check/readCheck.ts'
import { HANDSHAKE_DONE } from '../process/clients/handshake.ts'
import { DISCONNECTED, TIMED_OUT } from '../process/clients/sendCall.ts'
import { formatValue } from '../process/formatValue.ts'
import { AppProblem, type Call, NO_SITE, type Operation, type ProcessEvent } from '../process/program.ts'
import { isRejection, readSettlement, type Settlement } from '../process/values.ts'
import type { ServerOutcome } from './cachedServer.ts'
import type { Draft } from './draft.ts'
import { hasFractions } from './fractions.ts'
import { findPrivateHandshake, isNoticeable, isSameInTurn } from './interleavings.ts'
import type { Edge, Process, Snapshot } from './snapshots.ts'
import { getChannel } from './state.ts'
import type { Phase } from './stateFacts.ts'
import { isAnswered, markServedBy, type Status } from './status.ts'
import { addNewTimers } from './timerZone.ts'

/** A process with a longer history is taken for an endless loop that `process/loop.ts` couldn't recognize. */
const MAX_AWAITS = 1000

/** Starts the phase's workers, and submits its requests. The race's workers already run during a setup. */
export function beginPhase(draft: Draft, phase: Phase): void {
  const { check } = draft.model
  const { requests, workers } = phase === 'afterwards' ? check.afterwards : check
  draft.facts = draft.facts.with('phase', phase).with('beganAt', check.startWithinMs === null ? 0 : draft.now)
  if (phase !== 'race' || !check.hasSetup)
    for (const actor of workers) startActor(draft, { kind: 'worker', actor })
  if (phase === 'setup') startActor(draft, { kind: 'request', actor: SETUP })
  else for (const request of requests) submitRequest(draft, request)
}

/**
 * Starts a request at once, because the code before its first call affects nobody else. It waits for a `start` move instead
 * if the moment could matter: when there is a clock, when it shares memory, or when it would end without any call.
 * It also waits if draws are choices, because one move would otherwise have every combination of all requests' draws.
 */
function submitRequest(draft: Draft, actor: string): void {
  const { snapshot } = findProcessFor(draft, actor)
  const mustWait =
    draft.model.isTimed ||
    snapshot.isShared ||
    hasFractions(draft.model) ||
    draft.follow(snapshot, { kind: 'request', actor }).to.actors.length === 0
  draft.facts = draft.facts.with(`result ${actor}`, mustWait ? 'waiting' : 'running')
  if (!mustWait) startActor(draft, { kind: 'request', actor })
}

/** Runs an actor's code up to its first wait. */
export function startActor(
  draft: Draft,
  event: ProcessEvent & { actor: string },
  process = findProcessFor(draft, event.actor),
): void {
  takeEdge(draft, process, draft.follow(process.snapshot, event))
}

/** Returns the process in an actor's slot. If there is none, it returns a fresh one, without adding it to the state. */
export function findProcessFor(draft: Draft, actor: string): Process {
  const { snapshots } = draft.model
  const slot = draft.model.findSlot(actor)
  const fresh = snapshots.getFresh(slot, draft.facts.count(`restarts ${slot}`), isSharedSlot(slot))
  return draft.findProcess(fresh.name) ?? snapshots.getProcess(fresh, [])
}

/** Hands each of a server's replies to the call that waits for it. A reply to an abandoned call is dropped. */
export function deliverReplies(draft: Draft, server: number, replies: ServerOutcome['replies']): void {
  for (const { channel, reply } of replies) {
    draft.observer.answered?.(channel, reply)
    const sender = findSender(draft.processes, server, channel)
    if (sender === null) continue
    const { process, index } = sender
    answer(
      draft,
      process,
      index,
      draft.model.merger.hideFields(process.snapshot.operations[index] as Call, reply),
    )
  }
}

/** Returns the call that is `sent` on a channel, or null if nobody waits there. */
export function findSender(
  processes: readonly Process[],
  server: number,
  channel: string,
): { process: Process; index: number } | null {
  for (const process of processes) {
    const { snapshot, statuses } = process
    const isAwaited = (call: Operation, i: number): boolean =>
      statuses[i] === 'sent' &&
      call.kind === 'call' &&
      call.server === server &&
      getChannel(snapshot, call) === channel
    const index = snapshot.operations.findIndex(isAwaited)
    if (index >= 0) return { process, index }
  }
  return null
}

/**
 * Gives a call its reply. If nothing could tell how long the reply took, the code resumes in the same move, which saves
 * states. Otherwise the reply becomes the call's status, and a later `receive` move delivers it.
 */
export function answer(draft: Draft, process: Process, index: number, reply: Settlement): void {
  const { snapshot } = process
  const waitsOnlyForThis = snapshot.operations.length === 1 && !snapshot.isShared
  if (waitsOnlyForThis) {
    const edge = draft.follow(snapshot, { kind: 'settle', index, reply })
    if (!isTimingVisible(draft, edge))
      return takeEdge(draft, process, edge, snapshot.operations[index], reply)
  }
  draft.setStatus(process, index, reply)
}

/**
 * Tells whether it could matter when a stretch of code runs. Its new calls don't count, because each has its own
 * move.
 */
function isTimingVisible({ model }: Draft, { to, effects }: Edge): boolean {
  const readsClock = effects.now !== null && !model.observables.has('storedTimes')
  // A timer that starts later may outlast a deadline, or another timer.
  const startsTimer =
    (model.check.faults.pauses > 0 || effects.now !== null) &&
    to.operations.some(({ kind }) => kind === 'timeout')
  const showsResult = effects.finished.length > 0 && model.observables.has('results')
  return readsClock || startsTimer || showsResult || effects.closed.length > 0
}

/** Runs the code that waits for an operation, until all of the process waits again. */
export function resume(draft: Draft, process: Process, index: number, reply: Settlement): void {
  const { snapshot } = process
  takeEdge(
    draft,
    process,
    draft.follow(snapshot, { kind: 'settle', index, reply }),
    snapshot.operations[index],
    reply,
  )
}

/**
 * Performs a `receive`. Redis may have put the next replies in the same packet. `ioredis` then resolves them all before
 * any code runs, so that their callers interleave at every await. That can't matter if the first resumes no code.
 */
export function receive(draft: Draft, process: Process, index: number): void {
  const { snapshot, statuses } = process
  const call = snapshot.operations[index] as Call
  const event = { kind: 'settle', index, reply: statuses[index] as Settlement } as const
  let edge = draft.follow(snapshot, event)
  if (
    statuses.length > 1 &&
    draft.model.app.servers[call.server]!.kind === 'redis' &&
    edge.effects.sites.size > 0
  ) {
    const next = statuses.flatMap((reply, i) =>
      i > index && isAnswered(reply) && sharesConnection(call, snapshot.operations[i]!)
        ? { index: i, reply }
        : [],
    )
    const packets = next.flatMap((_, i) => {
      const followers = next.slice(0, i + 1)
      const joint = draft.follow(snapshot, { ...event, followers })
      return isSameInTurn(draft, snapshot, [event, ...followers], joint) ? [] : { followers, joint }
    })
    const packet = packets[draft.pick(packets.length + 1) - 1]
    if (packet !== undefined) {
      draft.unusual = [...draft.unusual, 'samePacket']
      for (const { index: i, reply } of packet.followers)
        draft.observer.joined?.(snapshot.operations[i] as Call, reply)
      edge = packet.joint
    }
  }
  takeEdge(draft, process, edge, call, event.reply)
}

/** Moves a process along an edge, and applies the edge's effects. `settled` and `reply` are as in `Observer.ran`. */
function takeEdge(draft: Draft, from: Process, edge: Edge, settled?: Operation, reply?: Settlement): void {
  const { to, previousIndexes, effects } = edge
  draft.observer.ran?.(edge, settled, reply)
  const findStatus = (operation: Operation, i: number): Status =>
    previousIndexes[i]! < 0 ? startOperation(draft, from, operation) : from.statuses[previousIndexes[i]!]!
  const hasExited = to.operations.length + to.actors.length === 0 && !to.isShared
  if (hasExited) draft.removeProcess(to)
  else if (draft.model.isTimed) draft.setProcess(to, to.operations.map(findStatus))
  else {
    const { statuses, zone } = addNewTimers(from, edge, to.operations.map(findStatus))
    draft.setProcess(to, statuses, zone)
  }
  draft.chargeInputs(edge)
  if (!draft.isTrial) {
    if (draft.model.check.stage !== 'script') requireBoundedHistory(to)
    requireProcessesOption(draft, edge)
  }
  for (const { server, connection, wasIdle } of effects.closed)
    if (wasIdle) disconnect(draft, server, nameChannel(to.name, connection))
    else abandon(draft, to, server, connection, DISCONNECTED)
  for (const ending of effects.finished) {
    draft.observer.finished?.(ending)
    finishActor(draft, ending.actor, ending.result, ending.site)
  }
  if (to.isShared && !draft.isTrial && (effects.sharesMemory || effects.sharedChanges.length > 0))
    draft.model.noteSharing('use')
  if (effects.finished.length === 0) skipHandshake(draft, edge)
}

/** Ends a handshake in the move that has begun it, unless something could tell. */
function skipHandshake(draft: Draft, begun: Edge): void {
  const { to } = begun
  const index = findPrivateHandshake(draft, begun)
  const process = index < 0 ? undefined : draft.findProcess(to.name)
  if (process?.snapshot !== to) return
  const edge = draft.follow(to, { kind: 'settle', index, reply: HANDSHAKE_DONE })
  if (!isTimingVisible(draft, edge) && !isNoticeable(draft, to, edge))
    takeEdge(draft, process, edge, to.operations[index], HANDSHAKE_DONE)
}

/** Returns the first status of a call or a timer that the code has just made. */
function startOperation(
  { model, facts, now }: Draft,
  { snapshot, statuses }: Process,
  operation: Operation,
): Status {
  if (operation.kind === 'call') {
    if (operation.handshake !== undefined) return HANDSHAKE_DONE
    // The client may not have heard yet that this connection is lost.
    const isLost = (other: Operation, i: number): boolean =>
      (statuses[i] === TIMED_OUT || statuses[i] === DISCONNECTED) && sharesConnection(operation, other)
    return snapshot.operations.some(isLost) ? DISCONNECTED : 'unsent'
  }
  // A worker's next round is due at once.
  if (operation.kind === 'round') return 0
  // In these cases, the timers of different processes can't fire in any order, so they need a common clock.
  if (model.check.fastCalls || model.check.faults.pauses > 0 || facts.values.phase === 'setup')
    model.requireObservable('clock')
  return (model.isTimed ? now : 0) + operation.ms
}

/** Tells whether two operations of one process are calls on the same connection. */
export function sharesConnection({ connection }: Pick<Call, 'connection'>, other: Operation): other is Call {
  return other.kind === 'call' && connection !== '' && other.connection === connection
}

function requireBoundedHistory({ depth, slot, operations }: Snapshot): void {
  if (depth <= MAX_AWAITS) return
  const { actor = slot, site = NO_SITE } = operations[0] ?? {}
  throw new AppProblem(
    'endless',
    sentence`${data(actor)} was still running after ${MAX_AWAITS} awaits, without repeating a state`,
    site,
  )
}

/** If the code changes a top-level variable, the verdict depends on who shares it, so the check must set `processes`. */
function requireProcessesOption({ model }: Draft, { to, effects }: Edge): void {
  if (model.check.processes !== null) return
  const changed = to.changes.find(({ name }) => name !== '') ?? to.changes[0]
  if (changed === undefined) return
  const mentions = (site: number): boolean => model.app.program.sites[site]!.names.includes(changed.name)
  const variable = changed.name === '' ? sentence`a package's variable` : data(`"${changed.name}"`)
  throw new AppProblem(
    'invalid',
    sentence`${variable} changes, and outlives a request. Add ${data("processes: 'one'")} if the requests share this memory, or ${data("processes: 'many'")} if each has its own server. To count effects for an invariant, use a fakeApi`,
    [...effects.sites].findLast(mentions) ?? model.check.site,
  )
}

/**
 * Passes on the result of an actor that has returned, thrown or crashed. `site` is the line to blame if it is the
 * setup.
 */
export function finishActor(draft: Draft, actor: string, result: Settlement, site: number): void {
  if (isCallee(actor)) return finishCallee(draft, actor, result)
  if (draft.isTrial) return
  if (actor === SETUP) finishSetup(draft, result, site)
  else finishRequest(draft, actor, result)
}

/** The result is the reply to the callee's caller, unless that has timed out or crashed meanwhile. */
function finishCallee(draft: Draft, callee: string, result: Settlement): void {
  const status = markServedBy(callee)
  const caller = draft.processes.find(({ statuses }) => statuses.includes(status))
  draft.observer.answered?.(callee, result)
  if (caller !== undefined) answer(draft, caller, caller.statuses.indexOf(status), result)
}

function finishSetup(draft: Draft, result: Settlement, site: number): void {
  if (isRejection(result))
    throw new AppProblem('invalid', sentence`setup threw ${data(formatValue(readSettlement(result)))}`, site)
  beginPhase(draft, 'race')
}

/** A client that has retries left submits a failed request again, to a new process unless the requests share one. */
function finishRequest(draft: Draft, request: string, result: Settlement): void {
  const { model, facts } = draft
  const retries = facts.count(`retries ${request}`)
  if (isRejection(result) && retries < model.check.clientRetries) {
    draft.facts = facts.with(`retries ${request}`, retries + 1).with(`restarts ${request}`, retries + 1)
    draft.observer.retried?.(request)
    submitRequest(draft, request)
  } else draft.facts = facts.with(`result ${request}`, result)
}

/**
 * Gives up a connection on the client's side. Each call on it that has no reply yet gets the error `reply`, without
 * resuming the code. Those that the client had already written to the socket stay in flight.
 */
export function abandon(
  draft: Draft,
  snapshot: Snapshot,
  server: number,
  connection: string,
  reply: Settlement,
): void {
  const { statuses = [], zone = null } = draft.findProcess(snapshot.name) ?? {}
  const isOpen = (i: number): boolean =>
    sharesConnection({ connection }, snapshot.operations[i]!) && !isAnswered(statuses[i]!)
  const open = [...statuses.keys()].filter(isOpen)
  if (open.length > 0)
    draft.setProcess(
      snapshot,
      statuses.map((status, i) => (isOpen(i) ? reply : status)),
      zone,
    )
  // `pg` sends a statement only after the reply to the last one, whereas `ioredis` sends everything at once.
  const written = draft.model.app.servers[server]!.kind === 'postgres' ? open.slice(0, 1) : open
  const inFlight = written.filter((i) => statuses[i] === 'unsent').map((i) => snapshot.operations[i] as Call)
  leaveInFlight(draft, server, nameChannel(snapshot.name, connection), inFlight)
}

/**
 * Records the calls that are still on their way over a closed connection. The server notices the close only after them, so
 * the connection's locks may linger. Reads are dropped, because nobody gets their replies. If nothing in flight could
 * matter, the server notices at once.
 */
export function leaveInFlight(draft: Draft, server: number, channel: string, calls: readonly Call[]): void {
  const holdsSomething = draft.servers[server]!.connections.includes(channel)
  const writes = calls.filter(({ isRead }) => !isRead)
  if (writes.length === 0 && (calls.length === 0 || !holdsSomething))
    return disconnect(draft, server, channel)
  draft.abandoned = [...draft.abandoned, draft.model.internAbandoned(server, channel, writes)].sort(
    (a, b) => a.id - b.id,
  )
}

/** Lets a server notice that a channel has closed. It frees the channel's locks, which may answer other calls. */
export function disconnect(draft: Draft, server: number, channel: string): void {
  if (draft.servers[server]!.connections.includes(channel))
    deliverReplies(
      draft,
      server,
      draft.stepServer(server, draft.model.servers[server]!.getMessage(channel, null)),
    )
}
