/** Lists the bugs that `break` can plant in the current protocol, and finds the one that a line names. */

import { data, prose, sentence } from '../../base/text/localizableText.ts'
import { linesView, plain, toned, type View } from '../../base/views/view.ts'
import type { RuleOverride } from '../../world/model.ts'
import type { Offer } from '../problem.ts'
import type { Session } from '../session.ts'

export function listFaultyRules({ alternatives, run }: Session): RuleOverride[] {
  return alternatives.filter(({ protocol, safe }) => protocol === run?.origin.program && !safe)
}

/** The word is a number in the list, or names a rule, a variant, or both as in `quorum=half`. */
export function findFaultyRule(session: Session, word: string): RuleOverride | undefined {
  const all = listFaultyRules(session)
  if (/^\d+$/.test(word)) return all[Number(word) - 1]
  const wanted = word.toLowerCase().replace(/^rule\./, '')
  return all.find(({ rule, name }) =>
    [rule, name, `${rule}=${name}`].some((one) => one.toLowerCase() === wanted),
  )
}

export function offerFaultyRules(session: Session): Offer[] {
  return listFaultyRules(session).map(({ says }, i) => ({ line: `break ${i + 1}`, says: prose(says) }))
}

export function showFaultyRules(session: Session): View {
  const all = offerFaultyRules(session)
  if (all.length === 0)
    return linesView(plain(sentence`This protocol has no rule to break. Type edit to change its code.`))
  const rows = all.map(({ line, says }) => [{ ...data(line), tone: 'code' as const }, says])
  const heading = linesView(toned('dim', sentence`Each of these repeats your run with one bug:`))
  return { kind: 'stack', views: [heading, { kind: 'table', columns: ['', ''], rows }] }
}
