/** Gives the verdicts of `judge` on a written history the form that those of a run have. */

import { ownValue } from '../../core/base/ownValue.ts'
import { phrase, say, t } from '../../core/base/text/language.ts'
import type { View } from '../../core/base/views/view.ts'
import type { ShownVerdict } from './shownRun.ts'

const MODELS = {
  Linearizable: phrase('linearizability'),
  SequentiallyConsistent: phrase('sequential consistency'),
  ReadYourWrites: phrase('read your writes'),
  MonotonicReads: phrase('monotonic reads'),
  MonotonicWrites: phrase('monotonic writes'),
  WritesFollowReads: phrase('writes follow reads'),
  ReadCommitted: phrase('read committed'),
  NoFracturedRead: phrase('no fractured reads'),
  SnapshotIsolated: phrase('snapshot isolation'),
  Serializable: phrase('serializability'),
  StrictSerializable: phrase('strict serializability'),
}

/** Returns null unless the views are one history and the table of its verdicts. */
export function historyVerdicts([history, table, other]: readonly View[]): ShownVerdict[] | null {
  if (history?.kind !== 'timeline' || table?.kind !== 'table' || table.prose !== 'verdicts' || other)
    return null
  return table.rows.map(([verdict, name, why]) => {
    const kind = verdict!.tone === 'good' ? 'held' : verdict!.tone === 'bad' ? 'broken' : 'gaveUp'
    const outcome = { held: t('Holds in this run'), broken: t('Violated'), gaveUp: t('Undecided') }[kind]
    const model = ownValue(MODELS, name!.text)
    const headline = t('{outcome}: {properties}', { outcome, properties: model ? t(model) : name!.text })
    return {
      kind,
      headline,
      detail: why?.text ? say(why.text) : t('Checked: {properties}.', { properties: name!.text }),
    }
  })
}
