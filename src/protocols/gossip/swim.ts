/**
 * SWIM: in each period a member pings one other, chosen at random. If no answer comes, it asks others to ping it too, and then
 * suspects it. All messages carry what the sender believes about everybody (Das, Gupta & Motivala, SWIM: Scalable
 * Weakly-consistent Infection-style Process Group Membership Protocol, DSN 2002).
 */
import { type Context, defineNode } from '../../node/node.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { stopsOne } from '../shared/load.ts'
import { membershipLabel } from './heartbeats.ts'
import { membershipProperties, type Status } from './membershipProperties.ts'

/** News about a member. Only the member itself can raise its incarnation. */
export type News = {
  readonly status: Status
  readonly incarnation: number
}

/** The rules of the protocol. Each file in `flawed/` replaces one of them at a time. */
interface SwimRules {
  /** True if the news replaces what a member believes. */
  wins(news: News, own: News): boolean
  /** The members that are asked to ping for another one. */
  relays(others: readonly string[]): readonly string[]
  /** What a member is after a period without an answer. */
  unanswered(): Status
  /** True if the member `self` may answer an accusation of `accused`. */
  mayRefute(self: string, accused: string): boolean
}

const RANK: { readonly [status in Status]: number } = { alive: 0, suspect: 1, dead: 2 }

const rules: SwimRules = {
  wins: (news, own) =>
    news.incarnation > own.incarnation ||
    (news.incarnation === own.incarnation && RANK[news.status] > RANK[own.status]),
  relays: (others) => others,
  unanswered: () => 'suspect',
  mayRefute: (self, accused) => self === accused,
}

/** What a member believes about each other one, and about itself. */
type Members = { readonly [name: string]: News }

type ToMember =
  /** `origin` is the member that wants to know. It is not the sender if it has asked for help. */
  | { readonly type: 'ping'; readonly origin: string; readonly news: Members }
  | { readonly type: 'ack'; readonly origin: string; readonly member: string; readonly news: Members }
  | { readonly type: 'ask'; readonly member: string; readonly news: Members }
  | { readonly type: 'stop' }

type Config = {
  readonly periodMs: number
  readonly ackMs: number
  readonly relays: number
  readonly suspicionMs: number
  readonly periods: number
}

interface State {
  members: { [name: string]: News }
  /** When the status of each member changed, by the own clock. */
  sinceMs: { [name: string]: number }
  /** The member that was pinged in this period and has not answered. */
  pinged: string | null
  /** The number of periods that are left; null: no end. */
  periods: number | null
  isStopped: boolean
}

function member(rule: SwimRules) {
  function hear(state: State, news: Members, ctx: Context<Config>): void {
    for (const [name, one] of Object.entries(news)) {
      const own = state.members[name]
      if (own === undefined) continue
      if (one.status !== 'alive' && rule.mayRefute(ctx.self, name) && own.status === 'alive')
        believe(
          state,
          name,
          { status: 'alive', incarnation: Math.max(own.incarnation, one.incarnation + 1) },
          ctx,
        )
      else if (name !== ctx.self && rule.wins(one, own)) believe(state, name, one, ctx)
    }
  }

  function believe(state: State, name: string, news: News, ctx: Context<Config>): void {
    const before = state.members[name]!
    state.members[name] = { status: news.status, incarnation: news.incarnation }
    if (name === ctx.self || before.status === news.status) return
    state.sinceMs[name] = ctx.now()
    ctx.output({ type: 'lists', member: name, status: news.status })
    if (news.status === 'suspect') ctx.arm('suspicion', ctx.config.suspicionMs, name)
    else ctx.disarm('suspicion', name)
  }

  /** Accuses a member with the incarnation that this member knows of it. */
  function accuse(state: State, name: string, status: Status, ctx: Context<Config>): void {
    const { incarnation } = state.members[name]!
    hear(state, { [name]: { status, incarnation } }, ctx)
  }

  return defineNode<State, ToMember, Config>({
    start(ctx) {
      if (ctx.boot === 'restart') ctx.output({ type: 'begin' })
      ctx.arm('period', ctx.config.periodMs)
      const all = [ctx.self, ...ctx.peers].sort()
      return {
        members: Object.fromEntries(all.map((name) => [name, { status: 'alive', incarnation: 0 }])),
        sinceMs: {},
        pinged: null,
        periods: ctx.config.periods || null,
        isStopped: false,
      }
    },
    on: {
      ping(state, { from, body: { origin, news } }, ctx) {
        if (state.isStopped) return
        hear(state, news, ctx)
        ctx.send(from, { type: 'ack', origin, member: ctx.self, news: state.members })
      },
      ack(state, { body: { origin, member, news } }, ctx) {
        if (state.isStopped) return
        hear(state, news, ctx)
        if (origin !== ctx.self) ctx.send(origin, { type: 'ack', origin, member, news: state.members })
        else if (state.pinged === member) {
          state.pinged = null
          ctx.disarm('relays')
        }
      },
      ask(state, { from, body: { member, news } }, ctx) {
        if (state.isStopped) return
        hear(state, news, ctx)
        ctx.send(member, { type: 'ping', origin: from, news: state.members })
      },
      stop(state, message, ctx) {
        ctx.reply(message, { type: 'stop_ok' })
        ctx.output({ type: 'stop' })
        for (const timer of ['period', 'relays']) ctx.disarm(timer)
        for (const name of ctx.peers) ctx.disarm('suspicion', name)
        state.isStopped = true
      },
    },
    timers: {
      period(state, ctx) {
        if (state.pinged !== null) accuse(state, state.pinged, rule.unanswered(), ctx)
        state.pinged = null
        if (state.periods === 0) return
        if (state.periods !== null) state.periods--
        // Members that are listed as dead are pinged too. Otherwise two groups that were cut off would never meet again.
        state.pinged = ctx.pick(ctx.peers)
        ctx.send(state.pinged, { type: 'ping', origin: ctx.self, news: state.members })
        ctx.arm('relays', ctx.config.ackMs)
        ctx.arm('period', ctx.config.periodMs)
      },
      relays(state, ctx) {
        const { pinged } = state
        if (pinged === null) return
        const others = rule.relays(ctx.peers.filter((name) => name !== pinged))
        for (const relay of chooseSome(others, ctx.config.relays, ctx))
          ctx.send(relay, { type: 'ask', member: pinged, news: state.members })
      },
      suspicion: (state, ctx, name) => accuse(state, String(name), 'dead', ctx),
    },
    view: ({ members }) => ({ members }),
  })
}

function chooseSome(names: readonly string[], count: number, ctx: Context): readonly string[] {
  if (names.length <= count) return names
  if (count <= 0) return []
  const one = ctx.pick(names)
  return [
    one,
    ...chooseSome(
      names.filter((name) => name !== one),
      count - 1,
      ctx,
    ),
  ]
}

export const swim = defineProtocol({
  name: 'swim',
  source:
    'Das, Gupta & Motivala, SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol, DSN 2002',
  says: 'members ping one another at random, ask others for help, and suspect whoever does not answer',
  cluster: ['a', 'b', 'c'],
  rules,
  roles: (rule) => ({ member: member(rule) }),
  params: {
    periodMs: { default: 100, says: 'how often a member pings another one' },
    ackMs: { default: 40, says: 'how long it waits for the answer before it asks others to ping' },
    relays: { default: 3, says: 'how many others it asks' },
    suspicionMs: { default: 400, says: 'how long a suspect has time to defend itself' },
    periods: { default: 0, says: 'after how many periods members stop pinging; 0: never' },
  },
  assign: (names, config) => assignAlike('member', names, config),
  requests: { stop: { to: 'member', fields: {}, says: 'ends the program on this member for good' } },
  properties: membershipProperties,
  load: stopsOne,
  label: (body) => (body.type === 'ask' ? `ask about ${String(body['member'])}` : membershipLabel(body)),
})
