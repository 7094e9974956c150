/** Places the author's `#:` sentences on a run, by finding the step at which each one ends. */
import type { FigureRun } from '../../../core/base/views/figure.ts'
import type { Setting } from '../../format/figure/controls.ts'
import { figureComments, type Narration } from '../../format/figure/figureComments.ts'
import { commentsAt } from '../../format/figure/figureSpec.ts'
import type { ScenarioCell } from '../../format/lesson.ts'

/** A setting other than the one that the cell is written with. */
export interface Variation {
  readonly setting: Setting
  /** The figure with the cell's own setting. */
  readonly asWritten: FigureRun
}

export interface Comparison extends Variation {
  /** The number of the first step that differs from the figure as written. */
  readonly divergesAt: number
  /** Whether the verdict differs from that of the figure as written. */
  readonly flips: boolean
}

export interface Sentence {
  /** Null if the sentence is to be derived from what happened. */
  readonly text: string | null
  /** The number of the run's steps that have been taken when the sentence ends. */
  readonly at: number
  /** The number that have been taken when it begins. Without it, the sentence follows on from the previous one. */
  readonly start?: number
  /** Whether the figure rests on this step, as `#!:` asks. */
  readonly rests?: boolean
}

/** Where the commands of a cell lie on its run. */
export interface CommandMarks {
  /** The number of steps before each command. */
  readonly marks: readonly number[]
  /** The length of the run. */
  readonly end: number
}

/** A `#:` sentence ends where the next one begins, and a `#4:` sentence four steps into its command. */
export function writtenSteps(narration: readonly Narration[], commands: CommandMarks): Sentence[] {
  let reached = 0
  return narration.map(({ text, command, steps, rests }, i) => {
    const nextCommand = narration[i + 1]?.command ?? Number.POSITIVE_INFINITY
    const end = steps === null ? stepsBefore(nextCommand, commands) : stepsBefore(command, commands) + steps
    reached = Math.max(reached, Math.min(end, commands.end))
    return { text, at: reached, rests }
  })
}

/** Narrates another setting with its own sentences, and with those that it shares with the figure as written. */
export function variedSteps(cell: ScenarioCell, comparison: Comparison, commands: CommandMarks): Sentence[] {
  const own = settingSteps(cell, comparison.setting, commands)
  const shared = sharedSteps(comparison).filter(({ at }) => !own.some((sentence) => sentence.at === at))
  const sentences = [...shared, ...own].sort((a, b) => a.at - b.at)
  return withGapsDerived(sentences, comparison.asWritten.steps[0]?.at ?? 0)
}

/**
 * Places the sentences that are written for one setting, such as `#(correct):`. Like any other, each ends where the
 * next one begins, even if that is a plain `#:`.
 */
export function settingSteps(
  cell: ScenarioCell,
  setting: Setting,
  commands: CommandMarks,
): (Sentence & { readonly start: number })[] {
  const { narration } = commentsAt(cell, setting)
  const narratedCommands = [...figureComments(cell.source).narration, ...narration].map(
    ({ command }) => command,
  )
  return writtenSteps(narration, commands).map((sentence, i) => {
    const { command, steps } = narration[i]!
    const start = stepsBefore(command, commands)
    if (steps !== null) return { ...sentence, start }
    const nextCommand = Math.min(...narratedCommands.filter((other) => other > command))
    return { ...sentence, at: Math.min(sentence.at, stepsBefore(nextCommand, commands)), start }
  })
}

/** Returns the sentences of the figure as written that end before the runs diverge. */
function sharedSteps({ asWritten, divergesAt, flips }: Comparison): Sentence[] {
  const written = asWritten.steps.slice(1).filter(({ written }) => written !== null)
  // The last sentence states the outcome, so it is wrong for a run with another verdict.
  const stillTrue = flips ? written.slice(0, -1) : written
  return stillTrue.filter(({ at }) => at < divergesAt).map(({ at, written }) => ({ at, text: written }))
}

/** If one sentence ends at step 3 and the next begins at step 7, inserts a derived one that ends at step 7. */
function withGapsDerived(sentences: readonly Sentence[], opening: number): Sentence[] {
  return sentences.flatMap((sentence, i) => {
    const previousEnd = sentences[i - 1]?.at ?? opening
    const { start = previousEnd } = sentence
    return start > previousEnd ? [{ at: start, text: null }, sentence] : [sentence]
  })
}

/** A command that the cell doesn't have lies at the end of the run. */
function stepsBefore(command: number, { marks, end }: CommandMarks): number {
  return marks[command] ?? end
}
