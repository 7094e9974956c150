/** Performs the faults that strike a process: a timeout, a resent command and a crash. */
import { findConnection, isOrphan } from '../../base/app/names.ts'
import { CRASHED, GAVE_UP, TIMED_OUT } from '../process/clients/sendCall.ts'
import { type Call, type Command, NO_SITE } from '../process/program.ts'
import { decode, encode } from '../process/values.ts'
import { abandon, answer, disconnect, finishActor, leaveInFlight, resume, startActor } from './actors.ts'
import { execute } from './calls.ts'
import type { Draft } from './draft.ts'
import type { Process, Snapshot } from './snapshots.ts'
import { getChannel } from './state.ts'
import { FROZEN } from './status.ts'

/**
 * Fails a call with `ETIMEDOUT`, and leaves it in the network if it is an `unsent` write. This one move covers three
 * failures, which a client can't tell apart: the reply was lost if `arrive` comes next, the server was slow if `arrive`
 * comes later, and the request was lost if it never comes.
 *
 * A client's own time limits add two outcomes, in which the connection survives. Its driver may give up while the call
 * goes on, and PostgreSQL may cancel a statement, which then has no effect.
 */
export function timeOut(draft: Draft, process: Process, index: number): void {
  const { snapshot, statuses } = process
  const call = snapshot.operations[index] as Call
  if (call.mayGiveUp && draft.pick(2) === 1) return resume(draft, process, index, GAVE_UP)
  if (call.mayCancel && statuses[index] === 'unsent' && draft.pick(2) === 1) {
    draft.setStatus(process, index, 'sent')
    const command = encode([...decode<Command>(call.command), { isCanceled: true }])
    return execute(draft, { ...call, command }, getChannel(snapshot, call))
  }
  if (call.connection !== '') abandon(draft, snapshot, call.server, call.connection, TIMED_OUT)
  else if (statuses[index] === 'unsent') leaveInFlight(draft, call.server, getChannel(snapshot, call), [call])
  answer(draft, draft.getProcess(snapshot.name), index, TIMED_OUT)
}

/**
 * Redis runs the command, but the connection breaks before the reply. `ioredis` then reconnects, which forgets a WATCH,
 * and sends the command again without telling the code. So the call stays `unsent`, and a later `send` repeats it.
 */
export function resend(draft: Draft, { snapshot }: Process, index: number): void {
  const call = snapshot.operations[index] as Call
  const channel = getChannel(snapshot, call)
  if (!call.isRead) execute(draft, call, channel)
  disconnect(draft, call.server, channel)
}

/**
 * Removes a process without running any of its code, not even a `finally`. Its `unsent` writes may still arrive. A worker
 * restarts at once, whereas any other actor ends with an error, after which a request's client may retry.
 */
export function crash(draft: Draft, { snapshot, statuses }: Process): void {
  const { slot, actors, operations } = snapshot
  const unsent = operations.filter(
    (call, i): call is Call => call.kind === 'call' && statuses[i] === 'unsent',
  )
  const connections = findOpenConnections(draft, snapshot, unsent)
  for (const call of unsent)
    if (call.connection === '') leaveInFlight(draft, call.server, getChannel(snapshot, call), [call])
  // Closing one connection may answer a call on another, which must not resume this process.
  draft.setProcess(
    snapshot,
    statuses.map((status) => (status === 'sent' ? FROZEN : status)),
  )
  for (const [connection, server] of connections) abandon(draft, snapshot, server, connection, CRASHED)
  draft.removeProcess(snapshot)

  // A request's own slot counts its restarts in `finishActor`, when the request is retried.
  if (!draft.model.requests.includes(slot)) draft.facts = draft.facts.add(`restarts ${slot}`)
  if (draft.model.workers.includes(slot)) startActor(draft, { kind: 'worker', actor: slot })
  else for (const actor of actors) finishActor(draft, actor, CRASHED, NO_SITE)
}

/** Maps each connection that has an unsent call, or has left something at its server, to that server. */
function findOpenConnections(draft: Draft, { name }: Snapshot, unsent: readonly Call[]): Map<string, number> {
  const connections = new Map<string, number>()
  for (const { connection, server } of unsent) if (connection !== '') connections.set(connection, server)
  const isClosed = (channel: string): boolean =>
    isOrphan(channel) || draft.abandoned.some((other) => other.channel === channel)
  for (const [server, state] of draft.servers.entries())
    for (const channel of state.connections) {
      const connection = findConnection(channel, name)
      if (connection !== undefined && !isClosed(channel)) connections.set(connection, server)
    }
  return connections
}
