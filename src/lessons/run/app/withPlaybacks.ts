/** Adds the run of each check to the results of `ts app` blocks, so that a page can play them without a kernel. */
import type { Playback } from '../../../core/base/app/playback.ts'
import { isAppCell } from '../../format/lesson.ts'
import type { CellState } from '../cellState.ts'
import type { KernelRequest } from '../kernel/kernelMessages.ts'

export async function withPlaybacks(
  states: readonly CellState[],
  play: (request: KernelRequest & { kind: 'app' }) => Promise<Playback | null>,
): Promise<CellState[]> {
  const completed: CellState[] = []
  for (const state of states) {
    const { cell, checks } = state
    if (!isAppCell(cell) || checks === undefined) {
      completed.push(state)
      continue
    }
    const playbacks: (Playback | null)[] = []
    for (const index of checks.keys())
      playbacks.push(await play({ kind: 'app', cell, checks, index, trail: null }))
    completed.push({ ...state, playbacks })
  }
  return completed
}
