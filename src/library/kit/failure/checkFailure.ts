/**
 * Defines how a check failure is represented. Vitest's own errors would lose details or expose the check's
 * source.
 */
import type { RaceView } from '../../../core/base/app/raceView.ts'
import type { HandlerError } from '../../../core/node/step.ts'
import type { Blame } from '../../../core/run/inspect/hindsight.ts'
import type { Choice } from '../../../core/world/choice.ts'
import type { Model } from '../../../core/world/model.ts'
import type { Coverage } from '../checkFacts.ts'

export type CrashOrLoss = 'crash' | 'loss'

/** The help for one kind of mistake. */
export interface Advice {
  /** The first hint. It shouldn't mention a fault, because the trace may have none. */
  readonly hint: string
  /** The hints that replace `hint` if the trace contains that fault. */
  readonly after?: { readonly [fault in CrashOrLoss]?: string }
  /** The heading of the lesson section to read. From level 3 on, it replaces the check's own. */
  readonly section?: string
  /** The beginning of a line of the lesson's algorithm card, which the failure then quotes. */
  readonly card?: string
}

/** A rule of an exercise's task, with the help for an answer that breaks it. */
export interface TaskRule extends Advice {
  /** The rule as `task.md` states it, word for word. */
  readonly says: string
}

export interface CheckFailure {
  readonly verdict: 'failed' | 'gaveUp'
  /** A one-sentence description of the actual behavior. */
  readonly happened: string
  /** `happened` without the circumstances, if those name nodes that the marked step shouldn't depend on. */
  readonly symptom?: string
  /** Overrides the `expected` in the check's `meta`. */
  readonly expected?: string
  /** An explanation that overrides the `why` in the check's `meta`. */
  readonly why?: string
  /** A hint that comes before those in the check's `meta`. */
  readonly hint?: string
  /** Takes precedence over `hint`. */
  readonly advice?: Advice
  /** The name of the violated property, which selects a hint from `hintFor` in the check's `meta`. */
  readonly property?: string
  /** The trace that led to the failure. */
  readonly story?: { readonly model: Model; readonly trace: readonly Choice[] }
  /** Set if the run ends in a cycle: its steps up to many repeats, which `story` may leave out. */
  readonly longTrace?: readonly Choice[]
  /** In an application exercise, the picture of the run, its faults, and the line of an error, such as `start.ts:9`. */
  readonly race?: RaceView
  readonly faults?: readonly CrashOrLoss[]
  readonly place?: string
  /**
   * The step that went wrong, counted from 1. A script can notice a mistake many steps later. For the
   * default, see `wrongStep`.
   */
  readonly step?: number
  /** The type of the message or output of `step` that was wrong. */
  readonly wrongType?: string | undefined
  /** Whether `step` only shows the mistake, so that an unsynced send before it takes precedence. */
  readonly isSymptom?: boolean
  /** A sentence that says what is wrong with `step`, if the failure shows only later. */
  readonly cause?: string
  /** The step that a replay points to. It replaces `step`, unless the exercise's own diagnosis names one. */
  readonly blame?: Omit<Blame, 'trace'>
  /** A step that the failure's text refers to. It is never folded. */
  readonly namedStep?: number
  /** The log index that the failure's text refers to. The picture of the logs always includes it. */
  readonly namedIndex?: number | undefined
  /** The error that the answer threw, if it caused the failure. */
  readonly threw?: HandlerError
  /** Identifiers related to the error. The report points to the first of them that the answer declares. */
  readonly names?: readonly string[]
  /** Whether the nodes send messages forever. If so, the remaining checks are skipped to save time. */
  readonly endless?: boolean
  /** Whether it was found in a run whose handlers changed their state in place, so that nothing was sorted. */
  readonly isInPlace?: boolean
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
export function brokenRule(rule: TaskRule | string): Pick<CheckFailure, 'why' | 'hint' | 'advice'> {
  if (typeof rule === 'string') return { why: rule }
  return { why: `the task says: "${rule.says}"`, hint: rule.hint, advice: rule }
}

export function asAdvice(advice: Advice | string): Advice {
  return typeof advice === 'string' ? { hint: advice } : advice
}

/** Lists every hint of the named rules, for `audit`. */
export function namedHints(named: { readonly [name: string]: Advice | string }): Coverage['hints'] {
  return Object.entries(named).flatMap(([name, advice]) => {
    const { hint, after = {}, section, card } = asAdvice(advice)
    return [hint, ...Object.values(after)].map((one) => ({ name, hint: one, section, card }))
  })
}

/** Builds the failure for a trace whose last step made one of the answer's handlers fail. */
export function handlerFailure(model: Model, trace: readonly Choice[], threw: HandlerError): CheckFailure {
  const failure: CheckFailure = { verdict: 'failed', happened: threw.message, story: { model, trace }, threw }
  if (threw.isInvalidState)
    return {
      ...failure,
      why: 'the state is copied between handlers, so it can hold only plain data, in any layout that you like',
    }
  const last = trace.at(-1)
  const node = last?.kind === 'deliver' ? last.parcel.to : last?.kind === 'fire' ? last.node : null
  const why = trace.some((choice) => choice.kind === 'restart' && choice.node === node)
    ? `the handler failed, so everything that it did in this call was undone. Earlier, ${node} restarted and lost its memory`
    : 'the handler failed, so everything that it did in this call was undone'
  return { ...failure, why }
}
