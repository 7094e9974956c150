/** Translates errors thrown by guest code into messages that help the learner. */
import { ValueProblem } from '../../core/base/canonical.ts'
import { LocatedError, type SourceLine } from '../../core/base/sourceLine.ts'
import { errorText, textOf, textProperty } from './copyData.ts'
import { originalProblem } from './exposeToGuest.ts'
import { ANSWER_FILE } from './globals.ts'

/** A guest error reduced to text, with no reference to the thrown value. Its stack has only guest frames. */
export class GuestError extends LocatedError {
  override readonly name = 'GuestError'
  constructor(reason: string, stack: string, sourceLine: SourceLine | null = null) {
    super(reason, sourceLine)
    Object.defineProperty(this, 'stack', { value: stack })
  }
}

/** The sandbox refused code that our compiler had accepted. None of it has run, so this says nothing about its author. */
export class RefusedCode extends GuestError {
  constructor(reason: string) {
    super(`the sandbox refused the compiled code: ${reason}`, '')
  }
}

/** Maps a line of compiled code to the source. */
export type LocateLine = (line: number) => SourceLine | null

/**
 * Converts a value thrown by guest code into a host error with a helpful message. With `locateLine`, the message
 * ends with the location.
 */
export function translateError(error: unknown, locateLine?: LocateLine): Error {
  const original = typeof error === 'object' && error !== null ? originalProblem(error) : null
  if (original !== null) return original
  if (ValueProblem.is(error)) return error
  const native = errorText(error)
  if (native === null)
    return new GuestError(
      `${textOf(error)}. That is not an Error. Write throw new Error('...'), and the report can name its line`,
      '',
    )
  const message = textProperty(error as Error, 'message') || native
  const stack = placeIn(error as Error)
  const frames = /Maximum call stack size exceeded|too much recursion/.test(message)
    ? recursiveFrame(stack)
    : stack
  const frame = firstFrame(frames)
  return new GuestError(explainError(message), frames, frame && locateLine?.(frame.line))
}

/**
 * Returns the 1-based line and column of the first guest frame in a stack trace, or null if there is none.
 */
export function firstFrame(stack: string): { readonly line: number; readonly column: number } | null {
  const [, line, column] = FRAME.exec(stack) ?? []
  return line === undefined ? null : { line: Number(line), column: Number(column) }
}

/**
 * Picks a frame that repeats in the trace of a stack overflow. The innermost frame is no use, because the point at
 * which the stack runs out depends on what the engine has optimized so far.
 */
export function recursiveFrame(stack: string): string {
  const frames = stack.split('\n').flatMap((row) => FRAME.exec(row)?.[0] ?? [])
  return frames.filter((frame, i) => frames.indexOf(frame) < i).sort()[0] ?? ''
}

const FRAME = new RegExp(`${ANSWER_FILE.replace('.', '\\.')}:(\\d+):(\\d+)`)

/**
 * Returns an error's stack trace, as formatted by `hideHostFrames`. Invokes only the built-in `stack` getter.
 */
function placeIn(error: Error): string {
  const found = Object.getOwnPropertyDescriptor(error, 'stack')
  const read = found?.get === STACK?.get ? error.stack : found?.value
  return typeof read === 'string' ? read.slice(0, 2000) : ''
}

const STACK = Object.getOwnPropertyDescriptor(new Error('one of ours'), 'stack')

const SHARED =
  'Messages, ctx and the built-in objects of the language are shared and cannot be changed: build a new value instead'
const GROWS = 'Something grows without end: look for a value that the code only adds to'

/**
 * Replacements for error messages. The first matching pattern is used, and `$&` stands for the original
 * message.
 */
const EXPLANATIONS: readonly (readonly [RegExp, string])[] = [
  [
    /^(Cannot assign to read only property|Cannot set property|Cannot add property|Cannot delete property|Cannot define property|Cannot redefine property).*/s,
    `$&. ${SHARED}`,
  ],
  // Firefox's wording of the same errors.
  [
    /.*(?:is read-only|is not extensible|is non-configurable and can't be deleted|with non-writable length)$/s,
    `$&. ${SHARED}`,
  ],
  [/.*is not a valid constructor\.?$/s, 'code cannot be made from text while it runs: write the code out'],
  [
    /.*(?:Maximum call stack size exceeded|too much recursion).*/s,
    'functions called each other too deeply: look for a call that never ends',
  ],
  [/^Invalid (string|array) length$/, `the $1 became too long. ${GROWS}`],
  [/^(Map|Set) maximum size exceeded$/, `the $1 became too large. ${GROWS}`],
  [/^Maximum BigInt size exceeded$/, `the BigInt became too large. ${GROWS}`],
  [
    /.*secure mode.*/s,
    'this part of the language differs from run to run, and a run must be repeatable: read the time with ctx.now(), and choose at random with ctx.pick(list)',
  ],
]

function explainError(message: string): string {
  for (const [pattern, explanation] of EXPLANATIONS)
    if (pattern.test(message)) return message.replace(pattern, explanation)
  return message
}
