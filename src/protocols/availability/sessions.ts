/**
 * Service instances behind a load balancer with sticky sessions. The balancer routes a user to the same
 * instance until a request times out, and then fails over to the next instance. The instances keep login
 * sessions in a shared store.
 */
import { type Context, defineNode, type Message } from '../../node/node.ts'
import { property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { yields } from '../shared/clients.ts'

const rules = {
  /** Returns the location where an instance stores its sessions. */
  place: (): 'store' | 'memory' => 'store',
}

type Ask = { readonly type: 'login' | 'show' }
type Served = { readonly type: 'served'; readonly user: string; readonly isKnown: boolean }

type BalancerConfig = { readonly patienceMs: number }

interface BalancerState {
  /** The instance assigned to each user, as an index into `ctx.peers`. */
  copyOf: { [user: string]: number }
  /** Pending requests by user, each with the number of instances tried so far. */
  open: { [user: string]: { readonly message: Message<Ask>; readonly asked: number } }
}

const balancer = defineNode<
  BalancerState,
  { readonly type: 'login' } | { readonly type: 'show' } | Served,
  BalancerConfig
>({
  start: () => ({ copyOf: {}, open: {} }),
  on: { login: begin, show: begin, served: end },
  timers: {
    patience(state, ctx, arg) {
      const user = String(arg)
      state.copyOf[user] = (state.copyOf[user]! + 1) % ctx.peers.length
      forward(state, user, ctx)
    },
  },
})

function begin(state: BalancerState, message: Message<Ask>, ctx: Context<BalancerConfig>): void {
  const user = message.from
  state.copyOf[user] ??= Object.keys(state.copyOf).length % ctx.peers.length
  state.open[user] = { message, asked: 0 }
  forward(state, user, ctx)
}

/**
 * Forwards the request to the user's instance and starts the failover timer. If this is the last untried
 * instance, no timer is started and the balancer waits indefinitely.
 */
function forward(state: BalancerState, user: string, ctx: Context<BalancerConfig>): void {
  const { message, asked } = state.open[user]!
  state.open[user] = { message, asked: asked + 1 }
  ctx.send(ctx.peers[state.copyOf[user]!]!, { type: 'serve', user, asks: message.body.type })
  if (asked + 1 < ctx.peers.length) ctx.arm('patience', ctx.config.patienceMs, user)
}

function end(
  state: BalancerState,
  { body: { user, isKnown } }: Message<Served>,
  ctx: Context<BalancerConfig>,
): void {
  const request = state.open[user]
  if (request === undefined) return
  delete state.open[user]
  ctx.disarm('patience', user)
  ctx.reply(request.message, { type: `${request.message.body.type}_ok`, isKnown })
}

type ToInstance =
  | { readonly type: 'serve'; readonly user: string; readonly asks: Ask['type'] }
  | { readonly type: 'found'; readonly user: string; readonly isKnown: boolean }

const instance = (rule: typeof rules) =>
  defineNode<{ users: string[] }, ToInstance, { readonly store: string }>({
    start: () => ({ users: [] }),
    on: {
      serve(state, { from, body: { user, asks } }, ctx) {
        if (rule.place() === 'store')
          return ctx.send(ctx.config.store, { type: asks === 'login' ? 'keep' : 'find', user })
        if (asks === 'login' && !state.users.includes(user)) state.users = [...state.users, user].sort()
        ctx.send(from, { type: 'served', user, isKnown: state.users.includes(user) })
      },
      found: (_state, { body: { user, isKnown } }, ctx) =>
        ctx.send(ctx.peers[0]!, { type: 'served', user, isKnown }),
    },
  })

type ToStore =
  | { readonly type: 'keep'; readonly user: string }
  | { readonly type: 'find'; readonly user: string }

const store = defineNode<object, ToStore>({
  start: () => ({}),
  on: {
    keep(_state, { from, body: { user } }, ctx) {
      ctx.disk.write(user, true)
      ctx.disk.sync()
      ctx.send(from, { type: 'found', user, isKnown: true })
    },
    find: (_state, { from, body: { user } }, ctx) =>
      ctx.send(from, { type: 'found', user, isKnown: ctx.disk.read(user) === true }),
  },
})

type Sessions = { readonly users: readonly string[]; readonly forgotten: string | null }

const sessionKept = property<Sessions>({
  name: 'SessionKept',
  says: 'Session kept: who has logged in is known from then on',
  first: { users: [], forgotten: null },
  see(fold, seen) {
    if (seen.kind !== 'return') return fold
    const { client } = seen.op
    if (seen.body.type === 'login_ok') return { ...fold, users: [...new Set([...fold.users, client])].sort() }
    return seen.body['isKnown'] === true || !fold.users.includes(client)
      ? fold
      : { ...fold, forgotten: client }
  },
  judge: {
    kind: 'always',
    broken: ({ forgotten }) =>
      forgotten === null ? null : `${forgotten} had logged in, and has to do so again`,
  },
})

export const sessions = defineProtocol({
  name: 'sessions',
  source: 'Wiggins, The Twelve-Factor App, 2011, section VI: sticky sessions',
  says: 'copies of a service behind a balancer, and users who have logged in',
  cluster: ['balancer', 'a', 'b', 'c', 'store'],
  rules,
  roles: (rule) => ({ balancer, copy: instance(rule), store }),
  params: { patienceMs: { default: 50, says: 'how long the balancer waits for a copy' } },
  assign(names, config) {
    const [first, ...others] = names
    const last = others.pop()
    if (first === undefined || last === undefined || others.length === 0)
      throw new RangeError('sessions needs a balancer, copies and a store, such as: balancer a b store')
    return {
      [first]: { role: 'balancer', peers: others, config },
      [last]: { role: 'store', peers: others, config: {} },
      ...Object.fromEntries(
        others.map((name) => [name, { role: 'copy', peers: [first], config: { store: last } }]),
      ),
    }
  },
  requests: {
    login: { to: 'balancer', fields: {}, says: 'logs the client in' },
    show: { to: 'balancer', fields: {}, says: 'shows the basket of the client, if it is known' },
  },
  properties: [sessionKept, yields],
  label(body) {
    if (body.type === 'show_ok') return body['isKnown'] === true ? 'basket' : 'who are you?'
    return body.type === 'serve' ? String(body['asks']) : body.type
  },
})
