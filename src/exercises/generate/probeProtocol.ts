/** Records how a protocol responds to each request, so that `new exercise` can generate checks from it. */

import { sameCanonical } from '../../core/base/canonical.ts'
import { fabricatedMessages } from '../../core/world/lies.ts'
import type { Model, Protocol } from '../../core/world/model.ts'
import { makeModel } from '../../core/world/protocol.ts'
import type { Minority } from '../../core/world/tolerance.ts'
import { CheckFailed } from '../../library/kit/failure/checkFailure.ts'
import { byHand, type ScriptedRun } from '../../library/kit/script/scriptedRun.ts'
import { type AwaitedRequest, awaitedRequests } from './awaitedRequests.ts'
import { chooseWorkloads, clientsOf } from './chooseWorkloads.ts'
import { type DefaultRequest, defaultRequests } from './defaultRequests.ts'
import type { Guidance } from './guidance.ts'
import { type PropertyProbes, probeProperties } from './probeProperties.ts'
import { promiseOf } from './promisedFaults.ts'
import { type RoleTraffic, recordTraffic } from './recordTraffic.ts'

/** A message that a node sent or an output that it emitted, identified by its type. */
export interface ObservedMessage {
  readonly verb: 'sent' | 'announced'
  readonly type: string
  /** Set if every node of a role emitted it, and the role has several. */
  readonly everyOf?: { readonly role: string; readonly nodes: readonly string[] }
}

export interface ProbedRequest extends DefaultRequest {
  readonly awaited: readonly AwaitedRequest[]
  /** The cluster's replies and outputs within five seconds of it and the awaited requests. */
  readonly eventually: readonly ObservedMessage[]
  /** The other nodes of the role at which the request alone has all those results too. */
  readonly alsoAt: readonly string[]
}

export interface ProtocolBehavior extends PropertyProbes {
  readonly protocol: string
  readonly says: string
  readonly roles: readonly string[]
  readonly names: readonly string[]
  readonly assignment: Model['assignment']
  /** The client that sends the requests of a scripted run. */
  readonly client: string
  readonly properties: Protocol['properties']
  /** The protocol's requests, or none if none produces a reply or an output. The first one always does. */
  readonly requests: readonly ProbedRequest[]
  /** The invariants that a single request satisfies, so that a wrong result earns no points for its reply. */
  readonly invariants: readonly string[]
  /** The outputs of the first five seconds without a request. Recorded only if `requests` is empty. */
  readonly spontaneous: readonly ObservedMessage[]
  /** The node that has to crash first, if the protocol has no outputs otherwise, as a failure detector hasn't. */
  readonly crashed: string | null
  /** Whether the nodes call `ctx.pick`. */
  readonly hasPicks: boolean
  readonly staysDown: Minority | undefined
  readonly timing: Pick<Protocol, 'timing' | 'rounds' | 'wire'>
  readonly guidance: Guidance | null
  /** The types of request that a Byzantine node can send to its peers, because `lies` has them. */
  readonly forged: readonly string[]
  readonly traffic: readonly RoleTraffic[]
}

/** A protocol that showed no behavior. `failure` says what ended its run early, if anything did. */
export interface NoBehavior {
  readonly failure: string | null
}

/** The number of runs in which a protocol with picks has to show a result. */
export const PICK_SEEDS = 30

/** Runs the protocol and summarizes its behavior. */
export function probeProtocol(
  protocol: Protocol,
  guidance: Guidance | null = null,
): ProtocolBehavior | NoBehavior {
  let failure: string | null = null
  let hasPicks = false
  // An answer's picks differ from the protocol's, so a check can expect only the results that don't depend on them.
  const observe = (play: (run: ScriptedRun) => ScriptedRun, observed = model): readonly ObservedMessage[] => {
    const resultsWith = (seed: number): readonly ObservedMessage[] => {
      const run = play(byHand(observed).drawPicks(seed))
      hasPicks ||= run.moments.some(({ arities }) => arities.length > 0)
      return observedMessages(run, client)
    }
    try {
      let results = resultsWith(1)
      for (let seed = 2; hasPicks && seed <= PICK_SEEDS; seed++)
        results = commonTo(results, resultsWith(seed))
      return results
    } catch (error) {
      failure ??= error instanceof CheckFailed ? error.failure.happened : String(error)
      return []
    }
  }
  const model = makeModel(protocol, { properties: [] })
  const [client] = clientsOf(protocol)
  const all = defaultRequests(protocol, model.cluster).map((request): ProbedRequest => {
    const { role, to, body } = request
    const awaited = awaitedRequests(protocol, { to, body, client })
    const eventually = observe((run) => withAwaited(run.request(to, body, client), awaited, body).wait(5000))
    const alsoAt = model.cluster.names.filter((node) => {
      if (request.inputs !== undefined) return false
      if (node === to || model.cluster.roleOf[node] !== role || eventually.length === 0) return false
      const results = observe((run) => run.request(node, body, client).wait(5000))
      return eventually.every((one) => results.some((other) => sameCanonical(one, other)))
    })
    return { ...request, awaited, eventually, alsoAt }
  })
  const first =
    all.find(({ eventually }) => eventually.some(({ verb }) => verb === 'announced')) ??
    all.find(({ eventually }) => eventually.length > 0)
  const calm = first === undefined ? observe((run) => run.wait(5000)) : []
  const crashed = first === undefined && calm.length === 0 ? model.cluster.names.at(-1)! : null
  const spontaneous = crashed === null ? calm : observe((run) => run.crash(crashed).wait(5000))
  if (first === undefined && spontaneous.length === 0) return { failure }
  const requests = first === undefined ? [] : [first, ...all.filter((one) => one !== first)]
  const invariants = protocol.properties.filter((property) => {
    if (property.judge.kind !== 'always') return false
    const judged = makeModel(protocol, { properties: [property] })
    return requests.every(({ to, alsoAt, body, awaited, eventually }) =>
      [to, ...alsoAt].every((node) => {
        const play = (run: ScriptedRun) =>
          withAwaited(run.request(node, body, client), awaited, body).wait(5000)
        return observe(play, judged).length >= eventually.length
      }),
    )
  })
  const effective = all.filter(({ eventually }) => eventually.length > 0)
  const probes = probeProperties(protocol, chooseWorkloads(protocol, effective), guidance)
  return {
    protocol: protocol.name,
    says: protocol.says,
    roles: Object.keys(protocol.roles(protocol.rules)),
    names: model.cluster.names,
    assignment: model.assignment,
    client,
    properties: protocol.properties,
    requests,
    invariants: invariants.map(({ name }) => name),
    spontaneous,
    crashed,
    hasPicks,
    staysDown: promiseOf(protocol, 'crash')?.staysDown,
    timing: protocol,
    forged: forgedRequests(model),
    guidance,
    traffic: recordTraffic(protocol, probes.workload, guidance?.calls, probes.contests),
    ...probes,
  }
}

/** Returns the results of both runs. One is expected of every node only if both runs agree on that. */
function commonTo(
  results: readonly ObservedMessage[],
  others: readonly ObservedMessage[],
): readonly ObservedMessage[] {
  return results.flatMap((one) => {
    const other = others.find(({ verb, type }) => verb === one.verb && type === one.type)
    if (other === undefined) return []
    return sameCanonical(one, other) ? one : { verb: one.verb, type: one.type }
  })
}

function forgedRequests(model: Model): readonly string[] {
  const { protocol, cluster } = model
  const { mayLie = cluster.names } = promiseOf(protocol, 'byzantine')?.limits ?? {}
  const invented = mayLie.flatMap((node) => fabricatedMessages(model, { traitors: [node], heard: [] }, node))
  return Object.keys(protocol.requests ?? {}).filter((type) => invented.some((body) => body.type === type))
}

function withAwaited(
  run: ScriptedRun,
  awaited: ProbedRequest['awaited'],
  body: ProbedRequest['body'],
): ScriptedRun {
  return awaited.reduce((all, { to, client }) => all.request(to, body, client), run)
}

/** Returns the types of the outputs and replies. Messages between nodes depend on an answer's design. */
function observedMessages(run: ScriptedRun, client: string): readonly ObservedMessage[] {
  const sent = run.sent.filter(({ to }) => to === client).map(({ body }) => body.type)
  const announced = run.outputs.map(({ body }) => body.type)
  const { names, roleOf } = run.model.cluster
  const emitters = (type: string): Pick<ObservedMessage, 'everyOf'> => {
    const emitting = run.outputs.filter(({ body }) => body.type === type).map(({ node }) => node)
    const role = roleOf[emitting[0]!]!
    const nodes = names.filter((name) => roleOf[name] === role)
    const isAll = nodes.length > 1 && nodes.every((node) => emitting.includes(node))
    return isAll ? { everyOf: { role, nodes } } : {}
  }
  return [
    ...[...new Set(sent)].map((type) => ({ verb: 'sent' as const, type })),
    ...[...new Set(announced)].map((type) => ({ verb: 'announced' as const, type, ...emitters(type) })),
  ]
}
