/** Chooses a run to show for a check that holds. It follows the order of a bug, or else makes the requests overlap. */
import { findLeastRecent, type ManualRun, type MoveOption } from './manualRun.ts'

const MAX_STEPS = 200

/**
 * Plays `run` until it settles or has `MAX_STEPS` moves. It first imitates `guide`, the moves of a counterexample to a
 * similar check, and skips those that are impossible here.
 */
export function playExample(run: ManualRun, guide: readonly MoveOption[]): void {
  run.finishSetup()
  for (const wanted of guide) if (!isPreliminary(wanted)) imitate(run, wanted)
  const identify = (option: MoveOption): string => run.model.listIds(option.state).join()
  const seen = new Set(run.taken.map(identify))
  while (!run.replay.isSettled && run.taken.length < MAX_STEPS) {
    const options = run.listOptions().filter(({ isFault, move }) => !isFault && !move.isWide)
    const novel = options.filter((option) => !seen.has(identify(option)))
    // Time passes only when nobody can make progress.
    const busy = novel.filter(({ move }) => move.kind !== 'wait' && move.kind !== 'fire')
    const option = [busy, novel, options].map((some) => findLeastRecent(some, run.taken)).find(Boolean)
    if (option === undefined) return
    seen.add(identify(option))
    run.take(option)
  }
}

/** Takes the same actor's next move of the same kind, with the preliminary moves before it and its continuations. */
function imitate(run: ManualRun, wanted: MoveOption): void {
  const takeOwn = (fits: (option: MoveOption) => boolean): boolean => {
    const option = run.listOptions().find((one) => one.actor === wanted.actor && fits(one))
    if (option !== undefined) run.take(option)
    return option !== undefined && run.taken.length < MAX_STEPS
  }
  while (takeOwn(isPreliminary));
  takeOwn(({ move }) => move.kind === wanted.move.kind)
  while (takeOwn(isContinuation));
}

/** A fix often adds or removes these moves, so they don't count when two runs are aligned. */
function isPreliminary(option: MoveOption): boolean {
  const { move, call } = option
  return move.kind === 'start' || (move.kind === 'send' && call?.role === 'begin') || isContinuation(option)
}

function isContinuation({ move }: MoveOption): boolean {
  return move.kind === 'act' && move.action.kind === 'continue'
}
