/**
 * Raft reads that bypass the log. A server serves such a read from its local map once it knows that the map
 * is recent enough (Ongaro's thesis, section 6.4).
 */

import type { Json } from '../../base/canonical.ts'
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol, rulesOf } from '../../world/protocol.ts'
import { monotonicMap, readsAnswered } from '../shared/clients.ts'
import type { Millis } from '../shared/millis.ts'
import { raftParams } from './raftElection.ts'
import type { ElectionConfig, ElectionMessage } from './raftElectionState.ts'
import { forwarding, forwardLabel } from './raftForwarding.ts'
import {
  clientCommand,
  commandText,
  emptyMap,
  executeRequest,
  type KeyValueState,
  keyValueMachine,
  keyValuePicture,
  keyValueView,
  type RaftKeyValueRules,
  type Request,
  type RequestMessage,
  raftKeyValue,
} from './raftKeyValue.ts'
import { raftReadsPictures, withEntries } from './raftPicture.ts'
import {
  type Machine,
  type Replication,
  type ReplicationMessage,
  replication,
  termOf,
} from './raftReplication.ts'
import {
  allFaults,
  despiteMinority,
  FIVE_SERVERS,
  hastyElections,
  STABLE_LEADER,
  WRITE_PROBE,
} from './raftTolerances.ts'

/** The rules for reads. See `raftReadsVariants.ts` for faulty variants. */
export interface RaftReadRules {
  /**
   * Returns how many ReadIndex requests are confirmed by a follower's acknowledgment. `askedBefore` counts
   * the requests that the leader had received when it sent the acknowledged message, and `askedNow` counts
   * all requests so far. Only the first `askedBefore` requests are confirmed.
   */
  confirmedUpTo(askedBefore: number, askedNow: number): number
  /** Whether the leader's commit index covers everything that earlier leaders committed. */
  knowsCommitted(commitTerm: number, currentTerm: number): boolean
  /** Whether a server may serve a read that requires the entries up to `index`. */
  isUpToDate(index: number, lastApplied: number, commitIndex: number): boolean
  /**
   * Whether a server retries an unanswered ReadIndex request. The leader may have changed in the meantime.
   */
  asksAgain(): boolean
  /** Whether a server that is starting up may still be bound by a lease that it granted before a crash. */
  mayHavePromised(boot: 'first' | 'restart'): boolean
  /**
   * Returns when a lease starts, given when the leader sent a message and when the acknowledgment arrived.
   * The follower started its own timer somewhere in between, so only the earlier time is safe.
   */
  leaseStart(sentMs: number, arrivedMs: number): number
  /** Returns the lease duration, allowing for 1% clock drift in either direction. */
  leaseMs(electionMs: number): number
}

export const raftReadRules: RaftReadRules = {
  confirmedUpTo: (askedBefore) => askedBefore,
  knowsCommitted: (commitTerm, currentTerm) => commitTerm === currentTerm,
  isUpToDate: (index, lastApplied) => lastApplied >= index,
  asksAgain: () => true,
  mayHavePromised: (boot) => boot === 'restart',
  leaseStart: (sentMs) => sentMs,
  leaseMs: (electionMs) => (electionMs * 0.99) / 1.01,
}

/**
 * The messages that a follower and the leader exchange to establish a read index. `read` identifies the read
 * and stays unique across restarts.
 */
export type ReadMessage =
  | { readonly type: 'ReadIndex'; readonly read: string }
  | { readonly type: 'ReadIndexResult'; readonly read: string; readonly index: number }

type Received<Type> = { readonly from: string; readonly body: Extract<ReadMessage, { type: Type }> }

export type ReadConfig = ElectionConfig & {
  /** The read mode: `log`, `lease` or `local`. Any other value selects ReadIndex. */
  reads?: Json
  applyMs?: Millis
}

export interface ReadState extends KeyValueState {
  /** The pending reads. `index` is null until the leader has supplied the read index. */
  reads: readonly { readonly name: string; readonly message: RequestMessage; readonly index: number | null }[]
  /** The number of ReadIndex requests received. Leader only. */
  asked: number
  /** The ReadIndex requests that are still awaiting confirmation. Leader only. */
  questions: readonly { readonly n: number; readonly from: string; readonly read: string }[]
  /**
   * For each follower, the last ReadIndex request that it has confirmed and the start time of the lease that
   * it has granted. Leader only.
   */
  answered: { readonly [follower: string]: { readonly asked: number; readonly leaseFromMs: number | null } }
}

/**
 * Metadata that the leader attaches to each AppendEntries, and that followers echo back. It holds the number
 * of ReadIndex requests received so far and, if leases are enabled, the send time.
 */
type Stamp = {
  readonly asked: number
  readonly sentMs: number | null
}

/**
 * Creates the hooks, handlers and timers for reads. `log` returns the server's replication module, which must
 * be built with the `machine` that this function returns.
 */
export function readPart<State extends ReadState, Config extends ReadConfig>(
  rule: RaftReadRules,
  log: () => Replication<State, Config>,
) {
  /** Requests a read index from the leader, which may be this server. */
  function requestReadIndex(state: State, ctx: Context<Config>, read: string): void {
    if (state.role === 'leader') queueReadIndex(state, ctx, ctx.self, read)
    else if (state.leader !== null) ctx.send(state.leader, { type: 'ReadIndex', read })
  }

  /**
   * Queues a ReadIndex request until the leader has confirmed its leadership. One round of heartbeats
   * confirms all requests that arrived before the round started.
   */
  function queueReadIndex(state: State, ctx: Context<Config>, from: string, read: string): void {
    if (state.questions.some((other) => other.from === from && other.read === read)) return
    state.asked++
    state.questions = [...state.questions, { n: state.asked, from, read }]
    releaseReadIndexes(state, ctx)
    if (state.questions.length === 1) log().send(state, ctx)
  }

  function releaseReadIndexes(state: State, ctx: Context<Config>): void {
    // 1. Wait until this leader has committed an entry in its term.
    if (!rule.knowsCommitted(termOf(state, state.commitIndex), state.currentTerm)) return
    // 2. Find the requests for which a quorum has confirmed the leadership.
    const due = state.questions.filter(({ n }) => isLeadershipConfirmed(state, ctx, n))
    if (due.length === 0) return
    state.questions = state.questions.filter((each) => !due.includes(each))
    // 3. Return `commitIndex` as their read index.
    const index = state.commitIndex
    for (const { from, read } of due) {
      if (from === ctx.self) setReadIndex(state, ctx, read, index)
      else ctx.send(from, { type: 'ReadIndexResult', read, index })
    }
    // 4. Start another round of heartbeats for the remaining requests.
    if (state.questions.length > 0) log().send(state, ctx)
  }

  /**
   * Returns true if no other server could have been leader when request `n` arrived. That is the case if each
   * server in some majority has either acknowledged this leader since then or granted it a lease that is
   * still valid.
   */
  function isLeadershipConfirmed(state: State, ctx: Context<Config>, n: number): boolean {
    const supporters = Object.entries(state.answered)
      .filter(([, { asked, leaseFromMs }]) => asked >= n || isLeased(leaseFromMs, ctx))
      .map(([name]) => name)
    return log().isMajority(state, ctx, [ctx.self, ...supporters])
  }

  /**
   * Returns true while a follower that acknowledged a message sent at `fromMs` is certain to ignore
   * candidates. This relies on CheckQuorum.
   */
  function isLeased(fromMs: number | null, ctx: Context<Config>): boolean {
    return fromMs !== null && ctx.now() < fromMs + rule.leaseMs(Number(ctx.config.electionMs))
  }

  function setReadIndex(state: State, ctx: Context<Config>, read: string, index: number): void {
    state.reads = state.reads.map((each) =>
      each.name === read && hasNoIndex(each) ? { ...each, index } : each,
    )
    if (!state.reads.some(hasNoIndex)) ctx.disarm('ask')
    serveReads(state, ctx)
  }

  /** Serves the reads for which the map is recent enough. */
  function serveReads(state: State, ctx: Context<Config>): void {
    const due = state.reads.filter(
      ({ index }) => index !== null && rule.isUpToDate(index, state.lastApplied, state.commitIndex),
    )
    state.reads = state.reads.filter((each) => !due.includes(each))
    for (const { message } of due) ctx.reply(message, executeRequest(state.map, message.body))
  }

  function applyNow(state: State, ctx: Context<Config>): void {
    log().applyCommitted(state, ctx)
    serveReads(state, ctx)
  }

  const machine: Pick<Machine<State, Config>, 'stamp' | 'answered' | 'committed'> = {
    stamp: ({ asked }, ctx) => ({ asked, sentMs: ctx.config.reads === 'lease' ? ctx.now() : null }),
    answered(state, ctx, from, stamp) {
      if (stamp === null) return
      const { asked, sentMs } = stamp as Stamp
      const last = state.answered[from] ?? { asked: 0, leaseFromMs: null }
      // 1. With leases, extend the follower's lease from the time that the message was sent.
      const fromMs =
        sentMs === null ? null : Math.max(rule.leaseStart(sentMs, ctx.now()), last.leaseFromMs ?? 0)
      // 2. Record the ReadIndex requests that this acknowledgment confirms.
      const now = { asked: Math.max(last.asked, rule.confirmedUpTo(asked, state.asked)), leaseFromMs: fromMs }
      state.answered = { ...state.answered, [from]: now }
      // 3. Release the reads that a quorum has confirmed.
      releaseReadIndexes(state, ctx)
    },
    committed(state, ctx) {
      const applyMs = Number(ctx.config.applyMs)
      if (applyMs > 0) ctx.arm('apply', applyMs, state.commitIndex)
      else applyNow(state, ctx)
    },
  }

  return {
    machine,
    start: (): Pick<ReadState, 'reads' | 'asked' | 'questions' | 'answered'> => ({
      reads: [],
      asked: 0,
      questions: [],
      answered: {},
    }),
    /**
     * Serves a read once the map reflects all entries up to `index`. If `index` is null, first obtains a read
     * index from the leader.
     */
    read(state: State, message: RequestMessage, ctx: Context<Config>, index: number | null): void {
      const { client, n } = message.op ?? { client: message.from, n: 0 }
      const name = `${client} ${n}`
      state.reads = [...state.reads, { name, message, index }]
      if (index !== null) return serveReads(state, ctx)
      requestReadIndex(state, ctx, name)
      if (rule.asksAgain() && state.reads.some(hasNoIndex)) ctx.arm('ask', Number(ctx.config.heartbeatMs))
    },
    on: {
      /** Queues a follower's request for a read index, if this server is the leader. */
      ReadIndex(state: State, { from, body }: Received<'ReadIndex'>, ctx: Context<Config>) {
        if (state.role !== 'leader') return ctx.refuse()
        queueReadIndex(state, ctx, from, body.read)
      },
      /** Records the read index. The read is served once that entry has been applied. */
      ReadIndexResult(state: State, { body }: Received<'ReadIndexResult'>, ctx: Context<Config>) {
        setReadIndex(state, ctx, body.read, body.index)
      },
    },
    timers: {
      /** Retries with the current leader, in case a message was lost or the leader changed. */
      ask(state: State, ctx: Context<Config>) {
        for (const { name } of state.reads.filter(hasNoIndex)) requestReadIndex(state, ctx, name)
        if (state.reads.some(hasNoIndex)) ctx.arm('ask', Number(ctx.config.heartbeatMs))
      },
      apply: applyNow,
    },
  }
}

const hasNoIndex = ({ index }: { readonly index: number | null }) => index === null

/**
 * A read request. With `reads=local`, the server replies as soon as it has applied the entry at index `seen`.
 */
type ReadRequest = { readonly type: 'read'; readonly key: string; readonly seen?: number }

function server(rule: RaftKeyValueRules & RaftReadRules) {
  const part = readPart<ReadState, ReadConfig>(rule, () => log)
  const log: Replication<ReadState, ReadConfig> = replication(rule, {
    ...keyValueMachine<ReadState>(rule),
    ...part.machine,
  })
  const submit = (state: ReadState, message: RequestMessage, ctx: Context<ReadConfig>) =>
    log.submit(state, ctx, [clientCommand(message)])

  return defineNode<ReadState, ElectionMessage | ReplicationMessage | ReadMessage | Request, ReadConfig>({
    start(ctx) {
      const initial = { ...log.start(ctx), ...emptyMap(), ...part.start() }
      // The server may have granted a lease just before it crashed, and the leader may still rely on it.
      if (ctx.config.checkQuorum !== true || !rule.mayHavePromised(ctx.boot)) return initial
      ctx.arm('quiet', Number(ctx.config.electionMs))
      return { ...initial, hearsLeader: true }
    },
    on: {
      ...log.on,
      ...part.on,
      /** Serves a read through the log, from local state, or after obtaining a read index. */
      read(state, message, ctx) {
        const { reads } = ctx.config
        if (reads === 'log') return submit(state, message, ctx)
        part.read(state, message, ctx, reads === 'local' ? ((message.body as ReadRequest).seen ?? 0) : null)
      },
      write: submit,
      cas: submit,
    },
    timers: { ...log.timers, ...part.timers },
    view: (state) => keyValueView(state, commandText),
    picture: (state) => keyValuePicture(state, commandText),
  })
}

export const raftReads = defineProtocol({
  ...raftKeyValue,
  name: 'raft-reads',
  source: 'Ongaro, Consensus: Bridging Theory and Practice, 2014, section 6.4',
  says: 'raft-kv with reads that bypass the log and can be served by any server',
  rules: { ...rulesOf(raftKeyValue), ...raftReadRules },
  roles: (rule) => ({ server: forwarding(server(rule), ['write', 'cas']) }),
  params: {
    ...raftParams,
    reads: {
      default: 'index',
      says: 'the read mode: "log" (a log entry), "index" (ReadIndex), "lease" (a lease read) or "local" (no coordination)',
    },
    applyMs: { default: 0, says: 'how long a server takes to apply what is committed' },
  },
  requests: {
    ...raftKeyValue.requests,
    read: {
      to: 'server',
      fields: { key: 'x', seen: 0 },
      says: 'reads the value of a key; with reads=local, after the server has applied the entry `seen`',
    },
  },
  properties: [...raftKeyValue.properties, monotonicMap, readsAnswered],
  tolerates: despiteMinority(
    [
      allFaults(),
      allFaults({ applyMs: 5, ...STABLE_LEADER }, { names: FIVE_SERVERS }),
      hastyElections(['Progress', 'ReadsAnswered']),
      allFaults({ reads: 'lease', checkQuorum: true }),
      allFaults({ reads: 'lease', applyMs: 5, ...STABLE_LEADER }, { names: FIVE_SERVERS }),
      hastyElections(['Progress', 'ReadsAnswered'], { reads: 'lease', checkQuorum: true }),
      allFaults({ applyMs: 60 }),
      allFaults(
        { reads: 'log' },
        { except: { ReadsAnswered: 'only the leader accepts a log read, and nobody retries it' } },
      ),
      allFaults(
        { reads: 'local' },
        {
          except: {
            Linearizable: 'a local read may be stale',
            MonotonicReads: 'these clients do not send the last index that they saw',
          },
        },
      ),
    ],
    WRITE_PROBE,
  ),
  label: forwardLabel,
  pictures: withEntries(raftReadsPictures, commandText),
})
