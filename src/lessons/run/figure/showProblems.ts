/** Words the mistakes in a cell's `# Show:` and `# Draw:` comments, for its figure and for `audit`. */
import type { FigureRun, UnknownItem } from '../../../core/base/views/figure.ts'
import { toned, type View } from '../../../core/base/views/view.ts'
import { isOnDisk } from '../../../core/draw/shown/selection.ts'
import { figureSpecOf } from '../../format/figure/figureSpec.ts'
import type { ControlProblem } from '../../format/figure/parseControls.ts'
import { parseDraw } from '../../format/figure/parseDraw.ts'
import { parseShow } from '../../format/figure/parseShow.ts'
import type { RunCell } from '../../format/lesson.ts'

/** An item is valid if any of the `runs` has it. */
export function showProblems(
  cell: RunCell,
  runs: readonly Pick<FigureRun, 'unknownItems'>[],
): ControlProblem[] {
  const [first = [], ...others] = runs.map(({ unknownItems = [] }) => unknownItems)
  const unknown = first.filter(({ word }) => others.every((items) => items.some((one) => one.word === word)))
  return [...parseShow(cell).problems, ...parseDraw(cell).problems, ...unknown.map(problemOf)]
}

/** Only `audit` reports a missing `disk.` key in a cell with controls, because another setting may write it. */
export function showProblemViews(cell: RunCell, unknown: readonly UnknownItem[]): View[] {
  const isVaried = figureSpecOf(cell).controls.length > 0
  const unknownItems = unknown.filter(({ word }) => !(isVaried && isOnDisk(word)))
  return showProblems(cell, [{ unknownItems }]).map(({ line, message, remedy }) => ({
    kind: 'lines',
    lines: [toned('warn', `line ${line}: ${message}; ${remedy}`)],
  }))
}

function problemOf({ word, line, known, isMessage, isDrawn }: UnknownItem): ControlProblem {
  // The fields of variables would bury the list, unless the word asks for one.
  const listed = known.filter((name) => {
    const parent = name.slice(0, Math.max(0, name.lastIndexOf('.')))
    return !known.includes(parent) || word.startsWith(`${parent}.`)
  })
  const choices = isMessage || isDrawn ? listed : [...listed, 'send TYPE', 'got TYPE']
  return {
    line,
    message: `"# ${isDrawn ? 'Draw' : 'Show'}:" names an unknown ${isMessage ? 'message type' : isDrawn ? 'lane' : 'item'}, "${word}"`,
    remedy: `use one of: ${choices.join(', ')}`,
  }
}
