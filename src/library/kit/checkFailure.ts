/**
 * Defines how a check failure is represented. Vitest's own errors would lose details or expose the check's
 * source.
 */
import type { HandlerError } from '../../core/node/step.ts'
import type { Choice } from '../../core/world/choice.ts'
import type { Model } from '../../core/world/model.ts'

/** A rule of an exercise's task. */
export interface TaskRule {
  /** The rule as `task.md` states it, word for word. */
  readonly says: string
  /** The first hint for an answer that breaks the rule. */
  readonly hint: string
}

export interface CheckFailure {
  readonly verdict: 'failed' | 'gaveUp'
  /** A one-sentence description of the actual behavior. */
  readonly happened: string
  /** An explanation that overrides the `why` in the check's `meta`. */
  readonly why?: string
  /** A hint that comes before those in the check's `meta`. */
  readonly hint?: string
  /** The name of the violated property, which selects a hint from `hintFor` in the check's `meta`. */
  readonly property?: string
  /** The trace that led to the failure. */
  readonly story?: { readonly model: Model; readonly trace: readonly Choice[] }
  /**
   * The step that went wrong, counted from 1. By default it is inferred, because a script can notice a
   * mistake many steps later. See `wrongStep`.
   */
  readonly step?: number
  /** The error that the answer threw, if it caused the failure. */
  readonly threw?: HandlerError
  /** Identifiers related to the error. The report points to the first of them that the answer declares. */
  readonly names?: readonly string[]
  /** Whether the nodes send messages forever. If so, the remaining checks are skipped to save time. */
  readonly endless?: boolean
}

/** Thrown to abort a failed check. Its message is visible when the file is run directly with Vitest. */
export class CheckFailed extends Error {
  override readonly name = 'CheckFailed'
  // Private so that test runners don't print the whole model after the message.
  readonly #failure: CheckFailure

  constructor(failure: CheckFailure, message: string) {
    super(message)
    this.#failure = failure
  }

  get failure(): CheckFailure {
    return this.#failure
  }
}

/** Returns the explanation of a failure, given the rule that was broken or a plain reason. */
export function brokenRule(rule: TaskRule | string): Pick<CheckFailure, 'why' | 'hint'> {
  return typeof rule === 'string' ? { why: rule } : { why: `the task says: "${rule.says}"`, hint: rule.hint }
}

/** Builds the failure for a trace whose last step made one of the answer's handlers throw. */
export function handlerFailure(model: Model, trace: readonly Choice[], threw: HandlerError): CheckFailure {
  const why = 'the handler threw, so everything that it did in this call was undone'
  return { verdict: 'failed', happened: threw.message, why, story: { model, trace }, threw }
}
