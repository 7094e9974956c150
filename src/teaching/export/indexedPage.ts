/** Defines a page of the website that can be searched, and lists its headings. */

import { once } from '../../core/base/once.ts'
import { t } from '../../core/base/text/language.ts'
import { fill } from '../html/fillHtml.ts'
import type { Heading } from '../html/htmlWriter.ts'
import type { SiteFile } from './sitePage.ts'
import type { LinkedEntry } from './siteSearch.ts'

/** A page and its entries in the search index. */
export interface IndexedPage extends SiteFile {
  readonly sections: readonly LinkedEntry[]
}

/** Like `lazyFile`, for a page that is in the search index. */
export function lazyPage(name: string, render: () => IndexedPage): IndexedPage {
  const page = once(render)
  return {
    name,
    get text() {
      return page().text
    },
    get sections() {
      return page().sections
    },
  }
}

export function contentsHtml(headings: readonly Heading[]): string {
  if (headings.length < 2) return ''
  const items = headings.map(({ id, html }) => `<li><a href="#${id}">${withoutLinks(html)}</a></li>`)
  const title = fill(t('On this page'))
  return `<nav class="contents" aria-label="${title}"><details><summary>${title}</summary>\n<ul>\n${items.join('\n')}\n</ul>\n</details></nav>`
}

function withoutLinks(html: string): string {
  return html.replace(/<\/?a\b[^>]*>/g, '')
}
