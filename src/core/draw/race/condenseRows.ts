/** Saves rows without losing anything: a plain BEGIN joins the next call, and a block that repeats is drawn once. */
import type { RaceEvent } from '../../base/app/race.ts'
import { counted, data, sentence } from '../../base/text/localizableText.ts'
import type { DraftRow } from './listRows.ts'

const MAX_BLOCK = 8

export function condenseRows(events: readonly RaceEvent[], rows: readonly DraftRow[]): DraftRow[] {
  return foldRepeats(joinBegins(events, rows))
}

function joinBegins(events: readonly RaceEvent[], rows: readonly DraftRow[]): DraftRow[] {
  const getConnection = (row: DraftRow): string | undefined => {
    const event = events[row.events[0]!]!
    return event.kind === 'send' && event.call.role === undefined && !row.sign ? event.connection : undefined
  }
  const joined: DraftRow[] = []
  for (const row of rows) {
    const last = joined.at(-1)
    const begin = last?.parts.length === 1 && /^BEGIN$/i.test(last.parts[0]!.text) && events[last.events[0]!]!
    if (begin && begin.kind === 'send' && begin.connection === getConnection(row))
      joined.splice(-1, 1, {
        ...row,
        events: [...last.events, ...row.events],
        parts: [{ ...data('BEGIN;'), role: 'quiet' }, ...row.parts],
      })
    else joined.push(row)
  }
  return joined
}

function foldRepeats(original: readonly DraftRow[]): DraftRow[] {
  const rows = [...original]
  for (let start = 0; start < rows.length; start++)
    for (let size = 1; size <= MAX_BLOCK; size++) {
      const times = countRepeats(rows, start, size)
      if (times * size < 3) continue
      const repeats = rows.slice(start + size, start + size * (times + 1))
      const text =
        times === 1
          ? sentence`repeats the last ${size} rows once`
          : sentence`repeats the last ${counted(size, 'row')} ${times} times`
      rows.splice(start + size, repeats.length, {
        step: repeats.at(-1)!.step,
        actor: repeats[0]!.actor,
        place: null,
        events: repeats.flatMap(({ events }) => events),
        parts: [{ ...text, role: 'quiet' }],
        sign: 'retry',
        isLast: repeats.at(-1)!.isLast ?? false,
      })
      break
    }
  return rows
}

function countRepeats(rows: readonly DraftRow[], start: number, size: number): number {
  const identify = ({ actor, place, parts }: DraftRow): string => JSON.stringify([actor, place, parts])
  const isRepeat = (row: DraftRow, i: number): boolean =>
    row.actor === rows[start]!.actor &&
    row.label === undefined &&
    row.link === undefined &&
    row.sign !== 'fault' &&
    identify(row) === identify(rows[start + (i % size)]!)
  const later = rows.slice(start + size)
  const end = later.findIndex((row, i) => !isRepeat(row, i))
  return Math.floor((end < 0 ? later.length : end) / size)
}
