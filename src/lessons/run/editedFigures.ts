/** Separates the commands of a lesson's figure, which a learner edits, from what its author says about the run. */

import { controlLine } from '../format/figure/controls.ts'
import { withoutFigureComments } from '../format/figure/figureComments.ts'
import { figureSpecOf } from '../format/figure/figureSpec.ts'
import {
  cellsOf,
  chainTo,
  isRecorded,
  isRun,
  type Lesson,
  type Part,
  type RunCell,
} from '../format/lesson.ts'
import { rebuildCell } from '../format/readCell.ts'
import { applyEdits } from './applyEdits.ts'
import type { SavedResults } from './savedResults.ts'

const SETUP = /^(?:#|\/\/) Setup: /
const LAYOUT = /^ *# (?:Show|Draw): /
const CONTROLS = /^ *# Controls: /m

/** Removes the directives that `text` shares with the `authored` source. Those that the learner typed stay. */
export function withoutDirectives(text: string, authored = text): string {
  const directives = authored
    .split('\n')
    .filter((line) => SETUP.test(line) || withoutFigureComments(line) !== line)
  return text
    .split('\n')
    .filter((line) => !directives.includes(line))
    .join('\n')
    .trim()
}

/** Returns the directives that choose the picture, which still apply to another run of the same cluster. */
export function layoutDirectives(source: string): string[] {
  return source.split('\n').filter((line) => LAYOUT.test(line))
}

/** Applies a learner's edits. Each edited cell loses its caption and narration, as do the cells that continue it. */
export function editFigures(authored: Lesson, work: Pick<SavedResults, 'changed' | 'scratch'>): Lesson {
  // An edit may still contain the narration that the lesson had at the time.
  const changed = work.changed.map((one) => ({ ...one, text: withoutDirectives(one.text, one.source) }))
  const edited = applyEdits(authored, { ...work, changed })
  if (edited === authored) return edited
  const originals = cellsOf(authored).filter(isRun)
  const parts = edited.parts.map((part): Part => {
    if (part.kind !== 'cell' || !isRun(part.cell)) return part
    const { cell } = part
    const original = originals.find(({ id }) => id === cell.id)
    if (original === undefined || isRecorded(cell) || !followsEdit(edited, cell)) return part
    const isSameCluster = clusterOf(edited, cell) === clusterOf(authored, original)
    const layout = isSameCluster ? layoutDirectives(original.source) : []
    const commands = withoutDirectives(cell.source, original.source)
    const keepsControls = isSameCluster && !CONTROLS.test(commands)
    const controls = keepsControls ? figureSpecOf(original).controls.map(controlLine) : []
    const source = [...controls, ...layout, commands].join('\n')
    const { own, expected } = cell
    // The labels of the controls and the layout keep their translations.
    const { figureSays } = original
    return {
      ...part,
      cell: { ...rebuildCell(cell, source), own, expected, ...(figureSays && { figureSays }) },
    }
  })
  return { ...edited, parts }
}

/** Returns whether the learner wrote any of the commands that lead to the cell's result. */
export function isOwnRun(lesson: Lesson, cell: RunCell): boolean {
  return lesson.isNotebook === true || followsEdit(lesson, cell)
}

/** Returns whether the learner has edited or added the cell, or one that it continues. */
export function followsEdit(lesson: Lesson, cell: RunCell): boolean {
  return chainTo(lesson, cell).some(({ own }) => own !== null)
}

/** Returns the protocol and the nodes that a cell runs, without their settings. */
function clusterOf(lesson: Lesson, cell: RunCell): string {
  const lines = chainTo(lesson, cell).flatMap(({ source }) => source.match(/^ *cluster .*/gm) ?? [])
  const words = lines.at(-1)?.trim().split(/\s+/) ?? []
  return words.filter((word) => !word.includes('=')).join(' ')
}

/** Returns the lesson with figures that describe their own steps, for running it on another version of a protocol. */
export function withoutNarration(lesson: Lesson): Lesson {
  const parts = lesson.parts.map(
    (part): Part =>
      part.kind === 'cell' && part.cell.kind === 'scenario'
        ? { ...part, cell: { ...part.cell, source: withoutDirectives(part.cell.source) } }
        : part,
  )
  return { ...lesson, parts }
}
