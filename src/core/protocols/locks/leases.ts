/**
 * Read leases on a single value. A cache that holds a lease serves reads without contacting the server. A
 * write waits until each holder has either approved the write or let its lease expire (Gray and Cheriton,
 * Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency, SOSP 1989).
 */

import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode, type Message } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { linearizableRegister } from '../shared/clients.ts'
import { labelBy, valuePart } from '../shared/labels.ts'
import {
  type HolderConfig,
  leaseCluster,
  leaseParams,
  readsAndWrites,
  type ServerConfig,
} from './leaseCluster.ts'
import { safeLeaseMs } from './leaseDuration.ts'
import { leasesPictures } from './leasePicture.ts'
import {
  neverWaits,
  noOvertaking,
  noStaleReadUnderLease,
  progress,
  readsFromCopy,
  readsLocally,
} from './leaseProperties.ts'

/**
 * A granted lease. `askedMs` is when the holder sent its request, and `grantedMs` is when the grant arrived.
 * Both times are read from the holder's clock.
 */
export interface LeaseGrant {
  readonly askedMs: number
  readonly grantedMs: number
  readonly termMs: number
  readonly drift: number
  /** The expiry time on the server's clock, or null if the server doesn't send one. */
  readonly endsMs: number | null
}

/** The rules that the faulty variants in `leaseVariants.ts` replace. */
interface LeaseRules {
  /** Returns the time at which the holder must stop using the lease, by its own clock. */
  until(lease: LeaseGrant): number
  /** Returns true if a grant carries an absolute expiry time from the server's clock. */
  isDated(): boolean
  /**
   * Returns true if a holder may serve a read from its cache. `untilMs` is the time at which its lease
   * expires.
   */
  mayRead(nowMs: number, untilMs: number): boolean
  /**
   * Returns the number of pending reads that a grant may serve. `pendingAtRequest` is the number of reads
   * that were waiting when the holder requested the lease, and `pendingNow` is the number waiting now.
   * `isLive` is false if the lease has already expired.
   */
  answered(isLive: boolean, pendingAtRequest: number, pendingNow: number): number
  /** Returns true if a write may be applied now. `leases` is the number of outstanding leases. */
  mayWrite(leases: number): boolean
  /** Returns true if a lease may be granted now. `waiting` is the number of pending writes. */
  mayGrant(waiting: number): boolean
  /** Returns true if the server records its leaseholders. */
  notes(): boolean
  /** Returns true if the server expires leases at the end of their term. */
  expires(): boolean
  /** Returns the maximum time that a write waits for outstanding leases, or null for no limit. */
  patienceMs(): number | null
  /** Returns how long the server delays writes after a restart. */
  recoverMs(termMs: number): number
}

const rules: LeaseRules = {
  // Measure the term from when the request was sent, not from when the grant arrived, because the server
  // started the term at some point between the two.
  until: ({ askedMs, termMs, drift, endsMs }) => endsMs ?? askedMs + safeLeaseMs(termMs, drift),
  // Clocks agree on durations to within their drift, but they may disagree on absolute times.
  isDated: () => false,
  // Check the clock on every read, because an expiry timer could fire late.
  mayRead: (nowMs, untilMs) => nowMs < untilMs,
  // If the lease has already expired, serve only the reads that began before the lease was requested. A newer
  // value may have been written before the later reads began.
  answered: (isLive, pendingAtRequest, pendingNow) => (isLive ? pendingNow : pendingAtRequest),
  mayWrite: (leases) => leases === 0,
  // Granting leases while a write is waiting could starve the write.
  mayGrant: (waiting) => waiting === 0,
  notes: () => true,
  expires: () => true,
  patienceMs: () => null,
  // A restarted server has forgotten its leases, but they all expire within one term, so it waits that long.
  recoverMs: (termMs) => termMs,
}

interface Copy {
  readonly value: string | null
  readonly version: number
}

type Get = { readonly type: 'get' }
type Fetch = { readonly type: 'fetch'; readonly id: string }

type ToServer =
  { readonly type: 'put'; readonly value: string } | Fetch | { readonly type: 'approve'; readonly id: string }

interface ServerState {
  /** The holder of each outstanding lease, by lease ID. */
  leases: { [id: string]: string }
  /** Pending writes, oldest first. */
  writes: Message<{ readonly type: 'put'; readonly value: string }>[]
  /** Lease requests that are deferred until the pending writes complete. */
  fetches: Message<Fetch>[]
  isRecovering: boolean
}

function server(rule: LeaseRules) {
  /** Records the leaseholder, starts the term, and sends the current value with the lease. */
  function grant(
    state: ServerState,
    { from, body: { id } }: Message<Fetch>,
    ctx: Context<ServerConfig>,
  ): void {
    if (rule.notes()) state.leases[id] = from
    if (rule.expires()) ctx.arm('expiry', ctx.config.termMs, id)
    if (state.writes.length > 0) ctx.output({ type: 'overtaken' })
    const endsMs = rule.isDated() ? { endsMs: ctx.now() + ctx.config.termMs } : {}
    ctx.send(from, { type: 'grant', id, ...readStored(ctx), ...endsMs })
  }

  /**
   * Applies the writes that are no longer blocked. Once no writes are pending, grants the deferred lease
   * requests.
   */
  function applyWrites(state: ServerState, ctx: Context<ServerConfig>): void {
    // 1. Take each pending write in order, provided that no lease is outstanding.
    while (
      state.writes.length > 0 &&
      !state.isRecovering &&
      rule.mayWrite(Object.keys(state.leases).length)
    ) {
      const write = state.writes[0]!
      state.writes = state.writes.slice(1)
      const version = readStored(ctx).version + 1
      // 2. Make the write durable, and acknowledge it.
      ctx.disk.write('stored', { value: write.body.value, version })
      ctx.disk.sync()
      ctx.output({ type: 'wrote', version })
      ctx.reply(write, { type: 'put_ok' })
    }
    // 3. Once no writes are pending, grant the deferred lease requests.
    if (state.writes.length > 0) return
    const waiting = state.fetches
    state.fetches = []
    for (const fetch of waiting) grant(state, fetch, ctx)
  }

  /** Asks every leaseholder to approve the write by giving up its lease. */
  function recall(state: ServerState, ctx: Context<ServerConfig>): void {
    for (const id of Object.keys(state.leases).sort()) ctx.send(state.leases[id]!, { type: 'recall', id })
  }

  /** Removes a lease that has expired or been given up, which may unblock a write. */
  function end(state: ServerState, id: string, ctx: Context<ServerConfig>): void {
    if (state.leases[id] === undefined) return
    delete state.leases[id]
    applyWrites(state, ctx)
  }

  return defineNode<ServerState, ToServer, ServerConfig>({
    /** Delays writes for one term after a restart, because the server has forgotten its leases. */
    start(ctx) {
      if (ctx.boot === 'restart') ctx.output({ type: 'back' })
      const isRecovering = ctx.boot === 'restart' && rule.recoverMs(ctx.config.termMs) > 0
      if (isRecovering) ctx.arm('recovered', rule.recoverMs(ctx.config.termMs))
      return { leases: {}, writes: [], fetches: [], isRecovering }
    },
    on: {
      put(state, message, ctx) {
        // 1. Queue the write.
        state.writes = [...state.writes, message]
        // 2. Apply it at once if no lease is outstanding.
        applyWrites(state, ctx)
        if (state.writes.length > 0) ctx.output({ type: 'waits' })
        const patienceMs = rule.patienceMs()
        if (patienceMs !== null)
          for (const id of Object.keys(state.leases).sort()) ctx.arm('expiry', patienceMs, id)
        // 3. Otherwise, recall the leases. The write waits until each is given up or expires.
        recall(state, ctx)
      },
      /** Grants a lease, or defers the request while a write is waiting. */
      fetch(state, message, ctx) {
        if (rule.mayGrant(state.writes.length)) return grant(state, message, ctx)
        state.fetches = [...state.fetches.filter(({ from }) => from !== message.from), message]
      },
      /** Ends a lease early, because its holder has invalidated its cache. */
      approve(state, { body: { id } }, ctx) {
        ctx.disarm('expiry', id)
        end(state, id, ctx)
      },
    },
    timers: {
      expiry: (state, ctx, id) => end(state, String(id), ctx),
      recovered(state, ctx) {
        state.isRecovering = false
        applyWrites(state, ctx)
      },
    },
    picture({ leases, writes, isRecovering }, disk) {
      const { value = null, version = 0 } = (disk.keys['stored'] ?? {}) as Partial<Copy>
      return {
        status: isRecovering ? 'recovering' : '',
        waits: isRecovering || writes.length > 0,
        values: {
          value: value ?? EMPTY_TEXT,
          version,
          leases: listCell(new Set(Object.values(leases))),
          'blocked writes': listCell(writes.map(({ body }) => body.value)),
        },
      }
    },
  })
}

function readStored(ctx: Context): Copy {
  return ctx.disk.read<Copy>('stored') ?? { value: null, version: 0 }
}

type ToHolder =
  | Get
  | ({ readonly type: 'grant'; readonly id: string; readonly endsMs?: number } & Copy)
  | { readonly type: 'recall'; readonly id: string }

interface HolderState {
  /** The boot count, which keeps request IDs unique across restarts. */
  life: number
  /** The number of lease requests since boot. */
  questions: number
  /** The pending lease request. A grant for any other request is stale. */
  asked: { readonly id: string; readonly askedMs: number; readonly reads: number } | null
  lease: (Copy & { readonly id: string; readonly untilMs: number }) | null
  reads: Message<Get>[]
}

function holder(rule: LeaseRules) {
  function requestLease(state: HolderState, ctx: Context<HolderConfig>): void {
    const id = `${ctx.self} ${state.life}.${++state.questions}`
    state.asked = { id, askedMs: ctx.now(), reads: state.reads.length }
    sendFetch(state, ctx)
  }

  /** Sends or resends the pending request. A retry keeps the ID, so that a slow grant still counts. */
  function sendFetch({ asked }: HolderState, ctx: Context<HolderConfig>): void {
    ctx.send(ctx.config.server, { type: 'fetch', id: asked!.id })
    ctx.arm('retry', ctx.config.retryMs)
  }

  function serveRead(
    read: Message<Get>,
    { value, version }: Copy,
    isCacheHit: boolean,
    ctx: Context<HolderConfig>,
  ): void {
    if (isCacheHit) ctx.output({ type: 'read', version })
    ctx.reply(read, { type: 'get_ok', value })
  }

  return defineNode<HolderState, ToHolder, HolderConfig>({
    start(ctx) {
      const life = (ctx.disk.read<number>('lives') ?? 0) + 1
      ctx.disk.write('lives', life)
      ctx.disk.sync()
      return { life, questions: 0, asked: null, lease: null, reads: [] }
    },
    on: {
      /** Serves the read from the cache while the lease is valid, and requests a new lease otherwise. */
      get(state, message, ctx) {
        const { lease } = state
        if (lease !== null && rule.mayRead(ctx.now(), lease.untilMs))
          return serveRead(message, lease, true, ctx)
        state.lease = null
        state.reads = [...state.reads, message]
        if (state.asked === null) requestLease(state, ctx)
      },
      grant(state, { body: { id, value, version, endsMs = null } }, ctx) {
        // 1. Ignore a grant for an earlier request.
        if (state.asked?.id !== id) return
        ctx.disarm('retry')
        const grantedMs = ctx.now()
        // 2. Compute the expiry from the time of the request, allowing for clock drift.
        const untilMs = rule.until({
          askedMs: state.asked.askedMs,
          grantedMs,
          termMs: ctx.config.termMs,
          drift: ctx.config.drift,
          endsMs,
        })
        // 3. Serve the waiting reads. If the lease has already expired, serve only those that preceded the
        // request.
        const count = rule.answered(rule.mayRead(grantedMs, untilMs), state.asked.reads, state.reads.length)
        for (const read of state.reads.slice(0, count)) serveRead(read, { value, version }, false, ctx)
        state.reads = state.reads.slice(count)
        state.asked = null
        // 4. Cache the value under the lease.
        state.lease = { id, value, version, untilMs }
        // 5. Request another lease for any remaining reads.
        if (state.reads.length > 0) requestLease(state, ctx)
      },
      /** Invalidates the cache and approves the write. */
      recall(state, { from, body: { id } }, ctx) {
        if (state.lease?.id === id) state.lease = null
        // The grant for the recalled lease may still be in flight. Sending a new request ensures that the old
        // grant will be ignored.
        if (state.asked?.id === id) requestLease(state, ctx)
        ctx.send(from, { type: 'approve', id })
      },
    },
    timers: { retry: sendFetch },
    picture: ({ lease, asked }) =>
      lease === null
        ? { status: asked === null ? 'no lease' : 'waiting', waits: asked !== null }
        : {
            status: `until ${Math.floor(lease.untilMs)} ms`,
            expiresMs: lease.untilMs,
            values: { value: lease.value ?? EMPTY_TEXT, version: lease.version },
          },
  })
}

const PERFORMANCE = {
  ReadsLocally: 'a cache misses after a write or when its lease has expired',
  NeverWaits: 'a write waits for the outstanding leases',
}

export const leases = defineProtocol({
  name: 'leases',
  source:
    'Gray & Cheriton, Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency, SOSP 1989',
  tickMs: 20,
  says: 'caches serve reads locally; the server writes once every lease has been given up or has expired',
  cluster: ['server', 'a', 'b'],
  rules,
  roles: (rule) => ({ server: server(rule), holder: holder(rule) }),
  params: {
    ...leaseParams,
    retryMs: { default: 100, says: 'how long a cache waits before it retries' },
  },
  assign: (names, params) =>
    leaseCluster(names, params, 'leases needs a server and at least one cache, such as: server a b'),
  requests: {
    put: { to: 'server', fields: { value: 'A' }, says: 'writes the value, at the server' },
    get: { to: 'holder', fields: {}, says: 'reads the value, at a cache' },
  },
  tolerates: [
    {
      faults: BENIGN_FAULTS,
      except: { ...PERFORMANCE, Linearizable: 'a put that the network duplicates is applied twice' },
    },
    {
      faults: BENIGN_FAULTS,
      limits: { delayMs: 10, driftPpm: 100_000, sparesClients: true },
      requests: readsAndWrites(['a', 'b'], ['server']),
      except: PERFORMANCE,
      staysDown: { count: 1, among: ['a', 'b'], probe: { type: 'put', value: 'probe' } },
    },
    {
      faults: BENIGN_FAULTS,
      names: ['server', 'a', 'b', 'c'],
      params: { termMs: 400, maxDrift: 0.01, retryMs: 30 },
      limits: { sparesClients: true },
      requests: readsAndWrites(['a', 'b', 'c'], ['server']),
      except: PERFORMANCE,
    },
  ],
  properties: [
    noStaleReadUnderLease,
    linearizableRegister,
    progress,
    noOvertaking,
    readsFromCopy,
    readsLocally,
    neverWaits,
  ],
  // A Byzantine holder forges an approval for another holder's first lease.
  lies: (_said, { config }) =>
    ((config['others'] ?? []) as readonly string[]).map((other) => ({ type: 'approve', id: `${other} 1.1` })),
  label: labelBy({
    fetch: ['fetch'],
    recall: ['recall lease'],
    approve: ['approve write'],
    grant: ({ value, version }) => [
      'lease granted',
      value !== null && `on ${valuePart(value)}`,
      value !== null && `version ${version}`,
    ],
    wrote: ({ version }) => `wrote version ${version}`,
    read: ({ version }) => `read version ${version}`,
  }),
  pictures: leasesPictures,
})
