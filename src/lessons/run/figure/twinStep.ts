/** Finds what a figure says at its fork about its twin, which is the same cell with one rule switched. */
import type { Fact, FigureFork, FigureRun } from '../../../core/base/views/figure.ts'
import { factsAt } from '../../../core/draw/figure/figureSteps.ts'
import type { Selection } from '../../../core/draw/shown/selection.ts'
import { storyOf } from '../../../core/run/trace/token.ts'
import type { Run } from '../../../core/scenario/session.ts'
import { isInitial } from '../../format/figure/controls.ts'
import { figureSpecOf } from '../../format/figure/figureSpec.ts'
import type { ScenarioCell } from '../../format/lesson.ts'
import { choiceKey, type Fork } from './fork.ts'
import { type CommandMarks, type Comparison, settingSteps } from './narratedSteps.ts'

/** The figure whose twin is described. */
export interface ForkedFigure {
  readonly cell: ScenarioCell
  readonly run: Run
  readonly commands: CommandMarks
  /** Null for the figure as written. */
  readonly comparison: Comparison | null
  readonly selection: Selection | null
}

/** Describes the twin's step with the author's sentence if there is one, and otherwise with facts. */
export function twinStep(figure: ForkedFigure, fork: Fork): FigureFork {
  const written = twinSentence(figure, fork)
  return {
    control: fork.control,
    value: fork.setting[fork.control]!,
    written,
    facts: written === null ? twinFacts(figure, fork) : [],
  }
}

function twinSentence({ cell, run, commands, comparison }: ForkedFigure, fork: Fork): string | null {
  if (comparison === null) {
    const sentences = settingSteps(cell, fork.setting, commands)
    return sentences.find(({ start, at }) => start < fork.at && fork.at <= at)?.text ?? null
  }
  const { controls } = figureSpecOf(cell)
  const isTwinAsWritten = isInitial(controls, fork.setting) && comparison.divergesAt === fork.at
  if (isTwinAsWritten) return comparison.asWritten.steps.find(({ at }) => at >= fork.at)?.written ?? null

  const withRuleAsWritten = fork.setting.with(fork.control, controls[fork.control]!.initial)
  return isInitial(controls, withRuleAsWritten) ? borrowedSentence(run, fork, comparison.asWritten) : null
}

/**
 * Reuses what the figure as written says about its own twin, if that is the same twin and forks on the same event.
 * Suppose that a cell is written with the bug `never`, and the reader picks the bug `early`. Both have the correct
 * rule as their twin, so the author's `#(correct):` sentence serves both.
 */
function borrowedSentence(run: Run, fork: Fork, asWritten: FigureRun): string | null {
  const { twin, steps, token } = asWritten
  if (twin === undefined || asWritten.fork === null || token === null) return null
  const isSameTwin = twin.control === fork.control && twin.value === fork.setting[fork.control]
  if (!isSameTwin) return null

  const writtenEvent = storyOf(token).trace[steps[asWritten.fork]!.at - 1]
  const ownEvent = run.moments[fork.at - 1]?.choice
  if (writtenEvent === undefined || ownEvent === undefined) return null
  return choiceKey(writtenEvent) === choiceKey(ownEvent) ? twin.written : null
}

/** Returns no facts if the twin's step is impossible, or would be told in the same words as the figure's own. */
function twinFacts({ run, selection }: ForkedFigure, fork: Fork): readonly Fact[] {
  if (fork.run.moments.length < fork.at) return []
  const facts = factsAt(fork.run, fork.at, selection)
  const ownFacts = factsAt(run, fork.at, selection)
  return JSON.stringify(facts) === JSON.stringify(ownFacts) ? [] : facts
}
