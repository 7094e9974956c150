/** Enumerates the reachable states of a model without checking any property. */
import { begin } from '../../world/apply.ts'
import { type Budgets, budgetsOf } from '../../world/budgets.ts'
import type { Model } from '../../world/model.ts'
import type { World } from '../../world/world.ts'
import { rootsOf } from './roots.ts'
import { Row, RowSet } from './rows.ts'
import { Space } from './space.ts'

export interface EveryStateOptions {
  /** The state to start from. Default: the model's initial state. */
  readonly from?: World
  readonly budgets?: Partial<Budgets>
  /** The maximum number of states. Default: 200,000. */
  readonly maxWorlds?: number
}

/**
 * Calls `visit` once per state, in breadth-first order. `whole` is false if `maxWorlds` cut the search short.
 */
export function everyState(
  model: Model,
  options: EveryStateOptions,
  visit: (state: World) => void,
): { readonly worlds: number; readonly whole: boolean } {
  const { maxWorlds = 200_000 } = options
  // Dropping the properties merges states that differ only in past outputs.
  const bare = { ...model, properties: [] }
  const from = { ...(options.from ?? begin(bare).world), folds: [] }
  const budgets = budgetsOf(bare, options.budgets)
  const space = new Space(bare, budgets, from)
  const rows = new RowSet(false)
  const { roots, isComplete } = rootsOf(bare, from, budgets)
  for (const { world } of roots) rows.add(space.rowOf(world), -1)
  const row = new Row(space.fixed)
  for (let index = 0; index < rows.size; index++) {
    if (rows.size > maxWorlds) return { worlds: index, whole: false }
    rows.read(index, row)
    visit(space.worldOf(row))
    space.successors(row, (next) => void rows.add(next, index))
  }
  return { worlds: rows.size, whole: isComplete }
}
