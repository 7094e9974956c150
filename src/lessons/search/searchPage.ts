/** The script of the website's search page, which the build bundles for browsers. */
import { attempt } from '../../core/base/errors.ts'
import { t } from '../../core/base/text/language.ts'
import { termLabel } from '../format/language/termLabel.ts'
import { CourseSearch, type SearchOutcome, type SearchResult } from './courseSearch.ts'
import type { SearchIndex } from './searchIndex.ts'
import { resultTitle, searchStatus, snippetPieces, suggestionText } from './searchWording.ts'

/** `links` holds the URL of each entry. */
export interface SiteIndex {
  readonly index: SearchIndex
  readonly links: readonly string[]
}

/** The contents of `search-index.js`. The manual has its own index, so that it can't displace a lesson. */
export interface SiteIndexes extends SiteIndex {
  readonly manual: SiteIndex
}

interface Found extends SearchOutcome {
  readonly items: readonly PageElement[]
  readonly heading: string
}

/** The part of the DOM that the script uses. The project is compiled without the DOM's types. */
interface PageElement {
  value: string
  href: string
  hidden: boolean
  textContent: string
  append(...children: (PageElement | string)[]): void
  replaceChildren(...children: PageElement[]): void
  addEventListener(type: string, listener: (event: { preventDefault(): void }) => void): void
}

declare const SEARCH: SiteIndexes
declare const location: { readonly search: string }
declare const history: { replaceState(state: null, unused: string, url: string): void }
declare const document: {
  getElementById(id: string): PageElement
  querySelector(selector: string): PageElement
  createElement(tag: string): PageElement
}

const SNIPPET_LENGTH = 200
const MAX_OTHERS = 5
const course = new CourseSearch(SEARCH.index)
const manual = new CourseSearch(SEARCH.manual.index)
/** The search box on a page of the manual sets this. */
const scope = new URLSearchParams(location.search).get('in')
const field = document.getElementById('words')

function element(tag: string, ...children: (PageElement | string)[]): PageElement {
  const created = document.createElement(tag)
  created.append(...children)
  return created
}

function item({ entry, snippet }: SearchResult, { index, links }: SiteIndex): PageElement {
  const term = index.terms.find(({ term }) => entry.kind === 'glossary' && term === entry.id)
  const link = element('a', resultTitle(term === undefined ? entry : { ...entry, section: termLabel(term) }))
  link.href = links[index.entries.indexOf(entry)]!
  const pieces = snippetPieces(snippet(SNIPPET_LENGTH)).map((text, i) =>
    i % 2 === 1 ? element('mark', text) : text,
  )
  return element('li', link, element('p', ...pieces))
}

function find(search: CourseSearch, site: SiteIndex, heading: string): Found {
  const outcome = search.search(field.value)
  return { ...outcome, heading, items: outcome.results.map((result) => item(result, site)) }
}

function isMatchedAsTyped({ results, corrected, unmatched }: Found): boolean {
  return results.length > 0 && corrected === null && unmatched.length === 0
}

function show(): void {
  const query = field.value
  const inCourse = find(course, SEARCH, t('In the course'))
  const inManual = find(manual, SEARCH.manual, t('In the manual'))
  const isManualFirst = isMatchedAsTyped(inManual) && (scope === 'manual' || !isMatchedAsTyped(inCourse))
  const [first, second] = isManualFirst ? [inManual, inCourse] : [inCourse, inManual]
  const status = query.trim() === '' ? suggestionText(course.examples()) : searchStatus(query, first)
  document.getElementById('count').textContent = status.trim()
  document.getElementById('found').replaceChildren(...first.items)
  const others = isMatchedAsTyped(second) ? second.items.slice(0, MAX_OTHERS) : []
  Object.assign(document.getElementById('elsewhere'), {
    textContent: second.heading,
    hidden: others.length === 0,
  })
  document.getElementById('also-found').replaceChildren(...others)
}

document.querySelector('form').addEventListener('submit', (event) => {
  event.preventDefault()
  show()
})
field.addEventListener('input', () => {
  show()
  // The address has the words for a reload, and for the way back from a result. Safari throws if it changes too often.
  const address = `?${new URLSearchParams({ words: field.value, ...(scope !== null && { in: scope }) })}`
  attempt(() => history.replaceState(null, '', address), undefined)
})
field.value = new URLSearchParams(location.search).get('words') ?? ''
show()
