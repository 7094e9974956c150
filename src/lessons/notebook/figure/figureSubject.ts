/** Selects the run that a figure shows: the cell's counterexample, an example where there is none, or its own run. */
import type { FigureRun } from '../../../core/base/figure.ts'
import type { VerdictView, View } from '../../../core/base/view.ts'
import { undelivered } from '../../../core/draw/figure/figureSteps.ts'
import { applyNextDue, dueInOrder } from '../../../core/run/due.ts'
import { currentChoice } from '../../../core/run/trace/currentChoice.ts'
import { storyOf } from '../../../core/run/trace/token.ts'
import { replayRun } from '../../../core/scenario/replayRun.ts'
import { effectOf, Session } from '../../../core/scenario/session.ts'
import { apply } from '../../../core/world/apply.ts'
import type { Choice } from '../../../core/world/choice.ts'
import type { PlayedCommand, Point } from './playCell.ts'

const MAX_EXAMPLE_STEPS = 24

export interface Subject extends Pick<FigureRun, 'example'> {
  /** A session that holds the run. */
  readonly session: Session
  /** The search whose counterexample or example ends the run. */
  readonly search: PlayedCommand | null
  readonly counterexample: VerdictView | null
  /** Returns whether a point of the cell lies on this run. */
  includes(point: Point): boolean
}

export interface ExampleOptions {
  /** Returns a failing schedule for the example to follow, or null. */
  readonly schedule: () => readonly Choice[] | null
  /** Whether to leave out the messages that no client waits for, so that quorums stay small. */
  readonly isSparse: boolean
}

export function subjectOf(
  session: Session,
  commands: readonly PlayedCommand[],
  options: ExampleOptions,
): Subject | null {
  if (session.run === null) return null
  const { model, moments } = session.run
  const includes = (point: Point): boolean => point.model === model && moments[point.steps - 1] === point.last
  const searches = commands.filter(({ words }) => effectOf(words[0]!, session.commands) === 'searches')
  const copy = new Session(session)
  for (const search of searches) {
    const counterexample = verdictViews(search.result.view).find(({ token }) => token !== null)
    if (counterexample === undefined) continue
    replayRun(copy, storyOf(counterexample.token!))
    const isBefore = (point: Point): boolean =>
      point.model === search.model && point.steps <= search.steps && (includes(point) || !includes(search))
    return { session: copy, search, counterexample, example: null, includes: isBefore }
  }
  const search = searches.findLast((one) => includes(one) && one.steps === moments.length)
  const own = { session, search: null, counterexample: null, example: null, includes }
  if (search === undefined || !search.result.verdicts.every(({ kind }) => kind === 'held')) return own
  copy.run = session.run
  const schedule = options.schedule()
  copy.batch(() => {
    follow(copy, schedule ?? firstTimer(session, search))
    finish(copy, options.isSparse)
  })
  if (copy.current.moments.length === moments.length) return own
  return { ...own, session: copy, search, example: schedule === null ? 'faultFree' : 'sameSchedule' }
}

export function flatViews(view: View | null): View[] {
  return view === null ? [] : view.kind === 'stack' ? view.views.flatMap(flatViews) : [view]
}

function verdictViews(view: View | null): VerdictView[] {
  return flatViews(view).filter((one) => one.kind === 'verdict')
}

/** A cluster with no message in flight does nothing until a timer fires, if the search has allowed that. */
function firstTimer({ world, current }: Session, { words }: PlayedCommand): Choice[] {
  const isAllowed = !words.includes('timeouts=0') && current.budgets.timeouts !== 0
  return isAllowed && world.wire.length === 0
    ? dueInOrder(world)
        .slice(0, 1)
        .map(({ choice }) => choice)
    : []
}

/** Takes those steps of a schedule that are still possible. */
function follow(session: Session, schedule: readonly Choice[]): void {
  for (const choice of schedule) {
    const applied = apply(session.current.model, session.world, currentChoice(session.world, choice))
    if (applied.kind === 'applied') session.push(applied.world, applied.moment)
  }
}

/** Delivers the messages in flight and those that they cause. */
function finish(session: Session, isSparse: boolean): void {
  for (let step = 0; step < MAX_EXAMPLE_STEPS * (isSparse ? 2 : 1); step++) {
    const { world } = session
    const operations = Object.values(world.clients).flat()
    if (isSparse && operations.every(({ outcome }) => outcome !== 'open')) return
    const wire = undelivered(session.current, session.current.moments.length)
    const due = dueInOrder({ ...world, wire }).filter(({ choice }) => choice.kind !== 'fire')
    const sentAt = (choice: Choice): number =>
      'parcel' in choice ? (world.wire.findLast(({ body }) => body === choice.parcel.body)?.sentUs ?? 0) : 0
    // The newest messages go first, and successive operations prefer opposite ends of the cluster.
    const newest = (operations.length % 2 === 0 ? due.toReversed() : due).toSorted(
      (a, b) => sentAt(b.choice) - sentAt(a.choice),
    )
    const applied = applyNextDue(
      session.current.model,
      world,
      Number.POSITIVE_INFINITY,
      isSparse ? newest : due,
    )
    if (applied === null) return
    session.push(applied.world, applied.moment)
  }
}
