/** Describes the picture of a race for a screen reader. */
import type { RaceRow, RaceView, RowPart } from '../../base/app/raceView.ts'
import { say } from '../../base/text/language.ts'
import { data, joined, type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import { lineText } from '../../base/views/view.ts'

export function raceSentences({ rows, files, current, explanation, conclusion }: RaceView): string[] {
  const spoken = rows.map((row, i) => {
    const text = formatRow(row, files.indexOf(row.place?.file ?? '') > 0)
    return i === current ? say(sentence`Current step: ${data(text)}`) : text
  })
  return [
    ...(rows.length === 0 ? [say('Nothing has happened yet.')] : spoken),
    ...[...explanation, ...conclusion].map((line) => lineText(line).replaceAll(' → ', ': ')),
  ]
}

export function formatRow({ actor, place, sign, parts, label }: RaceRow, namesFile = false): string {
  const where = place && (namesFile ? data(`${place.file}:${place.line}`) : sentence`line ${place.line}`)
  const context = [actor, where, sign === 'within' ? sentence`in its transaction` : null]
  const what = parts.slice(1).reduce((text, part, i) => {
    const continues =
      part.role === 'event' ||
      part.role === 'unfinished' ||
      (parts[i]!.role === 'fault' && part.role === 'call')
    return joined([text, wordPart(part)], continues ? ' ' : ', ')
  }, wordPart(parts[0]!))
  const event = actor === null ? what : joined([joined(context.flatMap((one) => one ?? [])), what], ': ')
  return say(label === undefined ? sentence`${event}.` : sentence`${event}. Marked: ${label}.`)
}

function wordPart({ role, text, marking }: RowPart): LocalizableText {
  if (role === 'answer') return sentence`which gives ${{ text, marking }}`
  return marking === 'data' ? data(text.replace(/^…|;$/g, '')) : { text, marking }
}
