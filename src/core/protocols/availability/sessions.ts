/**
 * Service instances behind a load balancer with sticky sessions. The balancer routes a user to the same
 * instance until a request times out, and then fails over to the next instance. The instances keep login
 * sessions in a shared store.
 */
import { ownValue } from '../../base/ownValue.ts'
import { type Context, defineNode, type Message } from '../../node/node.ts'
import { property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { yields } from '../shared/clients.ts'
import { labelBy } from '../shared/labels.ts'
import { spacedRequests } from '../shared/spacedRequests.ts'

const rules = {
  /** Returns the location where an instance stores its sessions. */
  place: (): 'store' | 'memory' => 'store',
  /**
   * Returns true if the response to the user's request number `n` answers the pending request. After a
   * failover, two instances may respond to the same request, and the second response may be very late.
   */
  answers: (n: number, pending: number): boolean => n === pending,
}

type Ask = { readonly type: 'login' | 'show' }

/** Identifies a request by its user and the user's sequence number. Every internal message includes it. */
type RequestId = { readonly user: string; readonly n: number }

type Served = RequestId & { readonly type: 'served'; readonly isKnown: boolean }

const numberOf = ({ op }: Message<Ask>): number => op?.n ?? 0

type BalancerConfig = { readonly patienceMs: number }

interface BalancerState {
  /** The instance assigned to each user, as an index into `ctx.peers`. */
  copyOf: { [user: string]: number }
  /** Pending requests by user, each with the number of instances tried so far. */
  open: { [user: string]: { readonly message: Message<Ask>; readonly asked: number } }
}

const balancer = (rule: typeof rules) =>
  defineNode<BalancerState, { readonly type: 'login' } | { readonly type: 'show' } | Served, BalancerConfig>({
    start: () => ({ copyOf: {}, open: {} }),
    on: { login: begin, show: begin, served: (state, { body }, ctx) => end(rule, state, body, ctx) },
    timers: {
      /** Fails over to the next instance after a timeout. */
      patience(state, ctx, arg) {
        const user = String(arg)
        state.copyOf[user] = (state.copyOf[user]! + 1) % ctx.peers.length
        forward(state, user, ctx)
      },
    },
    picture: ({ copyOf, open }) => ({
      values: {
        routes: listCell(Object.entries(copyOf).map(([user, i]) => `${user} to copy ${i + 1}`)),
        pending: listCell(Object.keys(open)),
      },
    }),
  })

/** Routes a request to the user's instance (a sticky session). New users are assigned round-robin. */
function begin(state: BalancerState, message: Message<Ask>, ctx: Context<BalancerConfig>): void {
  const user = message.from
  // A duplicate of an earlier request must not replace the one that the user is waiting for.
  const pending = ownValue(state.open, user)
  if (pending !== undefined && numberOf(message) < numberOf(pending.message)) return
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
  ctx.send(ctx.peers[state.copyOf[user]!]!, {
    type: 'serve',
    user,
    n: numberOf(message),
    asks: message.body.type,
  })
  if (asked + 1 < ctx.peers.length) ctx.arm('patience', ctx.config.patienceMs, user)
}

/** Relays an instance's response to the user, unless it is for an earlier request. */
function end(
  rule: typeof rules,
  state: BalancerState,
  { user, n, isKnown }: Served,
  ctx: Context<BalancerConfig>,
): void {
  const request = state.open[user]
  if (request === undefined || !rule.answers(n, numberOf(request.message))) return
  delete state.open[user]
  ctx.disarm('patience', user)
  ctx.reply(request.message, { type: `${request.message.body.type}_ok`, isKnown })
}

type ToInstance =
  | (RequestId & { readonly type: 'serve'; readonly asks: Ask['type'] })
  | (RequestId & { readonly type: 'found'; readonly isKnown: boolean })

const instance = (rule: typeof rules) =>
  defineNode<{ users: string[] }, ToInstance, { readonly store: string }>({
    start: () => ({ users: [] }),
    on: {
      /** Creates or looks up the session in the shared store. The faulty variant uses local memory. */
      serve(state, { from, body: { user, n, asks } }, ctx) {
        if (rule.place() === 'store')
          return ctx.send(ctx.config.store, { type: asks === 'login' ? 'keep' : 'find', user, n })
        if (asks === 'login' && !state.users.includes(user)) state.users = [...state.users, user].sort()
        ctx.send(from, { type: 'served', user, n, isKnown: state.users.includes(user) })
      },
      found: (_state, { body: { user, n, isKnown } }, ctx) =>
        ctx.send(ctx.peers[0]!, { type: 'served', user, n, isKnown }),
    },
    picture: ({ users }) => ({ values: { sessions: listCell(users) } }),
  })

type ToStore = (RequestId & { readonly type: 'keep' }) | (RequestId & { readonly type: 'find' })

const store = defineNode<object, ToStore>({
  start: () => ({}),
  on: {
    /** Stores a session durably. */
    keep(_state, { from, body: { user, n } }, ctx) {
      ctx.disk.write(user, true)
      ctx.disk.sync()
      ctx.send(from, { type: 'found', user, n, isKnown: true })
    },
    find: (_state, { from, body: { user, n } }, ctx) =>
      ctx.send(from, { type: 'found', user, n, isKnown: ctx.disk.read(user) === true }),
  },
  picture: (_state, disk) => ({ values: { sessions: listCell(Object.keys(disk.keys)) } }),
})

type Sessions = { readonly users: readonly string[]; readonly forgotten: string | null }

const sessionKept = property<Sessions>({
  name: 'SessionKept',
  says: 'Session kept: a user who has logged in stays logged in',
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
      forgotten === null ? null : `${forgotten} had logged in, but the session was lost`,
  },
})

/** Complements `SessionKept`, which a service could satisfy by treating everybody as logged in. */
const loginRequired = property<{ readonly users: readonly string[]; readonly stranger: string | null }>({
  name: 'LoginRequired',
  quiet: true,
  says: 'Login required: a user who has not asked to log in has no session',
  byName: true,
  first: { users: [], stranger: null },
  see(fold, seen) {
    if (seen.kind === 'invoke' && seen.body.type === 'login')
      return { ...fold, users: [...new Set([...fold.users, seen.op.client])].sort() }
    const isKnown = seen.kind === 'return' && seen.body['isKnown'] === true
    return isKnown && !fold.users.includes(seen.op.client) ? { ...fold, stranger: seen.op.client } : fold
  },
  judge: {
    kind: 'always',
    broken: ({ stranger }) => (stranger === null ? null : `${stranger} has a session without logging in`),
  },
})

export const sessions = defineProtocol({
  name: 'sessions',
  source: 'Wiggins, The Twelve-Factor App, 2011, section VI: sticky sessions',
  says: 'instances of a service behind a load balancer, with user sessions',
  cluster: ['balancer', 'a', 'b', 'c', 'store'],
  rules,
  roles: (rule) => ({ balancer: balancer(rule), copy: instance(rule), store }),
  params: { patienceMs: { default: 50, says: 'how long the balancer waits for an instance' } },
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
  properties: [sessionKept, yields, loginRequired],
  tolerates: [
    { faults: BENIGN_FAULTS, staysDown: { count: 1, among: ['a', 'b', 'c'], probe: { type: 'login' } } },
    {
      faults: BENIGN_FAULTS,
      params: { patienceMs: 20 },
      requests: spacedRequests(
        150,
        ['show', 'login', 'show', 'show'].map((type) => ['balancer', { type }, 'ann']),
      ),
    },
  ],
  label: labelBy({
    serve: ({ asks, user }) => ['forward', `${asks} for ${user}`],
    served: ({ isKnown }) => ['forward reply:', isKnown ? 'logged in' : 'logged out'],
    keep: ({ user }) => ['store session', `of ${user}`],
    find: ({ user }) => ['find session', `of ${user}`],
    found: ({ isKnown }) => [isKnown ? 'has session' : 'no session'],
    login_ok: ['logged in'],
    show_ok: ({ isKnown }) => ['returns', isKnown ? 'basket' : 'logged out'],
  }),
})
