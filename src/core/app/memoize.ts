/** Caches what has been parsed or compiled from a text. */

/** An application that pastes values into its SQL may send any number of different texts. */
const MAX_TEXTS = 2000

/** Callers share each result, so they must not change it. An exception isn't cached, and a full cache is emptied. */
export function memoize<Result extends object>(compute: (text: string) => Result): (text: string) => Result {
  const results = new Map<string, Result>()
  return (text) => {
    if (results.size > MAX_TEXTS) results.clear()
    return results.get(text) ?? results.set(text, compute(text)).get(text)!
  }
}
