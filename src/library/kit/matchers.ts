/** Defines the `toHold`, `toSend` and `toAnnounce` matchers, whose failures include a trace. */
import type { Verdict } from '../../core/base/verdict.ts'
import { isUnjudged } from '../../core/run/neverAtRest.ts'
import { replay } from '../../core/run/replay.ts'
import { begin } from '../../core/world/apply.ts'
import type { Choice } from '../../core/world/choice.ts'
import type { StepRecord } from '../../core/world/draft.ts'
import type { Model } from '../../core/world/model.ts'
import { currentRun } from './checkRun.ts'
import { type Advice, type CheckFailure, handlerFailure } from './failure/checkFailure.ts'
import { describeLivelock, isLongLivelock, lacksProgress } from './failure/livelock.ts'
import { lastChance } from './failure/wrongStep.ts'
import { matches, type Pattern, patternText, type ScriptedRun } from './script/scriptedRun.ts'

/** The verdicts that a search or simulation produced for a model. */
export interface DriverResult {
  readonly model: Model
  readonly verdicts: readonly Verdict<Choice>[]
  /**
   * The failure to report, if the driver can explain it better than the verdicts do.
   * @internal
   */
  readonly failure?: CheckFailure
}

interface MatcherResult {
  readonly pass: boolean
  message(): string
}

/**
 * The matchers `toHold`, `toSend` and `toAnnounce` for Vitest. Outside an exercise, register them with
 * `expect.extend(matchers)`.
 */
export const matchers = {
  /** Passes if every verdict is `held`. A search that gave up fails the assertion; but see `isForgiven`. */
  toHold({ model, verdicts, failure }: DriverResult): MatcherResult {
    for (const verdict of verdicts)
      currentRun().noteBound(isForgiven(verdict) ? { ...verdict.bound, partial: true } : verdict.bound)
    for (const verdict of verdicts) currentRun().noteJudged(verdict.property, !isUnjudged(verdict))
    const most = (field: 'runs' | 'worlds'): number =>
      Math.max(0, ...verdicts.map(({ bound }) => bound[field] ?? 0))
    currentRun().noteEffort({ runs: most('runs'), states: most('worlds') })
    const broken = verdicts.find((v) => v.kind === 'broken')
    if (broken?.kind === 'broken') return reportFailure(failure ?? brokenFailure(model, broken))
    const gaveUp = verdicts.find((v) => v.kind === 'gaveUp' && !isForgiven(v))
    if (gaveUp?.kind === 'gaveUp')
      return reportFailure({
        verdict: 'gaveUp',
        happened: `the search gave up: ${gaveUp.budget}`,
        why: whyItGaveUp(model, gaveUp),
      })
    return { pass: true, message: () => `${verdicts.map((v) => v.property).join(', ')} held` }
  },

  /** Passes if a matching message has been sent at any point in the run. */
  toSend(run: ScriptedRun, pattern: Pattern): MatcherResult {
    return resultOf(
      run,
      ({ sent }) => sent.some((message) => matches(pattern, message)),
      pattern.from,
      pattern.type,
      {
        missing: `no ${patternText(pattern)} was sent; ${run.sentWords()}`,
        unwanted: `${patternText(pattern)} was sent`,
      },
    )
  },

  /** Passes if a matching output has been emitted at any point in the run. */
  toAnnounce(run: ScriptedRun, pattern: Pattern): MatcherResult {
    const { node } = pattern
    const output = patternText(pattern)
    const missing =
      node === undefined ? `no node emitted the output ${output}` : `${node} did not output ${output}`
    return resultOf(run, ({ outputs }) => outputs.some((one) => matches(pattern, one)), node, pattern.type, {
      missing: `${missing}; ${run.outputWords(node)}`,
      unwanted: `${node ?? 'a node'} emitted the output ${output}`,
    })
  },
}

function whyItGaveUp(model: Model, { property, reason, budget }: Verdict & { kind: 'gaveUp' }): string {
  const kind = model.properties.find(({ name }) => name === property)?.judge.kind
  // A property that looks ahead is undecided only if the budget for timers or for time cut a run short.
  return reason === 'undecided' && kind !== 'always' && kind !== 'atRest'
    ? `the check limits how often timers may fire (${budget}), and these nodes need more than that to satisfy ${property}; finish the work with fewer timers, and avoid one that repeats`
    : 'a search that gives up proves nothing; use fewer distinct states or messages so that it can finish'
}

/**
 * Returns whether a search of a learner's answer outgrew the checker's states or memory. That costs no points, because
 * a correct answer may send more messages than the solution and so have more states. The report says that the
 * search is unfinished, and the audit requires it to finish on the solution.
 */
function isForgiven(verdict: Verdict<Choice>): boolean {
  if (verdict.kind !== 'gaveUp' || !currentRun().isHosted) return false
  return verdict.reason === 'states' || verdict.reason === 'memory'
}

/**
 * Throws an error with the counterexample unless every verdict is `held`. Use it instead of `toHold` with
 * `node:test` and other test runners.
 */
export function assertHolds(result: DriverResult): void {
  const { pass, message } = matchers.toHold(result)
  if (!pass) throw new Error(message())
}

/**
 * Builds a matcher result that records the failure lazily, because Vitest calls `message` only when the
 * assertion fails. With `.not`, the assertion fails when a step matches, and that step is the wrong one.
 * Otherwise the wrong step is the last chance that `node` had.
 */
function resultOf(
  run: ScriptedRun,
  isMatch: (step: StepRecord) => boolean,
  node: string | undefined,
  type: string | undefined,
  words: { readonly missing: string; readonly unwanted: string },
): MatcherResult {
  const trace = { model: run.model, trace: run.trace }
  const found = run.moments.findIndex(isMatch)
  const pass = found >= 0
  return {
    pass,
    message() {
      // The records begin with each node's first boot, which is not a step of the trace.
      const boots = run.moments.length - run.trace.length
      const step = pass
        ? found + 1 - boots
        : lastChance(run.moments.slice(boots), node === undefined ? run.model.cluster.names : [node])
      const happened = pass ? words.unwanted : words.missing
      return messageOf({
        verdict: 'failed',
        happened,
        story: trace,
        ...(step > 0 && { step }),
        ...(pass ? { wrongType: type } : isLongLivelock(run) && describeLivelock(run)),
      })
    },
  }
}

function reportFailure(failure: CheckFailure): MatcherResult {
  const message = messageOf(failure)
  return { pass: false, message: () => message }
}

function messageOf(failure: CheckFailure): string {
  currentRun().noteFailure(failure)
  return currentRun().textOf(failure)
}

export function brokenFailure(model: Model, verdict: Verdict<Choice> & { kind: 'broken' }): CheckFailure {
  const { trace } = verdict
  const shown = lacksProgress(model, verdict)
    ? describeLivelock({ model, trace })
    : { story: { model, trace } }
  const threw = replay(model, begin(model).world, shown.story.trace).moments.at(-1)?.threw
  if (threw) return handlerFailure(model, shown.story.trace, threw)
  const says = model.properties.find((property) => property.name === verdict.property)?.says
  return {
    verdict: 'failed',
    happened: verdict.why,
    property: verdict.property,
    ...(says !== undefined && { why: withName(verdict.property, says) }),
    ...shown,
  }
}

/** Prefixes a description with the property's name, unless its author wrote it as `Name: text`. */
function withName(property: string, says: string): string {
  if (says === '') return property
  return /^[A-Z][^:.]{0,40}: /.test(says) ? says : `${property}: ${says}`
}

/**
 * The types of `matchers`. If your version of Vitest differs from Splitbrain's, import this type and declare them
 * yourself: `declare module 'vitest' { interface Matchers<R, T> extends StoryMatchers<R, T> {} }`.
 */
export interface StoryMatchers<R, T> {
  /** Passes if every verdict of `explored`, `simulated`, `hunted` or `conforming` is `held`. */
  toHold(): T extends DriverResult ? R : never
  /** Passes if a scripted run has sent a matching message, such as `{ to: 'ann', type: 'pong' }`. */
  toSend(pattern: Pattern): T extends ScriptedRun ? R : never
  /** Passes if a node in a scripted run has emitted a matching output with `ctx.output`. */
  toAnnounce(pattern: Pattern): T extends ScriptedRun ? R : never
}

declare module 'vitest' {
  // The type parameters must match Vitest's declaration.
  interface Matchers<R extends void | Promise<void> = void | Promise<void>, T = unknown>
    extends StoryMatchers<R, T> {}
  interface TaskMeta {
    /** The check's level: 1 for a single message, 2 for a scenario, 3 for chaos, 4 for exhaustive search. */
    rung?: 1 | 2 | 3 | 4
    points?: number
    /** Whether a failure of this check is shown before those of the checks without this flag. */
    happyPath?: boolean
    /** Makes the check see the answer's state in JavaScript's own order only, so that sorting can't break a tie. */
    insertionOrder?: true
    /** Whether `new exercise` wrote the check. If so, `audit` doesn't ask for a wrong answer that fails it. */
    generated?: boolean
    /** A one-sentence description of what a correct answer does. */
    expected?: string
    /** A one-sentence explanation of why any other behavior is wrong. */
    why?: string
    hints?: string[]
    /** The hint that comes first if a property is violated, or else if the trace contains a `Fault`. */
    hintFor?: { readonly [property: string]: Advice | string }
    /** Sentences of `task.md` that this check tests, in addition to the rules of its specifications. */
    covers?: readonly string[]
    /** The heading of the lesson section that this check relates to. */
    section?: string
    /** The solution's cost in this check's scripted run. The report shows it next to the answer's cost. */
    reference?: { messages: number; syncs: number; how: string }
  }
}
