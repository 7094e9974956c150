/** The screen that searches the whole course as the learner types. */
import { useMemo, useState } from 'react'
import { phrase, t } from '../../src/core/base/text/language.ts'
import { type Line, lineText, plain, toned } from '../../src/core/base/views/view.ts'
import { wrapSpans } from '../../src/core/draw/wrap.ts'
import type { SearchResult } from '../../src/lessons/search/courseSearch.ts'
import { openSearch } from '../../src/lessons/search/openSearch.ts'
import { resultCount, searchNote, suggestionText } from '../../src/lessons/search/searchWording.ts'
import { Frame } from '../components/Frame.tsx'
import { Panes } from '../components/Panes.tsx'
import { QueryBar, withoutLast } from '../components/QueryBar.tsx'
import type { Course } from '../course/course.ts'
import { useKeys } from '../hooks/keys.tsx'
import { useNavigation } from '../hooks/navigation.ts'
import { useRoom } from '../hooks/room.ts'
import { useTop } from '../hooks/scroll.ts'
import { resultHeading, resultPane, snippetLines } from '../lines/map/searchResults.ts'
import { markSelected, pane } from '../lines/panes.ts'
import { wrapAfter } from '../lines/wrapAfter.ts'
import { relabelBindings } from '../terminal/keys.ts'
import { Glossary } from './Glossary.tsx'

interface SearchProps {
  readonly course: Course
  /** The text that the learner has already typed. */
  readonly typed: string
}

const INVITATION = phrase(
  'Search the lessons, exercises and glossary. Type a term, an abbreviation, a question or the number of a lesson.',
)
const OPEN_LABELS = {
  lesson: phrase('open the lesson here'),
  exercise: phrase('open the exercise'),
  incident: phrase('open the incident'),
  glossary: phrase('open the glossary'),
}
const ROWS_PER_RESULT = 3
/** The width from which the selected result gets a longer quotation beside the list. */
const TWO_PANES = 120

export function Search({ course, typed }: SearchProps) {
  const { visit, show, back } = useNavigation()
  const [search] = useState(() => openSearch(course))
  const [query, setQuery] = useState(typed)
  const [at, setAt] = useState(0)
  const outcome = useMemo(() => search.search(query), [search, query])
  const { results } = outcome
  const marked = results[at]?.entry
  const isEmpty = query.trim() === ''

  const { width, paneHeight } = useRoom(1)
  const previewWidth = width < TWO_PANES ? 0 : Math.floor(width * 0.4)
  const note = isEmpty
    ? toned('plain', `${t(INVITATION)}\n\n${suggestionText(search.examples())}`)
    : toned('warn', searchNote(query, outcome))
  const title = isEmpty ? t('The whole course') : t('Results')
  const list = useResultList({ results, at, title, note, width: width - previewWidth })

  const edit = (text: string): void => {
    setQuery(text)
    setAt(0)
  }
  const move = (by: number): void => setAt(Math.max(0, Math.min(results.length - 1, at + by)))
  const open = (): void => {
    if (marked === undefined) return
    const { kind, id, section, repeat } = marked
    if (kind === 'glossary') return show(<Glossary course={course} word={id} />)
    // A lesson that was asked for by its number opens where the learner left it, as it does from the map.
    const resumes = kind !== 'lesson' || (section === '' && /^\d+$/.test(query.trim()))
    visit(resumes ? { kind, id } : { kind, id, section, repeat })
  }
  useKeys(
    'courseSearch',
    {
      open,
      up: () => move(-1),
      down: () => move(1),
      pageUp: () => move(-list.pageSize),
      pageDown: () => move(list.pageSize),
      erase: () => edit(withoutLast(query)),
      eraseWord: () => edit(query.replace(/\S*\s*$/, '')),
      eraseAll: () => edit(''),
      back,
    },
    { typed: (text) => edit(query + text) },
  )

  const labels = marked === undefined ? { open: '', up: '' } : { open: OPEN_LABELS[marked.kind] }
  const preview = previewWidth === 0 ? [] : resultPane(results[at], previewWidth, paneHeight)
  return (
    <Frame
      where={[t('Search')]}
      status={isEmpty ? '' : resultCount(outcome)}
      keys={relabelBindings('courseSearch', labels)}
      bar={<QueryBar text={query} />}
      hasPanes
    >
      <Panes left={list.lines} right={preview} />
    </Frame>
  )
}

interface ResultList {
  readonly results: readonly SearchResult[]
  /** The index of the selected result. */
  readonly at: number
  readonly title: string
  /** The text above the results, which may be empty. */
  readonly note: Line
  readonly width: number
}

/** Draws the pane of results, scrolled to the selected one. `pageSize` is the number of results that fit. */
function useResultList({ results, at, title, note, width }: ResultList): { lines: Line[]; pageSize: number } {
  const { paneHeight, textWidth } = useRoom(1)
  const innerWidth = width - 2
  const noteLines = lineText(note) === '' ? [] : wrapAfter(' ', note, Math.min(textWidth, innerWidth - 1))
  const pageSize = Math.max(1, Math.floor((paneHeight - 2 - noteLines.length) / ROWS_PER_RESULT))
  const top = useTop(at, results.length, pageSize)
  const shown = useMemo(
    () => results.slice(top, top + pageSize).map((result) => resultRows(result, innerWidth)),
    [results, top, pageSize, innerWidth],
  )
  const rows = shown.flatMap(({ heading, snippet }, i) => [
    ...headingLines(heading, top + i === at, innerWidth),
    ...snippet,
  ])
  const below = results.length - top - pageSize
  const lines = pane([...noteLines, ...rows], {
    title,
    note: below > 0 ? t('{n} more', { n: below }) : '',
    width,
    height: paneHeight,
    tone: 'you',
    padding: 0,
  })
  return { lines, pageSize }
}

/** A long heading takes rows from the quotation, so that every result has the same height. */
function resultRows(result: SearchResult, width: number): { heading: Line[]; snippet: Line[] } {
  const heading = wrapSpans(resultHeading(result), width - 4).slice(0, ROWS_PER_RESULT)
  return { heading, snippet: snippetLines(result, '     ', width - 1, ROWS_PER_RESULT - heading.length) }
}

function headingLines(heading: readonly Line[], isSelected: boolean, width: number): Line[] {
  if (!isSelected) return heading.map((line) => [...plain('   '), ...line])
  return heading.map((line, row) => markSelected([...plain(row === 0 ? ' ▸ ' : '   '), ...line], width))
}
