/** Generates the text that states a claim's verdict and the cells that support it. */
import { phrase, t, tn } from '../../core/base/text/language.ts'
import { abridgedList, andList } from '../../core/base/text/phrasing.ts'
import type { Tone } from '../../core/base/views/view.ts'
import { type ClaimCell, type ClaimVerdict, mustHold, mustViolate, type Proof } from '../format/lesson.ts'

export const VERDICT_WORDS: { readonly [verdict in ClaimVerdict]: string } = {
  true: phrase('True.'),
  cond: phrase('True only under conditions.'),
  imprecise: phrase('Not precise.'),
  false: phrase('False.'),
  opinion: phrase('A matter of opinion.'),
}

/** The colors of the verdicts where nobody is graded: on a slide, and in the list of claims. */
export const VERDICT_TONES: { readonly [verdict in ClaimVerdict]: Tone } = {
  true: 'good',
  cond: 'warn',
  imprecise: 'warn',
  false: 'bad',
  opinion: 'strong',
}

/** Returns the sentences that name the evidence for a verdict. They follow the author's conclusion. */
export function claimWords({ proof, verdict }: ClaimCell): string[] {
  const violating = proof.filter(mustViolate)
  const held = describe(proof.filter(mustHold))
  switch (verdict) {
    case 'true':
    case 'cond':
      return [t('Evidence: {result}.', { result: held }), ...contrastWords(violating)]
    case 'imprecise':
    case 'false':
      return [
        t('Evidence: {result}.', { result: describe(violating) }),
        t('For the corrected statement, {result}.', { result: held }),
      ]
    case 'opinion':
      return [
        t('Compare the numbers in {runs}.', {
          runs: cellNames(proof.filter(({ part }) => part === 'numbers')),
        }),
      ]
  }
}

/** Returns the ids of the cells that must run before the claim can be evaluated, in proof order. */
export function cellsOfProof({ proof }: Pick<ClaimCell, 'proof'>): string[] {
  return [...new Set(proof.map(({ cell }) => cell))]
}

/**
 * Describes the violating runs that follow the passing ones. They aren't said to lack a claim's condition,
 * because a claim such as "3PC can leave the data inconsistent" is true in exactly those runs.
 */
function contrastWords(violating: readonly Proof[]): string[] {
  const buggy = violating.filter(({ hasBug }) => hasBug)
  const others = violating.filter(({ hasBug }) => !hasBug)
  if (buggy.length === 0) return [t('By contrast, {result}.', { result: describe(others) })]
  const withBug = t('With a bug injected, {result}.', { result: describe(buggy) })
  return others.length === 0
    ? [withBug]
    : [withBug, t('In addition, {result}.', { result: describe(others) })]
}

/**
 * Describes the first two results among runs that all hold or are all violated: `AC1 and AC2 hold in the runs
 * “calm” and “careful”; AC5 holds in the run “repaired”`. Properties share a clause only if they
 * share their runs.
 */
function describe(proof: readonly Proof[]): string {
  const byProperty = [...Map.groupBy(proof, ({ property }) => property).values()]
  const byRuns = Map.groupBy(byProperty, (parts) => cellsOfProof({ proof: parts }).toSorted().join(' '))
  const [first = '', second] = [...byRuns.values()].map((parts) => clause(parts.flat()))
  return second === undefined ? first : t('{first}; {second}', { first, second })
}

function clause(proof: readonly Proof[]): string {
  const properties = [...new Set(proof.flatMap(({ property }) => property ?? []))]
  const values = {
    properties: properties.length === 0 ? t('the property') : andList(properties),
    runs: cellNames(proof),
  }
  const subjects = Math.max(1, properties.length)
  return proof.some(mustHold)
    ? tn(subjects, '{properties} holds in {runs}', '{properties} hold in {runs}', values)
    : tn(subjects, '{properties} is violated in {runs}', '{properties} are violated in {runs}', values)
}

/** The number of cells to name. `claims` lists them all. */
const MAX_NAMED = 3

function cellNames(proof: readonly Proof[]): string {
  // An id such as `right` would read as a word of the sentence.
  const names = cellsOfProof({ proof }).map((id) => `“${id}”`)
  return tn(names.length, 'the run {names}', 'the runs {names}', { names: abridgedList(names, MAX_NAMED) })
}
