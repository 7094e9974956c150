/** Builds the recording of a figure from a cell that has just been played. */

import {
  type FigureRun,
  type FigureStep,
  type FigureVerdict,
  worstVerdict,
} from '../../../core/base/views/figure.ts'
import { figureSteps } from '../../../core/draw/figure/figureSteps.ts'
import { withTellingLabels } from '../../../core/draw/figure/tellingLabels.ts'
import { withReadsAfterCommits } from '../../../core/draw/history.ts'
import { tokenOf } from '../../../core/run/trace/token.ts'
import { LineProblem } from '../../../core/scenario/play.ts'
import { keep } from '../../../core/scenario/replayRun.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { parseDraw } from '../../format/figure/parseDraw.ts'
import type { AlgorithmCell, ScenarioCell } from '../../format/lesson.ts'
import { lightRun } from '../algorithm/lightRun.ts'
import { choosePicture } from './choosePicture.ts'
import { aboutCommands, spansOf, withoutIdentifiers, withoutOtherMarks } from './figureMarks.ts'
import { figureScenes, stepIndexAt } from './figureScenes.ts'
import { type FigureInput, type FigureSource, figureSource } from './figureSource.ts'
import { flatViews } from './figureSubject.ts'
import {
  earliestViolation,
  figureVerdicts,
  isSameOutcome,
  runChecks,
  transactionOwners,
} from './figureVerdicts.ts'
import { diagramOf, timelineOfFigure } from './messagePictures.ts'
import type { Variation } from './narratedSteps.ts'
import { hasOnlyIncidentalVerdicts } from './openedTrial.ts'
import { type Planned, planSteps } from './planSteps.ts'
import type { PlayedCell } from './playCell.ts'
import { pictureFailures, runFailures, unjudgedChecks } from './runFailures.ts'
import { showProblemViews } from './showProblems.ts'
import { thrownErrors } from './thrownErrors.ts'

/** The player refuses a longer run. */
const MAX_TOKEN_STEPS = 10_000

export function figureOf(
  cell: ScenarioCell,
  card: AlgorithmCell | null,
  session: Session,
  played: PlayedCell,
  variation: Variation | null = null,
): FigureRun {
  const input = { cell, card, played, variation }
  const source = figureSource(input, session)
  const figure = source === null ? figureWithoutRun(input, session) : withoutIdentifiers(recordRun(source))
  const failures = [
    ...(source === null ? [] : pictureFailures(figure, source.run)),
    ...runFailures(played.commands, session),
    ...unjudgedChecks(figure),
  ]
  return failures.length === 0 ? figure : { ...figure, failures }
}

/** Such a figure has no steps, and only shows the cell's output. */
function figureWithoutRun({ played, variation }: FigureInput, session: Session): FigureRun {
  const run = session.run && aboutCommands(session.run, played.commands)
  const views = played.commands
    .flatMap(({ result }) => flatViews(result.view))
    .map((view) => (view.kind === 'timeline' ? withReadsAfterCommits(view) : view))
  return {
    picture: 'stage',
    scenes: [],
    steps: [],
    rest: 0,
    fork: null,
    checks: [],
    example: null,
    spans: null,
    timeline: null,
    token: null,
    ...(variation && { varied: { setting: variation.setting, flips: true } }),
    verdicts: [],
    views: run ? views.map((view) => withoutOtherMarks(run, view)) : views,
    problem: problemOf(played),
  }
}

function recordRun(source: FigureSource): FigureRun {
  const { cell, card, played, variation, subject, outputs } = source
  const checks = runChecks(subject, outputs.checks)
  const verdicts = played.commands.flatMap(figureVerdicts)
  const violations = checks.flatMap(({ at }) => at ?? [])
  const flips = variation !== null && !isSameOutcome({ verdicts, checks }, variation.asWritten)

  const choice = choosePicture(source)
  const { picture, selection, unknown } = choice
  const planned = planSteps(source, {
    violations,
    selection,
    flips,
    verdict: worstVerdict({ verdicts, checks }),
  })
  const { plan, twin } = planned
  const hasLongLabels = parseDraw(cell).hasLongLabels === true
  const run = hasLongLabels ? source.run : withTellingLabels(source.run, plan.from, selection)
  const lighting = lightRun(card, cell, subject.session)
  const { scenes, steps } = figureSteps(run, {
    ...plan,
    hasVotes: picture === 'quorums',
    light: lighting?.light,
  })

  const fork = shownFork(plan.fork, steps)
  const isForkCutOff = plan.fork !== null && fork === null
  const violation = earliestViolation(run, checks)
  const spaceTime = diagramOf({ ...source, run }, choice, steps, violation)
  const spans = picture === 'lanes' ? spansOf(run, outputs.drawn) : null
  const owners = transactionOwners(subject.session.current)
  const thrown = thrownErrors(steps, played.commands, subject.session)
  // A learner who edits a figure doesn't see its directives, and so can't correct them.
  const problemViews = variation === null && cell.own === null ? showProblemViews(cell, unknown) : []
  return {
    picture,
    ...(spaceTime && { spaceTime }),
    scenes: figureScenes({ run, steps, scenes }, picture, subject, spans?.violation ? null : violation),
    steps,
    rest: restingStep(planned, steps, violations.length === 0 ? fork : null),
    fork,
    ...(twin && !isForkCutOff && { twin }),
    ...(variation && { varied: { setting: variation.setting, flips } }),
    verdicts: hasOnlyIncidentalVerdicts(cell, played.commands) ? [] : shownVerdicts(verdicts, planned),
    checks: checks.map(({ at, ...check }) => ({
      ...check,
      violatedAt: at === null ? null : stepIndexAt(steps, at),
    })),
    ...(owners && { owners }),
    ...(thrown.length > 0 && { thrown }),
    example: subject.example,
    ...(lighting && { algorithm: lighting.algorithm }),
    spans,
    timeline: timelineOfFigure({ ...source, run }, choice, steps),
    views: [...problemViews, ...outputs.views.map((view) => withoutOtherMarks(run, view))],
    ...(unknown.length > 0 && { unknownItems: unknown }),
    token: tokenFor(source),
    problem: problemOf(played),
  }
}

/** Returns the index of the figure's step that includes the run's step `at`, or null if none does. */
function shownFork(at: number | null, steps: readonly FigureStep[]): number | null {
  if (at === null) return null
  const index = steps.findIndex((step) => step.at >= at)
  // The step at index 0 is the opening state.
  return index > 0 ? index : null
}

/** A figure rests on the step that its author chose, or on the `fork`, its closing sentence, or the planned step. */
function restingStep(
  { plan, isRestChosen }: Planned,
  steps: readonly FigureStep[],
  fork: number | null,
): number {
  const restsAt = steps[stepIndexAt(steps, plan.restsAt)]?.at
  // Several sentences may end at the same step of the run.
  const plannedIndex = steps.findLastIndex(({ at }) => at === restsAt)
  if (isRestChosen) return plannedIndex
  if (fork !== null) return fork
  return plan.closing === null ? plannedIndex : steps.length - 1
}

/** Puts the violations first. */
function shownVerdicts(verdicts: readonly FigureVerdict[], { plan }: Planned): FigureVerdict[] {
  // If the figure groups the run's steps, the length of a counterexample would contradict its own count.
  const groupsSteps = plan.written.length > 0 || plan.closing !== null || plan.selection !== null
  return verdicts
    .map((verdict) => (groupsSteps ? { ...verdict, steps: null } : verdict))
    .sort((a, b) => Number(b.kind === 'broken') - Number(a.kind === 'broken'))
}

/** The hash in a token costs a replay, and only a player reads the token of another setting, so that one has none. */
function tokenFor({
  subject: { session, counterexample, isContinued },
  variation,
}: FigureSource): string | null {
  if (counterexample?.token && !isContinued) return counterexample.token
  if (session.current.moments.length > MAX_TOKEN_STEPS) return null
  return variation === null ? session.token() : tokenOf(keep(session)!)
}

function problemOf({ played }: PlayedCell): string | null {
  return played instanceof LineProblem ? played.message : null
}
