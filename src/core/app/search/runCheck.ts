/** Runs one check, and reports its result as plain data. */

import type { AppResult, AppVerdict, PlacedText } from '../../base/app/appResult.ts'
import { findRootActor } from '../../base/app/names.ts'
import { isGap } from '../../base/doubts.ts'
import { data, sentence } from '../../base/text/localizableText.ts'
import { concludePass } from '../check/concludePass.ts'
import { NEVER_STUCK } from '../check/readCheck.ts'
import { type App, AppModel, retryAfterRefinement } from '../model/appModel.ts'
import { formatValue } from '../process/formatValue.ts'
import { AppProblem, type Program, type Remark } from '../process/program.ts'
import { isRejection, readSettlement } from '../process/values.ts'
import { locateSite } from '../replay/describeCall.ts'
import { Replay } from '../replay/replay.ts'
import { reportLimit } from './giveUp.ts'
import { listStuck } from './invariants.ts'
import { requireOwnMemory } from './invariantWarnings.ts'
import { listDoubts } from './listDoubts.ts'
import { describeResults, describeTried, explainSize, listAssumptions } from './scope.ts'
import { AppSearch, type AppSearchOptions } from './searchApp.ts'
import { type Searched, searchWithStoppedClock } from './stoppedClock.ts'
import { widenRandom } from './widenRandom.ts'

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
      if (finding.kind === 'held') widenRandom(search)
      const stopped = finding.kind === 'held' ? searchWithStoppedClock(search) : null
      const hasTriedAllTimers = stopped?.finding.kind === 'held'
      const last = stopped === null || hasTriedAllTimers ? { model, search, finding } : stopped
      const verdict = conclude(last, hasTriedAllTimers)
      const trail = {
        senses: [...last.model.observables],
        path: 'path' in last.finding ? last.finding.path : [],
      }
      return { ...heading, states: last.search.states, verdict, trail }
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

function conclude({ model, search, finding }: Searched, hasTriedAllTimers: boolean): AppVerdict {
  if (finding.kind === 'held') return reportPass(search, hasTriedAllTimers)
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
  const doubts = warnings.filter(({ kind }) => kind === 'early-call').map((one) => placeText(program, one))
  const race = replay.record(invariant)
  return { kind: 'violated', invariant, race, ...(doubts.length > 0 && { warnings: doubts }) }
}

/** Throws an `AppProblem` if no request ever succeeds, because such a pass is vacuous. */
function reportPass(search: AppSearch, hasTriedAllTimers: boolean): AppVerdict {
  const { app, check, requests } = search.model
  const results = requests.flatMap((request) => search.evidence.listResults(request))
  if (results.every(isRejection))
    throw new AppProblem(
      'invalid',
      sentence`every request throws in every run, as in ${data(formatValue(readSettlement(results[0]!)))}`,
      check.site,
    )
  // Each line keeps only its first warning and its first gap of each kind, but the check's own line keeps all distinct ones.
  const byLine = Map.groupBy(listDoubts(search, { hasTriedAllTimers }), ({ kind, site, text }) =>
    site === check.site ? text.text : JSON.stringify([isGap(kind) && kind, locateSite(app.program, site)]),
  )
  const pass = {
    kind: 'held',
    invariants: [...check.always, ...check.atEnd],
    tried: describeTried(search),
    results: describeResults(search),
    assumptions: listAssumptions(search),
  } as const
  const doubts = Array.from(byLine.values(), ([first]) => ({
    kind: first!.kind,
    ...placeText(app.program, first!),
  }))
  return concludePass(pass, doubts, check.accept)
}

function placeText(program: Program, { text, site }: Remark): PlacedText {
  return { text, place: locateSite(program, site) }
}
