/** States the bound of a verdict as sentences, for a reader who doesn't know the budgets' names. */
import { say, t, tn } from '../../../core/base/text/language.ts'
import { andList, sentences } from '../../../core/base/text/phrasing.ts'
import type { Bound } from '../../../core/base/verdict.ts'

/** A bound lists its budgets in the terse form that scenarios record. These are the ones that need explaining. */
const BUDGETS: readonly (readonly [RegExp, (first: string, second: string) => string])[] = [
  [/^(\d+) timeouts?$/, (n) => tn(+n, '{n} timer firing', '{n} timer firings')],
  [/^any number of timeouts$/, () => t('any number of timer firings')],
  [/^(\d+) loss(?:es)?$/, (n) => tn(+n, '{n} lost message', '{n} lost messages')],
  [/^any number of losses$/, () => t('any number of lost messages')],
  [/^(\d+) duplicates?$/, (n) => tn(+n, '{n} duplicated message', '{n} duplicated messages')],
  [/^unlimited duplicates$/, () => t('any number of lost or duplicated messages')],
  [/^unlimited duplicates, no permanent loss$/, () => t('any number of duplicated messages')],
  [/^(\d+) lies?$/, (n) => tn(+n, '{n} false message', '{n} false messages')],
  [/^symmetry among (.*)$/, (nodes) => t('{nodes} treated as interchangeable', { nodes })],
  [/^(\S+) Byzantine$/, (node) => t('{node} as a Byzantine node', { node })],
  [/^(\d+) ticks? of (\d+) ms$/, (n, ms) => t('{ms} ms of elapsed time', { ms: +n * +ms })],
  [
    /^clocks up to (\d+)\/(\d+) fast or slow$/,
    (part, whole) => t('clock drift of up to {percent}%', { percent: +((100 * +part) / +whole).toFixed(2) }),
  ],
  [/^loss up to (\S+)$/, (share) => t('up to {share} of messages lost', { share })],
  [/^duplicates up to (\S+)$/, (share) => t('up to {share} of messages duplicated', { share })],
  [/^crashes inside handlers/, () => t('crashes in the middle of handling a message')],
  [/^delays up to (.*)$/, (time) => t('message delays of up to {time}', { time })],
]

/** Random runs that hit the step limit are recorded among the budgets, although they aren't one. */
export function isUncheckedRuns(budget: string): boolean {
  return /^[\d,]+ more runs? not checked/.test(budget)
}

export function boundWords({ driver, budgets, accurate, partial, excused = 0, unfinished }: Bound): string {
  const limits = andList(
    budgets.filter((budget) => budget !== '0 timeouts' && !isUncheckedRuns(budget)).map(explained),
  )
  const allowed =
    driver !== 'explore'
      ? limits && t('These runs had {limits}.', { limits })
      : partial
        ? t('The search allowed {limits}.', { limits: limits || t('no faults') })
        : limits === ''
          ? t('The search tried every order of events, without faults.')
          : t('The search tried every order of events, allowing {limits}.', { limits })
  return sentences([
    allowed,
    ...budgets.filter(isUncheckedRuns).map((budget) => {
      const n = Number.parseInt(budget.replaceAll(',', ''), 10)
      return tn(n, '{n} more run was too long to check.', '{n} more runs were too long to check.')
    }),
    accurate === undefined
      ? ''
      : t('It assumed that timeouts are accurate, and left out the orders in which one expires too early.'),
    excused === 0 ? '' : t('In {n} of them, a fault meant that the property did not apply.', { n: excused }),
    unfinished === undefined ? '' : t('A search with larger budgets was not finished.'),
  ])
}

function explained(budget: string): string {
  for (const [pattern, words] of BUDGETS) {
    const match = pattern.exec(budget)
    if (match !== null) return words(match[1] ?? '', match[2] ?? '')
  }
  return say(budget)
}
