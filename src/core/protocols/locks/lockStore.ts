/**
 * Workers that increment a stored number under a lock. The lock expires, so two workers can both believe that
 * they hold it, and the store must fence off the earlier holder (Kleppmann, How to do distributed locking,
 * 2016).
 */

import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { labelBy } from '../shared/labels.ts'
import { countedOnce } from './countedOnce.ts'
import { fencedStorage, type StorageRules, storageRules } from './fencedStorage.ts'
import { type LockRules, lockRules } from './leaseLock.ts'
import { leaseLockPictures } from './leasePicture.ts'
import { fencedMonotonic, singleGrant } from './leaseProperties.ts'
import { fencingLabel } from './lockLabels.ts'
import { doneLabel, noLostUpdate, workersProgress } from './lockProperties.ts'
import { numberedLock } from './numberedLock.ts'

type ToWorker =
  | { readonly type: 'grant'; readonly id: string; readonly token: number }
  | { readonly type: 'value'; readonly token: number; readonly value: number | null }
  | { readonly type: 'written' | 'refused'; readonly token: number }

type WorkerConfig = {
  readonly lock: string
  readonly store: string
  readonly times: number
  readonly retryMs: number
  /** The interval at which a holder renews its lock. Absent if it never does. */
  readonly renewMs?: number
}

interface Worker {
  /** The boot count, which keeps request IDs unique across restarts. */
  life: number
  /** The number of the current lock request since boot. Each update has one, which its retries repeat. */
  asked: number
  /** The fencing token, or null while the worker is waiting for the lock. */
  token: number | null
  /** The incremented value to write, or null until the read completes. */
  value: number | null
  /** The number of updates remaining. */
  left: number
}

const idOf = ({ life, asked }: Worker, ctx: Context<WorkerConfig>) => `${ctx.self} ${life}.${asked}`

/**
 * A worker that acquires the lock for each update and retries on timeout. It never checks whether the lock
 * has expired.
 */
const worker = defineNode<Worker, ToWorker, WorkerConfig>({
  start(ctx) {
    // 1. Count this boot durably, so that request IDs stay unique.
    const life = (ctx.disk.read<number>('lives') ?? 0) + 1
    ctx.disk.write('lives', life)
    ctx.disk.sync()
    const left = ctx.config.times
    const state: Worker = { life, asked: 0, token: null, value: null, left }
    // 2. A restart loses the worker's progress, so it starts over.
    if (ctx.boot === 'restart') ctx.output({ type: 'worked', left })
    // 3. Request the lock.
    acquireLock(state, ctx)
    return state
  },
  on: {
    /** Takes the lock's fencing token and reads the stored number. */
    grant(state, { body: { id, token } }, ctx) {
      if (id !== idOf(state, ctx) || state.token !== null) return
      state.token = token
      scheduleRenewal(ctx)
      sendRequest(state, ctx)
    },
    /** Increments the number and writes it back with the fencing token. */
    value(state, { body: { token, value } }, ctx) {
      if (token !== state.token || state.value !== null) return
      state.value = (value ?? 0) + 1
      sendRequest(state, ctx)
    },
    written(state, { body: { token } }, ctx) {
      if (token !== state.token) return
      // 1. Release the lock.
      ctx.send(ctx.config.lock, { type: 'release', id: idOf(state, ctx) })
      state.left--
      ctx.output({ type: 'worked', left: state.left, added: 1 })
      // 2. Start the next update, if there is one.
      if (state.left > 0) return acquireLock(state, ctx)
      // 3. Otherwise, advance the request ID so that a late duplicate of the last grant doesn't start another
      // update.
      Object.assign(state, { asked: state.asked + 1, token: null, value: null })
      ctx.disarm('retry')
    },
    // Another worker has a newer token, so the value that this worker read may be stale. Start over when the
    // retry timer fires.
    refused(state, { body: { token } }) {
      if (token === state.token) Object.assign(state, { token: null, value: null })
    },
  },
  timers: {
    retry: (state, ctx) => (state.token === null ? sendAcquire(state, ctx) : sendRequest(state, ctx)),
    /** The watchdog, which renews the lock for as long as the worker believes that it holds it. */
    watchdog(state, ctx) {
      if (state.token === null) return
      ctx.send(ctx.config.lock, { type: 'renew', id: idOf(state, ctx) })
      scheduleRenewal(ctx)
    },
  },
  picture: ({ token, value, left }) => ({
    status: token !== null ? 'holding' : left > 0 ? 'waiting' : 'done',
    leads: token !== null,
    waits: token === null && left > 0,
    values: { token, value },
  }),
})

function scheduleRenewal(ctx: Context<WorkerConfig>): void {
  if (ctx.config.renewMs !== undefined) ctx.arm('watchdog', ctx.config.renewMs)
}

function acquireLock(state: Worker, ctx: Context<WorkerConfig>): void {
  Object.assign(state, { asked: state.asked + 1, token: null, value: null })
  sendAcquire(state, ctx)
}

/** A retry keeps the request's ID, or every grant would be stale once a round trip exceeds `retryMs`. */
function sendAcquire(state: Worker, ctx: Context<WorkerConfig>): void {
  ctx.send(ctx.config.lock, { type: 'acquire', id: idOf(state, ctx) })
  ctx.arm('retry', ctx.config.retryMs)
}

/** Sends the next request to the store: first the read, then the write. */
function sendRequest({ token, value }: Worker, ctx: Context<WorkerConfig>): void {
  const { store } = ctx.config
  ctx.send(store, value === null ? { type: 'read', token } : { type: 'write', token, value })
  ctx.arm('retry', ctx.config.retryMs)
}

/** The rules that the faulty variants in `lockVariants.ts` replace. */
interface LockStoreRules extends LockRules, StorageRules {}

const rules: LockStoreRules = { ...lockRules, ...storageRules, keepsQuestions: () => true }

export const lockStore = defineProtocol({
  name: 'lock-store',
  source: 'Kleppmann, How to do distributed locking, 2016',
  says: 'workers increment a counter under a lease, and the store rejects stale fencing tokens',
  cluster: ['ann', 'bob', 'lock', 'store'],
  rules,
  roles: (rule) => ({ lock: numberedLock(rule), store: fencedStorage(rule), worker }),
  params: {
    times: { default: 1, says: 'how many updates each worker makes' },
    termMs: { default: 40, says: 'the TTL of the lock' },
    retryMs: { default: 100, says: 'how long a worker waits before it retries' },
    renewMs: { default: 0, says: 'how often a holder renews its lock, or 0 for never' },
  },
  assign(names, { times = 1, termMs = 40, retryMs = 100, renewMs = 0 }) {
    const workers = names.slice(0, -2)
    const [lock, store] = names.slice(-2)
    if (lock === undefined || store === undefined || workers.length === 0)
      throw new RangeError(
        'lock-store needs at least one worker, a lock and a store, such as: ann bob lock store',
      )
    const config = { lock, store, times, retryMs, ...(Number(renewMs) > 0 && { renewMs }) }
    return {
      [lock]: { role: 'lock', peers: workers, config: { termMs } },
      [store]: { role: 'store', peers: workers, config: {} },
      ...Object.fromEntries(workers.map((name) => [name, { role: 'worker', peers: [lock, store], config }])),
    }
  },
  tolerates: [
    {
      faults: BENIGN_FAULTS,
      params: { times: 10 },
      limits: { delayMs: 10 },
      staysDown: { count: 1, among: ['ann', 'bob'] },
    },
    { faults: BENIGN_FAULTS, params: { times: 2, termMs: 700, retryMs: 50 } },
    {
      faults: BENIGN_FAULTS,
      names: ['ann', 'bob', 'carl', 'lock', 'store'],
      params: { times: 5, termMs: 15, retryMs: 25 },
      limits: { delayMs: 10, driftPpm: 100_000 },
    },
  ],
  properties: [
    noLostUpdate,
    fencedMonotonic,
    workersProgress,
    countedOnce('store'),
    { ...singleGrant, quiet: true },
  ],
  label: labelBy(
    {
      granted: ({ number, to }) => `lock ${number} to ${to}`,
      ended: ({ number }) => `lock ${number} ended`,
      wrote: ({ value }) => `wrote value ${value}`,
      worked: doneLabel,
    },
    fencingLabel,
  ),
  pictures: leaseLockPictures,
})
