/** Serves the programs that were written when the actions in a failure's scene were strings. */
import type { LocalizableText } from '../../core/base/localizableText.ts'

/** Returns a copy that becomes its text when it is joined or printed. Its JSON and its keys don't change. */
export function printable<Action extends LocalizableText>(action: Action): Action {
  const toText = { value: (): string => action.text }
  return Object.defineProperties(
    { ...action },
    { toString: toText, [Symbol.for('nodejs.util.inspect.custom')]: toText },
  )
}
