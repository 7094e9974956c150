/** Decides whether a figure of the stage is a space-time diagram, or keeps its tiles. */
import type { FigureRun, UnknownItem } from '../../../core/base/views/figure.ts'
import type { DrawOptions, SpaceTime } from '../../../core/base/views/spaceTime.ts'
import type { Trace } from '../../../core/draw/live/chronicle.ts'
import { messageTypes } from '../../../core/draw/shown/selection.ts'
import { recordSpaceTime, type SpaceTimePlan } from '../../../core/draw/spaceTime/recordSpaceTime.ts'
import { heldArrows, wavesOf } from '../../../core/draw/spaceTime/waves.ts'
import { hasFaultyLink } from '../../../core/world/faults/links.ts'

/** A run with more `steps` is never a diagram. The other limits apply unless the author asks for one. */
export const MAX = { steps: 300, lanes: 6, arrows: 30, held: 4, waves: 6 }
/** The number of lanes whose labels fit a phone. */
const MAX_ROOMY_LANES = 4

/** Returns the words of a `# Draw:` comment at `line` that name nothing in the run. */
export function unknownInDraw(
  trace: Trace,
  { lanes, refused, phases }: DrawOptions,
  line: number,
): UnknownItem[] {
  const names = [...Object.keys(trace.worlds.at(-1)!.clients), ...trace.model.cluster.names]
  const unknown = (words: readonly string[], known: readonly string[], isMessage: boolean): UnknownItem[] =>
    words
      .filter((word) => !known.includes(word))
      .map((word) => ({ word, line, known, isMessage, isDrawn: true }))
  const types = [...refused, ...phases.flatMap(({ types }) => types)]
  return [
    ...unknown(lanes, names, false),
    ...(types.length > 0 ? unknown(types, messageTypes(trace), true) : []),
  ]
}

/** Every setting of a figure's controls has the form of the figure `asWritten`. */
export function figureDiagram(trace: Trace, plan: SpaceTimePlan, asWritten?: FigureRun): SpaceTime | null {
  const { from, to, options, selection } = plan
  if (options?.form === 'cards' || to - from > MAX.steps || (asWritten && !asWritten.spaceTime)) return null
  if (!options?.form && trace.model.cluster.names.length > MAX.lanes) return null
  const diagram = recordSpaceTime(trace, plan)
  const { lanes, arrows } = diagram
  if (options?.form) return withoutIdleLanes(diagram, options)
  if (asWritten) return { ...diagram, direction: asWritten.spaceTime!.direction }
  const isAboutTopology = !selection && trace.worlds.slice(from, to + 1).some(hasFaultyLink)
  const hasMessages = arrows.some(({ ended }) => ended !== null)
  const fits = lanes.length > 1 && lanes.length <= MAX.lanes && arrows.length <= MAX.arrows
  if (!hasMessages || !fits || isAboutTopology) return null
  if (heldArrows(diagram).size <= MAX.held) return diagram
  // Many messages that cross each other can be followed only as uniform waves.
  const { count, needsLabel } = wavesOf(diagram)
  return count <= MAX.waves && !arrows.some(needsLabel) ? { ...diagram, direction: 'across' } : null
}

/** Leaves out the idle lanes that the author hasn't named, if the diagram is crowded or the author asks for it. */
function withoutIdleLanes(diagram: SpaceTime, { lanes: named, omitted }: DrawOptions): SpaceTime {
  const { lanes, arrows, notes, periods } = diagram
  const isRoomy = lanes.length <= MAX_ROOMY_LANES && !omitted?.includes('idle lanes')
  // A partition is drawn between two neighboring lanes, so it needs both.
  if (isRoomy || periods.some(({ kind }) => kind === 'cut')) return diagram
  const used = [
    ...arrows.flatMap(({ from, to }) => [from, to]),
    ...[...notes, ...periods].map(({ lane }) => lane),
  ]
  const kept = lanes.filter((lane) => used.includes(lane) || named.includes(lane))
  return kept.length > 1 ? { ...diagram, lanes: kept } : diagram
}
