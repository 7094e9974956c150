/** Chooses a run to show for a check that holds. It follows the order of a bug, and otherwise makes the requests overlap. */
import { findLeastRecent, type Option, type Walk } from './walk.ts'

const MAX_STEPS = 200

/** `guide` has the moves of a counterexample to a similar check. Those that are impossible here are left out. */
export function walkExample(walk: Walk, guide: readonly Option[]): void {
  walk.finishSetup()
  for (const wanted of guide) if (!isPreliminary(wanted)) imitate(walk, wanted)
  const identify = (option: Option): string => walk.model.listIds(option.state).join()
  const seen = new Set(walk.taken.map(identify))
  while (!walk.replay.isSettled && walk.taken.length < MAX_STEPS) {
    const options = walk.listOptions().filter(({ isFault }) => !isFault)
    const novel = options.filter((option) => !seen.has(identify(option)))
    // Time passes only when nobody can make progress.
    const busy = novel.filter(({ move }) => move.kind !== 'wait' && move.kind !== 'fire')
    const option = [busy, novel, options].map((some) => findLeastRecent(some, walk.taken)).find(Boolean)
    if (option === undefined) return
    seen.add(identify(option))
    walk.take(option)
  }
}

function imitate(walk: Walk, wanted: Option): void {
  const takeOwn = (fits: (option: Option) => boolean): boolean => {
    const option = walk.listOptions().find((one) => one.actor === wanted.actor && fits(one))
    if (option !== undefined) walk.take(option)
    return option !== undefined && walk.taken.length < MAX_STEPS
  }
  while (takeOwn(isPreliminary));
  takeOwn(({ move }) => move.kind === wanted.move.kind)
  while (takeOwn(isContinuation));
}

/** A fix often adds or removes these moves, so they don't count when two runs are aligned. */
function isPreliminary(option: Option): boolean {
  const { move, call } = option
  return move.kind === 'start' || (move.kind === 'send' && call?.role === 'begin') || isContinuation(option)
}

function isContinuation({ move }: Option): boolean {
  return move.kind === 'act' && move.action.kind === 'continue'
}
