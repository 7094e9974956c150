/** findExcess: what a Markdown file has too much of. Parsers of Markdown need minutes for such files, or never end. */

const MAX_CHARACTERS = 500_000
const LONGEST_LINE = 10_000
const DEEPEST = 50

/** Returns the line, from 1, and a sentence about the limit; null if the file is within all limits. */
export function findExcess(text: string): { readonly line: number; readonly message: string } | null {
  if (text.length > MAX_CHARACTERS)
    return {
      line: 1,
      message: `the file has ${count(text.length)} characters; it may have ${count(MAX_CHARACTERS)}`,
    }
  for (const [i, line] of text.split('\n').entries()) {
    if (line.length > LONGEST_LINE)
      return {
        line: i + 1,
        message: `this line has ${count(line.length)} characters; it may have ${count(LONGEST_LINE)}`,
      }
    if (depthOf(line) > DEEPEST)
      return { line: i + 1, message: `quotes and lists are nested more than ${DEEPEST} deep` }
  }
  return null
}

/** How many quotes and lists a line can be in: each takes at least two columns. */
function depthOf(line: string): number {
  const [marks = ''] = /^(?:\s|>|[-*+]\s|\d+[.)]\s)*/.exec(line) ?? []
  const isItem = /\S\s*$/.test(marks)
  return isItem ? Math.max(marks.length / 2, marks.match(/>/g)?.length ?? 0) : 0
}

function count(n: number): string {
  return n.toLocaleString('en')
}
