/**
 * The ABD register, which is replicated on every server and needs a majority for each read and write (Attiya,
 * Bar-Noy & Dolev 1995; Lynch & Shvartsman 1997).
 */

import type { Json } from '../../base/canonical.ts'
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { ownValue } from '../../base/ownValue.ts'
import { type Context, defineNode, type OperationId } from '../../node/node.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { allFaultsExcept, BENIGN_FAULTS } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { available, linearizableRegister } from '../shared/clients.ts'
import { loadOf } from '../shared/load.ts'
import { spacedRequests } from '../shared/spacedRequests.ts'
import { abdLabel } from './abdLabels.ts'
import { abdPictures } from './abdPicture.ts'
import { versionCells } from './versionCells.ts'

/** A value's logical timestamp: a counter, with the writing server's name to break ties. */
type Tag = { readonly count: number; readonly server: string }

/** The rules of the protocol. See `abdVariants.ts` for faulty variants. */
interface AbdRules {
  /** Returns the quorum size for both phases, unless `r` or `w` is set. Any two quorums must intersect. */
  quorum(servers: number): number
  /**
   * Whether a read writes its result back to a quorum. Without this, a later read could return an older
   * value.
   */
  writeBack(): boolean
  /** Returns the tag for a new value. Two writers that saw the same tag must produce different new tags. */
  next(seen: Tag, self: string): Tag
  /**
   * Whether a client's write with sequence number `n` is a duplicate. `last` is the sequence number of that
   * client's last executed write.
   */
  isRepeated(n: number, last: number): boolean
  /**
   * Whether a server may acknowledge a duplicate write at once. A crash may have interrupted the original
   * before a quorum stored its value.
   */
  mayAcknowledge(hasRestarted: boolean): boolean
}

const rules: AbdRules = {
  quorum: (servers) => Math.floor(servers / 2) + 1,
  writeBack: () => true,
  next: ({ count }, self) => ({ count: count + 1, server: self }),
  isRepeated: (n, last) => n <= last,
  mayAcknowledge: (hasRestarted) => !hasRestarted,
}

type Value = string | null

type Message =
  | { readonly type: 'put'; readonly value: string }
  | { readonly type: 'get' }
  | { readonly type: 'query'; readonly id: string }
  | { readonly type: 'queried'; readonly id: string; readonly tag: Tag; readonly value: Value }
  | { readonly type: 'record'; readonly id: string; readonly tag: Tag; readonly value: Value }
  | { readonly type: 'recorded'; readonly id: string }

interface TaggedValue {
  readonly tag: Tag
  readonly value: Value
}

/** The request in progress. `write` is the value to write, or null for a read. */
interface Request {
  readonly id: string
  readonly client: string
  readonly op: OperationId | null
  readonly write: Value
  /** Set for a duplicate write that runs as a read, whose write-back completes the original write. */
  readonly isRepeat?: true
}

type Phase =
  | {
      readonly kind: 'query'
      readonly request: Request
      readonly answers: { readonly [server: string]: TaggedValue }
    }
  | {
      readonly kind: 'record'
      readonly request: Request
      readonly result: Value
      readonly acks: readonly string[]
    }

type Config = { durable: boolean; r: number | null; w: number | null }

interface State {
  copy: TaggedValue
  /**
   * The sequence number of each client's last write on this server. It keeps a duplicate from undoing a later
   * write.
   */
  written: { readonly [client: string]: number }
  phase: Phase | null
  /**
   * The number of restarts, absent until the first one. Request IDs include it, so that a response from before
   * a crash can't count toward a quorum after it.
   */
  restarts?: number
  /** The sequence number of each client's last read since the restart. See `isRepeatedRead`. */
  read?: { readonly [client: string]: number }
}

/**
 * Defines a server, which stores one replica. It handles one client request at a time and refuses other
 * requests in the meantime.
 */
function server(rule: AbdRules) {
  const readQuorum = (ctx: Context<Config>) => ctx.config.r ?? rule.quorum(ctx.peers.length + 1)
  const writeQuorum = (ctx: Context<Config>) => ctx.config.w ?? rule.quorum(ctx.peers.length + 1)

  function startQuery(
    state: State,
    ctx: Context<Config>,
    message: { from: string; op: OperationId | null },
    write: Value,
  ) {
    // 1. Handle one client request at a time.
    if (state.phase !== null) return ctx.refuse()
    const { from: client, op } = message
    // 2. Don't execute a duplicate again. After a restart, a duplicate write runs as a read to complete the
    // original.
    const isRepeat = write !== null && op !== null && rule.isRepeated(op.n, state.written[client] ?? 0)
    if (isRepeat && rule.mayAcknowledge(state.restarts !== undefined))
      return ctx.reply(message, { type: 'put_ok' })
    if (write === null && op !== null && isRepeatedRead(state, ctx, op)) return ctx.refuse()
    const id = `${client}.${op?.n ?? 0}${state.restarts === undefined ? '' : `/${state.restarts}`}`
    const request: Request = isRepeat ? { id, client, op, write: null, isRepeat } : { id, client, op, write }
    // 3. Start the query phase: ask every server for its tag and value.
    state.phase = { kind: 'query', request, answers: { [ctx.self]: state.copy } }
    ctx.broadcast({ type: 'query', id: request.id })
    endQuery(state, ctx)
  }

  /**
   * Records a read and returns true if it has already been answered. A second execution could find a newer
   * value and count late acknowledgements of the older one. That is harmless with a quorum of two, which
   * consists of this server and the one that supplied the value.
   */
  function isRepeatedRead(state: State, ctx: Context<Config>, { client, n }: OperationId): boolean {
    if (writeQuorum(ctx) <= 2) return false
    if (n <= (ownValue(state.read ?? {}, client) ?? 0)) return true
    state.read = { ...state.read, [client]: n }
    return false
  }

  /**
   * Ends the query phase once a quorum has responded. A read propagates the newest value, and a write
   * propagates its own value with a higher tag.
   */
  function endQuery(state: State, ctx: Context<Config>): void {
    const { phase } = state
    // 1. Wait for responses from a quorum.
    if (phase?.kind !== 'query' || Object.keys(phase.answers).length < readQuorum(ctx)) return
    // 2. Find the value with the highest tag.
    const newest = Object.values(phase.answers).reduce((a, b) => (isNewer(b.tag, a.tag) ? b : a))
    const { request } = phase
    if (request.write === null && !rule.writeBack()) return reply(state, ctx, request, newest.value)
    // 3. A read writes that value back. A write uses its own value with a higher tag.
    const copy =
      request.write === null ? newest : { tag: rule.next(newest.tag, ctx.self), value: request.write }
    // 4. Store the value durably on this server.
    if (request.write !== null && request.op !== null) {
      state.written = { ...state.written, [request.client]: request.op.n }
      if (isNewer(copy.tag, state.copy.tag)) state.copy = copy
      persist(state, ctx)
    } else storeIfNewer(state, ctx, copy)
    // 5. Start the second phase: propagate the value to a quorum.
    state.phase = { kind: 'record', request, result: copy.value, acks: [ctx.self] }
    ctx.broadcast({ type: 'record', id: request.id, ...copy })
    endRecord(state, ctx)
  }

  /**
   * Ends the second phase once a quorum has stored the value, because every later quorum will then see it.
   */
  function endRecord(state: State, ctx: Context<Config>): void {
    const { phase } = state
    if (phase?.kind === 'record' && phase.acks.length >= writeQuorum(ctx))
      reply(state, ctx, phase.request, phase.result)
  }

  function reply(state: State, ctx: Context<Config>, request: Request, value: Value): void {
    const { client, op, write, isRepeat } = request
    state.phase = null
    ctx.reply(
      { from: client, op },
      write === null && !isRepeat ? { type: 'get_ok', value } : { type: 'put_ok' },
    )
  }

  /** Stores `copy` if it is newer than the local replica. */
  function storeIfNewer(state: State, ctx: Context<Config>, copy: TaggedValue): void {
    if (!isNewer(copy.tag, state.copy.tag)) return
    state.copy = copy
    persist(state, ctx)
  }

  /** Syncs the replica to disk before any message reveals its value. Does nothing unless `durable` is set. */
  function persist(state: State, ctx: Context<Config>): void {
    if (ctx.config.durable !== true) return
    ctx.disk.write('copy', { copy: state.copy, written: state.written })
    ctx.disk.sync()
  }

  return defineNode<State, Message, Config>({
    start: (ctx) => ({
      ...(ctx.disk.read<Pick<State, 'copy' | 'written'>>('copy') ?? {
        copy: { tag: { count: 0, server: '' }, value: null },
        written: {},
      }),
      phase: null,
      ...(ctx.boot === 'restart' && { restarts: countRestart(ctx) }),
    }),
    on: {
      put: (state, message, ctx) => startQuery(state, ctx, message, message.body.value),
      get: (state, message, ctx) => startQuery(state, ctx, message, null),
      query: (state, { from, body: { id } }, ctx) => ctx.send(from, { type: 'queried', id, ...state.copy }),
      /** Counts a response toward the quorum of the query phase. */
      queried(state, { from, body: { id, tag, value } }, ctx) {
        if (state.phase?.kind !== 'query' || state.phase.request.id !== id) return ctx.refuse()
        state.phase = { ...state.phase, answers: { ...state.phase.answers, [from]: { tag, value } } }
        endQuery(state, ctx)
      },
      /** Stores the value if its tag is higher, and acknowledges it either way. */
      record(state, { from, body: { id, tag, value } }, ctx) {
        storeIfNewer(state, ctx, { tag, value })
        ctx.send(from, { type: 'recorded', id })
      },
      /** Counts an acknowledgment toward the quorum of the second phase. */
      recorded(state, { from, body: { id } }, ctx) {
        if (state.phase?.kind !== 'record' || state.phase.request.id !== id) return ctx.refuse()
        if (state.phase.acks.includes(from)) return ctx.refuse()
        state.phase = { ...state.phase, acks: [...state.phase.acks, from].sort() }
        endRecord(state, ctx)
      },
    },
    view: ({ copy, phase }) => ({
      value: copy.value === null ? EMPTY_TEXT : `${copy.value} (${copy.tag.count} ${copy.tag.server})`,
      ...(phase !== null && {
        serves: `${phase.request.write === null && !phase.request.isRepeat ? 'a read' : 'a write'} of ${phase.request.client}`,
        heard: phase.kind === 'query' ? Object.keys(phase.answers) : phase.acks,
      }),
    }),
    picture: ({ copy, phase }) => ({
      status: phase === null ? '' : phase.kind === 'query' ? 'querying' : 'propagating',
      values: {
        ...versionCells(copy.value, copy.tag.count, copy.tag.server),
        replied: phase && listCell(phase.kind === 'query' ? Object.keys(phase.answers) : phase.acks),
      },
    }),
  })
}

function countRestart(ctx: Context<Config>): number {
  const restarts = (ctx.disk.read<number>('restarts') ?? 0) + 1
  ctx.disk.write('restarts', restarts)
  ctx.disk.sync()
  return restarts
}

function isNewer(a: Tag, b: Tag): boolean {
  return a.count > b.count || (a.count === b.count && a.server > b.server)
}

function checkQuorumSize(name: string, size: Json, servers: number): void {
  if (size === null || (typeof size === 'number' && Number.isInteger(size) && size >= 1 && size <= servers))
    return
  throw new RangeError(
    `${name} must be a whole number from 1 to ${servers}, the number of servers; found ${JSON.stringify(size)}`,
  )
}

export const abd = defineProtocol({
  name: 'abd',
  source:
    'Attiya, Bar-Noy & Dolev, Sharing Memory Robustly in Message-Passing Systems, JACM 1995; many writers: Lynch & Shvartsman 1997',
  says: 'a linearizable register in which each operation queries a majority and then updates a majority',
  cluster: ['s1', 's2', 's3'],
  rules,
  roles: (rule) => ({ server: server(rule) }),
  params: {
    durable: { default: true, says: 'whether each server syncs its replica to disk' },
    r: { default: null, says: 'the read quorum R: how many servers answer a query (null: a majority)' },
    w: { default: null, says: 'the write quorum W: how many servers store a value (null: a majority)' },
  },
  assign(names, params) {
    for (const name of ['r', 'w']) checkQuorumSize(name, params[name] ?? null, names.length)
    return assignAlike('server', names, params)
  },
  requests: {
    put: { to: 'server', fields: { value: 'A' }, says: 'writes the value' },
    get: { to: 'server', fields: {}, says: 'reads the value' },
  },
  properties: [linearizableRegister, available],
  tolerates: [
    {
      faults: BENIGN_FAULTS,
      except: { Available: 'a server without a quorum cannot respond, and it does not resend lost messages' },
      staysDown: { count: 1, probe: { type: 'get' } },
    },
    {
      faults: BENIGN_FAULTS,
      names: ['s1', 's2', 's3', 's4', 's5'],
      except: { Available: 'a server without a quorum cannot respond, and it does not resend lost messages' },
      staysDown: { count: 2, probe: { type: 'get' } },
    },
    {
      faults: allFaultsExcept('crash'),
      params: { durable: false },
      except: { Available: 'a server without a quorum cannot respond, and it does not resend lost messages' },
      staysDown: { count: 1, probe: { type: 'get' } },
    },
    {
      faults: ['pause', 'drift', 'delay'],
      requests: spacedRequests(5, [
        ['s1', { type: 'put', value: 'A' }],
        ['s2', { type: 'put', value: 'B' }],
        ['s3', { type: 'get' }],
        ['s1', { type: 'get' }],
      ]),
    },
  ],
  load: loadOf(8, (rng, i) => (rng.chance(0.5) ? { type: 'put', value: `v${i}` } : { type: 'get' })),
  refusals: 'stay',
  label: abdLabel,
  pictures: abdPictures,
})
