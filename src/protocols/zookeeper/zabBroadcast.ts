/** Zab: an atomic broadcast. All servers deliver the same commands in the order of their leaders (Junqueira, Reed & Serafini, DSN 2011). */
import { type Json, sameCanonical } from '../../base/canonical.ts'
import type { Body, Context, NodeDisk, OperationId } from '../../node/node.ts'
import type { Millis } from '../shared/millis.ts'

/** A command with its zxid: the epoch of the leader that proposed it, and a counter that begins with 1 in each epoch. */
export type Transaction = { readonly epoch: number; readonly counter: number; readonly command: Json }

/** What a server tells somebody who wants to lead. */
export type Report = {
  /** The last epoch that it had promised to follow before. */
  readonly promised: number
  /** The epoch of the last leader whose history it has taken over. */
  readonly current: number
  readonly history: readonly Transaction[]
}

/** The rules of the protocol. `flawed/zab.ts` replaces one of them at a time. */
export type ZabRules = {
  /** How many of `n` servers decide. */
  quorum(n: number): number
  /** True if a server may promise to follow this epoch. With one promise an epoch, each epoch has one leader. */
  mayPromise(epoch: number, promised: number): boolean
  /** True if the history of `a` is newer than that of `b`: first by the epoch of the last sync, then by the last zxid. */
  isNewer(a: Report, b: Report): boolean
  /** The command with which a new leader opens its epoch in the history; null for none. It has the counter 0. */
  opensWith(): string | null
  /** Writes what a leader has sent: first the history, and the epoch after it. A server that dies in between looks older than it is. */
  save(disk: NodeDisk, writeHistory: () => void, writeEpoch: () => void): void
  /** The history of a server after a sync. What the leader does not have is removed. */
  takeOver(own: readonly Transaction[], leader: readonly Transaction[]): readonly Transaction[]
  /** True if a new leader delivers what it has inherited before a quorum has it. */
  deliversAtOnce(): boolean
  /** Forces a proposal to disk, before it is acknowledged. */
  forceLog(disk: NodeDisk): void
  /** True if a proposal may come after the last transaction. A gap means that a message was lost. */
  follows(last: Transaction | undefined, next: Transaction): boolean
  /** True if a follower waits for the leader's commit before it delivers. */
  waitsForCommit(): boolean
  /** True if a command is new to this history. A client that has no answer sends it again. */
  isNew(history: readonly Transaction[], command: Json): boolean
}

export const zabRules: ZabRules = {
  quorum: (n) => Math.floor(n / 2) + 1,
  mayPromise: (epoch, promised) => epoch > promised,
  isNewer: (a, b) => a.current - b.current > 0 || (a.current === b.current && compareLast(a, b) > 0),
  opensWith: () => null,
  save(disk, writeHistory, writeEpoch) {
    writeHistory()
    disk.sync()
    writeEpoch()
    disk.sync()
  },
  takeOver: (_own, leader) => leader,
  deliversAtOnce: () => false,
  forceLog: (disk) => disk.sync(),
  follows: (last, { epoch, counter }) => counter === (last?.epoch === epoch ? last.counter + 1 : 1),
  waitsForCommit: () => true,
  isNew: (history, command) => !history.some((one) => sameCanonical(one.command, command)),
}

/** Compares the last zxids of two histories. */
export function compareLast(a: Report, b: Report): number {
  const [x, y] = [a.history.at(-1), b.history.at(-1)]
  return (x?.epoch ?? 0) - (y?.epoch ?? 0) || (x?.counter ?? 0) - (y?.counter ?? 0)
}

export type ZabMessage =
  /** Somebody wants to lead this epoch. */
  | { readonly type: 'newEpoch'; readonly epoch: number }
  /** The promise to follow nobody of an earlier epoch. */
  | { readonly type: 'ackEpoch'; readonly epoch: number; readonly report: Report }
  /** The history with which the epoch begins, and what was proposed in it so far. */
  | { readonly type: 'newLeader'; readonly epoch: number; readonly history: readonly Transaction[] }
  | { readonly type: 'propose'; readonly epoch: number; readonly next: Transaction }
  /** The sender has so many transactions of this leader on its disk. */
  | { readonly type: 'ack'; readonly epoch: number; readonly length: number }
  | { readonly type: 'commit'; readonly epoch: number; readonly length: number }
  | { readonly type: 'ping'; readonly epoch: number; readonly length: number; readonly committed: number }
  /** A follower that has missed something asks for the history. */
  | { readonly type: 'sync'; readonly epoch: number }
  | { readonly type: 'refused'; readonly epoch: number }

type Received<Type> = { readonly from: string; readonly body: Extract<ZabMessage, { type: Type }> }

interface Waiting {
  readonly from: string
  readonly op: OperationId | null
  /** The place of the command in the history, from 1. */
  readonly index: number
}

export type ZabConfig = { electionMs: Millis; pingMs: Millis; epochs: number }

export interface ZabState {
  role: 'follower' | 'candidate' | 'leader'
  /** The server whose history it has taken over, as long as it follows it. */
  leader: string | null
  /** On disk: the epoch that it has promised to follow. */
  promised: number
  /** On disk: the epoch of the last leader whose history it has taken over. */
  current: number
  /** On disk. */
  history: readonly Transaction[]
  /** How many transactions it has delivered since it started. */
  delivered: number
  /** The highest epoch that it has heard of. */
  highest: number
  /** While it is a candidate. */
  reports: Map<string, Report>
  /** At a leader: how many transactions each server has on its disk, by its acks of this epoch. */
  acked: Map<string, number>
  /** At a leader: who has answered since the last count. */
  heard: readonly string[]
  clients: readonly Waiting[]
}

/** Delivers a transaction to the service, and returns the answer for its client. */
type Deliver<State> = (state: State, ctx: Context<ZabConfig>, index: number, transaction: Transaction) => Body

const OVER = { type: 'error', code: 13, text: 'no longer leads: the command may still be applied' }

/** Makes the handlers and timers of Zab, and `submit`, which the service calls with a command. */
export function zabBroadcast<State extends ZabState>(rule: ZabRules, deliver: Deliver<State>) {
  const isQuorum = (ctx: Context<ZabConfig>, count: number) => count >= rule.quorum(ctx.peers.length + 1)

  function waitForLeader(ctx: Context<ZabConfig>): void {
    const electionMs = Number(ctx.config.electionMs)
    ctx.arm('election', [electionMs, 2 * electionMs])
  }

  /** Gives up the office, or the wish for it. What clients have asked may still be applied. */
  function follow(state: State, ctx: Context<ZabConfig>): void {
    if (state.role === 'leader') {
      ctx.disarm('ping')
      ctx.disarm('count')
      for (const client of state.clients) ctx.reply(client, OVER)
    }
    state.role = 'follower'
    state.leader = null
    state.reports = new Map()
    state.acked = new Map()
    state.heard = []
    state.clients = []
    waitForLeader(ctx)
  }

  function promise(state: State, ctx: Context<ZabConfig>, epoch: number): Report {
    const { promised, current, history } = state
    state.promised = epoch
    state.highest = Math.max(state.highest, epoch)
    ctx.disk.write('promised', epoch)
    ctx.disk.sync()
    return { promised, current, history }
  }

  /** Asks everybody to follow it in a new epoch. */
  function stand(state: State, ctx: Context<ZabConfig>) {
    const epoch = Math.max(state.highest, state.promised) + 1
    if (epoch > ctx.config.epochs) return ctx.refuse()
    follow(state, ctx)
    state.role = 'candidate'
    state.reports = new Map([[ctx.self, promise(state, ctx, epoch)]])
    ctx.broadcast({ type: 'newEpoch', epoch })
    lead(state, ctx)
  }

  /** With a quorum of promises it leads: it takes over the newest history that it was told, and sends it to all. */
  function lead(state: State, ctx: Context<ZabConfig>): void {
    if (!isQuorum(ctx, state.reports.size)) return
    const best = [...state.reports.values()].reduce((a, b) => (rule.isNewer(b, a) ? b : a))
    state.role = 'leader'
    state.leader = ctx.self
    state.reports = new Map()
    state.heard = []
    ctx.disarm('election')
    const [epoch, command] = [state.promised, rule.opensWith()]
    const opened = command === null ? [] : [{ epoch, counter: 0, command }]
    replaceHistory(state, ctx, [...best.history, ...opened], epoch)
    ctx.output({ type: 'elected', epoch, commands: state.history.map(({ command }) => command) })
    state.acked = new Map([[ctx.self, state.history.length]])
    for (const name of ctx.peers) sendHistory(state, ctx, name)
    if (rule.deliversAtOnce()) deliverUpTo(state, ctx, state.history.length)
    commit(state, ctx)
    ctx.arm('ping', Number(ctx.config.pingMs))
    ctx.arm('count', Number(ctx.config.electionMs))
  }

  function sendHistory({ promised: epoch, history }: State, ctx: Context<ZabConfig>, to: string): void {
    ctx.send(to, { type: 'newLeader', epoch, history })
  }

  function replaceHistory(
    state: State,
    ctx: Context<ZabConfig>,
    history: readonly Transaction[],
    epoch: number,
  ): void {
    const differs = history.findIndex((one, i) => !isSame(one, state.history[i]))
    const same = differs < 0 ? history.length : differs
    rule.save(
      ctx.disk,
      () => {
        if (same < state.history.length) ctx.disk.truncate('history', same)
        for (const one of history.slice(same)) ctx.disk.append('history', one)
      },
      () => ctx.disk.write('current', epoch),
    )
    state.history = history
    state.current = epoch
    state.delivered = Math.min(state.delivered, same)
  }

  function log(state: State, ctx: Context<ZabConfig>, next: Transaction): void {
    ctx.disk.append('history', next)
    rule.forceLog(ctx.disk)
    state.history = [...state.history, next]
  }

  /** Commits what a quorum has on its disk. */
  function commit(state: State, ctx: Context<ZabConfig>): void {
    const lengths = [...state.acked.values()].sort((a, b) => b - a)
    const length = lengths[rule.quorum(ctx.peers.length + 1) - 1] ?? 0
    if (length <= state.delivered) return
    deliverUpTo(state, ctx, length)
    ctx.broadcast({ type: 'commit', epoch: state.promised, length })
  }

  function deliverUpTo(state: State, ctx: Context<ZabConfig>, length: number): void {
    while (state.delivered < Math.min(length, state.history.length)) {
      const index = ++state.delivered
      const answer = deliver(state, ctx, index, state.history[index - 1]!)
      for (const client of state.clients) if (client.index === index) ctx.reply(client, answer)
      state.clients = state.clients.filter((client) => client.index !== index)
    }
  }

  /** False if this message is of an epoch that is over, or if the sender's history was not taken over yet. */
  function isFollowing(state: State, ctx: Context<ZabConfig>, from: string, epoch: number): boolean {
    if (epoch < state.promised) ctx.send(from, { type: 'refused', epoch: state.promised })
    else if (epoch !== state.current) ctx.send(from, { type: 'sync', epoch })
    else waitForLeader(ctx)
    return epoch === state.promised && epoch === state.current
  }

  const isLeading = ({ role, promised }: State, epoch: number) => role === 'leader' && promised === epoch

  return {
    start: (ctx: Context<ZabConfig>): ZabState => {
      waitForLeader(ctx)
      const promised = ctx.disk.read<number>('promised') ?? 0
      if (ctx.disk.torn('history')) ctx.disk.truncate('history', ctx.disk.records('history').length - 1)
      return {
        role: 'follower',
        leader: null,
        promised,
        current: ctx.disk.read<number>('current') ?? 0,
        history: [...ctx.disk.records<Transaction>('history')],
        delivered: 0,
        highest: promised,
        reports: new Map(),
        acked: new Map(),
        heard: [],
        clients: [],
      }
    },

    /** Proposes a command. A server that does not lead answers with an error: the command will never be applied. */
    submit(
      state: State,
      ctx: Context<ZabConfig>,
      client: { from: string; op: OperationId | null },
      command: Json,
    ): void {
      if (state.role !== 'leader')
        return ctx.reply(client, { type: 'error', code: 11, text: 'this server does not lead' })
      const { from, op } = client
      if (!rule.isNew(state.history, command)) {
        const index = state.history.findIndex((one) => sameCanonical(one.command, command)) + 1
        state.clients = [...state.clients, { from, op, index }]
        // Delivered already: its client only lacks the answer.
        if (index <= state.delivered) {
          state.clients = state.clients.filter((one) => one.index !== index)
          ctx.reply(client, { type: 'submit_ok', index })
        }
        return
      }
      const last = state.history.at(-1)
      const epoch = state.promised
      const next = { epoch, counter: last?.epoch === epoch ? last.counter + 1 : 1, command }
      log(state, ctx, next)
      state.clients = [...state.clients, { from, op, index: state.history.length }]
      state.acked.set(ctx.self, state.history.length)
      ctx.broadcast({ type: 'propose', epoch, next })
      commit(state, ctx)
    },

    on: {
      newEpoch(state: State, { from, body: { epoch } }: Received<'newEpoch'>, ctx: Context<ZabConfig>) {
        if (!rule.mayPromise(epoch, state.promised))
          return ctx.send(from, { type: 'refused', epoch: state.promised })
        follow(state, ctx)
        ctx.send(from, { type: 'ackEpoch', epoch, report: promise(state, ctx, epoch) })
      },
      ackEpoch(
        state: State,
        { from, body: { epoch, report } }: Received<'ackEpoch'>,
        ctx: Context<ZabConfig>,
      ) {
        if (state.role !== 'candidate' || epoch !== state.promised) return ctx.refuse()
        state.reports.set(from, report)
        lead(state, ctx)
      },
      newLeader(
        state: State,
        { from, body: { epoch, history } }: Received<'newLeader'>,
        ctx: Context<ZabConfig>,
      ) {
        if (epoch < state.promised) return ctx.send(from, { type: 'refused', epoch: state.promised })
        if (epoch > state.promised) promise(state, ctx, epoch)
        follow(state, ctx)
        replaceHistory(state, ctx, rule.takeOver(state.history, history), epoch)
        state.leader = from
        ctx.send(from, { type: 'ack', epoch, length: state.history.length })
      },
      propose(state: State, { from, body: { epoch, next } }: Received<'propose'>, ctx: Context<ZabConfig>) {
        if (!isFollowing(state, ctx, from, epoch)) return
        if (!rule.follows(state.history.at(-1), next)) return ctx.send(from, { type: 'sync', epoch })
        log(state, ctx, next)
        if (!rule.waitsForCommit()) deliverUpTo(state, ctx, state.history.length)
        ctx.send(from, { type: 'ack', epoch, length: state.history.length })
      },
      ack(state: State, { from, body: { epoch, length } }: Received<'ack'>, ctx: Context<ZabConfig>) {
        if (!isLeading(state, epoch)) return ctx.refuse()
        state.acked.set(from, length)
        state.heard = [...new Set([...state.heard, from])].sort()
        commit(state, ctx)
      },
      commit(state: State, { from, body: { epoch, length } }: Received<'commit'>, ctx: Context<ZabConfig>) {
        if (isFollowing(state, ctx, from, epoch)) deliverUpTo(state, ctx, length)
      },
      ping(
        state: State,
        { from, body: { epoch, length, committed } }: Received<'ping'>,
        ctx: Context<ZabConfig>,
      ) {
        if (!isFollowing(state, ctx, from, epoch)) return
        if (length !== state.history.length) return ctx.send(from, { type: 'sync', epoch })
        deliverUpTo(state, ctx, committed)
        ctx.send(from, { type: 'ack', epoch, length })
      },
      sync(state: State, { from, body: { epoch } }: Received<'sync'>, ctx: Context<ZabConfig>) {
        if (!isLeading(state, epoch)) return ctx.refuse()
        sendHistory(state, ctx, from)
      },
      refused(state: State, { body: { epoch } }: Received<'refused'>, ctx: Context<ZabConfig>) {
        if (epoch <= state.highest) return ctx.refuse()
        state.highest = epoch
        if (state.role !== 'follower') follow(state, ctx)
      },
    },

    timers: {
      /** The server has heard no leader for a while. */
      election: stand,
      ping(state: State, ctx: Context<ZabConfig>) {
        const { promised: epoch, history, delivered: committed } = state
        ctx.broadcast({ type: 'ping', epoch, length: history.length, committed })
        ctx.arm('ping', Number(ctx.config.pingMs))
      },
      /** A leader that hears no quorum stops: somebody else may lead by now. */
      count(state: State, ctx: Context<ZabConfig>) {
        if (!isQuorum(ctx, state.heard.length + 1)) return follow(state, ctx)
        state.heard = []
        ctx.arm('count', Number(ctx.config.electionMs))
      },
    },
  }
}

function isSame(a: Transaction, b: Transaction | undefined): boolean {
  return (
    b !== undefined && a.epoch === b.epoch && a.counter === b.counter && sameCanonical(a.command, b.command)
  )
}
