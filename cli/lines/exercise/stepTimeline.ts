/** Fits the steps around the marked step of a failed trace into a given height, by choosing which ones to draw. */

import { repeated } from '../../../src/core/base/text/localizableText.ts'
import { type Line, lineText, type TimelineView } from '../../../src/core/base/views/view.ts'
import {
  consequencesOf,
  type DrawnStep,
  isCrash,
  isReferredTo,
  lanesIn,
  type TimelineFocus,
} from './drawnSteps.ts'
import { maxLanes, StepGrid, WRONG_SIGN } from './stepGrid.ts'
import { byRelevance } from './stepRelevance.ts'

/** The number of steps that compete for a place. Each one costs a trial drawing. */
const MAX_CANDIDATES = 80
/** After this many steps that were too tall, the diagram counts as full. */
const MAX_MISFITS = 3
/** A step that occurs this often before the current one is drawn with its count, as in `Heartbeat x3`. */
const MIN_COUNTED_REPEATS = 3

interface Timeline {
  readonly view: TimelineView
  readonly all: readonly DrawnStep[]
  readonly current: DrawnStep
  readonly focus: TimelineFocus
  /** Repeats, such as heartbeats, are drawn only once, unless the whole trace might fit. */
  readonly foldsRepeats: boolean
  /** See `StepGrid`. */
  readonly isDense: boolean
  /** The steps before the current one by their `contentKey`. Empty unless repeats are folded. */
  readonly repeats: ReadonlyMap<string, readonly DrawnStep[]>
}

export function stepTimeline(view: TimelineView, all: readonly DrawnStep[], focus: TimelineFocus): Line[] {
  const current = all.find(({ step }) => step === focus.wrong) ?? all.at(-1)
  if (current === undefined) return []
  const foldsRepeats = all.length > focus.height
  const repeats = Map.groupBy(foldsRepeats ? all.filter(({ step }) => step < current.step) : [], contentKey)
  const spaced: Timeline = { view, all, current, focus, foldsRepeats, repeats, isDense: false }
  const chosen = chooseSteps(spaced)
  const isDense =
    (focus.listed ?? []).some((listed) => chosen.every(({ step }) => step !== listed)) ||
    consequencesOf(all, focus.wrong).some((one) => !chosen.includes(one))
  const timeline = { ...spaced, isDense }

  const grid = buildGrid(timeline, isDense ? chooseSteps(timeline) : chosen)
  for (const longTexts of ['wrap', 'cut'] as const) {
    const lines = grid.lines(all, longTexts)
    if (lines.length <= focus.height) return lines
  }
  return croppedStep(timeline)
}

/** Starts with the current step, and adds candidates for as long as the drawing fits. */
function chooseSteps(timeline: Timeline): DrawnStep[] {
  const { all, current, focus } = timeline
  const lastCrash = all.findLast(({ step, rows }) => step <= focus.wrong && rows.some(isCrash))
  const isEssential = (one: DrawnStep): boolean => one === lastCrash || isReferredTo(one, focus)
  const isListed = ({ step }: DrawnStep): boolean => focus.listed?.includes(step) === true
  const candidates = byRelevance(all, current, focus).slice(0, MAX_CANDIDATES)

  let chosen = [current]
  const add = (one: DrawnStep): boolean => {
    const trial = [...chosen.filter(({ step }) => step !== one.step), one].sort((a, b) => a.step - b.step)
    const fits = buildGrid(timeline, trial).lines(all, 'cut').length <= focus.height
    if (fits) chosen = trial
    return fits
  }
  for (const one of candidates.filter(isEssential)) add(one)
  // Each listed step gets its first row before any of them gets more. The notes under the code say what they did.
  for (const one of candidates.filter(isListed))
    if (!chosen.includes(one)) add({ ...one, rows: one.rows.slice(0, 1) })
  for (const one of consequencesOf(all, focus.wrong))
    if (!add(one) && !chosen.includes(one)) add({ ...one, rows: one.rows.slice(0, 1) })
  let misfits = 0
  for (const one of candidates) {
    if (isEssential(one) || chosen.includes(one)) continue
    if (isListed(one)) add(one)
    else if (!isClutter(timeline, chosen, one) && !add(one)) misfits++
    if (misfits === MAX_MISFITS) break
  }
  return chosen
}

/** Returns whether a step repeats a chosen one, or adds a lane for which there is no room. */
function isClutter(
  { view, focus, foldsRepeats }: Timeline,
  chosen: readonly DrawnStep[],
  candidate: DrawnStep,
): boolean {
  const allowedLanes = Math.max(maxLanes(focus.width), lanesIn(view, chosen, focus).length)
  if (lanesIn(view, [...chosen, candidate], focus).length > allowedLanes) return true
  return foldsRepeats && chosen.map(contentKey).includes(contentKey(candidate))
}

function buildGrid(timeline: Timeline, chosen: readonly DrawnStep[]): StepGrid {
  const counted = chosen.map((one) => withRepeatCount(timeline, one))
  return new StepGrid(timeline.view, counted, timeline.focus, timeline.isDense)
}

function withRepeatCount({ current, repeats }: Timeline, one: DrawnStep): DrawnStep {
  const [what] = one.rows
  if (what === undefined || one.rows.length > 1 || one.step >= current.step) return one
  const times = repeats.get(contentKey(one))?.length ?? 0
  return times < MIN_COUNTED_REPEATS ? one : { ...one, rows: [{ ...what, ...repeated(what, times) }] }
}

/** Draws a step that is taller than the diagram: its first row, which is the cause, and the rows around the mistake. */
function croppedStep({ view, current, focus }: Timeline): Line[] {
  const [heading = [], cause = [], ...rest] = new StepGrid(view, [current], focus).lines([current], 'cut')
  const pinned = [heading, cause]
  const room = Math.max(0, focus.height - pinned.length)
  const mistake = rest.findIndex((line) => lineText(line).includes(WRONG_SIGN))
  const from = Math.max(0, Math.min(mistake - 1, rest.length - room))
  return [...pinned, ...rest.slice(from, from + room)]
}

/** Steps that look the same have the same key. */
function contentKey({ rows }: DrawnStep): string {
  return JSON.stringify(rows)
}
