/** Sums up the verdicts of a notebook's cells, and compares them with those that the cells expect. */
import { say, t } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import { protocols } from '../../../src/core/protocols/index.ts'
import { initialSetting } from '../../../src/lessons/format/figure/controls.ts'
import { figureSpecOf } from '../../../src/lessons/format/figure/figureSpec.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { uncheckedProperties } from '../../../src/lessons/notebook/uncheckedProperties.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import { statedFor, wrongVerdictsIn } from '../../../src/lessons/run/cellWarnings.ts'
import type { ExportInput } from '../../../src/teaching/export/index.ts'
import { describeFigure } from '../figure/describeFigure.ts'

/** Names the cells that have a wrong verdict under any setting, which a page shows only once a reader selects it. */
export function wrongVerdictWords({ lesson, cells, variants }: ExportInput): string[] {
  return cells.flatMap(({ cell, figure }) => {
    const figures = [figure ?? [], Object.values(variants?.get(cell.id) ?? {})].flat()
    const warnings = wrongVerdictsIn(figures.flatMap(({ views }) => views))
    return warnings.map((text) => `${lesson.file}:${cell.line}: ${say(text)}`)
  })
}

/** A design's figures are far below its code, so this sums them up, as in `Figure 1: violated · Figure 2: held`. */
export function designLine(notebook: Lesson, states: readonly CellState[]): Line {
  const all = states.flatMap(({ cell, verdicts }) => {
    if (cell.kind !== 'scenario' || verdicts.length === 0) return []
    const name = describeFigure(notebook, cell)?.name ?? ''
    const stated = statedFor({ cell, setting: initialSetting(figureSpecOf(cell).controls) })
    const has = (kind: string): boolean => verdicts.some((one) => one.kind === kind)
    if (has('broken'))
      return [toned(stated === 'violated' ? 'plain' : 'bad', t('{name}: violated', { name }))]
    if (has('gaveUp')) return [toned('warn', t('{name}: gave up', { name }))]
    if (stated === 'violated') return [toned('warn', t('{name}: held, but should be violated', { name }))]
    return [toned('plain', t('{name}: held', { name }))]
  })
  const unchecked = uncheckedProperties(notebook, protocols)
  if (unchecked !== null) all.push(toned('warn', unchecked))
  if (all.length === 0) return toned('good', t('Every cell has run.'))
  return all.flatMap((line, i) => (i === 0 ? line : [...toned('dim', ' · '), ...line]))
}
