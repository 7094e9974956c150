/** Parses a cell's `# Show:` lines. Whether the protocol has an item is known only once the cell has run. */
import { headingOf, type ShowItem } from '../../../core/draw/shown/selection.ts'
import type { RunCell } from '../lesson.ts'
import { figureComments } from './figureComments.ts'
import type { ControlProblem } from './parseControls.ts'

/** An invalid item is left out, because any comment is valid; `audit` reports it. */
export function parseShow(cell: RunCell): {
  readonly items: readonly ShowItem[]
  readonly problems: readonly ControlProblem[]
} {
  const items: ShowItem[] = []
  const problems: ControlProblem[] = []
  for (const { text, line } of cell.kind === 'scenario' ? figureComments(cell.source).shows : [])
    for (const written of text.split(',').filter((one) => one.trim() !== '')) {
      const words = written.trim().split(/\s+/)
      const as = words.includes('as', 1) ? words.indexOf('as', 1) : words.length
      const end =
        words[0] === 'send' && words.includes('with', 2) ? Math.min(as, words.indexOf('with', 2)) : as
      const types = ['send', 'got'].includes(words[0]!) ? words.slice(1, end) : []
      const [name = '', ...nodes] = (types.length > 0 ? words[0]! : words.slice(0, as).join(' ')).split('@')
      const item: ShowItem = {
        name,
        ...(nodes.length > 0 && { nodes }),
        types,
        ...(end < as && { promoted: words.slice(end + 1, as) }),
        heading: as < words.length ? words.slice(as + 1).join(' ') : null,
        line: cell.line + line,
      }
      const [flaw, remedy] = flawOf(item, items) ?? []
      if (remedy === undefined) items.push(item)
      else problems.push({ line: item.line, message: `"${words.join(' ')}" in "# Show:" ${flaw}`, remedy })
    }
  return { items, problems }
}

function flawOf(
  item: ShowItem,
  earlier: readonly ShowItem[],
): readonly [flaw: string, remedy: string] | null {
  if (item.heading === '') return ['has no name after "as"', 'write ITEM as NAME']
  if (item.heading !== null && item.name === 'send' && item.types.length > 1)
    return ['gives several types of message one name', 'write send TYPE as NAME for each of them']
  if (earlier.some((one) => headingOf(one) === headingOf(item)))
    return ['has the same name as an earlier item', 'remove it, or rename it with "as"']
  return null
}
