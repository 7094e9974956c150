/**
 * ZooKeeper's consistency model, in which writes go through Zab and each server serves reads from local
 * state.
 */
import type { Json } from '../../base/canonical.ts'
import { defineNode, type Message as Received } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { leaderElected } from '../raft/raftProgress.ts'
import { stateMachineSafety } from '../raft/raftProperties.ts'
import { answered, linearizableMap, monotonicMap } from '../shared/clients.ts'
import { appliedByAll } from '../shared/consensus.ts'
import { loadOf } from '../shared/load.ts'
import { zab } from './zab.ts'
import {
  type ZabConfig,
  type ZabMessage,
  type ZabRules,
  type ZabState,
  zabBroadcast,
  zabRules,
} from './zabBroadcast.ts'

type ZooKeeperRules = ZabRules & {
  /**
   * Whether a server may serve a client's read. `applied` is the number of writes that the server has
   * applied, and `seen` is the number that the client has observed.
   */
  mayAnswer(applied: number, seen: number): boolean
  /** Whether a follower contacts the leader before it replies to `sync`. */
  asksLeader(): boolean
}

const rules: ZooKeeperRules = {
  ...zabRules,
  // Identical writes are not duplicates, because they may come from different clients.
  isNew: () => true,
  mayAnswer: (applied, seen) => applied >= seen,
  asksLeader: () => true,
}

type Write = { readonly key: string; readonly value: Json }

type Request =
  | ({ readonly type: 'write' } & Write)
  /**
   * `seen` is the number of writes that the client has observed. The client sends it to whichever server it
   * reads from.
   */
  | { readonly type: 'read'; readonly key: string; readonly seen?: number }
  | { readonly type: 'sync' }

type Message =
  | ZabMessage
  | Request
  /**
   * A follower's round trip to the leader. The reply arrives after every commit that the leader sent earlier.
   */
  | { readonly type: 'flush'; readonly id: number }
  | { readonly type: 'flushed'; readonly id: number }

interface State extends ZabState {
  data: Map<string, Json>
  /** The clients waiting on `sync`, keyed by the ID of the `flush` request. */
  syncs: Map<number, Pick<Received, 'from' | 'op'>>
  questions: number
}

const NO_LEADER = { type: 'error', code: 11, text: 'follows no leader' }

function server(rule: ZooKeeperRules) {
  const broadcast = zabBroadcast<State>(rule, (state, ctx, index, { command }) => {
    const { key, value } = command as Write
    // A restarted server replays its history from the beginning.
    if (index === 1) state.data = new Map()
    state.data.set(key, value)
    ctx.output({ type: 'apply', index, command: `${key}=${String(value)}` })
    return { type: 'write_ok' }
  })
  return defineNode<State, Message, ZabConfig>({
    start: (ctx) => ({ ...broadcast.start(ctx), data: new Map(), syncs: new Map(), questions: 0 }),
    on: {
      ...broadcast.on,
      write(state, message, ctx) {
        const { key, value } = message.body
        broadcast.submit(state, ctx, message, { key, value })
      },
      read(state, message, ctx) {
        const { key, seen = 0 } = message.body
        if (!rule.mayAnswer(state.delivered, seen))
          return ctx.reply(message, { type: 'error', code: 11, text: 'is behind this client' })
        const value = state.data.get(key)
        ctx.reply(
          message,
          value === undefined
            ? { type: 'error', code: 20, text: `there is no ${key}` }
            : { type: 'read_ok', value, seen: state.delivered },
        )
      },
      sync(state, message, ctx) {
        if (state.leader === ctx.self || !rule.asksLeader()) return ctx.reply(message, { type: 'sync_ok' })
        if (state.leader === null) return ctx.reply(message, NO_LEADER)
        const id = ++state.questions
        state.syncs.set(id, { from: message.from, op: message.op })
        ctx.send(state.leader, { type: 'flush', id })
      },
      flush(state, { from, body: { id } }, ctx) {
        if (state.role === 'leader') ctx.send(from, { type: 'flushed', id })
      },
      flushed(state, { body: { id } }, ctx) {
        const client = state.syncs.get(id)
        if (client === undefined) return
        state.syncs.delete(id)
        ctx.reply(client, { type: 'sync_ok' })
      },
    },
    timers: broadcast.timers,
    view({ role, leader, promised, delivered, data }) {
      const entries = [...data].map(([key, value]) => `${key}=${String(value)}`)
      return { role, leader, epoch: promised, applied: delivered, data: entries.join(', ') || '(empty)' }
    },
  })
}

export const zookeeper = defineProtocol({
  ...zab,
  name: 'zookeeper',
  source: "Apache ZooKeeper, ZooKeeper Programmer's Guide, Consistency Guarantees",
  says: 'a map on Zab: the leader takes writes, and every server answers reads from its memory',
  rules,
  roles: (rule) => ({ server: server(rule) }),
  requests: {
    write: { to: 'server', fields: { key: 'x', value: 1 }, says: 'asks the leader to set a value' },
    read: {
      to: 'server',
      fields: { key: 'x', seen: 0 },
      says: 'reads a value from the memory of this server, if it has applied as many writes as the client has seen',
    },
    sync: { to: 'server', fields: {}, says: 'waits until this server has what its leader has committed' },
  },
  properties: [
    stateMachineSafety,
    // Reads can be stale by design, and the random workload's clients don't send `seen`.
    { ...linearizableMap, byName: 'always' },
    { ...monotonicMap, byName: 'always' },
    leaderElected,
    appliedByAll,
    answered,
  ],
  load: loadOf(12, (rng, i) => {
    const key = rng.choose(['x', 'y'])
    return rng.chance(0.5) ? { type: 'write', key, value: i } : { type: 'read', key }
  }),
  label(body, fits) {
    const value = String(body['value'])
    if (body.type === 'write') return `${String(body['key'])}=${value}`
    if (body.type === 'read') return `read ${String(body['key'])}`
    if (body.type === 'read_ok') return value
    if (body.type === 'apply') return String(body['command'])
    if (body.type === 'propose') {
      const { epoch, counter, command } = body['next'] as { epoch: number; counter: number; command: Write }
      return `${epoch}.${counter} ${command.key}=${String(command.value)}`
    }
    return /^(?:write_ok|sync_ok|sync|flush|flushed)$/.test(body.type)
      ? body.type.replace('_', ' ')
      : (zab.label?.(body, fits) ?? body.type)
  },
})
