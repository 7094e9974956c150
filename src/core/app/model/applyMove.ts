/** Applies one move to a state. */
import {
  countCallDepth,
  findChannelSlot,
  findConnection,
  isOrphan,
  nameApiSlot,
  nameCallee,
} from '../../base/app/names.ts'
import { data, sentence } from '../../base/localizableText.ts'
import { CRASHED, TIMED_OUT } from '../process/clients/sendCall.ts'
import { AppProblem, type Call, NO_SITE } from '../process/program.ts'
import { fulfill, type Settlement } from '../process/values.ts'
import { exceedLimit, Refusal, reject } from '../refusal.ts'
import {
  abandon,
  answer,
  beginPhase,
  deliverReplies,
  disconnect,
  findSender,
  finishActor,
  leaveInFlight,
  resume,
  shortenTimers,
  startActor,
} from './actors.ts'
import { Draft, type MoveContext } from './draft.ts'
import type { Process } from './snapshots.ts'
import { FROZEN } from './snapshots.ts'
import { type Abandoned, type AppState, FAULT_OF_MOVE, getChannel, type Move } from './state.ts'

const MAX_SERVICE_DEPTH = 8
const NOTHING = fulfill(undefined)

/** Returns the state after each combination of the move's choices, the ordinary one first. */
export function listSuccessors(context: MoveContext, state: AppState, move: Move): Draft[] {
  const successors = [applyMove(context, state, move)]
  for (;;) {
    const { counts, picks } = successors.at(-1)!
    if (counts.length === 0) return successors
    const last = counts.findLastIndex((count, i) => (picks[i] ?? 0) + 1 < count)
    if (last < 0) return successors
    const next = counts.slice(0, last + 1).map((_, i) => (picks[i] ?? 0) + (i === last ? 1 : 0))
    successors.push(applyMove(context, state, move, next))
  }
}

/** A refusal becomes part of the state, so that no other state can be mistaken for it. */
export function applyMove(
  context: MoveContext,
  state: AppState,
  move: Move,
  picks?: readonly number[],
): Draft {
  const draft = new Draft(context, state, picks)
  const fault = FAULT_OF_MOVE[move.kind]
  if (fault !== undefined) draft.facts = draft.facts.add(fault)
  if ('isSpare' in move && move.isSpare)
    draft.facts = draft.facts.add(`spareRounds ${move.process.snapshot.slot}`)
  try {
    perform(draft, move)
  } catch (error) {
    if (!(error instanceof AppProblem || error instanceof Refusal)) throw error
    draft.problem =
      error instanceof Refusal ? new AppProblem(error.kind, error.localizable, draft.site) : error
    draft.facts = draft.facts.with('problem', error.message)
  }
  return draft
}

function perform(draft: Draft, move: Move): void {
  switch (move.kind) {
    case 'begin':
      return beginPhase(draft, draft.model.check.hasSetup ? 'setup' : 'race')
    case 'afterwards':
      return beginPhase(draft, 'afterwards')
    case 'start':
      draft.facts = draft.facts.with(`result ${move.request}`, 'running')
      return startActor(draft, { kind: 'request', actor: move.request })
    case 'send':
      return send(draft, move.process, move.index)
    case 'receive':
      return resume(draft, move.process, move.index, move.process.statuses[move.index] as Settlement)
    case 'fire':
      return fire(draft, move.process, move.index, move.at)
    case 'act':
    case 'duplicate': {
      const sender = findSender(draft.processes, move.server, move.action.target)
      draft.site = sender?.process.snapshot.operations[sender.index]?.site ?? NO_SITE
      return deliverReplies(draft, move.server, draft.stepServer(move.server, move.action))
    }
    case 'wait':
    case 'pause':
      return draft.advance(move.at)
    case 'timeOut':
      return timeOut(draft, move.process, move.index)
    case 'resend':
      return loseReply(draft, move.process, move.index)
    case 'crash':
      return crash(draft, move.process)
    case 'arrive':
    case 'close':
      return settleAbandoned(draft, move.abandoned, move.kind === 'arrive')
  }
}

function send(draft: Draft, process: Process, index: number): void {
  const call = process.snapshot.operations[index] as Call
  const callee = findFreeCallee(draft, call)
  draft.setStatus(process, index, callee === null ? 'sent' : `@${callee}`)
  execute(draft, call, callee ?? getChannel(process.snapshot, call))
}

/** Runs a call at its server. Whoever still waits on the channel gets the reply. */
export function execute(draft: Draft, call: Call, channel: string): void {
  const { server, command } = call
  const cached = draft.model.servers[server]!
  const { kind, name } = cached.declaration
  draft.site = call.site
  draft.observer.sent?.(call, channel)
  if (kind === 'service') return startActor(draft, { kind, actor: channel, server, command })
  if (kind !== 'api')
    return deliverReplies(draft, server, draft.stepServer(server, cached.getMessage(channel, command)))

  const fields = draft.servers[server]!.data as string
  const edge = draft.follow(draft.model.snapshots.getFresh(nameApiSlot(name), 0), {
    kind,
    server,
    command,
    fields,
  })
  const [changed] = edge.to.changes
  draft.observer.ran?.(edge)
  draft.consume(edge)
  if (changed !== undefined)
    reject(
      sentence`${data(name)} changes the variable "${data(changed.name)}"; keep the state of a fakeApi in its fields, and use "this"`,
    )
  draft.setServer(server, cached.intern(edge.effects.fields))
  deliverReplies(draft, server, [{ channel, reply: edge.effects.finished[0]!.result }])
}

/** Returns a free name for the actor that will serve a call, or null unless it goes to a service. */
function findFreeCallee(draft: Draft, { actor, server, site }: Call): string | null {
  const { kind, name } = draft.model.app.servers[server]!
  if (kind !== 'service') return null
  draft.site = site
  if (countCallDepth(actor) >= MAX_SERVICE_DEPTH)
    exceedLimit(sentence`${MAX_SERVICE_DEPTH} nested calls of services`)
  const taken = draft.processes.flatMap(({ snapshot }) => [snapshot.slot, ...snapshot.actors])
  // The name is also that of its connections.
  const channels = [
    ...draft.abandoned.map(({ channel }) => channel),
    ...draft.servers.flatMap(({ connections }) => connections),
  ]
  const isTaken = (callee: string): boolean =>
    taken.includes(callee) || channels.some((channel) => findChannelSlot(channel) === callee)
  return nameCallee(actor, name, isTaken)
}

/** If nothing can see the clock, it stays at 0, and a timer only brings the others of its process nearer. */
function fire(draft: Draft, process: Process, index: number, at: number): void {
  const { snapshot, statuses } = process
  if (draft.model.isTimed) draft.advance(at)
  else draft.setProcess(snapshot, shortenTimers(statuses, Number(statuses[index])))
  resume(draft, draft.findProcess(snapshot.name)!, index, NOTHING)
}

/** One move covers a lost request, a lost reply and a slow server, because the call may arrive at any time or never. */
function timeOut(draft: Draft, { snapshot, statuses }: Process, index: number): void {
  const call = snapshot.operations[index] as Call
  if (call.connection !== '') abandon(draft, snapshot, call.server, call.connection, TIMED_OUT)
  else if (statuses[index] === 'unsent') leaveInFlight(draft, call.server, getChannel(snapshot, call), [call])
  answer(draft, draft.findProcess(snapshot.name)!, index, TIMED_OUT)
}

/** `ioredis` reconnects, which forgets a WATCH, and sends the command again. */
function loseReply(draft: Draft, { snapshot }: Process, index: number): void {
  const call = snapshot.operations[index] as Call
  const channel = getChannel(snapshot, call)
  if (!call.isRead) execute(draft, call, channel)
  disconnect(draft, call.server, channel)
}

function crash(draft: Draft, { snapshot, statuses }: Process): void {
  const { name, slot, actors, operations } = snapshot
  const calls = operations.filter((call, i): call is Call => call.kind === 'call' && statuses[i] === 'unsent')
  const connections = new Map<string, number>()
  for (const { connection, server } of calls) if (connection !== '') connections.set(connection, server)
  for (const [server, state] of draft.servers.entries())
    for (const channel of state.connections)
      if (
        findConnection(channel, name) !== undefined &&
        !isOrphan(channel) &&
        !draft.abandoned.some((other) => other.channel === channel)
      )
        connections.set(findConnection(channel, name)!, server)
  for (const call of calls)
    if (call.connection === '') leaveInFlight(draft, call.server, getChannel(snapshot, call), [call])
  // Closing one connection may answer a call on another, which must not resume this process.
  draft.setProcess(
    snapshot,
    statuses.map((status) => (status === 'sent' ? FROZEN : status)),
  )
  for (const [connection, server] of connections) abandon(draft, snapshot, server, connection, CRASHED)
  draft.removeProcess(snapshot)

  // A request gets a new process when it is retried.
  if (!draft.model.requests.includes(slot)) draft.facts = draft.facts.add(`restarts ${slot}`)
  if (draft.model.workers.includes(slot)) startActor(draft, { kind: 'worker', actor: slot })
  else for (const actor of actors) finishActor(draft, actor, CRASHED, NO_SITE)
}

function settleAbandoned(draft: Draft, abandoned: Abandoned, arrives: boolean): void {
  const { server, channel } = abandoned
  const [call, ...later] = arrives ? abandoned.calls : []
  draft.abandoned = draft.abandoned.toSpliced(draft.abandoned.indexOf(abandoned), 1)
  if (call !== undefined) execute(draft, call, findFreeCallee(draft, call) ?? channel)
  leaveInFlight(draft, server, channel, later)
}
