/** Collects what the author says about a cell's figure, in the current language. */

import { withCurlyQuotes } from '../../../core/base/text/phrasing.ts'
import type { Verdict } from '../../../core/base/verdict.ts'
import type { RunCell } from '../lesson.ts'
import { setupOf, shownSource } from '../setup.ts'
import type { Control, Setting } from './controls.ts'
import { type FigureComments, figureComments, type Narrative } from './figureComments.ts'
import { type ControlProblem, parseControls } from './parseControls.ts'
import { parseDraw } from './parseDraw.ts'
import { parseShow } from './parseShow.ts'

export interface FigureSpec {
  /** Defaults to the sentence that describes the cell's setup. */
  readonly caption: string | null
  readonly controls: readonly Control[]
  readonly problems: readonly ControlProblem[]
}

const specs = new WeakMap<RunCell, FigureSpec>()

export function figureSpecOf(cell: RunCell): FigureSpec {
  if (!specs.has(cell)) specs.set(cell, readSpec(cell))
  return specs.get(cell)!
}

/** A cell without a caption of its own was written as a script, so the text around it may refer to its commands. */
export function isWrittenAsFigure(cell: RunCell): boolean {
  return figureComments(cell.source).caption !== null
}

/** A figure folds its TypeScript away if all that follows the setup is one line, which only displays the result. */
export function isCodeShown(cell: RunCell): boolean {
  const lines = shownSource(cell).trim().split('\n').filter(Boolean)
  return cell.kind === 'ts' && lines.length > Number(isWrittenAsFigure(cell))
}

/** The words with which a `# If` comment selects settings by their verdict. */
const VERDICT_WORDS = { held: ['holds'], broken: ['violated'], gaveUp: [] } as const

/** Returns the English text of the first `# If` comment that applies to a setting and its verdict, or null. */
export function outcomeAt(
  cell: RunCell,
  setting: Setting,
  verdict: Verdict['kind'] | null = null,
): string | null {
  const words = figureSpecOf(cell).controls.flatMap((control, i) => wordsFor(control, setting[i]))
  if (verdict !== null) words.push(...VERDICT_WORDS[verdict])
  const { outcomes } = figureComments(cell.source)
  return outcomes.find(({ when }) => when.every((word) => words.includes(word)))?.text ?? null
}

/** Selects the comments in parentheses whose words name every control that the setting changes. */
export function variationsAt(cell: RunCell, setting: Setting): FigureComments['variations'] {
  const { controls } = figureSpecOf(cell)
  const words = controls.map((control, i) => wordsFor(control, setting[i]))
  const changed = words.filter(([value], i) => value !== controls[i]!.initial)
  return figureComments(cell.source).variations.filter(
    ({ when }) =>
      changed.length > 0 &&
      when.every((word) => words.flat().includes(word)) &&
      changed.every((own) => own.some((word) => when.includes(word))),
  )
}

/** Returns what the author has written for exactly this setting, in English. */
export function commentsAt(cell: RunCell, setting: Setting): Narrative {
  const all = variationsAt(cell, setting)
  return {
    caption: all.find(({ caption }) => caption !== null)?.caption ?? null,
    damage: all.find(({ damage }) => damage !== null)?.damage ?? null,
    opening: all.find(({ opening }) => opening !== null)?.opening ?? null,
    narration: all.find(({ narration }) => narration.length > 0)?.narration ?? [],
  }
}

function wordsFor({ name, initial }: Control, value = initial): string[] {
  return [value, `${name}=${value}`]
}

/** Translates a text from the cell's figure comments. */
export function figureText({ figureSays = {} }: RunCell, english: string): string {
  return withCurlyQuotes(Object.hasOwn(figureSays, english) ? figureSays[english]! : english)
}

/** Returns the English texts of the cell's figure comments, for the catalogs. */
export function figureTexts(cell: RunCell): string[] {
  const {
    caption,
    damage,
    checks,
    opening,
    narration,
    outcomes,
    variations,
    controls: lines,
  } = figureComments(cell.source)
  const { controls } = cell.kind === 'scenario' ? parseControls(cell, lines) : { controls: [] }
  const labels = controls.flatMap(({ label, options }) => [
    label,
    ...options.filter((one) => one.label !== one.value).map((one) => one.label),
  ])
  const texts = [caption, ...labels, opening, ...[...narration, ...outcomes].map(({ text }) => text), damage]
  const varied = variations.flatMap((one) => [
    one.caption,
    one.opening,
    one.damage,
    ...one.narration.map(({ text }) => text),
  ])
  // A message's name is data.
  const headings = parseShow(cell).items.flatMap(({ name, heading }) => (name === 'send' ? [] : heading))
  const phases = parseDraw(cell).phases.map(({ name }) => name)
  return [...new Set([...texts, checks, ...headings, ...phases, ...varied].filter((text) => text !== null))]
}

function readSpec(cell: RunCell): FigureSpec {
  const { caption, controls: lines } = figureComments(cell.source)
  const { controls = [], problems = [] } = cell.kind === 'scenario' ? parseControls(cell, lines) : {}
  const translated = <Named extends { readonly label: string }>(named: Named): Named => ({
    ...named,
    label: figureText(cell, named.label),
  })
  const setup = setupOf(cell)
  return {
    caption: caption === null ? setup && withCurlyQuotes(setup.says) : figureText(cell, caption),
    controls: controls.map((one) => ({ ...translated(one), options: one.options.map(translated) })),
    problems,
  }
}
