/** Collects the takeaways of several lessons into a cheat sheet, as Markdown or HTML. */

import type { Tokens } from 'marked'
import { t } from '../../core/base/text/language.ts'
import { balanceTags } from '../../core/draw/markdown/balanceTags.ts'
import { lexBlocks } from '../../core/draw/markdown/lexer.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { algorithmMarkdown } from '../../lessons/format/algorithm/algorithmMarkdown.ts'
import { algorithmsOf } from '../../lessons/format/algorithm/lessonAlgorithms.ts'
import { lessonNumber } from '../../lessons/format/course/currentCourse.ts'
import type { AlgorithmCell, Lesson, QuestionCell } from '../../lessons/format/lesson.ts'
import { wordCount } from '../../lessons/format/lessonMinutes.ts'
import { takeawaysOf } from '../../lessons/format/structure/mainLine.ts'
import { isHeading } from '../../lessons/format/structure/outline.ts'
import ALGORITHM_STYLE from '../figure/algorithm.css' with { type: 'text' }
import FIGURE_STYLE from '../figure/figure.css' with { type: 'text' }
import { algorithmAnchor, wholeAlgorithmHtml } from '../figure/wholeAlgorithmHtml.ts'
import type { HtmlWriter } from '../html/htmlWriter.ts'
import { pageHtml } from '../html/pageHtml.ts'
import PAGE_STYLE from '../html/styles/page.css' with { type: 'text' }
import { VIEW_STYLE } from '../html/styles/viewStyle.ts'
import { excerptWriter } from './documentWriter.ts'
import { withDrawingsAsText } from './exportMarkdown.ts'
import { standaloneDocument } from './standaloneProse.ts'
import PRINT_STYLE from './styles/cheatSheet.css' with { type: 'text' }
import SHORT_STYLE from './styles/shortCheatSheet.css' with { type: 'text' }

export interface CheatSheet {
  readonly title: string
  /** Whether it is set in two narrow columns, to fit on two pages. */
  readonly isShort?: boolean
  /** One section for each lesson that has takeaways or an algorithm. */
  readonly sections: readonly Section[]
}

interface Section {
  readonly lesson: Lesson
  /** The Markdown of the takeaways, including their comparison tables. */
  readonly summary: string
  readonly cards: readonly AlgorithmCell[]
  readonly questions: readonly QuestionCell[]
}

export function cheatSheetOf(name: string, lessons: readonly Lesson[]): CheatSheet {
  const sections = lessons.map((lesson) => {
    // The sheet supplies this heading itself.
    const parts = takeawaysOf(lesson).filter((part) => !isHeading(part, 3, 'Interview questions'))
    const summary = parts
      .flatMap((part) => (part.kind === 'prose' ? [part.markdown.trim()] : []))
      .join('\n\n')
    const questions = parts.flatMap((part) =>
      part.kind === 'cell' && part.cell.kind === 'question' ? [part.cell] : [],
    )
    return { lesson, summary, cards: algorithmsOf(lesson), questions }
  })
  return {
    title: t('Cheat sheet: {name}', { name }),
    sections: sections.filter(
      ({ summary, cards, questions }) => summary !== '' || cards.length + questions.length > 0,
    ),
  }
}

/** The number of words that fit on two pages, at the size at which `cheatSheetPage` prints a short sheet. */
const SHORT_WORDS = 2_000

/** Keeps the first takeaway of each lesson, and then as many of the following ones as fit on two pages. */
export function shortSheet({ title, sections }: CheatSheet): CheatSheet {
  const lists = sections.map(({ summary }) => takeawayItems(summary))
  const kept = lists.map((items) => items.slice(0, 1))
  // A heading takes about as much room as a line of ten words.
  const size = (): number => kept.flat().reduce((sum, item) => sum + wordCount(item) + 4, 10 * kept.length)
  for (let rank = 1; lists.some(({ length }) => length > rank); rank++)
    for (const [i, items] of lists.entries()) {
      const item = items[rank]
      if (item !== undefined && kept[i]!.length === rank && size() + wordCount(item) <= SHORT_WORDS)
        kept[i]!.push(item)
    }
  const short = sections.map(({ lesson }, i) => ({
    lesson,
    summary: kept[i]!.join('\n'),
    cards: [],
    questions: [],
  }))
  return { title, isShort: true, sections: short.filter(({ summary }) => summary !== '') }
}

/** Returns the items of the first list or, if there is none, the first paragraph. */
function takeawayItems(summary: string): readonly string[] {
  const tokens = lexBlocks(summary)
  const list = tokens.find((token): token is Tokens.List => token.type === 'list')
  const items = list?.items ?? tokens.filter(({ type }) => type === 'paragraph').slice(0, 1)
  return items.map(({ raw }) => raw.trim())
}

/** Returns one Markdown block for the title and one for each lesson. They are not sanitized. */
export function cheatSheetMarkdown({ title, sections }: CheatSheet): readonly string[] {
  const blocks = sections.map(({ lesson, summary, cards, questions }) => [
    `## ${lessonNumber(lesson)} ${lesson.title}`,
    summary,
    ...cards.map(({ algorithm }) => algorithmMarkdown(algorithm)),
    questions.length === 0 ? '' : `### ${t('Interview questions')}`,
    ...questions.flatMap(({ question, answer }) => [withLabel(t('Q'), question), withLabel(t('A'), answer)]),
  ])
  return [`# ${title}`, ...blocks.map((texts) => texts.filter((text) => text !== '').join('\n\n'))]
}

/** Returns a sanitized Markdown file, for other programs to render. */
export function cheatSheetDocument(sheet: CheatSheet): string {
  const markdown = cheatSheetMarkdown(sheet).map(withDrawingsAsText).join('\n\n')
  return `${standaloneDocument(markdown, 'cheatSheet')}\n`
}

/** Prefixes a label, in a paragraph of its own if the text starts with a list, table, quote or code block. */
function withLabel(label: string, markdown: string): string {
  const head = t('**{label}:**', { label })
  const space = head.endsWith('：') ? '' : ' '
  const isInline = lexBlocks(markdown)[0]?.type === 'paragraph'
  return `${head}${isInline ? space : '\n\n'}${balanceTags(markdown)}`
}

/**
 * Renders the contents of `<main>`, for a page that uses `PAGE_STYLE`. Answers are open for printing. A
 * website can fold them, and pass a writer that links to its lessons.
 */
export function cheatSheetHtml(
  { title, sections }: CheatSheet,
  { prose, inline }: HtmlWriter,
  answers: 'open' | 'folded' = 'open',
): readonly string[] {
  const questionHtml = ({ question, answer }: QuestionCell): string =>
    answers === 'open'
      ? `<section class="predict">${prose(withLabel(t('Q'), question))}\n${prose(withLabel(t('A'), answer))}</section>`
      : `<section class="predict">${prose(question)}\n<details><summary>${escapeXml(t('Answer'))}</summary>${prose(answer)}</details></section>`
  return [
    `<h1>${escapeXml(title)}</h1>`,
    ...sections.flatMap(({ lesson, summary, cards, questions }) => [
      prose(`## ${lessonNumber(lesson)} ${lesson.title}`),
      prose(summary),
      ...cards.map(({ id, algorithm }) =>
        wholeAlgorithmHtml(algorithm, algorithmAnchor(`${lesson.id}-${id}`), { inline }),
      ),
      ...(questions.length === 0
        ? []
        : [`<h3>${escapeXml(t('Interview questions'))}</h3>`, ...questions.map(questionHtml)]),
    ]),
  ]
}

/** Renders a self-contained, printable page. */
export function cheatSheetPage(sheet: CheatSheet): string {
  const body = cheatSheetHtml(sheet, excerptWriter())
  const isDrawn = body.some((html) => /<figure|<div class="algo /.test(html))
  const drawings = isDrawn ? `\n${VIEW_STYLE}\n${FIGURE_STYLE}\n${ALGORITHM_STYLE}` : ''
  return pageHtml({
    title: sheet.title,
    head: [`<style>\n${PAGE_STYLE}${drawings}\n${PRINT_STYLE}\n${sheet.isShort ? SHORT_STYLE : ''}</style>`],
    body: ['<main>', ...body, '</main>'],
  })
}
