/** Presents what a figure's `# Show:` selects in the media that can't play it: speech, Markdown and notebooks. */

import { sayScene } from '../../../core/base/text/language.ts'
import type { FigureRun } from '../../../core/base/views/figure.ts'
import type { Scene } from '../../../core/base/views/scene.ts'
import type { View } from '../../../core/base/views/view.ts'
import { stepScenes } from '../../../core/draw/figure/figureSteps.ts'
import { paintChanges } from '../../../core/draw/shown/paintVariables.ts'
import { hasVariables, valueHistories } from '../../../core/draw/shown/variableRows.ts'
import type { RunCell } from '../../format/lesson.ts'
import { withShownNames } from './shownNames.ts'

const WIDTH = 76

/** Gives a listener the values in the picture, by variable, so that they don't retell the steps. */
export function shownValues(cell: RunCell, run: FigureRun): string[] {
  return hasVariables(run.scenes[0]!) ? valueHistories(scenesOf(cell, run)) : []
}

/** Replaces the pictures of the cluster and of its messages among a cell's `output`. */
export function shownOutput(cell: RunCell, run: FigureRun, output: readonly View[]): View[] {
  const lines = hasVariables(run.scenes[0]!) ? paintChanges(scenesOf(cell, run), WIDTH) : []
  const table: View = {
    kind: 'lines',
    lines: lines.map((line) => line.map((span) => ({ ...span, marking: 'data' }))),
  }
  const isReplaced = (view: View): boolean =>
    view.kind === 'timeline' ||
    view.kind === 'board' ||
    (view.kind === 'picture' && view.picture.shape === 'logs')
  return [
    ...(run.timeline === null || run.picture === 'variables' ? [] : [run.timeline]),
    ...(lines.length === 0 ? [] : [table]),
    ...output
      .filter((view) => !isReplaced(view))
      .map((view) => (view.kind === 'verdict' ? { ...view, picture: null } : view)),
  ]
}

function scenesOf(cell: RunCell, run: FigureRun): Scene[] {
  return stepScenes(withShownNames(cell, run)).map(sayScene)
}
