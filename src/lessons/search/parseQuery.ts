/** Turns a query into clauses, correcting typos and recognizing the glossary's terms in it. */

import { editDistance } from '../../core/base/text/text.ts'
import { hasSynonym } from './chineseQuestion.ts'
import { isEnglishWord } from './englishWords.ts'
import { type Name, type TermNames, WEIGHTS } from './termNames.ts'
import { concatenateWords, isChinese, isStopWord, stemOf, type Word, wordsOf } from './words.ts'

/** One thing that a query asks for: a term, a compound or a single word. */
export interface Clause {
  readonly words: readonly Word[]
  /** The glossary names that the words match. */
  readonly names: readonly Name[]
}

export interface Query {
  readonly clauses: readonly Clause[]
  /** The query with its typos corrected and its words completed, or null if it is unchanged. */
  readonly corrected: string | null
}

/** The words that a course uses, in order of preference. */
export class Vocabulary {
  readonly #stems: ReadonlySet<string>

  constructor(private readonly words: readonly string[]) {
    this.#stems = new Set(words.map(stemOf))
  }

  has(word: string): boolean {
    return this.#stems.has(stemOf(word))
  }

  complete(prefix: string): string | undefined {
    return this.words.find((word) => word.startsWith(prefix))
  }

  /** Returns the closest word. Longer words may have more typos, and very short ones none. */
  correct(typed: string): string | undefined {
    const limit = typed.length < 4 || /\d/.test(typed) ? 0 : typed.length < 9 ? 1 : 2
    let [best, least] = [undefined as string | undefined, limit + 1]
    for (const word of this.words) {
      if (Math.abs(word.length - typed.length) >= least) continue
      // A typo rarely changes the first letter, and skipping those words saves most of the time.
      if (!word.slice(0, 2).includes(typed[0]!)) continue
      const distance = editDistance(typed, word, true)
      // Many short words are one edit away from an unrelated word, so the edit has to be a likely one.
      if (distance < least && (typed.length >= 7 || isSlip(typed, word))) [best, least] = [word, distance]
    }
    return best
  }
}

/** Letters that are easily confused: the neighbors in a row of the keyboard, vowels, and similar sounds. */
const CONFUSED = 'qwertyuiop asdfghjkl zxcvbnm aeiaoeuaouio ckcsz'

/** Returns whether the one edit between two words omits, swaps or doubles a letter, or hits a similar one. */
function isSlip(typed: string, word: string): boolean {
  const at = [...typed].findIndex((letter, i) => letter !== word[i])
  const isNear = (other = '?'): boolean =>
    other === typed[at] || CONFUSED.includes(other + typed[at]) || CONFUSED.includes(typed[at] + other)
  const isSwap = typed.length === word.length && typed[at + 1] !== word[at + 1]
  if (isSwap || (typed.length < word.length && at > 0)) return true
  if (typed.length < Math.max(5, word.length)) return false
  return typed.length > word.length ? [typed[at - 1], typed[at + 1]].some(isNear) : isNear(word[at])
}

export function parseQuery(text: string, names: TermNames, vocabulary: Vocabulary): Query {
  const typed = wordsOf(text)
  const mentions = typed.flatMap((_, from) => names.at(typed, from))
  let corrected = ''
  let copied = 0
  const words = typed.map((word, i) => {
    const isName = mentions.some(({ from, to }) => from <= i && i < to)
    if (isName || isChinese(word.text) || isStopWord(word.text) || vocabulary.has(word.text)) return word
    const meant = vocabulary.complete(word.text) ?? vocabulary.correct(word.text)
    if (meant === undefined || hasSynonym(word.text) || isEnglishWord(word.text)) return word
    corrected += text.slice(copied, word.from) + meant
    copied = word.to
    return { ...word, text: meant, stem: stemOf(meant) }
  })
  const clauses: Clause[] = []
  for (let from = 0; from < words.length;) {
    const clause = clauseAt(words, from, names, vocabulary)
    const key = concatenateWords(clause.words)
    if (clause.names.length > 0 || !(isStopWord(key) || CHINESE_FILLER.test(key))) clauses.push(clause)
    from += clause.words.length
  }
  return { clauses, corrected: copied === 0 ? null : corrected + text.slice(copied) }
}

/** Returns the longest clause that starts at `words[from]`. */
function clauseAt(words: readonly Word[], from: number, names: TermNames, vocabulary: Vocabulary): Clause {
  const rest = words.slice(from)
  const first = rest[0]!
  const mention = names.at(words, from).at(-1)
  const length = mention === undefined ? 0 : mention.to - from
  const isFiller = length <= 1 && isStopWord(first.text) && words.length > 1

  // The query may be the beginning of a name that is still being typed.
  const partial = from === 0 && length < rest.length ? names.completing(concatenateWords(rest)) : []
  if (partial.length > 0) return { words: rest, names: partial }

  if (mention !== undefined && !isFiller) {
    const own = rest.slice(0, length)
    // A name that is spelled as typed beats one that only shares its stem: partitioning isn't a partition.
    const hasExact = mention.names.some(
      ({ key, weight }) => key === concatenateWords(own) && weight > WEIGHTS.related,
    )
    const weighted = mention.names.map((name) =>
      hasExact && name.key !== concatenateWords(own) ? { ...name, weight: name.weight / 2 } : name,
    )
    return { words: own, names: weighted }
  }
  if (isChinese(first.text)) return chineseClause(rest, names)
  const pair = rest.slice(0, 2)
  const isCompound =
    pair.length === 2 && !isFiller && !isStopWord(pair[1]!.text) && vocabulary.has(concatenateWords(pair))
  return { words: isCompound && names.at(rest, 1).length === 0 ? pair : [first], names: [] }
}

/** Returns a clause for the Chinese characters up to the next name, matched by their longest part of a name. */
function chineseClause(rest: readonly Word[], names: TermNames): Clause {
  const filler = fillerLength(rest, 0)
  if (filler > 0) return { words: rest.slice(0, filler), names: [] }
  const end = rest.findIndex(
    (word, i) =>
      i > 0 && (!isChinese(word.text) || names.at(rest, i).length > 0 || fillerLength(rest, i) > 0),
  )
  const words = end < 0 ? rest : rest.slice(0, end)
  for (let length = Math.min(words.length, 8); length >= 2; length--)
    for (let from = 0; from + length <= words.length; from++) {
      const key = concatenateWords(words.slice(from, from + length))
      const partial = CHINESE_FILLER.test(key) ? [] : names.completing(key)
      if (partial.length > 0) return { words, names: partial }
    }
  return { words, names: [] }
}

/** Returns the length of the filler that starts at `words[from]`. A single character may belong to a word. */
function fillerLength(words: readonly Word[], from: number): number {
  const isFiller = (length: number): boolean =>
    CHINESE_FILLER.test(concatenateWords(words.slice(from, from + length)))
  return [3, 2].find((length) => from + length <= words.length && isFiller(length)) ?? 0
}

/** Matches text that consists only of the words with which people phrase a question in Chinese. */
const CHINESE_FILLER =
  /^(?:为什么|什么|怎么|怎样|如何|区别|对比|实现|解决|保证|避免|问题|算法|协议|机制|原理|方案|模式|需要|可以|是否|会不会|能不能|行不行|多少|哪些|一个|一直|导致|[是的和与有吗呢办样了要会能在])+$/
