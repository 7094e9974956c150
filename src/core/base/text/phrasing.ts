/** Joins words and sentences with the punctuation of the current language. */
import { t } from './language.ts'

/** In English: "a, b, c". */
export function commaList(words: readonly string[]): string {
  return words.length === 0 ? '' : words.reduce((list, item) => t('{list}, {item}', { list, item }))
}

/** In English: "a, b and c". */
export function andList(words: readonly string[]): string {
  if (words.length < 2) return words.join('')
  return t('{list} and {item}', { list: commaList(words.slice(0, -1)), item: words.at(-1)! })
}

/** In English: "a, b and 3 others". It names `named` of the words, or all if only one would be left. */
export function abridgedList(words: readonly string[], named: number): string {
  const n = words.length - named
  return n < 2 ? andList(words) : t('{list} and {n} others', { list: commaList(words.slice(0, named)), n })
}

/** Curls the double quotes around words. Those in code, in JSON and in a form such as `x="A"` are data, and stay. */
export function withCurlyQuotes(text: string): string {
  return text.replace(/`[^`]*`|\{.*\}|\[.*\]|="[^"]*"|"([^"]*)"/g, (whole, quoted: string | undefined) =>
    quoted === undefined ? whole : `“${quoted}”`,
  )
}

/** Skips empty sentences. Full-width punctuation includes its own space. */
export function sentences(all: readonly string[]): string {
  return all
    .filter((sentence) => sentence !== '')
    .reduce((text, next) => `${text}${/(?:^|[。？！]”?)$/.test(text) ? '' : ' '}${next}`, '')
}
