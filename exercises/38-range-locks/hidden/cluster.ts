/** The clients that use the manager, their properties, and a way to script requests by hand. */
import { answer, byHand, type Context, defineNode, defineProtocol, formatValue, labelBy, makeModel, property } from 'splitbrain/checks'
import { type Acquire, type In, Monitor, type Out } from './monitor.ts'

export const CLIENTS = ['ann', 'bob', 'carl']

type Config = { readonly key: number; readonly idle: boolean }
/** `n` is the request that is waiting for a reply, or 0 when the client has finished. */
type Client = { attempt: number; n: number }

const txOf = ({ attempt }: Client, ctx: Context<Config>): string => `${ctx.self}${attempt}`

function request(state: Client, ctx: Context<Config>): void {
  const { key } = ctx.config
  const lock =
    state.n === 1
      ? { mode: 'shared', low: key - 1, high: key + 1 }
      : { mode: 'exclusive', low: key, high: key }
  ctx.send('manager', { type: 'acquire', tx: txOf(state, ctx), n: state.n, ...lock })
}

/** Searches the range around its key and then inserts the key. If it is aborted, it starts again. */
const client = defineNode<Client, Out, Config>({
  start(ctx) {
    const state = { attempt: 1, n: ctx.config.idle ? 0 : 1 }
    if (state.n > 0) request(state, ctx)
    return state
  },
  on: {
    granted(state, { body }, ctx) {
      if (body.tx !== txOf(state, ctx) || body.n !== state.n) return
      ctx.output({ type: state.n === 1 ? 'searched' : 'inserted', key: ctx.config.key })
      state.n = state.n === 1 ? 2 : 0
      if (state.n > 0) request(state, ctx)
      else ctx.send('manager', { type: 'release', tx: body.tx })
    },
    aborted(state, { body }, ctx) {
      if (body.tx !== txOf(state, ctx) || state.n === 0) return
      ctx.send('manager', { type: 'release', tx: body.tx })
      Object.assign(state, { attempt: state.attempt + 1, n: 1 })
      request(state, ctx)
    },
  },
})

/** `valid` lists the keys of the clients whose latest search is still up to date. */
const noPhantom = property<{ valid: number[]; phantom: string | null }>({
  name: 'NoPhantom',
  says: "no key is inserted into a range between a transaction's search of it and its own insert",
  first: { valid: [], phantom: null },
  see(fold, seen) {
    if (seen.kind !== 'output') return fold
    const key = Number(seen.body['key'])
    if (seen.body.type === 'searched') return { ...fold, valid: [...new Set([...fold.valid, key])].sort() }
    if (seen.body.type !== 'inserted') return fold
    if (fold.valid.includes(key))
      return { ...fold, valid: fold.valid.filter((one) => Math.abs(one - key) > 1) }
    return {
      ...fold,
      phantom: `${seen.node} inserted ${key}, but a row had appeared in the range that it searched`,
    }
  },
  judge: { kind: 'always', broken: ({ phantom }) => phantom },
})

const progress = property<string[]>({
  name: 'Progress',
  says: 'every client eventually inserts its key',
  first: [],
  see: (done, seen) =>
    seen.kind === 'output' && seen.body.type === 'inserted' ? [...done, seen.node].sort() : done,
  judge: {
    kind: 'afterRepair',
    open: (done, { names }) =>
      names
        .filter((node) => node !== 'manager' && !done.includes(node))
        .map((node) => ({
          node,
          what: `${node} inserts its key`,
          why: `${node} never finishes`,
          state: 'waits',
        })),
  },
})

export const label = labelBy({
acquire: ({ tx, mode, low, high }) => ['acquire', `${mode} ${low === high ? `key ${low}` : `keys ${low} to ${high}`}, for ${formatValue(tx)}`],
searched: ({ key }) => `searched key ${key}`,
inserted: ({ key }) => `inserted key ${key}`,
}, ({ type, tx }) => [type, formatValue(tx)])

export function protocol() {
  const { manager } = answer('manager')
  return defineProtocol({
    name: 'range-locks',
    cluster: ['ann', 'bob', 'manager'],
    roles: () => ({ manager, client }),
    params: { idle: { default: false, says: 'whether the clients send nothing by themselves' } },
    assign(names, { idle = false }) {
      const clients = names.filter((name) => name !== 'manager')
      return {
        manager: { role: 'manager', peers: clients, config: {} },
        ...Object.fromEntries(
          clients.map((name, i) => [
            name,
            { role: 'client', peers: ['manager'], config: { key: 9 + i, idle } },
          ]),
        ),
      }
    },
    label,
    properties: [noPhantom, progress],
  })
}

export const cluster = (clients: readonly string[], idle = false) =>
  makeModel(protocol(), { names: [...clients, 'manager'], params: { idle } })

/**
 * Plays a script under the monitor. A step is `a S 1 5` or `a X 3` for the next request of transaction `a`,
 * `a again 1` for a duplicate of its first request, or `a release`. `hint` replaces that of the broken rule.
 */
export function play(script: string, hint?: string): void {
  const run = byHand(cluster(CLIENTS, true))
  const monitor = new Monitor(
    (holds, rule, happened) => holds || run.fail(happened, hint === undefined ? rule : { ...rule, hint }),
  )
  const requests = new Map<string, Acquire[]>()
  for (const step of script.split(', ')) {
    const [tx, verb, low, high = low] = step.split(' ') as [string, string, string?, string?]
    const own = requests.get(tx) ?? []
    requests.set(tx, own)
    const from = CLIENTS[[...requests.keys()].indexOf(tx) % CLIENTS.length]!
    const mode = verb === 'S' ? 'shared' : 'exclusive'
    if (verb === 'S' || verb === 'X')
      own.push({ type: 'acquire', tx, n: own.length + 1, low: Number(low), high: Number(high), mode })
    const body: In =
      verb === 'release' ? { type: 'release', tx } : own.at(verb === 'again' ? Number(low) - 1 : -1)!
    const before = run.sent.length
    monitor.received(from, body)
    run.receive('manager', from, body)
    for (const sent of run.sent.slice(before))
      if (sent.body.type === 'granted' || sent.body.type === 'aborted')
        monitor.sent(sent.to, sent.body as Out)
    monitor.handled()
  }
}
