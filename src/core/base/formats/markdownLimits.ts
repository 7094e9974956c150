/** Enforces size and nesting limits on Markdown, because extreme input can hang a parser. */

const MAX_CHARACTERS = 500_000
const MAX_LINE_LENGTH = 10_000
const MAX_DEPTH = 50

/** Returns the 1-based line number and a message for the first limit exceeded, or null if there is none. */
export function findExcess(text: string): { readonly line: number; readonly message: string } | null {
  if (text.length > MAX_CHARACTERS)
    return {
      line: 1,
      message: `the file has ${count(text.length)} characters; it may have ${count(MAX_CHARACTERS)}`,
    }
  for (const [i, line] of text.split('\n').entries()) {
    const message = lineExcess(line)
    if (message !== null) return { line: i + 1, message }
  }
  return null
}

/** Returns a message for the limit that one line exceeds, or null if there is none. */
export function lineExcess(line: string): string | null {
  if (line.length > MAX_LINE_LENGTH)
    return `this line has ${count(line.length)} characters; it may have ${count(MAX_LINE_LENGTH)}`
  return depthOf(line) > MAX_DEPTH ? `quotes and lists are nested more than ${MAX_DEPTH} deep` : null
}

/** Returns an upper bound on the nesting depth of a line. Each list level takes at least two columns. */
function depthOf(line: string): number {
  const [marks = ''] = /^(?:\s|>|[-*+]\s|\d+[.)]\s)*/.exec(line) ?? []
  const isItem = /\S\s*$/.test(marks)
  return isItem ? Math.max(marks.length / 2, marks.match(/>/g)?.length ?? 0) : 0
}

function count(n: number): string {
  return n.toLocaleString('en')
}
