/** Words the steps and the verdicts of a figure in the current language. */

import { say, t, tn } from '../../../core/base/text/language.ts'
import { grouped } from '../../../core/base/text/localizableText.ts'
import { sentences, withCurlyQuotes } from '../../../core/base/text/phrasing.ts'
import type {
  FigureCheck,
  FigureProperty,
  FigureRun,
  FigureVerdict,
} from '../../../core/base/views/figure.ts'
import { narrate } from '../../../core/draw/figure/narrate.ts'
import { untriedNotes } from '../../../core/run/untriedFaults.ts'
import { figureText } from '../../format/figure/figureSpec.ts'
import { settingWords } from '../../format/figure/settingWords.ts'
import type { RunCell } from '../../format/lesson.ts'
import { setupOf } from '../../format/setup.ts'
import { boundWords } from './boundWords.ts'
import { briefPropertyWords, propertyWords } from './propertyWords.ts'
import { withShownNames } from './shownNames.ts'

export function stepSentence(cell: RunCell, run: FigureRun, index: number): string {
  const { written, facts } = withShownNames(cell, run).steps[index]!
  const isBare = facts.every(({ verb }) => verb === 'starts' || verb === 'continues')
  const setting = run.varied ? settingWords(cell, run.varied.setting) : ''
  if (written === null && index === 0 && isBare && setting !== '')
    return t('The run starts again, with {setting}.', { setting })
  if (written === null) return narrate(facts)
  const isSetup = written === setupOf({ ...cell, own: 'changed' })?.says
  return isSetup ? withCurlyQuotes(setupOf(cell)!.says) : figureText(cell, written)
}

/** An author's sentences explain the outcome, so a brief verdict is enough after them. */
export function isNarrated({ steps }: FigureRun): boolean {
  return steps.slice(1).some(({ written }) => written !== null)
}

/** `detail` gives the reason for a violation, which holds whatever the bound, and otherwise the bound. */
export function verdictWords(
  verdict: FigureVerdict,
  { owners }: Pick<FigureRun, 'owners'> = {},
): { readonly headline: string; readonly detail: string } {
  const { kind, properties, bound, why, isReached } = verdict
  const headline = stated(outcomeWords(verdict), properties)
  if (kind === 'broken') return { headline, detail: why === null ? '' : reasonWords(why, owners) }
  if (bound.driver === 'by hand') return { headline, detail: '' }
  const limit = kind === 'gaveUp' ? t('This is not a pass: {limit}.', { limit: say(why ?? '') }) : ''
  // Neither a search that gave up nor one that looked for a single state has to have tried every order.
  const partial = kind === 'gaveUp' || isReached || bound.partial === true
  const notes = untriedNotes(verdict.untried ?? []).map((note) => t('However, {note}.', { note: say(note) }))
  return { headline, detail: sentences([limit, boundWords({ ...bound, partial }), ...notes]) }
}

/** States a verdict without its bound and the names of its properties. It never hides that a search stopped early. */
export function verdictLine(
  verdict: FigureVerdict,
  checks: FigureRun['checks'] = [],
  words = briefPropertyWords,
): string {
  const { kind, bound, properties } = verdict
  // The line stays the same at every step, so it says which one it is about.
  const n = checks.find(({ name }) => name === properties[0]?.name)?.violatedAt
  if (kind === 'broken' && verdict.steps === null && n)
    return stated(t('Violated in step {n}', { n }), properties, words)
  const outcome =
    kind === 'gaveUp' && bound.driver !== 'by hand'
      ? t('The search gave up, so this is not a pass')
      : kind === 'held' && bound.unfinished !== undefined
        ? t('{outcome}, but a larger search gave up', { outcome: outcomeWords(verdict) })
        : outcomeWords(verdict)
  const qualified = verdict.untried ? t('{outcome}, but some faults were never tried', { outcome }) : outcome
  return stated(qualified, properties, words)
}

/** A violation of liveness ends with the messages that it needs to be lost, in the model checker's shorthand. */
export function splitReason(why: string): { readonly reason: string; readonly lost: string | undefined } {
  const [, reason = why, lost] =
    /^(.*?)(?:; permanently lost: ([^;]*))?(?:; no duplicate of .*)?$/s.exec(why) ?? []
  return { reason, lost }
}

function reasonWords(why: string, owners: FigureRun['owners']): string {
  const { reason, lost } = splitReason(why)
  return sentences([
    asSentence(reason, owners),
    lost === undefined
      ? ''
      : t('The network has lost every copy of these messages: {lost}.', { lost: say(lost) }),
  ])
}

export function exampleWords({ example }: FigureRun): string | null {
  if (example === 'continued')
    return t('The figure shows one of the runs that were checked, and then lets its timers fire.')
  return example === null ? null : t('The figure shows one of the runs that were checked.')
}

/**
 * Returns the verdicts of a figure's searches, and of the checks that those don't state, with violations first. A
 * verdict is about the whole run, so it is the same at every step, whereas a picture never shows a later step.
 */
export function allVerdicts({ verdicts, checks }: Pick<FigureRun, 'verdicts' | 'checks'>): FigureVerdict[] {
  const groups = Map.groupBy(unstatedChecks({ verdicts, checks }), (check) =>
    check.kind === 'held' ? check.neverAtRest === true : check,
  )
  const ofChecks = [...groups.values()].map((properties): FigureVerdict => {
    const { kind, why, neverAtRest } = properties[0]!
    const bound = { driver: 'by hand', budgets: [] } as const
    const verdict = { kind, why, properties, bound, steps: null, isReached: false }
    return neverAtRest ? { ...verdict, kind: 'gaveUp', neverAtRest } : verdict
  })
  return [...verdicts, ...ofChecks].sort((a, b) => Number(b.kind === 'broken') - Number(a.kind === 'broken'))
}

function unstatedChecks({ verdicts, checks }: Pick<FigureRun, 'verdicts' | 'checks'>): FigureCheck[] {
  const names = verdicts.flatMap(({ properties }) => properties.map(({ name }) => name))
  return checks.filter(({ name }) => !names.includes(name))
}

/** Returns why a check fails at a step, if the step has no sentence of its author's that would say so. */
export function unnarratedReason(run: FigureRun, step: number): string | null {
  const why = unstatedChecks(run).find(({ violatedAt }) => violatedAt === step)?.why
  return why && run.steps[step]!.written === null ? asSentence(why, run.owners) : null
}

function stated(outcome: string, properties: readonly FigureProperty[], words = propertyWords): string {
  return t('{outcome}: {properties}', { outcome, properties: words(properties) })
}

/** The first word may be a name or a value, so a reason that starts in lower case gets a label instead of a capital. */
function asSentence(text: string, owners: FigureRun['owners']): string {
  const reason = translateReason(text, owners)
  return /^\p{Ll}/u.test(text) ? t('Reason: {reason}', { reason }) : reason
}

/** Adds a period, and the node that ran each transaction. */
export function translateReason(text: string, owners: FigureRun['owners'] = {}): string {
  let reason = withCurlyQuotes(say(text.replace(/(?<![.?!])$/, '.')))
  for (const [id, node] of Object.entries(owners)) {
    const words = reason.split(/([\w-]+)/)
    const first = words.indexOf(id)
    if (first >= 0)
      reason = words.with(first, t('{transaction} ({node})', { transaction: id, node })).join('')
  }
  // A full-width parenthesis includes its own space.
  return reason.replaceAll('） ', '）')
}

function outcomeWords({ kind, steps, bound, isReached, neverAtRest }: FigureVerdict): string {
  if (neverAtRest) return t('Not violated, but not judged either, because the nodes never came to rest')
  if (isReached) return t('Reached in at least one run')
  if (kind === 'gaveUp') return bound.driver === 'by hand' ? t('Undecided') : t('The search gave up')
  if (kind === 'broken')
    return steps === null ? t('Violated') : tn(steps, 'Violated in {n} step', 'Violated in {n} steps')
  const { driver, worlds = 0, runs = 0, partial } = bound
  if (driver === 'by hand') return t('Holds in this run')
  if (driver === 'simulate') return tn(runs, 'Holds in {n} random run', 'Holds in {n} random runs')
  const exhaustive =
    worlds === 1
      ? t('Holds, and nothing more can happen')
      : t('Holds in all {n} states', { n: grouped(worlds) })
  const outcome = partial
    ? tn(worlds, 'Holds in the first state', 'Holds in the first {n} states')
    : exhaustive
  return bound.accurate === undefined ? outcome : t('{outcome} if timeouts are accurate', { outcome })
}
