/** Draws the picture of a race from its record. */
import { shortenActor } from '../../base/app/names.ts'
import type { Race, RaceEvent, Reading } from '../../base/app/race.ts'
import type { NoteLine, RaceView } from '../../base/app/raceView.ts'
import { data, joined, type LocalizableText, label, sentence } from '../../base/text/localizableText.ts'
import { assignLanes } from './assignLanes.ts'
import { condenseRows } from './condenseRows.ts'
import { explainDeadlock } from './explainDeadlock.ts'
import { type DraftRow, listRows } from './listRows.ts'
import { listStaleReads, type Send, type StaleRead } from './missedWrites.ts'
import { wordDifference, wordResult } from './resultText.ts'

const MAX_LABEL = 24
/** A longer answer appears only below the picture. */
const MAX_ANSWER_IN_LABEL = 40
const MAX_ANSWER = 60
const MAX_READING = 400

/** A run that isn't over has no conclusion. */
export function drawRace(race: Race, isOver = race.violation !== null): RaceView {
  const { events } = race
  const drafts = listRows(race)
  const stale = listStaleReads(events)
  const bracketed = stale.filter(({ by }) => by === stale[0]!.by)
  labelBracket(events, drafts, bracketed)
  for (const { read, by, before, after } of stale.filter((one) => !bracketed.includes(one))) {
    const answer = wordDifference(after, before, MAX_LABEL)
    const later = by < read ? sentence`(already ${answer})` : sentence`(later ${answer})`
    const { parts } = findAnswerRow(events, drafts, read)
    parts.splice(parts.findLastIndex(({ role }) => role !== 'aside') + 1, 0, { ...later, role: 'note' })
  }
  const rows = assignLanes(events, condenseRows(events, drafts))
  const reasons = [...bracketed.map((one) => explain(events, one)), ...explainDeadlock(events)]
  const sentences = new Map(reasons.map((one) => [one.text, one]))
  return {
    kind: 'race',
    files: listFiles(race),
    actors: [...new Set(rows.flatMap(({ actor }) => actor ?? []))],
    rows,
    explanation: Array.from(sentences.values(), (text): NoteLine => [{ ...text, tone: 'warn' }]),
    conclusion: isOver ? [...listNeeds(race), ...listValues(race)] : [],
  }
}

function labelBracket(events: readonly RaceEvent[], rows: DraftRow[], reads: readonly StaleRead[]): void {
  const [first] = reads
  if (first === undefined) return
  const setLabel = (row: DraftRow, text: LocalizableText): void => {
    row.label ??= text
  }
  const findRow = (index: number): DraftRow => rows.find((row) => row.events.includes(index))!
  for (const { read, by } of reads) setLabel(findRow(read), by < read ? sentence`misses it` : label('reads'))

  const change = events[first.by]!
  const changeRow = change.kind === 'write' ? findAnswerRow(events, rows, change.sent) : findRow(first.by)
  const effects = reads.map((one) => wordEffect(events, one))
  const isUnanimous = effects.every(({ text }) => text === effects[0]!.text)
  setLabel(changeRow, isUnanimous ? effects[0]! : sentence`makes these reads stale`)
  if (first.uncommitted !== undefined) {
    const row = findAnswerRow(events, rows, first.uncommitted)
    if (rows.indexOf(row) < rows.indexOf(changeRow) - 1) setLabel(row, label('uncommitted'))
  }
  if (first.action !== undefined) {
    const { call, callee } = events[first.action] as Send
    const verb = call.role === 'commit' ? label('commits') : label('writes')
    if (callee === undefined) setLabel(findAnswerRow(events, rows, first.action), verb)
    else setLabel(findRow(first.action), sentence`goes on`)
  }
}

/** Says what a write means for a read. The reader is named, because the label is on the writer's row. */
function wordEffect(events: readonly RaceEvent[], { read, by, before, after }: StaleRead): LocalizableText {
  const [reader] = nameCall(events[read] as Send)
  const answer = wordDifference(after, before, MAX_LABEL)
  if (answer.text.length > MAX_ANSWER_IN_LABEL) return sentence`makes ${reader}'s read stale`
  if (by < read) return sentence`makes it ${answer}`
  return after.kind === 'count'
    ? sentence`${reader} would now change ${answer}`
    : sentence`${reader} would now get ${answer}`
}

/** Returns the row in which a call finishes, or else the one in which it starts. */
function findAnswerRow(events: readonly RaceEvent[], rows: readonly DraftRow[], sent: number): DraftRow {
  const answer = events.findIndex((event) => event.kind === 'answer' && event.sent === sent)
  return rows.findLast((row) => row.events.includes(answer) || row.events.includes(sent))!
}

/** States both answers, but claims no cause, because a stale read may be harmless. */
function explain(events: readonly RaceEvent[], { read, by, before, after }: StaleRead): LocalizableText {
  const change = events[by]!
  const [reader, call] = nameCall(events[read] as Send)
  const [was, is] = [wordDifference(before, after, MAX_ANSWER), wordDifference(after, before, MAX_ANSWER)]
  if (change.kind !== 'write')
    return sentence`${reader}'s ${call} got ${was}. After the expiry, it would get ${is}.`
  const [writer, write] = nameCall(events[change.sent] as Send)
  if (by < read)
    return sentence`${reader}'s ${call} got ${was} from an older snapshot. With one taken after ${writer}'s ${write}, it would get ${is}.`
  return after.kind === 'count' && before.kind === 'count'
    ? sentence`${reader}'s ${call} changed ${was}. Had it started after ${writer}'s ${write}, it would have changed ${is}.`
    : sentence`${reader}'s ${call} got ${was}. After ${writer}'s ${write}, it would get ${is}.`
}

function nameCall({ actor, call }: Send): [actor: LocalizableText, verb: LocalizableText] {
  return [data(shortenActor(actor!)), data(call.verb)]
}

function listNeeds({ needs: given, events }: Race): NoteLine[] {
  const hasSlowCall = events.some((event) => event.kind === 'wake' && event.slow !== undefined)
  const needs = hasSlowCall
    ? [...given, sentence`a slow call, which ${data('fastCalls: true')} rules out`]
    : given
  return needs.length === 0 ? [] : [[{ ...sentence`This run needs ${joined(needs, '; ')}.`, tone: 'plain' }]]
}

function listValues({ violation, events }: Race): NoteLine[] {
  if (violation === null) return []
  const stuck = events.flatMap(({ kind, actor }) =>
    kind === 'stuck' ? [sentence`${data(shortenActor(actor!))} never finishes`] : [],
  )
  const facts = [...stuck, ...violation.readings.map(wordReading)]
  const saw: NoteLine = [
    { ...sentence`${data(violation.invariant)} saw:`, tone: 'bad' },
    ...facts
      .flatMap((fact, i) => [data(i === 0 ? ' ' : '; '), fact])
      .map((text) => ({ ...text, tone: 'plain' as const })),
  ]
  return facts.length === 0 ? [] : [saw]
}

function wordReading(reading: Reading): LocalizableText {
  switch (reading.kind) {
    case 'result':
      return sentence`${data(reading.name)} got ${data(reading.value)}`
    case 'field':
      return data(`${reading.name} = ${reading.value}`)
    case 'call':
      return joined([reading.call.text, wordResult(reading.result, MAX_READING) ?? 'undefined'], ' → ')
  }
}

/** The file with the most calls comes first. A helper that only manages transactions doesn't count. */
function listFiles({ events, file: main }: Race): string[] {
  const countCalls = (file: string): number =>
    events.filter((one) => one.kind === 'send' && one.call.role === undefined && one.place?.file === file)
      .length
  const files = new Set(events.flatMap(({ place }) => place?.file ?? []))
  return [...files].sort((a, b) => countCalls(b) - countCalls(a) || Number(b === main) - Number(a === main))
}
