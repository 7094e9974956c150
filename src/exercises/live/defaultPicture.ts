/** The picture of an exercise that has none of its own. The node's state is drawn beside it. */

import { joinParts, shortenLabel } from '../../core/base/label.ts'
import type { AnswerPicture } from '../../core/draw/observed/answerPicture.ts'
import type { Protocol } from '../../core/world/model.ts'

/** Shows each node's latest output or, failing that, its latest message. */
export function defaultPicture({ label }: Protocol): AnswerPicture {
  return {
    after({ outputs, sent, card }) {
      const body = outputs.at(-1) ?? ('hasOutput' in card.memory ? undefined : sent.at(-1))
      if (body === undefined) return undefined
      const text = joinParts(shortenLabel(label?.(body) || body.type))
      return outputs.length > 0 ? { status: text, memory: { hasOutput: true } } : { status: `sent ${text}` }
    },
  }
}
