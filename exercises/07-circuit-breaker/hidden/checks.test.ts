/** The hidden checks of the circuit breaker, ordered by level. */
import {
  conforming,
  expecting,
  explored,
  inTwoSeries,
  type ScriptedRun,
  scenariosOn,
  simulated,
  type TaskRule,
} from 'splitbrain/checks'
import { describe, expect, test } from 'vitest'
import { expectRulesAfterSilence } from '../../shared/longSilence.ts'
import {
  answered,
  call,
  callerOf,
  calmSucceeds,
  cluster,
  end,
  honest,
  isPassedOn,
  isRefused,
  type Options,
  play,
  protocol,
  start,
  told,
} from './cluster.ts'
import { expectRulesAtLargeSizes } from './sizes.ts'
import { rules, STAGES, specification } from './specification.ts'

scenariosOn(() => [protocol()])

const HOUR_US = 3_600_000_000

function expectTold(run: ScriptedRun, id: string, answer: string, when: string): void {
  const answers = told(run, id)
  if (answers.length !== 1 || answers[0] !== answer)
    run.fail(
      `${when}, the caller of "${id}" had received ${answers.join(' and ') || 'no reply'} instead of ${answer}`,
      answers.length > 1 ? rules.once : undefined,
    )
}

function expectOpen(run: ScriptedRun, isOpen: boolean, when: string, rule: TaskRule): void {
  const id = `next${run.trace.length}`
  if (isRefused(run, id) !== isOpen)
    run.fail(
      `${when}: the next call was ${isOpen ? 'forwarded' : 'refused'}`,
      rule,
      undefined,
      run.lastDelivery({ type: 'result' }),
    )
}

/** The service is down until the breaker opens. */
const opened = (options: Options = {}) => play(start(options), 'FFFF', 'f')

/** Makes a call every 100 ms, with the result `ok` unless that is null. Returns how many were forwarded. */
function poll(run: ScriptedRun, ms: number, name: string, ok: boolean | null = null): number {
  let passed = 0
  for (let n = 0; n < ms / 100; n++) {
    const id = `${name}${n}`
    run.request('breaker', { type: 'call', id }, `caller-${n % 3}`).deliver({ to: 'breaker', id })
    if (run.moments.at(-1)!.sent.some(({ to }) => to === 'service')) {
      passed++
      if (ok !== null) end(run, id, ok)
    }
    run.wait(100)
  }
  return passed
}

describe('one call', () => {
  test('forwards a call and relays its result', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Circuit breakers',
      expected:
        'the service receives each call with the same id, and the caller gets call_ok if the result is ok and call_failed otherwise. Concurrent callers each get the outcome of their own call',
      why: 'while the service is healthy, the breaker should be invisible',
      hints: [
        'Which caller is waiting for this result?',
        'Store the message under its id. When the result arrives, use ctx.reply(message, { type: "call_ok" }).',
      ],
    },
  }, () => {
    for (const id of ['a1', '', 'constructor']) {
      const run = call(call(start(), id), 'other')
      if (!isPassedOn(run, id)) run.fail(`the call "${id}" was not forwarded`)
      expectTold(end(run, id, true), id, 'call_ok', 'after the result arrived')
      if (told(run, 'other').length > 0)
        run.fail('another caller got a reply although its call had not ended', rules.result)
      expectTold(end(run, 'other', false), 'other', 'call_failed', 'after the result arrived')
    }
    for (const [id, other] of [
      ['c1', 'c10'],
      ['c10', 'c1'],
    ] as const) {
      const alike = end(call(call(start(), other), id), id, true)
      if (told(alike, other).length > 0)
        alike.fail(`the result of ${id} arrived, and the caller of ${other} got a reply`, rules.result)
      expectTold(alike, id, 'call_ok', 'after the result arrived')
    }
    const busy = start()
    for (let n = 1; n <= 120; n++)
      if (isRefused(busy, `c${n}`))
        busy.fail(`c${n} was refused, although no call had failed`, {
          ...rules.closed,
          hint: 'Calls in progress are not failures. A closed breaker forwards a call however many others are outstanding.',
        })
  })

  test('times out a call that gets no result', {
    meta: {
      rung: 1,
      points: 1,
      section: 'Circuit breakers',
      expected:
        "the service doesn't respond. Each caller gets call_failed timeoutMs after its own call and no earlier, and a late result causes no second reply",
      why: 'a caller that waits for a dead service ties up a thread',
      hints: [
        "When does each call's timeout start?",
        'Start one timer per call with ctx.arm("timeout", timeoutMs, id). Timers with different arguments are independent.',
        'Ignore a result that arrives after its call has ended.',
      ],
    },
  }, () => {
    for (const timeoutMs of [100, 300]) {
      const run = call(start({ timeoutMs }), 'a').wait(60)
      call(run, 'b').wait(timeoutMs - 70)
      if (told(run, 'a').length > 0)
        run.fail(`a got a reply before its timeout of ${timeoutMs} ms`, rules.timeout, { to: callerOf('a') })
      expectTold(run.wait(20), 'a', 'call_failed', `${timeoutMs} ms after its call`)
      if (told(run, 'b').length > 0)
        run.fail(`b got a reply before its timeout of ${timeoutMs} ms`, rules.timeout, { to: callerOf('b') })
      expectTold(run.wait(60), 'b', 'call_failed', `${timeoutMs} ms after its call`)
      expectTold(end(run, 'a', true), 'a', 'call_failed', 'after a late result')
    }
  })
})

/** A probe that has ended still counts toward the limit. */
function countsFinishedProbes(): void {
  const run = play(opened({ probes: 3 }).wait(1010), 'S', 'p')
  const passed = 1 + ['x', 'y', 'z'].filter((id) => !isRefused(run, id)).length
  if (passed > 3)
    run.fail(`the breaker forwarded ${passed} probes, of which one had ended; probes is 3`, rules.probes)
}

/** A call that was refused while the breaker was half-open has no later effect. */
function staysClosedAfterARefusal(): void {
  const run = call(call(opened({ probes: 1 }).wait(1010), 'probe'), 'extra')
  end(run, 'probe', true).wait(3000)
  for (const id of ['x', 'y'])
    if (isRefused(run, id))
      run.fail('a call was refused 3 s after the breaker closed, although nothing had failed', {
        ...rules.closed,
        hint: 'Start the wait only when the breaker opens. Refusing a call while half-open must not start it again.',
      })
}

describe('one outage', () => {
  test('opens when the failure rate reaches the threshold', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Circuit breakers',
      expected:
        'with calls=4 and percent=50, the breaker opens as soon as two of the last four calls have failed, but not before four have ended. The same goes for other thresholds, and for timeouts',
      why: 'one failure is not an outage, and a service that was healthy for a year can still be down now',
      hints: [
        'Write down the last `calls` outcomes at the moment of the failing call. Does your window hold the same ones?',
        'Keep a list of outcomes, trim it to the last `calls` entries, and judge it only when it is full.',
        '"At least 50 percent" includes exactly 50 percent.',
      ],
    },
  }, () => {
    const cases: readonly (readonly [Options, string, boolean])[] = [
      [{}, 'FFF', false],
      [{}, 'FFFF', true],
      [{}, 'SFSF', true],
      [{}, 'FSSS', false],
      [{}, 'FSSSF', false],
      [{}, 'SSSSSSSSF', false],
      [{}, 'SSSSSSSSFF', true],
      [{ calls: 20 }, 'FFFFFFFFFFFF', false],
      [{ calls: 10, percent: 30 }, 'SSSSSSSSFF', false],
      [{ calls: 10, percent: 30 }, 'SSSSSSSFFF', true],
      [{ calls: 3, percent: 67 }, 'SFF', false],
      [{ calls: 3, percent: 100 }, 'SFF', false],
      [{ calls: 3, percent: 100 }, 'SFFF', true],
      [{}, 'FFSS', true],
      // In floating point, 29 / 50 * 100 is less than 58.
      [{ calls: 50, percent: 58 }, 'S'.repeat(21) + 'F'.repeat(29), true],
    ]
    for (const [options, ends, isOpen] of cases) {
      const { calls = 4, percent = 50 } = options
      const window = [...ends.slice(-calls)]
      const failed = window.filter((one) => one === 'F').length
      expectOpen(
        play(start(options), ends, 'c'),
        isOpen,
        `calls=${calls} percent=${percent}, and ${failed} of the last ${window.length} calls failed`,
        isOpen ? rules.trip : rules.closed,
      )
    }
    const copied = play(start(), 'FF', 'c')
    for (const id of ['c1', 'c2']) end(copied, id, false)
    expectOpen(
      play(copied, 'F', 'd'),
      false,
      'three calls failed, and two of the results were duplicated',
      rules.stale,
    )
    const silent = start()
    for (const id of ['a', 'b', 'c', 'd']) call(silent, id)
    expectOpen(silent.wait(150), true, 'four calls timed out', rules.trip)
  })

  test('refuses every call while open', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Circuit breakers',
      expected:
        'for waitMs after opening, the breaker refuses every call at once and forwards none. Then it forwards a call, however many it has refused',
      why: 'the service needs time to recover, and callers should fail fast in the meantime',
      hints: [
        'When does the wait start, and what could extend it?',
        'It starts when the breaker opens. A refused call changes nothing.',
      ],
    },
  }, () => {
    for (const waitMs of [1000, 300]) {
      const run = opened({ waitMs })
      const openedUs = run.world.timeUs
      const waitUntil = (ms: number) => run.wait(ms - (run.world.timeUs - openedUs) / 1000)
      for (let at = 0; at < waitMs - 10; at += 50)
        if (!isRefused(waitUntil(at), `r${at}`))
          run.fail(`the breaker had opened ${at} ms ago, and r${at} was forwarded`, rules.open)
      expectOpen(waitUntil(waitMs - 10), true, `${waitMs - 10} ms after it opened`, rules.open)
      expectOpen(waitUntil(waitMs + 10), false, `${waitMs + 10} ms after it opened`, rules.open)
    }
  })

  test('limits the number of probes while half-open', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Circuit breakers',
      expected:
        "ten calls reach a half-open breaker at once. It forwards at least one and at most `probes`, and refuses the others, which don't count",
      why: 'full load could knock over a service that has just recovered',
      hints: [
        'How many calls have you forwarded since the breaker became half-open?',
        'Count probes when you forward them, not when they end.',
      ],
    },
  }, () => {
    for (const probes of [2, 1, 5]) {
      const run = opened({ probes }).wait(1010)
      const passed = Array.from({ length: 10 }, (_, i) => `p${i}`).filter((id) => !isRefused(run, id))
      if (passed.length < 1 || passed.length > probes)
        run.fail(`ten calls arrived, and ${passed.length} were forwarded; probes is ${probes}`, rules.probes)
      for (const id of passed) end(run, id, true)
      expectOpen(run, false, `${passed.length} of ten calls were forwarded, and succeeded`, rules.stale)
    }
  })

  test('closes when the probes succeed', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Circuit breakers',
      expected:
        "two probes succeed, so the breaker closes and starts with an empty window: three failures don't open it, but the fourth does. It also closes if one of four probes fails",
      why: 'a breaker that never closes is an outage in itself',
      hints: [
        'What state is left over from before the outage?',
        'Clear the window and the probe count at every state change.',
        'Does the second outage behave like the first?',
      ],
    },
  }, () => {
    const run = opened()
    for (const round of ['a', 'b', 'c']) {
      play(run.wait(1010), 'SS', `${round}-probe`)
      for (const id of ['x', 'y', 'z'])
        if (isRefused(run, `${round}-${id}`))
          run.fail('a call was refused after both probes had succeeded', rules.verdict)
      for (const id of ['x', 'y', 'z']) end(run, `${round}-${id}`, false)
      expectOpen(run, false, 'the breaker closed, and then three calls failed', rules.closed)
      end(run, run.sent.findLast(({ to }) => to === 'service')!.body['id'] as string, false)
      expectOpen(run, true, 'the breaker closed, and then four calls failed', rules.trip)
    }
    const closed = play(opened().wait(1010), 'SS', 'p').wait(3000)
    for (const id of ['x', 'y', 'z', 'w', 'v'])
      if (isRefused(closed, id))
        closed.fail(
          'a call was refused 3 s after the breaker closed, although nothing had failed',
          rules.closed,
        )
    const four = play(opened({ probes: 4 }).wait(1010), 'SFSS', 'p')
    for (const id of ['x', 'y', 'z', 'w', 'v'])
      if (isRefused(four, id))
        four.fail(
          'a call was refused although only one of four probes had failed, with percent=50',
          rules.verdict,
        )
    expecting(
      'the only probe succeeds, so the breaker closes and stays closed, although it refused a call while half-open',
      staysClosedAfterARefusal,
    )
    expecting(
      'the breaker forwards at most three probes, including those that have already ended',
      countsFinishedProbes,
    )
  })

  test('reopens when the probes fail', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Circuit breakers',
      expected:
        'one or both of two probes fail, so the breaker refuses every call for another waitMs and then probes again',
      why: "half of the probes failed, so the service hasn't recovered yet",
      hints: [
        'With percent=50, is one failed probe out of two enough?',
        'Reopen exactly as you opened the first time, with the full wait.',
      ],
    },
  }, () => {
    for (const [ends, outcome] of [
      ['SF', 'one probe succeeded and then one failed'],
      ['FF', 'every probe failed'],
      ['FS', 'the first probe failed'],
    ] as const) {
      const run = opened().wait(1010)
      for (const [i, one] of [...ends].entries()) {
        // It may have decided after the first probe, if that one has failed.
        if (!isRefused(run, `p${i}`)) end(run, `p${i}`, one === 'S')
      }
      expectOpen(run, true, outcome, rules.verdict)
      expectOpen(run.wait(950), true, '950 ms after a probe failed', rules.open)
      expectOpen(run.wait(100), false, '1050 ms after a probe failed', rules.open)
    }
  })

  test('counts a probe that times out as failed', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Circuit breakers',
      expected:
        'a call arrives every 100 ms. While the service is down for 3 s it receives only a few calls per second, and the breaker closes within 2.5 s of its recovery',
      why: 'if a lost probe keeps its slot, the breaker refuses calls forever',
      hints: [
        'What happens to a half-open breaker whose probes get no result?',
        'A probe fails after timeoutMs, like any other call.',
      ],
    },
  }, () => {
    const run = start()
    const passed = poll(run, 3000, 'down')
    if (passed > 12) run.fail(`the service was down for 3 s, and ${passed} calls were forwarded`, rules.open)
    poll(run, 2500, 'up', true)
    if (poll(run, 500, 'later', true) < 5)
      run.fail('calls are still refused 2.5 s after the service recovered', rules.verdict)
  })

  test('ignores outcomes from before the last state change', {
    meta: {
      rung: 2,
      points: 2,
      section: 'Circuit breakers',
      expected:
        "a call that was forwarded before the breaker opened ends later. Its caller gets a reply, but the outcome doesn't close an open breaker, count as a probe, or reopen a breaker that has closed again",
      why: 'an old call says how the service was, not how it is now',
      hints: [
        'When a call ends, can you tell whether the breaker has changed state since forwarding it?',
        'Number the state changes, and store the current number with each call.',
      ],
    },
  }, () => {
    const slow = (count: number, options: Options = {}) => {
      const run = start({ timeoutMs: 5000, ...options })
      for (let i = 0; i < count; i++) call(run, `old${i}`)
      return play(run, 'FFFF', 'f')
    }
    const open = end(slow(1), 'old0', true)
    expectTold(open, 'old0', 'call_ok', 'after its result arrived')
    expectOpen(open, true, 'the breaker was open, and an old call succeeded', rules.stale)
    expectOpen(
      end(slow(1).wait(500), 'old0', false).wait(510),
      false,
      '1010 ms after it opened, with an old call failing in between',
      rules.stale,
    )
    for (const ok of [true, false]) {
      const half = end(slow(1, { probes: 1 }).wait(1010), 'old0', ok)
      const passed = ['x', 'y', 'z'].filter((id) => !isRefused(half, id))
      if (passed.length !== 1)
        half.fail(
          `the breaker was half-open, and an old call ${ok ? 'succeeded' : 'failed'}: ${passed.length} of the next three calls were forwarded, with probes=1`,
          rules.stale,
        )
    }
    const closed = play(slow(4).wait(1010), 'SS', 'p')
    for (let i = 0; i < 4; i++) end(closed, `old${i}`, false)
    expectOpen(closed, false, 'the breaker had closed, and four old calls failed', rules.stale)
  })
})

/** Somebody calls every 50 ms, for 7.5 seconds; the last calls come long after the last fault. */
const requests = Array.from({ length: 150 }, (_, n) => {
  const atMs = 50 * n
  const id = atMs > 6000 ? `calm${n}` : `busy${n}`
  return { atMs, client: `c${n % 10}`, to: 'breaker', body: { type: 'call', id } }
})

describe('chaos', () => {
  test('follows every rule of the task', {
    meta: {
      rung: 3,
      points: 2,
      section: 'Circuit breakers',
      expected: 'the breaker follows every rule, whatever its thresholds and the timing of calls and results',
      why: 'callers and the service rely on each of these rules',
      hints: ['Follow the trace from the top, and note the state and the window after each call that ends.'],
    },
  }, () => {
    inTwoSeries(() => {
      for (const stage of STAGES) expect(conforming(specification(stage))).toHold()
    })
    expectRulesAfterSilence(specification('prompt results'), { mayPause: false })
    expectRulesAtLargeSizes()
  })

  test('recovers from every outage in random runs', {
    meta: {
      rung: 3,
      points: 1,
      section: 'Circuit breakers',
      expected:
        "the breaker's clock jumps by an hour, and for 3 s the service crashes and messages are lost and duplicated. In 20 random runs, every call succeeds again 3 s later",
      why: 'all of these faults are temporary, so the breaker has to recover from them',
      hints: [
        'What state is the breaker in at the end of the trace, and what is it waiting for? If that is a time from ctx.now(), the clock may have jumped back.',
        'If you compare ctx.now() with a stored time, the clock may have jumped back since then.',
      ],
    },
  }, () => {
    expect(
      simulated(() => cluster({ properties: [calmSucceeds] }), {
        runs: 20,
        from: (n) => {
          const run = opened({ service: 'works', properties: [calmSucceeds] })
          const stepUs = [0, HOUR_US, -HOUR_US][n % 3]!
          return stepUs === 0 ? run : run.take({ kind: 'clock', node: 'breaker', stepUs, rate: null })
        },
        run: (n) => ({
          untilMs: 8000,
          requests,
          maxSteps: 20_000,
          faults: {
            untilMs: 3000,
            sparesClients: true,
            loss: n % 2 === 0 ? 0.3 : 0.05,
            duplicate: 0.1,
            crashes: 2,
            mayCrash: ['service'],
            downMs: 1500,
            partitions: n % 4 === 0 ? 1 : 0,
            partitionMs: 1500,
            driftPpm: 10_000,
          },
        }),
        faults: ['losses', 'duplicates', 'crashes of the service', 'partitions', 'clock jumps'],
        sometimes: { type: 'worked' },
      }),
    ).toHold()
  })
})

describe('every schedule', () => {
  test("reports each call's true outcome in every schedule", {
    meta: {
      rung: 4,
      points: 2,
      section: 'Circuit breakers',
      expected:
        'two calls reach a half-open breaker while an old call is still outstanding, and the service succeeds or fails arbitrarily. In every schedule, each caller gets a truthful reply',
      why: 'a caller relies on call_ok, and may retry elsewhere after call_refused',
      hints: [
        "Follow the caller's id through the trace. What did the service do, and what was the caller told?",
        'A call can stay outstanding while the breaker opens, becomes half-open and closes.',
      ],
      hintFor: {
        Answered: 'A state change must not discard the calls in progress or their timers.',
        Honest:
          'Reply call_ok only for a result with this id and ok: true, and call_refused only if you never forwarded the call.',
      },
    },
  }, () => {
    const run = start({
      calls: 2,
      probes: 1,
      timeoutMs: 60_000,
      service: 'either',
      properties: [answered, honest],
    })
    play(call(run, 'old'), 'FF', 'f').drop({ id: 'f1' }).drop({ id: 'f2' })
    run.duplicate({ to: 'service', id: 'old' })
    run.cut(['breaker'], ['service']).wait(1010).heal()
    for (const id of ['a', 'b']) run.request('breaker', { type: 'call', id }, id)
    expect(explored(run, { budgets: { timeouts: Number.POSITIVE_INFINITY } })).toHold()
  })
})
