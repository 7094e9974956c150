/**
 * Redlock: a worker has the lock if a majority of independent servers have stored its id. Each server forgets the id after a time, which
 * it counts by its own clock (Redis documentation, Distributed Locks with Redis). With one server it is the plain lock in Redis.
 */
import { defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { singleBelief, workersProgress } from './lockProperties.ts'
import { lockLabel, lockWorker, lockWorkerParams } from './lockWorker.ts'

/** The rules of the protocol. Each file in `flawed/` replaces one of them at a time. */
interface RedlockRules {
  /** True if a server deletes the lock `held` for the worker that had the lock `id`. */
  mayDelete(held: string, id: string): boolean
  /** How long a restarted server gives the lock to nobody. Its memory is empty, and a worker may still have the lock. */
  recoverMs(termMs: number): number
  /** How many of the servers have to say yes. */
  quorum(servers: number): number
}

const rules: RedlockRules = {
  mayDelete: (held, id) => held === id,
  recoverMs: (termMs) => termMs,
  quorum: (servers) => Math.floor(servers / 2) + 1,
}

interface Server {
  /** Until when, by the clock of the server. Like Redis, it stores a date and not a duration. */
  lock: { readonly id: string; readonly untilMs: number } | null
}

const server = (rule: RedlockRules) =>
  defineNode<Server, { readonly type: 'set' | 'del'; readonly id: string }, { readonly termMs: number }>({
    start(ctx) {
      if (ctx.boot === 'first') return { lock: null }
      return { lock: { id: 'unknown', untilMs: ctx.now() + rule.recoverMs(ctx.config.termMs) } }
    },
    on: {
      set(state, { from, body: { id } }, ctx) {
        if (state.lock !== null && ctx.now() < state.lock.untilMs) return ctx.send(from, { type: 'no', id })
        state.lock = { id, untilMs: ctx.now() + ctx.config.termMs }
        ctx.send(from, { type: 'yes', id })
      },
      del(state, { body: { id } }) {
        if (state.lock !== null && rule.mayDelete(state.lock.id, id)) state.lock = null
      },
    },
  })

export const redlock = defineProtocol({
  name: 'redlock',
  source: 'Redis documentation, Distributed Locks with Redis: the Redlock algorithm',
  says: 'workers ask several servers for a lock; who gets a yes from most of them has it for a time',
  cluster: ['ann', 'bob', 's1', 's2', 's3', 's4', 's5'],
  rules,
  roles: (rule) => ({ worker: lockWorker(rule.quorum), server: server(rule) }),
  params: {
    workers: { default: 2, says: 'how many of the names are workers; the others are servers' },
    ...lockWorkerParams,
  },
  assign(names, { workers = 2, ...config }) {
    const [asking, servers] = [names.slice(0, Number(workers)), names.slice(Number(workers))]
    if (asking.length === 0 || servers.length === 0)
      throw new RangeError('redlock needs workers and servers, such as: workers=2 ann bob s1 s2 s3')
    return Object.fromEntries([
      ...asking.map((name) => [name, { role: 'worker', peers: servers, config }]),
      ...servers.map((name) => [name, { role: 'server', peers: asking, config }]),
    ])
  },
  properties: [singleBelief, workersProgress],
  label: lockLabel,
})
