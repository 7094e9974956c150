/** Offers the runs behind a table or a chart, and adds the chosen one to the page as an ordinary cell. */

import { phrase, t } from '../../../src/core/base/text/language.ts'
import type { OfferedRun } from '../../../src/core/base/views/view.ts'
import { runsIn } from '../../../src/core/draw/records/recordTable.ts'
import { STARTS_RUN } from '../../../src/core/scenario/lines/script.ts'
import { cellsOf, isRun, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { isNote } from '../../../src/lessons/notebook/notes.ts'
import { openedSource } from '../../../src/lessons/run/figure/openedTrial.ts'
import type { Navigation } from '../../hooks/navigation.ts'
import { Choose } from '../Choose.tsx'
import type { DocumentModel } from './documentModel.ts'

const RANKS: { readonly [rank in NonNullable<OfferedRun['rank']>]: string } = {
  highest: phrase('highest'),
  median: phrase('median'),
  lowest: phrase('lowest'),
  true: '',
  false: '',
  missing: phrase('no value'),
}

/** `run` gets the id of the new cell. */
export function chooseRun(
  show: Navigation['show'],
  model: DocumentModel,
  id: string,
  run: (id: string) => void,
): void {
  const runs = runsIn(model.state(id).output)
  const below = lastToContinue(model.text, id)
  const choose = (index: number): void => {
    const saved = model.store(model.newEditable(below, 'scenario'), openedSource(runs[index]!))
    if (saved.kind === 'saved' && saved.id !== null) run(saved.id)
  }
  show(
    <Choose
      where={[t('Open a run')]}
      says={t('The run becomes a figure below {name}.', { name: model.figureName(below) ?? t('this cell') })}
      items={runs.map(({ label }) => label)}
      details={runs.map(({ rank }) => (rank && RANKS[rank] ? t(RANKS[rank]) : ''))}
      label={t('open')}
      choose={choose}
    />,
  )
}

/** A new cluster goes above the next one, because any cell in between would come to continue it. A lesson's own never do. */
function lastToContinue(lesson: Lesson, id: string): string {
  const cells = cellsOf(lesson).filter(isRun)
  const later = cells
    .slice(cells.findIndex((cell) => cell.id === id) + 1)
    .filter((cell) => lesson.isNotebook || (cell.own === 'scratch' && !isNote(cell)))
  const next = later.findIndex(
    (cell) => cell.kind === 'scenario' && STARTS_RUN.test(cell.commands[0]?.text ?? ''),
  )
  return (next < 0 ? later : later.slice(0, next)).at(-1)?.id ?? id
}
