/** Reconstructs the counterexample for a violation that a search has found. */
import type { Choice } from '../../world/choice.ts'
import { choicesAlong, pathTo } from './choicesAlong.ts'
import type { FinishedSearch } from './judgeFutures.ts'
import { lossText, minimizeLosses } from './minimizeLosses.ts'
import type { Finding } from './parallelSearch.ts'
import { Row } from './rows.ts'
import type { Aftermath } from './space.ts'

/** Describes how the rows of a search were reached. */
export interface Origins {
  /** The choices that lead to each initial state. */
  readonly rootChoices: ReadonlyMap<number, readonly Choice[]>
  /** The number of rows reached by ordinary choices. Any later rows were reached through an `Aftermath`. */
  readonly mainRows: number
}

/** Returns the trace and the reason for a finding. Only the message losses that matter are included. */
export function counterexampleOf(
  search: FinishedSearch,
  { rootChoices, mainRows }: Origins,
  property: string,
  { index, last, why }: Finding,
): { readonly why: string; readonly trace: readonly Choice[] } {
  const { space, rows } = search
  const path = pathTo(rows, index)
  const mainPath = path.filter((at) => at < mainRows)
  const trace = [...(rootChoices.get(path[0]!) ?? []), ...choicesAlong(space, rows, mainPath)]
  const ending = last === undefined ? [] : [last]
  if (mainPath.length === path.length) return { why, trace: [...trace, ...ending] }
  const faultFreePath = path.slice(mainPath.length)
  const state = rows.read(mainPath.at(-1)!, new Row(space.fixed))
  const aftermath = aftermathBetween(search, state, faultFreePath[0]!)
  const rest = choicesAlong(space, rows, faultFreePath)
  if (aftermath.lost.length === 0)
    return { why, trace: [...trace, ...space.choicesOf(aftermath), ...rest, ...ending] }
  const fewest = minimizeLosses(search, property, state, { aftermath, rest })
  return {
    why: `${why}; ${lossText(space, fewest.aftermath.lost, trace)}`,
    trace: [...trace, ...space.choicesOf(fewest.aftermath), ...fewest.rest],
  }
}

/** Determines which final faults lead from a state of the main search to row `later`. */
function aftermathBetween({ space, rows }: FinishedSearch, state: Row, later: number): Aftermath {
  const found = [
    { lost: [], repaired: true },
    { lost: space.losable(state, false), repaired: false },
    { lost: space.losable(state, true), repaired: true },
  ].find((aftermath) => rows.equals(later, space.after(state, aftermath)))
  if (found === undefined) throw new Error('explore: the end of a story could not be found again')
  return found
}
