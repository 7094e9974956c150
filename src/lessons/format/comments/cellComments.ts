/** Removes an author's comments from the text of a cell, and keeps those that shape its figure or state its verdict. */
import { dropComments } from '../../../core/draw/markdown/comments.ts'
import { NO_THROW } from '../../../core/run/judgeRun.ts'
import { splitWords } from '../../../core/scenario/words.ts'
import { isFigureComment, withoutFigureComments } from '../figure/figureComments.ts'

/** For each kind of cell in a lesson or an incident, what its sections between lines `----` are written in. */
const SECTIONS: { readonly [kind: string]: readonly ('markdown' | 'script' | 'drawing')[] } = {
  scenario: ['script'],
  lab: ['script'],
  predict: ['markdown'],
  algorithm: ['markdown'],
  claim: ['markdown', 'markdown'],
  question: ['markdown', 'markdown'],
  challenge: ['markdown', 'script'],
  problem: ['markdown', 'script', 'markdown'],
  flow: ['drawing', 'drawing'],
  lanes: ['drawing'],
  system: ['script', 'script'],
  episode: ['markdown', 'script'],
  logs: ['script', 'script'],
  proof: ['script', 'script'],
  cause: ['markdown', 'markdown'],
  fix: ['markdown', 'markdown'],
}

const DIRECTIVE = /^\s*#(?: (?:Setup|Axis|Axis title): | Trial$|> |\s*expect *: *(?:held|violated)\b)/i

/** In these lines, a `#` belongs to a sentence, or to a request for a real server. */
const FREE_TEXT = /^\s*(?:(?:hint|solved|move):|(?:again|options|ask|setup|until) )|::/

/** The code of a `ts` cell is shown with its comments, and recorded output has none. */
export function stripCellComments(kind: string, text: string): string {
  const sections = Object.hasOwn(SECTIONS, kind) ? SECTIONS[kind]! : []
  return text
    .split(/(\n----(?: +\d+\.\d+)? *(?:\n|$))/)
    .map((piece, i) => {
      const language = sections[i / 2]
      if (language === undefined) return piece
      return language === 'markdown' ? dropComments(piece) : stripScript(piece, language === 'script')
    })
    .join('')
}

function stripScript(script: string, hasCommands: boolean): string {
  let isText = false
  return dropComments(script)
    .split('\n')
    .flatMap((line) => {
      if (isFigureComment(line) || DIRECTIVE.test(line)) return line
      // An indented line continues the one above it.
      isText = !hasCommands || FREE_TEXT.test(line) || (isText && /^\s/.test(line))
      const isComment = hasCommands ? /^\s*#/.test(line) : /^\s*#(?: |$)/.test(line)
      const kept = isComment ? '' : isText ? line : stripTrailingComment(line)
      // A comment that names this property allows a handler to throw.
      if (line.slice(kept.length).includes(NO_THROW)) return `${kept} # ${NO_THROW}`.trimStart()
      return isComment ? [] : kept
    })
    .join('\n')
}

function stripTrailingComment(command: string): string {
  if (!command.includes('#')) return command
  const last = splitWords(command).at(-1)
  return command.slice(0, last === undefined ? 0 : last.column + last.text.length)
}

/** Returns the commands without the comments among them. */
export function stripCommands<T extends { readonly text: string }>(commands: readonly T[]): T[] {
  return commands.flatMap((command) => {
    if (/^\s*#/.test(command.text)) return []
    return FREE_TEXT.test(command.text) ? command : { ...command, text: stripTrailingComment(command.text) }
  })
}

/** A new comment, caption or narration outdates neither a saved result nor a learner's edit. */
export function isSameSource(kind: string, a: string, b: string): boolean {
  const bare = (source: string): string => withoutFigureComments(stripCellComments(kind, source)).trimEnd()
  return a === b || bare(a) === bare(b)
}
