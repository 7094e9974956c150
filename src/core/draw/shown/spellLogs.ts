/** Draws the logs in a table of variables, with each entry under its index and above its term, in the usual brackets. */
import { t } from '../../base/text/language.ts'
import type { Scene } from '../../base/views/scene.ts'
import { type Line, termTone, toned } from '../../base/views/view.ts'
import { conflictsOf, entryAt } from '../nodeChanges.ts'
import { beside, cell, widest } from '../pictures/cells.ts'
import { trimLine } from './fitColumns.ts'
import { termName, type VariableRow } from './variableRows.ts'

/** Each node takes two rows, so more of them would crowd out the words. */
const MAX_NODES = 4

/** Returns null if the logs don't fit, have no terms, or have gaps or snapshots, for which the short notation has signs. */
export function spellLogs(
  rows: readonly (VariableRow & { readonly step: number })[],
  scenes: readonly Scene[],
  width: number,
): { indexes: Line; entries: Line[]; terms: Line[] } | null {
  const { nodes, shown } = scenes[0]!
  const logs = rows.map(({ node }) => node.log ?? [])
  const isPlain =
    rows.every(({ node }) => node.logStart === 1) && logs.flat().every((entry) => entry?.term !== undefined)
  const length = Math.max(...logs.map((log) => log.length))
  if (!isPlain || length === 0 || nodes.length > MAX_NODES) return null
  const columns = Array.from({ length }, (_, i) => [
    toned('dim', t('index {n}', { n: i + 1 })),
    ...rows.flatMap(({ node, step }): Line[] => {
      const entry = entryAt(node, i + 1)
      if (!entry) return [[], []]
      const isConflict = conflictsOf(scenes[step]!.nodes, node).includes(i + 1)
      const tone = isConflict ? 'bad' : node.mood === 'down' ? 'dim' : termTone(entry.term!, entry.committed)
      const text = entry.committed ? `[${entry.text}]${isConflict ? ' ≠' : ''}` : `(${entry.text})`
      return [cell(tone, text), toned('dim', `${termName(shown?.letter ?? '')} ${entry.term}`)]
    }),
  ])
  const [indexes = [], ...lines] = beside(columns, 1).map(trimLine)
  if (widest([indexes, ...lines]) > width) return null
  return { indexes, entries: lines.filter((_, i) => i % 2 === 0), terms: lines.filter((_, i) => i % 2 === 1) }
}
