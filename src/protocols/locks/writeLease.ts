/**
 * A write lease: only one holder at a time may write, and it reads its own copy. The server refuses writes under an older lease
 * (Gray and Cheriton 1989 mention leases for caches that do not write through).
 */
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode, type Message } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { linearizableRegister } from '../shared/clients.ts'
import { type HolderConfig, leaseCluster, leaseParams, type ServerConfig } from './leaseCluster.ts'
import { safeLeaseMs } from './leaseDuration.ts'
import { type Acquire, type LockRules, type LockState, leaseLock, lockRules } from './leaseLock.ts'
import { fencedMonotonic, holdersProgress, singleGrant } from './leaseProperties.ts'
import type { LeaseGrant } from './leases.ts'

/** The rules of the protocol. Each file in `flawed/` replaces one of them at a time. */
interface WriteLeaseRules extends LockRules {
  /** The time, by its own clock, until which a holder may use the lease. */
  until(lease: LeaseGrant): number
  /** True if a holder uses its lease. The lease ends at `untilMs`. */
  mayUse(nowMs: number, untilMs: number): boolean
  /** True if the server accepts a write. `isCurrent` says if the write is under the current lease. */
  accepts(isCurrent: boolean): boolean
}

const rules: WriteLeaseRules = {
  ...lockRules,
  until: ({ askedMs, termMs, drift }) => askedMs + safeLeaseMs(termMs, drift),
  mayUse: (nowMs, untilMs) => nowMs < untilMs,
  // The holder has checked its clock before it sent the write, but the message may have been in flight for a long time.
  accepts: (isCurrent) => isCurrent,
}

/** A write under the lease `number`. `life` counts the restarts of the holder, and `n` its writes since the last one. */
type Write = {
  readonly type: 'write'
  readonly number: number
  readonly life: number
  readonly n: number
  readonly value: string
}

/** The disk of the server: the value, and the last write of each holder, so that no write takes effect twice. */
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
        const mine = last[from]
        // This write has arrived before: the message was copied, or the answer was lost.
        if (mine?.life === life && n <= mine.n)
          return ctx.send(from, { type: 'written', number, n, value: old })
        if (!rule.accepts(state.lease?.number === number))
          return ctx.send(from, { type: 'refused', number, n })
        ctx.disk.write('stored', { value, last: { ...last, [from]: { life, n } } })
        ctx.disk.sync()
        ctx.output({ type: 'wrote', number })
        ctx.send(from, { type: 'written', number, n, value })
      },
    },
    timers: {
      expiry: (state, ctx, id) => lock.end(state, ctx, String(id)),
      recovered: lock.recovered,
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
  | { readonly type: 'written'; readonly number: number; readonly n: number; readonly value: string | null }
  | { readonly type: 'refused'; readonly number: number; readonly n: number }

interface HolderState {
  /** The number of restarts, and of requests since the last one. Together they make ids that are never used twice. */
  life: number
  questions: number
  /** The request that has no answer yet. */
  asked: { readonly id: string; readonly askedMs: number } | null
  lease: { readonly number: number; readonly untilMs: number; readonly value: string | null } | null
  /** The requests of clients that have not begun, oldest first. */
  waiting: Message<Put | Get>[]
  /** The number of writes since the last restart, and the one without an answer. There is only one at a time, to keep them in order. */
  writes: number
  open: Message<Put> | null
}

function holder(rule: WriteLeaseRules) {
  const mayUse = ({ lease }: HolderState, ctx: Context<HolderConfig>): boolean =>
    lease !== null && rule.mayUse(ctx.now(), lease.untilMs)

  function ask(state: HolderState, ctx: Context<HolderConfig>): void {
    const id = `${ctx.self} ${state.life}.${++state.questions}`
    state.lease = null
    state.asked = { id, askedMs: ctx.now() }
    ctx.send(ctx.config.server, { type: 'acquire', id })
    ctx.arm('retry', ctx.config.retryMs)
  }

  /** Sends the open write, perhaps again. The server recognises a copy by its number. */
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

  /** Carries out the waiting requests, as long as the lease lasts. */
  function serveWaiting(state: HolderState, ctx: Context<HolderConfig>): void {
    while (state.open === null && state.waiting.length > 0) {
      if (!mayUse(state, ctx)) return state.asked === null ? ask(state, ctx) : undefined
      const message = state.waiting[0]!
      state.waiting = state.waiting.slice(1)
      if (message.body.type === 'get') {
        ctx.reply(message, { type: 'get_ok', value: state.lease!.value })
        if (state.waiting.length === 0) ctx.output({ type: 'served' })
        continue
      }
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
        if (state.asked?.id !== id) return
        ctx.disarm('retry')
        const { termMs, drift } = ctx.config
        const untilMs = rule.until({
          askedMs: state.asked.askedMs,
          grantedMs: ctx.now(),
          termMs,
          drift,
          endsMs: null,
        })
        state.asked = null
        state.lease = { number, value, untilMs }
        if (state.open === null) return serveWaiting(state, ctx)
        if (mayUse(state, ctx)) write(state, ctx)
        else ask(state, ctx)
      },
      // The old request came too early. The time of the lease counts from a new one.
      free(state, _message, ctx) {
        if (state.asked !== null) ask(state, ctx)
      },
      written(state, { body: { number, n, value } }, ctx) {
        if (state.open === null || state.writes !== n) return
        if (state.lease?.number === number) state.lease = { ...state.lease, value }
        ctx.disarm('retry')
        ctx.reply(state.open, { type: 'put_ok' })
        state.open = null
        if (state.waiting.length === 0) ctx.output({ type: 'served' })
        serveWaiting(state, ctx)
      },
      refused(state, { body: { number, n } }, ctx) {
        if (state.open === null || state.writes !== n || state.lease?.number !== number) return
        ask(state, ctx)
      },
    },
    timers: {
      retry(state, ctx) {
        if (state.open !== null && mayUse(state, ctx)) write(state, ctx)
        else ask(state, ctx)
      },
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
  properties: [fencedMonotonic, linearizableRegister, singleGrant, holdersProgress],
  label(body) {
    if (body.type === 'get_ok') return body['value'] === null ? EMPTY_TEXT : String(body['value'])
    if (body.type === 'write') return `write ${String(body['value'])}`
    if (body.type === 'granted') return `lease ${String(body['number'])} to ${String(body['to'])}`
    if (body.type === 'ended') return `lease ${String(body['number'])} ended`
    return body.type === 'wrote' ? `wrote under lease ${String(body['number'])}` : body.type
  },
})
