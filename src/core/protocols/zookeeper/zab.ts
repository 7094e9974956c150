/**
 * Zab, the atomic broadcast protocol that ZooKeeper uses for writes. This version broadcasts opaque commands.
 */

import type { Json } from '../../base/canonical.ts'
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { defineNode } from '../../node/node.ts'
import type { NodePicture } from '../../node/picture.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { leaderElected } from '../raft/raftProgress.ts'
import { stateMachineSafety } from '../raft/raftProperties.ts'
import { answered } from '../shared/clients.ts'
import { appliedByAll } from '../shared/consensus.ts'
import { loadOf } from '../shared/load.ts'
import { type ZabConfig, type ZabMessage, type ZabState, zabBroadcast } from './zabBroadcast.ts'
import {
  appliedOnce,
  commitsSurvive,
  nothingLost,
  primaryOrder,
  requestName,
  requestsApplied,
  successor,
} from './zabProperties.ts'
import { type Transaction, type ZabRules, zabRules, zxidOf } from './zabRules.ts'
import { zabLabel } from './zookeeperLabels.ts'

/** A retry repeats the command and the `id`. To have the command applied again, send a new `id`. */
type Message = ZabMessage | { readonly type: 'submit'; readonly command: string; readonly id?: number }

function server(rule: ZabRules) {
  const zab = zabBroadcast<ZabState>(rule, (_state, ctx, index, transaction) => {
    const { command, request = null } = transaction
    ctx.output({ type: 'apply', index, zxid: zxidOf(transaction), command, request })
    return { type: 'submit_ok', index }
  })
  return defineNode<ZabState, Message, ZabConfig>({
    start: zab.start,
    on: {
      ...zab.on,
      submit(state, message, ctx) {
        const { command, id } = message.body
        zab.submit(state, ctx, message, { command, request: requestName(message.from, id) })
      },
    },
    timers: zab.timers,
    view: ({ role, promised, current, history, delivered }) => ({
      role,
      promised: promised === 0 ? EMPTY_TEXT : `epoch ${promised}`,
      synced: current === 0 ? EMPTY_TEXT : `epoch ${current}`,
      history: history.map((one) => `${zxidOf(one)} ${String(one.command)}`).join(', ') || EMPTY_TEXT,
      delivered,
    }),
    picture: (state) => zabPicture(state, String),
  })
}

/** Draws a server's history, in which delivered transactions count as committed. */
export function zabPicture(
  { role, promised, history, delivered }: ZabState,
  commandText: (command: Json) => string,
): NodePicture {
  return {
    status: `${role}, epoch ${promised}`,
    leads: role === 'leader',
    term: promised,
    log: history.map(({ epoch, command }, i) => ({
      term: epoch,
      text: commandText(command),
      committed: i < delivered,
    })),
    details: { lastZxid: history.slice(-1).map(zxidOf).join('') },
  }
}

/** Two clients that submit the same text, and send each request to three servers in turn. */
const RETRIES = Array.from({ length: 36 }, (_, i) => ({
  atMs: 200 + 50 * i,
  client: `c${i % 2}`,
  to: `n${(i % 3) + 1}`,
  body: { type: 'submit', command: 'pay', id: Math.floor(i / 12) },
}))

export const zab = defineProtocol({
  name: 'zab',
  source: 'Apache ZooKeeper, ZooKeeper Internals, Atomic Broadcast; Junqueira, Reed & Serafini, DSN 2011',
  says: 'an atomic broadcast: all servers apply the same commands, in the order of their leaders',
  cluster: ['n1', 'n2', 'n3'],
  rules: zabRules,
  roles: (rule) => ({ server: server(rule) }),
  params: {
    electionMs: { default: 150, says: 'a server without a leader waits this long, or up to twice as long' },
    pingMs: { default: 50, says: 'how often a leader sends a ping' },
    epochs: {
      default: 1_000_000,
      says: 'the last epoch that anybody may lead (to bound a search)',
      isBound: true,
    },
  },
  assign: (names, params) => assignAlike('server', names, params),
  requests: {
    submit: {
      to: 'server',
      fields: { command: 'x', id: 1 },
      says: 'asks the leader to have a command applied; the same client, command and id make it a retry',
    },
  },
  wire: 'fifo',
  properties: [
    stateMachineSafety,
    primaryOrder,
    appliedOnce,
    leaderElected,
    appliedByAll,
    answered,
    nothingLost,
    successor,
    commitsSurvive,
    requestsApplied,
  ],
  tolerates: [
    { faults: BENIGN_FAULTS, staysDown: { count: 1, probe: { type: 'submit', command: 'probe' } } },
    {
      faults: BENIGN_FAULTS,
      names: ['n1', 'n2', 'n3', 'n4'],
      requests: RETRIES,
      staysDown: { count: 1, probe: { type: 'submit', command: 'probe' } },
    },
    {
      faults: BENIGN_FAULTS,
      names: ['n1', 'n2', 'n3', 'n4', 'n5'],
      staysDown: { count: 2, probe: { type: 'submit', command: 'probe' } },
    },
    // A leader is established only if two round trips fit within the election timeout.
    {
      faults: BENIGN_FAULTS,
      params: { electionMs: 50, pingMs: 20 },
      limits: { delayMs: 20 },
      requests: RETRIES,
      staysDown: { count: 1, probe: { type: 'submit', command: 'probe' } },
    },
  ],
  load: loadOf(12, (_rng, i) => ({ type: 'submit', command: `x${i}` })),
  label: zabLabel,
  pictures: {
    // A proposal has a zxid but no index, so only synchronization can be drawn under the log.
    carries({ type, history }) {
      if (type !== 'newLeader') return null
      const entries = history as readonly Transaction[]
      return {
        start: 1,
        entries: entries.map(({ epoch, command }) => ({ term: epoch, text: String(command) })),
      }
    },
  },
})
