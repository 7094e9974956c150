/** Detects likely typos and suggests corrections. */
import { editDistance } from '../../core/base/text/text.ts'

/** Returns true if `word` differs from `intended` only by a typo, capitalization, spacing or punctuation. */
export function isTypoOf(word: string, intended: string): boolean {
  const normalize = (text: string): string => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')
  const distance = editDistance(normalize(word), normalize(intended))
  return (
    distance === 0 ||
    (Math.min(word.length, intended.length) > 3 && distance <= (intended.length > 6 ? 2 : 1))
  )
}
