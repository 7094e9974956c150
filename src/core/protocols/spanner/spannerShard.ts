/** A shard of Spanner, which stores one row. It stands for a whole Paxos group, so it keeps everything in memory. */
import { type Context, defineNode, type Message } from '../../node/node.ts'
import type { SpannerRules } from './spannerRules.ts'
import { type ClockConfig, trueTime } from './trueTime.ts'

/** `value` is for the shard that gets the request. `other` is for the other shard, unless it is empty. */
type Write = { readonly type: 'write'; readonly value: string; readonly other: string }
type Prepare = { readonly type: 'prepare'; readonly value: string }
type Prepared = { readonly type: 'prepared'; readonly at: number }
type Commit = { readonly type: 'commit'; readonly at: number }
type Get = { readonly type: 'get'; readonly id: string; readonly at: number }

export interface Shard {
  /** The highest timestamp that this shard has assigned, applied or been read at. */
  last: number
  /** Oldest first. */
  versions: { readonly value: string; readonly at: number }[]
  /** The transactions that want the row's write lock. The first one holds it. */
  queue: Message<Write | Prepare>[]
  /** The lock holder's prepare or commit timestamp, from when it is chosen until the write is applied. */
  pendingAt: number | null
  /** The reads that wait for the pending transaction. */
  reads: Message<Get>[]
}

type ShardContext = Context<ClockConfig>

export function shard(rule: SpannerRules) {
  function enqueue(state: Shard, message: Message<Write | Prepare>, ctx: ShardContext): void {
    state.queue.push(message)
    if (state.queue.length === 1) lockAcquired(state, ctx)
  }

  function lockAcquired(state: Shard, ctx: ShardContext): void {
    const { from, body } = state.queue[0]!
    if (body.type === 'prepare') {
      state.last = rule.prepareAt(state.last)
      state.pendingAt = state.last
      ctx.send(from, { type: 'prepared', at: state.pendingAt })
    } else if (body.other === '') decide(state, null, ctx)
    else ctx.send(ctx.peers[0]!, { type: 'prepare', value: body.other })
  }

  function decide(state: Shard, preparedAt: number | null, ctx: ShardContext): void {
    const now = trueTime(ctx)
    state.last = rule.commitAt(state.last, preparedAt, now)
    state.pendingAt = state.last
    ctx.output({ type: 'chosen', at: state.pendingAt, ...now })
    commitWait(state, ctx, state.pendingAt)
  }

  /** Runs at the coordinator until the timestamp `at` is certainly in the past. */
  function commitWait(state: Shard, ctx: ShardContext, at: number): void {
    const request = state.queue[0] as Message<Write>
    const remainingMs = rule.commitWaitMs(at, trueTime(ctx))
    if (state.pendingAt !== null && rule.mayApply(remainingMs <= 0)) {
      if (request.body.other !== '') ctx.send(ctx.peers[0]!, { type: 'commit', at })
      apply(state, at, ctx)
    }
    if (remainingMs > 0) return ctx.arm('wait', remainingMs, at)
    ctx.reply(request, { type: 'write_ok', at })
    unlock(state, ctx)
  }

  function apply(state: Shard, at: number, ctx: ShardContext): void {
    state.versions.push({ value: state.queue[0]!.body.value, at })
    state.last = Math.max(state.last, at)
    state.pendingAt = null
    answerReads(state, ctx)
  }

  function unlock(state: Shard, ctx: ShardContext): void {
    state.queue.shift()
    if (state.queue.length > 0) lockAcquired(state, ctx)
  }

  function answerReads(state: Shard, ctx: ShardContext): void {
    const isSafe = ({ body }: Message<Get>): boolean => rule.isSafe(body.at, state.pendingAt)
    for (const { from, body } of state.reads.filter(isSafe)) {
      const value = state.versions.findLast(({ at }) => at <= body.at)?.value ?? null
      ctx.output({ type: 'served', at: body.at, value })
      ctx.send(from, { type: 'got', id: body.id, value })
    }
    state.reads = state.reads.filter((read) => !isSafe(read))
  }

  return defineNode<Shard, Write | Prepare | Prepared | Commit | Get, ClockConfig, { wait: number }>({
    start: () => ({ last: 0, versions: [], queue: [], pendingAt: null, reads: [] }),
    on: {
      write: enqueue,
      prepare: enqueue,
      prepared(state, { body }, ctx) {
        if (state.queue[0]?.body.type === 'write' && state.pendingAt === null) decide(state, body.at, ctx)
      },
      commit(state, { body }, ctx) {
        if (state.queue[0]?.body.type !== 'prepare') return
        apply(state, body.at, ctx)
        unlock(state, ctx)
      },
      get(state, read, ctx) {
        state.last = rule.promise(state.last, read.body.at)
        state.reads.push(read)
        answerReads(state, ctx)
      },
    },
    timers: {
      wait(state, ctx, at) {
        if (state.queue[0]?.body.type === 'write') commitWait(state, ctx, at)
      },
    },
    picture: (state) => ({
      waits: state.reads.length > 0,
      values: {
        versions: listVersions(state) || null,
        pending: pendingText(state),
        last: state.last,
      },
      details: { phase: phaseText(state), versions: listVersions(state) },
    }),
  })
}

export function isPrepared({ queue, pendingAt }: Shard): boolean {
  return pendingAt !== null && queue[0]?.body.type === 'prepare'
}

function listVersions({ versions }: Shard): string {
  return versions.map(({ value, at }) => `${value} at ${at} ms`).join(', ')
}

function phaseText(state: Shard): string {
  if (state.pendingAt === null) return state.queue.length > 0 ? 'locked' : 'unlocked'
  return isPrepared(state) ? `prepared at ${state.pendingAt}` : `commit wait until ${state.pendingAt}`
}

/** A prepared write's timestamp may still rise, unlike that of a write in commit wait. */
export function pendingText(state: Shard): string | null {
  if (state.pendingAt === null) return null
  const { value } = state.queue[0]!.body
  return isPrepared(state)
    ? `${value} at ${state.pendingAt} ms or later`
    : `${value} at ${state.pendingAt} ms`
}
