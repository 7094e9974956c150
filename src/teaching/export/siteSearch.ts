/** Generates the scripts behind the website's search page. */

import { readFileSync } from 'node:fs'
import { stripControls } from '../../core/draw/controlCharacters.ts'
import { kitFile } from '../../host/files/kitFile.ts'
import type { Term } from '../../lessons/format/glossary.ts'
import { cellsOf, type Lesson } from '../../lessons/format/lesson.ts'
import { plainHeading } from '../../lessons/format/structure/headings.ts'
import type { Entry } from '../../lessons/search/entries.ts'
import { buildIndex } from '../../lessons/search/searchIndex.ts'
import type { SiteIndex, SiteIndexes } from '../../lessons/search/searchPage.ts'

/** A search entry and its URL, such as `09-two-phase-commit.html#in-doubt`. */
export interface LinkedEntry {
  readonly entry: Entry
  readonly link: string
}

/** The bundle of `src/lessons/search/searchPage.ts`. It is a classic script, because `file:` pages can't load modules. */
const SCRIPT = kitFile('searchPage.js')

export function searchScript(): string {
  return readFileSync(SCRIPT, 'utf8')
}

/** Returns the index as a script, because a page opened from `file:` can load scripts but can't fetch data. */
export function indexScript(
  course: readonly LinkedEntry[],
  terms: readonly Term[],
  manual: readonly LinkedEntry[] = [],
): string {
  const site: SiteIndexes = { ...indexEntries(course, terms), manual: indexEntries(manual, []) }
  return `var SEARCH = ${JSON.stringify(site)}\n`
}

function indexEntries(linked: readonly LinkedEntry[], terms: readonly Term[]): SiteIndex {
  const index = buildIndex(
    linked.map(({ entry }) => withoutControls(entry)),
    terms.map(withoutControls),
  )
  return { index, links: linked.map(({ link }) => stripControls(link)) }
}

function withoutControls<T>(value: T): T {
  return JSON.parse(JSON.stringify(value), (_, part) =>
    typeof part === 'string' ? stripControls(part) : part,
  )
}

/** Links each section to its heading or fold, or else to the one above it. */
export function linkSections(
  page: string,
  entries: readonly Entry[],
  anchors: readonly { readonly id: string; readonly title: string }[],
): LinkedEntry[] {
  let link = page
  return entries.map((entry) => {
    const anchor = anchors.filter(({ title }) => title === entry.section)[entry.repeat]
    if (anchor !== undefined) link = `${page}#${anchor.id}`
    return { entry, link }
  })
}

/** Returns the anchor of each interview question, under the title that it has in search results. */
export function questionAnchors(lesson: Lesson): { readonly id: string; readonly title: string }[] {
  return cellsOf(lesson).flatMap((cell) =>
    cell.kind === 'question' ? { id: `question-${cell.id}`, title: plainHeading(cell.question) } : [],
  )
}
