/** Selects the run that a figure shows: the cell's counterexample, an example where there is none, or its own run. */
import type { FigureRun } from '../../../core/base/views/figure.ts'
import type { VerdictView, View } from '../../../core/base/views/view.ts'
import { storyOf } from '../../../core/run/trace/token.ts'
import { replayRun } from '../../../core/scenario/replayRun.ts'
import { Session } from '../../../core/scenario/session.ts'
import { type ExampleOptions, playExample } from './exampleRun.ts'
import { continueToGoal } from './goalRun.ts'
import type { PlayedCommand, Point } from './playCell.ts'

export interface Subject extends Pick<FigureRun, 'example'> {
  /** A session that holds the run. */
  readonly session: Session
  /** The search whose counterexample or example ends the run. */
  readonly search: PlayedCommand | null
  readonly counterexample: VerdictView | null
  /** Whether the run goes on after the counterexample. */
  readonly isContinued?: boolean
  /** Returns whether a point of the cell lies on this run. */
  includes(point: Point): boolean
}

export function subjectOf(
  session: Session,
  commands: readonly PlayedCommand[],
  options: ExampleOptions,
): Subject | null {
  if (session.run === null) return null
  const { model, moments } = session.run
  const includes = (point: Point): boolean => point.model === model && moments[point.steps - 1] === point.last
  const searches = commands.filter(({ result }) => result.command?.effect === 'searches')
  const copy = new Session(session)
  for (const search of searches) {
    const counterexample = verdictViews(search.result.view).find(({ token }) => token !== null)
    if (counterexample === undefined) continue
    replayRun(copy, storyOf(counterexample.token!))
    const isContinued = !options.isFixed && continueToGoal(copy, [counterexample.property])
    const isBefore = (point: Point): boolean =>
      point.model === search.model && point.steps <= search.steps && (includes(point) || !includes(search))
    return { session: copy, search, counterexample, isContinued, example: null, includes: isBefore }
  }
  const search = searches.findLast((one) => includes(one) && one.steps === moments.length)
  const own = { session, search: null, counterexample: null, example: null, includes }
  if (
    search === undefined ||
    search.result.verdicts.length === 0 ||
    !search.result.verdicts.every(({ kind }) => kind === 'held')
  )
    return own
  copy.run = session.run
  const played = playExample(copy, search, options)
  const properties = search.result.verdicts.map(({ property }) => property)
  const example = !options.isFixed && continueToGoal(copy, properties) ? 'continued' : played
  if (copy.current.moments.length === moments.length) return own
  return { ...own, session: copy, search, example }
}

export function flatViews(view: View | null): View[] {
  if (view === null) return []
  return view.kind === 'stack' ? view.views.flatMap(flatViews) : [view]
}

export function verdictViews(view: View | null): VerdictView[] {
  return flatViews(view).filter((one) => one.kind === 'verdict')
}
