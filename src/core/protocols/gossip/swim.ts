/**
 * The SWIM membership protocol. In each period a member pings a random peer. If no ack arrives, the member
 * probes the peer indirectly through other members, and if that fails too, it marks the peer as suspect. The
 * sender's membership list is piggybacked on every message (Das, Gupta & Motivala, SWIM: Scalable
 * Weakly-consistent Infection-style Process Group Membership Protocol, DSN 2002). Unlike in the paper, a
 * member that was declared dead can come back with a higher incarnation number.
 */

import { type Context, defineNode } from '../../node/node.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { stopsOne } from '../shared/load.ts'
import { membershipProperties, type Status, UNRELIABLE } from './membershipProperties.ts'
import { swimLabel } from './swimLabels.ts'

/** A membership update. Only the member itself may increment its incarnation number. */
export type MemberUpdate = {
  readonly status: Status
  readonly incarnation: number
}

/** The rules that the faulty variants in `failureDetectionVariants.ts` replace. */
interface SwimRules {
  /** Returns true if an update overrides the current entry. */
  wins(update: MemberUpdate, current: MemberUpdate): boolean
  /** Returns the members that may be asked to send an indirect ping. */
  relays(others: readonly string[]): readonly string[]
  /** Returns the status of a member that has not acknowledged a ping by the end of the period. */
  unanswered(): Status
  /** Returns true if `self` may refute a suspicion about `accused`. */
  mayRefute(self: string, accused: string): boolean
}

const RANK: { readonly [status in Status]: number } = { alive: 0, suspect: 1, dead: 2 }

const rules: SwimRules = {
  wins: (update, current) =>
    update.incarnation > current.incarnation ||
    (update.incarnation === current.incarnation && RANK[update.status] > RANK[current.status]),
  relays: (others) => others,
  unanswered: () => 'suspect',
  mayRefute: (self, accused) => self === accused,
}

/** A membership list, which includes the local member. */
type Members = { readonly [name: string]: MemberUpdate }

type ToMember =
  /** `origin` is the member that started the probe. For an indirect ping, it differs from the sender. */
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
  members: { [name: string]: MemberUpdate }
  /** The local time at which each member's status last changed. */
  sinceMs: { [name: string]: number }
  /** The target of this period's ping, or null once the target has acknowledged it. */
  pinged: string | null
  /** The number of protocol periods remaining, or null for no limit. */
  periods: number | null
  isStopped: boolean
}

function member(rule: SwimRules) {
  function mergeUpdates(state: State, news: Members, ctx: Context<Config>): void {
    for (const [name, entry] of Object.entries(news)) {
      const current = state.members[name]
      if (current === undefined) continue
      // 1. Refute a suspicion about this member with a higher incarnation number.
      if (entry.status !== 'alive' && rule.mayRefute(ctx.self, name) && current.status === 'alive')
        applyUpdate(
          state,
          name,
          { status: 'alive', incarnation: Math.max(current.incarnation, entry.incarnation + 1) },
          ctx,
        )
      // 2. Adopt an update about another member if it overrides the current entry.
      else if (name !== ctx.self && rule.wins(entry, current)) applyUpdate(state, name, entry, ctx)
    }
  }

  /** Stores an update. The suspicion timeout runs for as long as the member is suspect. */
  function applyUpdate(state: State, name: string, update: MemberUpdate, ctx: Context<Config>): void {
    const before = state.members[name]!
    state.members[name] = { status: update.status, incarnation: update.incarnation }
    if (name === ctx.self || before.status === update.status) return
    state.sinceMs[name] = ctx.now()
    ctx.output({ type: 'lists', member: name, status: update.status })
    if (update.status === 'suspect') ctx.arm('suspicion', ctx.config.suspicionMs, name)
    else ctx.disarm('suspicion', name)
  }

  /** Marks a member as suspect or dead at its last known incarnation. */
  function declare(state: State, name: string, status: Status, ctx: Context<Config>): void {
    const { incarnation } = state.members[name]!
    mergeUpdates(state, { [name]: { status, incarnation } }, ctx)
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
      /** Merges the piggybacked updates and acknowledges the ping. */
      ping(state, { from, body: { origin, news } }, ctx) {
        if (state.isStopped) return
        mergeUpdates(state, news, ctx)
        ctx.send(from, { type: 'ack', origin, member: ctx.self, news: state.members })
      },
      ack(state, { body: { origin, member, news } }, ctx) {
        if (state.isStopped) return
        // 1. Merge the piggybacked updates.
        mergeUpdates(state, news, ctx)
        // 2. Forward the ack of an indirect ping to the member that started the probe.
        if (origin !== ctx.self) ctx.send(origin, { type: 'ack', origin, member, news: state.members })
        else if (state.pinged === member) {
          // 3. Otherwise, end this period's probe, because its target is alive.
          state.pinged = null
          ctx.disarm('relays')
        }
      },
      /** Pings a member on the sender's behalf (`ping-req` in the paper). */
      ask(state, { from, body: { member, news } }, ctx) {
        if (state.isStopped) return
        mergeUpdates(state, news, ctx)
        ctx.send(member, { type: 'ping', origin: from, news: state.members })
      },
      /** Stops this member permanently, as in a crash-stop failure. */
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
        // 1. Suspect the last period's target if it never acknowledged the ping.
        if (state.pinged !== null) declare(state, state.pinged, rule.unanswered(), ctx)
        state.pinged = null
        if (state.periods === 0) return
        if (state.periods !== null) state.periods--
        // 2. Ping a random member, even a dead one, so that the sides of a network partition can reconnect.
        state.pinged = ctx.pick(ctx.peers)
        ctx.send(state.pinged, { type: 'ping', origin: ctx.self, news: state.members })
        // 3. Schedule the indirect probe and the next protocol period.
        ctx.arm('relays', ctx.config.ackMs)
        ctx.arm('period', ctx.config.periodMs)
      },
      /** Probes the target indirectly through other members, because the direct ping timed out. */
      relays(state, ctx) {
        const { pinged } = state
        if (pinged === null) return
        const others = rule.relays(ctx.peers.filter((name) => name !== pinged))
        for (const relay of sample(others, ctx.config.relays, ctx))
          ctx.send(relay, { type: 'ask', member: pinged, news: state.members })
      },
      /** Declares a suspect dead because it didn't refute the suspicion in time. */
      suspicion: (state, ctx, name) => declare(state, String(name), 'dead', ctx),
    },
    view: ({ members }) => ({ members }),
    picture({ members, pinged, isStopped }) {
      if (isStopped) return { status: 'stopped', isStopped }
      const listed = (wanted: Status) =>
        listCell(
          Object.entries(members)
            .filter(([, { status }]) => status === wanted)
            .map(([name]) => name),
        )
      const raised = Object.entries(members).filter(([, { incarnation }]) => incarnation > 0)
      return {
        status: pinged === null ? '' : `probing ${pinged}`,
        values: {
          alive: listed('alive'),
          suspect: listed('suspect'),
          dead: listed('dead'),
          ...(raised.length > 0 && {
            incarnations: listCell(raised.map(([name, { incarnation }]) => `${name}=${incarnation}`)),
          }),
        },
        details: {
          ...Object.fromEntries(
            Object.entries(members).map(([name, one]) => [
              `report ${name}`,
              `${one.status}, incarnation ${one.incarnation}`,
            ]),
          ),
          // The report that this period's probe produces unless an ack arrives.
          accusation: pinged === null ? '' : `suspect, incarnation ${members[pinged]!.incarnation}`,
        },
      }
    },
  })
}

function sample(names: readonly string[], count: number, ctx: Context): readonly string[] {
  if (names.length <= count) return names
  if (count <= 0) return []
  const entry = ctx.pick(names)
  return [
    entry,
    ...sample(
      names.filter((name) => name !== entry),
      count - 1,
      ctx,
    ),
  ]
}

export const swim = defineProtocol({
  name: 'swim',
  source:
    'Das, Gupta & Motivala, SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol, DSN 2002',
  says: 'members ping random peers, probe indirectly, and suspect those that do not respond',
  cluster: ['a', 'b', 'c'],
  rules,
  roles: (rule) => ({ member: member(rule) }),
  params: {
    periodMs: { default: 100, says: 'how often a member pings another one' },
    ackMs: { default: 40, says: 'how long it waits for an ack before it probes indirectly' },
    relays: { default: 3, says: 'how many others it asks' },
    suspicionMs: { default: 400, says: 'how long a suspect has to refute the suspicion' },
    periods: { default: 0, says: 'after how many periods members stop pinging; 0: never' },
  },
  assign: (names, config) => assignAlike('member', names, config),
  requests: { stop: { to: 'member', fields: {}, says: 'stops this member permanently' } },
  // The timeouts are fixed, so an indirect probe must fit into one period.
  tolerates: [
    { faults: BENIGN_FAULTS, limits: { delayMs: 10 }, except: UNRELIABLE },
    {
      faults: BENIGN_FAULTS,
      names: ['a', 'b', 'c', 'd', 'e'],
      params: { periodMs: 200, ackMs: 60, relays: 1, suspicionMs: 300 },
      limits: { delayMs: 25 },
      except: UNRELIABLE,
    },
  ],
  properties: membershipProperties,
  load: stopsOne,
  label: swimLabel,
})
