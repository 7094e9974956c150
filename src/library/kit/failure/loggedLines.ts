/** Adds the lines that an answer wrote with `console.log` to the record of their step. */

import { ellipsize } from '../../../core/base/text/text.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import { isVisible } from '../../../core/world/localOutcome.ts'
import { listEffects, type StepEffect } from '../../../core/world/stepEffects.ts'
import type { LoggedLines } from '../../../host/sandbox/answerLog.ts'

/** The maximum number of log lines per step in the diagram. */
const MAX_LINES = 4
const MAX_CHARACTERS = 60

export type StepLines = Pick<LoggedLines, 'lines' | 'after'> & { readonly dropped?: number }

/** A logged line, and the number of its step's effects that precede it. */
interface PlacedLine {
  readonly text: string
  readonly index: number
}

/** Places the first few lines among the step's effects, shortened for a diagram. */
export function withLoggedLines(step: StepRecord, node: string | null, logged: StepLines): StepRecord {
  const placed = placeLines(step, logged)
  if (placed.length > MAX_LINES) {
    const rest = placed.splice(MAX_LINES - 1)
    placed.push({ text: `... ${rest.length} lines more`, index: rest[0]!.index })
  }
  const shortened = placed.map(({ text, index }) => ({ text: truncate(text), index }))
  return withLines(step, node, shortened)
}

/** Returns everything that a step logged, in full, for the debugger. */
export function allLoggedLines(step: StepRecord, node: string | null, logged: StepLines): StepRecord['logs'] {
  const { logs } = withLines(step, node, placeLines(step, logged))
  if (node === null || !lacksLines(logged)) return logs
  return [...logs, { node, text: '... the sandbox dropped the remaining lines of this step' }]
}

/** Omits the lines that the handler would have logged after its crash. */
function placeLines(step: StepRecord, { lines, after, dropped }: StepLines): PlacedLine[] {
  const crash = 'crash' in step.choice ? step.choice.crash : undefined
  return withoutDuplicateLines(lines, dropped).flatMap((text, i) => {
    // A step with a crash doesn't record the lines of `ctx.log`.
    const index = after[i]!.filter((one) => isVisible(one) || (one.kind === 'log' && !crash)).length
    return crash && index > crash.after ? [] : [{ text: text.replace(/\s+/g, ' '), index }]
  })
}

function withLines(step: StepRecord, node: string | null, placed: readonly PlacedLine[]): StepRecord {
  if (node === null || placed.length === 0) return step
  const effects: StepEffect[] = listEffects(step)
  for (const [i, { text, index }] of placed.entries())
    effects.splice(index + i, 0, { list: 'logs', node, text })
  const logs = effects.flatMap((one) => (one.list === 'logs' ? [{ node: one.node, text: one.text }] : []))
  return { ...step, logs, order: effects.map(({ list }) => list) }
}

/** Lines that were dropped only from the step's second run aren't missing. */
function lacksLines({ lines, dropped = 0 }: StepLines): boolean {
  return dropped > 0 && withoutDuplicateLines(lines, dropped).length === lines.length
}

/**
 * Removes the duplicate log lines that result from running every step twice to detect nondeterminism. If the log
 * overflowed, the second run lacks its last `dropped` lines, and the line before those may be cut short.
 */
export function withoutDuplicateLines(lines: readonly string[], dropped = 0): readonly string[] {
  const half = (lines.length + dropped) / 2
  if (!Number.isInteger(half)) return lines
  const isCut = (i: number): boolean => dropped > 0 && half + i === lines.length - 1
  const twice = lines
    .slice(half)
    .every((line, i) => (isCut(i) ? lines[i]!.startsWith(line) : lines[i] === line))
  return twice ? lines.slice(0, half) : lines
}

export function truncate(text: string): string {
  return ellipsize(text.replace(/\s+/g, ' '), MAX_CHARACTERS)
}
