/** Search in a lesson: words typed below the page, the places where they stand, one of them current. */
import { type Line, toned } from '../../../src/base/view.ts'
import { useKeys } from '../../hooks/keys.tsx'
import type { Say } from '../../hooks/notice.ts'
import { type Match, matchesIn, shownIn } from '../../lines/lesson/searching.ts'
import type { Place, Row } from '../../lines/pages.ts'
import type { LessonPage } from './lessonPage.ts'

export interface Search {
  readonly query: string
  /** The words are still being typed. */
  readonly isTyping: boolean
  /** Which of the places is current, from 0. */
  readonly at: number
  /** What was at the top of the page when the search began. */
  readonly from: Place
}

/** A place on the page where the words stand. */
interface Found {
  readonly block: string
  readonly match: Match
}

export function useLessonSearch(
  page: LessonPage,
  search: Search | null,
  change: (search: Search | null) => void,
  say: Say,
): readonly Found[] {
  const { query, at, from } = search ?? { query: '', at: 0, from: page.top }
  const find = (words: string): Found[] =>
    page.pieces.flatMap((piece) =>
      matchesIn(page.linesOf(piece), words).map((match) => ({ block: piece.id, match })),
    )
  const found = search === null ? [] : find(query)
  const look = (words: string): void => {
    const next = find(words)
    change({ query: words, isTyping: true, at: 0, from })
    show(next[0])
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
        if (found.length > 0) return change({ query, at, isTyping: false, from })
        if (query.trim() !== '') say(toned('warn', `Nothing in this lesson says "${query.trim()}".`))
        change(null)
      },
      erase: () => (query === '' ? leave() : look([...query].slice(0, -1).join(''))),
      eraseAll: () => look(''),
      clear: leave,
    },
    { isActive: search?.isTyping === true, typed: (text) => look(query + text) },
  )
  useKeys(
    'found',
    {
      next: go(1),
      previous: go(-1),
      again: () => change({ query: '', isTyping: true, at: 0, from: page.top }),
      clear: () => change(null),
    },
    { isActive: search?.isTyping === false },
  )
  return found
}

function placeOf({ block, match }: Found): Place {
  return { block, offset: match[0]!.line }
}

/** `match 3 of 7`. */
export function matchWords({ query, at }: Search, found: readonly Found[]): string {
  if (query.trim() === '') return ''
  return found.length === 0 ? 'no match' : `match ${Math.min(at, found.length - 1) + 1} of ${found.length}`
}

/** A line of the page in which what was found stands out. A sign at the margin points at the current place. */
export function withMatches({ block, offset, line }: Row, found: readonly Found[], current: number): Line {
  const ranges = (list: readonly Found[]): Match =>
    list.flatMap((one) => (one.block === block ? one.match.filter((range) => range.line === offset) : []))
  const mine = ranges(found.slice(current, current + 1))
  const others = ranges(found.filter((_, i) => i !== current))
  if (mine.length + others.length === 0) return line
  const marked = shownIn(shownIn(line, others, 'strong'), mine, 'go')
  if (mine.length === 0) return marked
  const [first, ...rest] = marked
  return [...toned('you', '›'), { ...first!, text: first!.text.slice(1) }, ...rest]
}
