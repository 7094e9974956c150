/** Records how a protocol responds to each request, so that `new exercise` can generate checks from it. */

import type { Json } from '../../../src/base/canonical.ts'
import { byHand, type ScriptedRun } from '../../../src/exercise/kit/scriptedRun.ts'
import { explore } from '../../../src/run/explore/explore.ts'
import { simulate } from '../../../src/run/simulate/simulate.ts'
import type { Budgets } from '../../../src/world/budgets.ts'
import type { Model, Protocol } from '../../../src/world/model.ts'
import { makeModel, requestBody } from '../../../src/world/protocol.ts'

/** A message that a node sent or an output that it emitted, identified by its type. */
export interface ObservedMessage {
  readonly verb: 'sent' | 'announced'
  readonly type: string
}

export interface ClientRequest {
  readonly type: string
  readonly role: string
  readonly says: string
  /** The node that receives the request. */
  readonly to: string
  readonly body: { readonly type: string; readonly [field: string]: Json }
}

export interface ProtocolBehavior {
  readonly protocol: string
  readonly says: string
  readonly roles: readonly string[]
  readonly names: readonly string[]
  readonly properties: readonly { readonly name: string; readonly says: string }[]
  /**
   * The protocol's requests, or an empty list if none produces a reply or an output. The first entry always
   * produces one, and is used for searches and random runs.
   */
  readonly requests: readonly (ClientRequest & {
    /** The receiving node's immediate reaction. */
    readonly immediately: readonly ObservedMessage[]
    /** The cluster's replies and outputs within five seconds. */
    readonly eventually: readonly ObservedMessage[]
  })[]
  /**
   * The outputs emitted in the first five seconds when no request is sent. Recorded only if `requests` is
   * empty.
   */
  readonly spontaneous: readonly ObservedMessage[]
  readonly chaos: {
    readonly name: string
    /** The properties that held in random runs with crashes and duplicate messages. */
    readonly steady: readonly string[]
    /** An output type that these runs are expected to emit. */
    readonly sometimes: string
  } | null
  readonly schedules: {
    /** The clients that each send `requests[0]`. Some bugs appear only with two clients. */
    readonly clients: readonly string[]
    /** The properties that held in every schedule within the fault budgets below. */
    readonly properties: readonly string[]
    readonly budgets: string
    readonly says: string
    readonly maxWorlds: number
  } | null
}

const MAX_WORLDS = 60_000
export const CLIENTS: readonly string[] = ['ann', 'bob']

const BUDGETS: readonly { readonly is: Partial<Budgets>; readonly text: string; readonly says: string }[] = [
  { is: { crashes: 1 }, text: '{ crashes: 1 }', says: 'a crash at any point' },
  { is: { duplicates: 1 }, text: '{ duplicates: 1 }', says: 'one message that arrives twice' },
  { is: {}, text: '{}', says: 'no fault' },
]

/** Runs the protocol and summarizes its behavior. Returns null if it does nothing observable. */
export function probeProtocol(protocol: Protocol): ProtocolBehavior | null {
  const model = makeModel(protocol)
  const unchecked = makeModel(protocol, { properties: [] })
  const requests = Object.entries(protocol.requests ?? {}).flatMap(([type, { to: role, says }]) => {
    const to = model.cluster.names.find((name) => model.cluster.roleOf[name] === role)
    if (to === undefined) return []
    const body = requestBody(protocol, type, {})
    const run = byHand(unchecked).request(to, body, 'ann')
    const immediately = observedMessages(() => run.branch().deliver({ to, type }), to)
    const eventually = observedMessages(() => run.branch().wait(5000), null)
    return [{ type, role, says, to, body, immediately, eventually }]
  })
  const isAnnounced = ({ verb }: ObservedMessage): boolean => verb === 'announced'
  const first =
    requests.find(({ eventually }) => eventually.some(isAnnounced)) ??
    requests.find(({ eventually }) => eventually.length > 0)
  const spontaneous = first === undefined ? observedMessages(() => byHand(unchecked).wait(5000), null) : []
  const seen = first?.eventually ?? spontaneous
  if (seen.length === 0) return null
  const sometimes = seen.find(isAnnounced)?.type
  const steady = sometimes === undefined ? [] : propertiesThatHeld(protocol, first)
  return {
    protocol: protocol.name,
    says: protocol.says,
    roles: [...new Set(Object.keys(protocol.roles(protocol.rules)))],
    names: model.cluster.names,
    properties: protocol.properties.map(({ name, says }) => ({ name, says })),
    requests: first === undefined ? [] : [first, ...requests.filter((one) => one !== first)],
    spontaneous,
    chaos:
      sometimes === undefined || steady.length === 0
        ? null
        : {
            name: `${steady.length === 1 ? `${steady[0]} holds` : 'the properties hold'} in random runs with crashes and copies`,
            steady,
            sometimes,
          },
    schedules: searchedSchedules(model, first),
  }
}

/**
 * Returns the distinct message and output types that node `by` produced. If `by` is null, returns the types
 * of all nodes' outputs and of their replies to the client. Returns an empty list if the run throws.
 */
function observedMessages(play: () => ScriptedRun, by: string | null): readonly ObservedMessage[] {
  let run: ScriptedRun
  try {
    run = play()
  } catch {
    return []
  }
  const isObserved = (name: string) => (by === null ? name !== 'ann' : name === by)
  // When observing the whole cluster, only replies to the client are part of the protocol's contract.
  const isSent = ({ from, to }: ScriptedRun['sent'][number]) =>
    isObserved(from) && (by !== null || to === 'ann')
  const sent = run.sent.filter(isSent).map(({ body }) => body.type)
  const announced = run.outputs.filter(({ node }) => isObserved(node)).map(({ body }) => body.type)
  return [
    ...[...new Set(sent)].map((type) => ({ verb: 'sent' as const, type })),
    ...[...new Set(announced)].map((type) => ({ verb: 'announced' as const, type })),
  ]
}

function propertiesThatHeld(protocol: Protocol, first: ClientRequest | undefined): readonly string[] {
  const broken = new Set<string>()
  const faults = { untilMs: 900, sparesClients: true, duplicate: 0.1, crashes: 1, downMs: 50 }
  const requests =
    first === undefined
      ? []
      : CLIENTS.map((client, i) => ({ atMs: 1 + 300 * i, client, to: first.to, body: first.body }))
  for (let n = 0; n < 30; n++) {
    // Use the same seeds as the exercise checks.
    const options = { untilMs: 5000, maxSteps: 5000, requests, faults, seed: 100_003 + n }
    for (const { kind, property } of simulate(makeModel(protocol), options).verdicts)
      if (kind !== 'held') broken.add(property)
  }
  return protocol.properties.map(({ name }) => name).filter((name) => !broken.has(name))
}

/**
 * Searches up to `MAX_WORLDS` states under each entry of `BUDGETS`, with two clients and then with one.
 * Returns the first result in which at least one property holds.
 */
function searchedSchedules(model: Model, first: ClientRequest | undefined): ProtocolBehavior['schedules'] {
  const clientSets = first === undefined ? [[]] : [CLIENTS, CLIENTS.slice(0, 1)]
  for (const { is, text, says } of BUDGETS)
    for (const clients of clientSets) {
      const run = byHand(model)
      for (const client of clients) run.request(first!.to, first!.body, client)
      const { verdicts } = explore(model, { from: run.world, budgets: is, maxWorlds: MAX_WORLDS })
      const properties = verdicts.filter(({ kind }) => kind === 'held').map(({ property }) => property)
      if (properties.length > 0) return { clients, properties, budgets: text, says, maxWorlds: MAX_WORLDS }
    }
  return null
}
