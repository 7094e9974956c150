/** Exports a notebook as one HTML file that carries the website's scripts, so that its figures and cells are live. */
import { currentLanguage, t } from '../../../core/base/text/language.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { stripFile } from '../../../lessons/format/comments/fileComments.ts'
import { embedderOf } from '../../../lessons/format/media/documentImages.ts'
import ALGORITHM_STYLE from '../../figure/algorithm.css' with { type: 'text' }
import FIGURE_STYLE from '../../figure/figure.css' with { type: 'text' }
import { pageHtml } from '../../html/pageHtml.ts'
import PAGE_STYLE from '../../html/styles/page.css' with { type: 'text' }
import { VIEW_STYLE } from '../../html/styles/viewStyle.ts'
import { oneFilePolicy } from '../contentPolicy.ts'
import { documentWriter } from '../documentWriter.ts'
import { type ExportInput, stripInput } from '../exportInput.ts'
import { lessonHtml } from '../lessonHtml.ts'
import { builtFiles, localeScript } from '../siteScripts.ts'
import LIVE_ALGORITHM_STYLE from '../styles/liveAlgorithm.css' with { type: 'text' }
import LIVE_FIGURE_STYLE from '../styles/liveFigure.css' with { type: 'text' }
import LIVE_LESSON_STYLE from '../styles/liveLesson.css' with { type: 'text' }
import LIVE_NOTEBOOK_STYLE from '../styles/liveNotebook.css' with { type: 'text' }
import THEME from '../styles/theme.css' with { type: 'text' }
import { type LiveCode, packed, packedBundles } from './packedBundles.ts'

/** Replaces the notebook's own id, which contains its path. */
const ID = 'notebook'

/** `source` is the notebook's file, which a reader can download without its comments. */
export function exportLiveHtml(given: ExportInput, source: Buffer, code: LiveCode): string {
  const input = stripInput({ ...given, lesson: { ...given.lesson, id: ID }, isLive: true })
  const { lesson } = input
  const built = builtFiles()
  const writer = documentWriter(embedderOf(lesson))
  const [, title, facts, end, ...body] = lessonHtml(input, writer)
  const scripts = firstScripts(built)
  return pageHtml({
    title: lesson.title,
    head: [
      oneFilePolicy(scripts),
      `<link rel="icon" href="${dataAddress('image/svg+xml', built.get('web/favicon.svg')!)}">`,
      `<style>\n${styleSheet(built)}</style>`,
    ],
    body: [
      '<main>',
      `<header data-mount="lesson" data-lesson="${ID}">`,
      title!,
      facts!,
      downloadHtml(lesson.file, stripFile('notebook.md', source)),
      end!,
      ...body,
      footerHtml(built.get('web/licenses.txt')!),
      ...packedBundles(input, writer, code, built),
      '</main>',
      ...scripts.map((script) => `<script>${script}</script>`),
    ],
  })
}

/** Returns the scripts that run as the page loads. A `<` in the wording can only be part of a string. */
function firstScripts(built: ReadonlyMap<string, Buffer>): readonly string[] {
  const page = `${built.get('web/page.js')}`
  return currentLanguage() === 'en' ? [page] : [localeScript().text.replaceAll('<', '\\u003c'), page]
}

function styleSheet(built: ReadonlyMap<string, Buffer>): string {
  const theme = THEME.replace(/web\/\w+\.woff2/g, (font) => dataAddress('font/woff2', built.get(font)!))
  return [
    PAGE_STYLE,
    VIEW_STYLE,
    theme,
    FIGURE_STYLE,
    ALGORITHM_STYLE,
    LIVE_ALGORITHM_STYLE,
    LIVE_FIGURE_STYLE,
    LIVE_LESSON_STYLE,
    LIVE_NOTEBOOK_STYLE,
  ].join('\n')
}

function downloadHtml(file: string, source: Buffer): string {
  const text = escapeXml(t('Download {file}', { file }))
  return `<a class="download" download="${escapeXml(file)}" href="${dataAddress('text/markdown', source)}">${text}</a>`
}

function footerHtml(licenses: Buffer): string {
  const note = escapeXml(
    t('This page runs in your browser. It sends nothing, and forgets your edits when it closes.'),
  )
  const link = `<a download="licenses.txt.gz" href="data:application/gzip;base64,${packed(licenses)}">${escapeXml(t('Third-party licenses'))}</a>`
  return `<footer class="facts">${note} ${link}</footer>`
}

function dataAddress(type: string, bytes: Buffer): string {
  return `data:${type};base64,${bytes.toString('base64')}`
}
