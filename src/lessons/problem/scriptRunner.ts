/** Runs the commands of a problem's script, and remembers those that have never applied. */

import { catchError } from '../../core/base/errors.ts'
import { ScenarioProblem } from '../../core/scenario/problem.ts'
import type { Session } from '../../core/scenario/session.ts'
import { CellProblem } from '../format/cellProblem.ts'
import type { ScriptRow } from '../format/problem/family.ts'
import { tryCommand } from '../incident/faultSchedule.ts'
import type { GoalEvent } from './reachGoal.ts'

export class ScriptRunner {
  /** An example of each type of event that a goal has been compared with. */
  readonly events = new Map<string, GoalEvent>()
  /** The first refusal of each written command, or null once it has applied. */
  private readonly refusals = new Map<string, CellProblem | null>()

  /** Skips a command that doesn't apply, because a random state may lack the message or timer that it names. */
  attempt(session: Session, { text, row }: ScriptRow, command: string): void {
    const refusal = tryCommand(session, command)
    const key = `${row} ${text}`
    if (refusal === null) this.refusals.set(key, null)
    else if (!this.refusals.has(key))
      this.refusals.set(key, new CellProblem(`"${text}" never applies: ${refusal}`, row))
  }

  /** Throws `CellProblem` for a command that was always skipped, which is usually a typo. */
  requireAllApplied(): void {
    for (const refusal of this.refusals.values()) if (refusal !== null) throw refusal
  }
}

export function commandsIn({ text, row }: ScriptRow): ScriptRow[] {
  return text.split(';').flatMap((command) => (command.trim() === '' ? [] : { text: command.trim(), row }))
}

/** Reports a `ScenarioProblem` at its place in the cell. */
export function atRow<T>({ row }: ScriptRow, work: () => T): T {
  const result = catchError(ScenarioProblem, work)
  if (result instanceof ScenarioProblem) throw new CellProblem(result.message, row)
  return result
}
