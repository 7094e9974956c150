/** Exports a lesson as a single self-contained HTML file without scripts. */

import { algorithmsOf } from '../../lessons/format/algorithm/lessonAlgorithms.ts'
import { embedderOf } from '../../lessons/format/media/documentImages.ts'
import ALGORITHM_STYLE from '../figure/algorithm.css' with { type: 'text' }
import FIGURE_STYLE from '../figure/figure.css' with { type: 'text' }
import { pageHtml } from '../html/pageHtml.ts'
import PAGE_STYLE from '../html/styles/page.css' with { type: 'text' }
import { VIEW_STYLE } from '../html/styles/viewStyle.ts'
import { documentWriter } from './documentWriter.ts'
import { type ExportInput, stripInput } from './exportInput.ts'
import { lessonHtml } from './lessonHtml.ts'

export function exportHtml(given: ExportInput): string {
  const input = stripInput(given)
  const cards = algorithmsOf(input.lesson).length > 0 ? ALGORITHM_STYLE : ''
  return pageHtml({
    title: input.lesson.title,
    head: [`<style>\n${PAGE_STYLE}\n${VIEW_STYLE}\n${FIGURE_STYLE}\n${cards}</style>`],
    body: ['<main>', ...lessonHtml(input, documentWriter(embedderOf(input.lesson))), '</main>'],
  })
}
