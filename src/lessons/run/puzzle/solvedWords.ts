/** Announces a solution. A page's script includes this, so it imports nothing of the engine. */
import { t, tn } from '../../../core/base/text/language.ts'
import { withCurlyQuotes } from '../../../core/base/text/phrasing.ts'
import { capitalize } from '../../../core/base/text/text.ts'
import type { PuzzlePosition } from './puzzle.ts'

export function solvedWords({ steps, par, isRevealed }: PuzzlePosition): string {
  if (isRevealed) return t("The solution was shown, so this run doesn't count as yours.")
  if (par === null) return tn(steps, 'Solved in {n} step.', 'Solved in {n} steps.')
  if (steps < par)
    return tn(steps, 'Solved in {n} step, which beats par.', 'Solved in {n} steps, which beats par.')
  return steps === par
    ? tn(steps, 'Solved in {n} step, which makes par.', 'Solved in {n} steps, which makes par.')
    : t('Solved in {steps} steps. Can you do it in {par}?', { steps, par })
}

/** Returns the verdict as a sentence. A name or an id at its start keeps its case. */
export function verdictWords({ says, scene }: PuzzlePosition): string {
  const first = /^[a-z]{2,}(?= )/.exec(says)?.[0]
  const isName = first === undefined || [...scene.nodes, ...scene.clients].some(({ name }) => name === first)
  return withCurlyQuotes(isName ? says : capitalize(says))
}
