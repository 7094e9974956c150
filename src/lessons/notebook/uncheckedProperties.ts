/** Finds the properties that a notebook's protocols declare, but that none of its cells checks. */
import { t } from '../../core/base/text/language.ts'
import { commaList } from '../../core/base/text/phrasing.ts'
import type { Protocol } from '../../core/world/model.ts'
import { wordsOf } from '../format/figure/parseControls.ts'
import { cellsOf, type Lesson } from '../format/lesson.ts'

/** Returns a sentence that names them, or null if there are none. `protocols` must include the notebook's. */
export function uncheckedProperties(notebook: Lesson, protocols: readonly Protocol[]): string | null {
  const commands = cellsOf(notebook)
    .flatMap((cell) => (cell.kind === 'scenario' ? cell.commands : []))
    .map(({ text }) => wordsOf(text).filter((word) => !word.includes('=')))
  const isBare = (command: string): boolean => commands.some((words) => words.join() === command)
  const isChecked = ({ name, judge }: Protocol['properties'][number]): boolean =>
    commands.some((words) => words.includes(name)) ||
    isBare('fuzz') ||
    isBare('check') ||
    (isBare('explore') && judge.kind === 'always')
  const names = protocols
    .filter(({ inNotebook }) => inNotebook)
    .flatMap(({ properties }) => properties.filter((one) => !isChecked(one)).map(({ name }) => name))
  return names.length === 0 ? null : t('No cell checks {names}.', { names: commaList(names) })
}
