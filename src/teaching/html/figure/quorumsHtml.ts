/** Draws rounds by voters, with each quorum as a band and the overlap of two quorums marked. */

import { EMPTY_TEXT } from '../../../core/base/emptyText.ts'
import { phrase, t } from '../../../core/base/text/language.ts'
import { type Scene, valueHue } from '../../../core/base/views/scene.ts'
import type { VoteKind, VoteRound, VotesPicture } from '../../../core/base/views/statePicture.ts'
import { roundHue, voteRemark } from '../../../core/draw/pictures/voteMarks.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { markHtml, steadyHtml } from './markHtml.ts'

const KINDS: Record<VoteKind, readonly [look: string, meaning: string]> = {
  voted: ['solid', phrase('voted')],
  stored: ['solid', phrase('stored')],
  promised: ['hollow', phrase('only promised')],
  answered: ['hollow', phrase('answered')],
  refused: ['refused', phrase('refused')],
}
/** The text of a cell without a value. */
const SIGNS: { readonly [look: string]: string } = { solid: '✓', refused: '✕' }

/** The last scene decides the rows and columns, and the earlier ones fill them in. */
export function quorumsHtml(scenes: readonly Scene[], at: number): string {
  const last = scenes.findLast(({ votes }) => votes !== undefined)?.votes
  if (last === undefined) return ''
  const now = scenes[at]!.votes ?? { ...last, rounds: [], overlap: null, violates: null }
  const keys = keysOf(last)
  // A long run leaves out its early rounds.
  const whole = keysOf(now).every((key) => keys.includes(key)) ? last : now
  // A vote can replace a promise, whose sign the legend must still explain.
  const drawn = scenes.flatMap(({ votes }) => votes?.rounds ?? [])
  return votesHtml(now, whole, inBands(whole), drawn)
}

/** Draws `now` in the room that `whole` needs. `voters` are the columns, and the legend covers the `drawn` rounds. */
export function votesHtml(
  now: VotesPicture,
  whole = now,
  voters = whole.voters,
  drawn = whole.rounds,
): string {
  const [keys, current] = [keysOf(whole), keysOf(now)]
  const pair = now.overlap?.rounds.map((r) => keys.indexOf(current[r]!)) ?? []
  const pointer = whole.rounds.filter(({ result }) => result !== null).length > 2 ? '▸' : ''
  const rows = whole.rounds.map((final, r) => {
    const round = now.rounds[current.indexOf(keys[r]!)]
    const cells = voters.map((voter) =>
      cellHtml(
        round?.cells[now.voters.indexOf(voter)] ?? null,
        final.cells[whole.voters.indexOf(voter)] ?? null,
      ),
    )
    const bands = runsOf(voters, round?.result ? round.quorum : [])
    const rail = bands.length > 1 ? `<u style="grid-column:${bands[0]![0]}/${bands.at(-1)![1]}"></u>` : ''
    return [
      `<div class="quorum-round h-${roundHue(final)}${round?.isWrong ? ' quorum-wrong' : ''}" style="grid-row:${r + 2}">`,
      headingHtml(round, final, pair.includes(r) ? pointer : ''),
      rail,
      ...bands.map((band) => `<div class="quorum-band" style="grid-column:${band.join('/')}"></div>`),
      ...cells.map((cell, i) => `<div class="quorum-cell" style="grid-column:${i + 2}">${cell}</div>`),
      '</div>',
    ].join('')
  })
  const height = `grid-row:${pair[0] === 0 ? 1 : pair[0]! + 2}/${pair[1]! + 3}`
  const frames = runsOf(voters, now.overlap?.voters ?? []).map(
    (run) => `<div class="quorum-both" style="${height};grid-column:${run.join('/')}"></div>`,
  )
  const names = voters.map((voter, i) => `<b style="grid-area:1/${i + 2}">${escapeXml(voter)}</b>`)
  const grid = [...names, ...rows, ...frames].join('')
  const omitted = t('Earlier rounds not shown: {n}', { n: whole.omitted })
  return [
    `<div class="quorums">${keyHtml(now, whole, drawn)}`,
    `<div class="quorum-grid" style="--voters:${Math.max(1, voters.length)}">${grid}</div>`,
    whole.omitted > 0 ? `<p class="legend">${escapeXml(omitted)}</p>` : '',
    `${overlapHtml(now, pointer)}</div>`,
  ].join('')
}

/** Identifies each round across steps. Several can have the same heading. */
function keysOf({ rounds }: VotesPicture): string[] {
  const headings = rounds.map(({ label, by }) => `${label}\n${by}`)
  return headings.map(
    (heading, r) => `${heading}\n${headings.slice(0, r).filter((one) => one === heading).length}`,
  )
}

/** With only two rounds, orders the voters so that each quorum is one band. */
function inBands({ voters, rounds }: VotesPicture): readonly string[] {
  if (rounds.length !== 2 || rounds.every(({ quorum }) => runsOf(voters, quorum).length <= 1)) return voters
  const rank = (voter: string): number => {
    const [isFirst, isSecond] = rounds.map(({ quorum }) => quorum.includes(voter))
    return isFirst ? (isSecond ? 1 : 0) : isSecond ? 2 : 3
  }
  return voters.length > 3 ? voters.toSorted((a, b) => rank(a) - rank(b)) : voters
}

/** Returns the grid lines around each run of adjacent members. */
function runsOf(voters: readonly string[], members: readonly string[]): [from: number, to: number][] {
  const isMember = [...voters.map((voter) => members.includes(voter)), false]
  return isMember.flatMap((is, i) =>
    is && !isMember[i - 1] ? [[i + 2, isMember.indexOf(false, i) + 2]] : [],
  )
}

function resultHtml(round: VoteRound | undefined): string {
  if (round?.result)
    return `<em>${escapeXml(round.result)}</em> ${round.isWrong ? markHtml('violation') : ''}`
  return escapeXml(round ? t('no quorum') : t('not started'))
}

function headingHtml(round: VoteRound | undefined, final: VoteRound, pointer: string): string {
  const unbroken = final.label.replace(/\{.*?\}| \d/g, (part) => part.replaceAll(' ', '\u00a0'))
  // After a set of members, the node's name would be alone on its line, or look like one of them.
  const isByFirst = final.by !== '' && final.label.endsWith('}')
  const label = `<b data-pointer="${pointer}">${escapeXml(isByFirst ? `${final.by}: ${unbroken}` : unbroken)}</b>`
  const name = `<span>${label} ${escapeXml(isByFirst ? '' : final.by)}</span>`
  const states = [undefined, { ...final, result: null }, final].map(resultHtml)
  const result = `<div class="quorum-result">${steadyHtml(resultHtml(round), states)}</div>`
  return `<div class="quorum-heading${round ? '' : ' quorum-waiting'}">${name}${result}</div>`
}

function cellHtml(cell: VoteRound['cells'][number], final: VoteRound['cells'][number]): string {
  const shown = cell ?? final
  if (shown === null) return ''
  const [look] = KINDS[shown.kind]
  const text = shown.value === EMPTY_TEXT ? '–' : shown.value || (SIGNS[look] ?? '')
  const hue = shown.value === '' ? '' : ` h-${valueHue(shown.value)}`
  const remark = voteRemark(final ?? shown)
  const remarkLook = cell && voteRemark(cell) ? (cell.isLate ? 'h-bad' : 'h-plain') : 'quorum-later'
  return [
    `<i class="quorum-${look}${hue}${cell ? '' : ' quorum-later'}">${escapeXml(text)}</i>`,
    remark && `<small class="${remarkLook}">${escapeXml((cell && voteRemark(cell)) || remark)}</small>`,
  ].join('')
}

function overlapHtml({ overlap }: VotesPicture, pointer: string): string {
  const isEmpty = overlap?.voters.length === 0
  const text = isEmpty
    ? t('no replica is in both quorums')
    : t('{nodes} in both quorums', { nodes: overlap?.voters.join(', ') ?? '' })
  const html = overlap ? escapeXml(`${pointer} ${text}`.trim()) : ''
  return `<p class="quorum-overlap h-${isEmpty ? 'bad' : 'warn'}">${html}</p>`
}

function keyHtml({ violates }: VotesPicture, whole: VotesPicture, drawn: readonly VoteRound[]): string {
  const cells = drawn.flatMap((round) => round.cells)
  const item = (sign: string, text: string, look = ''): string =>
    `<span${look}>${sign}${escapeXml(text)}</span>`
  const used = Object.entries(KINDS).flatMap(([kind, one]) =>
    cells.some((cell) => cell?.kind === kind) ? [one] : [],
  )
  const items = [...new Set(used.map(([look]) => look))].map((look) => {
    const meanings = used.flatMap(([own, meaning]) => (own === look ? [t(meaning)] : []))
    return item(
      look === 'refused' ? '<b class="h-warn">✕</b>' : `<i class="quorum-${look}"></i>`,
      meanings.join(' / '),
    )
  })
  if (cells.some((cell) => cell?.value === EMPTY_TEXT)) items.push(item('<b>–</b>', t('empty')))
  if (whole.rounds.some(({ result }) => result !== null))
    items.push(item('<i class="quorum-band"></i>', t('quorum')))
  if (whole.violates) {
    const text = t('violates {property}', { property: whole.violates })
    items.push(item('<b class="h-bad">!</b>', text, violates === null ? ' class="quorum-later"' : ''))
  }
  return `<p class="legend h-plain">${items.join('') || escapeXml(t('No node has voted yet.'))}</p>`
}
