/** Selects what the scripts of a lesson's page need. Anyone can read it, so it has only what the page shows. */
import { folderOf } from '../../core/protocols/index.ts'
import { currentCourse } from '../../lessons/format/course/currentCourse.ts'
import {
  type Cell,
  cellsOf,
  chainTo,
  isProblemCell,
  isRun,
  type Lesson,
  type Part,
  type RunCell,
} from '../../lessons/format/lesson.ts'
import { mainLineOf } from '../../lessons/format/structure/mainLine.ts'
import { clustersIn, protocolsOf } from '../../lessons/run/cellChanges.ts'
import { hintsOf } from '../../lessons/run/challengeHints.ts'
import { challengePuzzle } from '../../lessons/run/puzzle/challengePuzzle.ts'
import type { Puzzle } from '../../lessons/run/puzzle/puzzle.ts'
import type { HtmlWriter } from '../html/htmlWriter.ts'
import type { ExportInput } from './exportInput.ts'

/** The value of the bundle `lessons/ID`, except that the parts of `lesson` are only in `lessons/ID.cells`. */
export interface LiveLesson {
  readonly course: string | null
  /** The cells that run, the cards and the challenges, without any prose, recorded output or solution. */
  readonly lesson: Lesson
  /** The cells that can run on the website. */
  readonly runs: readonly LiveRun[]
  /** The ids of the predictions, in the order of the page. Empty on a worksheet, which has no answers. */
  readonly predictions: readonly string[]
  /** In the order of the page. Null for a challenge whose protocol isn't published. */
  readonly challenges: readonly (LiveChallenge | null)[]
  /** The cells that finish the lesson. */
  readonly required: readonly string[]
}

export interface LiveRun {
  readonly id: string
  /** The built-in protocol that the cell runs, which a reader can edit, or null. */
  readonly protocol: string | null
}

export interface LiveChallenge {
  readonly id: string
  /** Sanitized HTML. */
  readonly hints: readonly string[]
  readonly property: string
  readonly puzzle: Puzzle
}

/** `withheld` names the course's own protocols whose code the website lacks. */
export function liveLesson(input: ExportInput, writer: HtmlWriter, withheld: readonly string[]): LiveLesson {
  const isSheet = input.isTaskSheet === true
  const cells = cellsOf(input.lesson)
  // The id of a question can give its answer away.
  const idOf = (cell: Cell): string => (isSheet ? `challenge-${cells.indexOf(cell)}` : cell.id)
  const parts = cells.flatMap((cell): Part[] => {
    const bare = bareCell(
      cell.kind === 'challenge' ? { ...cell, id: idOf(cell), ...(isSheet && { solved: '' }) } : cell,
    )
    return bare === null ? [] : [{ kind: 'cell', cell: bare, line: 0 }]
  })
  const { id, number, title, unit, minutes } = input.lesson
  const lesson = { id, number, title, unit, minutes, needs: [], exercises: [], sources: [], file: '', parts }
  const isPublished = (names: readonly string[]): boolean => !names.some((name) => withheld.includes(name))
  const runs = cells
    .filter(isRun)
    .filter((cell) => isPublished(chainTo(lesson, cell).flatMap(clustersIn)))
    .map((cell): LiveRun => {
      const name = cell.kind === 'scenario' ? protocolsOf(lesson, cell).at(-1) : undefined
      const protocol = name !== undefined && folderOf(name) !== null ? name : null
      return { id: cell.id, protocol }
    })
  const challenges = cells
    .filter((cell) => cell.kind === 'challenge')
    .map((cell): LiveChallenge | null => {
      if (!isPublished(clustersIn(bareCell(cell)!))) return null
      const [{ property }, puzzle] = [cell, challengePuzzle(cell, input.lesson)]
      if (isSheet) return { id: idOf(cell), hints: [], property, puzzle: { ...puzzle, solution: [] } }
      return { id: cell.id, hints: hintsOf(cell).map(writer.inline), property, puzzle }
    })
  const main = isSheet ? [] : cellsOf({ ...lesson, parts: mainLineOf(input.lesson.parts) })
  const asked = main
    .filter((cell) => !isProblemCell(cell))
    .filter(
      ({ id, kind }) => kind === 'predict' || kind === 'claim' || challenges.some((one) => one?.id === id),
    )
  const required = asked.length > 0 ? asked : main.filter((cell) => runs.some(({ id }) => id === cell.id))
  return {
    course: currentCourse().id,
    lesson,
    runs,
    predictions: isSheet ? [] : cells.flatMap(({ kind, id }) => (kind === 'predict' ? [id] : [])),
    challenges,
    required: required.map((cell) => cell.id),
  }
}

/** Copies fields one by one, so that a field that cells gain later isn't published by accident. */
function bareCell(cell: Cell): Cell | null {
  const { id, line, source } = cell
  switch (cell.kind) {
    case 'ts':
      return {
        kind: 'ts',
        id,
        line,
        source,
        expected: null,
        own: null,
        ...(cell.isApp && { isApp: true }),
        ...translationsOf(cell),
      }
    case 'scenario':
      return {
        kind: 'scenario',
        id,
        line,
        source,
        commands: cell.commands,
        expected: null,
        own: null,
        ...translationsOf(cell),
      }
    case 'algorithm':
      return { kind: 'algorithm', id, line, source: '', algorithm: cell.algorithm, expected: null }
    case 'challenge': {
      const { commands, property, steps, isUnlimited = false } = cell
      const setup = commands.map(({ text }) => text).join('\n')
      return {
        kind: 'challenge',
        id,
        line,
        source: setup,
        says: '',
        commands,
        property,
        steps,
        isUnlimited,
        ...(cell.solved && { solved: cell.solved }),
        solution: [],
      }
    }
    default:
      return null
  }
}

/** A cell that a reader runs again is narrated in the page's language. */
function translationsOf({ setupSays, figureSays }: RunCell): Pick<RunCell, 'setupSays' | 'figureSays'> {
  return { ...(setupSays !== undefined && { setupSays }), ...(figureSays !== undefined && { figureSays }) }
}
