/** Draws a placement of keys: the hash ring, if there is one, and a row of dots for each node. */
import { t } from '../../../core/base/text/language.ts'
import type { PlacementPicture } from '../../../core/base/views/statePicture.ts'
import { onCircle, ringArcs, ringLabels } from '../../../core/draw/idea/ringParts.ts'
import { escapeXml, round } from '../../../core/draw/svg/svgParts.ts'

const RADIUS = 104
/** The turns between two labels, which is enough for three letters at the top of the ring. */
const LABEL_GAP = 1 / 30
/** Keys take turns on this many tracks inside the ring, so that neighbors don't cover each other. */
const TRACKS = 3

export function placementHtml(picture: PlacementPicture): string {
  const { heading, nodes, points, legend } = picture
  const rows = nodes.map(({ name, note, dots }, i) => {
    const dotsHtml = dots.map((owner) =>
      owner === i
        ? '<i></i>'
        : `<i class="id-moved" style="${colorOf(picture, owner)};--rows:${owner - i}"></i>`,
    )
    return `<div style="${colorOf(picture, i)}"><b>${escapeXml(name)}</b><span>${dotsHtml.join('')}</span><small>${escapeXml(note.text)}</small></div>`
  })
  return [
    `<div class="idea"><strong>${escapeXml(heading.text)}</strong><div class="id-placement">`,
    points.length > 0 ? ringHtml(picture) : '',
    `<div class="id-owners">${rows.join('')}</div></div><p>${escapeXml(legend.text)}</p></div>`,
  ].join('')
}

/** Consecutive nodes are far apart on the color wheel, and those that are close on it differ in lightness. */
function colorOf({ joined }: PlacementPicture, owner: number): string {
  if (owner === joined) return '--hue:var(--ink)'
  const angle = 260 + 108 * owner + 18 * Math.floor(owner / 10)
  return `--hue:oklch(calc(var(--light) + ${owner % 2 === 0 ? 0 : 0.14}) .16 ${angle % 360})`
}

function ringHtml(picture: PlacementPicture): string {
  const { nodes, joined, points, keys } = picture
  const place = (at: number, radius = RADIUS): string => onCircle(at, radius).map(round).join(' ')
  const arcs = [...Map.groupBy(ringArcs(points), ({ owner }) => owner)].map(([owner, own]) => {
    // An arc of a whole turn would be empty, so a long one is drawn in halves.
    const path = own.map(({ from, at }) => {
      const ends = at - from < 0.5 ? [at] : [(from + at) / 2, at]
      return `M${place(from)}${ends.map((end) => `A${RADIUS} ${RADIUS} 0 0 1 ${place(end)}`).join('')}`
    })
    return `<path class="id-arc${owner === joined ? ' id-joined' : ''}" style="${colorOf(picture, owner)}" d="${path.join('')}"/>`
  })
  const text = (at: number, radius: number, words: string): string =>
    `<text transform="translate(${place(at, radius)})">${escapeXml(words)}</text>`
  const labels = ringLabels(points, LABEL_GAP).map(
    ({ at, labelAt, owner }) =>
      `<g style="${colorOf(picture, owner)}"><path class="id-stem" d="M${place(at)}L${place(labelAt, RADIUS + 14)}"/><path class="id-point" d="M${place(at)}h0"/>${text(labelAt, RADIUS + 25, nodes[owner]!.name)}</g>`,
  )
  const dots = keys
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, owner, hasMoved, name }, i) => {
      const isLarge = hasMoved || name !== undefined
      const radius = RADIUS - 15 - (name === undefined ? 8 * (i % TRACKS) : 0)
      return `<path class="id-key${isLarge ? ' id-moved' : ''}" style="${colorOf(picture, owner)}" d="M${place(at, radius)}h0"/>${name === undefined ? '' : text(at, radius - 22, name)}`
    })
  const rule = keys.some(({ name }) => name)
    ? ''
    : `${escapeXml(t('A key belongs to the next point clockwise'))} ↻`
  return `<div class="id-ring"><svg viewBox="-145 -140 290 280">${[...arcs, ...dots, ...labels].join('')}</svg><span>${rule}</span></div>`
}
