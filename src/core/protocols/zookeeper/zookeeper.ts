/**
 * ZooKeeper's consistency model, in which writes go through Zab and each server serves reads from local
 * state.
 */

import { type Json, sameCanonical } from '../../base/canonical.ts'
import { type Context, defineNode, type OperationId, type Message as Received } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { leaderElected } from '../raft/raftProgress.ts'
import { stateMachineSafety } from '../raft/raftProperties.ts'
import { answered, linearizableMap, monotonicMap } from '../shared/clients.ts'
import { appliedByAll } from '../shared/consensus.ts'
import { loadOf } from '../shared/load.ts'
import { zab, zabPicture } from './zab.ts'
import { hasEpochLeft, type ZabConfig, type ZabMessage, type ZabState, zabBroadcast } from './zabBroadcast.ts'
import { commitsSurvive } from './zabProperties.ts'
import { type ZabRules, zabRules, zxidOf } from './zabRules.ts'
import { zookeeperPictures } from './znodePicture.ts'
import { zabLabel } from './zookeeperLabels.ts'
import { freshAfterSync, freshAfterWrite } from './zookeeperProperties.ts'

type ZooKeeperRules = ZabRules & {
  /**
   * Whether a server may serve a client's read. `applied` is the number of writes that the server has
   * applied, and `seen` is the number that the client has observed.
   */
  mayAnswer(applied: number, seen: number): boolean
  /** Whether a follower contacts the leader before it replies to `sync`. */
  asksLeader(): boolean
  /** Whether a server serves clients even though it hasn't caught up with an established leader. */
  servesAlone(): boolean
}

const rules: ZooKeeperRules = {
  ...zabRules,
  // ZooKeeper doesn't deduplicate writes, so a retry is applied again.
  isNew: () => true,
  mayAnswer: (applied, seen) => applied >= seen,
  asksLeader: () => true,
  servesAlone: () => false,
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
   * A follower's round trip to the leader for the client operation `op`. The `id` alone would be ambiguous,
   * because it starts again at 1 after a restart.
   */
  | { readonly type: 'flush'; readonly id: number; readonly op: OperationId | null }
  /** `committed` is the number of writes that the leader has applied, or null if it no longer leads. */
  | {
      readonly type: 'flushed'
      readonly id: number
      readonly op: OperationId | null
      readonly committed: number | null
    }

interface State extends ZabState {
  data: Map<string, Json>
  /** The clients waiting on `sync`, keyed by the ID of the `flush` request. */
  syncs: Map<number, Pick<Received, 'from' | 'op'>>
  questions: number
}

const NO_LEADER = { type: 'error', code: 11, text: 'follows no leader' }
const BEHIND = { type: 'error', code: 11, text: 'is behind its leader' }

const writeText = ({ key, value }: Write): string => `${key}=${String(value)}`

function server(rule: ZooKeeperRules) {
  const broadcast = zabBroadcast<State>(rule, (state, ctx, index, transaction) => {
    const { key, value } = transaction.command as Write
    // A restarted server replays its history from the beginning.
    if (index === 1) state.data = new Map()
    state.data.set(key, value)
    ctx.output({
      type: 'apply',
      index,
      zxid: zxidOf(transaction),
      command: `${key}=${String(value)}`,
      key,
      value,
    })
    return { type: 'write_ok' }
  })

  /** Refusing clients without a leader bounds how stale a read can be, which ZooKeeper calls timeliness. */
  const isServing = (state: State, ctx: Context<ZabConfig>): boolean =>
    state.role === 'leader' ? broadcast.isEstablished(state, ctx) : state.leader !== null

  return defineNode<State, Message, ZabConfig>({
    start: (ctx) => ({ ...broadcast.start(ctx), data: new Map(), syncs: new Map(), questions: 0 }),
    on: {
      ...broadcast.on,
      /** Orders a write through Zab, which commits it once a quorum has logged it. */
      write(state, message, ctx) {
        const { key, value } = message.body
        broadcast.submit(state, ctx, message, { command: { key, value } })
      },
      read(state, message, ctx) {
        const { key, seen = 0 } = message.body
        // 1. Reject the read unless this server is in sync with an established leader.
        if (!isServing(state, ctx) && !rule.servesAlone()) return ctx.reply(message, NO_LEADER)
        // 2. Reject it if the client has seen a later state than this server has.
        if (!rule.mayAnswer(state.delivered, seen))
          return ctx.reply(message, { type: 'error', code: 11, text: 'is behind this client' })
        // 3. Read from local memory, which may be stale.
        const value = state.data.get(key)
        ctx.reply(
          message,
          value === undefined
            ? { type: 'error', code: 20, text: `there is no ${key}` }
            : { type: 'read_ok', value, seen: state.delivered },
        )
      },
      sync(state, message, ctx) {
        const { from, op, body } = message
        // A follower's request for the leader's history has the same type as a client's `sync`.
        if ('epoch' in body) return broadcast.on.sync(state, { from, body }, ctx)
        // 1. Reject the request unless this server is in sync with an established leader.
        if (state.leader === null || !isServing(state, ctx)) return ctx.reply(message, NO_LEADER)
        // 2. On the leader, reply immediately, without consulting a quorum.
        if (state.role === 'leader' || !rule.asksLeader()) return ctx.reply(message, { type: 'sync_ok' })
        // 3. On a follower, make a round trip to the leader first.
        const id = ++state.questions
        state.syncs.set(id, { from, op })
        ctx.send(state.leader, { type: 'flush', id, op })
      },
      /** Reports how many writes the leader has committed. */
      flush(state, { from, body: { id, op } }, ctx) {
        const committed = broadcast.isEstablished(state, ctx) ? state.delivered : null
        ctx.send(from, { type: 'flushed', id, op, committed })
      },
      /** Completes a client's `sync` if this server has applied all that the leader had committed. */
      flushed(state, { body: { id, op, committed } }, ctx) {
        const client = state.syncs.get(id)
        if (client === undefined || !sameCanonical(client.op, op)) return
        state.syncs.delete(id)
        if (committed === null) return ctx.reply(client, NO_LEADER)
        // The leader's commits travel ahead of this reply, so the server is behind only if one was lost.
        ctx.reply(client, state.delivered < committed ? BEHIND : { type: 'sync_ok' })
      },
    },
    timers: {
      ...broadcast.timers,
      /** A follower that times out stops serving, even if it has no epoch left to campaign for. */
      election(state, ctx) {
        if (state.leader === null || hasEpochLeft(state, ctx)) return broadcast.timers.election(state, ctx)
        state.leader = null
      },
    },
    view({ role, leader, promised, delivered, data }) {
      const entries = [...data].map(([key, value]) => `${key}=${String(value)}`)
      return { role, leader, epoch: promised, applied: delivered, data: entries.join(', ') || '(empty)' }
    },
    picture: (state) => ({
      ...zabPicture(state, (command) => writeText(command as Write)),
      values: { data: listCell([...state.data].map(([key, value]) => writeText({ key, value })).sort()) },
    }),
  })
}

/** Three clients, each of which repeatedly writes, calls `sync` and reads at its own server. */
const WRITE_SYNC_READ = [1, 2, 3, 4, 5, 6].flatMap((round) =>
  [{ type: 'write', key: 'x' }, { type: 'sync' }, { type: 'read', key: 'x' }].flatMap((request, step) =>
    [1, 2, 3].map((n) => ({
      atMs: 300 * round + 100 * step,
      client: `c${n}`,
      to: `n${n}`,
      body: { ...request, ...(request.type === 'write' && { value: 10 * round + n }) },
    })),
  ),
)

export const zookeeper = defineProtocol({
  ...zab,
  name: 'zookeeper',
  source: "Apache ZooKeeper, ZooKeeper Programmer's Guide, Consistency Guarantees",
  says: 'a key-value store on Zab: writes go through the leader, and every server serves reads from memory',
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
    commitsSurvive,
    freshAfterWrite,
    freshAfterSync,
  ],
  tolerates: [
    { faults: BENIGN_FAULTS, staysDown: { count: 1, probe: { type: 'write', key: 'x', value: 0 } } },
    {
      faults: BENIGN_FAULTS,
      names: ['n1', 'n2', 'n3', 'n4', 'n5'],
      requests: WRITE_SYNC_READ,
      staysDown: { count: 2, probe: { type: 'write', key: 'x', value: 0 } },
    },
    {
      faults: BENIGN_FAULTS,
      params: { electionMs: 50, pingMs: 20 },
      limits: { delayMs: 20 },
      requests: WRITE_SYNC_READ,
      staysDown: { count: 1, probe: { type: 'write', key: 'x', value: 0 } },
    },
  ],
  load: loadOf(12, (rng, i) => {
    const key = rng.choose(['x', 'y'])
    return rng.chance(0.5) ? { type: 'write', key, value: i } : { type: 'read', key }
  }),
  label: zabLabel,
  pictures: zookeeperPictures,
})
