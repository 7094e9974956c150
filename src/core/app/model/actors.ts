/** Starts actors, resumes their processes with replies, and ends them. */
import { isCallee, isSharedSlot, nameChannel } from '../../base/app/names.ts'
import { data, sentence } from '../../base/localizableText.ts'
import { SETUP } from '../check/readCheck.ts'
import { DISCONNECTED, TIMED_OUT } from '../process/clients/sendCall.ts'
import { formatValue } from '../process/formatValue.ts'
import { AppProblem, type Call, NO_SITE, type Operation, type ProcessEvent } from '../process/program.ts'
import { isRejection, readSettlement, type Settlement } from '../process/values.ts'
import type { ServerOutcome } from './cachedServer.ts'
import type { Draft } from './draft.ts'
import type { Edge, Process, Snapshot, Status } from './snapshots.ts'
import { getChannel, isAnswered } from './state.ts'
import type { Phase } from './stateFacts.ts'

const MAX_AWAITS = 1000

export function beginPhase(draft: Draft, phase: Phase): void {
  const { check } = draft.model
  const { requests, workers } = phase === 'afterwards' ? check.afterwards : check
  draft.facts = draft.facts.with('phase', phase).with('beganAt', check.startWithinMs === null ? 0 : draft.now)
  if (phase !== 'race' || !check.hasSetup)
    for (const actor of workers) startActor(draft, { kind: 'worker', actor })
  if (phase === 'setup') startActor(draft, { kind: 'request', actor: SETUP })
  else for (const request of requests) submitRequest(draft, request)
}

/** The code before the first call needs no step of its own, unless something could tell when it ran. */
function submitRequest(draft: Draft, actor: string): void {
  const { snapshot } = findProcessFor(draft, actor)
  const mustWait =
    draft.model.isTimed ||
    snapshot.isShared ||
    draft.follow(snapshot, { kind: 'request', actor }).to.actors.length === 0
  draft.facts = draft.facts.with(`result ${actor}`, mustWait ? 'waiting' : 'running')
  if (!mustWait) startActor(draft, { kind: 'request', actor })
}

export function startActor(
  draft: Draft,
  event: ProcessEvent & { actor: string },
  process = findProcessFor(draft, event.actor),
): void {
  takeEdge(draft, process, draft.follow(process.snapshot, event))
}

export function findProcessFor(draft: Draft, actor: string): Process {
  const { snapshots } = draft.model
  const slot = draft.model.findSlot(actor)
  const fresh = snapshots.getFresh(slot, draft.facts.count(`restarts ${slot}`), isSharedSlot(slot))
  return draft.findProcess(fresh.name) ?? snapshots.getProcess(fresh, [])
}

export function deliverReplies(draft: Draft, server: number, replies: ServerOutcome['replies']): void {
  for (const { channel, reply } of replies) {
    draft.observer.answered?.(channel, reply)
    const sender = findSender(draft.processes, server, channel)
    if (sender !== null) answer(draft, sender.process, sender.index, reply)
  }
}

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

/** A reply and the code that it resumes are one step, unless something could tell that the reply was slow. */
export function answer(draft: Draft, process: Process, index: number, reply: Settlement): void {
  const { snapshot } = process
  if (snapshot.operations.length === 1 && !snapshot.isShared) {
    const edge = draft.follow(snapshot, { kind: 'settle', index, reply })
    const { now, closed, finished } = edge.effects
    const { observables } = draft.model
    // A timer that starts later may outlast a deadline, or another timer.
    const startsTimer =
      draft.model.check.faults.pauses > 0 && edge.to.operations.some(({ kind }) => kind === 'timeout')
    const isVisible =
      now !== null || startsTimer || closed.length > 0 || (finished.length > 0 && observables.has('results'))
    if (!isVisible) return takeEdge(draft, process, edge, snapshot.operations[index], reply)
  }
  draft.setStatus(process, index, reply)
}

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

function takeEdge(draft: Draft, from: Process, edge: Edge, settled?: Operation, reply?: Settlement): void {
  const { to, kept, effects } = edge
  draft.observer.ran?.(edge, settled, reply)
  const isTimer = settled !== undefined && settled.kind !== 'call'
  const statuses = isTimer ? from.statuses : chooseDelay(draft, from, edge)
  if (to.operations.length + to.actors.length === 0 && !to.isShared) draft.removeProcess(to)
  else
    draft.setProcess(
      to,
      to.operations.map((operation, i) =>
        kept[i]! < 0 ? startOperation(draft, from, operation) : statuses[kept[i]!]!,
      ),
    )
  draft.consume(edge)
  if (!draft.isTrial) requireModeled(draft, edge)
  for (const { server, connection } of effects.closed) abandon(draft, to, server, connection, DISCONNECTED)
  for (const ending of effects.finished) {
    draft.observer.finished?.(ending)
    finishActor(draft, ending.actor, ending.result, ending.site)
  }
}

/**
 * A reply or a request may come at any time before the process's next timer is due. That decides whether the timers that
 * it starts fire before the older ones. Returns the statuses after such a delay.
 */
function chooseDelay(draft: Draft, { statuses }: Process, { to, kept }: Edge): readonly Status[] {
  if (draft.model.isTimed || statuses.every((status) => typeof status !== 'number')) return statuses
  const dues = kept.map((i) => statuses[i]).filter((due) => typeof due === 'number')
  const lengths = to.operations.flatMap((one, i) => (one.kind !== 'call' && kept[i]! < 0 ? one.ms : []))
  if (dues.length === 0 || lengths.length === 0) return statuses
  const longest = Math.min(...dues)
  const ties = dues.flatMap((due) => lengths.map((ms) => due - ms)).filter((ms) => ms > 0 && ms < longest)
  const delays = [...new Set([0, ...ties, longest])]
  return shortenTimers(statuses, delays[draft.pick(delays.length)]!)
}

export function shortenTimers(statuses: readonly Status[], ms: number): Status[] {
  return statuses.map((due) => (typeof due === 'number' ? due - ms : due))
}

function startOperation(
  { model, facts, now }: Draft,
  { snapshot, statuses }: Process,
  operation: Operation,
): Status {
  if (operation.kind === 'call') {
    // The client may not have heard yet that this connection is lost.
    const isLost = (other: Operation, i: number): boolean =>
      (statuses[i] === TIMED_OUT || statuses[i] === DISCONNECTED) && sharesConnection(operation, other)
    return snapshot.operations.some(isLost) ? DISCONNECTED : 'unsent'
  }
  if (operation.kind === 'round') return 0
  if (model.check.fastCalls || model.check.faults.pauses > 0 || facts.values.phase === 'setup')
    model.requireObservable('clock')
  return now + operation.ms
}

export function sharesConnection({ connection }: Pick<Call, 'connection'>, other: Operation): other is Call {
  return other.kind === 'call' && connection !== '' && other.connection === connection
}

function requireModeled({ model }: Draft, { to, effects }: Edge): void {
  if (to.depth > MAX_AWAITS) {
    const { actor = to.slot, site = NO_SITE } = to.operations[0] ?? {}
    throw new AppProblem(
      'endless',
      sentence`${data(actor)} was still running after ${MAX_AWAITS} awaits, without repeating a state`,
      site,
    )
  }
  const changed =
    model.check.processes === null ? (to.changes.find(({ name }) => name !== '') ?? to.changes[0]) : undefined
  if (changed === undefined) return
  const mentions = (site: number): boolean => model.app.program.sites[site]!.names.includes(changed.name)
  const variable = changed.name === '' ? sentence`a package's variable` : data(`"${changed.name}"`)
  throw new AppProblem(
    'invalid',
    sentence`${variable} changes, and outlives a request. Add ${data("processes: 'one'")} if the requests share this memory, or ${data("processes: 'many'")} if each has its own server. To count effects for an invariant, use a fakeApi`,
    [...effects.sites].findLast(mentions) ?? model.check.site,
  )
}

export function finishActor(draft: Draft, actor: string, result: Settlement, site: number): void {
  const { model, facts } = draft
  if (isCallee(actor)) {
    const caller = draft.processes.find(({ statuses }) => statuses.includes(`@${actor}`))
    draft.observer.answered?.(actor, result)
    if (caller !== undefined) answer(draft, caller, caller.statuses.indexOf(`@${actor}`), result)
  } else if (draft.isTrial) {
    // Whatever follows the end of a request is no part of a trial.
  } else if (actor === SETUP) {
    if (isRejection(result))
      throw new AppProblem(
        'invalid',
        sentence`setup threw ${data(formatValue(readSettlement(result)))}`,
        site,
      )
    beginPhase(draft, 'race')
  } else if (isRejection(result) && facts.count(`retries ${actor}`) < model.check.clientRetries) {
    const retries = facts.count(`retries ${actor}`) + 1
    draft.facts = facts.with(`retries ${actor}`, retries).with(`restarts ${actor}`, retries)
    draft.observer.retried?.(actor)
    submitRequest(draft, actor)
  } else draft.facts = facts.with(`result ${actor}`, result)
}

/** Gives up a connection, and fails its calls with `reply`. */
export function abandon(
  draft: Draft,
  snapshot: Snapshot,
  server: number,
  connection: string,
  reply: Settlement,
): void {
  const statuses = draft.findProcess(snapshot.name)?.statuses ?? []
  const isOpen = (i: number): boolean =>
    sharesConnection({ connection }, snapshot.operations[i]!) && !isAnswered(statuses[i]!)
  const open = [...statuses.keys()].filter(isOpen)
  if (open.length > 0)
    draft.setProcess(
      snapshot,
      statuses.map((status, i) => (isOpen(i) ? reply : status)),
    )
  // `pg` sends a statement only after the reply to the last one, whereas `ioredis` sends everything at once.
  const written = draft.model.app.servers[server]!.kind === 'postgres' ? open.slice(0, 1) : open
  const inFlight = written.filter((i) => statuses[i] === 'unsent').map((i) => snapshot.operations[i] as Call)
  leaveInFlight(draft, server, nameChannel(snapshot.name, connection), inFlight)
}

/** The server notices that a client has gone only after the calls in flight, so its locks may linger. */
export function leaveInFlight(draft: Draft, server: number, channel: string, calls: readonly Call[]): void {
  const isHolding = draft.servers[server]!.connections.includes(channel)
  const writes = calls.filter(({ isRead }) => !isRead)
  if (writes.length === 0 && (calls.length === 0 || !isHolding)) return disconnect(draft, server, channel)
  draft.abandoned = [...draft.abandoned, draft.model.internAbandoned(server, channel, writes)].sort(
    (a, b) => a.id - b.id,
  )
}

export function disconnect(draft: Draft, server: number, channel: string): void {
  if (draft.servers[server]!.connections.includes(channel))
    deliverReplies(
      draft,
      server,
      draft.stepServer(server, draft.model.servers[server]!.getMessage(channel, null)),
    )
}
