/** Lays out epidemics as text: a field of dots for each crowd, above the curves of all. */
import { t } from '../../base/text/language.ts'
import type { CrowdsPicture } from '../../base/views/statePicture.ts'
import { type Line, toned } from '../../base/views/view.ts'
import { SERIES_TONES } from '../chart.ts'
import { beside, cell, groupToFit, widest } from '../pictures/cells.ts'
import { crowdAxes, progressOf } from './crowdFacts.ts'
import { curveRows, MARKERS } from './markerGrid.ts'

/** A Braille character has eight dots, so a field has room for 1,000 nodes. A larger crowd is sampled. */
const FIELD = { columns: 25, rows: 5, dots: 8 }
const BLANK_BRAILLE = 0x2800
const CURVE_ROWS = 5

export function paintCrowds(picture: CrowdsPicture, width: number): Line[] {
  const { crowds, round } = picture
  const fields = crowds.map((crowd, i): Line[] => {
    const tone = SERIES_TONES[i % SERIES_TONES.length]!
    return [
      cell(tone, `${MARKERS.unicode[i % MARKERS.unicode.length]} ${crowd.name}`, FIELD.columns),
      ...fieldRows(crowd.sites).map((row) => toned(tone, row)),
      cell('plain', progressOf(crowd, round), FIELD.columns),
    ]
  })
  const { rounds, nodes } = crowdAxes(picture)
  const series = crowds.map(({ name, curve }) => ({
    name,
    points: curve.slice(0, round + 1).map((count, at) => [at, count] as const),
  }))
  const x = {
    name: t('rounds ({round} so far); curves count nodes with the update', { round }),
    from: 0,
    to: rounds,
  }
  return [
    ...groupToFit(fields, widest, 1, width).flatMap((group) => beside(group, 1)),
    ...curveRows({ x, y: { name: '', from: 0, to: nodes }, series }, width, CURVE_ROWS, false),
  ]
}

function fieldRows(sites: string): string[] {
  const stride = Math.ceil(sites.length / (FIELD.columns * FIELD.rows * FIELD.dots))
  const cells = Array.from({ length: Math.ceil(sites.length / stride / FIELD.dots) }, (_, i) => {
    let bits = 0
    for (let dot = 0; dot < FIELD.dots; dot++)
      if (/[#+]/.test(sites.charAt((i * FIELD.dots + dot) * stride))) bits |= 1 << dot
    return bits === 0 ? '·' : String.fromCharCode(BLANK_BRAILLE + bits)
  })
  return cells.join('').match(new RegExp(`.{1,${FIELD.columns}}`, 'g')) ?? []
}
