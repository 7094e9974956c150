/**
 * Formats the failure message for a standalone protocol test, where there is no exercise report to show the
 * details.
 */
import { inEnglish } from '../../../core/base/text/language.ts'
import { viewText } from '../../../core/draw/text.ts'
import { storyOf } from '../trace.ts'
import type { CheckFailure } from './checkFailure.ts'

/** Returns the reason, a timeline of the counterexample, and the `byHand` call that replays it. */
export function failureText({ happened, why, story }: CheckFailure): string {
  const reason = why === undefined ? happened : `${happened}\n${why}`
  if (story === undefined || story.trace.length === 0) return reason
  const { picture, token } = storyOf(story.model, story.trace, story.model.protocol.name)
  return `${reason}\n\n${inEnglish(() => viewText(picture))}\n\nplay it again: byHand(model, '${token}')\n`
}
