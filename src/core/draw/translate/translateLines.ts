/** Translates lines of text. A listing wraps its paragraphs before they are stored, so they are joined first. */
import type { Say } from '../../base/text/language.ts'
import { data } from '../../base/text/localizableText.ts'
import { type Line, lineText, plain, type Span } from '../../base/views/view.ts'
import { LISTING_WIDTH, lineWidth, mergeCells, wrapSpans } from '../wrap.ts'

export function translateLines(lines: readonly Line[], say: Say): readonly Line[] {
  const saySpan = (span: Span): Span => (span.tone === 'code' ? span : { ...span, ...data(say(span)) })
  return paragraphsOf(lines).flatMap((rows) => {
    if (rows.length === 1) return [rows[0]!.map(saySpan)]
    const words = mergeCells(rows.flatMap((row, i) => [...(i > 0 ? plain(' ') : []), ...withoutIndent(row)]))
    const [joined, apart] = [words.map(saySpan), rows.map((row) => row.map(saySpan))]
    const [first = [], rest = []] = rows.map((row) => plain(/^ */.exec(lineText(row))![0]))
    return lettersIn([joined]) < lettersIn(apart) ? wrapSpans(joined, LISTING_WIDTH, { first, rest }) : apart
  })
}

/** A line continues the one above if it begins no item, and its first word would not have fitted there. */
function paragraphsOf(lines: readonly Line[]): readonly (readonly Line[])[] {
  const paragraphs: Line[][] = []
  for (const [i, line] of lines.entries()) {
    const [word = ''] = lineText(line).trim().split(' ')
    const room = LISTING_WIDTH - lineWidth(lines[i - 1] ?? [])
    const isMarked = [...line, ...(lines[i - 1] ?? [])].some(({ marking }) => marking !== undefined)
    if (i > 0 && !isMarked && room >= 0 && word.length >= room && !/^(?:|[-+]|\d+\.)$/.test(word))
      paragraphs.at(-1)!.push(line)
    else paragraphs.push([line])
  }
  return paragraphs
}

function lettersIn(lines: readonly Line[]): number {
  return lines
    .map(lineText)
    .join('')
    .replace(/[^a-z]/g, '').length
}

function withoutIndent(line: Line): Line {
  const [first, ...rest] = line.slice(line.findIndex(({ text }) => text.trim() !== ''))
  return first === undefined ? [] : [{ ...first, text: first.text.trimStart() }, ...rest]
}
