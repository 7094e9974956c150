/** Describes a page to search engines, and to the sites and chat programs that preview a link to it. */

import { currentLanguage, t } from '../../core/base/text/language.ts'
import { ellipsize } from '../../core/base/text/text.ts'
import { scriptText } from '../../core/draw/markdown/htmlTags.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { HOME_PAGE } from '../../lessons/format/pages/siteNames.ts'
import type { SiteCourse } from './siteCourse.ts'
import { rootOf } from './siteLanguages.ts'

const MAX_DESCRIPTION = 200

export interface Page {
  readonly name: string
  readonly title: string
  readonly main: readonly string[]
}

/** Without the site's address, the image's is relative, which only some services accept. */
export function previewTags(course: SiteCourse, { name, title, main }: Page): readonly string[] {
  const { siteUrl } = course
  const root = rootOf(course)
  const path = `${root && `${currentLanguage()}/`}${name === HOME_PAGE ? '' : encodeURIComponent(name)}`
  const description =
    openingOf(main) ??
    t('{page}, from "{course}", where you learn distributed systems by breaking them.', {
      page: title,
      course: course.title,
    })
  const properties = {
    type: 'website',
    site_name: course.title,
    title,
    description,
    ...(siteUrl !== undefined && { url: siteUrl + path }),
    image: `${siteUrl ?? root}web/preview.png`,
    'image:alt': t('A simulated Raft cluster of five nodes, with their logs'),
  }
  return [
    `<meta name="description" content="${escapeXml(description)}">`,
    ...Object.entries(properties).map(
      ([key, value]) => `<meta property="og:${key}" content="${escapeXml(value)}">`,
    ),
    '<meta name="twitter:card" content="summary_large_image">',
    ...(siteUrl === undefined ? [] : [`<link rel="canonical" href="${escapeXml(siteUrl + path)}">`]),
    `<link rel="icon" type="image/svg+xml" href="${root}web/favicon.svg">`,
  ]
}

const ENTITIES: { readonly [name: string]: string } = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'" }

/** Returns the text of the first paragraph of prose. */
function openingOf(main: readonly string[]): string | undefined {
  const page = main.join('\n')
  const isFootnote = (mark: string): boolean => page.includes(`<blockquote>\n<p>${mark} `)
  const [, html] = /^<p>(.+?)<\/p>/ms.exec(page) ?? []
  const text = html
    ?.replace(/<(su[bp])>([^<&]*)<\/\1>/g, (mark, tag, script) =>
      isFootnote(mark) ? '' : scriptText(tag, script),
    )
    .replace(/<[^>]*>/g, '')
    .replace(/&([#\w]+);/g, (entity, name) => ENTITIES[name] ?? entity)
    .replace(/\s+/g, ' ')
    .trim()
  if (!text || text.length <= MAX_DESCRIPTION) return text || undefined
  const [wholeSentences] = /^.{60,}(?:[.?!](?= )|[。？！])/.exec(text.slice(0, MAX_DESCRIPTION)) ?? []
  return wholeSentences ?? ellipsize(text, MAX_DESCRIPTION)
}
