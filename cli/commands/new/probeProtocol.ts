/** probeProtocol: sends each request to a protocol and records what it does. `new exercise --protocol` makes checks from that. */

import type { Json } from '../../../src/base/canonical.ts'
import { byHand, type ScriptedRun } from '../../../src/exercise/kit/scriptedRun.ts'
import { explore } from '../../../src/run/explore/explore.ts'
import { simulate } from '../../../src/run/simulate/simulate.ts'
import type { Budgets } from '../../../src/world/budgets.ts'
import type { Model, Protocol } from '../../../src/world/model.ts'
import { makeModel, requestBody } from '../../../src/world/protocol.ts'

/** The type of a message that was sent or of an output that was announced. */
export interface ObservedMessage {
  readonly verb: 'sent' | 'announced'
  readonly type: string
}

export interface ClientRequest {
  readonly type: string
  readonly role: string
  readonly says: string
  /** The node that gets the request. */
  readonly to: string
  readonly body: { readonly type: string; readonly [field: string]: Json }
}

export interface ProtocolBehavior {
  readonly protocol: string
  readonly says: string
  readonly roles: readonly string[]
  readonly names: readonly string[]
  readonly properties: readonly { readonly name: string; readonly says: string }[]
  /** Empty for a protocol that begins by itself. The first one begins the searches and the random runs. */
  readonly requests: readonly (ClientRequest & {
    /** What the node does in the step that receives the request, and what has happened five seconds later. */
    readonly atOnce: readonly ObservedMessage[]
    readonly inTheEnd: readonly ObservedMessage[]
  })[]
  /** What has happened five seconds after the start, if nobody sends a request. */
  readonly unasked: readonly ObservedMessage[]
  readonly chaos: {
    readonly name: string
    /** The properties that held in random runs with crashes and copies. */
    readonly steady: readonly string[]
    /** An output that these runs announce. */
    readonly sometimes: string
  } | null
  readonly schedules: {
    /** The clients that send the first request. Some mistakes need two. */
    readonly clients: readonly string[]
    /** The properties that held in every schedule, and the faults of these schedules. */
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

/** Returns null if nobody can see anything of what the protocol does. */
export function probeProtocol(protocol: Protocol): ProtocolBehavior | null {
  const model = makeModel(protocol)
  const unjudged = makeModel(protocol, { properties: [] })
  const requests = Object.entries(protocol.requests ?? {}).flatMap(([type, { to: role, says }]) => {
    const to = model.cluster.names.find((name) => model.cluster.roleOf[name] === role)
    if (to === undefined) return []
    const body = requestBody(protocol, type, {})
    const run = byHand(unjudged).request(to, body, 'ann')
    const atOnce = observedMessages(() => run.branch().deliver({ to, type }), to)
    const inTheEnd = observedMessages(() => run.branch().wait(5000), null)
    return [{ type, role, says, to, body, atOnce, inTheEnd }]
  })
  const isAnnounced = ({ verb }: ObservedMessage): boolean => verb === 'announced'
  const first =
    requests.find(({ inTheEnd }) => inTheEnd.some(isAnnounced)) ??
    requests.find(({ inTheEnd }) => inTheEnd.length > 0)
  const unasked = first === undefined ? observedMessages(() => byHand(unjudged).wait(5000), null) : []
  const seen = first?.inTheEnd ?? unasked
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
    unasked,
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

/** The types of what a node sent and announced, each once. `by` null means all nodes but the client. Empty if the run fails. */
function observedMessages(play: () => ScriptedRun, by: string | null): readonly ObservedMessage[] {
  let run: ScriptedRun
  try {
    run = play()
  } catch {
    return []
  }
  const isOurs = (name: string) => (by === null ? name !== 'ann' : name === by)
  // Over the whole run, only the answer to the client is part of the protocol's promise.
  const isSent = ({ from, to }: ScriptedRun['sent'][number]) => isOurs(from) && (by !== null || to === 'ann')
  const sent = run.sent.filter(isSent).map(({ body }) => body.type)
  const announced = run.outputs.filter(({ node }) => isOurs(node)).map(({ body }) => body.type)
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
    // The same seeds as in a check.
    const options = { untilMs: 5000, maxSteps: 5000, requests, faults, seed: 100_003 + n }
    for (const { kind, property } of simulate(makeModel(protocol), options).verdicts)
      if (kind !== 'held') broken.add(property)
  }
  return protocol.properties.map(({ name }) => name).filter((name) => !broken.has(name))
}

/** Searches every schedule with the first of `BUDGETS` under which some property holds. */
function searchedSchedules(model: Model, first: ClientRequest | undefined): ProtocolBehavior['schedules'] {
  const ways = first === undefined ? [[]] : [CLIENTS, CLIENTS.slice(0, 1)]
  for (const { is, text, says } of BUDGETS)
    for (const clients of ways) {
      const run = byHand(model)
      for (const client of clients) run.request(first!.to, first!.body, client)
      const { verdicts } = explore(model, { from: run.world, budgets: is, maxWorlds: MAX_WORLDS })
      const properties = verdicts.filter(({ kind }) => kind === 'held').map(({ property }) => property)
      if (properties.length > 0) return { clients, properties, budgets: text, says, maxWorlds: MAX_WORLDS }
    }
  return null
}
