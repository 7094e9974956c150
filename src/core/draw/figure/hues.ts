/** Chooses the colors of nodes, values and messages, so that equal terms and equal values look alike. */
import type { LiveMessage, LiveRecord } from '../../base/views/liveView.ts'
import { type Hue, termHue, valueHue } from '../../base/views/scene.ts'
import type { Tone } from '../../base/views/view.ts'
import { type NodeState, valueTone } from '../live/liveNodes.ts'

const TONE_HUES: { readonly [tone in Tone]?: Hue } = { good: 'good', fault: 'bad', warn: 'warn' }

export function toneHue(tone: Tone): Hue {
  return TONE_HUES[tone] ?? 'plain'
}

/** An outcome such as `abort` has the color of its tone, and a letter such as `A` or `1=A` that of its value. */
export function textHue(text: string): Hue {
  const letter = /^(?:\w+=)?([A-Z])$/.exec(text)?.[1]
  return letter === undefined ? toneHue(valueTone(text)) : valueHue(letter)
}

export function recordHue({ value }: LiveRecord): Hue {
  return valueHue(value ?? '')
}

export function nodeHue({ term, mood, values, records }: Omit<NodeState, 'expiresUs'>): Hue {
  if (mood === 'byzantine') return 'bad'
  if (term !== null && term.number > 0) return termHue(term.number)
  if (mood === 'waits' || mood === 'expired') return 'warn'
  const newest = records.toSorted((a, b) => a.version.at - b.version.at).at(-1)
  if (newest !== undefined) return recordHue(newest)
  const toned = values.findLast(({ tone }) => tone in TONE_HUES)
  return toned !== undefined ? toneHue(toned.tone) : mood === 'leads' ? 'c0' : 'plain'
}

export function messageHue({ term, label }: Pick<LiveMessage, 'term' | 'label'>): Hue {
  return term === null ? toneHue(valueTone(label.split(' ', 1)[0]!)) : termHue(term)
}
