/** Words the parts of a space-time diagram in the current language. */

import { sayEvent, t } from '../../base/text/language.ts'
import { data, type LocalizableText } from '../../base/text/localizableText.ts'
import { commaList } from '../../base/text/phrasing.ts'
import type { Arrow, Note, SpaceTime } from '../../base/views/spaceTime.ts'
import type { Tone } from '../../base/views/view.ts'
import { markWord } from '../pictures/nodeMarks.ts'

export const FATE_HUES: { readonly [fate in Arrow['fate']]?: 'bad' | 'warn' } = {
  lost: 'bad',
  refused: 'bad',
  refusal: 'bad',
  lie: 'bad',
  corrupted: 'bad',
  late: 'warn',
  duplicate: 'warn',
}

export function noteTone({ hue }: Note): Tone {
  return hue === 'good' || hue === 'warn' || hue === 'bad' ? hue : 'strong'
}

export function saySpaceTime(diagram: SpaceTime): SpaceTime {
  const said = (words: LocalizableText): LocalizableText => data(sayEvent({ kind: 'note', ...words }).text)
  return {
    ...diagram,
    arrows: diagram.arrows.map((arrow) => ({ ...arrow, label: said(arrow.label) })),
    notes: diagram.notes.map((note) => ({
      ...note,
      ...(note.name && { name: said(note.name) }),
      label: said(note.label),
    })),
  }
}

/** Returns a message's label, with its fate unless that is plain. */
export function arrowText({ label, fate }: Arrow): string {
  const message = label.text
  if (fate === 'lost') return t('{message} (lost)', { message })
  if (fate === 'late') return t('{message} (late)', { message })
  if (fate === 'duplicate') return t('{message} (duplicate)', { message })
  if (fate === 'lie') return t('{message} (lie)', { message })
  if (fate === 'corrupted') return t('{message} (corrupted)', { message })
  return fate === 'refused' ? t('{message} (refused)', { message }) : message
}

/** Tells a screen reader of the messages that have met an unusual fate after `since` and by `at`. */
export function fateWords({ arrows }: SpaceTime, since: number, at: number): string[] {
  return arrows
    .filter(
      ({ fate, ended }) =>
        !['plain', 'refusal'].includes(fate) && ended !== null && ended > since && ended <= at,
    )
    .map((arrow) =>
      t('{label} from {from} to {to}', { label: arrowText(arrow), from: arrow.from, to: arrow.to }),
    )
    .map((mark) => t('{mark}.', { mark }))
}

/** Without the colon, `votes commit` would read as a sentence. A role and its term, `leader, term 3`, are one phrase. */
export function noteText({ kind, name, label, isTerm }: Note): string {
  if (kind === 'violation') return markWord(kind)
  if (!name?.text) return label.text
  return isTerm ? commaList([name.text, label.text]) : `${name.text}: ${label.text}`
}
