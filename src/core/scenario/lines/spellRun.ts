/** Finds the lines that take a session to the end of a trace. */
import { sameCanonical } from '../../base/canonical.ts'
import { ignoreError } from '../../base/errors.ts'
import { type Story, storyOf } from '../../run/trace/token.ts'
import type { Choice } from '../../world/choice.ts'
import { listRepairs } from '../../world/faults/repairs.ts'
import { textBeforeFolds } from '../../world/world.ts'
import { judgeSoFar } from '../judgeSoFar.ts'
import { ScenarioProblem } from '../problem.ts'
import { replayRun } from '../replayRun.ts'
import type { Run, Session } from '../session.ts'
import { isSameStep, spellSteps } from './spellSteps.ts'
import { writeClients, writeCluster } from './writeCluster.ts'

/** Nobody reads more lines than this, and a token is shorter. */
const MAX_LINES = 150

/**
 * The lines continue or rewind the session's run if they can, and otherwise start another. They lead to the trace's last
 * state, or at least to a violation of its `property`. If no lines do, the result is `replay TOKEN`.
 */
export function spellRun(session: Session, token: string, property: string | null = null): string[] {
  const story = storyOf(token)
  const replayed = session.copy()
  const isWhole = ignoreError(ScenarioProblem, () =>
    replayed.batch(() => replayRun(replayed, story) === null),
  )
  if (!isWhole) return [`replay ${token}`]
  const goal = replayed.current
  const choices = listChoices(goal)
  const starts = [
    ...listRewinds(session, story, choices),
    [writeCluster(session, story), ...writeClients(story)],
  ]
  for (const start of starts) {
    const lines = ignoreError(ScenarioProblem, () => {
      const copy = session.copy()
      for (const line of start) copy.execute(line)
      const rest = spellSteps(copy, choices.slice(copy.current.moments.length))
      if (rest === null || rest.length > MAX_LINES) return null
      for (const line of rest) copy.execute(line)
      return isAsGood(copy.current, goal, property) ? [...start, ...rest] : null
    })
    if (lines !== null) return lines
  }
  return [`replay ${token}`]
}

/** The language has no word for the repair of everything, so that becomes its parts. */
function listChoices({ moments, worlds }: Run): Choice[] {
  return moments.flatMap(({ choice }, i) => (choice.kind === 'repair' ? listRepairs(worlds[i]!) : choice))
}

/** Returns the way back to the last step that the session's run shares with the trace, if both are of one cluster. */
function listRewinds({ run }: Session, story: Story, choices: readonly Choice[]): string[][] {
  const identify = ({ program, rules, names, params, clients = {} }: Omit<Story, 'trace'>): object => [
    program,
    rules,
    names,
    params,
    clients,
  ]
  if (run === null || !sameCanonical(identify(run.origin), identify(story))) return []
  const fork = run.moments.findIndex(({ choice }, i) => !choices[i] || !isSameStep(choice, choices[i]))
  return [fork < 0 ? [] : [`goto ${fork}`]]
}

function isAsGood(run: Run, goal: Run, name: string | null): boolean {
  const property = run.model.properties.find((one) => one.name === name)
  const isInvariant = property?.judge.kind === 'always'
  if (isInvariant) return judgeSoFar(run, property).kind === 'broken'
  const [last, wanted] = [run, goal].map(({ worlds }) => worlds.at(-1)!)
  return (
    textBeforeFolds(last!) === textBeforeFolds(wanted!) && (name !== null || last!.timeUs === wanted!.timeUs)
  )
}
