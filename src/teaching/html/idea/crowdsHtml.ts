/** Draws epidemics: a field with a dot for each node of a crowd, above the curves of all crowds. */
import { t } from '../../../core/base/text/language.ts'
import { grouped } from '../../../core/base/text/localizableText.ts'
import type { Crowd, CrowdsPicture } from '../../../core/base/views/statePicture.ts'
import { crowdAxes, hasStragglers, progressOf } from '../../../core/draw/idea/crowdFacts.ts'
import { escapeXml, round as rounded } from '../../../core/draw/svg/svgParts.ts'

const HUES = ['c0', 'c2', 'c1', 'c3', 'c4', 'c5']
const FIELD_ASPECT = 1.6

export function crowdsHtml(picture: CrowdsPicture): string {
  const { crowds, round } = picture
  const fields = crowds.map(
    (crowd, i) =>
      `<div class="h-${HUES[i]}"><div><b>${escapeXml(crowd.name)}</b> ${escapeXml(progressOf(crowd, round))}</div>${fieldSvg(crowd, round)}</div>`,
  )
  const legend = crowds.some((crowd) => hasStragglers(crowd, round))
    ? t('Each dot is a node. The circled ones still lack the update.')
    : t('Each dot is a node, and is colored once it has the update.')
  return `<div class="idea"><div class="id-fields">${fields.join('')}</div>${plotHtml(picture)}<p>${escapeXml(legend)}</p></div>`
}

/** A dot is a line of length zero with round ends, which takes a tenth of the bytes of a circle. */
function fieldSvg(crowd: Crowd, round: number): string {
  const columns = Math.ceil(Math.sqrt(crowd.sites.length * FIELD_ASPECT))
  const dots = (sign: string, look: string): string => {
    const places = [...crowd.sites].map((one, i) =>
      one === sign ? `M${i % columns} ${Math.floor(i / columns)}h0` : '',
    )
    return `<path class="${look}" d="${places.join('')}"/>`
  }
  const lacking = hasStragglers(crowd, round)
    ? dots('.', 'id-circled') + dots('.', 'id-hole')
    : dots('.', 'id-lacks')
  const box = `-1 -1 ${columns + 1} ${Math.ceil(crowd.sites.length / columns) + 1}`
  return `<svg viewBox="${box}">${dots('#', 'id-has')}${dots('+', 'id-new')}${lacking}</svg>`
}

/** The plot stretches with the page, so its labels are HTML, which keeps its size. */
function plotHtml(picture: CrowdsPicture): string {
  const { crowds, round } = picture
  const { rounds, nodes } = crowdAxes(picture)
  const [x, y] = [
    (at: number) => rounded((100 * at) / rounds),
    (n: number) => rounded(100 - (100 * n) / nodes),
  ]
  const curves = crowds.map(({ curve }, i) => {
    const points = curve.map((count, at) => `${x(at)} ${y(count)}`)
    const past = points.slice(0, round + 1)
    return `<g class="h-${HUES[i]}"><path d="M${past.join('L')}"/><path class="id-tip" d="M${past.at(-1)}h0"/></g>`
  })
  const counts = [0, Math.round(nodes / 2), nodes].map(
    (n) => `<span class="id-y" style="top:${y(n)}%">${grouped(n)}</span>`,
  )
  const ticks = [0, 1, 2, 3, 4, 5]
    .map((i) => (i * rounds) / 5)
    .filter((at) => Math.abs(at - round) > rounds / 7)
  return [
    `<div class="id-plot"><svg viewBox="0 0 100 100" preserveAspectRatio="none">`,
    `<path class="id-rules" d="M0 0H100M0 50H100M0 100H100M${x(round)} 0V100"/>${curves.join('')}</svg>`,
    `<span class="id-title">${escapeXml(t('nodes with the update'))}</span>`,
    ...counts,
    ...ticks.map((at) => `<span class="id-x" style="left:${x(at)}%">${at}</span>`),
    `<b class="id-x" style="left:${x(round)}%">${escapeXml(t('round {round}', { round }))}</b></div>`,
  ].join('')
}
