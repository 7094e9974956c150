/**
 * Finds answers that share most of their code, ignoring identifiers, comments and formatting. Similarity is a
 * reason to take a look, not proof of plagiarism. The fingerprints are the k-grams of Schleimer, Wilkerson
 * and Aiken, "Winnowing", 2003, except that all of them are retained.
 */
import type { SourceFile } from '../exercise/solution.ts'

/** Two similar answers, by index. `share` is the fraction of the smaller answer that the other contains. */
export interface Copy {
  readonly first: number
  readonly second: number
  readonly share: number
}

/** The number of consecutive tokens in a k-gram. */
const KGRAM_LENGTH = 16
/** Answers with fewer k-grams beyond the starter code can match by chance, so they are not compared. */
const MIN_KGRAMS = 60
const MIN_SIMILARITY = 0.8
/** The size from which an answer that copies only part of a solution is reported. */
const MIN_PARTIAL_TOKENS = 200

/**
 * Compares the answers to one exercise, ignoring the `starter` code. Returns the most similar pairs first.
 */
export function findCopies(
  answers: readonly (readonly SourceFile[])[],
  starter: readonly SourceFile[],
): readonly Copy[] {
  const ids = new Map<string, number>()
  const known = kgramsOf(starter, ids)
  const kgrams = answers.map(
    (files) => new Set([...kgramsOf(files, ids)].filter((kgram) => !known.has(kgram))),
  )
  return kgrams
    .flatMap((a, first) =>
      kgrams.slice(first + 1).flatMap((b, i): Copy[] => {
        const smaller = Math.min(a.size, b.size)
        if (smaller < MIN_KGRAMS) return []
        const share = countCommon(a, b) / smaller
        return share < MIN_SIMILARITY ? [] : [{ first, second: first + 1 + i, share }]
      }),
    )
    .sort((a, b) => b.share - a.share || a.first - b.first || a.second - b.second)
}

/**
 * For each answer, returns its similarity to `original`, or null if it is not a near copy. The similarity is
 * the share of tokens, beyond the starter's, that lie in a passage which both have in common. Unlike a count of
 * k-grams, it loses only one token per edit, which matters for short solutions.
 */
export function findCopiesOf(
  original: readonly SourceFile[],
  answers: readonly (readonly SourceFile[])[],
  starter: readonly SourceFile[],
): readonly (number | null)[] {
  const given = passagesOf(starter)
  const source = passagesOf(original)
  return answers.map((files) => {
    const answer = passagesOf(files)
    const copied = sharedTokens(source, answer, given)
    const taken = sharedTokens(answer, source, given)
    // An answer that consists of a large part of the original is a copy too.
    const share = Math.max(copied.share, taken.tokens < MIN_PARTIAL_TOKENS ? 0 : taken.share)
    return share >= MIN_SIMILARITY ? share : null
  })
}

/** The sequence of `KGRAM_LENGTH` tokens that starts at each position. Strings and declarations are uniform. */
function passagesOf(files: readonly SourceFile[]): readonly string[] {
  const tokens = files
    .flatMap(({ text }) => tokenize(text))
    .map((token) => (token.startsWith("'") ? 'text' : token.replace(/^(?:let|var)$/, 'const')))
  return tokens.map((_, i) => tokens.slice(i, i + KGRAM_LENGTH).join(' '))
}

/** Counts the tokens of `code` that are not `given`, and the share of them that `other` has too. */
function sharedTokens(
  code: readonly string[],
  other: readonly string[],
  given: readonly string[],
): { readonly tokens: number; readonly share: number } {
  const coveredBy = (passages: readonly string[]): readonly boolean[] => {
    const known = new Set(passages)
    let until = 0
    return code.map((passage, i) => {
      if (known.has(passage) && i + KGRAM_LENGTH <= code.length) until = i + KGRAM_LENGTH
      return i < until
    })
  }
  const isGiven = coveredBy(given)
  const own = coveredBy(other).filter((_, i) => !isGiven[i])
  return { tokens: own.length, share: own.filter(Boolean).length / Math.max(1, own.length) }
}

export function countTokens(files: readonly SourceFile[]): number {
  return files.reduce((sum, { text }) => sum + tokenize(text).length, 0)
}

function countCommon(a: ReadonlySet<number>, b: ReadonlySet<number>): number {
  let common = 0
  for (const kgram of a) if (b.has(kgram)) common++
  return common
}

const COMMENT = /\/\/.*|\/\*[\s\S]*?\*\//y
const TOKEN = /\s+|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|[\w$]+|[^\s\w]/y
/**
 * Keywords are compared verbatim. Identifiers are normalized, because they are the easiest thing to change.
 */
const KEYWORDS = new Set(
  'break case catch class const continue default delete do else export extends finally for function if import in instanceof let new of return static switch this throw try typeof var while yield true false null undefined'.split(
    ' ',
  ),
)

/**
 * Returns the k-grams of the files, interned as integers because a class produces millions of them. `ids` is
 * the intern table.
 */
function kgramsOf(files: readonly SourceFile[], ids: Map<string, number>): Set<number> {
  return new Set(
    files.flatMap(({ text }) => {
      const tokens = tokenize(text)
      return tokens.slice(KGRAM_LENGTH - 1).map((_, i) => {
        const kgram = tokens.slice(i, i + KGRAM_LENGTH).join(' ')
        const number = ids.get(kgram) ?? ids.size
        ids.set(kgram, number)
        return number
      })
    }),
  )
}

function tokenize(text: string): readonly string[] {
  const tokens: string[] = []
  for (let at = 0; at < text.length; ) {
    COMMENT.lastIndex = at
    TOKEN.lastIndex = at
    const comment = COMMENT.exec(text)
    const [token] = comment ?? TOKEN.exec(text)!
    at += token.length
    if (comment !== null || token.trim() === '' || token === ';' || token === ',') continue
    tokens.push(/^[A-Za-z_$]/.test(token) && !KEYWORDS.has(token) ? 'name' : token.replaceAll('"', "'"))
  }
  return tokens
}
