/** The `manual` command, which lists the pages of the manual, prints one, or searches them. */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { anchorOf } from '../../../src/lessons/format/structure/headings.ts'
import {
  listEntries,
  listPages,
  type Manual,
  type ManualPage,
} from '../../../src/lessons/manual/manualPage.ts'
import { readManual } from '../../../src/lessons/manual/readManual.ts'
import { CourseSearch, type SearchResult } from '../../../src/lessons/search/courseSearch.ts'
import { buildIndex } from '../../../src/lessons/search/searchIndex.ts'
import { searchNote } from '../../../src/lessons/search/searchWording.ts'
import { UsageProblem } from '../../errors.ts'
import { resultHeading, snippetLines } from '../../lines/map/searchResults.ts'
import { definitionLines } from '../../lines/wrapAfter.ts'
import { type CliCommand, EXIT, type Io, print } from '../command.ts'
import { renderPage } from './renderPage.ts'

/** As many results as fit a small terminal. */
const MAX_RESULTS = 4

export const manual: CliCommand = {
  usage: 'manual [topic...]',
  says: 'list the pages of the manual, print one such as learn/prompt, or search them for words such as latePenalty',
  summary: 'read or search the manual',
  run(io, words) {
    const parts = readManual()
    const query = words.join(' ').trim()
    print(io, query === '' ? renderContents(io, parts) : lookUp(io, listPages(parts), query))
    return EXIT.good
  },
}

function renderContents({ columns }: Io, parts: Manual): Line[] {
  const column = Math.max(...listPages(parts).map(({ topic }) => topic.length))
  const lists = parts.flatMap(({ title, pages }) => {
    const rows = pages.map((page) => [page.topic, page.title] as const)
    return [toned('strong', title), ...definitionLines(rows, columns, column), []]
  })
  const advice = t('{command} TOPIC prints a page. Any other words search the manual.', {
    command: `${programName()} manual`,
  })
  return [...lists, ...wrapSpans(toned('dim', advice), columns)]
}

/** A topic may leave out its folder. If several pages then have that name, they are listed. */
function lookUp(io: Io, pages: readonly ManualPage[], query: string): Line[] {
  const [name = '', section] = query.toLowerCase().split('#')
  const named = pages.filter(({ topic }) => `/${topic}`.endsWith(`/${name.replace(/\.md$/, '')}`))
  if (named.length === 1) return renderPage(named[0]!, section, io.columns)
  if (named.length > 1) return renderContents(io, [{ title: query, pages: named }])
  const outcome = new CourseSearch(buildIndex(pages.flatMap(listEntries), [])).search(query)
  if (outcome.results.length === 0)
    throw new UsageProblem(`the manual has nothing on "${query}"`, `${programName()} manual lists its pages`)
  const note = searchNote(query, outcome)
  const blocks = outcome.results.slice(0, MAX_RESULTS).map((result) => renderResult(io, result))
  return [...(note === '' ? [] : [wrapSpans(plain(note), io.columns)]), ...blocks]
    .flatMap((block) => [[], ...block])
    .slice(1)
}

function renderResult({ columns }: Io, result: SearchResult): Line[] {
  const { id, section } = result.entry
  const topic = section === '' ? id : `'${id}#${anchorOf(section)}'`
  return [
    ...wrapSpans(resultHeading(result), columns),
    ...snippetLines(result, '    ', columns, 2),
    [...plain('    '), ...toned('code', `${programName()} manual ${topic}`)],
  ]
}
