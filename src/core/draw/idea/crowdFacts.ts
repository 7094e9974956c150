/** Derives what every renderer of an epidemic shows: a crowd's progress, its stragglers, and the axes. */
import { t } from '../../base/text/language.ts'
import { grouped } from '../../base/text/localizableText.ts'
import type { Crowd, CrowdsPicture } from '../../base/views/statePicture.ts'

/** The share of a crowd below which the nodes that lack the update are marked. */
const STRAGGLERS = 0.02

const lackingIn = ({ sites }: Crowd): number => sites.split('.').length - 1

export function progressOf(crowd: Crowd, round: number): string {
  const [lacking, last] = [lackingIn(crowd), crowd.curve.length - 1]
  const up = crowd.sites.replaceAll(' ', '').length
  if (lacking === 0) return t('all, by round {round}', { round: last })
  if (round >= last) return t('{count} never reached', { count: grouped(lacking) })
  return t('{count} of {all}', { count: grouped(up - lacking), all: grouped(up) })
}

export function hasStragglers(crowd: Crowd, round: number): boolean {
  const lacking = lackingIn(crowd)
  return lacking > 0 && (round >= crowd.curve.length - 1 || lacking <= STRAGGLERS * crowd.sites.length)
}

/** Returns the ends of the axes. The rounds are a multiple of 5. */
export function crowdAxes({ crowds }: CrowdsPicture): { readonly rounds: number; readonly nodes: number } {
  return {
    rounds: 5 * Math.ceil(Math.max(1, ...crowds.map(({ curve }) => curve.length - 1)) / 5),
    nodes: Math.max(1, ...crowds.map(({ sites }) => sites.length)),
  }
}
