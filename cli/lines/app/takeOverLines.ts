/** Lays out a run that the learner plays by hand: its rows, its tables, and what may happen next. */
import type { NamedMove, Playback } from '../../../src/core/base/app/playback.ts'
import { say, t } from '../../../src/core/base/text/language.ts'
import { commaList } from '../../../src/core/base/text/phrasing.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { cutLine, lineWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { markSelected } from '../panes.ts'
import { drawProgress, listSteps } from './appFigureLines.ts'
import {
  drawExcerpt,
  drawExplanation,
  drawRule,
  drawServers,
  MIN_RACE_LINES,
  padLines,
  stackParts,
} from './appPanes.ts'

export interface Selection {
  /** An index into `listOffers`. */
  readonly offer: number
  /** The index of the only group of faults that is listed. */
  readonly group: number
}

const OUTCOMES = {
  ended: ['✓', 'good'],
  violated: ['✗', 'bad'],
  error: ['✗', 'bad'],
} as const

export function listOffers({ moves, faults }: Playback, group: number): NamedMove[] {
  return [...moves, ...(faults[group]?.moves ?? [])]
}

/** The list stays at the bottom. The code gives up its room first, then the picture, and then the tables. */
export function drawTakeOver(
  source: string,
  run: Playback,
  selection: Selection,
  width: number,
  height: number,
): Line[] {
  const step = listSteps(run).at(-1)!
  const verdict = [
    ...drawOutcome(run, width),
    ...(run.outcome.kind === 'violated' ? drawExplanation(step.view, width) : []),
  ]
  const bottom = stackParts(verdict, drawOffers(run, selection, width, Math.ceil(height / 2)))
  const room = height - bottom.length - 1
  const minRaceLines = Math.min(MIN_RACE_LINES, drawProgress(step, width).length)
  const servers = drawServers(step.frame, width, room - minRaceLines - 1)
  const rows = drawProgress(step, width, Math.max(minRaceLines, room - servers.length - 1))
  const state = stackParts(rows, servers)
  const { actor = null, place } = listOffers(run, selection.group)[selection.offer] ?? {}
  const top = stackParts(
    state,
    drawExcerpt(source, actor, place?.line ?? null, width, room - state.length - 1),
  )
  const shown = top.length > room ? [...top.slice(0, Math.max(0, room - 1)), toned('dim', '…')] : top
  return [...padLines(shown, room + 1), ...bottom]
}

function drawOutcome({ outcome }: Playback, width: number): Line[] {
  if (outcome.kind === 'open') return []
  const [mark, tone] = OUTCOMES[outcome.kind]
  return wrapSpans(toned(tone, `${mark} ${say(outcome.text)}`), width)
}

/** Scrolls the list just far enough to show the selected offer. */
function drawOffers(run: Playback, { offer, group }: Selection, width: number, height: number): Line[] {
  const lines: Line[] = []
  let selectedAt = 0
  for (const [i, move] of listOffers(run, group).entries()) {
    const isFault = i >= run.moves.length
    if (i === run.moves.length) lines.push(drawRule(describeFaults(run, group), width))
    else if (i === 0) lines.push(drawRule(t('What happens next?'), width))
    if (i === offer) selectedAt = lines.length
    const line = drawOffer(move, i, isFault, width)
    lines.push(i === offer ? markSelected([...plain('▸'), ...line.slice(1)], width) : line)
  }
  if (lines.length <= height) return lines
  const from = Math.max(0, selectedAt - height + 2)
  const isAtEnd = from + height >= lines.length
  return isAtEnd ? lines.slice(-height) : [...lines.slice(from, from + height - 1), toned('dim', '  …')]
}

/** The note distinguishes moves that read alike, so the statement is cut first. */
function drawOffer({ text, note }: NamedMove, index: number, isFault: boolean, width: number): Line {
  const margin = [...plain(' '), ...toned('code', index < 9 ? ` ${index + 1}  ` : '    ')]
  const remark = note === null ? [] : cutLine(toned('warn', `  (${say(note)})`), Math.floor(width / 2))
  const words = isFault ? toned('fault', `✗ ${say(text)}`) : plain(say(text))
  return [...margin, ...cutLine(words, width - lineWidth(margin) - lineWidth(remark)), ...remark]
}

function describeFaults({ faults, faultsLeft }: Playback, group: number): string {
  const { actor } = faults[group]!
  const left = commaList(faultsLeft.map((count) => say(count)))
  return actor === null
    ? t('Faults ({left} left)', { left })
    : t('Faults for {actor} ({left} left)', { actor, left })
}
