/** Words the steps and the verdicts of a figure in the current language. */
import type { FigureCheck, FigureRun, FigureVerdict } from '../../../core/base/figure.ts'
import { t, tn } from '../../../core/base/language.ts'
import { andList, commaList, sentences } from '../../../core/base/phrasing.ts'
import type { Bound } from '../../../core/base/verdict.ts'
import { narrate } from '../../../core/draw/figure/narrate.ts'
import { figureText } from '../../format/figure/figureSpec.ts'
import type { RunCell } from '../../format/lesson.ts'
import { setupOf } from '../../format/setup.ts'

export function stepSentence(cell: RunCell, run: FigureRun, index: number): string {
  const { written, facts } = run.steps[index]!
  if (written === null) return narrate(facts)
  const isSetup = written === setupOf({ ...cell, own: 'changed' })?.says
  return isSetup ? setupOf(cell)!.says : figureText(cell, written)
}

/** `detail` gives the reason for a violation, and always the bound. */
export function verdictWords(verdict: FigureVerdict): { readonly headline: string; readonly detail: string } {
  const { kind, properties, bound, steps, why } = verdict
  const names = andList(properties.map(({ name }) => name))
  const limits = boundSentence(bound)
  if (kind === 'held') return { headline: heldHeadline(names, properties.length, bound), detail: limits }
  if (kind === 'gaveUp')
    return {
      headline: t('The search gave up on {names}', { names }),
      detail: sentences([t('This is not a pass: {limit}.', { limit: why ?? '' }), limits]),
    }
  return {
    headline:
      steps === null
        ? t('{names} is violated', { names })
        : tn(steps, '{names} is violated in {n} step', '{names} is violated in {n} steps', { names }),
    detail: sentences([why === null ? '' : why.replace(/(?<![.?!])$/, '.'), limits]),
  }
}

export function exampleWords({ example }: FigureRun): string | null {
  if (example === null) return null
  return example === 'faultFree'
    ? t('There is no counterexample, so this is one of the runs in which the property holds.')
    : t(
        'There is no counterexample. This run follows, as far as it can, the schedule that breaks the faulty variant.',
      )
}

/** Returns the checks that say something about a step. */
export function checksAt({ checks, steps }: FigureRun, step: number): FigureCheck[] {
  return checks.filter(
    ({ isAboutEnd, violatedAt }) => !isAboutEnd || step >= (violatedAt ?? steps.length - 1),
  )
}

export function checkWords(
  { name, kind, violatedAt }: FigureCheck,
  step: number,
): { readonly text: string; readonly isViolated: boolean } {
  if (violatedAt !== null && step >= violatedAt)
    return { text: t('{name} violated', { name }), isViolated: true }
  return { text: kind === 'gaveUp' ? t('{name} undecided', { name }) : name, isViolated: false }
}

function heldHeadline(
  names: string,
  count: number,
  { driver, worlds = 0, runs = 0, partial }: Bound,
): string {
  const verb = count === 1 ? t('{names} holds', { names }) : t('{names} hold', { names })
  if (driver === 'by hand') return t('{holds} in this run', { holds: verb })
  if (driver === 'simulate')
    return tn(runs, '{holds} in {n} random run', '{holds} in {n} random runs', { holds: verb })
  return partial
    ? tn(worlds, '{holds} in the first state', '{holds} in the first {n} states', { holds: verb })
    : tn(worlds, '{holds} in the only state', '{holds} in all {n} states', { holds: verb })
}

function boundSentence({ driver, budgets, excused = 0, unfinished }: Bound): string {
  const limits = commaList(budgets)
  const allowed =
    driver !== 'explore'
      ? limits && t('The runs had: {limits}.', { limits })
      : limits === ''
        ? t('The search allowed no faults.')
        : t('The search allowed {limits}.', { limits })
  return sentences([
    allowed,
    excused === 0 ? '' : t('In {n} of them, a fault meant that the property did not apply.', { n: excused }),
    unfinished === undefined ? '' : t('A search with larger budgets was not finished.'),
  ])
}
