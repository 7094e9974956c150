/** Says which `atRest` properties held only because the nodes never came to rest. */

import { data, type LocalizableText, sentence } from '../base/text/localizableText.ts'
import type { Verdict } from '../base/verdict.ts'

export function isUnjudged(verdict: Verdict): boolean {
  return verdict.kind === 'held' && verdict.neverAtRest === true
}

/** Returns a note for each such property. */
export function neverAtRestNotes(verdicts: readonly Verdict[]): readonly LocalizableText[] {
  return verdicts
    .filter(isUnjudged)
    .map(({ property, bound }) =>
      bound.driver === 'explore'
        ? sentence`${data(property)} was not judged, because no state was at rest: allow more timeouts, or test progress with a scripted run`
        : sentence`${data(property)} was not judged, because no run ended at rest: allow more time, or test progress with a scripted run`,
    )
}
