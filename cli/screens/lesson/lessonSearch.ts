/** Incremental search within a lesson. */

import { t } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import { withoutLast } from '../../components/QueryBar.tsx'
import { useKeys } from '../../hooks/keys.tsx'
import type { Notify } from '../../hooks/notice.ts'
import { type Match, matchesIn, shownIn } from '../../lines/lesson/searching.ts'
import type { Place, Row } from '../../lines/pages.ts'
import type { LessonPage } from './lessonPage.ts'

export interface Search {
  readonly query: string
  /** Whether the query is still being typed. */
  readonly isTyping: boolean
  /** Whether only the cells' commands match the query, so that the page has to show them. */
  readonly isInCommands?: boolean
  /** The index of the current match. */
  readonly at: number
  /** The scroll position when the search began. */
  readonly from: Place
}

/** A match and the block that contains it. */
export interface Found {
  readonly block: string
  readonly match: Match
}

export function useLessonSearch(
  page: LessonPage,
  search: Search | null,
  change: (search: Search | null) => void,
  notify: Notify,
): readonly Found[] {
  const { query, at, from, isInCommands = false } = search ?? { query: '', at: 0, from: page.top }
  const find = (words: string, showsCommands: boolean): Found[] =>
    page.pieces.flatMap((piece) =>
      matchesIn(page.linesOf(piece, showsCommands), words).map((match) => ({ block: piece.id, match })),
    )
  const found = search === null ? [] : find(query, isInCommands)
  const setQuery = (words: string): void => {
    const [inText] = find(words, false)
    const first = inText ?? find(words, true)[0]
    change({ query: words, isTyping: true, at: 0, from, isInCommands: first !== inText })
    show(first)
  }
  const show = (one: Found | undefined): void => {
    if (one !== undefined) page.showLine(placeOf(one))
  }
  const go = (by: 1 | -1) => (): void => {
    if (search === null || found.length === 0) return
    const next = (at + by + found.length) % found.length
    change({ ...search, at: next })
    show(found[next])
  }

  const leave = (): void => {
    page.goTo(from)
    change(null)
  }

  useKeys(
    'search',
    {
      go() {
        page.showAll()
        if (found.length > 0) return change({ query, at, isTyping: false, from, isInCommands })
        if (query.trim() !== '')
          notify(toned('warn', t('Nothing in this lesson matches "{query}".', { query: query.trim() })))
        change(null)
      },
      erase: () => (query === '' ? leave() : setQuery(withoutLast(query))),
      eraseAll: () => setQuery(''),
      clear: leave,
    },
    { isActive: search?.isTyping === true, typed: (text) => setQuery(query + text) },
  )
  useKeys(
    'found',
    {
      next: go(1),
      previous: go(-1),
      find: () => change({ query: '', isTyping: true, at: 0, from: page.top }),
      clear: () => change(null),
    },
    { isActive: search?.isTyping === false },
  )
  return found
}

function placeOf({ block, match }: Found): Place {
  return { block, offset: match[0]!.line }
}

/** Returns a status such as `match 3 of 7`. */
export function matchWords({ query, at }: Search, found: readonly Found[]): string {
  if (query.trim() === '') return ''
  return found.length === 0
    ? t('no match')
    : t('match {at} of {all}', { at: Math.min(at, found.length - 1) + 1, all: found.length })
}

/** Highlights the matches in a row and marks the current match with a pointer in the margin. */
export function withMatches({ block, offset, line }: Row, found: readonly Found[], current: number): Line {
  const ranges = (list: readonly Found[]): Match =>
    list.flatMap((one) => (one.block === block ? one.match.filter((range) => range.line === offset) : []))
  const selected = ranges(found.slice(current, current + 1))
  const others = ranges(found.filter((_, i) => i !== current))
  if (selected.length + others.length === 0) return line
  const marked = shownIn(shownIn(line, others, 'strong'), selected, 'go')
  if (selected.length === 0) return marked
  const [first, ...rest] = marked
  return [...toned('you', '›'), { ...first!, text: first!.text.slice(1) }, ...rest]
}
