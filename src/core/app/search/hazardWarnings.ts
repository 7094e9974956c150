/** Searches a check that has passed again with each of its hazards, and warns of those that make it fail. */
import { data, joined, sentence } from '../../base/text/localizableText.ts'
import { listSuccessors } from '../model/applyMove.ts'
import { hasComparedTimes } from '../model/storedTimes.ts'
import type { Warning } from '../process/program.ts'
import type { OperationMove } from './hazards.ts'
import type { AppSearch } from './searchApp.ts'

/** It may throw `ModelRefined`. */
export function listHazardWarnings(search: AppSearch): Warning[] {
  return [...search.hazardsMet].flatMap(([hazard, first]): Warning | [] => {
    const again = search.withHazard(hazard)
    const finding = again.run()
    if (finding.kind === 'held') return []
    // Merging may have added the deadline, and then the violation is a real one.
    if (finding.kind !== 'limit' && hazard.isHeldByDeadline && hasComparedTimes(search.model)) {
      search.model.merger.exposeTime()
      search.model.refine()
    }
    const harm =
      finding.kind === 'violated'
        ? sentence`that violates ${data(finding.invariant)}`
        : sentence`the check doesn't pass with that`
    const move = ('path' in finding ? findFirstUse(again, finding.path) : undefined) ?? first
    return {
      text: joined([hazard.problem, harm, hazard.remedy], '; '),
      site: move.process.snapshot.operations[move.index]!.site,
    }
  })
}

/** Returns the first move of a path that only the search's hazard allows. */
function findFirstUse(search: AppSearch, path: readonly number[]): OperationMove | undefined {
  const context = { model: search.model, observer: {}, isTrial: false }
  let state = search.model.empty
  for (const choice of path) {
    const { moves, added } = search.listMoves(state)
    const { move, next } = moves.flatMap((move) =>
      listSuccessors(context, state, move).map((next) => ({ move, next })),
    )[choice]!
    const use = added.find((one) => one === move)
    if (use !== undefined) return use
    state = next
  }
  return undefined
}
