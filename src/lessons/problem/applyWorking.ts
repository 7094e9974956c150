/** Applies the built-in working that a family names in `working=` to its drawn states. */

import { ownValue } from '../../core/base/ownValue.ts'
import type { LocalizableText } from '../../core/base/text/localizableText.ts'
import type { View } from '../../core/base/views/view.ts'
import type { Session } from '../../core/scenario/session.ts'
import { suggest } from '../../core/scenario/words.ts'
import type { Model } from '../../core/world/model.ts'
import { CellProblem } from '../format/cellProblem.ts'
import { type Family, type Key, keyOf } from '../format/problem/family.ts'
import type { WorkedProblem } from './worked/workedProblem.ts'
import { WORKED_PROBLEMS } from './worked/workedProblems.ts'

/** Returns the working for each candidate. Throws `CellProblem` unless it arrives at the model checker's `key`. */
export function workingOf(family: Family, session: Session, key: Key): LocalizableText[] | undefined {
  const worked = workedProblemOf(family)
  if (worked === undefined) return undefined
  const solved = onItsScript(family, () => family.candidates.map((one) => worked.solve(session, one)))
  if (keyOf(solved.map(({ isYes }) => isYes)) !== key) throw misfit(family)
  return solved.map(({ says }) => says)
}

/** Draws `show facts`, which is on `row`. Throws `CellProblem`. */
export function factsOf(family: Family, session: Session, row: number): View {
  const facts = workedProblemOf(family)?.facts
  if (facts === undefined)
    throw new CellProblem(
      '"show facts" needs a working= that draws them; use a view such as "show cluster"',
      row,
    )
  return onItsScript(family, () => facts(session))
}

/** Returns the model whose labels a run should use. */
export function withWorkingLabels(family: Family, model: Model): Model {
  const own = workedProblemOf(family)?.label
  const { label } = model.protocol
  if (own === undefined || label === undefined) return model
  return {
    ...model,
    protocol: { ...model.protocol, label: (body, verify) => own(body) ?? label(body, verify) },
  }
}

function workedProblemOf({ working }: Family): WorkedProblem | undefined {
  if (working === undefined) return undefined
  const worked = ownValue(WORKED_PROBLEMS, working)
  if (worked !== undefined) return worked
  const remedy = suggest(working, Object.keys(WORKED_PROBLEMS), 'remove working=')
  throw new CellProblem(`no built-in problem has the working "${working}"; ${remedy}`)
}

/** A working reads the states of its own script, so it can fail on those of a copy that an instructor has changed. */
function onItsScript<T>(family: Family, work: () => T): T {
  try {
    return work()
  } catch (error) {
    throw error instanceof TypeError ? misfit(family) : error
  }
}

function misfit({ working }: Family): CellProblem {
  return new CellProblem(`the working "${working}" was written for another script; remove working=`)
}
