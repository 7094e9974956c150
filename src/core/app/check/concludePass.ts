/** Applies the rule for gaps to a search that has found no violation, on simulated and on real servers. */

import { type AppVerdict, type PlacedDoubt, type PlacedText, prefixPlace } from '../../base/app/appResult.ts'
import { type AppDoubt, isGap, quoteAccept } from '../../base/doubts.ts'
import { sentence } from '../../base/text/localizableText.ts'

/** Withholds the pass if a gap isn't among those that the check accepts. An accepted one becomes an assumption. */
export function concludePass(
  pass: Omit<AppVerdict & { kind: 'held' }, 'warnings'>,
  doubts: readonly PlacedDoubt[],
  accept: readonly AppDoubt[],
): AppVerdict {
  const strip = ({ text, place }: PlacedText): PlacedText => ({ text, place })
  const gaps = doubts.filter(({ kind }) => isGap(kind))
  const open = gaps.filter(({ kind }) => !accept.includes(kind))
  if (open.length === 0)
    return {
      ...pass,
      assumptions: [...pass.assumptions, ...gaps.map((gap) => sentence`accepted: ${prefixPlace(gap)}`)],
      warnings: doubts.filter(({ kind }) => !isGap(kind)).map(strip),
    }
  const option = quoteAccept([...accept, ...open.map(({ kind }) => kind)])
  return {
    kind: 'gaveUp',
    reason: sentence`a gap could hide a violation`,
    advice: [sentence`if you are sure that it can't, add ${option} to the check`],
    gaps: open.map(strip),
    race: null,
  }
}
