/** Stores the first lines that an answer writes with `console.log` and counts the rest. */

import { effectsSoFar } from '../../core/node/context.ts'
import type { Effect } from '../../core/node/node.ts'
import { textOf } from './copyData.ts'
import type { Limits } from './limits.ts'

/** The number of dropped lines after which `console.log` throws. */
const MAX_DROPPED = 10_000

export interface LoggedLines {
  readonly lines: readonly string[]
  /** For each line, the effects that its handler had requested before it. */
  readonly after: readonly (readonly Effect[])[]
  /** The indexes of the lines that have only values, and no string. */
  readonly values: readonly number[]
  /** The number of additional lines that were dropped. */
  readonly dropped: number
  /** The number of characters that were cut from the last line, if any. */
  readonly cut?: number
}

export class AnswerLog {
  /** Gets the argument of `console.table`, and returns false to have it logged as a line. */
  onTable: ((value: unknown) => boolean) | null = null
  /** Gets the text of a `console.assert` that fails, even if the log is full. */
  onFailedAssertion: ((text: string) => void) | null = null
  private lines: string[] = []
  private after: (readonly Effect[])[] = []
  private values: number[] = []
  private characters = 0
  private dropped = 0
  private cut = 0

  constructor(
    private readonly limits: Pick<Limits, 'logLines' | 'logChars'>,
    readonly format: (value: unknown) => string = textOf,
    /** The source of the lines, for the error. */
    private readonly unit = 'check',
  ) {}

  /** Logs the values as one line. Throws once more than `MAX_DROPPED` lines have been dropped. */
  write(parts: readonly unknown[]): void {
    const { logLines, logChars } = this.limits
    if (this.lines.length >= logLines || this.characters >= logChars) {
      if (++this.dropped > MAX_DROPPED)
        throw new RangeError(
          `console.log was called more than ${MAX_DROPPED} times in one ${this.unit}: log less`,
        )
      return
    }
    const text = parts.map(this.format).join(' ')
    const room = logChars - this.characters
    const kept = text.length <= room ? text : `${text.slice(0, room - 1)}…`
    this.cut = text.length <= room ? 0 : text.length - room + 1
    this.characters += kept.length
    if (!parts.some((part) => typeof part === 'string')) this.values.push(this.lines.length)
    this.lines.push(kept)
    this.after.push(effectsSoFar())
  }

  /** Logs a line from an external program's stderr. Never throws, because its handler has finished. */
  note(line: string): void {
    if (this.dropped < MAX_DROPPED) this.write([line])
  }

  /** Returns the lines written since the last call and clears the log. */
  take(): LoggedLines {
    const { lines, after, values, dropped, cut } = this
    this.lines = []
    this.after = []
    this.values = []
    this.characters = 0
    this.dropped = 0
    this.cut = 0
    return { lines, after, values, dropped, ...(cut > 0 && { cut }) }
  }
}
