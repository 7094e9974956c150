/**
 * A lock service whose leases carry increasing fencing tokens. The storage knows nothing about leases; it
 * simply rejects a write if it has already seen a higher token (Kleppmann, How to do distributed locking,
 * 2016). Chubby calls the token a sequencer (Burrows 2006, section 2.4).
 */

import { type Context, defineNode, type Message } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { labelBy } from '../shared/labels.ts'
import { acknowledgedIsWritten } from './countedOnce.ts'
import { fencedStorage, storageRules } from './fencedStorage.ts'
import { leaseParams } from './leaseCluster.ts'
import { safeLeaseMs } from './leaseDuration.ts'
import { type LockRules, lockRules } from './leaseLock.ts'
import { leaseLockPictures } from './leasePicture.ts'
import { fencedMonotonic, holdersProgress, singleGrant } from './leaseProperties.ts'
import { fencingLabel } from './lockLabels.ts'
import { numberedLock } from './numberedLock.ts'

/** The rules that the faulty variants in `leaseVariants.ts` replace. */
interface FencingTokenRules extends LockRules {
  /**
   * Returns true if the storage accepts a write with this token. `highest` is the highest token seen so far.
   */
  accepts(token: number, highest: number): boolean
  /** Returns true if a worker may send its write. `untilMs` is the time at which its lease expires. */
  mayUse(nowMs: number, untilMs: number): boolean
}

const rules: FencingTokenRules = {
  ...lockRules,
  accepts: storageRules.accepts,
  mayUse: (nowMs, untilMs) => nowMs < untilMs,
}

type Put = { readonly type: 'put'; readonly value: string }
type ToWorker =
  | Put
  | { readonly type: 'grant'; readonly id: string; readonly token: number }
  | { readonly type: 'free' }
  | { readonly type: 'written' | 'refused'; readonly token: number }

type WorkerConfig = {
  readonly lock: string
  readonly storage: string
  readonly termMs: number
  readonly drift: number
  readonly retryMs: number
}

interface WorkerState {
  /** The boot count, which keeps request IDs unique across restarts. */
  life: number
  /** The number of lease requests since boot. */
  questions: number
  /** Queued client writes, oldest first. The write at the head of the queue is in progress. */
  puts: Message<Put>[]
  /** The pending lease request. */
  asked: { readonly id: string; readonly askedMs: number } | null
  /** The lease that authorized the write in progress, or null if the worker has no lease. */
  lease: { readonly id: string; readonly token: number } | null
}

function worker(rule: FencingTokenRules) {
  /** Requests a lease, and notes the time from which its term is measured. */
  function requestLease(state: WorkerState, ctx: Context<WorkerConfig>): void {
    const id = `${ctx.self} ${state.life}.${++state.questions}`
    state.lease = null
    state.asked = { id, askedMs: ctx.now() }
    ctx.send(ctx.config.lock, { type: 'acquire', id })
    ctx.arm('retry', ctx.config.retryMs)
  }

  /** Sends the write with the lease's fencing token. */
  function write({ puts, lease }: WorkerState, ctx: Context<WorkerConfig>): void {
    ctx.send(ctx.config.storage, {
      type: 'write',
      token: lease!.token,
      value: puts[0]!.body.value,
    })
    ctx.arm('retry', ctx.config.retryMs)
  }

  return defineNode<WorkerState, ToWorker, WorkerConfig>({
    start(ctx) {
      const life = (ctx.disk.read<number>('lives') ?? 0) + 1
      ctx.disk.write('lives', life)
      ctx.disk.sync()
      if (ctx.boot === 'restart') ctx.output({ type: 'back' })
      return { life, questions: 0, puts: [], asked: null, lease: null }
    },
    on: {
      /** Queues a client's write, and requests a lease if the worker is idle. */
      put(state, message, ctx) {
        state.puts = [...state.puts, message]
        ctx.output({ type: 'waits' })
        if (state.puts.length === 1) requestLease(state, ctx)
      },
      grant(state, { body: { id, token } }, ctx) {
        // 1. Ignore a grant for an earlier request.
        if (state.asked?.id !== id) return
        const { termMs, drift } = ctx.config
        // 2. Compute the expiry from the time of the request, allowing for clock drift.
        const untilMs = state.asked.askedMs + safeLeaseMs(termMs, drift)
        state.asked = null
        // 3. If the lease has already expired, request another.
        if (!rule.mayUse(ctx.now(), untilMs)) return requestLease(state, ctx)
        // 4. Write with the lease's fencing token.
        state.lease = { id, token }
        write(state, ctx)
      },
      free(state, _message, ctx) {
        if (state.asked !== null) requestLease(state, ctx)
      },
      written(state, { body: { token } }, ctx) {
        // 1. Ignore an acknowledgment for another token.
        if (state.lease?.token !== token) return
        // 2. Reply to the client and release the lease.
        ctx.reply(state.puts[0]!, { type: 'put_ok' })
        ctx.send(ctx.config.lock, { type: 'release', id: state.lease.id })
        ctx.disarm('retry')
        state.lease = null
        // 3. Start the next queued write.
        state.puts = state.puts.slice(1)
        if (state.puts.length > 0) requestLease(state, ctx)
        else ctx.output({ type: 'served' })
      },
      /** Requests a new lease after the storage has rejected a stale token. */
      refused(state, { body: { token } }, ctx) {
        if (state.lease?.token === token) requestLease(state, ctx)
      },
    },
    timers: {
      // Resend the write with the same token even if the lease has expired, because only the storage knows
      // whether the write was applied.
      retry(state, ctx) {
        if (state.lease === null) requestLease(state, ctx)
        else write(state, ctx)
      },
    },
    picture: ({ asked, lease }) => ({
      status: lease !== null ? 'holding' : asked !== null ? 'waiting' : 'idle',
      leads: lease !== null,
      waits: lease === null && asked !== null,
      values: { token: lease?.token ?? null },
    }),
  })
}

export const fencingToken = defineProtocol({
  name: 'fencing-token',
  source:
    'Kleppmann, How to do distributed locking, 2016; Burrows, The Chubby Lock Service, OSDI 2006, section 2.4',
  says: 'a lock whose leases are numbered; the storage refuses a write with a smaller number than one it has seen',
  cluster: ['lock', 'storage', 'a', 'b'],
  rules,
  roles: (rule) => ({
    lock: numberedLock(rule),
    storage: fencedStorage({ ...storageRules, accepts: rule.accepts }),
    worker: worker(rule),
  }),
  params: {
    ...leaseParams,
    retryMs: { default: 100, says: 'how long a worker waits before it asks again' },
  },
  tickMs: 20,
  assign(names, { termMs = 40, maxDrift = 0.1, retryMs = 100 }) {
    const [lock, storage, ...workers] = names
    if (lock === undefined || storage === undefined || workers.length === 0)
      throw new RangeError(
        'fencing-token needs a lock, a storage and at least one worker, such as: lock storage a b',
      )
    safeLeaseMs(Number(termMs), Number(maxDrift))
    const config = { lock, storage, termMs, drift: maxDrift, retryMs }
    return {
      [lock]: { role: 'lock', peers: workers, config: { termMs } },
      [storage]: { role: 'storage', peers: workers, config: {} },
      ...Object.fromEntries(
        workers.map((name) => [name, { role: 'worker', peers: [lock, storage], config }]),
      ),
    }
  },
  requests: {
    put: {
      to: 'worker',
      fields: { value: 'A' },
      says: 'takes the lock, writes the value and gives the lock back',
    },
  },
  // A lease is useful only if a round trip is shorter than its term.
  tolerates: [
    { faults: BENIGN_FAULTS, limits: { delayMs: 10 }, staysDown: { count: 1, among: ['a', 'b'] } },
    {
      faults: BENIGN_FAULTS,
      names: ['lock', 'storage', 'a', 'b', 'c'],
      params: { termMs: 400, maxDrift: 0.01, retryMs: 250 },
    },
  ],
  properties: [fencedMonotonic, singleGrant, holdersProgress, acknowledgedIsWritten],
  label: labelBy(
    {
      granted: ({ number, to }) => `lease ${number} to ${to}`,
      ended: ({ number }) => `lease ${number} ended`,
      wrote: ({ number }) => `wrote under lease ${number}`,
    },
    fencingLabel,
  ),
  pictures: leaseLockPictures,
})
