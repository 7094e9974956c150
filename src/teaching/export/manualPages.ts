/** Renders the manual's pages and its contents for the website. */
import { t } from '../../core/base/text/language.ts'
import { lexBlocks } from '../../core/draw/markdown/lexer.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { MANUAL_CONTENTS, manualPageName } from '../../lessons/format/pages/siteNames.ts'
import { headingId, plainHeading } from '../../lessons/format/structure/headings.ts'
import { followLink, listEntries, listPages, type ManualPage } from '../../lessons/manual/manualPage.ts'
import { fill } from '../html/fillHtml.ts'
import { htmlWriter, webLink } from '../html/htmlWriter.ts'
import { contentsHtml, type IndexedPage, lazyPage } from './indexedPage.ts'
import type { SiteCourse } from './siteCourse.ts'
import { sitePage } from './sitePage.ts'
import { linkSections } from './siteSearch.ts'

/** An instructor's page replaces one of the same name. */
export function listManualPages(course: SiteCourse): readonly IndexedPage[] {
  if (course.manual === undefined) return []
  const pages = listPages(course.manual)
  return [
    lazyPage(MANUAL_CONTENTS, () => renderContents(course)),
    ...pages.map((page) => lazyPage(manualPageName(page), () => renderPage(page, pages, course))),
  ].filter((page) => course.pages.every(({ name }) => name !== page.name))
}

function renderContents(course: SiteCourse): IndexedPage {
  const title = t('Manual')
  const tutorials = listPages(course.manual!).filter(({ topic }) => topic.startsWith('tutorials/'))
  const lists = [{ title: t('Start with a tutorial'), pages: tutorials }, ...course.manual!].map(
    (part, i) => {
      const items = part.pages.map(
        (page) => `<li><a href="${manualPageName(page)}">${escapeXml(page.title)}</a></li>`,
      )
      const [heading, list] = [escapeXml(part.title), `<ul>\n${items.join('\n')}\n</ul>`]
      return i === 0
        ? `<h2>${heading}</h2>\n${list}`
        : `<details><summary>${heading}</summary>\n${list}</details>`
    },
  )
  const opening = fill(
    t(
      'Each page takes you through one task in the terminal. In a clone of the repository, type {npx} wherever a page has {name}.',
    ),
    { npx: '<code>npx splitbrain</code>', name: '<code>splitbrain</code>' },
  )
  const main = [`<h1>${escapeXml(title)}</h1>`, `<p>${opening}</p>`, ...lists]
  return { ...sitePage(course, { name: MANUAL_CONTENTS, title, main }), sections: [] }
}

function renderPage(page: ManualPage, pages: readonly ManualPage[], course: SiteCourse): IndexedPage {
  const name = manualPageName(page)
  const writer = htmlWriter((href, kind) => {
    const link = followLink(page, href)
    const target = pages.find(({ topic }) => topic === link?.topic)
    return target === undefined ? webLink(href, kind) : addressSection(target, link!.fragment)
  })
  const [heading = '', body = ''] = writer.prose(page.markdown).split(/(?<=<\/h1>)/)
  const main = [`<header>${heading}</header>`, contentsHtml(writer.headings), body]
  return {
    ...sitePage(course, { name, title: page.title, main }),
    sections: linkSections(name, listEntries(page), writer.anchors),
  }
}

/** A translated heading keeps its original anchor, so a fragment that matches no heading stays as it is. */
function addressSection(page: ManualPage, fragment: string): string {
  if (fragment === '') return manualPageName(page)
  const headings = lexBlocks(page.markdown).flatMap((token) =>
    token.type === 'heading' ? plainHeading(token['text']) : [],
  )
  return `${manualPageName(page)}#${headingId(headings, fragment) ?? fragment}`
}
