/** Finds the checks that reject a wrong answer, whether or not an earlier check rejects it too. */
import type { CheckReport, Exercise } from '../format/exercise.ts'
import { checksToTest, rejectingCheck } from './problems.ts'
import { runAnswers } from './runAnswers.ts'

interface TriedAnswer {
  readonly file: string
  readonly expected: string
  /** The report of a run that stopped at its first failure. */
  readonly report: CheckReport
}

/** A check that was nobody's first failure runs alone on the answers that name it, and then on the others. */
export async function rejectingChecks(
  exercise: Exercise,
  answers: readonly TriedAnswer[],
  workers: number,
): Promise<string[]> {
  const found = answers.flatMap(({ report }) => rejectingCheck(report)?.name ?? [])
  const rejectsAny = async (check: string, group: readonly TriedAnswer[]): Promise<boolean> => {
    const runs = group.map(({ file }) => ({ file, only: check, expected: check }))
    const { outcomes } = await runAnswers(exercise, runs, { workers })
    return outcomes.some(({ report }) => rejectingCheck(report)?.name === check)
  }
  for (const check of checksToTest(exercise).filter((name) => !found.includes(name))) {
    const named = answers.filter(({ expected }) => expected === check)
    const others = answers.filter((answer) => !named.includes(answer))
    if ((await rejectsAny(check, named)) || (await rejectsAny(check, others))) found.push(check)
  }
  return found
}
