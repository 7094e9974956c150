/** Plans a search for a violation, and executes the plan with the broken rules and with the correct ones. */
import { alternatives, protocols } from '../../../../src/core/protocols/index.ts'
import { commands } from '../../../../src/core/scenario/commands/index.ts'
import { replaceRules } from '../../../../src/core/scenario/find/rehearsal.ts'
import { Session } from '../../../../src/core/scenario/session.ts'

export function startSession(lines: readonly string[], own = protocols): Session {
  const session = new Session({ protocols: own, alternatives, commands })
  for (const line of lines) session.execute(line)
  return session
}

/** Returns the properties that the last line reports as violated. */
export function listViolated(lines: readonly string[], own = protocols): string[] {
  const { verdicts } = startSession(lines.slice(0, -1), own).execute(lines.at(-1)!)
  return verdicts.filter(({ kind }) => kind === 'broken').map(({ property }) => property)
}

export function listViolatedIfCorrect(lines: readonly string[]): string[] {
  return listViolated(replaceRules(lines, []))
}
