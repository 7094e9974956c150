/** Words the labels of a figure's picture: in the learner's language and, for a screen, without abbreviations. */

import { currentLanguage, sayPicture, sayScene, sayView, t } from '../../../src/core/base/text/language.ts'
import { data, type LocalizableText } from '../../../src/core/base/text/localizableText.ts'
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import type { Note } from '../../../src/core/base/views/spaceTime.ts'
import { saySpaceTime } from '../../../src/core/draw/spaceTime/spaceTimeWords.ts'

/** The time that a few messages take. */
const MAX_ROUNDING_MS = 3

const translations = new WeakMap<FigureRun, { readonly language: string; readonly run: FigureRun }>()

/** Returns the run in the learner's language, as the same object each time, so that its measurements are cached. */
export function translated(run: FigureRun): FigureRun {
  const language = currentLanguage()
  if (language === 'en' && !run.spaceTime) return run
  const known = translations.get(run)
  if (known?.language === language) return known.run

  const spaceTime = run.spaceTime && saySpaceTime(run.spaceTime)
  const result = {
    ...run,
    scenes: run.scenes.map(sayScene),
    spans: run.spans && sayPicture(run.spans),
    timeline: run.timeline && sayView(run.timeline),
    ...(spaceTime && { spaceTime }),
  }
  translations.set(run, { language, run: result })
  return result
}

const spellings = new WeakMap<FigureRun, FigureRun>()

/** Writes `a✓ b✓` as `a b (committed)`. Like `translated`, it returns the same object each time. */
export function spelledOut(recorded: FigureRun): FigureRun {
  const run = translated(recorded)
  return spellings.getOrInsertComputed(run, () => spellOut(run))
}

function spellOut(run: FigureRun): FigureRun {
  const spell = ({ text }: LocalizableText): LocalizableText =>
    data(text.replace(/✓(?!.*✓)/, ` (${t('committed')})`).replaceAll('✓', ''))
  const scenes = run.scenes.map((scene) => ({ ...scene, isSpelledOut: true }))
  const spaceTime = run.spaceTime && {
    ...run.spaceTime,
    notes: run.spaceTime.notes.map((note) =>
      note.kind === 'value' ? { ...note, label: spell(note.label) } : withRoundedWait(note),
    ),
  }
  const result = { ...run, scenes, ...(spaceTime && { spaceTime }) }
  translations.set(result, { language: currentLanguage(), run: result })
  return result
}

/** A wait counts from the row above it, so a timer of 100 ms that was set a message earlier ends a wait of 99 ms. */
function withRoundedWait(note: Note): Note {
  const { ms = 0 } = note
  const rounded = Math.ceil(ms / 50) * 50
  const isNear = ms < rounded && rounded - ms <= MAX_ROUNDING_MS
  return isNear ? { ...note, label: data(t('about {ms} ms later', { ms: rounded })) } : note
}
