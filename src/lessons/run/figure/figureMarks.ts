/** Keeps the violations that a figure's pictures mark to the properties that its cell is about. */
import type { FigureRun } from '../../../core/base/views/figure.ts'
import type { SpansPicture, StatePicture } from '../../../core/base/views/statePicture.ts'
import type { View } from '../../../core/base/views/view.ts'
import type { RecordedRun } from '../../../core/draw/pictures/recordedRun.ts'
import { spansPicture } from '../../../core/draw/pictures/spansPicture.ts'
import type { Run } from '../../../core/scenario/session.ts'
import type { Outputs } from './figureOutputs.ts'
import type { PlayedCommand } from './playCell.ts'

/** Limits a run to the properties that the commands judge. If they judge none, a picture may mark any. */
export function aboutCommands(run: Run, commands: readonly PlayedCommand[]): RecordedRun {
  const judged = commands.flatMap(({ result }) => result.verdicts.map(({ property }) => property))
  const names = run.model.properties.map(({ name }) => name).filter((name) => judged.includes(name))
  return { ...run, about: names.length > 0 ? names : undefined }
}

/** Draws the spans for playing, over the same stretch of the run as the cell has, if it has drawn any. */
export function spansOf(run: RecordedRun, drawn: Outputs['drawn']): SpansPicture {
  if (drawn?.view.kind !== 'picture' || drawn.view.picture.shape !== 'spans')
    return spansPicture(run, 0, true)
  const { picture } = drawn.view
  // A search draws its counterexample, which continues after the command's own steps.
  const end = drawn.command.result.verdicts.length > 0 ? undefined : drawn.command.steps
  return spansPicture({ ...run, moments: run.moments.slice(0, end) }, picture.timesMs[0], true)
}

export function withoutOtherMarks(run: RecordedRun, view: View): View {
  if (view.kind !== 'picture' || !marksAnother(run, view.picture)) return view
  const unmarked = view.picture.shape === 'spans' ? { violation: null } : { violates: null }
  return { ...view, picture: { ...view.picture, ...unmarked } }
}

/** Removes from the pictures' marks the names of the properties that the figure's verdict states. */
export function withoutIdentifiers(run: FigureRun): FigureRun {
  const stated = [...run.checks, ...run.verdicts.flatMap(({ properties }) => properties)]
  const shown = (name: string): string => (stated.some((one) => one.name === name) ? '' : name)
  const { spans, scenes } = run
  return {
    ...run,
    spans: spans?.violation
      ? { ...spans, violation: { ...spans.violation, property: shown(spans.violation.property) } }
      : spans,
    scenes: scenes.map((scene) =>
      scene.votes?.violates
        ? { ...scene, votes: { ...scene.votes, violates: shown(scene.votes.violates) } }
        : scene,
    ),
  }
}

/** Returns the properties that a figure's pictures name as violated. */
export function markedProperties({ spans, scenes, views }: FigureRun): string[] {
  const others = views.map((view) => (view.kind === 'picture' ? view.picture : null))
  return [spans, scenes.at(-1)?.votes, ...others].flatMap((picture) => (picture && markOf(picture)) || [])
}

function marksAnother({ about }: RecordedRun, picture: StatePicture): boolean {
  const marked = markOf(picture)
  return marked !== null && about?.includes(marked) === false
}

function markOf(picture: StatePicture): string | null {
  if (picture.shape === 'spans') return picture.violation?.property ?? null
  return 'violates' in picture ? picture.violates : null
}
