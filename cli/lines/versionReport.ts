/** Renders the comparison between the learner's version of a protocol and the original. */

import { phrase, t, tn } from '../../src/core/base/text/language.ts'
import { type Line, plain, type Tone, toned } from '../../src/core/base/views/view.ts'
import { renderView } from '../../src/core/draw/text.ts'
import { padLine, wrapSpans } from '../../src/core/draw/wrap.ts'
import { displayPath } from '../../src/host/files/displayPath.ts'
import { isNamed, type ScenarioCell } from '../../src/lessons/format/lesson.ts'
import type { CellChange, CellRun } from '../../src/lessons/run/cellChanges.ts'
import type { FirstEdit } from '../../src/lessons/run/firstEdits.ts'
import { wrapAfter } from './wrapAfter.ts'

export interface ComparedCell extends CellChange {
  readonly cell: ScenarioCell
  readonly original: CellRun
  /** The cell's result on the learner's version. */
  readonly result: CellRun
}

export interface VersionReport {
  readonly protocol: string
  /** The source of the cells, such as `lesson 09`. */
  readonly lesson: string
  readonly folder: string
  readonly editedFiles: readonly string[]
  /** The files that the learner added, but that no other file imports. */
  readonly unusedFiles: readonly string[]
  /** The reason why the saved files don't load, or null. */
  readonly problem: string | null
  readonly total: number
  /** The cells that have run so far, with changed verdicts first. */
  readonly cells: readonly ComparedCell[]
}

export function headLines(report: VersionReport, width: number): Line[] {
  const { protocol, lesson, folder, editedFiles, unusedFiles, problem, total } = report
  const parts: Line[] = []
  if (problem !== null)
    parts.push(toned('bad', `✗ ${t("Your last save doesn't load: {problem}", { problem })}`))
  if (editedFiles.length > 0) {
    parts.push(toned('strong', effectOf(report)))
    parts.push(
      toned(
        'dim',
        t('Edited: {files}. Properties always come from the original.', { files: editedFiles.join(', ') }),
      ),
    )
  } else if (problem === null)
    parts.push(
      plain(
        t('Your copy of {protocol} is still unchanged. Each save reruns {cells} from {lesson} on it.', {
          protocol,
          cells: cellCount(total),
          lesson,
        }),
      ),
      toned('dim', t('It is in {folder}', { folder: displayPath(folder) })),
    )
  if (unusedFiles.length > 0)
    parts.push(toned('warn', t('Nothing imports {files}.', { files: unusedFiles.join(', ') })))
  return parts.flatMap((line) => wrapSpans(line, width))
}

const HOW_TO_QUIT = new Map<string | null, string>([
  ['nano', ' (Ctrl-X, Y, Enter)'],
  ['vi', ' (Esc, :wq, Enter)'],
  ['vim', ' (Esc, :wq, Enter)'],
])

/** Explains the edit loop. `target` is the function that Enter opens, and `editor` the learner's editor. */
export function guideLines(
  target: string | null,
  editor: string | null,
  suggested: readonly FirstEdit[],
  width: number,
): Line[] {
  const code = target ?? t('a handler or rule of your choice')
  const steps =
    editor === null
      ? [
          t('Press Enter to find the file and line of {code}.', { code }),
          t('Change it in any editor, and save.'),
        ]
      : [
          t('Press Enter to open {code} in {editor}.', { code, editor }),
          t('Change it, save, and quit the editor{keys}.', { keys: HOW_TO_QUIT.get(editor) ?? '' }),
        ]
  return [
    ...[...steps, t('This screen then lists the verdicts that your change affects.')].flatMap((text, i) =>
      wrapAfter(toned('strong', `${i + 1}. `), plain(text), width),
    ),
    [],
    ...(target === null ? suggestionLines(suggested, width) : []),
    ...wrapSpans(
      toned('dim', t('Lessons keep running the original. Esc goes back and keeps your files.')),
      width,
    ),
  ]
}

function suggestionLines(suggested: readonly FirstEdit[], width: number): Line[] {
  if (suggested.length === 0) return []
  const items = suggested.flatMap(({ name, bug }, i) =>
    wrapSpans([...toned('strong', name), ...plain(t(', so that {bug}', { bug }))], width, {
      first: toned('accent', `[${i + 1}] `),
      rest: plain('    '),
    }),
  )
  return [...wrapSpans(plain(t('Or press a number, and break one of these:')), width), ...items, []]
}

const cellCount = (n: number): string => tn(n, '{n} cell', '{n} cells')

function effectOf({ cells, total, lesson, problem }: VersionReport): string {
  const number = (kind: CellChange['kind']): number => cells.filter((cell) => cell.kind === kind).length
  const [verdicts, errors] = [number('verdict'), number('error')]
  const version = problem === null ? t('Your version') : t('The save before it')
  const values = {
    version,
    verdicts,
    errors,
    cells: t('{cells} in {lesson}', { cells: cellCount(total), lesson }),
  }
  const isRunning = cells.length < total
  if (verdicts === 0 && errors === 0)
    return isRunning
      ? t('{version} is running on {cells}.', values)
      : t('{version} changes no verdict of the {cells}.', values)
  const effect =
    verdicts === 0
      ? t('{version} fails in {errors} of {cells}', values)
      : errors === 0
        ? t('{version} changes a verdict in {verdicts} of {cells}', values)
        : t('{version} changes a verdict in {verdicts} of {cells}, and fails in {errors} more', values)
  return isRunning ? t('{effect} so far.', { effect }) : t('{effect}.', { effect })
}

export const CHANGE_SIGNS: { readonly [kind in CellChange['kind']]: readonly [string, Tone] } = {
  verdict: ['✗', 'bad'],
  error: ['!', 'warn'],
  output: ['≠', 'plain'],
  same: ['=', 'dim'],
}
export const SIGN_LEGEND = phrase('✗ new verdict  ! failed  ≠ new output  = same')
const NAME_WIDTH = 24
const MAX_DIFFERENCES = 3

/** Renders a cell for plain output, in which scripts find it by its id. */
export function comparedLines({ cell, kind, differences }: ComparedCell, width: number): Line[] {
  const [sign, tone] = CHANGE_SIGNS[kind]
  const left = Math.min(NAME_WIDTH, width >> 1)
  const name = [...padLine(toned(tone, `${sign} ${cellName(cell)}`), left - 1), ...plain(' ')]
  const rest = plain(' '.repeat(left))
  const shown = differences.length > MAX_DIFFERENCES + 1 ? differences.slice(0, MAX_DIFFERENCES) : differences
  const hidden = differences.length - shown.length
  const texts = kind === 'same' ? ['same'] : [...shown, ...(hidden > 0 ? [`and ${hidden} more`] : [])]
  return texts.flatMap((text, i) =>
    wrapSpans(toned(tone, text), width, { first: i === 0 ? name : rest, rest }),
  )
}

function cellName({ id, commands }: ScenarioCell): string {
  return isNamed(id) ? id : (commands.at(-1)?.text ?? id)
}

/** Renders a cell's commands and what they print on the learner's version. */
export function resultLines({ cell, differences, result }: ComparedCell, width: number): Line[] {
  return [
    ...differences.flatMap((text) => wrapSpans(toned('warn', text), width)),
    ...(differences.length > 0 ? [[]] : []),
    ...cell.commands.flatMap(({ text }) => wrapAfter('> ', toned('code', text), width)),
    [],
    ...(result.output === null ? [] : renderView(result.output, { width })),
  ]
}

export function resetText(backup: string | null): string {
  return backup === null
    ? t('Your copy has no changes.')
    : t('Your copy is the original again. Your changes are in {folder}', { folder: displayPath(backup) })
}
