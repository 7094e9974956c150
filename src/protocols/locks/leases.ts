/**
 * Leases on one value: a cache with a lease reads its copy without asking the server. A write waits until every holder has
 * approved or its lease has ended (Gray and Cheriton, Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency, SOSP
 * 1989).
 */
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode, type Message } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { linearizableRegister } from '../shared/clients.ts'
import { type HolderConfig, leaseCluster, leaseParams, type ServerConfig } from './leaseCluster.ts'
import { safeLeaseMs } from './leaseDuration.ts'
import {
  neverWaits,
  noOvertaking,
  noStaleReadUnderLease,
  progress,
  readsFromCopy,
  readsLocally,
} from './leaseProperties.ts'

/** A lease that has arrived. `askedMs` and `grantedMs` are by the clock of the holder. */
export interface LeaseGrant {
  readonly askedMs: number
  readonly grantedMs: number
  readonly termMs: number
  readonly drift: number
  /** Its end by the clock of the server; null if the server sends no date. */
  readonly endsMs: number | null
}

/** The rules of the protocol. Each file in `flawed/` replaces one of them at a time. */
interface LeaseRules {
  /** The time, by its own clock, until which a holder may use the lease. */
  until(lease: LeaseGrant): number
  /** True if a grant carries the date of its end, by the clock of the server. */
  isDated(): boolean
  /** True if a holder answers from its copy. Its lease ends at `untilMs`. */
  mayRead(nowMs: number, untilMs: number): boolean
  /**
   * How many waiting reads a grant answers. `waitedThen` were there when the holder asked, `waitNow` are there now. `isLive` is
   * false if the lease is over already.
   */
  answered(isLive: boolean, waitedThen: number, waitNow: number): number
  /** True if a write is carried out now. `leases` is the number of leases that have not ended. */
  mayWrite(leases: number): boolean
  /** True if a lease is granted now. `waiting` is the number of writes that wait. */
  mayGrant(waiting: number): boolean
  /** True if the server remembers who has a lease. */
  notes(): boolean
  /** True if a lease ends by itself at the server. */
  expires(): boolean
  /** The longest time that a write waits, even if a lease has not ended; null: until all leases have ended. */
  patienceMs(): number | null
  /** How long writes must wait after a restart of the server. */
  recoverMs(termMs: number): number
}

const rules: LeaseRules = {
  // Counts from the request and not from the answer, because the term of the server began between the two.
  until: ({ askedMs, termMs, drift, endsMs }) => endsMs ?? askedMs + safeLeaseMs(termMs, drift),
  // Clocks agree on a duration, except for their drift. They may not agree on a date.
  isDated: () => false,
  // Reads the clock at each use, because a timer may be late.
  mayRead: (nowMs, untilMs) => nowMs < untilMs,
  // If the lease is over, a newer value may have been written before the later reads began.
  answered: (isLive, waitedThen, waitNow) => (isLive ? waitNow : waitedThen),
  mayWrite: (leases) => leases === 0,
  // If leases were granted while a write waits, the write could wait for ever.
  mayGrant: (waiting) => waiting === 0,
  notes: () => true,
  expires: () => true,
  patienceMs: () => null,
  // The server has forgotten its leases, but all of them end within one term.
  recoverMs: (termMs) => termMs,
}

interface Copy {
  readonly value: string | null
  readonly version: number
}

type Get = { readonly type: 'get' }
type Fetch = { readonly type: 'fetch'; readonly id: string }

type ToServer =
  | { readonly type: 'put'; readonly value: string }
  | Fetch
  | { readonly type: 'approve'; readonly id: string }

interface ServerState {
  /** The holder of each lease, by the id of the lease. */
  leases: { [id: string]: string }
  /** Writes that wait, oldest first. */
  writes: Message<{ readonly type: 'put'; readonly value: string }>[]
  /** Requests for a lease that wait until the writes are done. */
  fetches: Message<Fetch>[]
  isRecovering: boolean
}

function server(rule: LeaseRules) {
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

  /** Carries out the writes that no longer have to wait, and then grants leases to those who asked. */
  function carryOutWrites(state: ServerState, ctx: Context<ServerConfig>): void {
    while (
      state.writes.length > 0 &&
      !state.isRecovering &&
      rule.mayWrite(Object.keys(state.leases).length)
    ) {
      const write = state.writes[0]!
      state.writes = state.writes.slice(1)
      const version = readStored(ctx).version + 1
      ctx.disk.write('stored', { value: write.body.value, version })
      ctx.disk.sync()
      ctx.output({ type: 'wrote', version })
      ctx.reply(write, { type: 'put_ok' })
    }
    if (state.writes.length > 0) return
    const waiting = state.fetches
    state.fetches = []
    for (const fetch of waiting) grant(state, fetch, ctx)
  }

  function recall(state: ServerState, ctx: Context<ServerConfig>): void {
    for (const id of Object.keys(state.leases).sort()) ctx.send(state.leases[id]!, { type: 'recall', id })
  }

  function end(state: ServerState, id: string, ctx: Context<ServerConfig>): void {
    if (state.leases[id] === undefined) return
    delete state.leases[id]
    carryOutWrites(state, ctx)
  }

  return defineNode<ServerState, ToServer, ServerConfig>({
    start(ctx) {
      if (ctx.boot === 'restart') ctx.output({ type: 'back' })
      const isRecovering = ctx.boot === 'restart' && rule.recoverMs(ctx.config.termMs) > 0
      if (isRecovering) ctx.arm('recovered', rule.recoverMs(ctx.config.termMs))
      return { leases: {}, writes: [], fetches: [], isRecovering }
    },
    on: {
      put(state, message, ctx) {
        state.writes = [...state.writes, message]
        carryOutWrites(state, ctx)
        if (state.writes.length > 0) ctx.output({ type: 'waits' })
        const patienceMs = rule.patienceMs()
        if (patienceMs !== null)
          for (const id of Object.keys(state.leases).sort()) ctx.arm('expiry', patienceMs, id)
        recall(state, ctx)
      },
      fetch(state, message, ctx) {
        if (rule.mayGrant(state.writes.length)) return grant(state, message, ctx)
        state.fetches = [...state.fetches.filter(({ from }) => from !== message.from), message]
      },
      approve(state, { body: { id } }, ctx) {
        ctx.disarm('expiry', id)
        end(state, id, ctx)
      },
    },
    timers: {
      expiry: (state, ctx, id) => end(state, String(id), ctx),
      recovered(state, ctx) {
        state.isRecovering = false
        carryOutWrites(state, ctx)
      },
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
  /** The number of restarts, and of requests since the last one. Together they make ids that are never used twice. */
  life: number
  questions: number
  /** The request that has no answer yet. A grant for any other request is old. */
  asked: { readonly id: string; readonly askedMs: number; readonly reads: number } | null
  lease: (Copy & { readonly id: string; readonly untilMs: number }) | null
  reads: Message<Get>[]
}

function holder(rule: LeaseRules) {
  function ask(state: HolderState, ctx: Context<HolderConfig>): void {
    const id = `${ctx.self} ${state.life}.${++state.questions}`
    state.asked = { id, askedMs: ctx.now(), reads: state.reads.length }
    ctx.send(ctx.config.server, { type: 'fetch', id })
    ctx.arm('retry', ctx.config.retryMs)
  }

  function answer(
    read: Message<Get>,
    { value, version }: Copy,
    isOwnCopy: boolean,
    ctx: Context<HolderConfig>,
  ): void {
    if (isOwnCopy) ctx.output({ type: 'read', version })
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
      get(state, message, ctx) {
        const { lease } = state
        if (lease !== null && rule.mayRead(ctx.now(), lease.untilMs)) return answer(message, lease, true, ctx)
        state.lease = null
        state.reads = [...state.reads, message]
        if (state.asked === null) ask(state, ctx)
      },
      grant(state, { body: { id, value, version, endsMs = null } }, ctx) {
        if (state.asked?.id !== id) return
        ctx.disarm('retry')
        const grantedMs = ctx.now()
        const untilMs = rule.until({
          askedMs: state.asked.askedMs,
          grantedMs,
          termMs: ctx.config.termMs,
          drift: ctx.config.drift,
          endsMs,
        })
        const count = rule.answered(rule.mayRead(grantedMs, untilMs), state.asked.reads, state.reads.length)
        for (const read of state.reads.slice(0, count)) answer(read, { value, version }, false, ctx)
        state.reads = state.reads.slice(count)
        state.asked = null
        state.lease = { id, value, version, untilMs }
        if (state.reads.length > 0) ask(state, ctx)
      },
      recall(state, { from, body: { id } }, ctx) {
        if (state.lease?.id === id) state.lease = null
        // The grant may still be in flight. A new request makes it old.
        if (state.asked?.id === id) ask(state, ctx)
        ctx.send(from, { type: 'approve', id })
      },
    },
    timers: { retry: (state, ctx) => ask(state, ctx) },
  })
}

export const leases = defineProtocol({
  name: 'leases',
  source:
    'Gray & Cheriton, Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency, SOSP 1989',
  tickMs: 20,
  says: 'caches read without asking; the server writes when every cache has approved or its lease has ended',
  cluster: ['server', 'a', 'b'],
  rules,
  roles: (rule) => ({ server: server(rule), holder: holder(rule) }),
  params: {
    ...leaseParams,
    retryMs: { default: 100, says: 'how long a cache waits before it asks again' },
  },
  assign: (names, params) =>
    leaseCluster(names, params, 'leases needs a server and at least one cache, such as: server a b'),
  requests: {
    put: { to: 'server', fields: { value: 'A' }, says: 'writes the value, at the server' },
    get: { to: 'holder', fields: {}, says: 'reads the value, at a cache' },
  },
  properties: [
    noStaleReadUnderLease,
    linearizableRegister,
    progress,
    noOvertaking,
    readsFromCopy,
    readsLocally,
    neverWaits,
  ],
  // A traitor approves the first lease of another holder.
  lies: (_said, { config }) =>
    (config['others'] as readonly string[]).map((other) => ({ type: 'approve', id: `${other} 1.1` })),
  label(body) {
    if (body.type === 'get_ok') return body['value'] === null ? EMPTY_TEXT : String(body['value'])
    if (body.type === 'grant') return body['value'] === null ? 'grant' : `grant ${String(body['value'])}`
    return body.type === 'wrote' || body.type === 'read'
      ? `${body.type} version ${String(body['version'])}`
      : body.type
  },
})
