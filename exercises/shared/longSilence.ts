/** Tests the rules that have no time limit, by adding weeks of silence to the runs of a specification. */
import {
  canonicalText,
  conforming,
  type DriverResult,
  move,
  type Specification,
  type TaskRule,
  type Trial,
  unlessCatchingUp,
} from 'splitbrain/checks'
import { expect } from 'vitest'
import { ABSENCE_MS } from './downtime.ts'

type Typed = { readonly type: string }

interface SilenceOptions {
  /** The total number of handler calls. Default: 1500. */
  readonly calls?: number
  /** False if the monitor requires timers to fire on time. A node with a periodic timer then gets no long silence. */
  readonly mayPause?: boolean
  /** How often the timers of a node that has only a few may fire in one silence. Default: `MAX_FIRINGS`. */
  readonly retries?: number
}

const advice = {
  hint: 'A long time passes in this trace, and the rule has no time limit. What does a timer, or a comparison with ctx.now(), make the node decide, give up or discard?',
  after: {
    crash:
      'A long time passes in this trace, and the node crashes. What does a timer, or a comparison with ctx.now(), delete or rewrite? Whatever the rule needs has to be on the disk at every point.',
  },
}

/** A prohibition that is broken sooner after the start of a silence keeps the hint of its rule. */
const LONG_MS = 30_000
const SILENCES_PER_RUN = 3
/** The weight of a silence, as a fraction of the total weight of the environment's own moves. */
const SILENCE_SHARE = 0.25
/** Once this many timers have fired, a pause replaces the rest of the silence. */
const MAX_FIRINGS = 6
/** Many timers mean many open requests, which make every handler call slow. */
const FEW_TIMERS = 3

/** Ends a run without a verdict, because the node tries to make up for every tick that it missed in a pause. */
class CatchesUp extends Error {}

/**
 * Fails the check if the node breaks a rule during or after a long silence, whether it measures time with a timer
 * or with its clock. Call it after the specification itself has held, so that simpler bugs keep their own traces.
 */
export function expectRulesAfterSilence<In extends Typed, Out extends Typed, Output extends Typed>(
  specification: Specification<In, Out, Output>,
  options: SilenceOptions = {},
): void {
  unlessCatchingUp(() => {
    try {
      expect(withoutEarlyCause(conforming(withSilences(specification, options)))).toHold()
    } catch (thrown) {
      if (!(thrown instanceof CatchesUp)) throw thrown
    }
  })
}

/** Lets the timers fire often enough to expose a node that counts its retries. Crashes would reset the count. */
export function expectRulesAfterRetries<In extends Typed, Out extends Typed, Output extends Typed>(
  specification: Specification<In, Out, Output>,
): void {
  expectRulesAfterSilence({ ...specification, crashes: false }, { calls: 8000, retries: 1200 })
}

/**
 * A timeout that reads the clock seems to go back to the harmless step that stored the time. Without that cause,
 * the failure opens on the step that broke the rule.
 */
function withoutEarlyCause(result: DriverResult): DriverResult {
  if (result.failure?.hint !== advice.hint) return result
  const { step = 0, cause: _cause, namedStep: _namedStep, ...failure } = result.failure
  const choice = failure.story?.trace[step - 1]
  const isEarly = choice !== undefined && 'atUs' in choice && Number(choice.atUs) < LONG_MS * 1000
  return isEarly ? { ...result, failure } : result
}

function withSilences<In extends Typed, Out extends Typed, Output extends Typed>(
  specification: Specification<In, Out, Output>,
  { calls = 1500, mayPause = true, retries = MAX_FIRINGS }: SilenceOptions,
): Specification<In, Out, Output> {
  return {
    ...specification,
    calls,
    // The specification's own runs have covered these, so all calls go to runs with silences.
    waitsMs: specification.waitsMs.slice(0, 2),
    steadyLoad: { move: 'longSilence', gapsMs: [], times: 0 },
    causes: {},
    setup(trial, random) {
      const silences = new Silences(trial, Object.values(specification.rules))
      const environment = specification.setup(silences.monitored, random)
      const total = Object.values(environment.moves).reduce((sum, { weight }) => sum + weight, 0)
      const longSilence = move(
        total * SILENCE_SHARE,
        () => (silences.count < SILENCES_PER_RUN ? [null] : []),
        () => silences.pass(mayPause ? specification.restMs : null, retries),
      )
      return {
        ...environment,
        moves: { ...environment.moves, longSilence },
        fired(timer, arg) {
          silences.fired.push(canonicalText([timer, arg]))
          environment.fired?.(timer, arg)
        },
      }
    },
  }
}

/** The silences of one run. */
class Silences<In extends Typed> {
  count = 0
  /** The timers that have fired since the latest silence began, with their arguments. */
  fired: string[] = []
  /** The trial for the monitor, which blames the silence for the rules that are broken after it. */
  readonly monitored: Trial<In>
  private firstMs = Number.POSITIVE_INFINITY
  private hasBrokenRule = false

  constructor(
    private readonly trial: Trial<In>,
    private readonly rules: readonly TaskRule[],
  ) {
    this.monitored = {
      get now() {
        return trial.now
      },
      get clock() {
        return trial.clock
      },
      deliver: (from, body) => trial.deliver(from, body),
      wait: (ms) => trial.wait(ms),
      pause: (ms) => trial.pause(ms),
      setClock: (byMs, rate) => trial.setClock(byMs, rate),
      crash: () => trial.crash(),
      sign: (by, value) => trial.sign(by, value),
      done: (duty) => trial.done(duty),
      owes: (duty, rule, ms, options) =>
        trial.owes(duty, this.count > 0 ? this.blamed(rule) : rule, ms, options),
      must: (holds, rule, happened) => this.must(holds, rule, happened),
    }
  }

  /**
   * Waits in growing steps, which is free unless the node has a periodic timer. Such a node is paused instead, but
   * not before `pauseAfterMs`, by when its pending deadlines have passed. With null, its silence just ends.
   */
  pass(pauseAfterMs: number | null, retries: number): void {
    const { trial } = this
    const endMs = trial.now + ABSENCE_MS
    this.count++
    this.fired = []
    const maxFirings = (): number => (new Set(this.fired).size > FEW_TIMERS ? MAX_FIRINGS : retries)
    this.firstMs = Math.min(this.firstMs, trial.now)
    trial.wait(pauseAfterMs ?? 0)
    for (let stepMs = 100; trial.now < endMs && this.fired.length < maxFirings(); stepMs *= 2)
      trial.wait(Math.min(stepMs, Math.ceil(endMs - trial.now)))
    if (trial.now >= endMs || pauseAfterMs === null) return
    trial.pause(Math.ceil(endMs - trial.now))
    try {
      trial.wait(0)
    } catch (thrown) {
      // No task mentions such a pause, so a timer that goes into a loop or gets a negative delay is no mistake.
      throw this.hasBrokenRule ? thrown : new CatchesUp()
    }
  }

  private must(holds: boolean, rule: TaskRule, happened: string | (() => string)): void {
    this.hasBrokenRule ||= !holds
    if (holds || this.trial.now - this.firstMs < LONG_MS) {
      this.trial.must(holds, rule, happened)
      return
    }
    const what = typeof happened === 'string' ? happened : happened()
    this.trial.must(false, this.blamed(rule), `after a long silence, ${what}`)
  }

  private blamed(rule: TaskRule): TaskRule {
    // A monitor that several exercises share doesn't know the sections of their lessons.
    const own = this.rules.find(({ hint }) => hint === rule.hint) ?? rule
    return { ...own, ...advice }
  }
}
