/** The rules of the task, and a monitor that tracks every state in which a correct breaker could be. */
import { move, type Random, type Specification } from 'splitbrain/checks'

export const rules = {
  once: {
    says: 'Reply exactly once to every call.',
    hint: "Keep each call's message under its id, reply to that message, and delete it when the call ends.",
  },
  decide: {
    says: 'Either forward a call to the service at once, with the same `id`, or reply `call_refused` at once.',
    hint: 'Every path through the call handler has to do exactly one of the two.',
    section: 'Circuit breakers',
    card: 'otherwise call the service',
  },
  result: {
    says: 'When the result of a forwarded call arrives in time, reply at once: `call_ok` if it has `ok: true` (the call **succeeds**), and otherwise `call_failed` (it **fails**).',
    hint: "Look up the call by the result's id, and reply to its caller whatever state the breaker is in.",
  },
  timeout: {
    says: 'A call that has no result `timeoutMs` after it was forwarded fails at that moment, and gets `call_failed`.',
    hint: 'Give each call its own timer, ctx.arm("timeout", timeoutMs, id), and let it run even if the breaker changes state.',
    section: 'Circuit breakers',
    card: 'add the outcome to `window`',
  },
  closed: {
    says: '**Closed** is the initial state: forward every call, and stay closed until the next rule applies.',
    hint: 'The window holds only the last `calls` outcomes since the breaker closed. Check for old outcomes, probes that ended after it closed, rounding, and timers left over from an earlier state.',
    section: 'Circuit breakers',
    card: 'empty `window`',
  },
  trip: {
    says: 'Open as soon as at least `calls` calls have ended since the breaker closed, and at least `percent` percent of the last `calls` of them have failed.',
    hint: 'Slide the window by one and test it after every call that ends, including successes and timeouts. Compare 100 * failed >= percent * calls in integers, because a division rounds.',
    section: 'Circuit breakers',
    card: 'if `window` is full',
  },
  open: {
    says: '**Open:** refuse every call and forward nothing for `waitMs`, then become half-open.',
    hint: 'Start the wait each time the breaker opens, and let nothing else shorten or restart it.',
    section: 'Circuit breakers',
    card: 'become half-open',
  },
  probes: {
    says: '**Half-open:** forward the first `probes` calls as probes, and refuse all others.',
    hint: 'Count probes when you forward them, not when they end, and reset the count each time the breaker becomes half-open.',
    section: 'Circuit breakers',
    card: 'if open, or half-open with `P` probes sent',
  },
  verdict: {
    says: 'When all `probes` probes have ended, open again if at least `percent` percent of them have failed, and otherwise close.',
    hint: 'Judge only the probes of this half-open period, out of `probes` rather than `calls`. A probe that times out has failed. No timer from an earlier state may change the verdict.',
    section: 'Circuit breakers',
    card: 'else if `window` is full',
  },
  stale: {
    says: 'A call counts only once, and only if the breaker has not changed state since forwarding it; a refused call never counts.',
    hint: 'Number the state changes, store the number with each call, and count the outcome only if it still matches. Ignore results of calls that have ended, and never count a refused call.',
    section: 'Circuit breakers',
    card: 'add the outcome to `window`',
  },
  clock: {
    says: 'If the clock jumps while the breaker is open, it may become half-open early, but it must do so within twice `waitMs` of opening or within `waitMs` of the next call, whichever is later.',
    hint: 'A stored ctx.now() can end up in the future. Detect that and restart the wait once, or use a timer.',
  },
}

type Rule = (typeof rules)[keyof typeof rules]
type In = { type: 'call'; id: string } | { type: 'result'; id: string; ok: boolean }
type Out = { type: 'call'; id: string } | { type: 'call_ok' | 'call_failed' | 'call_refused' }

/** One state that would explain the breaker's behavior so far. */
interface Mode {
  readonly is: 'closed' | 'open' | 'half-open'
  readonly sinceMs: number
  /** The calls forwarded in this state, and the window of their outcomes. */
  readonly calls: readonly string[]
  readonly ends: readonly boolean[]
  /** An open breaker may be half-open from `earliestMs` on, and must be after `latestMs`. */
  readonly earliestMs: number
  readonly latestMs: number
  /** Whether the clock has jumped since the last call. */
  readonly hasJumped: boolean
  /** The rule to cite if the next call contradicts this state. */
  readonly rule: Rule
}

interface Call {
  readonly id: string
  forwardedMs: number | null
  /** The service's result, which is the same in every duplicate. */
  ok: boolean | null
  isOver: boolean
}

const AWKWARD_IDS = ['', 'constructor', '0', 'wait', 'null', '1', '01', '10']
/** Thresholds that floating point misses: 29 / 50 * 100 is less than 58, and 28 / 100 * 25 is more than 7. */
const INEXACT = [
  { size: 50, percent: 58 },
  { size: 25, percent: 28 },
]
const HOUR_MS = 3_600_000
/** How late a timer may fire. */
const SLACK_MS = 1
/** An answer may leave the timers of ended calls running, and the driver rejects 200 firings at once. */
const MAX_TIMERS = 150

/** Each stage adds one difficulty to the previous one, so that a failure cites the rule at fault. */
export const STAGES = ['prompt results', 'old calls', 'clock jumps'] as const

export const specification = (stage: (typeof STAGES)[number]): Specification<In, Out, never> => ({
  node: 'breaker',
  rules,
  sends: { call: { id: 'string' }, call_ok: {}, call_failed: {}, call_refused: {} },
  outputs: {},
  crashes: false,
  duplicates: stage !== 'prompt results',
  waitsMs: [1, 20],
  restMs: 1100,
  calls: stage === 'clock jumps' ? 3000 : 7000,
  setup(trial, random) {
    // These need long traces, so the first stage leaves them out.
    const inexact = stage === 'old calls' && random.chance(0.2) ? random.choose(INEXACT) : null
    const size =
      inexact?.size ?? (random.chance(0.03) ? 101 : random.choose([1, 2, 2, 3, 3, 4, 4, 5, 7, 10, 12]))
    const probes = inexact?.size ?? random.choose([1, 2, 2, 3, 3, 4, 5, 11])
    const percent =
      inexact?.percent ?? random.choose([50, 50, 1, 20, 25, 30, 33, 34, 40, 60, 66, 67, 70, 75, 100])
    const timeoutMs = random.choose([100, 50, 300, 1000, 30_000])
    const waitMs = random.choose([1000, 40, 200, 5000, 60_000])
    const awkwardIds = random.chance(0.5) ? AWKWARD_IDS : []
    const jumps = stage === 'clock jumps' ? [-HOUR_MS, HOUR_MS, -waitMs / 2] : []
    const hasOldCalls = stage !== 'prompt results'
    const calls = new Map<string, Call>()
    const byOperation = new Map<string, Call>()
    const callTimes: number[] = []

    const enter = (is: Mode['is'], rule: Rule): Mode => {
      const [earliestMs, latestMs] = [trial.now + waitMs, trial.now + waitMs + SLACK_MS]
      return { is, sinceMs: trial.now, calls: [], ends: [], earliestMs, latestMs, hasJumped: false, rule }
    }
    let modes = [enter('closed', rules.closed)]
    const keep = (next: readonly Mode[]): void => {
      modes =
        next.length === 1 ? [...next] : [...new Map(next.map((one) => [JSON.stringify(one), one])).values()]
    }

    /** Returns the states that a call can find. A breaker without a timer notices a jump only now. */
    function atCall(mode: Mode): Mode[] {
      if (mode.is !== 'open') return [mode]
      const latestMs = Math.max(mode.latestMs, mode.hasJumped ? trial.now + waitMs + SLACK_MS : 0)
      const rule = mode.rule === rules.clock || mode.rule === rules.stale ? mode.rule : rules.open
      return [
        ...(trial.now <= latestMs ? [{ ...mode, latestMs, hasJumped: false }] : []),
        ...(trial.now >= mode.earliestMs ? [enter('half-open', rule)] : []),
      ]
    }

    function decide(id: string, isForwarded: boolean): void {
      const before = modes.flatMap(atCall)
      keep(
        before.flatMap((mode): Mode[] => {
          const isProbing = mode.is === 'half-open'
          const canForward = mode.is === 'closed' || (isProbing && mode.calls.length < probes)
          const canRefuse = !canForward || (isProbing && mode.calls.length > mode.ends.length)
          if (!(isForwarded ? canForward : canRefuse)) return []
          const isConfirmed = mode.rule === rules.trip || mode.rule === rules.verdict
          const rule = isProbing
            ? rules.probes
            : isConfirmed
              ? mode.is === 'open'
                ? rules.open
                : rules.closed
              : mode.rule
          return [{ ...mode, rule, calls: isForwarded ? [...mode.calls, id] : mode.calls }]
        }),
      )
      const { is, sinceMs, calls, ends, rule } = before[0]!
      trial.must(modes.length > 0, rule, () => {
        const failed = ends.filter((ok) => !ok).length
        const detail = {
          closed: `with ${failed} failed of ${ends.length} in its window`,
          open: `having opened ${trial.now - sinceMs} ms ago`,
          'half-open': `with ${calls.length} probes sent and ${ends.length} ended`,
        }[is]
        const config = `calls=${size}, percent=${percent}, probes=${probes}, waitMs=${waitMs}`
        return `breaker ${isForwarded ? 'forwarded' : 'refused'} the call "${id}", but it should be ${is}, ${detail} (${config})`
      })
      trial.done(`forward or refuse the call "${id}"`)
    }

    const afterOldCall = (mode: Mode): Mode => (stage === 'old calls' ? { ...mode, rule: rules.stale } : mode)

    function count(mode: Mode, id: string, ok: boolean): Mode[] {
      if (!mode.calls.includes(id)) return [afterOldCall(mode)]
      const isProbing = mode.is === 'half-open'
      const enough = isProbing ? probes : size
      const ends = [...mode.ends, ok].slice(-enough)
      const isBad = 100 * ends.filter((one) => !one).length >= percent * enough
      const opened = isBad ? [enter('open', isProbing ? rules.verdict : rules.trip)] : []
      if (ends.length < enough) return [{ ...mode, ends }, ...(isProbing ? opened : [])]
      if (isBad) return opened
      return [isProbing ? enter('closed', rules.verdict) : { ...mode, ends }]
    }

    function call(caller: string): Call {
      const oldestMs = callTimes.at(-MAX_TIMERS)
      if (oldestMs !== undefined && trial.now <= oldestMs + timeoutMs) trial.wait(timeoutMs + 2)
      callTimes.push(trial.now)
      const id = awkwardIds[calls.size] ?? `c${calls.size}`
      calls.set(id, { id, forwardedMs: null, ok: null, isOver: false })
      trial.deliver(caller, { type: 'call', id })
      return calls.get(id)!
    }
    function answer(one: Call, ok: boolean): void {
      if (one.forwardedMs === null) return
      trial.deliver('service', { type: 'result', id: one.id, ok: one.ok ?? ok })
    }
    /**
     * Plays a whole window or set of probes, with just enough failures to open the breaker or one fewer.
     * `meanwhile` happens before the first call, or while one of the calls is outstanding.
     */
    function playState(opens: boolean, random: Random, meanwhile?: () => void): void {
      if (modes[0]!.is === 'open') trial.wait(waitMs + 2)
      const length = modes[0]!.is === 'closed' ? size : probes
      const failures = Math.ceil((percent * length) / 100) - (opens ? 0 : 1)
      const outcomes = Array.from({ length }, (_, i) => i >= failures)
      const at = meanwhile && random.integer(-1, length - 1)
      if (at === -1) meanwhile!()
      for (const [i, ok] of random.sample(outcomes, length).entries()) {
        const one = call('ann')
        if (i === at) meanwhile!()
        answer(one, ok)
      }
    }
    function jump(ms: number): void {
      trial.setClock(ms)
      modes = modes.map((mode) => {
        if (mode.is !== 'open') return mode
        const latestMs = Math.max(mode.latestMs, mode.sinceMs + 2 * waitMs + SLACK_MS)
        return { ...mode, earliestMs: 0, latestMs, hasJumped: true, rule: rules.clock }
      })
    }
    const unanswered = (isOver: boolean) => (): string[] =>
      [...calls.values()]
        .filter((one) => one.forwardedMs !== null && one.ok === null && one.isOver === isOver)
        .map(({ id }) => id)

    return {
      identity: {
        self: 'breaker',
        peers: ['service'],
        config: { calls: size, probes, percent, timeoutMs, waitMs },
      },
      moves: {
        call: move(3, () => (hasOldCalls || modes[0]!.is !== 'closed' ? ['ann', 'bob'] : []), call),
        timeout: move(0.5, () => {
          call('ann')
          trial.wait(timeoutMs + 2)
        }),
        wholeCall: move(3, (random) => answer(call('ann'), random.chance(0.5))),
        result: move(3, unanswered(false), (id, random) => answer(calls.get(id)!, random.chance(0.5))),
        lateResult: move(1, hasOldCalls ? unanswered(true) : () => [], (id, random) =>
          answer(calls.get(id)!, random.chance(0.5)),
        ),
        wholeState: move(1.5, (random) => playState(random.chance(0.5), random)),
        // Calls stay outstanding while the breaker goes through several states, often back to the same one.
        stragglers: move(
          2,
          () => (hasOldCalls && timeoutMs > waitMs ? [1, 2, 4] : []),
          (count, random) => {
            const slow = Array.from({ length: count }, () => call('bob'))
            const timedOutMs = trial.now + timeoutMs + 2
            const end = (): void => {
              for (const one of slow) if (!random.chance(0.4)) answer(one, random.chance(0.3))
              if (!slow.every(({ isOver }) => isOver)) trial.wait(Math.max(0, timedOutMs - trial.now))
              if (modes[0]!.is === 'half-open' && random.chance(0.4))
                for (let n = 0; n < probes; n++) call('bob')
            }
            playState(true, random)
            if (!random.chance(0.3)) playState(random.chance(0.3), random)
            playState(random.chance(0.5), random, end)
          },
        ),
        wait: move(3, (random) => {
          const ms = random.choose([timeoutMs, waitMs])
          trial.wait(random.choose([ms + 2, ms - 2, ms / 2, 3 * ms]))
        }),
        jump: move(0.7, () => jumps, jump),
        jumpWhileOpen: move(
          1,
          () => jumps,
          (ms, random) => {
            if (modes[0]!.is !== 'open') playState(true, random)
            trial.wait(waitMs * random.choose([0, 0.3, 0.9]))
            jump(ms)
            for (let i = 0; i < 5; i++) {
              answer(call('ann'), true)
              trial.wait(0.6 * waitMs)
            }
          },
        ),
      },
      // A delayed result must not contradict one that has arrived in the meantime.
      mayRepeat: ({ body }) => body.type === 'result' && calls.get(body.id)!.ok !== !body.ok,
      mayInterrupt: () => hasOldCalls,
      received({ body, op }) {
        const { type, id } = body
        const one = calls.get(id)!
        if (body.type === 'result') one.ok = body.ok
        if (type === 'call') {
          byOperation.set(`${op!.client} ${op!.n}`, one)
          trial.owes(`forward or refuse the call "${id}"`, rules.decide, 0)
        } else if (!one.isOver) trial.owes(`relay the result of "${id}"`, rules.result, 0)
        else modes = modes.map(afterOldCall)
      },
      sent({ to, body, op }) {
        if (body.type === 'call') {
          const { id } = body
          const one = calls.get(id)
          const isAwaited = one?.isOver === false && to === 'service'
          trial.must(
            isAwaited,
            rules.decide,
            `breaker sent ${to} the call "${id}", which nobody is waiting for`,
          )
          if (one!.forwardedMs !== null) {
            const isOpen = modes.every(({ is, earliestMs }) => is === 'open' && trial.now < earliestMs)
            return trial.must(!isOpen, rules.open, `breaker sent the call "${id}" again while it was open`)
          }
          one!.forwardedMs = trial.now
          trial.owes(`time out the call "${id}"`, rules.timeout, timeoutMs + SLACK_MS)
          return decide(id, true)
        }
        const { type } = body
        const one = byOperation.get(`${to} ${op?.n}`)
        trial.must(one?.isOver === false, rules.once, `breaker sent ${type} to ${to} for no call in progress`)
        const { id, forwardedMs, ok } = one!
        one!.isOver = true
        trial.must(
          (type === 'call_refused') === (forwardedMs === null),
          rules.decide,
          `breaker replied ${type} to the call "${id}", which it had ${forwardedMs === null ? 'not ' : ''}forwarded`,
        )
        if (forwardedMs === null) return decide(id, false)
        const ageMs = trial.now - forwardedMs
        trial.must(
          type === 'call_ok' ? ok === true : ok === false || ageMs >= timeoutMs,
          ok === null && type === 'call_failed' ? rules.timeout : rules.result,
          `breaker replied ${type} to the call "${id}" after ${ageMs} ms, with ${ok === null ? 'no result' : `the result ok=${ok}`} (timeoutMs=${timeoutMs})`,
        )
        trial.done(`time out the call "${id}"`)
        trial.done(`relay the result of "${id}"`)
        keep(modes.flatMap((mode) => count(mode, id, type === 'call_ok')))
      },
    }
  },
})
