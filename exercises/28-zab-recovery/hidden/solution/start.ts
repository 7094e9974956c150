/** The reference solution: a new leader collects a majority of promises, adopts the newest history and sends it to all. */
import { type Context, defineNode } from 'splitbrain'
import {
  beginToLead,
  broadcast,
  type Config,
  follow,
  type History,
  isMajority,
  type Message,
  type Report,
  type State,
} from './broadcast.ts'

function promise(state: State, ctx: Context<Config>, epoch: number): void {
  state.promised = epoch
  state.highest = Math.max(state.highest, epoch)
  ctx.disk.write('promised', epoch)
  ctx.disk.sync()
}

/** Returns whether `a` was in sync with a later leader than `b`, or with the same one and has more entries. */
function isNewer(a: Report, b: Report): boolean {
  return a.synced > b.synced || (a.synced === b.synced && a.history.length > b.history.length)
}

/** Returns the length of the common prefix of two histories. */
function commonLength(a: History, b: History): number {
  const differs = a.findIndex((one, i) => one.epoch !== b[i]?.epoch || one.counter !== b[i]?.counter)
  return differs < 0 ? a.length : differs
}

/**
 * Installs the history of this epoch's leader. The common prefix may be committed, so it is never removed.
 * The epoch is written last, so that a crash in between leaves the old one.
 */
function installHistory(state: State, ctx: Context<Config>, history: History, epoch: number): void {
  const common = commonLength(history, state.history)
  ctx.disk.truncate('history', common)
  for (const one of history.slice(common)) ctx.disk.append('history', one)
  ctx.disk.sync()
  ctx.disk.write('synced', epoch)
  ctx.disk.sync()
  state.history = history
  state.synced = epoch
}

/** Starts leading, once a majority has promised. */
function lead(state: State, ctx: Context<Config>): void {
  const newest = [...state.reports.values()].reduce((best, one) => (isNewer(one, best) ? one : best))
  installHistory(state, ctx, newest.history, state.promised)
  beginToLead(state, ctx)
  ctx.broadcast({ type: 'newLeader', epoch: state.promised, history: state.history })
}

export const server = defineNode<State, Message, Config>({
  start(ctx) {
    const promised = ctx.disk.read<number>('promised') ?? 0
    const synced = ctx.disk.read<number>('synced') ?? 0
    return { ...broadcast.start(ctx), promised, synced, highest: promised }
  },

  on: {
    ...broadcast.on,

    newEpoch(state, { from, body: { epoch } }, ctx) {
      if (epoch <= state.promised) return ctx.send(from, { type: 'refused', epoch: state.promised })
      follow(state, ctx)
      promise(state, ctx, epoch)
      ctx.send(from, { type: 'ackEpoch', epoch, synced: state.synced, history: state.history })
    },

    ackEpoch(state, { from, body: { epoch, synced, history } }, ctx) {
      if (state.role !== 'candidate' || epoch !== state.promised) return
      state.reports.set(from, { synced, history })
      if (isMajority(ctx, state.reports.size)) lead(state, ctx)
    },

    newLeader(state, { from, body: { epoch, history } }, ctx) {
      if (epoch < state.promised) return ctx.send(from, { type: 'refused', epoch: state.promised })
      follow(state, ctx)
      if (epoch > state.promised) promise(state, ctx, epoch)
      installHistory(state, ctx, history, epoch)
      ctx.send(from, { type: 'ack', epoch, length: history.length })
    },
  },

  timers: {
    ...broadcast.timers,

    election(state, ctx) {
      follow(state, ctx)
      state.role = 'candidate'
      promise(state, ctx, state.highest + 1)
      state.reports.set(ctx.self, { synced: state.synced, history: state.history })
      ctx.broadcast({ type: 'newEpoch', epoch: state.promised })
    },
  },
})
