/** Replaces symbols with words for screen readers. */
import { phrase, t } from '../base/text/language.ts'
import { type Line, lineText, plain } from '../base/views/view.ts'

const WORDS: readonly (readonly [symbols: RegExp, words: string])[] = [
  [/ *[→▶▸»›] */g, phrase(' to ')],
  [/ *[←◀] */g, phrase(' from ')],
  [/ *↔ */g, phrase(' with ')],
  [/ *≠ */g, phrase(' is not ')],
  [/ *≤ */g, phrase(' at most ')],
  [/√/g, phrase('square root of ')],
  [/ *≥ */g, phrase(' at least ')],
  [/ *× */g, phrase(' times ')],
  [/ *≈ */g, phrase(' about ')],
  [/ *¬/g, phrase(' not ')],
  [/ *∈ */g, phrase(' is one of ')],
  [/ *[—–] */g, ', '],
  [/ +· +/g, ', '],
  [/✓/g, phrase('check mark')],
  [/✗/g, phrase('cross')],
  [/…/g, '...'],
  // Remove purely decorative lines, arrows and shapes.
  [/[\u2190-\u21ff\u2300-\u23ff\u2500-\u27bf\u2b00-\u2bff•·]+/g, ' '],
]

/** Replaces symbols with words and removes drawing characters. Preserves leading spaces. */
export function spokenText(text: string): string {
  if (!/[^\u0020-\u007e]/.test(text)) return text
  const spoken = WORDS.reduce((now, [symbols, words]) => now.replace(symbols, () => t(words)), text)
  return spoken === text ? text : `${/^ */.exec(text)![0]}${spoken.trim().replace(/ {2,}/g, ' ')}`
}

/** Applies `spokenText` to a line. A line that changes loses its styling. */
export function spokenLine(line: Line): Line {
  const text = lineText(line)
  const spoken = spokenText(text)
  return spoken === text ? line : plain(spoken)
}
