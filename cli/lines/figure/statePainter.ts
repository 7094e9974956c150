/** Chooses how a figure draws the state of its nodes: as a table, as logs, or as one of the special pictures. */

import { t } from '../../../src/core/base/text/language.ts'
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import type { Scene } from '../../../src/core/base/views/scene.ts'
import type { StatePicture, VotesPicture } from '../../../src/core/base/views/statePicture.ts'
import type { Line } from '../../../src/core/base/views/view.ts'
import { toned } from '../../../src/core/base/views/view.ts'
import { stepScenes } from '../../../src/core/draw/figure/figureSteps.ts'
import { looseMarks } from '../../../src/core/draw/figure/looseMarks.ts'
import { paintGrid } from '../../../src/core/draw/idea/paintGrid.ts'
import { beside, cell, groupToFit } from '../../../src/core/draw/pictures/cells.ts'
import { markSpan } from '../../../src/core/draw/pictures/nodeMarks.ts'
import { paintPicture } from '../../../src/core/draw/pictures/paintPicture.ts'
import { paintSpans } from '../../../src/core/draw/pictures/paintSpans.ts'
import { paintRemarks, paintVotes } from '../../../src/core/draw/pictures/paintVotes.ts'
import { evenAxis } from '../../../src/core/draw/pictures/timeAxis.ts'
import { latestRounds } from '../../../src/core/draw/pictures/voteMarks.ts'
import { trimLine } from '../../../src/core/draw/shown/fitColumns.ts'
import { paintVariables } from '../../../src/core/draw/shown/paintVariables.ts'
import { hasVariables } from '../../../src/core/draw/shown/variableRows.ts'
import { cutLine, lineWidth } from '../../../src/core/draw/wrap.ts'
import { timelineLanes } from './figureTimeline.ts'
import { laneStates, levelLines, logTable, stateTable } from './sceneLines.ts'
import { padRows, tallestStep } from './tallestStep.ts'

/** Renders a part of a figure at the step with this index. */
export type StepPainter = (index: number) => Line[]

const MAX_BAR = 40

type ScenePainter = (scene: Scene, index: number) => Line[]

/** Returns whether the figure's `# Show:` selects anything for a table of variables. */
export function showsVariables({ scenes }: FigureRun): boolean {
  return scenes.slice(0, 1).some(hasVariables)
}

/** Chooses one layout for all steps of a run. */
export function statePainter(run: FigureRun, width: number): StepPainter {
  // A space-time diagram has the values on its lanes.
  if (run.spaceTime) return () => []
  const scenes = stepScenes(run)
  const paint = scenePainter(run, scenes, width)
  return (index) => paint(scenes[index]!, index)
}

/** Renders the marks that have no row in the picture. A violation that is no node's event is a bar. */
export function looseMarkLines(run: FigureRun, index: number, width: number): Line[] {
  // On the stage, only a terminal has a table of variables.
  const picture = run.picture === 'stage' && showsVariables(run) ? 'variables' : run.picture
  const bar = toned('bad', '━'.repeat(Math.max(0, Math.min(MAX_BAR, width - 15) >> 1)))
  const marks = looseMarks({ ...run, picture }, run.scenes[run.steps[index]!.scene]!).map(
    ({ name, mark }): Line =>
      name === '' ? [...bar, markSpan(mark), ...bar] : [...cell('strong', `${name} `), markSpan(mark)],
  )
  return groupToFit(marks, lineWidth, 3, width).flatMap((row) =>
    beside(
      row.map((mark) => [mark]),
      3,
    ),
  )
}

/** Combines the figure's picture with its table of variables, if it has both. */
function scenePainter(run: FigureRun, scenes: readonly Scene[], width: number): ScenePainter {
  const { picture, timeline } = run
  const hasTable = picture === 'variables' || (picture !== 'logs' && showsVariables(run))
  if (!hasTable) return picturePainter(run, scenes, width)

  const tables = paintVariables(scenes, width)
  const table: ScenePainter = (_, index) => tables[index] ?? []
  if (picture === 'variables' || (picture === 'stage' && timeline === null)) return table
  // On the stage, the table replaces the nodes' state, and the blank line separates it from the timeline.
  const above: ScenePainter = picture === 'stage' ? () => [] : picturePainter(run, scenes, width)
  const height = tallestStep(run, `above ${width}`, (index) => above(scenes[index]!, index))
  return (scene, index) => [...padRows(above(scene, index), height), [], ...table(scene, index)]
}

function picturePainter(run: FigureRun, scenes: readonly Scene[], width: number): ScenePainter {
  const { picture, spans } = run
  if (picture === 'lanes' && spans !== null)
    return ({ timeMs }, index) => {
      const nowMs = index === scenes.length - 1 ? null : timeMs
      return paintSpans(spans, width, {
        nowMs,
        step: run.steps[index]!.at,
        layOut: evenAxis,
        legendTitle: t('Legend:'),
      })
    }
  if (picture === 'quorums') return votesPainter(scenes, width)
  if (picture === 'idea')
    return ({ ideaPicture }) => (ideaPicture ? ideaLines(ideaPicture, scenes, width) : [])
  if (picture === 'levels') return ({ levels }) => (levels ? levelLines(levels, width) : [])
  if (picture === 'logs') return (scene) => logTable(scene, true, width)
  return stagePainter(run, scenes, width)
}

/** Every step has all the voters of the run, so that its columns stay where they are. */
function votesPainter(scenes: readonly Scene[], width: number): ScenePainter {
  const voters = [...new Set(scenes.toReversed().flatMap(({ votes }) => votes?.voters ?? []))]
  const widened = (votes: VotesPicture): VotesPicture => ({
    ...votes,
    voters,
    rounds: votes.rounds.map((round) => ({
      ...round,
      cells: voters.map((voter) => round.cells[votes.voters.indexOf(voter)] ?? null),
    })),
  })
  const last = scenes.at(-1)?.votes
  const shown = (votes: VotesPicture): VotesPicture =>
    widened(last?.omitted && last.overlap === null ? latestRounds(votes) : votes)
  const steps = scenes.flatMap(({ votes }) => (votes ? shown(votes) : []))
  return ({ votes }) =>
    votes ? [...paintVotes(shown(votes), width, { steps }), ...paintRemarks(votes, width)] : []
}

export function ideaLines(picture: StatePicture, scenes: readonly Scene[], width: number): Line[] {
  if (picture.shape !== 'grid') return paintPicture(picture, width)
  const steps = scenes.flatMap(({ ideaPicture: idea }) => (idea?.shape === 'grid' ? idea : []))
  return paintGrid(picture, width, steps).map((line) => cutLine(trimLine(line), width))
}

/** Draws each node's state below its lane of the timeline if that fits at every step, and otherwise a table. */
function stagePainter(run: FigureRun, scenes: readonly Scene[], width: number): ScenePainter {
  const { timeline } = run
  const hasLogs = scenes.some(({ nodes }) => nodes.some(({ log }) => log?.length))
  const table = (scene: Scene): Line[] => (hasLogs ? logTable(scene, false, width) : stateTable(scene, width))
  if (timeline === null || timeline.rows.length === 0) return table
  if (!hasLogs) {
    const lanes = timelineLanes(run, width)
    const belowLanes = scenes.map((scene) => laneStates(scene, lanes, width))
    if (!belowLanes.includes(null)) return (_, index) => belowLanes[index] ?? []
  }
  return (scene) => [[], ...table(scene)]
}
