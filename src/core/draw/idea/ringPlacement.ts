/** Turns a ring chart into a placement, so that a page draws every ring in the same way. */

import { t } from '../../base/text/language.ts'
import { data } from '../../base/text/localizableText.ts'
import type { PlacementPicture } from '../../base/views/statePicture.ts'
import type { RingView } from '../../base/views/view.ts'
import { ringShares } from '../chart.ts'
import { percent } from '../paint/paintChart.ts'

const MAX_DOTS = 30

export function ringPlacement(view: RingView): PlacementPicture {
  const shares = ringShares(view).toSorted((a, b) => a.owner.length - b.owner.length)
  const scale = MAX_DOTS / Math.max(0.5, ...shares.map(({ share }) => share))
  const indexOf = (name: string): number => shares.findIndex(({ owner }) => owner === name)
  return {
    shape: 'placement',
    heading: data(view.title),
    nodes: shares.map(({ owner, share }, i) => ({
      name: owner,
      note: data(percent(share)),
      dots: Array(Math.round(share * scale)).fill(i),
    })),
    joined: null,
    points: view.points.map(({ at, owner }) => ({ at, owner: indexOf(owner) })),
    keys: view.keys.map(({ at, name, owner }) => ({ at, name, owner: indexOf(owner), hasMoved: false })),
    legend: data(
      t("A key belongs to the next point clockwise. The rows show each node's share of the ring."),
    ),
  }
}
