/** Says what went wrong or what held in a figure's run, for the screen and the website. Recorded output keeps its own wording. */

import { currentLanguage } from '../../../core/base/text/language.ts'
import type { FigureRun, FigureVerdict } from '../../../core/base/views/figure.ts'
import { figureComments } from '../../format/figure/figureComments.ts'
import { commentsAt, figureText } from '../../format/figure/figureSpec.ts'
import type { RunCell } from '../../format/lesson.ts'
import { allVerdicts, splitReason, translateReason, verdictLine } from './figureWords.ts'

/**
 * Returns the author's `# Damage:` for this setting, or else the violation's own message. Returns null for any other
 * verdict, and for a violation that the figure doesn't play, whose message would be about a different run.
 */
export function damageWords(cell: RunCell, run: FigureRun, verdict: FigureVerdict): string | null {
  if (verdict.kind !== 'broken') return null
  const { name } = verdict.properties[0]!
  const { damage } = run.varied ? commentsAt(cell, run.varied.setting) : figureComments(cell.source)
  if (damage !== null && allVerdicts(run)[0]!.properties[0]!.name === name) return figureText(cell, damage)
  const why = run.checks.find((check) => check.name === name && check.kind === 'broken')?.why
  return why ? capitalize(translateReason(splitReason(why).reason, run.owners), run) : null
}

/**
 * States a verdict in the words of the author's `# Checks:`. They cover all of the cell's properties as written, so they
 * apply only if those have one verdict, and never to a learner's edit.
 */
export function shownVerdictLine(cell: RunCell, run: FigureRun, verdict: FigureVerdict): string {
  const { checks } = figureComments(cell.source)
  if (checks === null || cell.own === 'changed' || cell.own === 'outdated' || allVerdicts(run).length > 1)
    return verdictLine(verdict, run.checks)
  return verdictLine(verdict, run.checks, () => figureText(cell, checks))
}

/** Leaves a name as it is, be it a node's or one such as `t1` or `x`. */
function capitalize(text: string, { scenes }: FigureRun): string {
  const word = /^[a-z]{2,}(?= )/.exec(text)?.[0]
  const actors = scenes.flatMap(({ nodes, clients }) => [...nodes, ...clients])
  if (word === undefined || currentLanguage() !== 'en' || actors.some(({ name }) => name === word))
    return text
  return text[0]!.toUpperCase() + text.slice(1)
}
