/** Compares output with its recording: exactly in the release that recorded it, and by its verdicts in any other. */
import type { View } from '../../base/views/view.ts'
import { goldenText } from '../play.ts'
import { type RecordedVerdict, recordedVerdicts } from './recordedVerdicts.ts'
import { RELEASE } from './separator.ts'

export interface Recording {
  readonly expected: string
  /** Unset if the separator names no release. */
  readonly release?: string | undefined
}

/** `outdated` means that another release recorded the same verdicts in different output. */
export type RecordingMatch = { readonly kind: 'exact' | 'outdated' } | Difference

export interface Difference {
  readonly kind: 'different'
  /** The index of a line of the recording. */
  readonly at: number
  readonly expected: string | null
  readonly printed: string | null
}

export function matchRecording(views: readonly View[], recording: Recording): RecordingMatch {
  return matchText(goldenText(views).trimEnd(), recording)
}

/** An empty recording has not been made yet, so no release accepts output in its place. */
export function matchText(printed: string, { expected, release }: Recording): RecordingMatch {
  if (printed === expected) return { kind: 'exact' }
  if (release === RELEASE || expected === '') return findDifferentLine(printed, expected)!
  return findDifferentVerdict(printed, expected) ?? { kind: 'outdated' }
}

/** A lab's timeline is what its servers replied, so only the explanation of a verdict may be outdated. */
export function matchLab(views: readonly View[], recording: Recording): RecordingMatch {
  const printed = goldenText(views).trimEnd()
  const match = matchText(printed, recording)
  if (match.kind !== 'outdated') return match
  const isSame = withoutVerdicts(printed) === withoutVerdicts(recording.expected)
  return isSame ? match : findDifferentLine(printed, recording.expected)!
}

function withoutVerdicts(text: string): string {
  const paragraphs = text.split('\n\n')
  return paragraphs.filter((paragraph) => recordedVerdicts(paragraph).length === 0).join('\n\n')
}

function findDifferentLine(printed: string, expected: string): Difference | null {
  const [now, then] = [printed, expected].map((text) => (text === '' ? [] : text.split('\n'))) as [
    string[],
    string[],
  ]
  for (let at = 0; at < Math.max(now.length, then.length); at++)
    if (now[at] !== then[at])
      return { kind: 'different', at, expected: then[at] ?? null, printed: now[at] ?? null }
  return null
}

/** Each recorded subject must have the same outcomes in the same order. Any other, such as a new property, must hold. */
function findDifferentVerdict(printed: string, expected: string): Difference | null {
  const [now, then] = [recordedVerdicts(printed), recordedVerdicts(expected)]
  const waiting = Map.groupBy(now, ({ subject }) => subject)
  const differ = (recorded?: RecordedVerdict, found?: RecordedVerdict): Difference => ({
    kind: 'different',
    at: recorded?.at ?? 0,
    expected: recorded ? expected.split('\n')[recorded.at]! : null,
    printed: found ? printed.split('\n')[found.at]! : null,
  })
  const findOther = (): RecordedVerdict | undefined =>
    now.find(({ subject }) => !then.some((recorded) => recorded.subject === subject))
  for (const recorded of then) {
    const found = waiting.get(recorded.subject)?.shift()
    if (found?.outcome !== recorded.outcome) return differ(recorded, found ?? findOther())
  }
  const unexpected = [...waiting.values()].flat().find(({ outcome }) => outcome !== 'held')
  return unexpected === undefined ? null : differ(undefined, unexpected)
}
