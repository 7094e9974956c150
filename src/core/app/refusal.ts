/** A refusal stops a check. It is thrown at the checker and never sent as a reply, so no `catch` can hide it. */

import { data, joined, type LocalizableText, listed, sentence } from '../base/text/localizableText.ts'
import { nearest } from '../base/text/text.ts'

export class Refusal extends Error {
  constructor(
    /** `invalid` is the user's mistake, whereas `unsupported` and `limit` are limits of the simulation. */
    readonly kind: 'invalid' | 'unsupported' | 'limit',
    readonly localizable: LocalizableText,
  ) {
    super(localizable.text)
  }
}

/** Reports valid code that we don't simulate. A string names a piece of SQL, Lua or a command, and isn't translated. */
export function refuse(construct: string | LocalizableText): never {
  const what = typeof construct === 'string' ? data(construct) : construct
  throw new Refusal('unsupported', sentence`the simulation doesn't support ${what}`)
}

/** Reports a mistake that no schedule can cause or prevent. A string is in the real server's words. */
export function reject(reason: string | LocalizableText): never {
  throw new Refusal('invalid', typeof reason === 'string' ? data(reason) : reason)
}

/** Reports code that is too large to simulate. `limit` completes the sentence, as in "100 messages in a queue". */
export function exceedLimit(limit: LocalizableText): never {
  throw new Refusal('limit', sentence`the simulation allows at most ${limit}`)
}

/** Rejects a misspelled option or value, and suggests the nearest one. */
export function requireKnown(word: string, known: readonly string[]): void {
  if (known.includes(word)) return
  const meant = nearest(word, known)
  const advice =
    meant === null ? sentence`the choices are ${listed(known)}` : sentence`did you mean "${data(meant)}"?`
  reject(joined([sentence`there is no option "${data(word)}"`, advice], '; '))
}
