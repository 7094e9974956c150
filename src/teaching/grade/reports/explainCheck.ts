/** Formats a failed check and its counterexample as plain text. */

import { inEnglish } from '../../../core/base/text/language.ts'
import { viewText } from '../../../core/draw/text.ts'
import { withInvolvedLanes } from '../../../core/draw/timeline/involvedLanes.ts'
import { foldedUpTo } from '../../../core/draw/timeline/lateSteps.ts'
import { safeText } from '../../../core/draw/wrap.ts'
import type { CheckResult } from '../../../exercises/format/exercise.ts'
import { SHARED_PROGRAM } from '../../../lessons/format/pages/sharedProgram.ts'

/** More lanes than this leave no room for their names and messages in 80 columns. */
const MAX_LANES = 12
/** A row uses at most two lanes. */
const ROWS_OF_MANY_LANES = MAX_LANES / 2

/**
 * Describes the failure. If `withToken` is set, appends the command that replays the counterexample. Tokens
 * from a secret seed must not be shown to students.
 */
export function explainCheck(check: CheckResult, withToken: boolean): string {
  const { happened, expected, why, place, trace } = check
  const lines = [
    happened,
    expected === null ? null : `Expected: ${expected}`,
    why === null ? null : `Why: ${why}`,
    place === null ? null : `At: ${place}`,
    trace === null ? null : `\n${pictureText(trace)}`,
    trace === null || !withToken
      ? null
      : `\nReplay the same trace with your own answer:\n${SHARED_PROGRAM} debug ${trace.token}`,
  ]
  return safeText(lines.filter((line) => line !== null).join('\n'))
}

/** A timeline with too many lanes keeps only the rows up to the marked step, and the lanes that those use. */
function pictureText({ picture, wrongStep, steps }: NonNullable<CheckResult['trace']>): string {
  if (picture.kind !== 'timeline' || picture.lanes.length <= MAX_LANES)
    return inEnglish(() => viewText(picture))
  const involved = withInvolvedLanes(foldedUpTo(picture, wrongStep ?? steps, ROWS_OF_MANY_LANES))
  if (involved.lanes.length === 0 || involved.lanes.length > MAX_LANES)
    return `The timeline is left out, because it has ${picture.lanes.length} lanes.`
  return inEnglish(() => viewText(involved))
}
