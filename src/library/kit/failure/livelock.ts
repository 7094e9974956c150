/** Recognizes a run that ends with the nodes repeating themselves, and describes it by the start of that cycle. */

import { grouped } from '../../../core/base/text/localizableText.ts'
import type { Verdict } from '../../../core/base/verdict.ts'
import type { Choice } from '../../../core/world/choice.ts'
import type { Model } from '../../../core/world/model.ts'
import { currentRun, type RecordedRun } from '../checkRun.ts'
import type { CheckFailure } from './checkFailure.ts'

type Run = Pick<RecordedRun, 'model' | 'trace'>

/** The number of repeating steps that make a cycle, and that are replayed to compare the orders of the state. */
const CYCLE_STEPS = 300
/** A longer trace is cut short. A livelock's state often grows, so one replay could take as long as all other checks. */
const MAX_WHOLE_STEPS = 1000
/** The number of repeating steps that such a trace keeps, which is enough to see the pattern. */
const SHOWN_STEPS = 30

/** Returns whether a random run has ended with an obligation still open. */
export function lacksProgress(model: Model, { kind, property, bound }: Verdict<Choice>): boolean {
  const judge = model.properties.find(({ name }) => name === property)?.judge.kind
  return (
    kind === 'broken' && bound.driver === 'simulate' && (judge === 'afterRepair' || judge === 'eventually')
  )
}

/** Returns whether the run ends in a cycle, and is too long to shrink or to show. */
export function isLongLivelock(run: Run): boolean {
  return run.trace.length > MAX_WHOLE_STEPS && findCycleStart(run) !== null
}

/** Returns the trace to report for a run that made no progress, with a sentence about its cycle if it has one. */
export function describeLivelock(
  run: Run,
): Pick<CheckFailure, 'step' | 'cause' | 'longTrace'> & { readonly story: Run } {
  const { model, trace } = run
  const start = findCycleStart(run)
  if (start === null) return { story: { model, trace } }
  const cycle = trace.slice(start)
  const names = [...new Set(cycle.flatMap(nameOf))].join(', ')
  const step =
    start +
    1 +
    Math.max(
      0,
      cycle.findIndex(({ kind }) => kind === 'deliver' || kind === 'fire'),
    )
  return {
    story: { model, trace: trace.length > MAX_WHOLE_STEPS ? trace.slice(0, step + SHOWN_STEPS) : trace },
    longTrace: trace.slice(0, start + CYCLE_STEPS),
    step,
    cause: `from step ${step} on, the nodes only repeat one cycle (${names}), for ${grouped(trace.length - step)} more steps`,
  }
}

/**
 * Returns the index from which only the kinds of step occur that the run ends with, or null if those are too few.
 * A test outside an exercise always gets its whole trace.
 */
function findCycleStart({ model, trace }: Run): number | null {
  if (!currentRun().isAssigned) return null
  const kinds = trace.map((choice) => kindOf(model, choice))
  const undisturbed = kinds.slice(kinds.lastIndexOf(null) + 1)
  const repeating = new Set(undisturbed.slice(undisturbed.length >> 1))
  const start = kinds.findLastIndex((kind) => !repeating.has(kind)) + 1
  return trace.length - start >= CYCLE_STEPS ? start : null
}

/** Ignores a message's fields, because most livelocks count rounds. Returns null for a fault or a client's step. */
function kindOf(model: Model, choice: Choice): string | null {
  if ('crash' in choice) return null
  if (choice.kind === 'wait') return choice.kind
  if (choice.kind === 'fire') return `${choice.node} ${choice.timer}`
  // Every round loses its messages to a node that stays down.
  if (choice.kind !== 'deliver' && choice.kind !== 'drop') return null
  const { from, to, body } = choice.parcel
  return from in model.nodes && to in model.nodes ? `${choice.kind} ${from} ${to} ${body.type}` : null
}

function nameOf(choice: Choice): string[] {
  if (choice.kind === 'fire') return [choice.timer]
  return choice.kind === 'deliver' ? [choice.parcel.body.type] : []
}
