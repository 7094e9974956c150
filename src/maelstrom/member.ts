/** Member: a node of a cluster of external programs, across all its restarts. */
import type { Child } from './child.ts'
import { readEnvelope } from './message.ts'

/** A line on its way to a node. */
export interface MessageInFlight {
  readonly src: string
  readonly dest: string
  readonly line: string
}

/** The report on a node. */
export interface NodeLife {
  readonly node: string
  /** How often we started it and how often we killed it. */
  readonly starts: number
  readonly kills: number
  /** How many lines it printed, and of the last when and what. */
  readonly lines: number
  readonly lastLine: Printed | null
  /** The beginning of a line that it did not end. */
  readonly openLine: string
  /** True if that is a whole message, and only the end of the line is missing. */
  readonly openIsMessage: boolean
  /** The number of messages to clients that answer no request, and the last of them. */
  readonly unasked: number
  readonly lastUnasked: string | null
  /** The end of its standard error. */
  readonly stderr: string
}

interface Printed {
  readonly atMs: number
  /** The beginning of it. */
  readonly text: string
}

/** How much of a printed line is kept. */
const KEPT_LINE = 200
/** How much of its standard error is kept. */
const KEPT_STDERR = 100_000

export class Member {
  child: Child | null = null
  /** The process before it, which was killed. */
  former: Child | null = null
  /** It has answered `init`. */
  isReady = false
  /** Messages of other nodes reach it. */
  hears = false
  /** Messages that arrived before that. */
  early: MessageInFlight[] = []
  starts = 0
  kills = 0
  private lines = 0
  private lastLine: Printed | null = null
  private unasked = 0
  private lastUnasked: string | null = null
  private stderr = ''

  constructor(readonly name: string) {}

  /** Gives up waiting for an answer to `init`. */
  cancel: () => void = () => {}

  printed(text: string, atMs: number): void {
    this.lines++
    this.lastLine = { atMs, text: text.slice(0, KEPT_LINE) }
  }

  answeredNothing(line: string): void {
    this.unasked++
    this.lastUnasked = line.slice(0, KEPT_LINE)
  }

  /** Settles when its process has ended. Null if there was none. */
  lose(): Child | null {
    const { child } = this
    if (child === null) return null
    this.stderr = (this.stderr + child.stderr).slice(-KEPT_STDERR)
    this.child = null
    this.former = child
    this.isReady = false
    this.hears = false
    this.early = []
    return child
  }

  get life(): NodeLife {
    const { name, child, starts, kills, lines, lastLine, unasked, lastUnasked } = this
    const open = child?.open ?? ''
    return {
      node: name,
      starts,
      kills,
      lines,
      lastLine,
      openLine: open.slice(0, KEPT_LINE),
      openIsMessage: open !== '' && typeof readEnvelope(open) !== 'string',
      unasked,
      lastUnasked,
      stderr: (this.stderr + (child?.stderr ?? '')).slice(-KEPT_STDERR),
    }
  }
}
