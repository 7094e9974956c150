/** Finds the wording that an edit removes from a source file. */
import { parseAst } from 'vitest/node'
import { childrenOf, type Syntax } from '../../src/host/source/scopes.ts'

const MAX_WORDS = 4

export const PLACEHOLDER = /\{\w+\}/

export const isCode = (file: string): boolean => /\.(?:tsx?|[cm]js)$/.test(file)

/** Keeps only the words, each between spaces, so that a quotation matches however it is wrapped or escaped. */
export function normalize(text: string): string {
  const words = text.replace(/\\[a-zA-Z]/g, ' ').match(/\p{Script=Han}|[A-Za-z]+|\0/gu) ?? []
  return ` ${words.join(' ')} `
}

/** Lists a file's strings, regular expressions and JSX text. A placeholder such as `{name}` ends a string. */
export function listStrings(file: string, source: string): string[] {
  const collect = (node: Syntax): string[] => {
    if (node.type === 'ImportDeclaration') return []
    const text = node.regex?.pattern ?? node.value?.cooked ?? node.value
    return typeof text === 'string' ? text.split(PLACEHOLDER) : childrenOf(node).flatMap(collect)
  }
  const sourceType = file.endsWith('.cjs') ? 'commonjs' : 'module'
  return collect(parseAst(source, { lang: file.endsWith('x') ? 'tsx' : 'ts', sourceType }, file))
}

/** Returns what remains of `items` after removing one occurrence for each of the `others`. */
export function subtract(items: readonly string[], others: readonly string[]): string[] {
  const unmatched = Map.groupBy(others, (other) => other)
  return items.filter((item) => unmatched.get(item)?.pop() === undefined)
}

/** Lists every run of a few words, because a test may quote any part of a message. */
export function listPhrases(text: string): string[] {
  const words = normalize(text).split(' ').filter(Boolean)
  return words.flatMap((_, start) =>
    words.slice(start, start + MAX_WORDS).map((_, i) => ` ${words.slice(start, start + i + 1).join(' ')} `),
  )
}

/** Returns the phrases of `removed` that no `added` string has. If it lost none, its punctuation changed, so all count. */
export function findLostPhrases(removed: string, added: readonly string[]): string[] {
  const kept = new Set(added.flatMap(listPhrases))
  const lost = listPhrases(removed).filter((phrase) => !kept.has(phrase))
  return lost.length > 0 ? lost : listPhrases(removed)
}
