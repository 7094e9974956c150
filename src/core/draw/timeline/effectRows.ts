/** Describes the effects that a timeline usually leaves out, and inserts their rows where they happened. */

import { counted, type LocalizableText, sentence, shortened } from '../../base/text/localizableText.ts'
import type { TimelineRow } from '../../base/views/view.ts'
import { isHiddenField } from '../../node/hiddenField.ts'
import type { DiskEffect } from '../../world/disk.ts'
import { brief } from '../state.ts'

/**
 * Merges the rows that `rowsOf` returns for each step into that step's rows, by their `effect`. An effect that
 * already has a row doesn't get a second one.
 */
export function withEffectRows(
  rows: readonly TimelineRow[],
  rowsOf: (step: number) => readonly Required<Pick<TimelineRow, 'effect' | 'what'>>[],
): TimelineRow[] {
  return [...Map.groupBy(rows, ({ step }) => step)].flatMap(([step, own]) => {
    for (const { effect, what } of rowsOf(step)) {
      if (own.some((row) => row.effect === effect)) continue
      const next = own.findIndex((row) => (row.effect === undefined ? endsStep(row) : row.effect > effect))
      own.splice(next < 0 ? own.length : next, 0, { label: '', step, what, effect })
    }
    return own
  })
}

export function endsStep({ what }: Pick<TimelineRow, 'what'>): boolean {
  return what.kind === 'mark' && (what.mark === 'throw' || what.mark === 'crash' || what.mark === 'doubt')
}

export function isShownWrite(effect: DiskEffect): boolean {
  return !('key' in effect && isHiddenField(effect.key))
}

export function diskEffectText(effect: DiskEffect): LocalizableText {
  switch (effect.kind) {
    case 'write':
      return shortened(sentence`writes ${effect.key}=${brief(effect.value)}`, MAX_LENGTH)
    case 'delete':
      return shortened(sentence`deletes ${effect.key}`, MAX_LENGTH)
    case 'dropPrefix':
      return sentence`drops the first ${counted(effect.count, 'record')} of ${effect.log}`
    case 'append':
      return shortened(sentence`appends to ${effect.log}: ${brief(effect.record)}`, MAX_LENGTH)
    case 'truncate':
      return sentence`cuts ${effect.log} back to ${effect.length}`
    case 'sync':
      return sentence`syncs its disk`
  }
}

/** The maximum length of an effect's one-line description. The disk view shows the full values. */
const MAX_LENGTH = 500
