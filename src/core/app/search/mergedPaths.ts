/** Connects the steps of a search that merges states with those of a real run, in which nothing is hidden or skipped. */
import { listSuccessors } from '../model/applyMove.ts'
import type { AppModel } from '../model/appModel.ts'
import type { Draft, MoveContext } from '../model/draft.ts'
import type { AppState, Move } from '../model/state.ts'
import { findUnnoticeableMove } from '../model/unnoticeableMoves.ts'

interface Step {
  readonly move: Move
  readonly next: Draft
}

/** Like `listSuccessors`, but each is followed at once by the moves whose timing nobody could notice. */
export function listMergedSuccessors(context: MoveContext, state: AppState, move: Move): Draft[] {
  const successors = listSuccessors(context, state, move)
  if (!context.model.merger.isOn) return successors
  return successors.map((next) => listFollowers(context, state, { move, next }).at(-1)?.next ?? next)
}

/** A move with several outcomes stays a step of its own. */
function listFollowers(context: MoveContext, before: AppState, { move: last, next: state }: Step): Step[] {
  const move = findUnnoticeableMove(context.model, before, last, state)
  if (move === undefined) return []
  const [next, ...others] = listSuccessors(context, state, move) as [Draft, ...Draft[]]
  if (others.length > 0) return []
  next.unusual = [...state.unusual, ...next.unusual]
  return [{ move, next }, ...listFollowers(context, state, { move, next })]
}

/** Follows a merging search's path with real values, and adds the skipped steps. Returns null if a step is impossible. */
export function expandPath(
  model: AppModel,
  listMoves: (state: AppState) => readonly Move[],
  merged: readonly number[],
): { path: number[]; state: AppState } | null {
  const context = { model, observer: {}, isTrial: false }
  const listSteps = (from: AppState): Step[] =>
    listMoves(from).flatMap((move) => listSuccessors(context, from, move).map((next) => ({ move, next })))
  const path: number[] = []
  let state = model.empty
  for (const choice of merged) {
    const step = listSteps(state)[choice]
    if (step === undefined) return null
    const followers = listFollowers(context, state, step)
    path.push(choice)
    state = step.next
    for (const { move, next } of followers) {
      path.push(listSteps(state).findIndex((other) => isSameMove(other.move, move)))
      state = next
    }
  }
  return path.includes(-1) ? null : { path, state }
}

/** The parts of a move are interned. */
function isSameMove(one: Move, other: Move): boolean {
  return Object.entries(other).every(([key, part]) => Reflect.get(one, key) === part)
}
