/**
 * An exclusive write lease, whose holder may write and may serve reads from its cache. The server rejects
 * writes that were sent by the holder of an earlier lease. Gray and Cheriton (1989) mention such leases for
 * write-back caches.
 */

import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode, type Message } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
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
import {
  type Acquire,
  type LockRules,
  type LockState,
  leaseLock,
  lockPicture,
  lockRules,
} from './leaseLock.ts'
import { leaseLockPictures } from './leasePicture.ts'
import { fencedMonotonic, holdersProgress, singleGrant } from './leaseProperties.ts'
import type { LeaseGrant } from './leases.ts'

/** The rules that the faulty variants in `leaseVariants.ts` replace. */
interface WriteLeaseRules extends LockRules {
  /** Returns the time at which the holder must stop using the lease, by its own clock. */
  until(lease: LeaseGrant): number
  /** Returns true if a holder may use a lease that expires at `untilMs`. */
  mayUse(nowMs: number, untilMs: number): boolean
  /**
   * Returns true if the server accepts a write. `isCurrent` is true if the write was made under the current
   * lease.
   */
  accepts(isCurrent: boolean): boolean
}

const rules: WriteLeaseRules = {
  ...lockRules,
  until: ({ askedMs, termMs, drift }) => askedMs + safeLeaseMs(termMs, drift),
  mayUse: (nowMs, untilMs) => nowMs < untilMs,
  // The server must check the lease too. The holder checked its clock before sending the write, but the lease
  // may have expired while the message was in flight.
  accepts: (isCurrent) => isCurrent,
}

/**
 * A write request. `number` identifies the lease that authorizes the write, `life` is the holder's boot
 * count, and `n` is the write's sequence number since that boot.
 */
type Write = {
  readonly type: 'write'
  readonly number: number
  readonly life: number
  readonly n: number
  readonly value: string
}

/** The server's durable state: the value and, for deduplication, each holder's last write. */
interface StoredValue {
  readonly value: string | null
  readonly last: { readonly [holder: string]: { readonly life: number; readonly n: number } }
}

function readStored(ctx: Context): StoredValue {
  return ctx.disk.read<StoredValue>('stored') ?? { value: null, last: {} }
}

function server(rule: WriteLeaseRules) {
  const lock = leaseLock(rule, (ctx, to, { id, number }) =>
    ctx.send(to, { type: 'grant', id, number, value: readStored(ctx).value }),
  )
  return defineNode<LockState, Acquire | Write, ServerConfig>({
    start: lock.start,
    on: {
      acquire: lock.acquire,
      write(state, { from, body: { number, life, n, value } }, ctx) {
        const { value: old, last } = readStored(ctx)
        const previous = last[from]
        const written = { type: 'written', number, n, ...(life > 1 && { life }) }
        // 1. If the write was already applied, acknowledge it again. The message was duplicated or the reply
        // was lost.
        if (previous?.life === life && n <= previous.n) return ctx.send(from, { ...written, value: old })
        // 2. Reject a write that was not made under the current lease.
        if (!rule.accepts(state.lease?.number === number))
          return ctx.send(from, { type: 'refused', number, n })
        // 3. Make the write durable, and acknowledge it.
        ctx.disk.write('stored', { value, last: { ...last, [from]: { life, n } } })
        ctx.disk.sync()
        ctx.output({ type: 'wrote', number })
        ctx.send(from, { ...written, value })
      },
    },
    timers: {
      expiry: (state, ctx, id) => lock.end(state, ctx, String(id)),
      recovered: lock.recovered,
    },
    picture(state, disk) {
      const lock = lockPicture(state)
      const value = (disk.keys['stored'] as StoredValue | undefined)?.value ?? EMPTY_TEXT
      return { ...lock, values: { value, ...lock.values } }
    },
  })
}

type Put = { readonly type: 'put'; readonly value: string }
type Get = { readonly type: 'get' }
type ToHolder =
  | Put
  | Get
  | { readonly type: 'grant'; readonly id: string; readonly number: number; readonly value: string | null }
  | { readonly type: 'free' }
  | {
      readonly type: 'written'
      readonly number: number
      /** The holder's boot count, absent until its first restart. */
      readonly life?: number
      readonly n: number
      readonly value: string | null
    }
  | { readonly type: 'refused'; readonly number: number; readonly n: number }

interface HolderState {
  /** The boot count, which keeps request IDs unique across restarts. */
  life: number
  /** The number of lease requests since boot. */
  questions: number
  /** The pending lease request. */
  asked: { readonly id: string; readonly askedMs: number } | null
  lease: { readonly number: number; readonly untilMs: number; readonly value: string | null } | null
  /** Queued client requests, oldest first. */
  waiting: Message<Put | Get>[]
  /** The number of writes since boot. */
  writes: number
  /** The write in flight, if any. Sending one write at a time keeps the writes in order. */
  open: Message<Put> | null
}

function holder(rule: WriteLeaseRules) {
  const mayUse = ({ lease }: HolderState, ctx: Context<HolderConfig>): boolean =>
    lease !== null && rule.mayUse(ctx.now(), lease.untilMs)

  function requestLease(state: HolderState, ctx: Context<HolderConfig>): void {
    const id = `${ctx.self} ${state.life}.${++state.questions}`
    state.lease = null
    state.asked = { id, askedMs: ctx.now() }
    ctx.send(ctx.config.server, { type: 'acquire', id })
    ctx.arm('retry', ctx.config.retryMs)
  }

  /** Sends or resends the pending write. The server detects duplicates by their sequence number. */
  function write(state: HolderState, ctx: Context<HolderConfig>): void {
    const { life, writes: n, lease, open } = state
    ctx.send(ctx.config.server, {
      type: 'write',
      number: lease!.number,
      life,
      n,
      value: open!.body.value,
    })
    ctx.arm('retry', ctx.config.retryMs)
  }

  /** Serves queued requests as long as the lease is valid. If there is no valid lease, requests a new one. */
  function serveWaiting(state: HolderState, ctx: Context<HolderConfig>): void {
    while (state.open === null && state.waiting.length > 0) {
      // 1. Request a lease unless the current one is still valid.
      if (!mayUse(state, ctx)) return state.asked === null ? requestLease(state, ctx) : undefined
      const message = state.waiting[0]!
      state.waiting = state.waiting.slice(1)
      // 2. Serve a read from the cache.
      if (message.body.type === 'get') {
        ctx.reply(message, { type: 'get_ok', value: state.lease!.value })
        if (state.waiting.length === 0) ctx.output({ type: 'served' })
        continue
      }
      // 3. Send a write to the server, one at a time.
      state.open = message as Message<Put>
      state.writes++
      write(state, ctx)
    }
  }

  function serve(state: HolderState, message: Message<Put | Get>, ctx: Context<HolderConfig>): void {
    state.waiting = [...state.waiting, message]
    ctx.output({ type: 'waits' })
    serveWaiting(state, ctx)
  }

  return defineNode<HolderState, ToHolder, HolderConfig>({
    start(ctx) {
      const life = (ctx.disk.read<number>('lives') ?? 0) + 1
      ctx.disk.write('lives', life)
      ctx.disk.sync()
      if (ctx.boot === 'restart') ctx.output({ type: 'back' })
      return { life, questions: 0, asked: null, lease: null, waiting: [], writes: 0, open: null }
    },
    on: {
      put: serve,
      get: serve,
      grant(state, { body: { id, number, value } }, ctx) {
        // 1. Ignore a grant for an earlier request.
        if (state.asked?.id !== id) return
        ctx.disarm('retry')
        const { termMs, drift } = ctx.config
        // 2. Compute the expiry from the time of the request, allowing for clock drift.
        const untilMs = rule.until({
          askedMs: state.asked.askedMs,
          grantedMs: ctx.now(),
          termMs,
          drift,
          endsMs: null,
        })
        state.asked = null
        // 3. Cache the value under the lease.
        state.lease = { number, value, untilMs }
        // 4. Resume the pending write, or serve the queued requests.
        if (state.open === null) return serveWaiting(state, ctx)
        if (mayUse(state, ctx)) write(state, ctx)
        else requestLease(state, ctx)
      },
      // The lease is available again. Send a fresh request, because the holder measures the term from the
      // time of its request.
      free(state, _message, ctx) {
        if (state.asked !== null) requestLease(state, ctx)
      },
      written(state, { body: { number, life = 1, n, value } }, ctx) {
        // 1. Ignore a stale acknowledgment. Sequence numbers start over at each boot, so compare the boot
        // count too.
        if (state.open === null || state.life !== life || state.writes !== n) return
        // 2. Update the cache.
        if (state.lease?.number === number) state.lease = { ...state.lease, value }
        // 3. Stop the retry timer, unless a pending lease request still needs it.
        if (state.asked === null) ctx.disarm('retry')
        // 4. Reply to the client, and serve the next request.
        ctx.reply(state.open, { type: 'put_ok' })
        state.open = null
        if (state.waiting.length === 0) ctx.output({ type: 'served' })
        serveWaiting(state, ctx)
      },
      /** Requests a new lease after the server has rejected a write under an expired one. */
      refused(state, { body: { number, n } }, ctx) {
        if (state.open === null || state.writes !== n || state.lease?.number !== number) return
        requestLease(state, ctx)
      },
    },
    timers: {
      /** Resends the pending write while the lease is valid, and requests a new lease otherwise. */
      retry(state, ctx) {
        if (state.open !== null && mayUse(state, ctx)) write(state, ctx)
        else requestLease(state, ctx)
      },
    },
    picture: ({ lease, asked }) =>
      lease === null
        ? { status: asked === null ? 'no lease' : 'waiting', waits: asked !== null }
        : {
            status: `until ${Math.floor(lease.untilMs)} ms`,
            expiresMs: lease.untilMs,
            values: { value: lease.value ?? EMPTY_TEXT, token: lease.number },
          },
  })
}

export const writeLease = defineProtocol({
  name: 'write-lease',
  source:
    'Gray & Cheriton, Leases, SOSP 1989 (write leases); Burrows, The Chubby Lock Service, OSDI 2006, section 2.4 (sequencers)',
  says: 'only one holder at a time has a lease to read and write; the server refuses writes under an older lease',
  cluster: ['server', 'a', 'b'],
  rules,
  roles: (rule) => ({ server: server(rule), holder: holder(rule) }),
  params: {
    ...leaseParams,
    retryMs: { default: 100, says: 'how long a holder waits before it asks again' },
  },
  tickMs: 20,
  assign: (names, params) =>
    leaseCluster(names, params, 'write-lease needs a server and at least one holder, such as: server a b'),
  requests: {
    put: { to: 'holder', fields: { value: 'A' }, says: 'writes the value under the lease' },
    get: { to: 'holder', fields: {}, says: 'reads the value under the lease' },
  },
  // A lease is useful only if a round trip is shorter than its term.
  tolerates: [
    {
      faults: BENIGN_FAULTS,
      limits: { delayMs: 10 },
      except: { Linearizable: 'a put that the network duplicates is applied twice' },
    },
    {
      faults: BENIGN_FAULTS,
      limits: { delayMs: 10, driftPpm: 100_000, sparesClients: true },
      requests: readsAndWrites(['a', 'b'], ['a', 'b']),
      staysDown: { count: 1, among: ['a', 'b'], probe: { type: 'put', value: 'probe' } },
    },
    {
      faults: BENIGN_FAULTS,
      names: ['server', 'a', 'b', 'c'],
      params: { termMs: 150, maxDrift: 0.01, retryMs: 70 },
      limits: { delayMs: 30, sparesClients: true },
      requests: readsAndWrites(['a', 'b', 'c'], ['a', 'b', 'c']),
    },
  ],
  properties: [fencedMonotonic, linearizableRegister, singleGrant, holdersProgress],
  label: labelBy({
    acquire: ['acquire'],
    grant: ({ number, value }) => ['granted', `lease ${number}`, value !== null && `on ${valuePart(value)}`],
    write: ({ value, number }) => ['write', valuePart(value), `lease ${number}`],
    written: ({ value, number }) => ['write ok', `for ${valuePart(value)}`, `lease ${number}`],
    granted: ({ number, to }) => `lease ${number} to ${to}`,
    ended: ({ number }) => `lease ${number} ended`,
    wrote: ({ number }) => `wrote under lease ${number}`,
  }),
  pictures: leaseLockPictures,
})
