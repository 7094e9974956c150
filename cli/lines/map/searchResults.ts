/** Renders a search result, for both the search screen and the `search` command. */
import { type Line, lineText, plain, type Span, toned } from '../../../src/core/base/views/view.ts'
import { safeLine, wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { SearchResult } from '../../../src/lessons/search/courseSearch.ts'
import { resultPlace, snippetPieces } from '../../../src/lessons/search/searchWording.ts'
import { pane } from '../panes.ts'
import { wrapAfter } from '../wrapAfter.ts'

export const MAX_SNIPPET = 145

export function resultHeading({ entry }: SearchResult): Line {
  const place = safeLine(resultPlace(entry))
  if (entry.section === '') return toned('strong', place)
  return [...plain(place), ...toned('dim', ' · '), ...toned('strong', safeLine(entry.section))]
}

/** Quotes about `length` characters of a result, with the matching words emphasized. */
function resultSnippet(result: SearchResult, length: number): Line {
  return snippetPieces(result.snippet(length)).flatMap((text, i) =>
    text === '' ? [] : toned(i % 2 === 1 ? 'you' : 'dim', safeLine(text)),
  )
}

/** Quotes as much of a result as fits in `rows` lines, after `indent`. */
export function snippetLines(result: SearchResult, indent: string, width: number, rows: number): Line[] {
  for (let length = Math.min(MAX_SNIPPET, rows * (width - indent.length)); length >= 10; length -= 8) {
    const snippet = resultSnippet(result, length)
    const lines = snippet.length === 0 ? [] : wrapAfter(indent, snippet, width)
    if (lines.length <= rows) return lines
  }
  return []
}

/** Quotes the selected result from its matching paragraph on, as far as there is room. */
export function resultPane(result: SearchResult | undefined, width: number, height: number): Line[] {
  if (result === undefined) return pane([], { title: '', width, height })
  const { section, paragraphs } = result.entry
  const match = resultSnippet(result, width * height).map(
    (span): Span => (span.tone === 'dim' ? { ...span, tone: 'plain' } : span),
  )
  const at = paragraphs.indexOf(lineText(match))
  const lines = [
    ...(section === '' ? [] : [...wrapSpans(toned('strong', section), width - 4), []]),
    ...wrapSpans(match, width - 4),
  ]
  for (const paragraph of at < 0 ? [] : paragraphs.slice(at + 1)) {
    const next = [[], ...wrapSpans(toned('dim', paragraph), width - 4)]
    if (lines.length + next.length > height - 2) break
    lines.push(...next)
  }
  return pane(lines, { title: resultPlace(result.entry), width, height })
}
