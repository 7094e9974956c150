/** Fits the picture of a figure into a height: its timeline, the state of its nodes, and the network. */

import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import type { Scene, SceneMessage } from '../../../src/core/base/views/scene.ts'
import type { Arrow } from '../../../src/core/base/views/spaceTime.ts'
import { type Line, lineText, plain } from '../../../src/core/base/views/view.ts'
import { stepScenes } from '../../../src/core/draw/figure/figureSteps.ts'
import { paintPicture } from '../../../src/core/draw/pictures/paintPicture.ts'
import { paintChanges } from '../../../src/core/draw/shown/paintVariables.ts'
import { paintWaves } from '../../../src/core/draw/spaceTime/paintWaves.ts'
import { peakInFlight } from '../../../src/core/draw/spaceTime/text/timelineRows.ts'
import { bareDiagram } from '../../../src/core/draw/spaceTime/timelineDiagram.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { isNarrated } from '../../../src/lessons/run/figure/figureWords.ts'
import { arrowsAhead, heightsAt, timelineHeight, timelineLines } from './figureTimeline.ts'
import { logLegend, networkLines, roundLines } from './sceneLines.ts'
import { ideaLines, looseMarkLines, type StepPainter, showsVariables, statePainter } from './statePainter.ts'
import { padRows, tallestStep } from './tallestStep.ts'
import { translated } from './wordedRun.ts'

/** A number of rows in a player, `whole` in plain text, or null on a lesson's page. */
type PictureHeight = number | 'whole' | null

/** The height of a picture on a page that scrolls, unless the nodes' state needs more. */
const PAGE_HEIGHT = 30
/** Plain text can't step back, so it cuts only a very long run. */
const PRINTED_HEIGHT = 80
/** The fewest rows of a timeline that are worth showing. */
const MIN_TIMELINE = { onStage: 4, withOtherParts: 6 }
/** The messages in flight take one row, and a partition another. */
const MAX_NETWORK_ROWS = 2
/** The most messages in flight that a reader can follow through a few rows of a timeline. */
const MAX_IN_FLIGHT = 6
const MAX_ROUND_ROWS = 4

/** Renders the picture at the step `index`. With a number as its height, it has the same length at every step. */
export function pictureLines(
  recorded: FigureRun,
  index: number,
  width: number,
  height: PictureHeight,
): Line[] {
  const run = translated(recorded)
  if (run.steps.length === 0) return []
  const marksAt: StepPainter = (step) => looseMarkLines(run, step, width)
  if (typeof height !== 'number') return [...unmarkedPicture(run, index, width, height), ...marksAt(index)]
  const markRows = tallestStep(run, `marks ${width}`, marksAt)
  return [...unmarkedPicture(run, index, width, height - markRows), ...padRows(marksAt(index), markRows)]
}

/** Returns the lines of a `logs` or `idea` picture that are its legend. */
export function legendLines(run: FigureRun, index: number, width: number): Line[] {
  const scene = sceneOfStep(translated(run), index)
  if (run.picture === 'logs') return logLegend(scene, width)
  const { ideaPicture: idea } = scene
  return idea && 'legend' in idea && idea.legend ? wrapSpans(plain(idea.legend.text), width) : []
}

function unmarkedPicture(run: FigureRun, index: number, width: number, height: PictureHeight): Line[] {
  const waves = waveLines(run, index, width, height)
  if (waves !== null) return waves
  if (height !== 'whole' && isCrowded(run)) return roundPicture(withoutTimeline(run), index, width, height)
  if (typeof height === 'number' && run.spaceTime) return playedDiagram(run, index, width, height)
  if (typeof height === 'number') return playedPicture(run, index, width, height)
  if (height === null) return stillPicture(run, index, width, 'still')
  return isTable(run) ? changeLines(run, width) : stillPicture(run, index, width, 'printed')
}

/** Returns null unless the figure is a diagram in which time runs across, and that fits. */
function waveLines(run: FigureRun, index: number, width: number, height: PictureHeight): Line[] | null {
  const { spaceTime, steps } = run
  if (spaceTime?.direction !== 'across') return null
  const timeOf = (step: number): number => steps[Math.max(0, step)]!.at
  if (typeof height === 'number')
    return paintWaves(spaceTime, { at: timeOf(index), since: timeOf(index - 1) }, width, height)
  return paintWaves(spaceTime, { at: timeOf(index), since: -1 }, width, PAGE_HEIGHT)
}

const crowdedRuns = new WeakMap<FigureRun, boolean>()

/**
 * Returns whether a figure that the website draws as tiles has too many messages in flight for a timeline. A run
 * without narration keeps its timeline, because nothing else on its page says what happened.
 */
function isCrowded(run: FigureRun): boolean {
  if (run.picture !== 'stage' || run.spaceTime || run.timeline === null || !isNarrated(run)) return false
  const { timeline } = run
  return crowdedRuns.getOrInsertComputed(run, () => peakInFlight(bareDiagram(timeline)) > MAX_IN_FLIGHT)
}

/** Shows what the website's tiles do: the state of each node, and the messages in flight. */
function roundPicture(run: FigureRun, index: number, width: number, height: number | null): Line[] {
  const stateAt = statePainter(run, width)
  const roundsAt = (step: number, rows = MAX_ROUND_ROWS): Line[] =>
    roundLines(sceneOfStep(run, step), width, rows)
  if (height === null) return [...stateAt(index), ...roundsAt(index)]
  const stateHeight = tallestStep(run, `state ${width}`, stateAt)
  const wanted = tallestStep(run, `rounds ${width}`, (step) => roundsAt(step))
  const rows = Math.min(wanted, Math.max(networkHeight(run), height - stateHeight))
  return padRows([...stateAt(index), ...roundsAt(index, rows)], stateHeight + rows)
}

/** Returns whether the nodes' state is drawn only as a table of variables. */
function isTable(run: FigureRun): boolean {
  return run.picture === 'variables' || (run.picture === 'stage' && !run.spaceTime && showsVariables(run))
}

/** Plain text can't step through a table of variables, so it lists the changes, below the whole timeline. */
function changeLines(run: FigureRun, width: number): Line[] {
  const changes = paintChanges(stepScenes(run), width)
  if (run.picture === 'variables' || run.timeline === null) return changes
  return [...timelineLines(run, run.steps.length - 1, width, PRINTED_HEIGHT, 'printed'), [], ...changes]
}

function stillPicture(run: FigureRun, index: number, width: number, use: 'still' | 'printed'): Line[] {
  const state = [...statePainter(run, width)(index), ...networkAt(run, index, width)]
  if (run.picture !== 'stage' || timelineHeight(run, width) === 0) return state
  const limit = use === 'still' ? PAGE_HEIGHT : PRINTED_HEIGHT
  const room = Math.max(MIN_TIMELINE.onStage, limit - state.length)
  return [...timelineLines(run, index, width, room, use), ...state]
}

/** The network gets only rows that the diagram doesn't need or, if it is cut anyway, the step's own events. */
function playedDiagram(run: FigureRun, index: number, width: number, height: number): Line[] {
  const whole = tallestStep(run, `diagram ${width}`, (step) =>
    padRows([], heightsAt(run, step, width).soFar + networkAt(run, step, width).length),
  )
  const rows = Math.min(whole, Math.max(height, MIN_TIMELINE.onStage))
  const { own, soFar } = heightsAt(run, index, width)
  const spare = rows - Math.max(soFar <= rows ? soFar : own, 2)
  const network = networkAt(run, index, width).slice(0, Math.max(0, spare))
  return [...timelineLines(run, index, width, rows - network.length, 'played'), ...network]
}

/** Returns the height that the picture needs up to a step, if no row of a diagram is to be left out. */
export function leastHeight(run: FigureRun, index: number, width: number): number {
  const rows = diagramHeight(translated(run), index, width)
  if (rows === null) return pictureLines(run, index, width, run.spaceTime ? PAGE_HEIGHT : 0).length
  return (
    rows +
    tallestStep(translated(run), `marks ${width}`, (step) => looseMarkLines(translated(run), step, width))
  )
}

/** Returns how many rows of a diagram a picture of this height leaves out. Any other picture is never cut. */
export function countHiddenRows(run: FigureRun, index: number, width: number, height: number): number {
  if (diagramHeight(translated(run), index, width) === null) return 0
  return Math.max(0, leastHeight(run, index, width) - height)
}

/** Returns null unless the picture is a diagram in which time runs down. */
function diagramHeight(run: FigureRun, index: number, width: number): number | null {
  if (!run.spaceTime || waveLines(run, index, width, null) !== null) return null
  return heightsAt(run, index, width).soFar
}

function playedPicture(run: FigureRun, index: number, width: number, height: number): Line[] {
  const stateAt = statePainter(run, width)
  const stateHeight = tallestStep(run, `state ${width}`, stateAt)
  const spare = height - stateHeight
  if (spare < 0 && !showsVariables(run)) {
    const compact = compactPicture(run, stateAt, index, width, height)
    if (compact !== null) return compact
  }
  const stateWithNetwork = (networkRows: number): Line[] => {
    const network = networkAt(run, index, width).slice(0, networkRows)
    return padRows([...stateAt(index), ...network], stateHeight + networkRows)
  }
  const timelineIn = (rows: number): Line[] => timelineLines(run, index, width, rows, 'played')
  const wholeTimeline = timelineHeight(run, width)

  if (run.picture !== 'stage' || wholeTimeline === 0) {
    const networkRows = networkHeight(run)
    const state = stateWithNetwork(networkRows)
    const room = Math.min(wholeTimeline, spare - networkRows - 1)
    // The end of a long timeline would only distract from the author's sentences.
    const isNoise = room < wholeTimeline && isNarrated(run)
    if (isNoise || room < MIN_TIMELINE.withOtherParts || run.picture === 'variables') return state
    return [...state, [], ...timelineIn(room)]
  }

  // On a small stage, the author's variables come first, then the timeline, and then the network.
  const usefulTimeline = Math.min(wholeTimeline, MIN_TIMELINE.withOtherParts)
  if (isTable(run) && spare < usefulTimeline) return playedPicture(withoutTimeline(run), index, width, height)
  const networkRows = spare < usefulTimeline + MAX_NETWORK_ROWS ? 0 : networkHeight(run)
  const room = Math.min(wholeTimeline, Math.max(spare - networkRows, MIN_TIMELINE.onStage))
  return [...timelineIn(room), ...stateWithNetwork(networkRows)]
}

/** Shortens a picture that is taller than `height`. Returns null if its kind has no shorter form. */
function compactPicture(
  run: FigureRun,
  stateAt: StepPainter,
  index: number,
  width: number,
  height: number,
): Line[] | null {
  const steady = (key: string, linesAt: StepPainter): Line[] =>
    padRows(linesAt(index), tallestStep(run, `${key} ${width}`, linesAt))
  if (run.picture === 'idea')
    return steady('bare', (step) => bareIdea(sceneOfStep(run, step), run.scenes, width))
  if (run.picture === 'lanes') {
    const tight = steady('tight', (step) => withoutGaps(stateAt(step)))
    if (tight.length <= height) return tight
  }
  if (run.picture === 'lanes' || run.picture === 'quorums')
    return steady('grid', (step) => withoutGaps(withoutLegend(stateAt(step))))
  return null
}

/** Drops the rows that only separate lanes. */
function withoutGaps(lines: readonly Line[]): Line[] {
  return lines.filter((line) => /[^ │]/.test(lineText(line)))
}

/** A legend follows the picture's first empty line. */
function withoutLegend(lines: readonly Line[]): readonly Line[] {
  const end = lines.findIndex((line) => lineText(line) === '')
  return end < 0 ? lines : lines.slice(0, end)
}

/** Leaves out what the narration can do without: a ring's heading, a grid's legend, and the line below the curves. */
function bareIdea({ ideaPicture: picture }: Scene, scenes: readonly Scene[], width: number): Line[] {
  if (picture === undefined) return []
  if (picture.shape === 'grid') return ideaLines({ ...picture, legend: undefined }, scenes, width)
  const none = { text: '' }
  const bare = picture.shape === 'placement' ? { ...picture, heading: none } : picture
  return paintPicture(bare, width).filter((line) => !/^[ └─]*$/.test(lineText(line)))
}

function sceneOfStep({ scenes, steps }: FigureRun, index: number): Scene {
  return scenes[steps[index]!.scene]!
}

function networkHeight({ picture, scenes }: FigureRun): number {
  if (picture !== 'stage' && picture !== 'logs') return 0
  return scenes.some(({ cuts, slow }) => cuts.length > 0 || slow) ? MAX_NETWORK_ROWS : 1
}

function networkAt(run: FigureRun, index: number, width: number): Line[] {
  if (networkHeight(run) === 0) return []
  const scene = sceneOfStep(run, index)
  // A scene keeps the last message that each link has lost, which a diagram has already drawn.
  const { at } = run.steps[index]!
  const open = run.spaceTime?.arrows.filter(({ sent, ended }) => sent <= at && (ended === null || ended > at))
  const drawn = run.picture === 'stage' ? arrowsAhead(run, index, width) : []
  const undrawn = open?.filter((arrow) => !drawn.includes(arrow))
  const messages = scene.messages.filter((one) => (undrawn ? isAmong(one, undrawn) : !isAmong(one, drawn)))
  return networkLines({ ...scene, messages }, run.picture, width)
}

function isAmong({ from, to }: SceneMessage, arrows: readonly Arrow[]): boolean {
  return arrows.some((arrow) => arrow.from === from && arrow.to === to)
}

const runsWithoutTimeline = new WeakMap<FigureRun, FigureRun>()

/** Returns the same object each time, so that its measurements are cached. */
function withoutTimeline(run: FigureRun): FigureRun {
  return runsWithoutTimeline.getOrInsertComputed(run, () => ({ ...run, timeline: null }))
}
