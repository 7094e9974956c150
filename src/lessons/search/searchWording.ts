/** The sentences that the terminal and the website show around search results. */

import { t, tn } from '../../core/base/text/language.ts'
import { commaList, sentences } from '../../core/base/text/phrasing.ts'
import { CLAIM_PREFIX } from './claimPrefix.ts'
import type { SearchOutcome } from './courseSearch.ts'
import type { Entry } from './entries.ts'
import type { Snippet } from './snippet.ts'

/** Returns where a result is, such as `08 Locks` or `Glossary`. */
export function resultPlace({ kind, source }: Entry): string {
  return { lesson: source, exercise: t('Exercise'), incident: t('Incident'), glossary: t('Glossary') }[kind]
}

/** Returns a result's title, such as `08 Locks · Fencing tokens`. */
export function resultTitle(entry: Entry, separator = ' · '): string {
  return entry.section === '' ? resultPlace(entry) : `${resultPlace(entry)}${separator}${entry.section}`
}

export function resultCount({ results: { length } }: SearchOutcome): string {
  return length === 0 ? t('no results') : tn(length, '{n} result', '{n} results')
}

/** Returns the sentences above the results on the website. */
export function searchStatus(query: string, outcome: SearchOutcome): string {
  const count = outcome.results.length === 0 ? '' : t('{text}.', { text: resultCount(outcome) })
  return sentences([count, searchNote(query, outcome)])
}

export function suggestionText(queries: readonly string[]): string {
  return queries.length === 0 ? '' : t('Try {queries}.', { queries: quotedList(queries) })
}

/** Explains an empty result, a corrected typo or an ignored word. Returns an empty string if there is none. */
export function searchNote(
  query: string,
  { results, corrected, unmatched, suggestions }: SearchOutcome,
): string {
  if (results.length === 0)
    return sentences([t('Nothing matches "{query}".', { query: query.trim() }), suggestionText(suggestions)])
  return sentences([
    corrected === null ? '' : t('Showing results for "{query}".', { query: corrected }),
    unmatched.length === 0 ? '' : t('Ignored {words}: no match.', { words: quotedList(unmatched) }),
  ])
}

/** Splits a snippet at its marks. The pieces at odd positions are the matches. */
export function snippetPieces({ text, marks }: Snippet): string[] {
  const cuts = [0, ...marks.flat()]
  const [first = '', ...rest] = cuts.map((from, i) => text.slice(from, cuts[i + 1]))
  const opening = first.startsWith(CLAIM_PREFIX)
    ? t('Is this true? {statement}', { statement: first.slice(CLAIM_PREFIX.length) })
    : first
  return [opening, ...rest]
}

function quotedList(all: readonly string[]): string {
  return commaList(all.map((words) => t('"{words}"', { words })))
}
