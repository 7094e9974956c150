/** Chooses the colors, remarks and rounds of a grid of votes, for any medium. */

import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { t } from '../../base/text/language.ts'
import { valueHue } from '../../base/views/scene.ts'
import type { Hue, VoteCell, VoteRound, VotesPicture } from '../../base/views/statePicture.ts'

/** A round has the color of its only value. A quorum without values has that of the node that asked for it. */
export function roundHue({ cells, result, by }: VoteRound): Hue {
  const values = new Set(cells.flatMap((cell) => cell?.value || []))
  values.delete(EMPTY_TEXT)
  if (values.size === 1) return valueHue([...values][0]!)
  return result !== null && cells.every((cell) => !cell?.value) ? valueHue(by) : 'plain'
}

/** Returns what a cell's sign can't show, because it depends on the order of events. */
export function voteRemark({ isLate, reported }: VoteCell): string {
  if (isLate) return t('broke its promise')
  return reported === undefined ? '' : t('reported {value}', { value: reported })
}

const FEW_ROUNDS = 6

/** Keeps the rounds that fit a small screen. */
export function latestRounds(votes: VotesPicture): VotesPicture {
  const rounds = votes.rounds.slice(-FEW_ROUNDS)
  return { ...votes, rounds, overlap: null, omitted: votes.omitted + votes.rounds.length - rounds.length }
}
