/** Renders the picture of a figure at one of its steps. */
import type { FigureRun } from '../../../src/core/base/figure.ts'
import { t } from '../../../src/core/base/language.ts'
import type { Scene } from '../../../src/core/base/scene.ts'
import { type Line, plain, type TimelineRow, type TimelineView, toned } from '../../../src/core/base/view.ts'
import { foldRepeats } from '../../../src/core/draw/foldRepeats.ts'
import { laneColumns, paintTimeline } from '../../../src/core/draw/paint.ts'
import { paintPicture } from '../../../src/core/draw/pictures/paintPicture.ts'
import { paintSpans } from '../../../src/core/draw/pictures/paintSpans.ts'
import { indentBy } from '../../../src/core/draw/wrap.ts'
import { withRoundedTimes } from '../trace/timeline.ts'
import { laneStates, logTable, networkLines, stateTable } from './sceneLines.ts'

/** The height of a picture on a page that scrolls, unless the nodes' state needs more. */
const PAGE_HEIGHT = 20
/** The fewest rows of a timeline that are worth showing, on the stage and below another picture. */
const MIN_ROWS = { stage: 4, below: 8 }
/** The columns left of a timeline, for the pointer. */
const POINTER = 2
/** The rows that are kept free for the messages of other steps. */
const SLACK = 3

/**
 * With a `height`, the result has the same length at every step, as long as the nodes' state fits. Without
 * one, it is as short as possible.
 */
export function pictureLines(run: FigureRun, index: number, width: number, height: number | null): Line[] {
  if (run.steps.length === 0) return []
  const [state, atRest] = [index, run.rest].map((step) => stateLines(run, step, width)) as [Line[], Line[]]
  const rows = run.timeline === null ? 0 : foldRepeats(run.timeline).rows.length + 1
  if (run.picture === 'stage' && rows > 1) {
    const total = Math.min(height ?? PAGE_HEIGHT, rows + atRest.length + (height === null ? 0 : 1))
    const room = Math.max(Math.min(rows, MIN_ROWS.stage), total - state.length)
    return [...timelineLines(run, index, width, room, height !== null), ...state]
  }
  if (height === null) return state
  const own = Math.min(height, atRest.length + SLACK)
  const room = Math.min(rows, height - Math.max(own, state.length))
  const hasTimeline = height - own >= MIN_ROWS.below && rows > 1
  return [...padRows(state, own), ...(hasTimeline ? timelineLines(run, index, width, room, true) : [])]
}

export function padRows(lines: readonly Line[], count: number, filler: Line = []): Line[] {
  return [...lines, ...Array.from({ length: count - lines.length }, () => filler)]
}

function stateLines(run: FigureRun, index: number, width: number): Line[] {
  const sceneAt = (step: { readonly scene: number }): Scene => run.scenes[step.scene]!
  const scene = sceneAt(run.steps[index]!)
  if (run.picture === 'lanes' && run.spans !== null)
    return paintSpans(run.spans, width, index === run.steps.length - 1 ? null : scene.timeMs)
  if (run.picture === 'quorums' && scene.votes !== undefined) return paintPicture(scene.votes, width)
  const network = networkLines(scene, width)
  if (run.scenes.some(({ nodes }) => nodes.some(({ log }) => log !== null && log.length > 0)))
    return [...(run.picture === 'stage' ? [[]] : []), ...logTable(scene, width), ...network]
  if (run.timeline === null || run.timeline.rows.length === 0)
    return [...stateTable(scene, width), ...network]
  const view = numbered(run, run.timeline)
  const columns = laneColumns(view, width - POINTER, gapFor(view, width))
  const lanes = new Map([...columns].map(([lane, x]) => [lane, x + POINTER]))
  // Every step has the same layout, so one long value makes it a table throughout.
  const fits = run.steps.every((step) => laneStates(sceneAt(step), lanes, width) !== null)
  return [...(fits ? laneStates(scene, lanes, width)! : [[], ...stateTable(scene, width)]), ...network]
}

/** Returns the preferred distance between lanes, which spreads them over the width. */
function gapFor({ lanes }: TimelineView, width: number): number {
  return Math.min(30, Math.floor((width - 12) / Math.max(1, lanes.length)))
}

/** Labels the rows with the figure's own step numbers, unless they are labeled with times. */
function numbered({ steps }: FigureRun, view: TimelineView): TimelineView {
  if (view.rows.some(({ label }) => !/^\d*$/.test(label))) return withRoundedTimes(view)
  const numbers = view.rows.map(({ step }) => steps.findIndex(({ at }) => step < at))
  const rows = view.rows.map((row, i) => ({
    ...row,
    label: numbers[i]! > 0 && numbers[i] !== numbers[i - 1] ? String(numbers[i]) : '',
  }))
  return { ...view, rows }
}

const EMPTY_ROW: TimelineRow = { label: '', step: -1, what: { kind: 'note', text: '' } }

/** Renders the lane names and the latest rows. If `isPlayed`, it fills `height` and dims the earlier steps. */
function timelineLines(
  run: FigureRun,
  index: number,
  width: number,
  height: number,
  isPlayed: boolean,
): Line[] {
  const view = numbered(run, run.timeline!)
  const [from, at] = [run.steps[index - 1]?.at ?? 0, run.steps[index]!.at]
  const past = foldRepeats({ ...view, rows: view.rows.filter(({ step }) => step < at) }).rows
  // The later rows are painted too, because the distance between the lanes depends on them.
  const rows = [...past, EMPTY_ROW, ...view.rows.filter(({ step }) => step >= at)]
  const painted = paintTimeline({ ...view, rows }, width - POINTER, false, gapFor(view, width))
  const names = painted.slice(0, -rows.length).map(({ line }) => line)
  const body = painted.slice(-rows.length)
  const room = height - names.length
  const hidden = past.length <= room ? 0 : past.length - room + (isPlayed ? 0 : 1)
  const shown = body.slice(hidden, past.length)
  const first = shown.findIndex(({ step }) => step >= from)
  const lines = shown.map(
    ({ line, step }, i): Line => [
      ...(i === first ? toned('accent', '▶ ') : plain('  ')),
      ...(isPlayed && step < from ? line.map(dimTraffic) : line),
    ],
  )
  if (isPlayed)
    return [
      ...indentBy(POINTER, names),
      ...padRows(lines, room, indentBy(POINTER, [body[past.length]!.line])[0]),
    ]
  const more = hidden === 0 ? [] : [toned('dim', t('… {n} earlier rows', { n: hidden }))]
  return [...indentBy(POINTER, [...names, ...more]), ...lines]
}

/** Faults keep their color, because they explain the later steps. */
function dimTraffic(span: Line[number]): Line[number] {
  return span.tone === 'accent' || span.tone === 'plain' ? { ...span, tone: 'dim' } : span
}
