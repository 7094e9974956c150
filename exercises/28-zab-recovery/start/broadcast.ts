/** The broadcast phase of Zab, without recovery. You don't need to change this file. */
import { type Context, defineNode, type OperationId } from 'splitbrain'

export type Transaction = { readonly epoch: number; readonly counter: number; readonly command: string }
export type History = readonly Transaction[]

export type Message =
  | { type: 'submit'; command: string }
  | { type: 'newEpoch'; epoch: number }
  | { type: 'ackEpoch'; epoch: number; synced: number; history: History }
  | { type: 'newLeader'; epoch: number; history: History }
  | { type: 'propose'; epoch: number; next: Transaction }
  | { type: 'ack'; epoch: number; length: number }
  | { type: 'commit'; epoch: number; length: number }
  | { type: 'ping'; epoch: number; length: number; committed: number }
  | { type: 'sync'; epoch: number }
  | { type: 'refused'; epoch: number }

/** The fields of ctx.config. */
export type Config = {
  /** The shortest election timeout. The longest is twice as long. */
  electionMs: number
  /** The interval between a leader's pings. */
  pingMs: number
}

export interface Report {
  synced: number
  history: History
}

export interface State {
  role: 'follower' | 'candidate' | 'leader'
  /** The highest epoch that this server has promised (acceptedEpoch in ZooKeeper). */
  promised: number
  /** The epoch of the last history that it has installed (currentEpoch in ZooKeeper). */
  synced: number
  history: History
  /** The number of transactions that it has applied since it started. */
  applied: number
  /** The highest epoch that it has heard of. */
  highest: number
  /** On a candidate, the report of each server that has promised. */
  reports: Map<string, Report>
  /** On a leader, the number of transactions that each server, including itself, has on disk. */
  acked: Map<string, number>
  /** On a leader, the servers that have replied since the last quorum check. */
  heard: Set<string>
  /** On a leader, the client that is waiting for each index of the history. */
  clients: Map<number, { from: string; op: OperationId | null }>
}

/** The functions in this file accept any `Context`, so an answer's own helpers needn't name `Config`. */
const configOf = (ctx: Context) => ctx.config as Config

/** Returns whether `count` servers are a majority. */
export const isMajority = (ctx: Context, count: number) => count > (ctx.peers.length + 1) / 2

/** Restarts the timer `election`. */
export function waitForLeader(ctx: Context): void {
  const { electionMs } = configOf(ctx)
  ctx.arm('election', [electionMs, 2 * electionMs])
}

/** Stops leading or campaigning, and waits for a leader. */
export function follow(state: State, ctx: Context): void {
  for (const client of state.clients.values())
    ctx.reply(client, { type: 'error', code: 13, text: 'no longer leads: it may still be applied' })
  ctx.disarm('ping')
  ctx.disarm('count')
  state.role = 'follower'
  state.reports = new Map()
  state.clients = new Map()
  waitForLeader(ctx)
}

/** Starts leading the epoch `state.promised` with `state.history`. */
export function beginToLead(state: State, ctx: Context): void {
  state.role = 'leader'
  state.reports = new Map()
  state.heard = new Set()
  state.acked = new Map([[ctx.self, state.history.length]])
  ctx.disarm('election')
  ctx.arm('ping', configOf(ctx).pingMs)
  ctx.arm('count', configOf(ctx).electionMs)
  ctx.output({ type: 'elected', epoch: state.promised })
}

function log(state: State, ctx: Context, next: Transaction): void {
  ctx.disk.append('history', next)
  ctx.disk.sync()
  state.history = [...state.history, next]
}

/** Commits the entries that a majority has on disk. Only acks from this epoch count. */
function commit(state: State, ctx: Context): void {
  const lengths = [...state.acked.values()].sort((a, b) => b - a)
  const length = lengths[Math.floor((ctx.peers.length + 1) / 2)] ?? 0
  if (length <= state.applied) return
  apply(state, ctx, length)
  ctx.broadcast({ type: 'commit', epoch: state.promised, length })
}

/** Applies the first `length` entries of the history. */
export function apply(state: State, ctx: Context, length: number): void {
  while (state.applied < Math.min(length, state.history.length)) {
    const index = ++state.applied
    const { epoch, counter, command } = state.history[index - 1]!
    ctx.output({ type: 'apply', index, zxid: `${epoch}.${counter}`, command })
    const client = state.clients.get(index)
    if (client) ctx.reply(client, { type: 'submit_ok', index })
    state.clients.delete(index)
  }
}

/** Returns whether the sender is the current leader and this server is in sync with it. */
function isInSync(state: State, ctx: Context, from: string, epoch: number): boolean {
  if (epoch < state.promised) ctx.send(from, { type: 'refused', epoch: state.promised })
  else if (epoch !== state.synced) ctx.send(from, { type: 'sync', epoch })
  else waitForLeader(ctx)
  return epoch === state.promised && epoch === state.synced
}

export const broadcast = defineNode<State, Message>({
  /** Reads the history from the disk. A crash may have left a torn last record, which was never acknowledged. */
  start(ctx) {
    const records = ctx.disk.records<Transaction>('history')
    const history = ctx.disk.torn('history') ? records.slice(0, -1) : records
    ctx.disk.truncate('history', history.length)
    waitForLeader(ctx)
    return {
      role: 'follower',
      promised: 0,
      synced: 0,
      history,
      applied: 0,
      highest: 0,
      reports: new Map(),
      acked: new Map(),
      heard: new Set(),
      clients: new Map(),
    }
  },

  on: {
    submit(state, { from, op, body: { command } }, ctx) {
      if (state.role !== 'leader')
        return ctx.reply({ from, op }, { type: 'error', code: 11, text: 'this server does not lead' })
      const epoch = state.promised
      const last = state.history.at(-1)
      const next = { epoch, counter: last?.epoch === epoch ? last.counter + 1 : 1, command }
      log(state, ctx, next)
      state.clients.set(state.history.length, { from, op })
      state.acked.set(ctx.self, state.history.length)
      ctx.broadcast({ type: 'propose', epoch, next })
      commit(state, ctx)
    },

    propose(state, { from, body: { epoch, next } }, ctx) {
      if (!isInSync(state, ctx, from, epoch)) return
      const last = state.history.at(-1)
      const isNext = next.counter === (last?.epoch === epoch ? last.counter + 1 : 1)
      if (!isNext) return ctx.send(from, { type: 'sync', epoch })
      log(state, ctx, next)
      ctx.send(from, { type: 'ack', epoch, length: state.history.length })
    },

    ack(state, { from, body: { epoch, length } }, ctx) {
      if (state.role !== 'leader' || epoch !== state.promised) return
      state.acked.set(from, length)
      state.heard.add(from)
      commit(state, ctx)
    },

    commit(state, { from, body: { epoch, length } }, ctx) {
      if (isInSync(state, ctx, from, epoch)) apply(state, ctx, length)
    },

    ping(state, { from, body: { epoch, length, committed } }, ctx) {
      if (!isInSync(state, ctx, from, epoch)) return
      if (length !== state.history.length) return ctx.send(from, { type: 'sync', epoch })
      apply(state, ctx, committed)
      ctx.send(from, { type: 'ack', epoch, length })
    },

    sync(state, { from, body: { epoch } }, ctx) {
      if (state.role !== 'leader' || epoch !== state.promised) return
      ctx.send(from, { type: 'newLeader', epoch, history: state.history })
    },

    refused(state, { body: { epoch } }, ctx) {
      if (epoch <= state.highest) return
      state.highest = epoch
      follow(state, ctx)
    },
  },

  timers: {
    ping(state, ctx) {
      const { promised: epoch, history, applied: committed } = state
      ctx.broadcast({ type: 'ping', epoch, length: history.length, committed })
      ctx.arm('ping', configOf(ctx).pingMs)
    },

    /** The quorum check: a leader steps down unless it has heard from a majority. */
    count(state, ctx) {
      if (!isMajority(ctx, state.heard.size + 1)) return follow(state, ctx)
      state.heard = new Set()
      ctx.arm('count', configOf(ctx).electionMs)
    },
  },
})
