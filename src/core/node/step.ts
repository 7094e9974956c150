/**
 * Runs a handler as a pure function that maps a node's state, its disk and an event to a new state and
 * effects.
 */

import { canonical, canonicalText, sameCanonical, type Value, ValueProblem } from '../base/canonical.ts'
import { type Located, LocatedError } from '../base/sourceLine.ts'
import { draftEquals } from '../base/state/structuralSharing.ts'
import { Call, CallContext } from './context.ts'
import type { StepInput } from './input.ts'
import { type AnyNode, type Effect, type Event, type Message, REFUSED } from './node.ts'
import { isTrusted } from './trustedHandlers.ts'

export type StepResult =
  | {
      readonly kind: 'done'
      readonly state: Value
      readonly effects: readonly Effect[]
      /** The number of options passed to each `ctx.pick` call. */
      readonly arities: readonly number[]
      readonly readClock: boolean
    }
  | { readonly kind: 'refused'; readonly arities: readonly number[]; readonly readClock: boolean }
  | {
      readonly kind: 'threw'
      readonly error: HandlerError
      readonly arities: readonly number[]
      readonly readClock: boolean
    }

/** An error thrown by a handler. `stack` is the raw stack trace, used to locate the source line. */
export interface HandlerError {
  readonly handler: string
  readonly message: string
  readonly stack: string
  /** The parts of `message`, if it ends with a line of a course's own protocol. */
  readonly located?: Located
  /** Set if the handler didn't throw, but gave another result when it ran again. */
  readonly isDifference?: true
  /** Set if the handler didn't throw, but left something other than plain data in the state. */
  readonly isInvalidState?: true
}

/**
 * Runs one handler without modifying the input state. Discards the effects if the handler refuses or throws.
 */
export function step(input: StepInput): StepResult {
  return detachState(run(input), input.event)
}

/**
 * Runs a step twice to detect nondeterminism, and reports the first difference as a handler error. The second
 * run's state is copied only if the results differ. A trusted handler runs only once.
 */
export function stepTwice(input: StepInput): StepResult {
  const first = step(input)
  if (runsOnce(input)) return first
  const error = differenceOf(input.event, first, run(input))
  if (error === null) return first
  return { kind: 'threw', error, arities: first.arities, readClock: first.readClock }
}

/** Returns whether a step's handler is exempt from the check for nondeterminism. */
export function runsOnce({ node, event }: StepInput): boolean {
  return isTrusted(event.kind === 'start' ? node.start : findHandler(node, event))
}

/** Returns the first difference between two runs of a step as a handler error, or null if they match. */
export function differenceOf(event: Event, first: StepResult, again: RawResult): HandlerError | null {
  const handler = handlerName(event)
  const difference = sameDone(first, again) ? null : firstDifference(first, detachState(again, event))
  if (difference === null) return null
  const message = `${handler} ${NOT_DETERMINISTIC}: run twice on the same state and event, ${difference}. Use ctx.now() for time and ctx.pick() for randomness, and store nothing outside the state`
  return { handler, message, stack: '', isDifference: true }
}

const NOT_DETERMINISTIC = 'is not deterministic'

/**
 * A result whose state is still the draft that the handler mutated. The draft hasn't been validated as a
 * `Value`, and the handler may still hold a reference to it.
 */
export type RawResult =
  StepResult | (Omit<StepResult & { kind: 'done' }, 'state'> & { readonly state: unknown })

/** Runs one handler on a draft of the state, which is a deep copy by default. */
export function run(input: StepInput, makeDraft: (state: Value) => unknown = copyState): RawResult {
  const call = new Call(input)
  call.observer?.enter(input)
  const result = runCall(call, makeDraft)
  call.observer?.leave(input, result.kind === 'done' ? result.effects : [], result.readClock)
  return result
}

function runCall(call: Call, makeDraft: (state: Value) => unknown): RawResult {
  const { input } = call
  const { node, event } = input
  const context = new CallContext(call)
  try {
    if (event.kind === 'start') {
      const state = checkState(node.start(context), event)
      return done(state, call)
    }
    const draft = makeDraft(input.state)
    const handler = findHandler(node, event)
    if (handler === undefined) return { kind: 'refused', arities: call.arities, readClock: false }
    const result =
      event.kind === 'receive'
        ? handler(draft, messageOf(event), context)
        : handler(draft, context, event.arg)
    if (result === REFUSED) return { kind: 'refused', arities: call.arities, readClock: call.readClock }
    if (result !== undefined) throw new TypeError(returnAdvice(handlerName(event), result))
    return done(draft, call)
  } catch (error) {
    const { arities, readClock } = call
    return { kind: 'threw', error: describe(error, handlerName(event)), arities, readClock }
  } finally {
    call.end()
  }
}

function done(state: unknown, { effects, arities, readClock }: Call): RawResult {
  return { kind: 'done', state, effects, arities, readClock }
}

/**
 * Replaces the result's state with a canonical copy that the handler has no reference to. Returns a `threw`
 * result if the state isn't a valid `Value`.
 */
function detachState(result: RawResult, event: Event): StepResult {
  return commitResult(result, event, copyState)
}

function copyState(state: unknown): Value {
  return canonical(state, 'state')
}

/** Passes the result's state through `commitState`. Returns a `threw` result if the state isn't a `Value`. */
export function commitResult(
  result: RawResult,
  event: Event,
  commitState: (state: unknown) => Value,
): StepResult {
  if (result.kind !== 'done') return result
  const { effects, arities, readClock } = result
  try {
    return { kind: 'done', state: commitState(result.state), effects, arities, readClock }
  } catch (error) {
    const { arities, readClock } = result
    return { kind: 'threw', error: describe(error, handlerName(event)), arities, readClock }
  }
}

/** Returns the handler's path in the node definition, such as `on.prepare`, `timers.inquire` or `start`. */
export function handlerName(event: Event): string {
  switch (event.kind) {
    case 'start':
      return 'start'
    case 'receive':
      return `on.${event.body.type}`
    case 'timer':
      return `timers.${event.timer}`
  }
}

/** Returns a node's handlers with their paths. */
export function handlersOf(node: AnyNode): readonly (readonly [path: string, handler: unknown])[] {
  const group = (name: string, table: object = {}): (readonly [string, unknown])[] =>
    Object.entries(table).map(([key, handler]) => [`${name}.${key}`, handler])
  return [['start', node.start], ...group('on', node.on), ...group('timers', node.timers)]
}

type AnyHandler = (...args: unknown[]) => unknown

/** Returns the node's handler for a message or timer, if it has one. */
export function findHandler(node: AnyNode, event: Exclude<Event, { kind: 'start' }>): AnyHandler | undefined {
  const [table, name] =
    event.kind === 'receive' ? [node.on, event.body.type] : [node.timers ?? {}, event.timer]
  return Object.hasOwn(table, name) ? (table[name] as AnyHandler) : undefined
}

function messageOf(event: Event & { kind: 'receive' }): Message {
  return Object.freeze({ from: event.from, body: event.body, op: event.op })
}

function checkState(state: unknown, event: Event): unknown {
  if (state instanceof Promise) throw new TypeError(returnAdvice(handlerName(event), state))
  if (typeof state !== 'object' || state === null || Array.isArray(state))
    throw new TypeError(`start must return the node's state, an object; it returned ${kindOf(state)}`)
  return state
}

function returnAdvice(handler: string, result: unknown): string {
  if (
    typeof result === 'object' &&
    result !== null &&
    typeof (result as { then?: unknown }).then === 'function'
  )
    return `${handler} returned a promise: handlers are synchronous; send a message or arm a timer and continue in its handler`
  return `${handler} returned ${kindOf(result)}: change the state it was given and return nothing (or ctx.refuse())`
}

function kindOf(value: unknown): string {
  if (value === null || value === undefined) return String(value)
  if (Array.isArray(value)) return 'an array'
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`
}

function describe(error: unknown, handler: string): HandlerError {
  if (error instanceof Error) {
    const frozen =
      error instanceof TypeError && /read only|not extensible|Cannot delete property/.test(error.message)
    const advice = frozen
      ? '. A message is shared by all its receivers and is frozen: build a new one instead'
      : ''
    const message =
      error instanceof ValueProblem
        ? `in ${handler}: ${error.message}`
        : `${handler} threw: ${error.message}${advice}`
    const thrown = { handler, message, stack: error.stack ?? '' }
    if (error instanceof ValueProblem && /^state\b/.test(error.path))
      return { ...thrown, isInvalidState: true }
    if (!(error instanceof LocatedError) || error.sourceLine === null) return thrown
    return {
      ...thrown,
      located: { reason: `${handler} threw: ${error.reason}`, sourceLine: error.sourceLine },
    }
  }
  return { handler, message: `${handler} threw ${String(error)}`, stack: '' }
}

function sameDone(a: StepResult, b: RawResult): boolean {
  if (a.kind !== 'done' || b.kind !== 'done') return false
  return sameCanonical(a.effects, b.effects) && draftEquals(b.state, a.state)
}

function firstDifference(a: StepResult, b: StepResult): string | null {
  if (a.kind !== b.kind) return `${outcomeText(a)} once and ${outcomeText(b)} once`
  if (a.kind !== 'done' || b.kind !== 'done') return null
  if (sameCanonical(a.effects, b.effects) && sameCanonical(a.state, b.state)) return null
  const effects = Math.max(a.effects.length, b.effects.length)
  for (let i = 0; i < effects; i++) {
    const [x, y] = [canonicalText(a.effects[i] ?? null), canonicalText(b.effects[i] ?? null)]
    if (x !== y) return `effect ${i + 1} was ${x} once and ${y} once`
  }
  const [x, y] = [canonicalText(a.state), canonicalText(b.state)]
  return x === y ? null : `the new state was ${x} once and ${y} once`
}

function outcomeText(result: StepResult): string {
  if (result.kind === 'threw') return `it threw (${result.error.message})`
  return result.kind === 'done' ? 'it went through' : 'it refused'
}
