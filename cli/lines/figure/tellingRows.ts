/** Chooses the rows of a diagram that explain its violation, for a screen that has no room for all of them. */
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import type { Note } from '../../../src/core/base/views/spaceTime.ts'
import type { Stroke } from '../../../src/core/draw/spaceTime/text/orderStrokes.ts'
import type { DiagramRow } from '../../../src/core/draw/spaceTime/text/paintDiagram.ts'

const WEIGHTS = { time: 0, detail: 1, message: 2, value: 3, fault: 5, violation: 9 }
/** Added to the messages, values and faults of the current step, and of the one that the broken rule decides. */
const KEY_STEP_WEIGHT = 1.5

/** Returns whether a diagram rests on the step `index`, and has a violation by then. */
export function showsViolation({ spaceTime, rest, checks }: FigureRun, index: number): boolean {
  const isViolated = checks.some(({ violatedAt }) => violatedAt !== null && violatedAt <= index)
  return spaceTime !== undefined && index === rest && isViolated
}

/** Keeps `count` rows in their order. Of those with the same weight, the latest stay. */
export function tellingRows<Row extends { readonly row: DiagramRow }>(
  { fork, steps, rest }: FigureRun,
  rows: readonly Row[],
  count: number,
): Row[] {
  const decided = fork ?? steps.findIndex(({ lit }) => lit?.some(({ decisive }) => decisive.length > 0))
  const all = rows.flatMap(({ row }) => row.notes ?? [])
  const end = rows.findIndex(({ row }) => row.notes?.some(({ kind }) => kind === 'violation'))
  const restsOnViolation = end < 0 || rows[end]!.row.step === rest
  const weigh = ({ row: { step, strokes, notes = [] } }: Row, i: number): number => {
    const weight = Math.max(...strokes.map(messageWeight), ...notes.map((note) => noteWeight(note, all)), 0)
    if (i > end && restsOnViolation) return Math.min(weight, WEIGHTS.detail)
    // The setup is told in words too.
    if (step === 0 && weight === WEIGHTS.value) return WEIGHTS.message
    const isKey = weight > WEIGHTS.detail && (step === rest || step === decided)
    return isKey ? weight + KEY_STEP_WEIGHT : weight
  }
  const weights: number[] = []
  // A label's second row goes just before its first.
  for (const [i, one] of rows.entries())
    weights.push(one.row.isContinuation ? (weights[i - 1] ?? 0) - 0.01 : weigh(one, i))
  const kept = [...rows.keys()].sort((a, b) => weights[a]! - weights[b]!).slice(rows.length - count)
  const isWhole = (i: number): boolean =>
    kept.includes(i) && (!rows[i + 1]?.row.isContinuation || isWhole(i + 1))
  return rows.filter((_, i) => isWhole(i))
}

function messageWeight(stroke: Stroke): number {
  if (stroke.kind === 'notes') return 0
  const arrows = stroke.kind === 'landing' ? [stroke.arrow] : stroke.direct
  // A message that only leaves here is named again where it arrives.
  if (arrows.length === 0) return WEIGHTS.detail
  return arrows.some(({ fate }) => fate === 'plain') ? WEIGHTS.message : WEIGHTS.fault
}

/** A value without a name is a status, of which the last one matters, and a log is repeated when its entry is committed. */
function noteWeight({ kind, name, label, lane, at }: Note, all: readonly Note[]): number {
  if (kind === 'violation') return WEIGHTS.violation
  if (kind === 'timer' || kind === 'wait') return WEIGHTS.time
  if (kind === 'crash' || kind === 'event') return lane === '' ? WEIGHTS.value : WEIGHTS.fault
  const later = all.filter((one) => one.kind === 'value' && one.lane === lane && one.at > at)
  const isReplaced = later.some((one) => (name ? one.label.text === `${label.text}✓` : !one.name))
  return kind === 'value' && isReplaced ? WEIGHTS.detail : WEIGHTS.value
}
