/** Finds the output or reply that a generated claim is about, which its search must reach to prove anything. */
import { sameCanonical } from '../../../src/core/base/canonical.ts'
import { ignoreError } from '../../../src/core/base/errors.ts'
import { replay } from '../../../src/core/run/replay.ts'
import { ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import type { Run } from '../../../src/core/scenario/session.ts'
import { begin } from '../../../src/core/world/apply.ts'
import type { Choice } from '../../../src/core/world/choice.ts'
import type { Protocol } from '../../../src/core/world/model.ts'
import { finishOf } from '../../../src/exercises/generate/finishOf.ts'
import { watchResults } from '../../../src/exercises/generate/watchResults.ts'
import { newSession } from '../../course/kernels/newSession.ts'
import { type Proof, requestLines, verdictOf } from './findProofs.ts'
import { flawSetting } from './flawedAnswers.ts'

/**
 * Returns the result that violates the property in the flaw's counterexample. If none does, as when a result is
 * missing, or if only the flaw produces it, returns the last one that the property notices in an ordinary run.
 */
export function claimedEvent(protocol: Protocol, { property, opening, search, flaws }: Proof): string | null {
  const ordinary = ordinaryRun(protocol, opening.length > 0 ? opening : requestLines(protocol, 1))
  const results = [...finishOf(ordinary.model, ordinary.moments).results]
  const faulty = [`cluster ${protocol.name} ${flawSetting(flaws[0]!)}`, ...opening]
  const verdict = verdictOf([...faulty, search], false)
  const counterexample = verdict?.kind === 'broken' ? verdict.trace : []
  const violating = noticedIn(runOf(faulty), property, counterexample).find(({ violates }) => violates)?.type
  if (violating !== undefined && results.includes(violating)) return violating
  return noticedIn(ordinary, property).at(-1)?.type ?? results.at(-1) ?? null
}

export function ordinaryRun(protocol: Protocol, opening: readonly string[]): Run {
  return runOf([`cluster ${protocol.name}`, ...opening, 'run 5s'])
}

/** A run that ends at a limit still has its steps up to there. */
function runOf(lines: readonly string[]): Run {
  const session = newSession()
  for (const line of lines) ignoreError(ScenarioProblem, () => session.execute(line))
  return session.current
}

/** Lists the results that change the property's fold, in the run and in the `further` steps. */
function noticedIn(
  { model, moments }: Run,
  name: string,
  further: readonly Choice[] = [],
): { type: string; violates: boolean }[] {
  const property = model.protocol.properties.find((one) => one.name === name)!
  const { judge } = property
  const noticed: { type: string; violates: boolean }[] = []
  const watched = watchResults({ ...model, properties: [property] }, (type, before, after) => {
    const violates = judge.kind === 'always' && judge.broken(after, model.cluster) !== null
    if (!sameCanonical(before, after)) noticed.push({ type, violates })
  })
  const choices = [...moments.map(({ choice }) => choice), ...further]
  replay(watched, begin(watched).world, choices)
  return noticed
}
