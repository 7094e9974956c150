/**
 * `startWithinMs` limits how far apart the requests start, but not when. The clock begins at midnight, where every minute
 * and hour has only just begun, so a window of starts would never straddle the end of one. If the code has a deadline
 * on a whole second beyond the window, we also begin the run so much later that the window ends there.
 */
import { EPOCH } from '../process/program.ts'
import type { AppModel } from './appModel.ts'
import type { Draft } from './draft.ts'
import type { AppState, Move } from './state.ts'

/** Each one repeats the search, and code rarely has more periods than this. */
const MAX_BOUNDARIES = 3

/** Returns the first moves of a run. */
export function listBeginnings({ observables }: AppModel): Move[] {
  const later = [...observables].flatMap((one) => /^begin (\d+)$/.exec(one)?.[1] ?? [])
  return [{ kind: 'begin' }, ...later.map((at): Move => ({ kind: 'begin', at: Number(at) }))]
}

/** Throws `ModelRefined` if this state reveals a new boundary. */
export function requireBoundaries(
  model: AppModel,
  state: AppState,
  listDeadlines: () => readonly number[],
): void {
  const { startWithinMs } = model.check
  const { waiting, values } = state.facts
  // Only code that has read the clock itself can know the calendar.
  if (!startWithinMs || waiting.length === 0 || values.tickMs === undefined || values.beginsLate) return
  const lastStart = state.facts.count('beganAt') + startWithinMs
  for (const deadline of listDeadlines())
    if (deadline > lastStart && deadline % 1000 === 0 && listBeginnings(model).length <= MAX_BOUNDARIES)
      model.requireObservable(`begin ${deadline - lastStart}`)
}

/** The servers start later too, so that a time in their initial data stays as far away. */
export function beginLate(draft: Draft, at: number): void {
  draft.now = at
  draft.servers = draft.model.servers.map((cached) => cached.intern(cached.backend.server.start(EPOCH + at)))
  draft.facts = draft.facts.with('beginsLate', true)
  draft.unusual = ['boundary']
}
