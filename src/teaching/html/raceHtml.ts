/** Renders the picture of a race as a list, which reflows without a script. */
import type { RaceRow, RaceView } from '../../core/base/app/raceView.ts'
import { say, sayView } from '../../core/base/text/language.ts'
import type { Line } from '../../core/base/views/view.ts'
import { formatRow } from '../../core/draw/race/raceSentences.ts'
import {
  chooseLaneTone,
  formatCaption,
  formatPlace,
  listSpans,
  SIGN_GLYPHS,
  showsActor,
} from '../../core/draw/race/rowSpans.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'

/** The stylesheet draws these signs, so that they join the rails. */
const DRAWN_SIGNS: readonly RaceRow['sign'][] = ['call', 'begin', 'within', 'end']

export function raceHtml(original: RaceView): string {
  const view = sayView(original)
  const { rows, files, explanation, conclusion } = view
  const notes = [...explanation, ...conclusion].map((line) => `<p>${spansHtml(line, '')}</p>`)
  return [
    '<div class="race">',
    ...(files.length === 0 ? [] : [`<p class="race-files">${escapeXml(formatCaption(view))}</p>`]),
    rows.length === 0
      ? `<p class="dim">${escapeXml(say('Nothing has happened yet.'))}</p>`
      : `<ol>\n${rows.map((_, i) => rowHtml(view, i)).join('\n')}\n</ol>`,
    ...(notes.length === 0 ? [] : [`<div class="race-notes">${notes.join('')}</div>`]),
    '</div>',
  ].join('\n')
}

/** A screen reader gets one sentence instead of the cells. */
function rowHtml(view: RaceView, index: number): string {
  const row = view.rows[index]!
  const { actor, lane, label, bracket, place } = row
  const cell = (classes: string, html: string): string =>
    `<span class="${classes}" aria-hidden="true">${html}</span>`
  const name = `race-actor ${chooseLaneTone(lane ?? 0)}${showsActor(view, index) ? '' : ' same'}`
  const mark = label === undefined ? '' : `<span class="race-label">${escapeXml(label.text)}</span>`
  return [
    `<li data-row="${index}"`,
    bracket === undefined ? '' : ` data-bracket="${escapeXml(bracket)}"`,
    index === view.current ? ' aria-current="step">' : '>',
    `<span class="aloud">${escapeXml(formatRow(row, view.files.indexOf(place?.file ?? '') > 0))}</span>`,
    cell('race-lanes', row.rails.map((_, i) => laneHtml(row, view.rows[index - 1], i)).join('')),
    cell(name, escapeXml(actor ?? '')),
    cell('race-line', escapeXml(formatPlace(view, row))),
    cell('race-call', `<span class="race-text">${spansHtml(listSpans(row), ' ')}</span>${mark}`),
    '</li>',
  ].join('')
}

function laneHtml({ rails, lane, sign, link }: RaceRow, above: RaceRow | undefined, index: number): string {
  const classes = [chooseLaneTone(index), `from-${above?.rails[index] ?? 'idle'}`, `to-${rails[index]}`]
  const contents: string[] = []
  if (link !== undefined && lane !== null) {
    const [left, right] = [Math.min(lane, link.lane), Math.max(lane, link.lane)]
    const tone = chooseLaneTone(link.kind === 'call' ? link.lane : lane)
    if (index === left) contents.push(`<s class="${tone}" style="--lanes:${right - left}"></s>`)
    if (index === link.lane && link.kind === 'return')
      contents.push(`<b class="${tone}">${index === left ? '◂' : '▸'}</b>`)
  }
  if (index === lane) {
    const glyph = DRAWN_SIGNS.includes(sign) ? '' : SIGN_GLYPHS[sign]
    contents.push(`<b class="sign-${escapeXml(sign)}">${glyph}</b>`)
  }
  return `<i class="${escapeXml(classes.join(' '))}">${contents.join('')}</i>`
}

function spansHtml(line: Line, separator: string): string {
  return line
    .map(({ text, tone }) => `<span class="${escapeXml(tone)}">${escapeXml(text)}</span>`)
    .join(separator)
}
