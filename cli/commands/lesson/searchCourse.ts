/** The `search` command, which searches the lessons, exercises, incidents and glossary. */

import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { shellText } from '../../../src/host/files/shellWord.ts'
import { practiceIncidents } from '../../../src/lessons/format/incident/loadIncidents.ts'
import type { SearchOutcome, SearchResult } from '../../../src/lessons/search/courseSearch.ts'
import { openSearch } from '../../../src/lessons/search/openSearch.ts'
import {
  resultCount,
  resultTitle,
  searchNote,
  suggestionText,
} from '../../../src/lessons/search/searchWording.ts'
import { readExercises } from '../../course/exercises/readExercises.ts'
import { readLessons } from '../../course/readLessons.ts'
import { UsageProblem } from '../../errors.ts'
import { learnCommand } from '../../lines/learnCommand.ts'
import { MAX_SNIPPET, resultHeading, snippetLines } from '../../lines/map/searchResults.ts'
import { type CliCommand, EXIT, type Io, print, printJson } from '../command.ts'
import { useCourse } from '../useCourse.ts'

/** The rows of a small terminal, less two for the shell, so that the best result doesn't scroll away. */
const SCREEN_ROWS = 22

export const searchCourse: CliCommand = {
  usage: 'search [words...]',
  says: 'search the lessons, exercises and glossary for a term, an abbreviation or a question',
  summary: 'search the whole course',
  options: [
    ['--all', 'list up to 40 results instead of one screen'],
    ['--json', 'print JSON, with the same results as --all'],
  ],
  run(io, words, options) {
    const { lessons, problems } = readLessons()
    const search = openSearch({ lessons, exercises: readExercises(), incidents: practiceIncidents() })
    const query = words.join(' ').trim()
    if (query === '')
      throw new UsageProblem(
        'there is nothing to search for',
        `${programName()} search WORDS searches the course. ${suggestionText(search.examples())}`.trim(),
      )
    for (const problem of problems) io.err(`not searched, because it is not valid: ${problem}\n`)
    if (io.interactive && options['json'] !== true && options['all'] !== true)
      return useCourse(io, async (course) =>
        (await import('../../screens/ui.tsx')).showResults(course, query, io),
      )
    const outcome = search.search(query)
    if (options['json'] === true)
      printJson(io, { query, ...outcome, results: outcome.results.map(resultJson) })
    else print(io, outcomeLines(io, query, outcome, options['all'] === true ? Infinity : SCREEN_ROWS))
    return EXIT.good
  },
}

function resultJson({ entry: { kind, id, lesson, section }, snippet }: SearchResult): object {
  return { kind, id, lesson, section, text: snippet(MAX_SNIPPET).text }
}

/** Lists as many whole results as fit in `rows`, and at least one. */
function outcomeLines(io: Io, query: string, outcome: SearchOutcome, rows: number): Line[] {
  const blocks = outcome.results.map((result, i) => resultLines(io, result, i + 1))
  const sentence = (text: string): Line[][] => (text === '' ? [] : [wrapSpans(plain(text), io.columns)])
  for (let n = blocks.length; ; n--) {
    const count =
      n < blocks.length
        ? t('The best {n} of {results}; --all lists the rest.', { n, results: resultCount(outcome) })
        : ''
    const parts = [...sentence(searchNote(query, outcome)), ...blocks.slice(0, n), ...sentence(count)]
    const lines = parts.flatMap((block) => [[], ...block]).slice(1)
    if (lines.length <= rows || n <= 1) return lines
  }
}

function resultLines({ columns, aloud }: Io, result: SearchResult, position: number): Line[] {
  const { kind, id, section } = result.entry
  const indent = aloud ? '' : '    '
  const commands = {
    lesson: learnCommand(id, section),
    exercise: `${programName()} open ${id}`,
    incident: `${programName()} incident ${id}`,
    glossary: `${programName()} glossary ${shellText(id)}`,
  }
  const heading = aloud
    ? plain(t('Result {position}: {title}.', { position, title: resultTitle(result.entry, ', ') }))
    : resultHeading(result)
  return [
    ...wrapSpans(heading, columns),
    ...snippetLines(result, indent, columns, 2),
    // The command is never wrapped, so that it can be copied.
    [...plain(aloud ? t('To open it: ') : indent), ...toned('code', commands[kind])],
  ]
}
