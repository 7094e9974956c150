/** Renders the parts that make a scenario cell a figure on the lesson's page and in plain text. */

import { t } from '../../../src/core/base/text/language.ts'
import { withCurlyQuotes } from '../../../src/core/base/text/phrasing.ts'
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import { type Line, lineText, plain, toned } from '../../../src/core/base/views/view.ts'
import { stackBlocks } from '../../../src/core/draw/pictures/cells.ts'
import { otherSettings } from '../../../src/lessons/format/figure/settingWords.ts'
import { isAppCell } from '../../../src/lessons/format/lesson.ts'
import { setupOf } from '../../../src/lessons/format/setup.ts'
import { isWarningView } from '../../../src/lessons/run/cellWarnings.ts'
import { isNarrated, stepSentence } from '../../../src/lessons/run/figure/figureWords.ts'
import { withShownNames } from '../../../src/lessons/run/figure/shownNames.ts'
import { cardText } from '../algorithm/algorithmLines.ts'
import { brokenRulesOf } from '../algorithm/figureCard.ts'
import type { Figure } from '../figure/describeFigure.ts'
import {
  briefVerdictLines,
  captionLines,
  damageLines,
  numberedLines,
  panelAsWritten,
  sentenceLines,
  situationLines,
  verdictLines,
} from '../figure/figureLines.ts'
import { figureScreenLines } from '../figure/figureScreenLines.ts'
import { switchLines } from '../figure/headingLines.ts'
import { legendLines, pictureLines } from '../figure/pictureLines.ts'
import { ROOMY_HEIGHT } from '../figure/playing.ts'
import { spelledOut } from '../figure/wordedRun.ts'
import { type Passage, passageOf, viewPassage } from '../passage.ts'
import { wrapAfter } from '../wrapAfter.ts'
import { type CellProps, indent, inlineMarkdown } from './cellParts.ts'

/** Renders a figure at its resting step as the player does, within `height` if possible. `notes` follow the caption. */
export function pageLines(
  figure: Figure,
  run: FigureRun,
  notes: readonly Line[],
  width: number,
  height = 40,
): Passage {
  const panel = { ...panelAsWritten(figure), hasDigits: true }
  // Below the picture, a warning would be off the screen.
  const warnings = run.views.filter(isWarningView).flatMap((view) => viewPassage(view, width).lines)
  const shown =
    warnings.length === 0 ? run : { ...run, views: run.views.filter((view) => !isWarningView(view)) }
  const situation = restsOnSetup(figure, run) ? [] : situationLines(figure, width)
  const intro = [...notes, ...warnings]
  return figureScreenLines(
    figure,
    { run: shown, index: run.rest, panel, place: 'page', intro, situation },
    width,
    height,
  )
}

/**
 * Renders a figure with its last picture and the sentences of all steps. Returns null if that is taller than
 * `height`, or if the last picture doesn't show the earlier steps.
 */
export function wholeLines(figure: Figure, run: FigureRun, width: number, height = 40): Passage | null {
  if (run.steps.length <= 2) return pageLines(figure, run, [], width, height)
  if (forgetsPast(run) || run.picture === 'variables') return null
  const playing = { run, index: run.rest, panel: { ...panelAsWritten(figure), hasDigits: true } }
  const heading = [
    ...captionLines(figure, width),
    ...situationLines(figure, width),
    ...switchLines(figure, playing, width),
  ]
  const picture = printedPicture(spelledOut(withShownNames(figure.cell, run)), width)
  const steps = allStepLines(figure, run, width)
  const verdict = damageLines(figure, run, run.steps.length, width, height >= ROOMY_HEIGHT)
  const views = run.views.map((view) => viewPassage(view, width).lines)
  const lines = [[steps, verdict], [[...steps, ...verdict]]]
    .map((words) => stackBlocks([heading, picture, ...words, ...views].filter((block) => block.length > 0)))
    .find((form) => form.length <= height)
  return lines === undefined ? null : { lines }
}

/** Replaces a figure that doesn't fit, so that the reader doesn't see its last step first. */
export function unplayedLines(figure: Figure, { steps }: FigureRun, width: number): Passage {
  const offer = toned('code', `▷ ${t('{n} steps to play', { n: steps.length - 1 })}`)
  return passageOf(captionLines(figure, width), situationLines(figure, width), [offer])
}

function forgetsPast({ picture, scenes }: FigureRun): boolean {
  return picture === 'logs' || (picture === 'idea' && scenes.at(-1)?.ideaPicture?.shape !== 'crowds')
}

/** Renders what follows a figure's title in plain text, or its commands during a search. */
export function printedLines(figure: Figure, run: FigureRun, width: number, hasAllSteps: boolean): Passage {
  const named = withShownNames(figure.cell, run)
  const hasSentence = run.steps.length > 0 && !(hasAllSteps && restsOnSetup(figure, run))
  const parts: Passage[] = [
    { lines: hasAllSteps ? printedPicture(named, width) : pictureLines(named, run.rest, width, null) },
    hasAllSteps && run.steps.length > 1
      ? { lines: allStepLines(figure, run, width) }
      : { lines: hasSentence ? sentenceLines(figure, run, run.rest, width) : [] },
    { lines: (hasAllSteps && isNarrated(run) ? briefVerdictLines : verdictLines)(run, width) },
    ...run.views.map((view) => viewPassage(view, width)),
  ]
  const rules = hasAllSteps ? brokenRulesOf(figure, run) : []
  return passageOf(
    rules.flatMap((rule) => wrapAfter('', cardText(rule, 'fault'), width)),
    ...parts.filter(({ lines }) => lines.length > 0).flatMap((part) => [[plain('')], part]),
  )
}

/**
 * Draws every step. Most pictures keep their past, so their last step is enough. The others are printed again after
 * each step that the author has narrated, if it has changed them.
 */
export function printedPicture(run: FigureRun, width: number): Line[] {
  const last = run.steps.length - 1
  const frameAt = (step: number): Line[] => pictureLines(run, step, width, 'whole')
  if (!forgetsPast(run)) return frameAt(last)
  const frames = run.steps
    .flatMap(({ written }, step) =>
      step === last || (step > 0 && written !== null) ? { step, lines: frameAt(step) } : [],
    )
    .filter(({ lines }, i, all) => lines.map(lineText).join() !== all[i - 1]?.lines.map(lineText).join())
  if (frames.length === 1) return frames[0]!.lines
  const legendAt = (step: number, columns: number): string[] => legendLines(run, step, columns).map(lineText)
  // They are compared unwrapped, so that each is printed whole or not at all.
  const legends = frames.map(({ step }) => legendAt(step, Number.POSITIVE_INFINITY).join())
  // Only the first of the frames with the fullest legend keeps it.
  const isRepeated = (frame: number): boolean =>
    legends.some((other, i) => (other === legends[frame] ? i < frame : other.startsWith(legends[frame]!)))
  return stackBlocks(
    frames.map(({ step, lines }, i) => {
      const omitted = isRepeated(i) ? legendAt(step, width) : []
      const kept = lines.filter((line) => !omitted.includes(lineText(line)))
      return [toned('dim', t('After step {n}:', { n: step })), ...kept]
    }),
  )
}

/** Plain text has no controls, so it says what happens under the settings that the author has narrated. */
export function outcomeList({ cell }: Figure, width: number): Line[] {
  return otherSettings(cell).flatMap((text) => [[], ...wrapAfter('', inlineMarkdown(text), width)])
}

/** A cell from an earlier visit can be played too, because it is recorded on demand. */
export function canPlay({ state, figure, recording }: CellProps): boolean {
  if (isAppCell(state.cell)) return state.output !== null
  if (state.cell.kind !== 'scenario' || (state.status !== 'done' && recording === undefined)) return false
  return recording === undefined || recording.steps.length > 1 || Boolean(figure?.controls.length)
}

/** Step 0 is usually the setup, which appears under the caption. It is shown only if it has a sentence of its own. */
export function firstToldStep({ cell, caption }: Figure, run: FigureRun): 0 | 1 {
  const told = [caption, withCurlyQuotes(setupOf(cell)?.says ?? '')]
  return run.steps[0]?.written && !told.includes(stepSentence(cell, run, 0)) ? 0 : 1
}

/** Returns whether the sentence of the resting step is that of the setup, which is then told only once. */
function restsOnSetup({ cell }: Figure, run: FigureRun): boolean {
  return (
    run.steps.length > 0 && stepSentence(cell, run, run.rest) === withCurlyQuotes(setupOf(cell)?.says ?? '')
  )
}

function allStepLines(figure: Figure, run: FigureRun, width: number): Line[] {
  return [...run.steps.keys()]
    .slice(firstToldStep(figure, run))
    .flatMap((n) => numberedLines(figure, run, n, width))
}

/** Lists the sentences that the author wrote, below a cell that is shown as a script. */
export function narrationLines({ cell }: Figure, run: FigureRun, width: number): Line[] {
  const sentences = run.steps.flatMap(({ written }, i) =>
    written === null ? [] : [inlineMarkdown(stepSentence(cell, run, i))],
  )
  const lines = sentences.flatMap((sentence, i) => wrapAfter(`${i + 1}. `, sentence, width - 2))
  return lines.length === 0 ? [] : [[], ...indent(lines)]
}
