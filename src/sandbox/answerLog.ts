/** AnswerLog: the first lines that an answer writes with `console.log`, and how many more there were. */

import { textOf } from './copyData.ts'
import type { Limits } from './limits.ts'

/** After this many lines that were not kept, `console.log` throws. */
const MAX_DROPPED = 10_000

export interface LoggedLines {
  readonly lines: readonly string[]
  /** How many more lines were written and not kept. */
  readonly dropped: number
}

export class AnswerLog {
  private lines: string[] = []
  private characters = 0
  private dropped = 0

  constructor(private readonly limits: Pick<Limits, 'logLines' | 'logChars'>) {}

  /** Writes one line of these values. Throws if the answer logs without end. */
  write(parts: readonly unknown[]): void {
    const { logLines, logChars } = this.limits
    if (this.lines.length >= logLines || this.characters >= logChars) {
      if (++this.dropped > MAX_DROPPED)
        throw new RangeError(`console.log was called more than ${MAX_DROPPED} times in one check: log less`)
      return
    }
    const text = parts.map(textOf).join(' ')
    const kept = text.slice(0, logChars - this.characters)
    this.characters += kept.length
    this.lines.push(kept)
  }

  /** Returns what was written since the last call, and starts anew. */
  take(): LoggedLines {
    const { lines, dropped } = this
    this.lines = []
    this.characters = 0
    this.dropped = 0
    return { lines, dropped }
  }
}
