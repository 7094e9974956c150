/** Parses the commands of the Redis protocol (RESP) from a stream. Each character of a string is one byte. */
import { MAX_ARGUMENT_BYTES, MAX_ARGUMENTS, MAX_COMMAND_BYTES, MIB } from '../limits.ts'

export type Parsed =
  | { readonly kind: 'command'; readonly words: readonly string[] }
  /** A well-formed command that exceeds a limit. It was skipped without being stored. */
  | { readonly kind: 'tooLarge' }
  /** The stream can't be parsed any further. */
  | { readonly kind: 'malformed'; readonly why: string }

/** Redis's own limit. A larger length is taken for garbage rather than skipped. */
const MAX_LENGTH = 512 * MIB

class Malformed extends Error {}

export class CommandParser {
  #input = ''
  /** The arguments of the current command that have yet to begin, or null between commands. */
  #missing: number | null = null
  /** The arguments so far, or null if the command is too large. */
  #words: string[] | null = []
  #commandBytes = 0
  /** The bytes that remain of the current argument, or null between arguments. */
  #length: number | null = null

  /** The number of bytes that have been pushed and not parsed. */
  get buffered(): number {
    return this.#input.length
  }

  push(chunk: string): void {
    this.#input += chunk
  }

  /** Returns the next command, or null if it is incomplete. */
  next(): Parsed | null {
    try {
      return this.#parse()
    } catch (error) {
      if (error instanceof Malformed) return { kind: 'malformed', why: error.message }
      throw error
    }
  }

  #parse(): Parsed | null {
    for (;;) {
      if (this.#length !== null && !this.#readArgument(this.#length)) return null
      if (this.#missing === 0) {
        this.#missing = null
        return this.#words === null ? { kind: 'tooLarge' } : { kind: 'command', words: this.#words }
      }
      const line = this.#readLine()
      if (line === null) return null
      if (this.#missing !== null) {
        this.#missing--
        this.#beginArgument(line)
      } else if (line.startsWith('*')) this.#beginCommand(line)
      else {
        const words = inlineWords(line)
        if (words.length > MAX_ARGUMENTS) return { kind: 'tooLarge' }
        if (words.length > 0) return { kind: 'command', words }
      }
    }
  }

  #beginCommand(line: string): void {
    if (!/^\*-?\d{1,9}$/.test(line)) throw new Malformed('invalid multibulk length')
    const count = Number(line.slice(1))
    if (count > 0) this.#missing = count
    this.#words = count > MAX_ARGUMENTS ? null : []
    this.#commandBytes = 0
  }

  #beginArgument(line: string): void {
    if (!line.startsWith('$')) throw new Malformed(`expected '$', got '${line.slice(0, 1)}'`)
    const length = Number(line.slice(1))
    if (!/^\$\d+$/.test(line) || length > MAX_LENGTH) throw new Malformed('invalid bulk length')
    this.#length = length
    this.#commandBytes += length
    if (length > MAX_ARGUMENT_BYTES || this.#commandBytes > MAX_COMMAND_BYTES) this.#words = null
  }

  /** Returns whether the argument is complete. */
  #readArgument(length: number): boolean {
    if (this.#input.length < length + 2) {
      if (this.#words === null) this.#length = length - this.#take(length).length
      return false
    }
    const word = this.#take(length)
    if (this.#take(2) !== '\r\n') throw new Malformed('expected CRLF after a bulk string')
    this.#words?.push(word)
    this.#length = null
    return true
  }

  #readLine(): string | null {
    const newline = this.#input.indexOf('\n')
    if ((newline < 0 ? this.#input.length : newline) > MAX_ARGUMENT_BYTES)
      throw new Malformed('too big inline request')
    return newline < 0 ? null : this.#take(newline + 1).replace(/\r?\n$/, '')
  }

  #take(length: number): string {
    const taken = this.#input.slice(0, length)
    this.#input = this.#input.slice(length)
    return taken
  }
}

const INLINE_WORD = /[ \t\r]+|(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([^ \t\r"']+))(?=[ \t\r]|$)/sy
const ESCAPES: { readonly [letter: string]: string } = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07' }

/** Splits a command as it is typed in `telnet`, with spaces between the words and optional quotes. */
function inlineWords(line: string): string[] {
  const words: string[] = []
  for (INLINE_WORD.lastIndex = 0; INLINE_WORD.lastIndex < line.length;) {
    const match = INLINE_WORD.exec(line)
    if (match === null) throw new Malformed('unbalanced quotes in request')
    const [, double, single, bare] = match
    const word =
      double?.replace(/\\(x[0-9a-fA-F]{2}|.)/gs, unescapeCode) ?? single?.replaceAll("\\'", "'") ?? bare
    if (word !== undefined) words.push(word)
  }
  return words
}

function unescapeCode(_: string, code: string): string {
  return code.length > 1 ? String.fromCharCode(Number.parseInt(code.slice(1), 16)) : (ESCAPES[code] ?? code)
}
