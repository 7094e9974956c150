/** Reads beside Raft's log: a server answers from its map when it knows that the map is new enough (Ongaro's thesis, section 6.4). */
import type { Json } from '../../base/canonical.ts'
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol, rulesOf } from '../../world/protocol.ts'
import { monotonicMap, readsAnswered } from '../shared/clients.ts'
import type { Millis } from '../shared/millis.ts'
import { raftParams } from './raftElection.ts'
import type { ElectionConfig, ElectionMessage } from './raftElectionState.ts'
import { forwarding, forwardLabel } from './raftForwarding.ts'
import {
  carryOut,
  clientCommand,
  commandText,
  emptyMap,
  type KeyValueState,
  keyValueMachine,
  keyValueView,
  type RaftKeyValueRules,
  type Request,
  type RequestMessage,
  raftKeyValue,
} from './raftKeyValue.ts'
import {
  type Machine,
  type Replication,
  type ReplicationMessage,
  replication,
  termOf,
} from './raftReplication.ts'

/** The rules of reads. Each alternative in `flawed/raftReads.ts` replaces one of them. */
export interface RaftReadRules {
  /** An answer confirms the leader for the questions up to this number: those that had come before it sent the message. `askedNow` have come by now. */
  confirmedUpTo(askedBefore: number, askedNow: number): number
  /** True if the commit index of a leader includes all that earlier leaders have committed. */
  knowsCommitted(commitTerm: number, currentTerm: number): boolean
  /** True if a server may answer a read that needs the entries up to `index`. */
  isUpToDate(index: number, lastApplied: number, commitIndex: number): boolean
  /** True if a server asks again for an index that it does not get. The leader may have been replaced. */
  asksAgain(): boolean
  /** True if a server that starts may have promised a leader to ignore candidates. */
  mayHavePromised(boot: 'first' | 'restart'): boolean
}

export const raftReadRules: RaftReadRules = {
  confirmedUpTo: (askedBefore) => askedBefore,
  knowsCommitted: (commitTerm, currentTerm) => commitTerm === currentTerm,
  isUpToDate: (index, lastApplied) => lastApplied >= index,
  asksAgain: () => true,
  mayHavePromised: (boot) => boot === 'restart',
}

/** A server asks the leader which index its map needs for a read. `read` names the read, also after a restart. */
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
  /** The reads that this server has not answered. `index` is null until the leader has told it. */
  reads: readonly { readonly name: string; readonly message: RequestMessage; readonly index: number | null }[]
  /** At a leader: how many questions for an index have come, and those that wait. */
  asked: number
  questions: readonly { readonly n: number; readonly from: string; readonly read: string }[]
  /** At a leader, for each follower: how many questions had come before a message that it has answered, and from when its lease counts. */
  answered: { readonly [follower: string]: { readonly asked: number; readonly leaseFromMs: number | null } }
}

/** Every message of a leader says how many questions had come. If it has leases, it also says when it was sent. The answer returns both. */
type Stamp = {
  readonly asked: number
  readonly sentMs: number | null
}

/** The part of a server that answers reads. `log` returns the replication that the hooks of `machine` belong to. */
export function readPart<State extends ReadState, Config extends ReadConfig>(
  rule: RaftReadRules,
  log: () => Replication<State, Config>,
) {
  /** Asks the leader for the index. A leader asks itself. */
  function ask(state: State, ctx: Context<Config>, read: string): void {
    if (state.role === 'leader') question(state, ctx, ctx.self, read)
    else if (state.leader !== null) ctx.send(state.leader, { type: 'ReadIndex', read })
  }

  /** A leader has to show that it still leads. One round of messages is for all questions that came before it. */
  function question(state: State, ctx: Context<Config>, from: string, read: string): void {
    if (state.questions.some((other) => other.from === from && other.read === read)) return
    state.asked++
    state.questions = [...state.questions, { n: state.asked, from, read }]
    answerQuestions(state, ctx)
    if (state.questions.length === 1) log().send(state, ctx)
  }

  function answerQuestions(state: State, ctx: Context<Config>): void {
    if (!rule.knowsCommitted(termOf(state, state.commitIndex), state.currentTerm)) return
    const due = state.questions.filter(({ n }) => certainlyLed(state, ctx, n))
    if (due.length === 0) return
    state.questions = state.questions.filter((each) => !due.includes(each))
    const index = state.commitIndex
    for (const { from, read } of due) {
      if (from === ctx.self) learnIndex(state, ctx, read, index)
      else ctx.send(from, { type: 'ReadIndexResult', read, index })
    }
    if (state.questions.length > 0) log().send(state, ctx)
  }

  /** True if no other server can have led when question `n` came: a majority was still with this leader after it, or still is. */
  function certainlyLed(state: State, ctx: Context<Config>, n: number): boolean {
    const supporters = Object.entries(state.answered)
      .filter(([, { asked, leaseFromMs }]) => asked >= n || isLeased(leaseFromMs, ctx))
      .map(([name]) => name)
    return log().isMajority(state, ctx, [ctx.self, ...supporters])
  }

  /** True while a follower that has answered a message of this moment ignores all candidates. That needs check-quorum. */
  function isLeased(fromMs: number | null, ctx: Context<Config>): boolean {
    return fromMs !== null && ctx.now() < fromMs + leaseMs(Number(ctx.config.electionMs))
  }

  function learnIndex(state: State, ctx: Context<Config>, read: string, index: number): void {
    state.reads = state.reads.map((each) =>
      each.name === read && hasNoIndex(each) ? { ...each, index } : each,
    )
    if (!state.reads.some(hasNoIndex)) ctx.disarm('ask')
    answerReads(state, ctx)
  }

  /** Answers the reads for which the map is new enough. */
  function answerReads(state: State, ctx: Context<Config>): void {
    const due = state.reads.filter(
      ({ index }) => index !== null && rule.isUpToDate(index, state.lastApplied, state.commitIndex),
    )
    state.reads = state.reads.filter((each) => !due.includes(each))
    for (const { message } of due) ctx.reply(message, carryOut(state.map, message.body))
  }

  function applyNow(state: State, ctx: Context<Config>): void {
    log().applyCommitted(state, ctx)
    answerReads(state, ctx)
  }

  const machine: Pick<Machine<State, Config>, 'stamp' | 'answered' | 'committed'> = {
    stamp: ({ asked }, ctx) => ({ asked, sentMs: ctx.config.reads === 'lease' ? ctx.now() : null }),
    answered(state, ctx, from, stamp) {
      if (stamp === null) return
      const { asked, sentMs } = stamp as Stamp
      const last = state.answered[from] ?? { asked: 0, leaseFromMs: null }
      const fromMs = sentMs === null ? null : Math.max(sentMs, last.leaseFromMs ?? 0)
      const now = { asked: Math.max(last.asked, rule.confirmedUpTo(asked, state.asked)), leaseFromMs: fromMs }
      state.answered = { ...state.answered, [from]: now }
      answerQuestions(state, ctx)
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
    /** Answers a read when the map has all entries up to `index`. If that is null, the leader is asked for it. */
    read(state: State, message: RequestMessage, ctx: Context<Config>, index: number | null): void {
      const { client, n } = message.op ?? { client: message.from, n: 0 }
      const name = `${client} ${n}`
      state.reads = [...state.reads, { name, message, index }]
      if (index !== null) return answerReads(state, ctx)
      ask(state, ctx, name)
      if (rule.asksAgain() && state.reads.some(hasNoIndex)) ctx.arm('ask', Number(ctx.config.heartbeatMs))
    },
    on: {
      ReadIndex(state: State, { from, body }: Received<'ReadIndex'>, ctx: Context<Config>) {
        if (state.role !== 'leader') return ctx.refuse()
        question(state, ctx, from, body.read)
      },
      ReadIndexResult(state: State, { body }: Received<'ReadIndexResult'>, ctx: Context<Config>) {
        learnIndex(state, ctx, body.read, body.index)
      },
    },
    timers: {
      /** A message was lost, or the leader was replaced: asks whoever leads now. */
      ask(state: State, ctx: Context<Config>) {
        for (const { name } of state.reads.filter(hasNoIndex)) ask(state, ctx, name)
        if (state.reads.some(hasNoIndex)) ctx.arm('ask', Number(ctx.config.heartbeatMs))
      },
      apply: applyNow,
    },
  }
}

/** Counted from when the leader sent its message, because a follower counts from later. Clocks may be 1 percent fast or slow. */
const leaseMs = (electionMs: number) => (electionMs * 0.99) / 1.01

const hasNoIndex = ({ index }: { readonly index: number | null }) => index === null

/** With `seen`, a server answers from its own map as soon as the map has this entry. */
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
      const first = { ...log.start(ctx), ...emptyMap(), ...part.start() }
      // It may have answered a leader a moment before the crash, and the lease of that leader still counts on it.
      if (ctx.config.checkQuorum !== true || !rule.mayHavePromised(ctx.boot)) return first
      ctx.arm('quiet', Number(ctx.config.electionMs))
      return { ...first, hearsLeader: true }
    },
    on: {
      ...log.on,
      ...part.on,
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
  })
}

export const raftReads = defineProtocol({
  ...raftKeyValue,
  name: 'raft-reads',
  source: 'Ongaro, Consensus: Bridging Theory and Practice, 2014, section 6.4',
  says: 'raft-kv with reads that need no entry in the log, at any server',
  rules: { ...rulesOf(raftKeyValue), ...raftReadRules },
  roles: (rule) => ({ server: forwarding(server(rule), ['write', 'cas']) }),
  params: {
    ...raftParams,
    reads: {
      default: 'index',
      says: 'how a server answers a read: "log" (it is an entry), "index" (the leader asks a majority if it still leads), "lease" (a majority has promised that it does), or "local" (from its own map at once)',
    },
    applyMs: { default: 0, says: 'how long a server takes to apply what is committed' },
  },
  requests: {
    ...raftKeyValue.requests,
    read: {
      to: 'server',
      fields: { key: 'x', seen: 0 },
      says: 'reads the value of a key; with reads=local, from a map that has the entry `seen`',
    },
  },
  properties: [...raftKeyValue.properties, monotonicMap, readsAnswered],
  label(body) {
    const { type, index } = body
    if (type === 'ReadIndex') return 'which index?'
    if (type === 'ReadIndexResult') return `index ${String(index)}`
    return forwardLabel(body)
  },
})
