/** Finds and removes the comments that authors leave in Markdown, in any dialect. In code, a comment is text. */
import { isFormula } from '../media/formulaSyntax.ts'
import { htmlTokens } from './htmlTags.ts'
import { lexBlocks } from './lexer.ts'
import { applyEdits, type Edit, placeTokens, type Range, rowAt } from './placeTokens.ts'

export interface Comment extends Range {
  /** The tool whose syntax it has, or null for one that every Markdown viewer hides. */
  readonly dialect: string | null
}

interface Syntax extends Pick<Comment, 'dialect'> {
  readonly start: RegExp
  readonly end: RegExp
  /** Whether one that is never closed is still a comment, which then ends with its paragraph. */
  readonly mayStayOpen?: true
}

const SYNTAXES: readonly Syntax[] = [
  { dialect: null, start: /<!(?=--)/, end: /-->/g, mayStayOpen: true },
  { dialect: 'Obsidian', start: /%%/, end: /%%/g, mayStayOpen: true },
  { dialect: 'CriticMarkup', start: /\{>>/, end: /<<\}/g },
  { dialect: 'MDX', start: /\{\/\*/, end: /\*\/\}/g },
  { dialect: 'Jinja', start: /\{#\s/, end: /#\}/g },
  { dialect: 'Liquid', start: /\{%-? *comment *-?%\}/, end: /\{%-? *endcomment *-?%\}/g },
  // These are speaker notes, and passages that the tool would leave off the page.
  {
    dialect: 'Pandoc',
    start: /(?<=^[ >]*):{3,} *\{? *\.?(?:notes|hidden|content-hidden)\b/,
    end: /:{3,} *$/gm,
    mayStayOpen: true,
  },
  {
    dialect: 'HTML',
    start: /<(?:aside|div|p|span)\s(?:[^>]*\s)?(?:hidden\b|class=["']notes["']|style=[^>]*display: *none)/,
    end: /<\/(?:aside|div|p|span)>/g,
    mayStayOpen: true,
  },
  // `[//]: # (TEXT)` is meant as a comment even where it isn't a valid link definition.
  {
    dialect: null,
    start: /(?<=^[ >]*)\[[^[\]\n]*\]: *(?:#|<>) +["'(]/,
    end: /["')] *$/gm,
    mayStayOpen: true,
  },
  { dialect: null, start: /(?<=^[ >]*)\[[^[\]\n]*\]: *(?:#|<>)(?!\S)/, end: /$/gm },
  { dialect: null, start: /\u0001+/, end: /(?:)/g },
]

const START = new RegExp(SYNTAXES.map(({ start }) => `(${start.source})`).join('|'), 'gm')
const MAY_HAVE_COMMENT = /<!--(?! formerly:)|%%|\{[>/#%]|\]:|:::|<(?:aside|div|p|span)\s/
const PARAGRAPH_END = /\n[ \t>]*(?:[\n\0<]|$)/g

/** Our formats define these: a heading's former name, and the passages of the project that differ by language. */
const FORMER_NAME = /^<!--\s*formerly:/
const PASSAGE_MARK = /^<!--(?:\w+|\/)-->$/

/**
 * Lists the comments that our formats don't define, in order. A link definition counts as one unless the
 * `document` that `markdown` is part of uses it.
 */
export function findComments(markdown: string, document = markdown): Comment[] {
  if (!MAY_HAVE_COMMENT.test(markdown)) return []
  const { masked, solutions } = readMarkup(markdown, document)
  const hasPassages = markdown.includes('<!--/-->')
  const comments: Comment[] = []
  const start = new RegExp(START)
  for (let found = start.exec(masked); found !== null; found = start.exec(masked)) {
    const syntax = SYNTAXES[found.slice(1).findIndex((group) => group !== undefined)]!
    const [from, to] = [found.index, endOf(syntax, masked, found.index, start.lastIndex)]
    if (to === null) continue
    start.lastIndex = to
    const text = markdown.slice(from, to)
    const isDefined =
      solutions.has(from) || FORMER_NAME.test(text) || (hasPassages && PASSAGE_MARK.test(text))
    if (!isDefined) comments.push({ from, to, dialect: syntax.dialect })
  }
  return comments
}

/** Returns the text with its code and its link definitions masked, and the offsets of the challenges' solutions. */
function readMarkup(markdown: string, document: string): { masked: string; solutions: ReadonlySet<number> } {
  const masks: Edit[] = []
  const mask = ({ from, to }: Range, sign: string): void => {
    masks.push({ from, to, text: sign.repeat(to - from) })
  }
  const labels = new Set(Array.from(document.matchAll(/\[([^[\]]+)\](?!:)/g), ([, label]) => tagOf(label!)))
  const solutions = new Set<number>()
  let isBelowChallenge = false
  for (const placed of placeTokens(markdown, lexBlocks(markdown, MAY_HAVE_COMMENT))) {
    const { token, parent, from } = placed
    if (token.type === 'code') {
      mask(placed, '\0')
      if (/\s\w+=/.test(token.lang ?? '')) isBelowChallenge = /^challenge\s/i.test(token.lang)
    } else if (token.type === 'def') mask(placed, labels.has(token['tag']) ? 'x' : '\u0001')
    else if (token.type === 'codespan' || token.type === 'escape' || isFormula(token)) mask(placed, 'x')
    else if (token.type === 'html') {
      if (isBelowChallenge && parent === null && /^<!--\s*solution/.test(token.raw)) solutions.add(from)
      for (const piece of placeTokens(markdown, htmlTokens(token.raw), placed))
        if (piece.token.type === 'codespan') mask(piece, 'x')
    }
  }
  return { masked: applyEdits(markdown.replace(/[\0\u0001]/g, ' '), masks), solutions }
}

function tagOf(label: string): string {
  return label.trim().toLowerCase().replace(/\s+/g, ' ')
}

/** Returns null if the text that starts at `from` is no comment after all. Its first mark ends at `inside`. */
function endOf(
  { start, end, mayStayOpen }: Syntax,
  text: string,
  from: number,
  inside: number,
): number | null {
  const paragraphEnd = search(PARAGRAPH_END, text, inside)?.from ?? text.trimEnd().length
  const open = mayStayOpen ? Math.max(inside, paragraphEnd) : null
  const close = search(end, text, inside)
  if (close === null || close.from <= paragraphEnd) return close?.to ?? open
  if (text[from] === '[') return open
  // The mark in a later paragraph may belong to another comment, or begin a command such as Jupyter's `%%time`.
  const isOthers =
    start.test(text.slice(inside, close.from)) || /^%%\w/.test(text.slice(close.from, close.to + 1))
  const isHtmlBlock = text[from] === '<' && /(?:^|\n) {0,3}$/.test(text.slice(Math.max(0, from - 5), from))
  return isOthers && !isHtmlBlock ? open : close.to
}

function search(pattern: RegExp, text: string, from: number): Range | null {
  pattern.lastIndex = from
  const found = pattern.exec(text)
  return found && { from: found.index, to: found.index + found[0].length }
}

/** Removes the comments of a document, or of a part of it. Every block keeps its line, for messages and updates. */
export function stripComments(markdown: string, document = markdown): string {
  const text = markdown.replace(/\r\n?/g, '\n')
  const comments = mergeNeighbors(text, findComments(text, document))
  if (comments.length === 0) return markdown
  let [stripped, at, owedLines] = ['', 0, 0]
  const copyUpTo = (to: number): void => {
    const piece = text.slice(at, to)
    const end = owedLines === 0 ? -1 : piece.search(/\n(?:[ \t]*\n|[ \t>]*(?:```|~~~))/)
    stripped += end < 0 ? piece : piece.slice(0, end) + '\n'.repeat(owedLines) + piece.slice(end)
    if (end >= 0) owedLines = 0
  }
  for (const comment of comments) {
    const { from, to, isAlone } = withSpaces(text, comment)
    const lines = rowAt(text.slice(from, to), to - from)
    copyUpTo(from)
    // A blank line would split the paragraph around the comment, so its lines are made up for below that.
    if (isAlone) stripped += '\n'.repeat(lines)
    else owedLines += lines
    at = to
  }
  copyUpTo(text.length)
  return stripped
}

/** Removes the comments of a short text, such as a question or a title, together with their lines. */
export function dropComments(text: string): string {
  const edits = mergeNeighbors(text, findComments(text)).map((comment): Edit => {
    const { from, to, isAlone } = withSpaces(text, comment)
    const below = from === 0 || text.endsWith('\n\n', from) ? /\n*/y : /\n?/y
    return { from, to: isAlone ? search(below, text, to)!.to : to, text: '' }
  })
  return applyEdits(text, edits)
}

/** Comments with only spaces between them are removed as one. */
function mergeNeighbors(text: string, comments: readonly Range[]): Range[] {
  const merged: Range[] = []
  for (const { from, to } of comments) {
    const isNeighbor = merged.length > 0 && /^[ \t]*$/.test(text.slice(merged.at(-1)!.to, from))
    merged.push({ from: isNeighbor ? merged.pop()!.from : from, to })
  }
  return merged
}

/** Extends a comment by the spaces that would be left over. `isAlone` means that no text shares its lines. */
function withSpaces(text: string, { from, to }: Range): Range & { readonly isAlone: boolean } {
  const before = text.slice(text.lastIndexOf('\n', from) + 1, from)
  const after = search(/[ \t]*/y, text, to)!.to
  const [startsLine, endsLine] = [before.trim() === '', (text[after] ?? '\n') === '\n']
  if (startsLine && !endsLine) return { from, to: after, isAlone: false }
  const spaces = endsLine || after > to ? before.length - before.trimEnd().length : 0
  return { from: from - spaces, to: endsLine ? after : to, isAlone: startsLine }
}
