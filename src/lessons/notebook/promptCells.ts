/** Turns the lines that succeeded at a prompt, and the cells of lessons, into the cells of a notebook. */

import { isFunctionName } from '../../core/scenario/functionHelp.ts'
import { STARTS_RUN } from '../../core/scenario/lines/script.ts'
import { type Command, changesRun } from '../../core/scenario/session.ts'
import { commandsAt } from '../format/figure/applySetting.ts'
import { controlLine, isInitial, type Setting } from '../format/figure/controls.ts'
import { figureSpecOf } from '../format/figure/figureSpec.ts'
import { cellsOf, chainTo, isAppCell, type Lesson, type RunCell } from '../format/lesson.ts'
import { layoutDirectives, withoutDirectives } from '../run/editedFigures.ts'
import type { NewBlock } from './editNotebook.ts'
import { closedNote } from './fences.ts'
import { isNote, noteMarkdown } from './notes.ts'

export interface TypedBlock extends NewBlock {
  /** Whether it is a command that may go into the cell above. */
  readonly continues?: boolean
  /** Whether the next command may go into its cell. */
  readonly isOpen?: boolean
  /** Whether it joins the scenario above even after a line that prints, because alone it would repeat that figure. */
  readonly isPostscript?: boolean
}

const SHOWS_CODE = /^show\s+(?:code|flaw|properties)\b/
/** The commands that are about the program rather than about an experiment. */
const LOOKUPS = ['help', '帮助', 'protocols', 'token', 'edit']

/** A cell starts with each new run, and ends with a line that `prints`. Returns null for a line that isn't kept. */
export function typedBlock(
  typed: string,
  prints: boolean,
  language: RunCell['kind'] = 'scenario',
): TypedBlock | null {
  const line = typed.trim()
  if (line === '' || line === '#') return null
  if (line.startsWith('#')) return { kind: 'text', text: closedNote(line.replace(/^#(?!#) */, '')) }
  if (language === 'ts') return isFunctionName(line) ? null : { kind: 'ts', text: line }
  const [word = ''] = line.split(/\s/, 1)
  if (LOOKUPS.includes(word) || /^[\w-]+ ?\?+$/.test(line)) return null
  return {
    kind: 'scenario',
    text: line.replace(/\s*\n\s*/g, ' '),
    continues: !STARTS_RUN.test(line) && !SHOWS_CODE.test(line),
    isOpen: !prints,
    isPostscript: word === 'save',
  }
}

/** Returns the code that leads to the state after `cells`, without the commands that only look at it. */
export function setupBlocks(cells: readonly RunCell[], commands: readonly Command[]): NewBlock[] {
  return cells.flatMap((cell): NewBlock[] => {
    if (cell.kind === 'ts') return [{ kind: 'ts', text: withoutDirectives(cell.source) }]
    return cell.commands
      .filter(({ text }) => changesRun(text, commands))
      .map(({ text }) => ({ kind: 'scenario', text }))
  })
}

/** Returns cells that draw a lesson's figure anywhere, under a setting of its controls. */
export function figureBlocks(
  lesson: Lesson,
  cell: RunCell,
  setting: Setting,
  commands: readonly Command[],
): TypedBlock[] {
  const above = chainTo({ ...lesson, parts: [...lesson.parts], isNotebook: true }, cell).slice(0, -1)
  const setup = setupBlocks(above, commands).flatMap(
    ({ kind, text }) => typedBlock(text, false, kind === 'ts' ? kind : 'scenario') ?? [],
  )
  const cells = cellsOf(lesson)
  const below = cells.slice(cells.findIndex(({ id }) => id === cell.id) + 1)
  const notes = below
    .filter((_, i) => below.slice(0, i + 1).every(isNote))
    .map(({ source }): TypedBlock => ({ kind: 'text', text: closedNote(noteMarkdown(source)) }))
  if (isAppCell(cell)) return [{ kind: 'ts', text: cell.source, isApp: true }, ...notes]
  if (cell.kind === 'ts') return [...setup, { kind: 'ts', text: withoutDirectives(cell.source) }, ...notes]
  const { caption, controls } = figureSpecOf(cell)
  // The sentences about single steps stay behind, because the first edit would make them false.
  const lines = [
    ...(caption !== null && isInitial(controls, setting) ? [`# Figure: ${caption}`] : []),
    ...controls.map(controlLine),
    ...layoutDirectives(cell.source),
    ...commandsAt(cell, setting).map(({ text }) => text),
  ]
  return [...setup, { kind: 'scenario', text: lines.join('\n') }, ...notes]
}
