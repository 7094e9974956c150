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
  worlds: World[]
  readonly moments: StepRecord[]
}

interface ReadonlyHistory {
  readonly model: Model
  readonly worlds: readonly World[]
  readonly moments: readonly StepRecord[]
}

/**
 * The number of initial steps whose states are always stored, so that runs of ordinary length never need a
 * replay.
 */
const ALWAYS_STORED = 1024
/** The number of steps between checkpoints, once a run is longer than `ALWAYS_STORED`. */
const CHECKPOINT_EVERY = 512
/** The number of most recent states that are stored, so that most lines and checks read their own steps without a replay. */
const RECENT = 96

type StoredStates = (World | undefined)[]

/** The array behind the `worlds` of each history that has discarded states. */
const stored = new WeakMap<readonly World[], StoredStates>()

/**
 * Caches the last range of states that was recomputed for each history. `from` is the step at which the range
 * starts.
 */
const recomputed = new WeakMap<World[], { readonly from: number; readonly worlds: readonly World[] }>()

/**
 * Appends a step and its resulting state. Nodes and clients accumulate data, so storing every state would
 * take quadratic memory. Instead, older states are discarded and recomputed when they are read, so callers
 * still see an ordinary array.
 */
export function extend(history: StateHistory, state: World, record: StepRecord): void {
  const states = statesOf(history)
  followStep(history.model, history.worlds[states.length - 1]!, record, state)
  states.push(state)
  const step = history.moments.push(record) - RECENT
  if (isCheckpoint(history, step)) return
  if (states === history.worlds) history.worlds = recomputing(history, states.slice())
  statesOf(history)[step] = undefined
}

/** Copies the first `steps` steps of a run, without recomputing the states that it has discarded. */
export function copyHistory<T extends ReadonlyHistory>(run: T, steps = run.moments.length): T & StateHistory {
  const states = statesOf(run).slice(0, steps + 1)
  states[steps] = run.worlds[steps]
  const copy = { ...run, worlds: states as World[], moments: run.moments.slice(0, steps) }
  if (stored.has(run.worlds)) copy.worlds = recomputing(copy, states)
  return copy
}

/** Removes everything after `step`. */
export function truncate(history: StateHistory, step: number): void {
  const states = statesOf(history)
  states[step] = history.worlds[step]
  states.length = step + 1
  history.moments.length = step
  recomputed.delete(history.worlds)
}

function statesOf({ worlds }: ReadonlyHistory): StoredStates {
  return stored.get(worlds) ?? (worlds as StoredStates)
}

function recomputing(history: StateHistory, states: StoredStates): World[] {
  const isStep = (key: string | symbol): boolean => typeof key === 'string' && Object.hasOwn(states, key)
  const worlds = new Proxy(states, {
    get: (_, key) => Reflect.get(states, key) ?? (isStep(key) ? recompute(history, Number(key)) : undefined),
  }) as World[]
  stored.set(worlds, states)
  return worlds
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
  // A run that has grown since the last call continues from the cached states, and not from the checkpoint.
  const earlier = cached?.from === from ? cached.worlds : [history.worlds[from]!]
  const start = from + earlier.length - 1
  const moments = history.moments.slice(start, to)
  const choices = moments.map(({ choice }) => choice)
  const { worlds: later, stopped } = replay(history.model, earlier.at(-1)!, choices)
  if (stopped !== null)
    throw new ScenarioProblem(
      0,
      sentence`step ${start + stopped.step} can't be replayed because a handler is not deterministic: ${prose(stopped.why)}`,
    )
  followRun(history.model, { worlds: later, moments })
  const worlds = [...earlier, ...later.slice(1)]
  recomputed.set(history.worlds, { from, worlds })
  return worlds[step - from]!
}
