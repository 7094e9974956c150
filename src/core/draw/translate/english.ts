/** The little that translation knows about English: where its words are, and which of them are only grammar. */

const GRAMMAR =
  /^(?:the|an|is|are|was|were|be|has|have|had|of|to|with|on|at|in|by|from|for|after|and|or|but|that|which|not|no|it|its|this|so|if|within|until|while|before|did|than|as)$/i
const OPENING = /^(?:[^\w"'`([{<$@#/-]|-\s|\d+\.\s)*/
/** Quotations, structures and settings, whose words are not part of the sentence around them. */
const LITERAL = /"(?:[^"\\]|\\.)*"|`[^`]*`|\{.*\}|\[.*\]|\S*=\S*/g
const QUOTED = /(?<![\w\\])'(?:[^'\\]|\\.)*'(?!\w)/g

export function wordsIn(text: string): readonly string[] {
  return text.match(/(?<!\w)[A-Za-z]{2,}(?!\w)/g) ?? []
}

export function isGrammar(word: string): boolean {
  return GRAMMAR.test(word)
}

/** Tells whether a text without a translation can be copied: a name, a value, a message, or a list of these. */
export function isData(text: string): boolean {
  // Only a sentence has an article, or continues with a word after a number.
  if (/^a [a-z]{3,}$|^[\d,.]+, [a-z]{2,}\b/.test(text)) return false
  return text
    .replace(LITERAL, '_')
    .split(/, | \| /)
    .every((item) => {
      const words = item.split(/[\s()]+/).filter(Boolean)
      return words.length < 2 || !words.some(isGrammar)
    })
}

/** A template such as `{1} after {2}` also fits many sentences that it didn't build. */
export function isFragment(literals: readonly string[]): boolean {
  const words = wordsIn(literals.join(' '))
  return literals[0] === '' && literals.at(-1) === '' && words.length === 1 && isGrammar(words[0]!)
}

/** Separates the indentation, bullet and final punctuation that a program may add around a template. */
export function peel(text: string): readonly [before: string, core: string, after: string] {
  const start = OPENING.exec(text)![0].length
  let end = text.length
  while (end > start && ' \n.,;:'.includes(text[end - 1]!)) end--
  return [text.slice(0, start), text.slice(start, end), text.slice(end)]
}

/** A clause doesn't end in a comma, nor inside quotes or brackets, unless it was cut off there. */
export function endsClause(text: string): boolean {
  const unquoted = text.replace(QUOTED, '')
  const count = (marks: RegExp): number => unquoted.match(marks)?.length ?? 0
  const isBalanced = count(/(?<!\\)"/g) % 2 === 0 && count(/[([{]/g) === count(/[)\]}]/g)
  return (isBalanced || text.includes('…')) && !text.endsWith(',')
}

export function isWholeClause(text: string): boolean {
  return endsClause(text) && !/^(?:and|or|but) /.test(text)
}

export function lowerFirst(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1)
}
