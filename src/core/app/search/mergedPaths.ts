/** Connects the steps of a search that merges states with those of a real run, in which nothing is hidden or skipped. */
import { listSuccessors } from '../model/applyMove.ts'
import type { AppModel } from '../model/appModel.ts'
import type { Draft, MoveContext } from '../model/draft.ts'
import type { AppState, Move } from '../model/state.ts'

/** Like `listSuccessors`, but a statement goes on at once after a pause that nobody could notice. */
export function listMergedSuccessors(context: MoveContext, state: AppState, move: Move): Draft[] {
  const successors = listSuccessors(context, state, move)
  if (!context.model.merger.isOn) return successors
  return successors.map((next) => skipPause(context, state, move, next)?.state ?? next)
}

/** A continuation with several outcomes stays a step of its own. */
function skipPause(
  context: MoveContext,
  state: AppState,
  move: Move,
  next: Draft,
): { move: Move; state: Draft } | undefined {
  const continuation = context.model.merger.findContinuation(state, move, next)
  if (continuation === undefined) return undefined
  const [only, ...others] = listSuccessors(context, next, continuation)
  if (others.length > 0) return undefined
  only!.unusual = [...next.unusual, ...only!.unusual]
  return { move: continuation, state: only! }
}

/** Follows a merging search's path with real values, and adds the skipped steps. Returns null if a step is impossible. */
export function expandPath(
  model: AppModel,
  listMoves: (state: AppState) => readonly Move[],
  merged: readonly number[],
): { path: number[]; state: AppState } | null {
  const context = { model, observer: {}, isTrial: false }
  const listSteps = (from: AppState) =>
    listMoves(from).flatMap((move) => listSuccessors(context, from, move).map((next) => ({ move, next })))
  const path: number[] = []
  let state = model.empty
  for (const choice of merged) {
    const step = listSteps(state)[choice]
    if (step === undefined) return null
    path.push(choice)
    const skipped = skipPause(context, state, step.move, step.next)
    state = skipped?.state ?? step.next
    if (skipped === undefined) continue
    const index = listSteps(step.next).findIndex(({ move }) => isSameAction(move, skipped.move))
    if (index < 0) return null
    path.push(index)
  }
  return { path, state }
}

function isSameAction(one: Move, other: Move): boolean {
  return one.kind === 'act' && other.kind === 'act' && one.action === other.action
}
