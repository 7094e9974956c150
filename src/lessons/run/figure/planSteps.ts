/**
 * Decides where a figure opens, forks and rests, and which sentences narrate it.
 *
 * A figure *rests* on the step that a reader sees before playing it. Its *twin* is the same cell with one rule
 * switched, and its *fork* is the first step at which the twin's run differs. A figure is *as written* if each of its
 * controls has the cell's own value, and any other setting comes with a `Comparison` to that figure.
 */

import type { Verdict } from '../../../core/base/verdict.ts'
import type { FigureFork } from '../../../core/base/views/figure.ts'
import type { StepPlan } from '../../../core/draw/figure/figureSteps.ts'
import { storyOf } from '../../../core/run/trace/token.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import { figureComments } from '../../format/figure/figureComments.ts'
import { commentsAt, figureSpecOf, outcomeAt } from '../../format/figure/figureSpec.ts'
import { untranslatedSetup } from '../../format/setup.ts'
import type { FigureSource } from './figureSource.ts'
import type { Subject } from './figureSubject.ts'
import { firstDifference, firstFork } from './fork.ts'
import {
  type CommandMarks,
  type Comparison,
  type Sentence,
  variedSteps,
  writtenSteps,
} from './narratedSteps.ts'
import type { Point } from './playCell.ts'
import { twinStep } from './twinStep.ts'

interface PlanOptions extends Pick<StepPlan, 'selection'>, Pick<Comparison, 'flips'> {
  /** The numbers of the run's steps that violate a property. */
  readonly violations: readonly number[]
  readonly verdict: Verdict['kind'] | null
}

export interface Planned {
  readonly plan: Omit<StepPlan, 'hasVotes'>
  /** Whether the author has marked the step to rest on. */
  readonly isRestChosen: boolean
  readonly twin: FigureFork | null
}

/** A figure with what the decisions below have in common. */
interface Planning extends FigureSource {
  readonly commands: CommandMarks
  /** The number of steps that the cell's setup takes. */
  readonly setupEnd: number
  /** Null for the figure as written. */
  readonly comparison: Comparison | null
}

export function planSteps(
  source: FigureSource,
  { selection, flips, verdict, ...options }: PlanOptions,
): Planned {
  const planning = planningOf(source, flips)
  const { cell, subject, twins, commands, comparison } = planning
  const violations = options.violations.toSorted((a, b) => a - b)
  const from = startOf(planning)
  const fork = firstFork(subject.session, figureSpecOf(cell).controls, twins, from)
  const forkAt = fork !== null && fork.at > from ? fork.at : null
  const written = sentencesOf(planning, forkAt)
  const chosenRest = written.find(({ rests }) => rests)?.at
  const restsAt = chosenRest ?? usualRest(source, violations)
  return {
    plan: {
      from: Math.min(from, restsAt),
      to: commands.end,
      opening: openingOf(planning, from),
      written,
      closing: closingOf(planning, verdict),
      fork: forkAt,
      restsAt,
      kept: [restsAt, ...violations, ...(forkAt === null ? [] : [forkAt])],
      isMinimal: subject.counterexample !== null,
      isBrief: comparison !== null,
      selection,
    },
    isRestChosen: chosenRest !== undefined,
    twin: fork && twinStep({ cell, run: subject.session.current, commands, comparison, selection }, fork),
  }
}

function planningOf(source: FigureSource, flips: boolean): Planning {
  const { subject, variation } = source
  const commands = commandMarks(source)
  const setupEnd = commands.marks[untranslatedSetup(source.cell)?.length ?? 0] ?? 0
  if (variation === null) return { ...source, commands, setupEnd, comparison: null }
  const { token } = variation.asWritten
  const divergesAt = token === null ? 0 : firstDifference(subject.session, storyOf(token)).at
  return { ...source, commands, setupEnd, comparison: { ...variation, flips, divergesAt } }
}

/** Counts the subject's steps before each command, and after the last one. */
function commandMarks({ played: { before, commands }, subject }: FigureSource): CommandMarks {
  const end = subject.session.current.moments.length
  const stepsAt = (point: Point): number => (subject.includes(point) ? point.steps : 0)
  const searchIndex = subject.search === null ? commands.length : commands.indexOf(subject.search)
  const afterEach = commands.map((command, i) => (i < searchIndex ? stepsAt(command) : end))
  return { marks: [stepsAt(before), ...afterEach], end }
}

/** A narrated figure opens at the command of its first sentence. */
function startOf(planning: Planning): number {
  const { cell, subject, commands, comparison } = planning
  const [first] = figureComments(cell.source).narration
  if (first === undefined) return unnarratedStart(planning)
  const start = commands.marks[first.command] ?? 0
  // A cell may narrate a run of its own after its search, which another setting's counterexample replaces.
  const isReplaced = comparison !== null && subject.search !== null && start > subject.search.steps
  return isReplaced ? unnarratedStart(planning) : start
}

/** Returns where a figure opens if no sentence decides it. */
function unnarratedStart(planning: Planning): number {
  const { session, search } = planning.subject
  // A counterexample starts where its search did, so that the steps have the numbers that a lesson cites.
  if (search !== null) return search.steps
  // A command such as `show timeline from 215ms` names the start.
  const fromMs = planning.outputs.drawn?.command.result.fromMs
  if (fromMs !== undefined)
    return stepsThrough(session.current.moments, ({ timeUs }) => timeUs < fromMs * 1000)
  return startAfterSetup(planning)
}

/** A figure skips the setup, or else just the earlier cells, unless that would leave it without a step. */
function startAfterSetup({ outputs: { drawn }, commands, setupEnd }: Planning): number {
  const end = drawn?.command.steps ?? commands.end
  if (setupEnd < end) return setupEnd
  const cellStart = commands.marks[0] ?? 0
  return cellStart < end ? cellStart : 0
}

/** Counts the steps up to and including the last one that matches. Returns 0 if none does. */
function stepsThrough(steps: readonly StepRecord[], matches: (step: StepRecord) => boolean): number {
  return steps.findLastIndex(matches) + 1
}

/** Returns the author's sentences for the figure as written, or those that still apply to another setting. */
function sentencesOf({ cell, commands, comparison }: Planning, forkAt: number | null): Sentence[] {
  const { narration } = figureComments(cell.source)
  if (comparison === null) return writtenSteps(narration, commands)
  const sentences = variedSteps(cell, comparison, commands)
  const isNarrated = narration.length > 0
  return isNarrated && comparison.divergesAt === forkAt ? leadingToFork(sentences, forkAt) : sentences
}

/** If both settings share sentences 1 and 2, one derived step leads on to the fork, so that it is step 3 in both. */
function leadingToFork(sentences: Sentence[], forkAt: number): Sentence[] {
  const stopsBeforeFork = sentences.every(({ at }) => at < forkAt)
  return stopsBeforeFork ? [...sentences, { at: forkAt, text: null }] : sentences
}

/** Returns the sentence about the state in which the figure opens, after `from` steps. */
function openingOf(planning: Planning, from: number): string | null {
  const { cell, comparison } = planning
  if (comparison === null) return writtenOpening(planning, from)
  const forThisSetting = commentsAt(cell, comparison.setting)
  if (forThisSetting.opening !== null) return forThisSetting.opening
  // The cell's opening may describe the faulty rule, unless its author has written for this setting too.
  const isNarrated = forThisSetting.narration.length > 0
  const opensInSameState = from < comparison.divergesAt
  return isNarrated && opensInSameState ? writtenOpening(planning, from) : null
}

/** Returns the opening sentence of the figure as written. */
function writtenOpening(planning: Planning, from: number): string | null {
  const { cell, setupEnd } = planning
  const { opening, caption } = figureComments(cell.source)
  if (opening !== null) return opening
  // Without a caption, the setup's sentence already serves as one.
  if (caption === null || from !== setupEnd) return null
  // A recording is translated when it is shown.
  return untranslatedSetup(cell)?.says ?? null
}

/** Another setting that has no sentences of its own ends with the `# If` comment that applies to it. */
function closingOf({ cell, comparison }: Planning, verdict: Verdict['kind'] | null): string | null {
  if (comparison === null || commentsAt(cell, comparison.setting).narration.length > 0) return null
  return outcomeAt(cell, comparison.setting, verdict)
}

/** A figure rests on the state that its cell has drawn, or else on its first violation, or else at its end. */
function usualRest({ subject, outputs: { drawn } }: FigureSource, violations: readonly number[]): number {
  if (drawn !== null && drawn.view.kind !== 'timeline' && subject.search === null) return drawn.command.steps
  return violations[0] ?? endOf(subject)
}

/** An example ends with its last reply to a client, because the messages after it only tidy up. */
function endOf({ session, search, example }: Subject): number {
  const { model, moments } = session.current
  if (example === null || search === null) return moments.length
  // A goal over states may become true long after the last reply.
  if (model.properties.some(({ readState, judge }) => readState && judge.kind === 'afterRepair'))
    return moments.length

  const isNode = (name: string): boolean => model.cluster.names.includes(name)
  const isReply = ({ choice }: StepRecord): boolean => choice.kind === 'deliver' && !isNode(choice.parcel.to)
  const lastReply = stepsThrough(moments, isReply)
  const exampleHasReply = lastReply > search.steps
  if (!exampleHasReply) return moments.length
  if (example !== 'continued') return lastReply

  // A reply that precedes every message between nodes only acknowledges the request. The work follows it, so an
  // example that timers continue then ends with its last output.
  const isBetweenNodes = (step: StepRecord): boolean => !isReply(step) && isNode(step.envelope?.from ?? '')
  const onlyAcknowledges = !moments.slice(0, lastReply).some(isBetweenNodes)
  const lastOutput = stepsThrough(moments, ({ outputs }) => outputs.length > 0)
  return onlyAcknowledges ? Math.max(lastReply, lastOutput) : lastReply
}
