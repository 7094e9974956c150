/**
 * Orders the steps of a trace by how much they help to explain the current one.
 *
 * A step's *distance* grows with the number of steps between it and the current one, and the weights below
 * make it seem nearer or farther. A step is *own* if it involves the node in focus. A *landmark* is a step
 * that a reader navigates by, such as a fault or an output.
 */
import {
  type DrawnStep,
  isLate,
  isReferredTo,
  lanesOfEvent,
  type RowEvent,
  type TimelineFocus,
} from './drawnSteps.ts'

/** Other nodes' steps add little distance, so a busy cluster doesn't push the node's own past out of view. */
const STEP_LENGTH = { own: 1, other: 0.2 }
/** Causes come before the current step, so earlier steps are preferred. */
const DIRECTION_WEIGHT = { earlier: 1, later: 6 }
const LANDMARK_WEIGHT = 0.3
const OTHER_NODE_WEIGHT = { landmark: 2, ordinary: 8 }
/** Keeps another node's step from displacing this node's step right before the current one. */
const OTHER_NODE_PENALTY = 1

/** A lower tier always comes first. Distance only orders the steps within a tier. */
const TIER = { referredTo: 0, listed: 1, lateMessage: 2, ordinary: 3 }

interface RankedStep {
  readonly step: DrawnStep
  readonly tier: number
  readonly distance: number
}

/** Returns all steps but `current`, the most relevant first. */
export function byRelevance(
  all: readonly DrawnStep[],
  current: DrawnStep,
  focus: TimelineFocus,
): DrawnStep[] {
  const lane = focus.node ?? lanesOfEvent(current.rows[0]!).at(-1) ?? ''
  const isOwn = ({ rows }: DrawnStep): boolean => rows.some((what) => lanesOfEvent(what).includes(lane))
  const rankOutward = (nearestFirst: readonly DrawnStep[], weight: number): RankedStep[] => {
    const ranked: RankedStep[] = []
    let length = 0
    for (const step of nearestFirst) {
      length += isOwn(step) ? STEP_LENGTH.own : STEP_LENGTH.other
      ranked.push(rank(step, weight * length, isOwn(step), focus))
    }
    return ranked
  }
  const here = all.indexOf(current)
  const earlier = rankOutward(all.slice(0, here).reverse(), DIRECTION_WEIGHT.earlier)
  const later = rankOutward(all.slice(here + 1), DIRECTION_WEIGHT.later)
  return [...earlier, ...later]
    .sort((a, b) => a.tier - b.tier || a.distance - b.distance)
    .map(({ step }) => step)
}

function rank(step: DrawnStep, length: number, isOwn: boolean, focus: TimelineFocus): RankedStep {
  if (isReferredTo(step, focus)) return { step, tier: TIER.referredTo, distance: 0 }
  if (focus.listed?.includes(step.step)) return { step, tier: TIER.listed, distance: length }
  const isLandmark = step.rows.some(isLandmarkEvent)
  let distance = length
  if (isLandmark) distance *= LANDMARK_WEIGHT
  if (!isOwn) distance *= isLandmark ? OTHER_NODE_WEIGHT.landmark : OTHER_NODE_WEIGHT.ordinary
  if (isLate(step)) return { step, tier: TIER.lateMessage, distance }
  return { step, tier: TIER.ordinary, distance: isOwn ? distance : distance + OTHER_NODE_PENALTY }
}

function isLandmarkEvent(what: RowEvent): boolean {
  if (what.kind === 'mark') return what.mark !== 'log' && what.mark !== 'timer'
  return what.kind === 'note' && (what.about === 'partition' || what.about === 'repair')
}
