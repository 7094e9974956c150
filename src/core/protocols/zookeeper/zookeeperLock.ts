/**
 * The lock recipe from ZooKeeper, in which each worker creates a sequential znode. The worker whose znode has
 * the lowest number holds the lock.
 */

import type { Json } from '../../base/canonical.ts'
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { fencedStorage, type StorageRules, storageRules } from '../locks/fencedStorage.ts'
import { fencedMonotonic } from '../locks/leaseProperties.ts'
import { doneLabel, workersProgress } from '../locks/lockProperties.ts'
import { labelBy } from '../shared/labels.ts'
import type { Millis } from '../shared/millis.ts'
import {
  type EphemeralNodeRules,
  ephemeralNodeRules,
  ephemeralNodes,
  type FromService,
} from './ephemeralNodes.ts'
import { zookeeperLockPictures } from './znodePicture.ts'
import { lockRecipeLabel } from './zookeeperLabels.ts'
import { oneHolder, oneLiveHolder, workStored } from './zookeeperLockProperties.ts'

type ZooKeeperLockRules = EphemeralNodeRules &
  StorageRules & {
    /**
     * Returns the znode that a waiting worker watches. `before` lists the numbers of the znodes ahead of the
     * worker's own, in ascending order.
     */
    watched(before: readonly number[]): number
  }

const rules: ZooKeeperLockRules = {
  ...ephemeralNodeRules,
  ...storageRules,
  watched: (before) => before.at(-1)!,
}

type ToWorker = FromService | { readonly type: 'written' | 'refused'; readonly token: number }

type WorkerConfig = {
  service: Json
  store: Json
  times: number
  workMs: Millis
  pingMs: Millis
  retryMs: Millis
}

interface Worker {
  /** The boot count. Together with `session` and `round`, it forms IDs that are never reused. */
  life: number
  /** The number of sessions since the last boot. */
  session: number
  /** The number of lock attempts in the current session. */
  round: number
  /** The number of this worker's znode, or null until it has been created. */
  number: number | null
  /** The number of the znode being watched. */
  waitsFor: number | null
  holds: boolean
  /**
   * Whether the worker is waiting for its znode to be deleted. If the worker started another attempt sooner,
   * it could end up waiting for its own old znode.
   */
  releases: boolean
  left: number
}

const sessionOf = ({ life, session }: Worker, ctx: Context<WorkerConfig>) => `${ctx.self}-${life}.${session}`
const idOf = (state: Worker, ctx: Context<WorkerConfig>) => `${sessionOf(state, ctx)}.${state.round}`

function worker(rule: ZooKeeperLockRules) {
  /** Sends the request for the worker's current phase, and schedules a retry in case there is no reply. */
  function sendNextRequest(state: Worker, ctx: Context<WorkerConfig>): void {
    const { number, waitsFor, holds, releases } = state
    const service = String(ctx.config.service)
    const session = sessionOf(state, ctx)
    if (releases) ctx.send(service, { type: 'remove', session, number: number! })
    else if (holds) ctx.send(String(ctx.config.store), { type: 'write', token: number!, value: ctx.self })
    else if (number === null) ctx.send(service, { type: 'create', session, id: idOf(state, ctx) })
    else if (waitsFor === null) ctx.send(service, { type: 'list', session })
    else ctx.send(service, { type: 'watch', session, number: waitsFor })
    ctx.arm('retry', Number(ctx.config.retryMs))
  }

  /** Starts acquiring the lock by creating an ephemeral sequential znode. */
  function startAttempt(state: Worker, ctx: Context<WorkerConfig>): void {
    Object.assign(state, {
      round: state.round + 1,
      number: null,
      waitsFor: null,
      holds: false,
      releases: false,
    })
    sendNextRequest(state, ctx)
  }

  return defineNode<Worker, ToWorker, WorkerConfig>({
    start(ctx) {
      const life = (ctx.disk.read<number>('lives') ?? 0) + 1
      ctx.disk.write('lives', life)
      ctx.disk.sync()
      const left = ctx.config.times
      // A restart loses the worker's progress, so it starts over.
      if (ctx.boot === 'restart') ctx.output({ type: 'worked', left })
      const state = {
        life,
        session: 1,
        round: 0,
        number: null,
        waitsFor: null,
        holds: false,
        releases: false,
        left,
      }
      startAttempt(state, ctx)
      ctx.arm('ping', Number(ctx.config.pingMs))
      return state
    },
    on: {
      /** Records the znode's sequence number, and lists the znodes in the queue. */
      created(state, { body: { id, number } }, ctx) {
        if (id !== idOf(state, ctx) || state.number !== null) return
        state.number = number
        sendNextRequest(state, ctx)
      },
      nodes(state, { body: { numbers } }, ctx) {
        // A finished worker keeps its last number, which a late list may still contain.
        if (state.left === 0) return
        const { number, waitsFor, holds, releases } = state
        if (number === null || waitsFor !== null || holds || releases || !numbers.includes(number)) return
        // 1. Find the znodes with lower sequence numbers.
        const before = numbers.filter((one) => one < number)
        state.holds = before.length === 0
        // 2. If there are any, watch only the predecessor, which avoids the herd effect.
        if (!state.holds) {
          state.waitsFor = rule.watched(before)
          return sendNextRequest(state, ctx)
        }
        // 3. Otherwise, hold the lock and start working.
        ctx.output({ type: 'holds', number, session: sessionOf(state, ctx) })
        ctx.arm('retry', Number(ctx.config.workMs))
      },
      /** Lists the znodes again, because the deleted one may have been a waiter's, not the holder's. */
      gone(state, { body: { number } }, ctx) {
        if (number !== state.waitsFor) return
        state.waitsFor = null
        sendNextRequest(state, ctx)
      },
      /** Releases the lock by deleting the znode, once the store has accepted the write. */
      written(state, { body: { token } }, ctx) {
        if (!state.holds || token !== state.number) return
        Object.assign(state, { holds: false, releases: true, left: state.left - 1 })
        ctx.output({ type: 'worked', left: state.left, token })
        sendNextRequest(state, ctx)
      },
      /** Starts the next attempt after the release, or stops if no work is left. */
      removed(state, { body: { number } }, ctx) {
        if (!state.releases || number !== state.number) return
        if (state.left > 0) return startAttempt(state, ctx)
        state.releases = false
        ctx.disarm('retry')
        ctx.disarm('ping')
      },
      /** Starts a new session because the store has rejected a stale fencing token. */
      refused: (state, { body: { token } }, ctx) =>
        token === state.number ? loseSession(state, ctx) : undefined,
      expired: (state, { body: { session } }, ctx) =>
        session === sessionOf(state, ctx) ? loseSession(state, ctx) : undefined,
    },
    timers: {
      /** Fires when the worker has finished its work or a request has timed out. */
      retry: sendNextRequest,
      ping(state, ctx) {
        ctx.send(String(ctx.config.service), { type: 'ping', session: sessionOf(state, ctx) })
        ctx.arm('ping', Number(ctx.config.pingMs))
      },
    },
    picture: ({ number, waitsFor, holds, releases, left }) => ({
      status: holds ? 'holding' : releases ? 'releasing' : left === 0 ? 'done' : 'waiting',
      leads: holds,
      waits: !holds && !releases && left > 0,
      values: { token: left === 0 && !releases ? null : number, watches: waitsFor },
    }),
  })

  /** Handles session expiry, which deletes the worker's znodes and so releases its lock. */
  function loseSession(state: Worker, ctx: Context<WorkerConfig>): void {
    if (state.left === 0) {
      ctx.disarm('retry')
      return ctx.disarm('ping')
    }
    if (state.holds) ctx.output({ type: 'worked', left: state.left })
    Object.assign(state, { session: state.session + 1, round: 0 })
    startAttempt(state, ctx)
  }
}

export const zookeeperLock = defineProtocol({
  name: 'zookeeper-lock',
  source: 'Apache ZooKeeper, ZooKeeper Recipes and Solutions, Locks',
  says: 'the ZooKeeper lock recipe: the lowest sequential znode holds the lock, and each waiter watches its predecessor',
  cluster: ['ann', 'bob', 'zk', 'store'],
  rules,
  roles: (rule) => ({ service: ephemeralNodes(rule), store: fencedStorage(rule), worker: worker(rule) }),
  params: {
    times: { default: 1, says: 'how often each worker takes the lock' },
    sessionMs: { default: 100, says: 'the session timeout' },
    workMs: { default: 10, says: 'how long a worker works before it writes' },
    pingMs: { default: 30, says: 'how often a worker sends a ping' },
    retryMs: { default: 60, says: 'how long a worker waits before it retries' },
  },
  assign(names, { times = 1, sessionMs = 100, workMs = 10, pingMs = 30, retryMs = 60 }) {
    const workers = names.slice(0, -2)
    const [service, store] = names.slice(-2)
    if (service === undefined || store === undefined || workers.length === 0)
      throw new RangeError(
        'zookeeper-lock needs at least one worker, a service and a store, such as: ann bob zk store',
      )
    const config = { service, store, times, workMs, pingMs, retryMs }
    return {
      [service]: { role: 'service', peers: workers, config: { sessionMs } },
      [store]: { role: 'store', peers: workers, config: {} },
      ...Object.fromEntries(
        workers.map((name) => [name, { role: 'worker', peers: [service, store], config }]),
      ),
    }
  },
  properties: [fencedMonotonic, oneHolder, workersProgress, oneLiveHolder, workStored],
  // A session survives only if the pings are delayed by less than its timeout.
  tolerates: [
    { faults: BENIGN_FAULTS, limits: { delayMs: 30 }, staysDown: { count: 1, among: ['ann', 'bob'] } },
    {
      faults: BENIGN_FAULTS,
      names: ['ann', 'bob', 'carl', 'zk', 'store'],
      params: { times: 3, workMs: 150 },
      limits: { delayMs: 10 },
      staysDown: { count: 1, among: ['ann', 'bob'] },
    },
    { faults: BENIGN_FAULTS, params: { times: 4, sessionMs: 400, workMs: 1, pingMs: 100, retryMs: 30 } },
  ],
  label: labelBy(
    {
      ended: ({ session }) => `session of ${String(session).replace(/-[\d.]+$/, '')} expired`,
      worked: doneLabel,
    },
    lockRecipeLabel,
  ),
  pictures: zookeeperLockPictures,
})
