/** The signs and tones of a race's rows, which the terminal and HTML share. */
import type { RaceRow, RaceView, RowPart } from '../../base/app/raceView.ts'
import { say } from '../../base/text/language.ts'
import { data, joined, listed, sentence } from '../../base/text/localizableText.ts'
import type { Span, Tone } from '../../base/views/view.ts'

export const SIGN_GLYPHS: { readonly [sign in RaceRow['sign']]: string } = {
  call: '●',
  begin: '┏',
  within: '┣',
  end: '┗',
  fault: '✗',
  retry: '↻',
  timer: '○',
  wait: '‖',
  resume: '▷',
  log: '»',
  fold: '⋮',
}

const STYLES: { readonly [role in RowPart['role']]: readonly [prefix: string, tone: Tone] } = {
  call: ['', 'plain'],
  event: ['', 'plain'],
  quiet: ['', 'dim'],
  unfinished: ['', 'dim'],
  answer: ['→ ', 'accent'],
  error: ['→ ', 'fault'],
  note: ['', 'warn'],
  wait: ['‖ ', 'warn'],
  expiry: ['· ', 'warn'],
  fault: ['✗ ', 'bad'],
  aside: ['· ', 'dim'],
}

/** Returns a span for each part. A row without a lane begins with its sign. */
export function listSpans({ parts, label, lane, sign }: RaceRow): Span[] {
  return parts.map(({ role, text }, i) => {
    const [prefix, tone] = STYLES[role]
    const lead = lane === null ? `${SIGN_GLYPHS[sign]} ` : ''
    return {
      text: `${i === 0 ? lead : prefix}${text}${role === 'unfinished' ? '…' : ''}`,
      tone: tone === 'plain' && label !== undefined ? 'strong' : tone,
    }
  })
}

export function chooseLaneTone(lane: number): Tone {
  return (['term0', 'term2', 'term1'] as const)[lane % 3]!
}

/** An actor is named when it takes over, and in the bracket. */
export function showsActor({ rows, current }: RaceView, index: number): boolean {
  const { actor, label } = rows[index]!
  return actor !== rows[index - 1]?.actor || label !== undefined || index === current
}

export function formatPlace({ files }: RaceView, { place }: RaceRow): string {
  if (place === null) return ''
  return `${place.line}${files.indexOf(place.file) > 0 ? '†' : ''}`
}

export function formatCaption({ files: [main, ...others] }: RaceView): string {
  if (main === undefined) return ''
  const caption = sentence`lines of ${data(main)}`
  return say(others.length === 0 ? caption : joined([caption, listed(others)], '; † '))
}
