/** Lays out the levels of a breadth-first search as rows of dots, for the terminal and the website. */
import { t, tn } from '../../base/text/language.ts'
import type { SceneLevels } from '../../base/views/scene.ts'

export interface LevelRow {
  readonly label: string
  readonly count: number
  readonly dots: number
  readonly age: 'old' | 'new' | 'future'
  /** Whether the last dot is the state that violates the property. */
  readonly violates: boolean
}

/** If a level has more than `maxDots` states, a dot stands for several. */
export function levelRows(
  { counts, reached, isViolated }: SceneLevels,
  maxDots: number,
): { rows: LevelRow[]; caption: string } {
  const unit = Math.ceil(Math.max(...counts) / maxDots)
  const found = counts.slice(0, reached + 1).reduce((sum, count) => sum + count)
  const rows = counts.map(
    (count, level): LevelRow => ({
      label: level === 0 ? t('start') : tn(level, '{n} step', '{n} steps'),
      count,
      dots: Math.ceil(count / unit),
      age: level < reached ? 'old' : level === reached ? 'new' : 'future',
      violates: isViolated && level === counts.length - 1,
    }),
  )
  const key = tn(unit, 'Each dot is {n} state.', 'Each dot is {n} states.')
  return { rows, caption: t('{key} Found so far: {found}', { key, found }) }
}
