/** Puts a check report into sentences, for both the terminal and the website. */

import { say, t } from '../../../core/base/text/language.ts'
import { sentences } from '../../../core/base/text/phrasing.ts'
import { type Bound, boundPhrase, count } from '../../../core/base/verdict.ts'
import type { View } from '../../../core/base/views/view.ts'
import type { Cost } from '../../../library/kit/checkFacts.ts'
import type { CheckReport, CheckResult } from '../../format/exercise.ts'
import { unfinishedSearch } from '../../format/unfinishedSearch.ts'
import { isInspected } from './passWords.ts'
import { handlerAt } from './shownHandler.ts'

/**
 * Capitalizes a check's text and ends it with a period, and translates it. A node's name stays lowercase.
 */
export function sentenceOf(words: string | null, { trace }: CheckResult): string | null {
  if (words === null || words === '') return null
  const first = /^(?:a|[a-z]{2,})(?= )/.exec(words)?.[0]
  const isName = first === undefined || lanesOf(trace?.picture ?? null).includes(first)
  const text = isName ? words : `${words[0]!.toUpperCase()}${words.slice(1)}`
  // A quoted rule may contain the task's bold type.
  return say(/[.?!]"?$/.test(text) ? text : `${text}.`).replace(/\*\*(\p{L}[^*]*)\*\*/gu, '$1')
}

/**
 * Returns the texts for "Expected" and "Why". A check's general reason may have nothing to do with the way in which
 * it failed, so it only continues the expectation that it justifies.
 */
export function ruleTexts(check: CheckResult): {
  readonly expected: string | null
  readonly why: string | null
} {
  const [expected, why] = [sentenceOf(check.expected, check), whyText(check)]
  if (expected === null || why === null || check.why !== check.generalWhy) return { expected, why }
  return { expected: sentences([expected, why]), why: null }
}

/** Returns the reason. A property's name stays as it is, and only its meaning is translated. */
function whyText(check: CheckResult): string | null {
  const [, name, says] = /^((?:[A-Z][a-z]+){2,}): (.+)$/s.exec(check.why ?? '') ?? []
  if (name === undefined) return sentenceOf(check.why, check)
  return t('{property}: {meaning}', { property: name, meaning: sentenceOf(says!, check)! })
}

/** Returns the sentences that open a failure: what happened, and the earlier cause if it is known. */
export function happenedText(check: CheckResult): string | null {
  const said = [check.happened, check.cause ?? null].flatMap((text) => sentenceOf(text, check) ?? [])
  return said.length === 0 ? null : sentences([...said, ...renameAdvice(check)])
}

/** A starter marks its unused parameters with an underscore, which the examples in its comments don't have. */
function renameAdvice(check: CheckResult): string[] {
  const name = /(\w+) is not defined/.exec(check.happened ?? '')?.[1]
  if (name === undefined) return []
  const thrower = handlerAt(check, check.trace?.wrongStep ?? 0)?.culprit?.statement.owner
  const hasParameter = thrower?.text[0]?.split(/\W+/).includes(`_${name}`)
  return hasParameter ? [t('Rename the parameter _{name} to {name}.', { name })] : []
}

/** Returns the line of the lesson's card that a failure refers to. See `cardQuotations`. */
export function quotedLine({ card }: CheckResult, lines: readonly (readonly string[])[]): string | null {
  return card === undefined ? null : (lines.find(([original]) => original!.startsWith(card))?.[1] ?? null)
}

function lanesOf(view: View | null): readonly string[] {
  return view?.kind === 'timeline' ? view.lanes : []
}

/** Lists the searches that gave up without finding a violation. */
export function undecidedIn(report: CheckReport): readonly string[] {
  return report.checks.flatMap((check) => {
    const covered = unfinishedSearch(check)
    return covered === null
      ? []
      : [
          `"${check.name}" found no violation in ${covered}, then gave up. This costs no points, but a violation may exist beyond that limit.`,
        ]
  })
}

/**
 * Lists the bound of each check that covers many runs, followed by the number of checks that cover only a
 * single trace.
 */
export function shownIn(report: CheckReport): readonly string[] {
  const { checks } = report
  const bounds = checks.flatMap((check) => check.bounds?.map(boundWords) ?? [])
  const traces = checks.filter(({ bound }) => bound === null).length
  return [
    ...new Set(bounds),
    ...(isInspected(report) ? [t('the invariants of your inspect, throughout those runs')] : []),
    ...(traces === 0 ? [] : [`${count(traces, 'check')} with one scripted trace each`]),
  ]
}

/** Leaves out the budgets of zero. */
function boundWords(bound: Bound): string {
  const budgets = bound.budgets.filter((budget) => Number.parseInt(budget, 10) !== 0)
  const covered = say(boundPhrase({ ...bound, budgets }))
  return bound.stage === undefined ? covered : t('{stage}: {covered}', { stage: say(bound.stage), covered })
}

export function costsOf({ checks }: CheckReport): readonly string[] {
  return checks.flatMap(({ cost, reference }) => {
    if (cost === null || reference === null) return []
    const [theirs, yours] = [costText(reference), costText(cost)]
    if (theirs === yours) return [`${theirs}, the same as yours`]
    const isMore = cost.messages > reference.messages || cost.syncs > reference.syncs
    const question = ' Which of yours can be left out, and which are there for a reason?'
    return [`${theirs}: ${reference.how}. Yours: ${yours}.${isMore ? question : ''}`]
  })
}

/** Formats a cost, omitting the number of durable writes if it is zero. */
function costText({ messages, syncs }: Cost): string {
  return [count(messages, 'message'), ...(syncs === 0 ? [] : [count(syncs, 'forced write')])].join(' and ')
}
