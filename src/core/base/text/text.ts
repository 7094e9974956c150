/** Small operations on text that doesn't depend on the current language. `phrasing.ts` has those that do. */

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}

/** Returns "a, b and c". */
export function englishList(words: readonly string[]): string {
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`
}

/** Cuts a text to at most `maxLength` characters, including the ellipsis. */
export function ellipsize(text: string, maxLength: number): string {
  return text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text
}

/** Returns the Levenshtein distance. With `allowsSwaps`, swapping adjacent letters counts as one edit. */
export function editDistance(a: string, b: string, allowsSwaps = false): number {
  let older: number[] = []
  let row = Array.from({ length: b.length + 1 }, (_, j) => j)
  for (let i = 1; i <= a.length; i++) {
    const next = [i]
    for (let j = 1; j <= b.length; j++) {
      const edit = Math.min(next[j - 1]! + 1, row[j]! + 1, row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1))
      const isSwap = allowsSwaps && i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]
      next.push(isSwap ? Math.min(edit, older[j - 2]! + 1) : edit)
    }
    older = row
    row = next
  }
  return row[b.length]!
}

/** Returns the closest match in `list` by edit distance, or null if none is close enough to be a typo. */
export function nearest(text: string, list: readonly string[], allowsSwaps = false): string | null {
  let best: string | null = null
  let minDistance = Math.max(2, Math.ceil(text.length / 2))
  for (const word of list) {
    const distance =
      word.startsWith(text) && text.length > 0
        ? 0.5
        : isFirstPart(word, text)
          ? 1
          : editDistance(text.toLowerCase(), word.toLowerCase(), allowsSwaps)
    if (distance < minDistance) [best, minDistance] = [word, distance]
  }
  return best
}

/**
 * Returns whether `text` starts with `word` followed by a separator. For example, `heal-all` starts with
 * `heal`.
 */
function isFirstPart(word: string, text: string): boolean {
  return text.startsWith(word) && /[-_]/.test(text[word.length] ?? '')
}
