/**
 * One exchange of NTP's on-wire protocol (RFC 5905, section 8). The host estimates how far the server's clock is
 * ahead of its own, and bounds the error of that estimate. It doesn't adjust its clock.
 */

import { defineNode } from '../../node/node.ts'
import type { NodeSnapshot } from '../../world/pictures.ts'
import { property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { answered } from '../shared/clients.ts'
import { labelBy } from '../shared/labels.ts'
import { assertMillis } from '../timestamps/clockBound.ts'

/** The rules that the faulty variants in `spannerVariants.ts` override. */
interface ClockSyncRules {
  /** Returns the largest possible error of the offset, given the time that both messages spent in the network. */
  errorBound(delayMs: number): number
}

const rules: ClockSyncRules = {
  // In the worst case, one direction took all of the delay.
  errorBound: (delayMs) => delayMs / 2,
}

type Poll = { readonly type: 'poll'; readonly t1: number }
type Time = { readonly type: 'time'; readonly t1: number; readonly t2: number; readonly t3: number }
type Received = { readonly host: string; readonly t1: number; readonly t2: number }

interface Host {
  /** The time at which the unanswered poll was sent. */
  t1: number | null
  estimate: { readonly offsetMs: number; readonly boundMs: number } | null
}

interface Server {
  /** The polls that the server is processing, oldest first. */
  polls: Received[]
}

const signed = (ms: number): string => (ms > 0 ? `+${ms}` : String(ms))

/** Rounds to a microsecond, the resolution of the clocks. */
const rounded = (ms: number): number => Math.round(ms * 1000) / 1000 + 0

function host(rule: ClockSyncRules) {
  return defineNode<Host, { readonly type: 'sync' } | Time>({
    start: () => ({ t1: null, estimate: null }),
    on: {
      sync(state, request, ctx) {
        state.t1 = ctx.now()
        ctx.send('server', { type: 'poll', t1: state.t1 })
        ctx.reply(request, { type: 'sync_ok' })
      },
      time(state, { body: { t1, t2, t3 } }, ctx) {
        // A duplicate, or the reply to an earlier poll.
        if (t1 !== state.t1) return
        const t4 = ctx.now()
        const delayMs = t4 - t1 - (t3 - t2)
        const offsetMs = (t2 - t1 + (t3 - t4)) / 2
        state.t1 = null
        state.estimate = { offsetMs: rounded(offsetMs), boundMs: rounded(rule.errorBound(delayMs)) }
        ctx.output({ type: 'estimate', t4, ...state.estimate })
      },
    },
    picture: ({ estimate }) => ({
      values: { offset: estimate && `${signed(estimate.offsetMs)} +/- ${estimate.boundMs} ms` },
    }),
  })
}

const server = defineNode<Server, Poll, { readonly processingMs: number }>({
  start: () => ({ polls: [] }),
  on: {
    poll(state, { from, body }, ctx) {
      state.polls.push({ host: from, t1: body.t1, t2: ctx.now() })
      if (state.polls.length === 1) ctx.arm('reply', ctx.config.processingMs)
    },
  },
  timers: {
    reply(state, ctx) {
      for (const { host, t1, t2 } of state.polls) ctx.send(host, { type: 'time', t1, t2, t3: ctx.now() })
      state.polls = []
    },
  },
})

/** A property can't read the clocks, so it knows the true offset, 0, only until one of them is changed. */
const withinBound = property<{ readonly areClocksEqual: boolean; readonly wrong: string | null }>({
  name: 'WithinBound',
  says: 'Within bound: if two clocks agree, the estimated offset is no larger than its error bound',
  first: { areClocksEqual: true, wrong: null },
  see(fold, seen) {
    if (seen.kind === 'disturbance' && seen.what === 'clock') return { ...fold, areClocksEqual: false }
    if (seen.kind !== 'output' || !fold.areClocksEqual) return fold
    const offsetMs = Number(seen.body['offsetMs'])
    if (Math.abs(offsetMs) <= Number(seen.body['boundMs'])) return fold
    return {
      ...fold,
      wrong: `${seen.node} measured an offset of ${signed(offsetMs)} ms, but the clocks agree`,
    }
  },
  judge: { kind: 'always', broken: ({ wrong }) => wrong, excused: ({ areClocksEqual }) => !areClocksEqual },
})

export const clockSync = defineProtocol({
  name: 'clock-sync',
  source: 'RFC 5905, Network Time Protocol Version 4, 2010, section 8',
  says: "a host that estimates its clock's offset from a time server, and the error of that estimate",
  cluster: ['host', 'server'],
  rules,
  roles: (rule) => ({ host: host(rule), server }),
  params: { processingMs: { default: 2, says: 'how long the server takes to answer a poll' } },
  assign(names, config) {
    assertMillis('processingMs', config['processingMs'])
    if (!names.includes('server')) throw new RangeError('clock-sync needs a node named server')
    const roleOf = (name: string): string => (name === 'server' ? 'server' : 'host')
    return Object.fromEntries(
      names.map((name) => [name, { role: roleOf(name), peers: names.filter((one) => one !== name), config }]),
    )
  },
  requests: { sync: { to: 'host', fields: {}, says: 'starts an exchange with the time server' } },
  properties: [withinBound, answered],
  tolerates: [{ faults: ['loss', 'duplicate', 'crash', 'partition', 'pause', 'delay'] }],
  label: labelBy({
    poll: ({ t1 }) => ['poll', `sent at T1=${t1}`],
    time: ({ t2, t3 }) => ['time', `T2=${t2}, T3=${t3}`],
    estimate: ({ t4, offsetMs, boundMs }) => `T4=${t4}: offset ${signed(Number(offsetMs))} +/- ${boundMs} ms`,
  }),
  pictures: {
    holds({ role, state, timers }: NodeSnapshot<Host & Server>) {
      if (role === 'server') return state.polls.map(({ t2 }) => ({ text: `T2=${t2} T3=${timers[0]?.dueMs}` }))
      return state.t1 === null ? [] : [{ text: `round trip, T1=${state.t1}` }]
    },
  },
})
