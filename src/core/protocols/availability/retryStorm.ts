/**
 * A retry storm, in which a service stalls for a few seconds and retries keep it overloaded afterward
 * (Bronson et al., Metastable Failures in Distributed Systems, HotOS 2021). Each node simulates one service
 * together with its clients.
 */
import { defineNode } from '../../node/node.ts'
import { type Observation, property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { answered } from '../shared/clients.ts'
import { labelBy } from '../shared/labels.ts'
import { IDLE, type Load, type Overload, type Policy, type SecondStats, simulateSecond } from './overload.ts'

type Config = Policy & Load

interface State {
  habits: Policy
  now: Overload
  startedMs: number
  /**
   * Statistics for each second since startup. The simulation derives elapsed time from the length of this
   * list, because the node's clock may jump.
   */
  seconds: SecondStats[]
}

/** A request to change the policy. A null field keeps its current value. */
type Change = { readonly type: 'change' } & { readonly [name in keyof Policy]: Policy[name] | null }

const service = defineNode<State, Change, Config>({
  start(ctx) {
    const { attempts, budget, breaker, limit, queue, skips } = ctx.config
    ctx.arm('second', 1000)
    return {
      habits: { attempts, budget, breaker, limit, queue, skips },
      now: { ...IDLE, nextCallUs: ctx.now() * 1000 },
      startedMs: ctx.now(),
      seconds: [],
    }
  },
  on: {
    /** Changes the retry and load shedding policy while the service runs. */
    change(state, message, ctx) {
      const { type: _type, ...wanted } = message.body
      const changes = Object.entries(wanted).filter(([, value]) => value !== null)
      const habits = { ...state.habits, ...Object.fromEntries(changes) }
      const problem = policyError(habits)
      if (problem !== null) return ctx.reply(message, { type: 'error', code: 12, text: problem })
      state.habits = habits
      ctx.reply(message, { type: 'change_ok' })
    },
  },
  timers: {
    /** Simulates one second of calls, timeouts and retries. */
    second(state, ctx) {
      const load = ctx.config
      const fromMs = state.startedMs + 1000 * state.seconds.length
      const second = simulateSecond(state.now, fromMs * 1000, load, state.habits)
      state.seconds.push(second)
      const isStalled = fromMs < load.stallAtMs + load.stallMs
      ctx.output({ type: 'second', ...second, calls: load.callsPerSecond, isStalled })
      ctx.arm('second', 1000)
    },
  },
  view: ({ seconds, now }) => ({ ...seconds.at(-1), queue: now.vain + now.waiting.length - now.taken }),
  picture({ seconds, now, startedMs }, _disk, { config }) {
    const { load = 0, answered = 0, refused = 0 } = seconds.at(-1) ?? {}
    const queue = now.vain + now.waiting.length - now.taken
    const stalledMs = startedMs + 1000 * seconds.length - config.stallAtMs
    const isStalled = stalledMs > 0 && stalledMs <= config.stallMs
    return {
      values: { 'load/s': load, 'goodput/s': answered, 'rejected/s': refused, queue },
      details: { time: `${seconds.length}s${isStalled ? ' (stall)' : ''}` },
    }
  },
})

/** Returns an error message if the policy is invalid, or null. */
function policyError({ attempts, budget, breaker, limit, queue, skips }: Policy): string | null {
  if (!(Number.isInteger(attempts) && attempts >= 1 && attempts <= 10))
    return `attempts is a whole number from 1 to 10, not ${attempts}`
  for (const [name, value] of Object.entries({ budget, limit, queue }))
    if (value !== 'none' && !(typeof value === 'number' && value >= 0))
      return `${name} is a number from 0 on, or none, not ${value}`
  if (breaker !== 'on' && breaker !== 'off') return `breaker is on or off, not ${breaker}`
  return skips === 'nothing' || skips === 'hopeless' ? null : `skips is nothing or hopeless, not ${skips}`
}

function loadError({ callsPerSecond, serviceMs, timeoutMs, stallAtMs, stallMs }: Load): string | null {
  for (const [name, value] of Object.entries({ timeoutMs, stallAtMs, stallMs }))
    if (!(Number.isFinite(value) && value >= 0)) return `${name} is a number from 0 on, not ${value}`
  if (!(callsPerSecond >= 1 && callsPerSecond <= 1000))
    return `callsPerSecond is 1 to 1000, not ${callsPerSecond}`
  return serviceMs >= 1 ? null : `serviceMs is 1 or more, not ${serviceMs}`
}

/** The health of one service since its stall ended. */
type Health = {
  readonly seconds: number
  /** The number of consecutive seconds in which at least 95% of calls succeeded. */
  readonly good: number
  /** The number of consecutive seconds in which no call succeeded. */
  readonly bad: number
  readonly wasDown: boolean
  readonly isBack: boolean
}
type Services = { readonly [node: string]: Health }

const INITIAL_HEALTH: Health = { seconds: 0, good: 0, bad: 0, wasDown: false, isBack: false }

function trackHealth(services: Services, seen: Observation): Services {
  if (seen.kind !== 'output' || seen.body.type !== 'second' || seen.body['isStalled'] === true)
    return services
  const before = services[seen.node] ?? INITIAL_HEALTH
  const answered = Number(seen.body['answered'])
  const good = answered >= 0.95 * Number(seen.body['calls']) ? before.good + 1 : 0
  const bad = answered === 0 ? before.bad + 1 : 0
  const now = {
    seconds: before.seconds + 1,
    good,
    bad,
    wasDown: before.wasDown || bad >= 5,
    isBack: before.isBack || good >= 5,
  }
  return { ...services, [seen.node]: now }
}

const recovers = property<Services>({
  name: 'Recovers',
  says: 'Recovers: within a minute of a stall, calls succeed again for 5 seconds in a row',
  first: {},
  see: trackHealth,
  judge: {
    kind: 'always',
    broken(services) {
      const down = Object.entries(services).find(([, { seconds, isBack }]) => seconds >= 60 && !isBack)
      return down === undefined
        ? null
        : `one minute after the stall, calls to ${down[0]} are still timing out`
    },
  },
})

const staysDown = property<Services>({
  name: 'StaysDown',
  says: 'Stays down: a service with no successful calls for 5 seconds after its stall never recovers',
  byName: true,
  first: {},
  see: trackHealth,
  judge: {
    kind: 'always',
    broken(services) {
      const back = Object.entries(services).find(([, { wasDown, isBack }]) => wasDown && isBack)
      return back === undefined ? null : `${back[0]} is back`
    },
  },
})

export const retryStorm = defineProtocol({
  name: 'retry-storm',
  source: 'Bronson et al., Metastable Failures in Distributed Systems, HotOS 2021',
  says: 'a service that stalls and callers that retry; each node simulates both',
  cluster: ['shop'],
  rules: {},
  roles: () => ({ service }),
  params: {
    callsPerSecond: { default: 80, says: 'the rate of new calls, excluding retries' },
    serviceMs: { default: 10, says: 'how long the service works on one call' },
    timeoutMs: { default: 1000, says: 'how long a caller waits for a response' },
    stallAtMs: { default: 10_000, says: 'when the service stalls' },
    stallMs: { default: 5000, says: 'how long the stall lasts' },
    attempts: { default: 3, says: 'the maximum number of attempts per call' },
    budget: {
      default: 'none',
      says: 'the retry budget per call, such as 0.1, or none for no limit',
    },
    breaker: { default: 'off', says: 'on: callers have a circuit breaker' },
    limit: { default: 'none', says: 'how many calls a second the service admits' },
    queue: { default: 'none', says: 'how many calls may wait at the service' },
    skips: {
      default: 'nothing',
      says: 'hopeless: the service drops calls that it cannot finish before their deadline',
    },
  },
  assign(names, config) {
    const problem = policyError(config as Config) ?? loadError(config as Config)
    if (problem !== null) throw new RangeError(problem)
    return Object.fromEntries(names.map((name) => [name, { role: 'service', peers: [], config }]))
  },
  requests: {
    change: {
      to: 'service',
      fields: { attempts: null, budget: null, breaker: null, limit: null, queue: null, skips: null },
      says: 'changes settings while the service runs',
    },
  },
  properties: [answered, recovers, staysDown],
  // Each node simulates a service, its clients and the stall, so there is no network to inject faults into.
  tolerates: [],
  label: labelBy({ second: '' }),
})
