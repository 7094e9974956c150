/**
 * An asynchronously replicated register in which each request specifies whether it runs on the local replica
 * or on the primary.
 */
import type { Json } from '../../base/canonical.ts'
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Body, type Context, defineNode } from '../../node/node.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { allFaultsExcept } from '../../world/tolerance.ts'
import { available, linearizableRegister, sequentialRegister, sessionGuarantees } from '../shared/clients.ts'
import { labelBy, valuePart } from '../shared/labels.ts'
import { spacedRequests } from '../shared/spacedRequests.ts'
import { versionCells } from './versionCells.ts'

/** A value's version: a counter, with the writing server's name to break ties. */
type Version = { readonly count: number; readonly server: string }

type Placement = 'here' | 'primary'

type VersionedValue = { readonly version: Version; readonly value: string | null }

/** The rules of the protocol. See `replicationVariants.ts` for faulty variants. */
interface ReplicatedRegisterRules {
  /** Returns where to execute a request, given the client's preference. */
  place(requested: Placement): Placement
  /**
   * Whether a replica at version `local` may serve a read for a client that has already seen version `seen`.
   */
  mayAnswer(local: number, seen: number): boolean
  /** Chooses between the local value and one received from a peer. */
  keep(local: VersionedValue, received: VersionedValue): VersionedValue
}

const rules: ReplicatedRegisterRules = {
  place: (requested) => requested,
  mayAnswer: (local, seen) => local >= seen,
  keep: (local, received) => (isNewer(received.version, local.version) ? received : local),
}

function isNewer(a: Version, b: Version): boolean {
  return a.count > b.count || (a.count === b.count && a.server > b.server)
}

/** Identifies an operation by its client and sequence number. */
type ClientOperation = { readonly client: string; readonly n: number }

type Put = { readonly type: 'put'; readonly value: string; readonly at: Placement }
type Get = { readonly type: 'get'; readonly at: Placement; readonly seen: number }
type Reply =
  | { readonly type: 'put_ok'; readonly version: number }
  | { readonly type: 'get_ok'; readonly value: string | null; readonly version: number }

type Message =
  | Put
  | Get
  | { readonly type: 'ask'; readonly for: ClientOperation; readonly request: Put | Get }
  | { readonly type: 'tell'; readonly for: ClientOperation; readonly answer: Reply }
  | { readonly type: 'copy'; readonly copy: VersionedValue }

type Config = { primary: Json }

interface State {
  copy: VersionedValue
}

function server(rule: ReplicatedRegisterRules) {
  /**
   * Executes a request locally or forwards it to the primary. If the client has seen a version that this
   * replica doesn't have yet, the read is refused until that version arrives.
   */
  function handle(state: State, request: Put | Get, client: ClientOperation, ctx: Context<Config>) {
    const primary = String(ctx.config.primary)
    if (rule.place(request.at) === 'primary' && ctx.self !== primary) {
      return ctx.send(primary, { type: 'ask', for: client, request })
    }
    if (isBehind(state, request)) return ctx.refuse()
    return ctx.reply({ from: client.client, op: client }, execute(state, request, ctx))
  }

  function isBehind(state: State, request: Put | Get): boolean {
    return request.type === 'get' && !rule.mayAnswer(state.copy.version.count, request.seen)
  }

  /** Reads or writes the local replica. A write is replicated asynchronously. */
  function execute(state: State, request: Put | Get, ctx: Context<Config>): Reply {
    if (request.type === 'put') {
      const version = { count: state.copy.version.count + 1, server: ctx.self }
      state.copy = { version, value: request.value }
      ctx.broadcast({ type: 'copy', copy: state.copy })
      return { type: 'put_ok', version: version.count }
    }
    return { type: 'get_ok', value: state.copy.value, version: state.copy.version.count }
  }

  return defineNode<State, Message, Config>({
    start: () => ({ copy: { version: { count: 0, server: '' }, value: null } }),
    on: {
      put: (state, { op, from, body }, ctx) => handle(state, body, { client: from, n: op?.n ?? 0 }, ctx),
      get: (state, { op, from, body }, ctx) => handle(state, body, { client: from, n: op?.n ?? 0 }, ctx),
      /** Executes a forwarded request on the primary. */
      ask(state, { from, body: { for: client, request } }, ctx) {
        if (isBehind(state, request)) return ctx.refuse()
        ctx.send(from, { type: 'tell', for: client, answer: execute(state, request, ctx) })
      },
      /** Relays the primary's response to the client. */
      tell: (_state, { body: { for: client, answer } }, ctx) =>
        ctx.reply({ from: client.client, op: client }, answer),
      /** Applies a replicated write if its version is newer (last writer wins). */
      copy(state, { body: { copy } }) {
        state.copy = rule.keep(state.copy, copy)
      },
    },
    view: ({ copy }) => ({ value: copy.value ?? EMPTY_TEXT, version: copy.version.count }),
    picture: ({ copy: { value, version } }) => ({
      values: versionCells(value, version.count, version.server),
      details: { count: String(version.count) },
    }),
  })
}

const clientLabel = labelBy({
  get: ({ at, seen }) => ['get', Number(seen) > 0 && `version ${seen} or later`, at === 'here' && 'locally'],
  get_ok: ({ value, version }) => ['returns', valuePart(value), Number(version) > 0 && `version ${version}`],
  put_ok: ({ version }) => ['put ok', '|', `version ${version}`],
})

export const replicatedRegister = defineProtocol({
  name: 'replicated-register',
  source:
    'lazy replication as in Gray and others, The Dangers of Replication, SIGMOD 1996; sessions: Terry and others, Session Guarantees for Weakly Consistent Replicated Data, 1994',
  says: 'an asynchronously replicated register; each request chooses a replica or the primary',
  cluster: ['p', 'r1', 'r2'],
  rules,
  roles: (rule) => ({ server: server(rule) }),
  assign: (names) => assignAlike('server', names, { primary: names[0]! }),
  requests: {
    put: {
      to: 'server',
      fields: { value: 'A', at: 'primary' },
      says: 'writes the value, locally or on the primary',
    },
    get: {
      to: 'server',
      fields: { at: 'here', seen: 0 },
      says: 'reads the value, locally or on the primary, at version "seen" or later',
    },
  },
  properties: [linearizableRegister, sequentialRegister, ...sessionGuarantees, available],
  tolerates: [
    // Values are held in memory, and a duplicate write is executed again.
    {
      faults: allFaultsExcept('crash', 'duplicate'),
      except: { Available: 'a server that cannot reach the primary does not respond' },
      requests: spacedRequests(100, [
        ['r1', { type: 'put', value: 'A', at: 'primary' }],
        ['r2', { type: 'get', at: 'primary', seen: 0 }],
        ['p', { type: 'put', value: 'B', at: 'primary' }],
        ['r1', { type: 'get', at: 'primary', seen: 0 }],
      ]),
    },
  ],
  refusals: 'stay',
  unchanged: 'handled',
  label: labelBy(
    {
      copy({ copy }) {
        const { value, version } = copy as VersionedValue
        return ['replicate', valuePart(value), `version ${version.count}`]
      },
      ask: ({ request }) => ['forward', describeForwarded(request as Body)],
      tell: ({ answer }) => ['forward', describeForwarded(answer as Body)],
    },
    clientLabel,
  ),
})

function describeForwarded({ type, value }: Body): string {
  const name = type === 'get_ok' ? 'reply' : type.replace('_', ' ')
  return value === undefined ? name : `${name} ${valuePart(value)}`
}
