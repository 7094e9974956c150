/** Names the settings of a figure, and says what happens under them, in the current language. */

import { t } from '../../../core/base/text/language.ts'
import { andList, sentences } from '../../../core/base/text/phrasing.ts'
import type { Verdict } from '../../../core/base/verdict.ts'
import type { FigureRun } from '../../../core/base/views/figure.ts'
import { type FigureAlgorithm, numberOfSwitch } from '../../../core/draw/algorithm/algorithmAtStep.ts'
import type { RunCell } from '../lesson.ts'
import { type Control, isInitial, type Setting, settingsOf } from './controls.ts'
import { commentsAt, figureSpecOf, figureText, outcomeAt } from './figureSpec.ts'
import { CORRECT } from './parseControls.ts'

export function valueWords({ label, options, kind }: Control, value: string): string {
  const index = options.findIndex((option) => option.value === value)
  if (kind !== 'switch') return t('“{label}” set to “{value}”', { label, value: options[index]!.label })
  return index === 0 ? t('“{label}” off', { label }) : t('“{label}” on', { label })
}

/** A switch on a card has no label, so it goes by the number of its line. */
function changesOf(controls: readonly Control[], setting: Setting, card: FigureAlgorithm | null): string[] {
  return controls.flatMap((control, i) => {
    if (setting[i] === control.initial) return []
    const number = numberOfSwitch(card, i)
    if (number === null) return valueWords(control, setting[i]!)
    return setting[i] === CORRECT
      ? t('line {number} intact', { number })
      : t('line {number} broken', { number })
  })
}

/** Names the controls that differ from the cell as written. */
export function settingWords(cell: RunCell, setting: Setting, card: FigureAlgorithm | null = null): string {
  return andList(changesOf(figureSpecOf(cell).controls, setting, card))
}

/** A caption states the outcome, so it gives way to the name of a setting that has another one. */
export function captionAt(
  cell: RunCell,
  { varied }: Pick<FigureRun, 'varied'>,
  card: FigureAlgorithm | null = null,
): string | null {
  const { caption } = figureSpecOf(cell)
  if (varied === undefined) return caption
  const own = commentsAt(cell, varied.setting).caption
  if (own !== null) return figureText(cell, own)
  if (!varied.flips || caption === null) return caption
  return t('With {setting}', { setting: settingWords(cell, varied.setting, card) })
}

/** Returns the author's account of a setting: its own sentences, or else its `# If` paragraph. */
export function outcomeWords(
  cell: RunCell,
  setting: Setting,
  verdict: Verdict['kind'] | null = null,
): string | null {
  const { narration } = commentsAt(cell, setting)
  if (narration.length > 0) return sentences(narration.map(({ text }) => figureText(cell, text)))
  const outcome = outcomeAt(cell, setting, verdict)
  return outcome === null ? null : figureText(cell, outcome)
}

/** Gives readers who can't change the controls the caption of each other setting or, without one, its account. */
export function otherSettings(cell: RunCell): string[] {
  const { controls } = figureSpecOf(cell)
  const settings = settingsOf(controls).filter((one) => !isInitial(controls, one))
  const summary = (setting: Setting): string | null => {
    const { caption } = commentsAt(cell, setting)
    if (caption === null) return outcomeWords(cell, setting)
    const text = figureText(cell, caption)
    return /[.?!。？！]”?$/.test(text) ? text : t('{text}.', { text })
  }
  const byControls = [...Map.groupBy(settings, summary)].flatMap(([outcome, group]) => {
    const [least] = group.map((one) => changesOf(controls, one, null)).sort((a, b) => a.length - b.length)
    return outcome === null
      ? []
      : t('Another run ({setting}): {outcome}', { setting: andList(least!), outcome })
  })
  const byVerdict = (verdict: Verdict['kind']): string[] => {
    const own = settings.filter((one) => outcomeWords(cell, one, verdict) !== outcomeWords(cell, one))
    return [...new Set(own.flatMap((one) => outcomeWords(cell, one, verdict) ?? []))]
  }
  return [
    ...byControls,
    ...byVerdict('held').map((outcome) => t('In the settings that pass: {outcome}', { outcome })),
    ...byVerdict('broken').map((outcome) => t('In the settings that fail: {outcome}', { outcome })),
  ]
}
