/** Decides where a statement of TypeScript ends, in text that arrives line by line. */
import { setImmediate } from 'node:timers/promises'
import { tokenizer } from 'acorn'

const KEYWORD =
  /^\s*(?:const|let|var|function|class|if|else|for|while|do|throw|new|typeof|switch|try|type|interface|enum)\b/
/** Matches a note, a request for help, a shell's path, and a word with arguments, which no statement begins with. */
const NOT_CODE =
  /^\s*(?:#|(?:ls|cd) +[/.]|[\w$.[\]-]* ?\?\??\s*$|\p{L}[\p{L}\w-]*(?: +[^\s=+*/<>?|&%(.,`-]| +\*\s*$))/u
const NEEDS_OPERAND = /^(?:[-+*/%=,.?:|&]|[-+*/%|&]=|[=!]==?|=>|\?\.|\?\?|&&|\|\||\*\*|else|do)$/
const CONTINUES = /^\s*(?:\??\.(?![.\d])|[?:*+=] |\/[/ ]|&&|\|\||\?\?|(?:else|catch|finally)\b)|^\s+[-|&] /

export function isCode(text: string): boolean {
  return KEYWORD.test(text) || !NOT_CODE.test(text)
}

/** Returns whether the text is code that lacks a closing bracket or quote, the body of a loop, or an operand. A blank line gives up on the operand. */
export function isUnfinished(text: string): boolean {
  return whatIsMissing(text) !== null
}

function whatIsMissing(text: string): 'closing' | 'operand' | null {
  if (!isCode(text)) return null
  /** The word before each open bracket. */
  const open: string[] = []
  let [last, isHeader, hasDo, backticks] = ['', false, false, 0]
  try {
    for (const { start, end, type } of tokenizer(text, { ecmaVersion: 'latest' })) {
      const word = type.label === 'template' ? '' : text.slice(start, end)
      if (['(', '[', '{', '${'].includes(word)) open.push(last)
      const opener = [')', ']', '}'].includes(word) ? open.pop() : undefined
      if (word === '`') backticks++
      hasDo ||= word === 'do'
      isHeader = opener === 'if' || opener === 'for' || (opener === 'while' && !hasDo)
      last = word
    }
  } catch (error) {
    // Any other error is for the compiler to report.
    return /^Unterminated (?:template|comment)/.test((error as Error).message) ? 'closing' : null
  }
  if (open.length > 0 || backticks % 2 === 1) return 'closing'
  return isHeader || (NEEDS_OPERAND.test(last) && !/\n\s*$/.test(text)) ? 'operand' : null
}

/** Returns whether `line` belongs to the statement above it. A command never supplies a missing operand. */
export function continues(above: string, line: string): boolean {
  const missing = whatIsMissing(above)
  if (missing !== null) return missing === 'closing' || isCode(line)
  return above.trim() !== '' && isCode(above) && CONTINUES.test(line)
}

/**
 * Joins lines into statements. With `looksAhead`, a complete statement also takes those continuing lines that have
 * already arrived, but it never waits for one.
 */
export async function* statementsOf(
  lines: AsyncIterable<string>,
  looksAhead: boolean,
): AsyncGenerator<string> {
  const source = lines[Symbol.asyncIterator]()
  let pending: Promise<IteratorResult<string>> | null = null
  const peek = (): Promise<IteratorResult<string>> => (pending ??= source.next())
  for (let first = await peek(); !first.done; first = await peek()) {
    let text = first.value
    for (pending = null; isUnfinished(text) || (looksAhead && isCode(text)); pending = null) {
      const next = await (isUnfinished(text) ? peek() : Promise.race([peek(), setImmediate(null)]))
      if (next === null || next.done || !continues(text, next.value)) break
      text += `\n${next.value}`
    }
    yield text
  }
}
