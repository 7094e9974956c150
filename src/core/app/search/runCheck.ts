/** Runs one check, and reports its result as plain data. */

import type { AppResult, AppVerdict, PlacedText } from '../../base/app/appResult.ts'
import { findRootActor } from '../../base/app/names.ts'
import { data, sentence } from '../../base/text/localizableText.ts'
import { NEVER_STUCK } from '../check/readCheck.ts'
import { type App, AppModel, retryAfterRefinement } from '../model/appModel.ts'
import { EARLY_WAIT } from '../process/eventLoop.ts'
import { formatValue } from '../process/formatValue.ts'
import { AppProblem, type Program, type Warning } from '../process/program.ts'
import { isRejection, readSettlement } from '../process/values.ts'
import { locateSite } from '../replay/describeCall.ts'
import { Replay } from '../replay/replay.ts'
import { reportLimit } from './giveUp.ts'
import { listHazardWarnings } from './hazardWarnings.ts'
import { listStuck } from './invariants.ts'
import { listInvariantWarnings, requireOwnMemory } from './invariantWarnings.ts'
import { listMistakeWarnings } from './mistakeWarnings.ts'
import { listRunWarnings } from './runWarnings.ts'
import { describeResults, describeTried, explainSize, listAssumptions } from './scope.ts'
import { AppSearch, type AppSearchOptions, type Finding } from './searchApp.ts'

/**
 * Searches one check, and starts again whenever the model gains an observable. A mistake in the application, or a limit
 * of the simulation, is returned as a verdict and never thrown.
 */
export function runCheck(app: App, check: App['checks'][number], options: AppSearchOptions = {}): AppResult {
  const heading = { name: check.name, place: locateSite(app.program, check.site), expect: check.expect }
  try {
    const model = new AppModel(app, check)
    return retryAfterRefinement(() => {
      const search = new AppSearch(model, options)
      const finding = search.run()
      if (finding.kind !== 'problem') requireOwnMemory(search)
      const verdict = conclude(search, finding)
      const trail = { senses: [...model.observables], path: 'path' in finding ? finding.path : [] }
      return { ...heading, states: search.states, verdict, trail }
    })
  } catch (error) {
    if (!(error instanceof AppProblem)) throw error
    return {
      ...heading,
      states: 0,
      verdict: reportProblem(app.program, error),
      trail: { senses: [], path: [] },
    }
  }
}

/** Turns a problem into a verdict without a trace, which suits any problem that doesn't depend on the schedule. */
export function reportProblem(program: Program, problem: AppProblem): AppVerdict & { kind: 'error' } {
  const isUnsupported = problem.kind === 'unsupported' || problem.kind === 'limit'
  return { kind: 'error', isUnsupported, ...placeText(program, problem), race: null }
}

function conclude(search: AppSearch, finding: Finding): AppVerdict {
  const { model } = search
  if (finding.kind === 'held') return reportPass(search)
  if (finding.kind === 'limit') return reportLimit(search, finding.limit)
  if (finding.kind === 'problem' && finding.problem.kind === 'endless')
    return { kind: 'gaveUp', reason: finding.problem.text, advice: explainSize(search), race: null }
  if (finding.kind === 'problem' && finding.problem.kind !== 'thrown')
    return reportProblem(model.app.program, finding.problem)

  const replay = new Replay(model, finding.path)
  if (finding.kind === 'violated') return reportViolation(model.app, replay, finding.invariant)
  if (finding.kind === 'problem') {
    const race = replay.record(null)
    const isOrderRelevant = race.needs.length > 0 || new Set(race.events.map(({ actor }) => actor)).size > 1
    return { ...reportProblem(model.app.program, finding.problem), race: isOrderRelevant ? race : null }
  }
  // Only a trap is left. It violates NeverStuck if a request is unfinished, and otherwise a worker is to blame.
  if (listStuck(model, replay.state).some(({ actor }) => model.requests.includes(findRootActor(actor))))
    return reportViolation(model.app, replay, NEVER_STUCK)
  const advice = [sentence`a worker must eventually stop changing data, or atEnd can't be judged`]
  return {
    kind: 'gaveUp',
    reason: sentence`after these steps, the run never settles`,
    advice,
    race: replay.record(null),
  }
}

function reportViolation({ program, warnings }: App, replay: Replay, invariant: string): AppVerdict {
  const doubts = warnings.filter(({ text }) => text === EARLY_WAIT).map((one) => placeText(program, one))
  const race = replay.record(invariant)
  return { kind: 'violated', invariant, race, ...(doubts.length > 0 && { warnings: doubts }) }
}

/** Throws an `AppProblem` if no request ever succeeds, because such a pass is vacuous. */
function reportPass(search: AppSearch): AppVerdict {
  const { app, check, requests } = search.model
  const results = requests.flatMap((request) => search.evidence.listResults(request))
  if (results.every(isRejection))
    throw new AppProblem(
      'invalid',
      sentence`every request throws in every run, as in ${data(formatValue(readSettlement(results[0]!)))}`,
      check.site,
    )
  const sources = [listInvariantWarnings, listMistakeWarnings, listHazardWarnings, listRunWarnings]
  const warnings = check.stage === undefined ? sources.flatMap((list) => list(search)) : []
  // Each line keeps only its first warning, but the check's own line keeps every distinct one.
  const byLine = Map.groupBy(warnings, ({ site, text }) =>
    site === check.site ? text.text : JSON.stringify(locateSite(app.program, site)),
  )
  return {
    kind: 'held',
    invariants: [...check.always, ...check.atEnd],
    tried: describeTried(search),
    results: describeResults(search),
    assumptions: listAssumptions(search),
    warnings: [...byLine.values()].map(([first]) => placeText(app.program, first!)),
  }
}

function placeText(program: Program, { text, site }: Warning): PlacedText {
  return { text, place: locateSite(program, site) }
}
