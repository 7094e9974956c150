/** Finds and highlights text in rendered lines, including matches that span a line break. */
import { type Line, lineText, type Span, type Tone } from '../../../src/core/base/views/view.ts'

/** A range within one line, in UTF-16 code units. */
interface Range {
  readonly line: number
  readonly from: number
  readonly to: number
}

/** One occurrence of the query. It has one range for each line that it spans, from top to bottom. */
export type Match = readonly Range[]

/** Returns all matches from top to bottom, ignoring case, repeated whitespace and the bars beside cells. */
export function matchesIn(lines: readonly Line[], query: string): Match[] {
  const wanted = [...query.trim().replace(/\s+/g, ' ')].map(toLower).join('')
  if (wanted === '') return []
  const { text, positions } = flowOf(lines)
  const matches: Match[] = []
  for (let at = text.indexOf(wanted); at >= 0; at = text.indexOf(wanted, at + wanted.length))
    matches.push(rangesOf(positions.slice(at, at + wanted.length)))
  return matches
}

/** A position in the lines, or null for the space inserted between two lines. */
type Position = { readonly line: number; readonly column: number } | null

/** The lines joined into one normalized string, with the original position of each code unit. */
interface Flow {
  readonly text: string
  readonly positions: readonly Position[]
}

/**
 * Caches the flow for each list of lines. The page is searched on every key press, and the same lists are
 * reused until the content changes.
 */
const FLOW_CACHE = new WeakMap<readonly Line[], Flow>()

function flowOf(lines: readonly Line[]): Flow {
  return FLOW_CACHE.getOrInsertComputed(lines, () => buildFlow(lines))
}

function buildFlow(lines: readonly Line[]): Flow {
  const letters: string[] = []
  const positions: Position[] = []
  lines.forEach((line, i) => {
    const text = lineText(line)
    const margin = /^[\s│┃|#>•]*/.exec(text)![0].length
    // A line break between Chinese characters doesn't stand for a space.
    if (positions.at(-1) === null && UNSPACED.test(`${letters.at(-2)}${text[margin]}`)) {
      letters.pop()
      positions.pop()
    }
    for (let column = margin; column < text.length; column++) {
      const blank = /\s/.test(text[column]!)
      if (blank && (letters.length === 0 || letters.at(-1) === ' ')) continue
      letters.push(blank ? ' ' : toLower(text[column]!))
      positions.push({ line: i, column })
    }
    if (letters.length > 0 && letters.at(-1) !== ' ') {
      letters.push(' ')
      positions.push(null)
    }
  })
  return { text: letters.join(''), positions }
}

/** Lowercases a character unless that changes its length, which would shift the positions. */
function toLower(letter: string): string {
  const lower = letter.toLowerCase()
  return lower.length === letter.length ? lower : letter
}

function rangesOf(positions: readonly Position[]): Match {
  const ranges: { line: number; from: number; to: number }[] = []
  for (const position of positions) {
    if (position === null) continue
    const { line, column } = position
    const last = ranges.at(-1)
    if (last?.line === line) last.to = column + 1
    else ranges.push({ line, from: column, to: column + 1 })
  }
  return ranges
}

/** Returns the line with the given ranges highlighted in `tone`. */
export function shownIn(line: Line, ranges: readonly Pick<Range, 'from' | 'to'>[], tone: Tone): Line {
  const spans: Span[] = []
  let at = 0
  for (const span of line) {
    const end = at + span.text.length
    const cuts = [at, end, ...ranges.flatMap(({ from, to }) => [from, to])]
      .filter((cut) => cut >= at && cut <= end)
      .sort((a, b) => a - b)
    for (let i = 1; i < cuts.length; i++) {
      const [from, to] = [cuts[i - 1]!, cuts[i]!]
      if (from === to) continue
      const found = ranges.some((range) => range.from <= from && to <= range.to)
      spans.push({ text: span.text.slice(from - at, to - at), tone: found ? tone : span.tone })
    }
    at = end
  }
  return spans
}

const UNSPACED = /^[\u3000-\u9fff\uff00-\uffef]{2}$/
