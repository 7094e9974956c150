/**
 * Heartbeats: each member tells all others again and again that it is up, and lists a member as dead after a long silence. With each
 * mistake it waits longer (Chandra & Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, Journal of the ACM 43(2), 1996).
 */
import { type Context, defineNode } from '../../node/node.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { stopsOne } from '../shared/load.ts'
import { membershipProperties } from './membershipProperties.ts'

interface HeartbeatRules {
  /** How long a silence may last. `mistakes` says how often the member was listed as dead and then heard again. Null: for ever. */
  patienceMs(firstMs: number, mistakes: number): number | null
}

const rules: HeartbeatRules = { patienceMs: (firstMs, mistakes) => firstMs * (mistakes + 1) }

/** What a member knows about another one. */
interface Heard {
  isDead: boolean
  mistakes: number
  lastMs: number
  /** The last times between two heartbeats. */
  gaps: readonly number[]
}

type Config = { readonly beatMs: number; readonly patienceMs: number; readonly phi: number }

interface State {
  members: { [name: string]: Heard }
}

/** How many gaps the mean is taken of. */
const GAPS = 100

function member(rule: HeartbeatRules) {
  /** Arms the timer that ends the trust in `name`, unless a heartbeat comes before. */
  function wait(name: string, { mistakes, gaps }: Heard, ctx: Context<Config>): void {
    const { phi } = ctx.config
    const silenceMs =
      phi > 0 && gaps.length > 0 ? silenceOf(phi, gaps) : rule.patienceMs(ctx.config.patienceMs, mistakes)
    if (silenceMs !== null) ctx.arm('silence', silenceMs, name)
  }

  return defineNode<State, { readonly type: 'beat' } | { readonly type: 'stop' }, Config>({
    start(ctx) {
      if (ctx.boot === 'restart') ctx.output({ type: 'begin' })
      ctx.arm('beat', ctx.config.beatMs)
      const unheard = (): Heard => ({ isDead: false, mistakes: 0, lastMs: ctx.now(), gaps: [] })
      const members = Object.fromEntries(ctx.peers.map((name) => [name, unheard()]))
      for (const name of ctx.peers) wait(name, members[name]!, ctx)
      return { members }
    },
    on: {
      beat({ members }, { from }, ctx) {
        const heard = members[from]
        if (heard === undefined) return
        heard.gaps = [...heard.gaps, Math.max(1, ctx.now() - heard.lastMs)].slice(-GAPS)
        heard.lastMs = ctx.now()
        if (heard.isDead) {
          heard.isDead = false
          heard.mistakes++
          ctx.output({ type: 'lists', member: from, status: 'alive' })
        }
        wait(from, heard, ctx)
      },
      stop(state, message, ctx) {
        ctx.reply(message, { type: 'stop_ok' })
        ctx.output({ type: 'stop' })
        ctx.disarm('beat')
        for (const name of Object.keys(state.members)) ctx.disarm('silence', name)
        state.members = {}
      },
    },
    timers: {
      beat(_state, ctx) {
        ctx.broadcast({ type: 'beat' })
        ctx.arm('beat', ctx.config.beatMs)
      },
      silence({ members }, ctx, name) {
        members[String(name)]!.isDead = true
        ctx.output({ type: 'lists', member: name, status: 'dead' })
      },
    },
  })
}

/**
 * The silence after which phi has this value, if gaps are exponentially distributed: a gap is longer than this in one of 10^phi cases
 * (Hayashibara et al., The φ Accrual Failure Detector, 2004; Cassandra takes the exponential distribution).
 */
function silenceOf(phi: number, gaps: readonly number[]): number {
  const mean = gaps.reduce((sum, gap) => sum + gap, 0) / gaps.length
  return Math.round(phi * Math.LN10 * mean)
}

export const heartbeats = defineProtocol({
  name: 'heartbeats',
  source:
    'Chandra & Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, Journal of the ACM 43(2), 1996',
  says: 'each member tells all others that it is up, and lists a silent one as dead',
  cluster: ['a', 'b'],
  rules,
  roles: (rule) => ({ member: member(rule) }),
  params: {
    beatMs: { default: 50, says: 'how often a member says that it is up' },
    patienceMs: { default: 100, says: 'how long a member may be silent, at first' },
    phi: {
      default: 0,
      says: 'a member is dead when phi, computed from past gaps, passes this number; 0: after patienceMs',
    },
  },
  assign: (names, config) => assignAlike('member', names, config),
  requests: { stop: { to: 'member', fields: {}, says: 'ends the program on this member for good' } },
  properties: membershipProperties,
  load: stopsOne,
  label: membershipLabel,
})

/** The words for what a member announces. */
export function membershipLabel(body: { readonly type: string; readonly [field: string]: unknown }): string {
  if (body.type === 'lists') return `${String(body['member'])} is ${String(body['status'])}`
  return body.type === 'begin' ? 'all are alive' : body.type
}
