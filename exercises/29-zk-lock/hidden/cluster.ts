/** The cluster that answers run in: the service and the store are ours, and the workers are the answer's. */
import { answer, byHand, type Context, defineNode, defineProtocol, labelBy, labels, type Model, makeModel, type Protocol, property, type ScriptedRun } from 'splitbrain/checks'

export const SESSION_MS = 300

type ToService = { readonly session: string } & (
  | { readonly type: 'create'; readonly id: string }
  | { readonly type: 'list' }
  | { readonly type: 'watch'; readonly number: number }
  | { readonly type: 'remove'; readonly number: number }
  | { readonly type: 'ping' }
)

interface Node {
  readonly number: number
  readonly id: string
  readonly session: string
}

interface Service {
  nodes: readonly Node[]
  next: number
  ended: readonly string[]
  watches: readonly { readonly number: number; readonly client: string }[]
}

const firstOf = ({ nodes }: Service) => nodes[0]?.number ?? 0

function remove(state: Service, ctx: Context, isRemoved: (one: Node) => boolean): void {
  const before = firstOf(state)
  const gone = state.nodes.filter(isRemoved).map(({ number }) => number)
  state.nodes = state.nodes.filter((one) => !isRemoved(one))
  for (const { number, client } of state.watches)
    if (gone.includes(number)) ctx.send(client, { type: 'gone', number })
  state.watches = state.watches.filter(({ number }) => !gone.includes(number))
  tellFirst(state, ctx, before)
}

/** Announces who has the lock now. */
function tellFirst(state: Service, ctx: Context, before: number): void {
  const number = firstOf(state)
  if (number !== before && number > 0) ctx.output({ type: 'first', number })
}

/** It never loses anything. Its lists are in no order. */
const service = defineNode<Service, ToService>({
  start: () => ({ nodes: [], next: 1, ended: [], watches: [] }),
  on: {
    create(state, { from, body: { session, id } }, ctx) {
      if (!renew(state, ctx, from, session)) return
      let own = state.nodes.find((one) => one.id === id)
      if (own === undefined) {
        const before = firstOf(state)
        own = { number: state.next++, id, session }
        state.nodes = [...state.nodes, own]
        tellFirst(state, ctx, before)
      }
      ctx.send(from, { type: 'created', id, number: own.number })
    },
    list(state, { from, body: { session } }, ctx) {
      if (!renew(state, ctx, from, session)) return
      const numbers = state.nodes.map(({ number }) => number)
      ctx.send(from, { type: 'nodes', numbers: [...numbers.slice(1), ...numbers.slice(0, 1)].reverse() })
    },
    watch(state, { from, body: { session, number } }, ctx) {
      if (!renew(state, ctx, from, session)) return
      if (!state.nodes.some((one) => one.number === number)) return ctx.send(from, { type: 'gone', number })
      if (!state.watches.some((one) => one.number === number && one.client === from))
        state.watches = [...state.watches, { number, client: from }]
    },
    remove(state, { from, body: { session, number } }, ctx) {
      if (!renew(state, ctx, from, session)) return
      remove(state, ctx, (one) => one.number === number && one.session === session)
      ctx.send(from, { type: 'removed', number })
    },
    ping: (state, { from, body: { session } }, ctx) => void renew(state, ctx, from, session),
  },
  timers: {
    session(state, ctx, ended) {
      state.ended = [...state.ended, String(ended)]
      remove(state, ctx, ({ session }) => session === ended)
    },
  },
})

/** False if the session is over. */
function renew(state: Service, ctx: Context, client: string, session: string): boolean {
  const isOver = state.ended.includes(session)
  if (isOver) ctx.send(client, { type: 'expired', session })
  else ctx.arm('session', Number(ctx.config['sessionMs']), session)
  return !isOver
}

type Store = { highest: number; written: readonly number[] }

/** Refuses a smaller number than one that it has seen. A write that it has seen already is answered again. */
const store = defineNode<Store, { readonly type: 'write'; readonly token: number; readonly value: string }>({
  start: () => ({ highest: 0, written: [] }),
  on: {
    write(state, { from, body: { token, value } }, ctx) {
      if (state.written.includes(token)) return ctx.send(from, { type: 'written', token })
      if (!(token >= state.highest)) return ctx.send(from, { type: 'refused', token })
      Object.assign(state, { highest: token, written: [...state.written, token] })
      ctx.output({ type: 'wrote', number: token, value })
      ctx.send(from, { type: 'written', token })
    },
  },
})

type Turns = { readonly first: readonly number[]; readonly wrong: string | null }

const inTurn = property<Turns>({
  name: 'InTurn',
  says: 'a worker writes only after its number has been the lowest',
  first: { first: [], wrong: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || fold.wrong !== null) return fold
    const number = Number(seen.body['number'])
    if (seen.body.type === 'first') return { ...fold, first: [...fold.first, number] }
    if (seen.body.type !== 'wrote' || fold.first.includes(number)) return fold
    return {
      ...fold,
      wrong: `a worker wrote with token ${number}, although that znode had never been the lowest`,
    }
  },
  judge: { kind: 'always', broken: ({ wrong }) => wrong },
})

type Written = {
  readonly asked: { readonly [request: string]: string }
  readonly written: readonly string[]
  readonly wrong: string | null
}

const written = property<Written>({
  name: 'Written',
  says: 'a client gets put_ok only after the store has written its value',
  first: { asked: {}, written: [], wrong: null },
  see(fold, seen) {
    if (seen.kind === 'output' && seen.body.type === 'wrote')
      return { ...fold, written: [...fold.written, String(seen.body['value'])] }
    if (seen.kind !== 'invoke' && seen.kind !== 'return') return fold
    const name = `${seen.op.client}.${seen.op.n}`
    if (seen.kind === 'invoke')
      return { ...fold, asked: { ...fold.asked, [name]: String(seen.body['value']) } }
    const value = fold.asked[name] ?? ''
    return fold.written.includes(value) || fold.wrong !== null
      ? fold
      : { ...fold, wrong: `${seen.op.client} got put_ok, but ${value} was never written` }
  },
  judge: { kind: 'always', broken: ({ wrong }) => wrong },
})

type Open = { readonly [request: string]: string }

/** Not for a1, which may crash and forget what it was asked. */
const served = property<Open>({
  name: 'Served',
  says: 'every put is eventually answered once the faults stop',
  first: {},
  see(open, seen) {
    if (seen.kind !== 'invoke' && seen.kind !== 'return') return open
    const name = `${seen.op.client}.${seen.op.n}`
    if (seen.kind === 'invoke') return seen.to === 'a1' ? open : { ...open, [name]: seen.to }
    const { [name]: _, ...others } = open
    return others
  },
  judge: {
    kind: 'afterRepair',
    open: (open) =>
      Object.entries(open).map(([name, node]) => ({
        node,
        what: `${node} answers ${name.split('.')[0]}`,
        why: `${name.split('.')[0]} asked ${node} to put a value, but never gets a reply`,
        state: 'owes a reply',
      })),
  },
})

export function protocol(): Protocol {
  const { worker } = answer('worker')
  return defineProtocol({
    name: 'zk-lock',
    says: 'workers that share a lock through sequential znodes',
    cluster: ['a1', 'a2', 'a3', 'zk', 'store'],
    roles: () => ({ service, store, worker }),
    assign(names) {
      const workers = names.slice(0, -2)
      const [zk = 'zk', db = 'store'] = names.slice(-2)
      const config = { service: zk, store: db, sessionMs: SESSION_MS }
      return {
        [zk]: { role: 'service', peers: workers, config },
        [db]: { role: 'store', peers: workers, config: {} },
        ...Object.fromEntries(workers.map((name) => [name, { role: 'worker', peers: [zk, db], config }])),
      }
    },
    requests: { put: { to: 'worker', fields: { value: 'A' }, says: 'writes a value under the lock' } },
    properties: [inTurn, written, served],
label: labelBy({ first: ({ number }) => `lock-${number} has the lock` }, labels.lockRecipe),
  })
}

export interface ClusterOptions {
  readonly workers?: number
  readonly properties?: readonly string[]
  readonly delayMs?: readonly [number, number]
}

export function cluster({
  workers = 3,
  properties = ['InTurn'],
  delayMs = [1, 1],
}: ClusterOptions = {}): Model {
  const whole = protocol()
  return makeModel(whole, {
    names: [...Array.from({ length: workers }, (_, i) => `a${i + 1}`), 'zk', 'store'],
    properties: whole.properties.filter(({ name }) => properties.includes(name)),
    options: { delayMs },
  })
}

export const start = (options: ClusterOptions = {}): ScriptedRun => byHand(cluster(options))

export const put = (run: ScriptedRun, worker: string, value = worker, client = `client of ${value}`): ScriptedRun =>
  run.request(worker, { type: 'put', value }, client)

/** The store's writes, in order. */
export const wrote = (run: ScriptedRun): string =>
  run.outputs
    .filter(({ body }) => body.type === 'wrote')
    .map(({ body }) => String(body['value']))
    .join(' ')

export const isServed = (run: ScriptedRun, value: string): boolean =>
  run.sent.some(({ to, body }) => to === `client of ${value}` && body.type === 'put_ok')

/** How many messages of this type `node` has sent. */
export const count = (run: ScriptedRun, node: string, type: string): number =>
  run.sent.filter(({ from, body }) => from === node && body.type === type).length
