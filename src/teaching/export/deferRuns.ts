/** Takes the runs of a lesson's evidence and its figures' timelines out of its page, which loads them on demand. */
import { t } from '../../core/base/text/language.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import type { Lesson } from '../../lessons/format/lesson.ts'
import { evidenceOf } from '../../lessons/format/structure/evidence.ts'
import { fill } from '../html/fillHtml.ts'
import type { SiteCourse } from './siteCourse.ts'
import { type SiteFile, sitePage } from './sitePage.ts'
import { dataScript } from './siteScripts.ts'

/** These match only the markup of `figureHtml`, because a lesson's own is escaped. */
const FIGURE = /<figure class="fig" id="([^"]*)">(.*?<\/script>)<\/figure>/gs
const TIMELINE =
  /(<details class="fig-timeline"><summary>[^<]*<\/summary><div>)(.*)(?=<\/div><\/details>\n<details class="fig-commands")/s
const FOR_SCRIPTS = /<script type="application\/json">[^<]*<\/script>| data-mount="\w+"(?=[^<>]*>)/g

/**
 * Each part leaves a link to a static copy of the whole page, for readers without scripts. A lesson that has no
 * evidence is light enough as it is.
 */
export function deferRuns(
  lesson: Lesson,
  course: SiteCourse,
  whole: readonly string[],
): { readonly main: readonly string[]; readonly files: readonly SiteFile[] } {
  const evidence = evidenceOf(lesson).flatMap((part) =>
    part.kind === 'cell' ? `run-${escapeXml(part.cell.id)}` : [],
  )
  if (evidence.length === 0) return { main: whole, files: [] }
  const name = `${lesson.id}.full.html`
  const parts = { evidence: [] as string[], timelines: [] as string[] }
  const lighten = (figure: string, id: string, contents: string): string => {
    const link = (kind: keyof typeof parts, html: string, text: string): string =>
      `<a href="${name}#${id}" data-${kind}="${parts[kind].push(html) - 1}">${fill(text)}</a>`
    return evidence.includes(id)
      ? `<figure class="fig" id="${id}">${link('evidence', contents, t('Show the evidence'))}</figure>`
      : figure.replace(TIMELINE, (_, start, html) => start + link('timelines', html, t('Timeline')))
  }
  const main = whole.map((html) => html.replace(FIGURE, lighten))
  const copy = sitePage(course, {
    name,
    title: lesson.title,
    head: ['<meta name="robots" content="noindex">'],
    main: whole.map((html) => html.replace(FOR_SCRIPTS, '')),
  })
  const scripts = Object.entries(parts).map(([kind, all]) => dataScript(`lessons/${lesson.id}.${kind}`, all))
  return { main, files: [copy, ...scripts] }
}
