/** Finds the first frame of the figure that a prediction hides, which is shown beside the question. */
import type { FigureRun } from '../../../core/base/views/figure.ts'
import type { Cell, Lesson, ScenarioCell } from '../../format/lesson.ts'
import { isBlank, outlineOf } from '../../format/structure/outline.ts'
import { withShownNames } from './shownNames.ts'

/** Returns the scenario that follows a prediction in its section, unless the author has opted out. */
export function previewedCell({ parts }: Lesson, cell: Cell): ScenarioCell | null {
  if (cell.kind !== 'predict' || cell.preview === false) return null
  const outline = outlineOf(parts)
  const rest = outline.slice(outline.findIndex((one) => one.kind === 'cell' && one.cell.id === cell.id) + 1)
  // A heading before any prose opens the section with the answer. An algorithm card in between is skipped.
  const prose = rest.findIndex((one) => one.role === 'text' && !isBlank(one))
  const next = rest.find((one, i) => {
    if (one.role === 'heading') return prose >= 0 && i > prose
    return one.role === 'cell' ? one.cell.kind !== 'algorithm' : one.role !== 'text'
  })
  return next?.kind === 'cell' && next.cell.kind === 'scenario' ? next.cell : null
}

/** Returns a run that has only the opening scene, or null if that scene is already the result. */
export function firstFrame(cell: ScenarioCell, run: FigureRun | undefined): FigureRun | null {
  if (run === undefined) return null
  const { picture, scenes, steps } = withShownNames(cell, run)
  const [opening] = steps
  if (opening === undefined || opening.at === steps.at(-1)?.at) return null
  // These pictures aren't of the nodes, so the nodes' tiles would show something else.
  if (picture === 'idea' || picture === 'levels') return null
  return {
    // The other pictures are of the run's history, which is still empty.
    picture: picture === 'logs' || picture === 'variables' ? picture : 'stage',
    scenes: [scenes[opening.scene]!],
    steps: [{ scene: 0, at: opening.at, written: null, facts: [] }],
    rest: 0,
    fork: null,
    verdicts: [],
    checks: [],
    example: null,
    spans: null,
    timeline: null,
    views: [],
    token: null,
    problem: null,
  }
}
