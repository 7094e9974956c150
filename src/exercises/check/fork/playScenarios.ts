/** Runs the learner's scenarios on the exercise's protocols inside the fork and reports each result. */

import type { TimelineView, View } from '../../../core/base/views/view.ts'
import { linesView, toned } from '../../../core/base/views/view.ts'
import { CUT_SHORT } from '../../../core/draw/inspect.ts'
import { commands } from '../../../core/scenario/commands/index.ts'
import { parseScenario } from '../../../core/scenario/play.ts'
import { ScenarioProblem } from '../../../core/scenario/problem.ts'
import { type Difference, matchRecording } from '../../../core/scenario/recording/matchRecording.ts'
import { SEPARATOR, separatorLine } from '../../../core/scenario/recording/separator.ts'
import { effectOf, type Run, Session } from '../../../core/scenario/session.ts'
import { begin } from '../../../core/world/apply.ts'
import type { Protocol } from '../../../core/world/model.ts'
import { SEARCH_LIMITS } from '../../../host/sandbox/limits.ts'
import type { FuelStop } from '../../../host/sandbox/realm.ts'
import { startWorkClock, stopWorkClock } from '../../../host/sandbox/watchdog.ts'
import type { ScenarioFile } from '../../../library/kit/checkFacts.ts'
import type { ScenarioOutcome } from '../../../library/kit/checkMessages.ts'
import type { CheckRun } from '../../../library/kit/checkRun.ts'
import { CheckFailed } from '../../../library/kit/failure/checkFailure.ts'
import { type StoryWalk, storyOf, walkedTrace } from '../../../library/kit/trace.ts'

/** The output limit, in characters of serialized JSON. */
const MAX_PRINTED = 200_000
/** The maximum number of timeline rows to report. */
const MAX_ROWS = 400
/** The maximum number of log lines to report. */
const MAX_LOGGED = 100

const OUTDATED = `The verdicts match, but the rest of the output differs. To compare all of it, write ${separatorLine()} above it.`

/** Runs each requested scenario. The answer's state keeps its insertion order, unless only sorting lets it pass. */
export function playScenarios(run: CheckRun): void {
  if (run.isReplay) return
  for (const file of run.request.scenarios) {
    run.send({ kind: 'scenarioStarted', file: file.name })
    let report = reportOn(run, file, true)
    if (report.outcome.verdict !== 'passed' && run.fuelStop === null) {
      const sorted = reportOn(run, file, false)
      if (sorted.outcome.verdict === 'passed') report = sorted
    }
    if (run.request.walk) run.send({ kind: 'walked', walked: report.walked })
    run.send({ kind: 'scenarioEnded', outcome: report.outcome })
    stopWorkClock()
  }
}

/** Plays a scenario on a freshly loaded answer. */
function reportOn(
  run: CheckRun,
  file: ScenarioFile,
  keepsOrder: boolean,
): { readonly outcome: ScenarioOutcome; readonly walked: StoryWalk | null } {
  run.reset(keepsOrder)
  startWorkClock()
  const played = play(run, file)
  if (run.request.walk)
    return { outcome: { ...played.outcome, trace: null, log: [] }, walked: walkOf(run, played) }
  return { outcome: { ...played.outcome, ...traceOfSession(run, played.session) }, walked: null }
}

/** Where and why a scenario stopped. `line` is null if no particular line was responsible. */
interface Stop extends Pick<ScenarioOutcome, 'verdict' | 'happened' | 'effect'> {
  readonly line: { readonly text: string; readonly line: number } | null
  readonly column?: number
  readonly suggestion?: string | null
  readonly stack?: string
  readonly fuelStop?: FuelStop
}

interface Played {
  readonly outcome: Omit<ScenarioOutcome, 'trace' | 'log'>
  /** The session's run, or null if the scenario creates no cluster. */
  readonly session: Run | null
}

function play(run: CheckRun, { name, text, problem }: ScenarioFile): Played {
  const protocols: readonly Protocol[] | Stop =
    problem === undefined ? protocolsOf(run) : { verdict: 'invalid', line: null, happened: problem }
  const isStopped = 'verdict' in protocols
  const session = new Session({ protocols: isStopped ? [] : protocols, alternatives: [], commands })
  session.onlooker = { ...SEARCH_LIMITS, seen: () => true }
  const printed: View[] = []
  const { held, stop } = isStopped ? { held: 0, stop: protocols } : playLines(run, session, text, printed)
  const outcome = {
    file: name,
    verdict: stop?.verdict ?? 'passed',
    held,
    line: stop?.line?.line ?? null,
    column: stop?.column ?? null,
    text: stop?.line?.text ?? null,
    ...(stop?.line && { effect: stop.effect ?? effectOf(stop.line.text, commands) }),
    happened: stop?.happened ?? null,
    suggestion: stop?.suggestion ?? null,
    stack: stop?.stack ?? null,
    fuelStop: stop?.fuelStop ?? null,
    printed: withinLimit(printed),
  }
  return { outcome, session: session.run }
}

/** Returns the protocols that the exercise's scenarios run on, or the reason there are none. */
function protocolsOf(run: CheckRun): readonly Protocol[] | Stop {
  const happened = 'this exercise has no cluster to run a scenario on'
  try {
    return run.protocols?.() ?? { verdict: 'error', line: null, happened }
  } catch (error) {
    return stopOf(run, error, null)
  }
}

/** Executes the lines until one is invalid or has an unexpected result. */
function playLines(
  run: CheckRun,
  session: Session,
  text: string,
  printed: View[],
): { readonly held: number; readonly stop: Stop | null } {
  const { commands: lines, expected, release } = parseScenario(text)
  let held = 0
  for (const line of lines) {
    const before = session.run
    try {
      const { view, note, verdicts } = session.execute(line.text)
      const threw = truncateAtThrow(run, session, before, line)
      // If the file includes expected output, compare only the output and ignore the verdicts.
      const wrong = expected === null ? verdicts.find(({ kind }) => kind !== 'held') : undefined
      const reason = effectOf(line.text, commands) === 'asserts' && wrong !== undefined ? note : null
      if (view !== null && reason === null) printed.push(view)
      if (threw !== null) return { held, stop: threw }
      if (wrong !== undefined) return { held, stop: { ...explainVerdict(wrong, reason), line } }
      if (expected === null) held += verdicts.length
    } catch (error) {
      return { held, stop: stopOf(run, error, line) }
    }
  }
  if (expected === null) return { held, stop: null }
  const match = matchRecording(printed.splice(0), { expected, release })
  if (match.kind === 'different') return { held: 0, stop: stopAtDifference(match, text) }
  if (match.kind === 'outdated') printed.push(linesView(toned('dim', OUTDATED)))
  return { held: 1, stop: null }
}

function explainVerdict(
  { property, kind }: { readonly property: string; readonly kind: string },
  reason: string | null,
): Pick<Stop, 'verdict' | 'happened'> {
  if (property === 'replay' && kind === 'gaveUp') return { verdict: 'gaveUp', happened: CUT_SHORT }
  if (kind === 'gaveUp') return { verdict: 'gaveUp', happened: `the search for ${property} gave up` }
  return { verdict: 'failed', happened: reason ?? `${property} is violated` }
}

/** Truncates the session's run at the step where one of the answer's handlers threw, if any did. */
function truncateAtThrow(
  run: CheckRun,
  session: Session,
  before: Run | null,
  line: Stop['line'],
): Stop | null {
  const now = session.run
  if (now === null) return null
  const isNew = before?.model !== now.model
  const first = isNew ? begin(now.model).moments.findIndex(({ threw }) => threw !== null) : -1
  const at = now.moments.findIndex(({ threw }) => threw !== null)
  const threw = first >= 0 ? begin(now.model).moments[first]!.threw : (now.moments[at]?.threw ?? null)
  if (threw === null) return null
  session.goto(first >= 0 ? 0 : at + 1)
  return { ...withFuelStop(run, { verdict: 'failed', happened: threw.message, stack: threw.stack }), line }
}

/** Adds the location at which the answer ran out of fuel, if it did. */
function withFuelStop({ fuelStop }: CheckRun, stop: Omit<Stop, 'line'>): Omit<Stop, 'line'> {
  return fuelStop === null ? stop : { ...stop, fuelStop }
}

function stopOf(run: CheckRun, error: unknown, line: Stop['line']): Stop {
  if (error instanceof ScenarioProblem)
    return {
      verdict: 'invalid',
      line,
      happened: error.message,
      column: error.column + 1,
      suggestion: error.suggestion,
    }
  if (error instanceof CheckFailed) {
    const { happened, threw } = error.failure
    return {
      ...withFuelStop(run, { verdict: 'failed', happened, ...(threw && { stack: threw.stack }) }),
      line,
    }
  }
  throw error
}

/**
 * Returns a failure that points to the line of the scenario file where the output first differs from the
 * expected output.
 */
function stopAtDifference({ at, expected, printed }: Difference, text: string): Stop {
  const bar = text.split(/\r\n?|\n/).findIndex((line) => SEPARATOR.test(line))
  const happened = printed === null ? 'the output ends before this line' : `printed: ${printed}`
  return {
    verdict: 'failed',
    happened,
    effect: 'asserts',
    line: { text: expected ?? '', line: bar + 2 + at },
  }
}

/** Returns the steps that the scenario executed and the lines that the answer logged during those steps. */
function traceOfSession(run: CheckRun, session: Run | null): Pick<ScenarioOutcome, 'trace' | 'log'> {
  const lines = run.takeLog().lines.slice(0, MAX_LOGGED)
  if (session === null) return { trace: null, log: lines }
  const { model, moments, origin } = session
  const trace = moments.map(({ choice }) => choice)
  const { steps, picture } = storyOf(model, trace, origin.program, run.watcher)
  const { rows, ...rest } = picture as TimelineView
  const log = rows.flatMap(({ what }) =>
    what.kind === 'mark' && what.mark === 'log' && model.cluster.names.includes(what.lane)
      ? [`${what.lane}: ${what.text}`]
      : [],
  )
  return {
    trace: steps === 0 ? null : { steps, picture: { ...rest, rows: rows.slice(-MAX_ROWS) } },
    log: log.slice(0, MAX_LOGGED),
  }
}

function walkOf(run: CheckRun, { outcome, session }: Played): StoryWalk | null {
  if (session === null) return null
  const trace = session.moments.map(({ choice }) => choice)
  run.takeLog()
  const walked = walkedTrace(session.model, { trace }, run.watcher)
  return {
    ...walked,
    stopped: outcome.line === null ? walked.stopped : `Line ${outcome.line}: ${outcome.happened}`,
  }
}

/**
 * Prepares the output for the host. Replay tokens are removed, because they would replay on the reference
 * protocol of the same name instead of on the answer. Output longer than `MAX_PRINTED` is replaced by a
 * notice.
 */
function withinLimit(views: readonly View[]): readonly View[] {
  const printed = views.map(withoutToken)
  if (JSON.stringify(printed).length <= MAX_PRINTED) return printed
  return [linesView(toned('dim', 'The output is too long to be shown here.'))]
}

function withoutToken(view: View): View {
  if (view.kind === 'stack') return { ...view, views: view.views.map(withoutToken) }
  return view.kind === 'verdict' ? { ...view, token: null } : view
}
