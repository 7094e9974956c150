/** Defines the situation and the budgets that an author asks a generated check to use. */
import type { Budgets } from '../../core/world/budgets.ts'
import type { Choice } from '../../core/world/choice.ts'
import type { Model } from '../../core/world/model.ts'
import { byHand, type ScriptedRun } from '../../library/kit/script/scriptedRun.ts'

/** A method of `ScriptedRun`, and its arguments. */
export type Call = readonly [method: keyof ScriptedRun, ...args: readonly unknown[]]

export interface Guidance {
  /** The lines of `--after`. */
  readonly after: readonly string[]
  /** The same situation, as a check scripts it. */
  readonly calls: readonly Call[]
  /** The kinds of step in it that a task has to announce. */
  readonly steps: readonly Choice['kind'][]
  /** The clients that `client` lines define. */
  readonly clients: Model['clients']
  /** A sentence for each way in which the script differs from the lines. */
  readonly notes: readonly string[]
  readonly budgets: Partial<Budgets>
  readonly maxStates: number | undefined
}

export function playCalls(model: Model, calls: readonly Call[]): ScriptedRun {
  const run = byHand(model)
  for (const [method, ...args] of calls) Reflect.apply(run[method] as () => void, run, args)
  return run
}
