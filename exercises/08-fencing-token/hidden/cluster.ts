/** The cluster that answers run in: the learner's lock and store, and our workers. */
import { answer, type Body, byHand, type Context, defineNode, defineProtocol, labelBy, labels, type Model, makeModel, type Protocol, property, type ScriptedRun } from 'splitbrain/checks'
import { rules } from './storeSpecification.ts'

export interface ClusterOptions {
  /** The workers, each with the key that it counts. */
  readonly workers?: { readonly [name: string]: string }
  readonly termMs?: number
  /** How many tickets each worker sells. */
  readonly tickets?: number
  readonly delayMs?: readonly [number, number]
}

type ToWorker =
  | { readonly type: 'grant'; readonly id: string; readonly token: number }
  | { readonly type: 'value'; readonly token: number; readonly value: number }
  | { readonly type: 'written' | 'refused'; readonly token: number }

interface Worker {
  life: number
  turns: number
  token: number | null
  /** What it is going to write; null before it has read. */
  value: number | null
  left: number
  /** The number of times that it has resent the read for its token, if any. */
  rereads?: number
}

const idOf = ({ life, turns }: Worker, ctx: Context) => `${ctx.self} ${life}.${turns}`

/** Sells its tickets, each under a lock. It never looks at a clock. */
const worker = defineNode<Worker, ToWorker>({
  start(ctx) {
    const life = (ctx.disk.read<number>('lives') ?? 0) + 1
    ctx.disk.write('lives', life)
    ctx.disk.sync()
    const left = Number(ctx.config['tickets'])
    const state: Worker = { life, turns: 0, token: null, value: null, left }
    if (ctx.boot === 'restart') ctx.output({ type: 'back', left })
    if (left > 0) begin(state, ctx)
    return state
  },
  on: {
    grant(state, { body: { id, token } }, ctx) {
      if (state.left === 0 || id !== idOf(state, ctx) || state.token !== null) return
      state.token = token
      delete state.rereads
      goOn(state, ctx)
    },
    value(state, { body: { token, value } }, ctx) {
      if (token !== state.token || state.value !== null) return
      state.value = value + 1
      goOn(state, ctx)
    },
    written(state, { body: { token } }, ctx) {
      if (token !== state.token || state.value === null) return
      state.left--
      const key = String(ctx.config['key'])
      ctx.output({ type: 'sold', key, count: state.value, left: state.left, all: ctx.config['all'] ?? 0 })
      ctx.send(String(ctx.config['lock']), { type: 'release', key, id: idOf(state, ctx) })
      if (state.left > 0) return begin(state, ctx)
      Object.assign(state, { token: null, value: null })
      ctx.disarm('retry')
    },
    refused(state, { body: { token } }) {
      if (token !== state.token) return
      // The store may be refusing a resent read, while the write has succeeded. Resending the write settles that.
      if (state.value !== null && state.rereads) state.rereads--
      else Object.assign(state, { turns: state.turns + 1, token: null, value: null })
    },
  },
  timers: {
    retry(state, ctx) {
      if (state.token !== null && state.value === null) state.rereads = (state.rereads ?? 0) + 1
      goOn(state, ctx)
    },
  },
})

function begin(state: Worker, ctx: Context): void {
  Object.assign(state, { turns: state.turns + 1, token: null, value: null })
  goOn(state, ctx)
}

/** Sends what comes next, or the same again. */
function goOn(state: Worker, ctx: Context): void {
  const { token, value } = state
  const [key, store] = [String(ctx.config['key']), String(ctx.config['store'])]
  ctx.arm('retry', Number(ctx.config['retryMs']))
  if (token === null) ctx.send(String(ctx.config['lock']), { type: 'acquire', key, id: idOf(state, ctx) })
  else if (value === null) ctx.send(store, { type: 'read', key, token })
  else ctx.send(store, { type: 'write', key, token, value })
}

/** Each sale counts one more than the one before. So two sales with the same count are one lost ticket. */
const noLostUpdate = property<{
  readonly sold: { readonly [ticket: string]: string }
  readonly lost: string | null
}>({
  name: 'NoLostUpdate',
  says: 'no ticket is lost: each sale increments the count',
  first: { sold: {}, lost: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'sold' || fold.lost !== null) return fold
    const ticket = `${String(seen.body['count'])} of ${String(seen.body['key'])}`
    const before = fold.sold[ticket]
    if (before === undefined) return { ...fold, sold: { ...fold.sold, [ticket]: seen.node } }
    const who = before === seen.node ? `${before} has` : `${before} and ${seen.node} have both`
    return { ...fold, lost: `${who} sold ticket ${ticket}: two tickets were sold, but only one was counted` }
  },
  judge: { kind: 'always', broken: ({ lost }) => lost },
})

/** If no worker crashes, there are as many sales as tickets. So a larger count means that a sale was counted twice. */
const countedOnce = property<{ readonly back: boolean; readonly twice: string | null }>({
  name: 'CountedOnce',
  says: 'each sale is counted once',
  first: { back: false, twice: null },
  see(fold, seen) {
    if (seen.kind !== 'output' || fold.back || fold.twice !== null) return fold
    if (seen.body.type === 'back') return { ...fold, back: true }
    const [count, all] = [Number(seen.body['count']), Number(seen.body['all'])]
    if (seen.body.type !== 'sold' || count <= all) return fold
    const twice = `there are ${all} tickets for ${String(seen.body['key'])}, and the count is ${count}: a sale was counted twice`
    return { ...fold, twice }
  },
  judge: { kind: 'always', broken: ({ twice }) => twice },
})

/** In a search there would be no end: each lock that ends too early is followed by one with a larger number. */
const progress = property<{ readonly [worker: string]: number }>({
  name: 'Progress',
  says: 'every worker eventually sells its tickets once the faults stop',
  byName: true,
  first: {},
  see: (fold, seen) =>
    seen.kind === 'output' && (seen.body.type === 'sold' || seen.body.type === 'back')
      ? { ...fold, [seen.node]: Number(seen.body['left']) }
      : fold,
  judge: {
    kind: 'afterRepair',
    open: (fold, { names, roleOf }) =>
      names
        .filter((name) => roleOf[name] === 'worker' && fold[name] !== 0)
        .map((node) => ({
          node,
          what: `${node} sells its tickets`,
          why: `${node} never sells all of its tickets`,
          state: 'waits',
        })),
  },
})

/** The answer's lock and store, and workers of ours. */
export function protocol(): Protocol {
  const { lock, store } = answer('lock', 'store')
  return defineProtocol({
    name: 'fencing-token',
    says: 'workers count tickets under a lock',
    cluster: ['ann', 'bob', 'lock', 'store'],
    roles: () => ({ lock, store, worker }),
    params: {
      termMs: { default: 1000, says: 'how long a lease lasts unless it is released' },
      tickets: { default: 1, says: 'how many tickets each worker sells' },
      keys: { default: {}, says: 'what each worker counts, by name; all others count "tickets"' },
    },
    assign(names, { termMs = 1000, tickets = 1, keys = {} }) {
      const workers = names.slice(0, -2)
      const [lock = 'lock', store = 'store'] = names.slice(-2)
      const config = { lock, store, tickets, retryMs: 2 * Number(termMs) }
      const keyOf = (name: string) => (keys as { readonly [name: string]: string })[name] ?? 'tickets'
      const sellersOf = (key: string) => workers.filter((name) => keyOf(name) === key).length
      return {
        ...Object.fromEntries(
          workers.map((name) => [
            name,
            {
              role: 'worker',
              peers: [lock, store],
              config: { ...config, key: keyOf(name), all: Number(tickets) * sellersOf(keyOf(name)) },
            },
          ]),
        ),
        [lock]: { role: 'lock', peers: workers, config: { termMs } },
        [store]: { role: 'store', peers: workers, config: {} },
      }
    },
label: labelBy({ sold: ({ count }) => `sold ticket ${count}` }, labels.fencing),
    properties: [noLostUpdate, countedOnce, progress],
  })
}

export function cluster({ workers, termMs = 1000, tickets = 1, delayMs }: ClusterOptions = {}): Model {
  return makeModel(protocol(), {
    params: { termMs, tickets, keys: workers ?? {} },
    ...(workers !== undefined && { names: [...Object.keys(workers), 'lock', 'store'] }),
    ...(delayMs !== undefined && { options: { delayMs } }),
  })
}

/** Workers that sell nothing by themselves: the check says what they ask. */
export function quiet(names: readonly string[] = ['ann', 'bob', 'carl'], termMs = 1000): ScriptedRun {
  const workers = Object.fromEntries(names.map((name) => [name, 'x']))
  return byHand(cluster({ workers, tickets: 0, termMs }))
}

/** The worker asks for the lock of a key. Returns the number that it is granted at once, or null. */
export function acquire(run: ScriptedRun, worker: string, id: string, key = 'x'): number | null {
  const before = grants(run, worker).length
  run.receive('lock', worker, { type: 'acquire', key, id })
  return grants(run, worker).length > before ? lastToken(run, worker) : null
}

/** The numbers that a worker was granted so far. */
export function grants(run: ScriptedRun, worker: string): readonly unknown[] {
  return run.sent
    .filter(({ to, body }) => to === worker && body.type === 'grant')
    .map(({ body }) => body['token'])
}

/** The last number that a worker was granted. Fails if it has none, or if it is no number. */
export function lastToken(run: ScriptedRun, worker: string): number {
  const token = grants(run, worker).at(-1)
  if (token === undefined) return run.fail(`${worker} was not granted the lock`)
  if (!Number.isSafeInteger(token) || Number(token) < 1)
    return run.fail(
      `${worker} was granted the lock with the token ${String(token)}: it must be a positive integer`,
    )
  return Number(token)
}

/** The worker reads. Returns what it is told. */
export function read(run: ScriptedRun, worker: string, token: number, key = 'x'): unknown {
  const told = ask(run, worker, { type: 'read', key, token })
  return told.type === 'value' ? told['value'] : told.type
}

/** The worker writes. Returns `written` or `refused`. */
export function write(run: ScriptedRun, worker: string, token: number, value: number, key = 'x'): string {
  return ask(run, worker, { type: 'write', key, token, value }).type
}

function ask(run: ScriptedRun, worker: string, body: Body): Body {
  const before = run.sent.length
  run.receive('store', worker, body)
  const told = run.sent.slice(before).filter(({ from, to }) => from === 'store' && to === worker)
  if (told.length !== 1)
    run.fail(`${worker} sent ${body.type} and got ${told.length} replies instead of one`, rules.reply)
  return told[0]!.body
}
