/** passedLines: an answer whose checks all held. What was shown and how far, what was not, what it costs, and the way on. */

import { count } from '../../../src/base/verdict.ts'
import { type Line, plain, toned } from '../../../src/base/view.ts'
import type { CheckReport, Cost } from '../../../src/exercise/exercise.ts'
import { checkLines, labelled, mark, type ReportLook } from './reportLook.ts'

/** Never the word correct. The single checks come last. */
export function passedLines(report: CheckReport, look: ReportLook): Line[] {
  const points = report.checks.reduce((sum, check) => sum + check.points, 0)
  const earned = report.checks.reduce((sum, check) => sum + check.earned, 0)
  const score = points === 0 ? '' : ` ${earned} of ${count(points, 'point')}.`
  return [
    [
      ...toned('good', `${mark('✓', look)} `),
      ...toned('strong', `All ${report.checks.length} checks held.${score}`),
    ],
    plain(''),
    ...listed('Shown', shownIn(report), look),
    ...listed('Not shown', look.exercise?.notShown ?? [], look),
    ...listed('Reference', costsOf(report), look),
    // On a screen the way on is in view. A command ends with it.
    ...(look.keys && look.next.length > 0 ? [plain(''), ...look.next] : []),
    plain(''),
    toned('strong', 'Every check'),
    ...report.checks.flatMap((check) => checkLines(check, look)),
  ]
}

/** The label once, then each item. Its further lines are indented, so that one sees where the next begins. */
function listed(label: string, items: readonly string[], look: ReportLook): Line[] {
  return items.flatMap((item, i) => {
    const [first = [], ...rest] = labelled(i === 0 ? label : '', plain(item), {
      ...look,
      width: look.width - 2,
    })
    return [first, ...rest.map((line) => [...plain('  '), ...line])]
  })
}

/** How far the checks looked that look at more than one story. */
function shownIn({ checks }: CheckReport): readonly string[] {
  const bounds = checks.flatMap(({ bound }) => (bound === null ? [] : boundPhrases(bound)))
  const stories = checks.filter(({ bound }) => bound === null).length
  return [...new Set(bounds), ...(stories === 0 ? [] : [`${count(stories, 'check')} with one story each`])]
}

/** `120 random runs; loss, partitions` as `120 random runs with loss, partitions`. One text may have several bounds. */
function boundPhrases(bound: string): string[] {
  const phrases: string[] = []
  for (const part of bound.split('; ')) {
    const isLimit = phrases.length > 0 && !/\b(?:worlds?|runs?)\b/.test(part)
    const limits = part.split(', ').filter((limit) => !limit.startsWith('0 '))
    if (!isLimit) phrases.push(part)
    else if (limits.length > 0) phrases.push(`${phrases.pop()} with ${limits.join(', ')}`)
  }
  return phrases
}

function costsOf({ checks }: CheckReport): readonly string[] {
  return checks.flatMap(({ cost, reference }) => {
    if (cost === null || reference === null) return []
    const [theirs, yours] = [costText(reference), costText(cost)]
    if (theirs === yours) return [`${theirs}, the same as yours`]
    const isMore = cost.messages > reference.messages || cost.syncs > reference.syncs
    const question = ' Which of yours can be left out, and which are there for a reason?'
    return [`${theirs}: ${reference.how}. Yours: ${yours}.${isMore ? question : ''}`]
  })
}

/** Writes are left out where none is forced. */
function costText({ messages, syncs }: Cost): string {
  return [count(messages, 'message'), ...(syncs === 0 ? [] : [count(syncs, 'forced write')])].join(' and ')
}
