/**
 * A shop with a circuit breaker, which stops calling an unresponsive service and later probes it (Nygard,
 * Release It!, 2007). Failures are counted as in Resilience4j.
 */
import { ownValue } from '../../base/ownValue.ts'
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { answered, yields } from '../shared/clients.ts'
import { labelBy } from '../shared/labels.ts'
import { isSameRequest, type Requester } from '../shared/requesters.ts'
import { recovers, spares } from './breakerProperties.ts'
import { type Mode, nextMode } from './breakerState.ts'
import { checkoutLabel } from './fallback.ts'

interface BreakerRules {
  /**
   * Returns true if a call may be sent. `probesSent` counts the calls since the breaker became half-open, and
   * `probes` is the maximum number of such calls.
   */
  mayAsk(mode: Mode, probesSent: number, probes: number): boolean
  /**
   * Returns true if a call's outcome is recorded. `isCurrent` is false if the breaker changed state while the
   * call was pending.
   */
  counts(isCurrent: boolean): boolean
  /** Returns true if a timeout counts as a failure. */
  isFailure(mode: Mode): boolean
}

const rules: BreakerRules = {
  mayAsk: (mode, probesSent, probes) => mode === 'closed' || (mode === 'half-open' && probesSent < probes),
  counts: (isCurrent) => isCurrent,
  isFailure: () => true,
}

type Config = {
  readonly calls: number
  readonly percent: number
  readonly probes: number
  readonly waitMs: number
  readonly patienceMs: number
  readonly pages: number
  readonly refreshMs: number
  readonly lateFailures?: true
}

type ToShop =
  { readonly type: 'checkout'; readonly order: string } | { readonly type: 'suggest'; readonly order: string }

/** A pending call to the suggestion service, made for a checkout or a page refresh. */
interface Call {
  /** The client to reply to, or null for a page refresh. */
  readonly client: Requester | null
  /** Later requests for the same order, which share the call. */
  readonly others?: readonly Requester[]
  /** Whether the breaker has stayed in the same state since the call was sent. */
  readonly isCurrent: boolean
}

interface State {
  breaker: Mode
  /** The sliding window of outcomes since the last state transition (true for a success). */
  outcomes: boolean[]
  probesSent: number
  /** Pending calls, keyed by order ID or page name. */
  calls: { [order: string]: Call }
}

function shop(rule: BreakerRules) {
  /** Requests suggestions, or responds without them if the breaker rejects the call. */
  function callService(state: State, order: string, client: Requester | null, ctx: Context<Config>): void {
    const { calls, probes, patienceMs } = ctx.config
    // 1. Fail fast if the breaker is open, or if it is half-open and has no probes left.
    if (!rule.mayAsk(state.breaker, state.probesSent, probes))
      return respond(order, client, 'without suggestions', ctx)
    // 2. Share a pending call for the same order. Two calls would use up two probes but have only one
    // outcome, so a half-open breaker could wait forever.
    const pending = ownValue(state.calls, order)
    if (pending !== undefined) {
      if (client !== null) state.calls[order] = joined(pending, client)
      return
    }
    // 3. While half-open, count the call as a probe.
    if (state.breaker === 'half-open') state.probesSent = Math.min(probes, state.probesSent + 1)
    state.calls[order] = { client, isCurrent: true }
    // 4. Call the service with a timeout.
    ctx.arm('patience', patienceMs, order)
    ctx.output({ type: 'asks', order, calls })
    ctx.send(ctx.peers[0]!, { type: 'ask', order })
  }

  /** Completes a call and records its outcome, which may change the breaker's state. */
  function complete(state: State, order: string, isSuccess: boolean, ctx: Context<Config>): void {
    let call = state.calls[order]
    if (call === undefined) return
    delete state.calls[order]
    ctx.disarm('patience', order)
    ctx.output({ type: isSuccess ? 'succeeded' : 'failed', order })
    // 1. Respond to the clients, without suggestions if the call failed.
    for (const client of [call.client, ...(call.others ?? [])])
      respond(order, client, isSuccess ? 'all' : 'without suggestions', ctx)
    // 2. Ignore the outcome if the breaker has changed state since the call was sent.
    if (ctx.config.lateFailures && !isSuccess) call = { ...call, isCurrent: true }
    if (!rule.counts(call.isCurrent) || !(isSuccess || rule.isFailure(state.breaker))) return
    // 3. Add the outcome to the sliding window.
    const windowSize = state.breaker === 'closed' ? ctx.config.calls : ctx.config.probes
    state.outcomes = [...state.outcomes, isSuccess].slice(-windowSize)
    // 4. Once the window is full, open or close the breaker according to the failure rate.
    const mode = nextMode(state.breaker, state.outcomes, { windowSize, percent: ctx.config.percent })
    if (mode !== null) transition(state, mode, ctx)
  }

  function transition(state: State, mode: Mode, ctx: Context<Config>): void {
    // 1. Enter the new state with an empty window.
    state.breaker = mode
    state.outcomes = []
    state.probesSent = 0
    // 2. Exclude the pending calls from the new window.
    for (const [order, call] of Object.entries(state.calls))
      state.calls[order] = { ...call, isCurrent: false }
    // 3. If the breaker opens, schedule its move to half-open.
    if (mode === 'open') ctx.arm('wait', ctx.config.waitMs)
    else ctx.disarm('wait')
    ctx.output({ type: mode, probes: ctx.config.probes })
  }

  return defineNode<State, ToShop, Config>({
    start(ctx) {
      if (ctx.boot === 'restart') ctx.output({ type: 'new breaker' })
      for (let page = 1; page <= ctx.config.pages; page++) refreshLater(`page ${page}`, ctx)
      return { breaker: 'closed', outcomes: [], probesSent: 0, calls: {} }
    },
    on: {
      checkout: (state, { from, op, body: { order } }, ctx) => callService(state, order, { from, op }, ctx),
      suggest: (state, { body: { order } }, ctx) => complete(state, order, true, ctx),
    },
    timers: {
      /** Counts a timeout as a failure. */
      patience: (state, ctx, order) => complete(state, String(order), false, ctx),
      /** Lets probes through after the breaker has been open for `waitMs`. */
      wait: (state, ctx) => transition(state, 'half-open', ctx),
      refresh(state, ctx, page) {
        if (state.calls[String(page)] === undefined) callService(state, String(page), null, ctx)
        refreshLater(String(page), ctx)
      },
    },
    picture: ({ breaker, outcomes, calls, probesSent }, _disk, { config }) => ({
      values: {
        breaker,
        window: listCell(outcomes.map((isSuccess) => (isSuccess ? 'ok' : 'fail'))),
        pending: Object.keys(calls).length,
      },
      details: { admission: rule.mayAsk(breaker, probesSent, Number(config.probes)) ? 'allowed' : 'refused' },
    }),
  })
}

/** Adds a request to a pending call, unless it is a duplicate of one that already shares the call. */
function joined(call: Call, client: Requester): Call {
  const isKnown = [call.client, ...(call.others ?? [])].some(
    (one) => one !== null && isSameRequest(one, client),
  )
  return isKnown ? call : { ...call, others: [...(call.others ?? []), client] }
}

function respond(order: string, client: Requester | null, harvest: string, ctx: Context<Config>): void {
  if (client === null) ctx.output({ type: 'shows', page: order, harvest })
  else ctx.reply(client, { type: 'checkout_ok', order, harvest })
}

function refreshLater(page: string, ctx: Context<Config>): void {
  ctx.arm('refresh', ctx.config.refreshMs, page)
}

const advice = defineNode<object, { readonly type: 'ask'; readonly order: string }>({
  start: () => ({}),
  on: { ask: (_state, { from, body: { order } }, ctx) => ctx.send(from, { type: 'suggest', order }) },
  picture: () => ({}),
})

export const circuitBreaker = defineProtocol({
  name: 'circuit-breaker',
  source:
    'Nygard, Release It!, 2007, chapter 5; the counts and their names: Resilience4j, CircuitBreakerConfig',
  says: 'a shop whose circuit breaker stops calling an unresponsive service and probes it later',
  cluster: ['shop', 'advice'],
  rules,
  roles: (rule) => ({ shop: shop(rule), advice }),
  params: {
    calls: { default: 2, says: 'the number of calls in the sliding window' },
    percent: { default: 50, says: 'the failure rate, in percent, that opens the breaker' },
    probes: { default: 1, says: 'how many calls are sent while it is half-open' },
    waitMs: { default: 200, says: 'how long it stays open' },
    patienceMs: { default: 50, says: 'how long the shop waits for suggestions' },
    pages: { default: 0, says: 'the number of pages that periodically refresh their suggestions' },
    refreshMs: { default: 100, says: 'how often a page refreshes' },
    lateFailures: { default: false, says: 'whether a failure counts even if the breaker has changed state' },
  },
  assign([own, other, ...more], { lateFailures = false, ...usual }) {
    if (own === undefined || other === undefined || more.length > 0)
      throw new RangeError('circuit-breaker needs two nodes, such as: shop advice')
    if (typeof lateFailures !== 'boolean')
      throw new RangeError(`lateFailures must be true or false, not ${String(lateFailures)}`)
    const config = lateFailures ? { ...usual, lateFailures } : usual
    return {
      [own]: { role: 'shop', peers: [other], config },
      [other]: { role: 'advice', peers: [own], config: {} },
    }
  },
  requests: { checkout: { to: 'shop', fields: { order: 'o1' }, says: 'pays for what is in the basket' } },
  properties: [yields, spares, recovers, { ...answered, quiet: true }],
  tolerates: [
    // The shop times out after 50 ms, so a slower network would look like an outage.
    {
      faults: BENIGN_FAULTS,
      params: { pages: 2 },
      limits: { delayMs: 10 },
      staysDown: {
        count: 1,
        among: ['advice'],
        probe: { type: 'checkout', order: 'probe' },
        except: { Recovers: 'the breaker stays open while the service is down' },
      },
    },
    {
      faults: BENIGN_FAULTS,
      params: { pages: 3, calls: 4, percent: 75, probes: 2, patienceMs: 250, refreshMs: 300 },
    },
  ],
  label: labelBy(
    {
      asks: '',
      succeeded: '',
      failed: '',
      shows: ({ page, harvest }) => (harvest === 'all' ? `${page}` : `${page} (degraded)`),
      closed: 'breaker closed',
      open: 'breaker open',
      'half-open': 'breaker half-open',
    },
    checkoutLabel,
  ),
})
