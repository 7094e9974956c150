/** Performs the arrival of a call at its server, which is a simulated server, a `fakeApi` or an `ownService`. */
import { countCallDepth, findChannelSlot, nameApiSlot, nameCallee } from '../../base/app/names.ts'
import { data, sentence } from '../../base/text/localizableText.ts'
import type { Call } from '../process/program.ts'
import { exceedLimit, reject } from '../refusal.ts'
import { deliverReplies, leaveInFlight, startActor } from './actors.ts'
import type { Draft } from './draft.ts'
import type { Process } from './snapshots.ts'
import { type Abandoned, getChannel } from './state.ts'
import { markServedBy } from './status.ts'

const MAX_SERVICE_DEPTH = 8

/** Performs a `send`. If the server replies at once, as it usually does, the same move delivers the reply. */
export function send(draft: Draft, process: Process, index: number): void {
  const call = process.snapshot.operations[index] as Call
  const callee = chooseCalleeName(draft, call)
  draft.setStatus(process, index, callee === null ? 'sent' : markServedBy(callee))
  execute(draft, call, callee ?? getChannel(process.snapshot, call))
}

/** Performs an `arrive`. The call takes effect, but its sender has given up, so the reply goes nowhere. */
export function sendLate(draft: Draft, abandoned: Abandoned): void {
  const { server, channel } = abandoned
  const [call, ...later] = abandoned.calls
  draft.removeAbandoned(abandoned)
  if (call !== undefined) execute(draft, call, chooseCalleeName(draft, call) ?? channel)
  leaveInFlight(draft, server, channel, later)
}

/** Runs a call at its server. The reply goes to the call that is `sent` on this channel, and is lost if there is none. */
export function execute(draft: Draft, call: Call, channel: string): void {
  const { server, command } = call
  const cached = draft.model.servers[server]!
  const { kind } = cached.declaration
  draft.site = call.site
  draft.observer.sent?.(call, channel)
  if (kind === 'service') startActor(draft, { kind, actor: channel, server, command })
  else if (kind === 'api') executeApiMethod(draft, call, channel)
  else {
    const replies = draft.stepServer(server, cached.getMessage(channel, command))
    draft.model.merger.noteCall(call)
    deliverReplies(draft, server, replies)
  }
}

/** The method is the user's code. It runs in one step, in a fresh process that is given the API's current fields. */
function executeApiMethod(draft: Draft, { server, command }: Call, channel: string): void {
  const cached = draft.model.servers[server]!
  const { name } = cached.declaration
  const fields = draft.servers[server]!.data as string
  const fresh = draft.model.snapshots.getFresh(nameApiSlot(name), 0)
  const edge = draft.follow(fresh, { kind: 'api', server, command, fields })
  const [changed] = edge.to.changes
  draft.observer.ran?.(edge)
  draft.chargeInputs(edge)
  if (changed !== undefined)
    reject(
      sentence`${data(name)} changes the variable "${data(changed.name)}"; keep the state of a fakeApi in its fields, and use "this"`,
    )
  draft.setServer(server, cached.intern(edge.effects.fields))
  deliverReplies(draft, server, [{ channel, reply: edge.effects.finished[0]!.result }])
}

/** Returns a free name for the actor that will serve a call, or null unless the call goes to a service. */
function chooseCalleeName(draft: Draft, { actor, server, site }: Call): string | null {
  const { kind, name } = draft.model.app.servers[server]!
  if (kind !== 'service') return null
  draft.site = site
  if (countCallDepth(actor) >= MAX_SERVICE_DEPTH)
    exceedLimit(sentence`${MAX_SERVICE_DEPTH} nested calls of services`)
  // A callee's channels contain its name, and they may outlive it.
  const channels = [
    ...draft.abandoned.map(({ channel }) => channel),
    ...draft.servers.flatMap(({ connections }) => connections),
  ]
  const taken = [
    ...draft.processes.flatMap(({ snapshot }) => [snapshot.slot, ...snapshot.actors]),
    ...channels.map(findChannelSlot),
  ]
  return nameCallee(actor, name, (callee) => taken.includes(callee))
}
