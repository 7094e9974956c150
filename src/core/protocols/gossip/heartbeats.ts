/**
 * A heartbeat failure detector, which declares a member dead after a timeout and increases the timeout after
 * each false suspicion (Chandra & Toueg, Unreliable Failure Detectors for Reliable Distributed Systems,
 * Journal of the ACM 43(2), 1996).
 */

import { type Context, defineNode } from '../../node/node.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { labelBy } from '../shared/labels.ts'
import { stopsOne } from '../shared/load.ts'
import { membershipProperties, UNRELIABLE } from './membershipProperties.ts'

interface HeartbeatRules {
  /**
   * Returns the timeout for a member, or null to wait forever. `mistakes` is the number of times that the
   * member was wrongly declared dead.
   */
  patienceMs(firstMs: number, mistakes: number): number | null
}

const rules: HeartbeatRules = { patienceMs: (firstMs, mistakes) => firstMs * (mistakes + 1) }

/** The detector's state for one peer. */
interface Peer {
  isDead: boolean
  mistakes: number
  lastMs: number
  /** The most recent heartbeat inter-arrival times. */
  gaps: readonly number[]
}

type Config = { readonly beatMs: number; readonly patienceMs: number; readonly phi: number }

interface State {
  members: { [name: string]: Peer }
}

/** The number of inter-arrival times used to compute the mean. */
const WINDOW_SIZE = 100

function member(rule: HeartbeatRules) {
  /** Arms the timer that declares `name` dead unless a heartbeat arrives first. */
  function armTimeout(name: string, { mistakes, gaps }: Peer, ctx: Context<Config>): void {
    const { phi } = ctx.config
    const timeoutMs =
      phi > 0 && gaps.length > 0 ? phiTimeoutMs(phi, gaps) : rule.patienceMs(ctx.config.patienceMs, mistakes)
    if (timeoutMs !== null) ctx.arm('silence', timeoutMs, name)
  }

  return defineNode<State, { readonly type: 'beat' } | { readonly type: 'stop' }, Config>({
    start(ctx) {
      if (ctx.boot === 'restart') ctx.output({ type: 'begin' })
      ctx.arm('beat', ctx.config.beatMs)
      const newPeer = (): Peer => ({ isDead: false, mistakes: 0, lastMs: ctx.now(), gaps: [] })
      const members = Object.fromEntries(ctx.peers.map((name) => [name, newPeer()]))
      for (const name of ctx.peers) armTimeout(name, members[name]!, ctx)
      return { members }
    },
    on: {
      beat({ members }, { from }, ctx) {
        const peer = members[from]
        if (peer === undefined) return
        // 1. Record the inter-arrival time. The first heartbeat counts as one expected interval.
        const gap = peer.gaps.length === 0 ? ctx.config.beatMs : ctx.now() - peer.lastMs
        peer.gaps = [...peer.gaps, Math.max(1, gap)].slice(-WINDOW_SIZE)
        peer.lastMs = ctx.now()
        // 2. If the sender was declared dead, revive it and count the false suspicion.
        if (peer.isDead) {
          peer.isDead = false
          peer.mistakes++
          ctx.output({ type: 'lists', member: from, status: 'alive' })
        }
        // 3. Restart the sender's timeout.
        armTimeout(from, peer, ctx)
      },
      /** Stops this member permanently, as in a crash-stop failure. */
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
      /** Declares a member dead because no heartbeat arrived before its timeout. */
      silence({ members }, ctx, name) {
        members[String(name)]!.isDead = true
        ctx.output({ type: 'lists', member: name, status: 'dead' })
      },
    },
    picture({ members }, _disk, { config }) {
      const peers = Object.values(members)
      const listed = (isDead: boolean) =>
        listCell(Object.keys(members).filter((name) => members[name]!.isDead === isDead))
      // A peer's first gap is assumed rather than measured.
      const measured = peers.flatMap(({ gaps }) => gaps.slice(1))
      const isStopped = Object.keys(members).length === 0
      return {
        isStopped,
        status: isStopped ? 'stopped' : '',
        values: { alive: listed(false), dead: listed(true) },
        details: {
          heard: Object.keys(members)
            .filter((name) => members[name]!.gaps.length > 0)
            .join(' '),
          gap: measured.length === 0 ? '' : `${Math.round(Math.max(...measured))} ms`,
          alarms: peers.map(({ mistakes, isDead }) => mistakes + Number(isDead)).join(' '),
          timeout: peers
            .map(({ mistakes }) => `${rule.patienceMs(config.patienceMs, mistakes) ?? '∞'} ms`)
            .join(' '),
        },
      }
    },
  })
}

/**
 * Returns how long a member can be silent before its suspicion level reaches `phi` (Hayashibara et al., The φ
 * Accrual Failure Detector, 2004). Only one in 10^phi inter-arrival times is expected to be longer. As in
 * Cassandra, inter-arrival times are assumed to be exponentially distributed.
 */
function phiTimeoutMs(phi: number, gaps: readonly number[]): number {
  const mean = gaps.reduce((sum, gap) => sum + gap, 0) / gaps.length
  return Math.round(phi * Math.LN10 * mean)
}

export const membershipLabel = labelBy({
  beat: ['heartbeat'],
  stop: 'stop running',
  lists: ({ member, status }) => `${member} is ${status}`,
  begin: 'all are alive',
})

export const heartbeats = defineProtocol({
  name: 'heartbeats',
  source:
    'Chandra & Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, Journal of the ACM 43(2), 1996',
  says: 'members send heartbeats to each other and declare a silent member dead',
  cluster: ['a', 'b'],
  rules,
  roles: (rule) => ({ member: member(rule) }),
  params: {
    beatMs: { default: 50, says: 'the heartbeat interval' },
    patienceMs: { default: 100, says: 'the initial timeout' },
    phi: {
      default: 0,
      says: 'a member is dead when phi, computed from past gaps, passes this number; 0: after patienceMs',
    },
  },
  assign: (names, config) => assignAlike('member', names, config),
  requests: { stop: { to: 'member', fields: {}, says: 'stops this member permanently' } },
  tolerates: [
    { faults: BENIGN_FAULTS, except: UNRELIABLE },
    {
      faults: BENIGN_FAULTS,
      names: ['a', 'b', 'c'],
      params: { beatMs: 100, patienceMs: 150 },
      limits: { delayMs: 120 },
      except: UNRELIABLE,
    },
    {
      faults: BENIGN_FAULTS,
      params: { beatMs: 100, phi: 8 },
      limits: { calmMs: 30_000 },
      except: UNRELIABLE,
    },
  ],
  properties: membershipProperties,
  load: stopsOne,
  label: membershipLabel,
})
