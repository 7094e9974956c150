/** Explains a deadlock, which has no stale read for a bracket to mark. */
import { shortenActor } from '../../base/app/names.ts'
import type { RaceEvent } from '../../base/app/race.ts'
import { data, type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import { wordResult } from './resultText.ts'

const MAX_ROWS_LENGTH = 60

/** Returns nothing unless the server has reported one. */
export function explainDeadlock(events: readonly RaceEvent[]): LocalizableText[] {
  const at = events.findIndex(
    (event) => event.kind === 'answer' && event.result.kind === 'error' && event.result.isDeadlock,
  )
  if (at < 0) return []
  const earlier = events.slice(0, at)
  const answered = new Set(earlier.flatMap((event) => (event.kind === 'answer' ? event.sent : [])))
  const written = earlier.flatMap((event) =>
    event.kind === 'block' && !answered.has(event.sent) ? event.written : [],
  )
  const latest = new Map(written.map((one) => [`${one.actor} ${one.table}`, one]))
  return [
    sentence`In this deadlock, each transaction waited for a lock that another held.`,
    ...Array.from(
      latest.values(),
      ({ actor, table, rows }) =>
        sentence`${data(shortenActor(actor))} had written to ${data(table)}: ${wordResult(rows, MAX_ROWS_LENGTH)!}`,
    ),
  ]
}
