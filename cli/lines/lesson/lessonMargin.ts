/**
 * Renders the sidebar that wide terminals show next to a lesson. It contains the lesson's outline and
 * relevant glossary terms.
 */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { joinCjkLines } from '../../../src/core/draw/cjk.ts'
import { cutLine, justify, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { chineseName, keyOf, termLabel } from '../../../src/lessons/format/language/termLabel.ts'
import { usesIn } from '../../../src/lessons/search/termLinks.ts'
import type { TermNames } from '../../../src/lessons/search/termNames.ts'
import { pane } from '../panes.ts'
import type { Section } from './pieces.ts'

interface MarginContent {
  readonly sections: readonly Section[]
  /** The title of the visible section. */
  readonly here: string | null
  /** The ids of the cells that count toward completing the lesson. */
  readonly counted: readonly string[]
  readonly current: string | undefined
  readonly done: readonly string[]
  /** The visible text, which is searched for glossary terms. */
  readonly text: string
  /** The glossary, with the most recently introduced terms first. */
  readonly names: TermNames
  readonly lesson: string
}

export function lessonMargin(content: MarginContent, width: number, height: number): Line[] {
  const sections = sectionLines(content, width - 4, Math.ceil(height / 2))
  const outline = pane(sections, { title: t('In this lesson'), width, height: sections.length + 2 })
  const rest = height - outline.length
  const words = wordLines(content, width - 4, rest - 2)
  const terms = words.length === 0 ? [toned('dim', t('None.'))] : words
  return rest < 3
    ? outline
    : [...outline, ...pane(terms, { title: t('Terms on this screen'), width, height: rest })]
}

/**
 * Renders one line per section, with a symbol for each cell. If there are too many sections to fit, shows
 * only those around the current one.
 */
function sectionLines(
  { sections, here, counted, current, done }: MarginContent,
  width: number,
  height: number,
): Line[] {
  const titled = sections.filter(({ title }) => title !== '')
  const at = titled.findIndex(({ title }) => title === here)
  const first = Math.max(0, Math.min(at - Math.floor(height / 2), titled.length - height))
  return titled.slice(first, first + height).map(({ title, pieces }) => {
    const signs = pieces.flatMap(({ id }): Line => {
      if (!counted.includes(id)) return []
      if (id === current) return toned('strong', '●')
      return done.includes(id) ? toned('good', '✓') : toned('dim', '○')
    })
    const name = title === here ? [...toned('you', '▸ '), ...toned('strong', title)] : plain(`  ${title}`)
    return justify(cutLine(name, width - signs.length - 1), signs, width)
  })
}

/** Renders up to six terms with their definitions, skipping any that don't fit. */
function wordLines(content: MarginContent, width: number, height: number): Line[] {
  const lines: Line[] = []
  for (const { label, says } of termsIn(content).slice(0, 6)) {
    const own = [
      ...(lines.length > 0 ? [[]] : []),
      ...wrapSpans([...toned('accent', label), ...plain(`  ${says}`)], width),
    ]
    if (lines.length + own.length <= height) lines.push(...own)
  }
  return lines
}

/** Returns the terms that occur in the text. A term that occurs only as an alias is labeled with both names. */
function termsIn({ text, names, lesson }: MarginContent): { label: string; says: string }[] {
  // A Chinese line may break inside a word.
  const flat = joinCjkLines(text.replace(/[\s│┃]*\n[\s│┃]*/g, '\n'))
  const uses = [...usesIn(flat, names, lesson)]
  return names.terms.flatMap((entry) => {
    const used = uses.flatMap(({ term, from, to }) => (term === entry ? keyOf(flat.slice(from, to)) : []))
    if (used.length === 0) return []
    const alias = entry.aliases?.find((name) => used.includes(keyOf(name)))
    const isAlias = alias !== undefined && !used.includes(keyOf(entry.term)) && chineseName(entry) === null
    return { label: isAlias ? `${entry.term} (${alias})` : termLabel(entry), says: entry.says }
  })
}
