/** Lays out the values that TypeScript prints for a reader. Recorded and piped output keeps them on one line. */
import { type Line, lineText, type View } from '../../core/base/views/view.ts'
import { textWidth } from '../../core/draw/wrap.ts'

/** Spaces values as source code does, and breaks those that are too wide between their entries. */
export function withIndentedValues(view: View, width: number): View {
  if (view.kind === 'stack')
    return { ...view, views: view.views.map((part) => withIndentedValues(part, width)) }
  if (view.kind !== 'lines') return view
  const { values = [], ...rest } = view
  return {
    ...rest,
    lines: view.lines.flatMap((line, i) => (values.includes(i) ? valueLines(line, width) : [line])),
  }
}

/** Matches an entry that ends in a collection: all up to its opening bracket, its contents, and its closing bracket. */
const COLLECTION = /^((?:"(?:[^"\\]|\\.)*"|[^"[{])*[[{])(.+)([\]}])$/

function valueLines(line: Line, width: number): Line[] {
  const text = lineText(line)
  if (line.length !== 1 || !/^(?:\w*\{.*\}|\[.*\])$/.test(text)) return [line]
  return rowsOf(text, width).map((row) => [{ text: row, tone: 'plain', marking: 'data' }])
}

/** A row holds one collection, or as many simple entries as fit. */
function rowsOf(text: string, width: number, comma = ''): string[] {
  const flat = spaced(text) + comma
  const [, opening, contents = '', closing] = COLLECTION.exec(text) ?? []
  if (opening === undefined || textWidth(flat) <= width) return [flat]
  const rows: string[] = []
  let isRowOpen = false
  for (const entry of outerEntries(contents)) {
    const isSimple = !COLLECTION.test(entry)
    const joined = `${rows.at(-1)} ${spaced(entry)},`
    if (isRowOpen && isSimple && textWidth(joined) <= width - 2) rows[rows.length - 1] = joined
    else rows.push(...rowsOf(entry, width - 2, ','))
    isRowOpen = isSimple
  }
  return [spaced(opening), ...rows.map((row) => `  ${row}`), closing + comma]
}

/** Also drops the quotes of keys that need none. */
function spaced(text: string): string {
  return text.replace(/"(?:[^"\\]|\\.)*":?|,(?=\S)|=>/g, (part) => {
    if (part === '=>') return ' => '
    return part.endsWith('"') ? part : `${part.replace(/^"([A-Za-z_$][\w$]*)":$/, '$1:')} `
  })
}

/** Splits at the commas that are outside any string or bracket. */
function outerEntries(text: string): string[] {
  const entries: string[] = []
  let [depth, start] = [0, 0]
  for (const { 0: token, index } of text.matchAll(/"(?:[^"\\]|\\.)*"|[[\]{}(),]/g)) {
    if ('[{('.includes(token)) depth++
    else if (']})'.includes(token)) depth--
    else if (token === ',' && depth === 0) {
      entries.push(text.slice(start, index))
      start = index + 1
    }
  }
  return [...entries, text.slice(start)]
}
