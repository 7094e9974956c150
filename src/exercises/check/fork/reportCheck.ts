/** Reports each check's outcome from the fork to the host, without revealing the check's source. */

import type { TaskMeta } from 'vitest'
import type { TimelineView } from '../../../core/base/views/view.ts'
import { numberLabel } from '../../../core/draw/timeline/rowLabels.ts'
import type { Choice } from '../../../core/world/choice.ts'
import { choiceSentence } from '../../../core/world/stepWording.ts'
import { hideHostFrames } from '../../../host/sandbox/hideHostFrames.ts'
import { endFork } from '../../../host/sandbox/sendToHost.ts'
import { startWorkClock, stopWorkClock } from '../../../host/sandbox/watchdog.ts'
import type { Coverage } from '../../../library/kit/checkFacts.ts'
import type { CheckOutcome } from '../../../library/kit/checkMessages.ts'
import type { CheckRun } from '../../../library/kit/checkRun.ts'
import { type CheckFailure, namedHints } from '../../../library/kit/failure/checkFailure.ts'
import { faultsIn, findCause } from '../../../library/kit/failure/diagnosis.ts'
import { findEndlessMessages, hasInjectedMessages } from '../../../library/kit/failure/endlessMessages.ts'
import { listSteps } from '../../../library/kit/failure/listSteps.ts'
import { buildWalkthrough } from '../../../library/kit/failure/walkthrough.ts'
import { withLogs } from '../../../library/kit/failure/walkthroughLogs.ts'
import { wrongStep } from '../../../library/kit/failure/wrongStep.ts'
import { survivedRun } from '../../../library/kit/survivedRun.ts'
import { programOf, storyOf } from '../../../library/kit/trace.ts'
import { chooseAdvice, type Findings } from '../report/chooseAdvice.ts'
import { dependsOnOrder } from './dependsOnOrder.ts'
import { findMisreadField } from './misreadField.ts'

/** Skips a check. One error serves them all, because formatting a stack trace takes longer than a small check. */
const UNWANTED = new Error('the host does not want this check')

/** Starts a check on a freshly loaded answer. Throws if the host didn't request this check. */
export function startCheck(run: CheckRun, name: string, keepsOrder?: true): void {
  hideHostFrames()
  // A replay has the order that its token records.
  run.reset(run.isReplay ? undefined : keepsOrder)
  if (!run.wants(name)) throw UNWANTED
  run.check = name
  run.send({ kind: 'checkStarted', name })
  startWorkClock()
}

/** The fields of the check's `meta` that the report needs. */
export type Declared = Pick<TaskMeta, 'expected' | 'why' | 'hintFor' | 'covers' | 'happyPath'>
/** Vitest's copy of the error that the check threw, or null if it didn't throw. */
type Thrown = {
  readonly name?: string
  readonly message?: string
  readonly stack?: string
  readonly cause?: unknown
} | null

/** `cause` replaces the one that the failure's trace suggests. */
export function reportCheck(
  run: CheckRun,
  name: string,
  declared: Declared,
  thrown: Thrown,
  cause?: string,
): void {
  const { expected, why, hintFor = {}, happyPath = false } = declared
  stopWorkClock()
  if (run.isReplay || run.check !== name) return
  run.check = null
  const { lines, dropped } = run.takeLog()
  const misread = run.failure !== null || thrown !== null ? misreadFieldIn(run) : null
  const isShown = run.request.illustrates && !(happyPath ? run.hasFailedHappyPath : run.hasFailedCheck)
  const found = { ...judge(run, name, thrown, isShown), ...(cause && { cause }), ...misread }
  if (found.verdict !== 'passed') run.hasFailedCheck = true
  if (found.verdict !== 'passed' && happyPath) run.hasFailedHappyPath = true
  const { fuelStop, warning, unjudged } = run
  const { isEndless, diagnosed: _, faults: __, ...result } = found
  const advice = misread === null ? chooseAdvice(run.failure, found, hintFor) : null
  const isAnswersFault = found.verdict === 'failed' || found.verdict === 'gaveUp'
  const outcome: CheckOutcome = {
    name,
    ...result,
    expected: run.failure?.expected ?? expected ?? null,
    why: found.why ?? why ?? null,
    ...(isAnswersFault && found.why === null && why !== undefined && { generalWhy: why }),
    hint: misread?.hint ?? advice?.hint ?? null,
    ...(advice && { section: advice.section, card: advice.card }),
    coverage: coverageOf(run, declared),
    bounds: run.bounds,
    cost: run.cost,
    ...(found.verdict === 'passed' && run.request.illustrates && evidenceOf(run)),
    ...(found.verdict === 'passed' && unjudged.length > 0 && { unjudged }),
    ...(warning && { warning }),
    ...(isAnswersFault && dependsOnOrder(run) && { dependsOnOrder: true }),
    // Running out of fuel is then what the warning is about.
    fuelStop: warning === null ? fuelStop : null,
    log: lines,
    dropped,
  }
  run.send({ kind: 'checkEnded', outcome })
  // Ending the fork only serves to skip the remaining work, and a shared fork is expensive to replace.
  const isLast = run.request.stopAtFirst && run.hasFailedCheck && run.request.scenarios.length === 0
  if ((fuelStop !== null || isEndless) && !isLast) endFork({ kind: 'outOfFuel' })
}

/** Returns how much a passed check tried, and one of its runs. */
function evidenceOf({ effort, randomRun, latestRun }: CheckRun): Pick<CheckOutcome, 'effort' | 'survived'> {
  const shown = randomRun ?? latestRun
  return {
    effort,
    ...(shown && {
      survived: survivedRun({ ...shown, model: shown.model }, shown === randomRun),
    }),
  }
}

/** Explains a failure by a handler that reads `message.key`, if the failed run has one. */
function misreadFieldIn(run: CheckRun): Pick<CheckOutcome, 'happened' | 'stack' | 'hint'> | null {
  const shown = run.failure?.story ?? run.latestRun
  const error = shown && run.fuelStop === null ? findMisreadField(shown) : null
  run.takeLog()
  const hint = 'A message is { from, body, op }. Destructure its fields with: const { ... } = message.body'
  return error && { happened: error.message, stack: error.stack, hint }
}

/** Combines the coverage of a check's specifications with the rules and hints that its `meta` names. */
function coverageOf({ coverage }: CheckRun, { covers = [], hintFor = {} }: Declared): Coverage | null {
  const named = namedHints(hintFor)
  if (coverage.length + covers.length + named.length === 0) return null
  return {
    quoted: [...covers, ...coverage.flatMap(({ quoted }) => quoted)],
    tested: [...covers, ...coverage.flatMap(({ tested }) => tested)],
    undelivered: coverage.flatMap(({ undelivered }) => undelivered),
    specifications: coverage.length,
    hints: [...named, ...coverage.flatMap(({ hints }) => hints)],
  }
}

/** The part of an outcome that holds the verdict and its explanation. */
type Judged = Findings &
  Pick<
    CheckOutcome,
    'verdict' | 'happened' | 'why' | 'cause' | 'story' | 'scene' | 'stack' | 'names' | 'race' | 'place'
  >

const PASSED: Judged = {
  verdict: 'passed',
  happened: null,
  why: null,
  story: null,
  stack: null,
  names: [],
  isEndless: false,
}

function judge(run: CheckRun, name: string, thrown: Thrown, isShown: boolean): Judged {
  const { failure } = run
  if (run.hasRunningStage)
    return { ...PASSED, verdict: 'error', happened: 'it must return or await runStage()' }
  if (failure === null && thrown === null) return PASSED
  const endless = run.fuelStop === null && !failure?.threw && !failure?.blame ? endlessMessagesIn(run) : null
  if (endless !== null)
    return {
      ...PASSED,
      verdict: 'failed',
      ...endless,
      ...traceOf(run, name, { verdict: 'failed', ...endless, endless: true }, isShown),
      isEndless: true,
    }
  if (failure !== null) {
    const { verdict, happened, why = null, threw, names = [], endless: isEndless = false } = failure
    const stack = threw?.stack ?? null
    const { race, faults, place } = failure
    const shown = {
      ...(race && { race, faults, cause: failure.cause }),
      place,
      ...traceOf(run, name, failure, isShown),
    }
    return { verdict, happened, why, ...shown, stack, names, isEndless }
  }
  const assertion = assertionIn(thrown)
  return {
    ...PASSED,
    verdict: assertion === null ? 'error' : 'failed',
    happened:
      assertion === null
        ? `${firstLine(thrown?.message ?? '')}${placeInChecks(thrown?.stack)}`
        : firstLine(assertion),
  }
}

/** Replays a failure to draw its trace and find the step that went wrong. Only one that `isShown` gets a scene. */
function traceOf(
  run: CheckRun,
  name: string,
  failure: CheckFailure,
  isShown: boolean,
): Pick<Judged, 'story' | 'scene' | 'cause' | 'diagnosed' | 'faults'> {
  if (failure.story === undefined) return { story: null }
  const { model, trace } = failure.story
  const { replayed, ...drawn } = storyOf(model, trace, programOf(run.request.exercise, name), run.watcher)
  const story = { ...drawn, picture: withRowFor(drawn.picture, trace, failure.namedStep) }
  if (replayed.moments.length === 0) return { story }
  const marked = wrongStep(failure, model, replayed)
  const found = findCause(failure, model, replayed, marked, run.diagnose)
  // A step without a row can't be marked. In a specification's trace, the passage of time has none.
  const row = story.picture.rows.findLast(({ step }) => step < found.step)
  if (row === undefined) return { story }
  const wrong = { ...found, step: row.step + 1 }
  const listed = listSteps(replayed, wrong.step, failure.namedStep)
  const picture = listed.steps.reduce((view, step) => withRowFor(view, trace, step), story.picture)
  const scene = isShown && buildWalkthrough(model, replayed, wrong)
  const hasLogs = run.request.inspects && run.fuelStop === null
  return {
    story: { ...story, picture, wrongStep: wrong.step, namedStep: failure.namedStep, listed },
    diagnosed: found.hint,
    faults: faultsIn(replayed.moments),
    cause: found.cause,
    ...(scene && { scene: hasLogs ? withLogs(scene, model, replayed.worlds, wrong.step, failure) : scene }),
  }
}

/** Gives a step that a failure names or lists a row, if the timeline has left it out. */
function withRowFor(view: TimelineView, trace: readonly Choice[], namedStep = 0): TimelineView {
  const [step, choice] = [namedStep - 1, trace[namedStep - 1]]
  if (choice === undefined || view.rows.some((row) => row.step === step)) return view
  const row = { ...numberLabel(namedStep), step, what: { kind: 'note', ...choiceSentence(choice) } } as const
  const at = view.rows.findLastIndex((one) => one.step < step) + 1
  return { ...view, rows: view.rows.toSpliced(at, 0, row) }
}

/**
 * Looks for a message loop in the failed check's trace. A loop is reported in place of the original failure,
 * because the message that the check was waiting for may be queued behind thousands of others.
 */
function endlessMessagesIn(
  run: CheckRun,
): (Pick<CheckFailure, 'happened' | 'why'> & { readonly story: NonNullable<CheckFailure['story']> }) | null {
  const shown = run.failure?.story ?? run.latestRun
  const found = shown && findEndlessMessages(shown.model, shown.trace)
  if (!found || !(found.grows || run.failure?.endless || !hasInjectedMessages(shown.model, shown.trace)))
    return null
  return {
    happened: found.happened,
    why: 'a run must become quiescent once the requests stop. Look for a handler that forwards a message again, or that responds to a response. The checks after this one were not run',
    story: { model: shown.model, trace: found.trace },
  }
}

/**
 * Returns the message of a failed assertion or snapshot, unwrapping fast-check's errors. Returns null for any
 * other error, which indicates a bug in the check.
 */
function assertionIn(thrown: Thrown): string | null {
  for (let at: Thrown | undefined = thrown; at; at = at.cause as Thrown | undefined) {
    const { name, message = '' } = at
    if (name === 'AssertionError' || /^(?:Snapshot|Property failed)/.test(message)) {
      const counterexample = /^Counterexample: .*$/m.exec(message)?.[0]
      if (counterexample === undefined) return message
      return `${counterexample}: ${assertionIn(at.cause as Thrown) ?? 'it does not hold'}`
    }
  }
  return null
}

/**
 * Formats the location where a check threw, such as ` (hidden/checks.test.ts:14)`, to help the check's
 * author. Returns an empty string if no stack frame is in the `hidden` folder.
 */
function placeInChecks(stack = ''): string {
  const [place] = /\bhidden\/[\w./-]+:\d+/.exec(stack) ?? []
  return place === undefined ? '' : ` (${place})`
}

function firstLine(text: string): string {
  return text.split('\n', 1)[0]!.trim()
}
