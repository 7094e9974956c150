/** Parses and writes the entries of a PO file, and covers the cases in which gettext-parser would lose text. */
import { type GetTextTranslation, po } from 'gettext-parser'
import { hasCourseFile, readCourseText } from '../../host/files/courseFiles.ts'
import { CourseProblem } from '../format/course/courseFolder.ts'

/** A mistake at one line of a catalog. */
export class CatalogProblem extends CourseProblem {
  constructor(
    file: string,
    readonly line: number,
    reason: string,
    next: string,
  ) {
    super(`${file}:${line}`, reason, next)
  }
}

export interface PoFile {
  /** The header is the entry with an empty `msgid`. */
  readonly entries: readonly GetTextTranslation[]
  readonly obsolete: readonly GetTextTranslation[]
  readonly eol: '\n' | '\r\n'
}

/** Precedes the text of a translator's comment, which the parser would trim. Unicode reserves it for such uses. */
const GUARD = '\ufdd0'
const VALID_LINE = /^\s*(?:#.*|(?:msg(?:ctxt|id|id_plural|str(?:\[\d+\])?))?\s*(?:"(?:[^"\\]|\\.)*"\s*)*)$/
const CONTROLS: { readonly [letter: string]: string } = { a: '\x07', b: '\b', f: '\f', v: '\v' }

/**
 * A missing file counts as empty. Throws `CourseProblem` if the file isn't valid PO. With `isStrict`, that includes
 * the mistakes that hide an entry, such as a duplicate or an unclosed quote, because writing back would delete it.
 */
export function readPo(file: string, isStrict = false): PoFile {
  if (!hasCourseFile(file)) return { entries: [], obsolete: [], eol: '\n' }
  const source = readCourseText(file)
  const text = source.replace(/^(?:#~)?[ \t]*(?:msg|").*/gm, withRareEscapes).replace(/^# /gm, `# ${GUARD}`)
  try {
    const { translations, obsolete = {} } = po.parse(text)
    const read = { entries: listOf(translations), obsolete: listOf(obsolete) }
    if (isStrict) requireComplete(text, read.entries.length + read.obsolete.length)
    return { ...read, eol: source.includes('\r\n') ? '\r\n' : '\n' }
  } catch (error) {
    const { message } = error as Error
    const lines = source.split(/\r?\n/)
    const at = lines.findIndex((line) => !VALID_LINE.test(line))
    if (at >= 0)
      throw new CatalogProblem(
        file,
        at + 1,
        'this line is not valid PO',
        'put its text between straight quotes, and write a quote inside it as \\"',
      )
    const line = lineOfEntry(source, /entry "(.*)" in "/s.exec(message)?.[1])
    const next = /duplicate/i.test(message) ? 'keep only one of them' : 'correct this entry'
    throw new CatalogProblem(file, line, message, next)
  }
}

/** Returns the line of the last entry for `msgid`, or 1. */
export function lineOfEntry(source: string, msgid?: string): number {
  const entry = [...source.matchAll(/^msgid\s*((?:".*"\s*)+)/gm)].findLast(
    ([, text]) => text!.replace(/"\s*\n\s*"/g, '').trim() === JSON.stringify(msgid),
  )
  return source.slice(0, entry?.index ?? 0).split('\n').length
}

function listOf(table: { [context: string]: { [id: string]: GetTextTranslation } }): GetTextTranslation[] {
  return Object.values(table).flatMap((inContext) => Object.values(inContext))
}

/** Replaces the escapes that the parser doesn't know. A run of octal or hexadecimal ones is UTF-8. */
function withRareEscapes(line: string): string {
  return line.replace(/((?:\\[0-7]{1,3}|\\x[\da-fA-F]{1,2})+)|\\(.)/g, (whole, run?: string, letter = '') => {
    if (run === undefined) return CONTROLS[letter] ?? whole
    const codes = run.split('\\').slice(1)
    const bytes = codes.map((code) => Number(code.startsWith('x') ? `0${code}` : `0o${code}`))
    return Buffer.from(bytes).toString().replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n')
  })
}

function requireComplete(text: string, entries: number): void {
  try {
    po.parse(text, { validation: true })
  } catch (error) {
    // A wrong number of plural forms hides nothing.
    if (!(error instanceof RangeError)) throw error
  }
  if ((text.match(/^(?:#~)?[ \t]*msgid[ \t"]/gm)?.length ?? 0) > entries)
    throw new SyntaxError('it has duplicate entries')
}

/** Returns the text of the file, with the entries in their order. */
export function poText({ entries, obsolete, eol }: PoFile): string {
  const table = (list: readonly GetTextTranslation[]) => ({
    '': Object.fromEntries(list.map((one, i) => [i, { ...one, msgstr: one.msgstr ?? [''] }])),
  })
  const compiled = po.compile(
    { charset: 'utf-8', headers: {}, translations: table(entries), obsolete: table(obsolete) },
    { foldLength: 0 },
  )
  // The compiler starts with a header of its own.
  const text = compiled.toString().replace(/^.*?\n\n/s, '')
  return `${text.replaceAll(GUARD, '').replace(/^# $/gm, '#').trimEnd()}\n`.replaceAll('\n', eol)
}
