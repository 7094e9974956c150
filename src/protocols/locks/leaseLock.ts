/** leaseLock: a lock that gives out one lease at a time. Each lease has a larger number than the one before. */
import type { Context, Message } from '../../node/node.ts'
import type { ServerConfig } from './leaseCluster.ts'

/** The rules of the lock. */
export interface LockRules {
  /** True if a lease is granted now. `isFree` is false if another holder may still have one. */
  mayGrant(isFree: boolean): boolean
  /** True if a request that cannot be granted yet is stored and granted later. */
  keepsQuestions(): boolean
}

export const lockRules = {
  mayGrant: (isFree: boolean) => isFree,
  // A holder counts the time from its request. If the request has waited for a whole term, its lease would be over at once.
  keepsQuestions: () => false,
}

export type Acquire = { readonly type: 'acquire'; readonly id: string }

/** The current lease, by the clock of the lock. */
interface Lease {
  readonly id: string
  readonly holder: string
  readonly number: number
}

export interface LockState {
  lease: Lease | null
  /** The requests that wait for the end of the lease, oldest first, one for each holder. */
  waiting: Message<Acquire>[]
  /** True for one term after a restart, because a lease that the lock has forgotten may still be in use. */
  isRecovering: boolean
}

/** The handlers of the lock. `sendGrant` sends the lease to its holder, in the message of the protocol. */
export function leaseLock(
  rule: LockRules,
  sendGrant: (ctx: Context, to: string, lease: Lease) => void,
): {
  start(ctx: Context<ServerConfig>): LockState
  acquire(state: LockState, message: Message<Acquire>, ctx: Context<ServerConfig>): void
  /** Ends a lease, because its term is over or its holder gives it back. */
  end(state: LockState, ctx: Context<ServerConfig>, id: string): void
  recovered(state: LockState, ctx: Context<ServerConfig>): void
} {
  function grant(
    state: LockState,
    { from, body: { id } }: Message<Acquire>,
    ctx: Context<ServerConfig>,
  ): void {
    // Forced to disk before the grant, so that no number is used twice, not even after a crash.
    const number = (ctx.disk.read<number>('grants') ?? 0) + 1
    ctx.disk.write('grants', number)
    ctx.disk.sync()
    state.lease = { id, holder: from, number }
    state.waiting = state.waiting.filter((message) => message.from !== from)
    ctx.arm('expiry', ctx.config.termMs, id)
    ctx.output({ type: 'granted', number, to: from })
    sendGrant(ctx, from, state.lease)
  }

  /** Tells the next holder that the lock is free. The holder has to ask again, and another one may be faster. */
  function callNext(state: LockState, ctx: Context<ServerConfig>): void {
    const [next, ...others] = state.waiting
    if (next === undefined || state.lease !== null || state.isRecovering) return
    if (rule.keepsQuestions()) return grant(state, next, ctx)
    state.waiting = others
    ctx.send(next.from, { type: 'free' })
  }

  return {
    start(ctx) {
      const isRecovering = ctx.boot === 'restart'
      if (isRecovering) ctx.arm('recovered', ctx.config.termMs)
      return { lease: null, waiting: [], isRecovering }
    },
    acquire(state, message, ctx) {
      if (rule.mayGrant(state.lease === null && !state.isRecovering)) return grant(state, message, ctx)
      state.waiting = [...state.waiting.filter(({ from }) => from !== message.from), message]
    },
    end(state, ctx, id) {
      if (state.lease?.id !== id) return
      ctx.disarm('expiry', id)
      ctx.output({ type: 'ended', number: state.lease.number })
      state.lease = null
      callNext(state, ctx)
    },
    recovered(state, ctx) {
      state.isRecovering = false
      // Any lease from before the crash has ended by now.
      ctx.output({ type: 'ended', number: ctx.disk.read<number>('grants') ?? 0 })
      callNext(state, ctx)
    },
  }
}
