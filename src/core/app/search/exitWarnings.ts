/**
 * When a connection breaks, `pg` emits `error` on its client, and Node exits unless the client has a listener. Hardly any
 * program adds one to the clients of a pool, and most survive the exit. So it is reported only if it breaks the check.
 */
import { data, sentence } from '../../base/localizableText.ts'
import { listSuccessors } from '../model/applyMove.ts'
import type { AppModel } from '../model/appModel.ts'
import { canCrash } from '../model/processMoves.ts'
import type { Move } from '../model/state.ts'
import type { Call, Warning } from '../process/program.ts'
import type { AppSearch } from './searchApp.ts'

/** Tells whether a move breaks the connection of a client without a listener, and no crash of the check covers that. */
export function isExit(model: AppModel, move: Move): move is Extract<Move, { kind: 'timeOut' | 'resend' }> {
  return (
    move.kind === 'timeOut' &&
    (move.process.snapshot.operations[move.index] as Call).mayExit === true &&
    !(model.check.faults.crashes > 0 && canCrash(model, move.process))
  )
}

/** Searches a check that has passed again, this time with the exits. It may throw `ModelRefined`. */
export function findHarmfulExit(search: AppSearch): Warning[] {
  const [first] = search.exitSites
  if (first === undefined) return []
  const again = search.withExits()
  const finding = again.run()
  if (finding.kind === 'held') return []
  const hazard = sentence`if the connection breaks here, Node exits, because this client has no ${data("'error'")} listener`
  const text =
    finding.kind === 'violated'
      ? sentence`${hazard}, and that violates ${data(finding.invariant)}; add one to the client, since the pool's doesn't cover it`
      : sentence`${hazard}; add one to the client, or check ${data('crashes: 1')}`
  return [{ text, site: ('path' in finding ? findExitSite(again, finding.path) : undefined) ?? first }]
}

/** Returns the site of the call at which a path has its first exit. */
function findExitSite(search: AppSearch, path: readonly number[]): number | undefined {
  const context = { model: search.model, observer: {}, isTrial: false }
  let state = search.model.empty
  for (const choice of path) {
    const { move, next } = search
      .listMoves(state)
      .moves.flatMap((move) => listSuccessors(context, state, move).map((next) => ({ move, next })))[choice]!
    if (move.kind === 'timeOut' && move.exits) return move.process.snapshot.operations[move.index]!.site
    state = next
  }
  return undefined
}
