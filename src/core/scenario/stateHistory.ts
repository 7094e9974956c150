/** Stores the states and steps of a run. Old states of a long run are discarded and recomputed on demand. */
import { prose, sentence } from '../base/text/localizableText.ts'
import { followRun, followStep } from '../draw/observed/observedTiles.ts'
import { replay } from '../run/replay.ts'
import type { StepRecord } from '../world/draft.ts'
import type { Model } from '../world/model.ts'
import type { World } from '../world/world.ts'
import { ScenarioProblem } from './problem.ts'

/**
 * The states and steps of a run. `worlds[0]` is the initial state, and `worlds[i]` is the state after the
 * step `moments[i - 1]`.
 */
export interface StateHistory {
  readonly model: Model
  readonly worlds: World[]
  readonly moments: StepRecord[]
}

/**
 * The number of initial steps whose states are always stored, so that runs of ordinary length never need a
 * replay.
 */
const ALWAYS_STORED = 1024
/** The number of steps between checkpoints, once a run is longer than `ALWAYS_STORED`. */
const CHECKPOINT_EVERY = 512
/**
 * The number of most recent states that are stored. It is small so that the garbage collector can free
 * discarded states while they are still in the young generation.
 */
const RECENT = 8

/**
 * Caches the last range of states that was recomputed for each history. `from` is the step at which the range
 * starts.
 */
const recomputed = new WeakMap<World[], { readonly from: number; readonly worlds: readonly World[] }>()

/**
 * Appends a step and its resulting state. Nodes and clients accumulate data, so storing every state would
 * take quadratic memory. Instead, older states are replaced with getters that recompute them, so callers
 * still see an ordinary array.
 */
export function extend(history: StateHistory, state: World, record: StepRecord): void {
  followStep(history.model, history.worlds.at(-1)!, record, state)
  history.worlds.push(state)
  const step = history.moments.push(record) - RECENT
  if (isCheckpoint(history, step)) return
  const get = () => recompute(history, step)
  Object.defineProperty(history.worlds, step, { get, enumerable: true, configurable: true })
}

/** Removes everything after `step`. */
export function truncate({ worlds, moments }: StateHistory, step: number): void {
  worlds.length = step + 1
  moments.length = step
  recomputed.delete(worlds)
}

/**
 * Returns whether the state after `step` is stored permanently. That is true for the early steps and for
 * periodic checkpoints. It is also true if a handler threw in that step, because the handler may be
 * nondeterministic and so can't be replayed.
 */
function isCheckpoint({ moments }: StateHistory, step: number): boolean {
  return step <= ALWAYS_STORED || step % CHECKPOINT_EVERY === 0 || moments[step - 1]!.threw !== null
}

/**
 * Recomputes the state after `step` by replaying from the previous checkpoint. Caches all the states up to
 * the next checkpoint.
 */
function recompute(history: StateHistory, step: number): World {
  const cached = recomputed.get(history.worlds)
  const known = cached?.worlds[step - cached.from]
  if (known !== undefined) return known
  let [from, to] = [step, step]
  while (!isCheckpoint(history, from)) from--
  while (to < history.moments.length && !isCheckpoint(history, to + 1)) to++
  const choices = history.moments.slice(from, to).map(({ choice }) => choice)
  const { worlds, stopped } = replay(history.model, history.worlds[from]!, choices)
  if (stopped !== null)
    throw new ScenarioProblem(
      0,
      sentence`step ${from + stopped.step} can't be replayed because a handler is not deterministic: ${prose(stopped.why)}`,
    )
  followRun(history.model, { worlds, moments: history.moments.slice(from, to) })
  recomputed.set(history.worlds, { from, worlds })
  return worlds[step - from]!
}
