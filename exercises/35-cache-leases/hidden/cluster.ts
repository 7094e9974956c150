/** The cluster that answers run in: the learner's cache, and our application server and database. */
import { answer, type Body, byHand, type Context, defineNode, defineProtocol, labelBy, type Message, type Model, makeModel, type Protocol, property, type ScriptedRun, valuePart } from 'splitbrain/checks'
import { rules } from './specification.ts'

export const LEASE_MS = 100
export const TTL_MS = 1000
const RETRY_MS = 60
const KEY = 'x'

type Requester = Pick<Message, 'from' | 'op'>

type ToApp =
  | { readonly type: 'read' }
  | { readonly type: 'hit'; readonly id: string; readonly value: string }
  | { readonly type: 'miss'; readonly id: string; readonly token: string }
  | { readonly type: 'row'; readonly id: string; readonly token: string; readonly value: string }
  | { readonly type: 'wait' }

type Reads = { readonly open: Map<string, Requester> }

/** Serves each `read` with the cache-aside pattern, and starts over if that takes too long. */
const app = defineNode<Reads, ToApp>({
  start: () => ({ open: new Map() }),
  on: {
    read(state, { from, op }, ctx) {
      const id = `${from} ${op?.n}`
      state.open.set(id, { from, op })
      sendGet(ctx, id)
    },
    hit: (state, { body: { id, value } }, ctx) => finishRead(state, id, value, ctx),
    miss(state, { body: { id, token } }, ctx) {
      if (state.open.has(id)) ctx.send('db', { type: 'select', id, token })
    },
    row(state, { body: { id, token, value } }, ctx) {
      ctx.send('cache', { type: 'fill', key: KEY, token, value })
      finishRead(state, id, value, ctx)
    },
    wait() {},
  },
  timers: { retry: (_state, ctx, id: string) => sendGet(ctx, id) },
})

function sendGet(ctx: Context, id: string): void {
  ctx.send('cache', { type: 'get', key: KEY, id })
  ctx.arm('retry', RETRY_MS, id)
}

function finishRead({ open }: Reads, id: string, value: string, ctx: Context): void {
  const request = open.get(id)
  if (request === undefined) return
  open.delete(id)
  ctx.disarm('retry', id)
  ctx.reply(request, { type: 'read_ok', value })
}

type ToDatabase =
  | { readonly type: 'update' }
  | { readonly type: 'select'; readonly id: string; readonly token: string }
  | { readonly type: 'invalidated'; readonly id: string }

/** Holds one row with the values v0, v1 and so on. An update returns once the cache has been invalidated. */
const db = defineNode<{ version: number; readonly open: Map<string, Requester> }, ToDatabase>({
  start: () => ({ version: 0, open: new Map() }),
  on: {
    select: ({ version }, { from, body: { id, token } }, ctx) =>
      ctx.send(from, { type: 'row', id, token, value: `v${version}` }),
    update(state, { from, op }, ctx) {
      const id = `v${++state.version}`
      state.open.set(id, { from, op })
      sendInvalidate(ctx, id)
    },
    invalidated({ open }, { body: { id } }, ctx) {
      const request = open.get(id)
      if (request === undefined) return
      open.delete(id)
      ctx.disarm('retry', id)
      ctx.output({ type: 'updated', value: id })
      ctx.reply(request, { type: 'update_ok', value: id })
    },
  },
  timers: { retry: (_state, ctx, id: string) => sendInvalidate(ctx, id) },
})

function sendInvalidate(ctx: Context, id: string): void {
  ctx.send('cache', { type: 'invalidate', key: KEY, id })
  ctx.arm('retry', RETRY_MS, id)
}

const noStaleRead = property<{
  readonly newest: number
  /** The value of `newest` when each client's read started. */
  readonly floors: { readonly [client: string]: number }
  readonly stale: string | null
}>({
  name: 'NoStaleRead',
  says: 'a read that starts after an invalidation was acknowledged never returns an older value',
  first: { newest: 0, floors: {}, stale: null },
  see(fold, seen) {
    if (seen.kind === 'invoke') return { ...fold, floors: { ...fold.floors, [seen.op.client]: fold.newest } }
    if (seen.kind !== 'output' && seen.kind !== 'return') return fold
    const value = String(seen.body['value'])
    const version = Number(value.slice(1))
    if (seen.kind === 'output')
      return seen.node === 'db' ? { ...fold, newest: Math.max(fold.newest, version) } : fold
    const floor = fold.floors[seen.op.client] ?? 0
    if (seen.body.type !== 'read_ok' || version >= floor) return fold
    return { ...fold, stale: `${seen.op.client} read ${value} after the update to v${floor} had finished` }
  },
  judge: { kind: 'always', broken: ({ stale }) => stale },
})

export function protocol(): Protocol {
  const { cache } = answer('cache')
  return defineProtocol({
    name: 'cache-leases',
    says: 'an application server reads a row through the cache while the database updates it',
    cluster: ['app', 'cache', 'db'],
    roles: () => ({ app, cache, db }),
    params: {
      leaseMs: { default: LEASE_MS, says: 'how long a lease lasts' },
      ttlMs: { default: TTL_MS, says: 'how long a value stays cached' },
    },
    assign(names, { leaseMs = LEASE_MS, ttlMs = TTL_MS }) {
      if (!names.includes('cache') || !names.includes('db'))
        throw new RangeError('cache-leases needs nodes named cache and db, such as: app cache db')
      return Object.fromEntries(
        names.map((name) => [
          name,
          {
            role: name === 'cache' || name === 'db' ? name : 'app',
            peers: names.filter((other) => other !== name),
            config: { leaseMs, ttlMs },
          },
        ]),
      )
    },
    requests: {
      read: { to: 'app', fields: {}, says: 'reads the row through the cache' },
      update: { to: 'db', fields: {}, says: 'updates the row and invalidates the cache' },
    },
label: labelBy({
select: ['SELECT'],
row: ({ value }) => ['returns', valuePart(value)],
updated: ({ value }) => `updated to ${value}`,
}, ({ type, value, token }) => [type === 'read_ok' ? 'returns' : type.replace('_', ' '), value !== undefined && valuePart(value), token !== undefined && `${value === undefined ? 'with ' : ''}lease ${token}`]),
    properties: [noStaleRead],
  })
}

export function cluster(delayMs: readonly [number, number] = [1, 1]): Model {
  return makeModel(protocol(), { options: { delayMs } })
}

/** A run in which the check itself sends the cache its messages. */
export function quiet(): ScriptedRun {
  return byHand(cluster())
}

/** Sends a `get`, and fails with `rule` unless the reply has the expected type. `when` describes the moment. */
export function get(run: ScriptedRun, expected: string, when: string, rule: (typeof rules)['hit']): Body {
  const reply = ask(run, 'app', { type: 'get', key: KEY, id: `get ${run.sent.length}` })
  if (reply.type !== expected) run.fail(`${when}, a get got ${reply.type} instead of ${expected}`, rule)
  return reply
}

/** Sends a `get` that must miss, and returns the token. */
export function lease(run: ScriptedRun, when = 'with an empty cache', rule = rules.miss): string {
  const { token } = get(run, 'miss', when, rule)
  return typeof token === 'string' ? token : run.fail('the token of a miss must be a string')
}

export function fill(run: ScriptedRun, token: string, value: string | null): void {
  run.receive('cache', 'app', { type: 'fill', key: KEY, token, value })
}

export function invalidate(run: ScriptedRun, key = KEY): void {
  const { type } = ask(run, 'db', { type: 'invalidate', key, id: `invalidate ${run.sent.length}` })
  if (type !== 'invalidated') run.fail(`an invalidate got ${type} instead of invalidated`, rules.reply)
}

function ask(run: ScriptedRun, sender: string, body: Body): Body {
  const before = run.sent.length
  run.receive('cache', sender, body)
  const replies = run.sent.slice(before).filter(({ from, to }) => from === 'cache' && to === sender)
  if (replies.length !== 1)
    run.fail(`${sender} sent ${body.type} and got ${replies.length} replies instead of one`, rules.reply)
  return replies[0]!.body
}
