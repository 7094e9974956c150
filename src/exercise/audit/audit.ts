/** audit: runs the answers that belong to an exercise, and lists what is wrong with its checks. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { temporaryFolder } from '../../workspace/temporaryFolder.ts'
import { startFiles } from '../answerFiles.ts'
import { findTypeErrorsOfAll } from '../check/findTypeErrors.ts'
import type { CheckReport, Exercise } from '../exercise.ts'
import { scenariosIn } from '../scenarioFiles.ts'
import { copySolution, inheritedFiles, solutionFiles } from '../solution.ts'
import { type KnownAnswer, knownAnswers, type WrongAnswer } from './knownAnswers.ts'
import {
  costProblems,
  type LinkedLesson,
  linkProblems,
  nondeterminismProblems,
  repeatProblems,
  rightProblems,
  searchProblems,
  solutionScenarioProblems,
  startAdvice,
  startProblems,
  startScenarioProblems,
  typeProblems,
  untestedChecks,
  wrongProblems,
} from './problems.ts'
import { type AnswerRun, firstNotPassed, type Outcome, runAnswers } from './runAnswers.ts'

export interface Audit {
  readonly id: string
  /** The verdicts on the start, which must be `failed`, and on the solution, which must be `passed`. */
  readonly start: CheckReport['verdict']
  readonly solution: CheckReport['verdict']
  /** `expected` is the check that must fail first. `actual` is the one that did, or null if all passed. */
  readonly wrong: readonly {
    readonly name: string
    readonly expected: string
    readonly actual: string | null
  }[]
  readonly right: readonly { readonly name: string; readonly verdict: CheckReport['verdict'] }[]
  /** One sentence for each problem. */
  readonly problems: readonly string[]
  /** One sentence for each thing to do better. An exercise is right without it. */
  readonly advice: readonly string[]
  readonly ms: number
}

interface AuditOptions {
  /** The lessons that the exercise may link to. */
  readonly lessons: readonly LinkedLesson[]
  /** How many answers run at the same time. Default: 1. */
  readonly workers?: number
  /**
   * Does only part of the work: no right answers, a wrong answer for each of the first two rungs, which are quick. It runs
   * only the check that it names. The start runs up to its first failure and plays no scenario, and nothing runs twice. Default: false.
   */
  readonly sample?: boolean
  /** Called before each answer runs. */
  onAnswer?(file: string): void
}

/** Longer than for a learner, because an audit must not miss a type error on a busy machine. */
const TYPES_MS = 60_000

/**
 * An exercise is right if:
 *
 * - `start.ts` has no type errors and fails, and the solution and the right answers pass,
 * - each wrong answer fails, and the first check that it fails is the one that it names,
 * - each check is named by a wrong answer,
 * - no check uses the clock or a random number, and the same seed gives the same result twice.
 *
 * Throws `ExerciseProblem` before any answer runs if a wrong answer names no check or no longer fits the solution.
 */
export async function audit(
  exercise: Exercise,
  { lessons, workers = 1, sample = false, onAnswer = () => {} }: AuditOptions,
): Promise<Audit> {
  const began = performance.now()
  const known = await knownAnswers(exercise)
  const folder = temporaryFolder()
  // Only the first wrong answer for each check runs twice, because the others fail in much the same way.
  const firsts = known.wrong.filter(
    (one, i, all) => all.findIndex(({ expected }) => expected === one.expected) === i,
  )
  const rungOf = ({ expected }: WrongAnswer) => exercise.checks.find(({ name }) => name === expected)!.rung
  const wrong = sample
    ? firsts.filter(
        (one, i) => rungOf(one) <= 2 && firsts.findIndex((other) => rungOf(other) === rungOf(one)) === i,
      )
    : known.wrong
  const right = sample ? [] : known.right
  const scenarios = scenariosIn(exercise.folder)
  const run = (file: string, how: Partial<AnswerRun> = {}): AnswerRun => ({
    file,
    stopAtFirst: false,
    twice: false,
    only: null,
    scenarios: [],
    ...how,
  })
  const fileOf = ({ name, source }: KnownAnswer): string =>
    source.kind === 'file' ? source.path : copySolution(exercise, source.files, join(folder, name))
  try {
    const solutionFile =
      inheritedFiles(exercise).length === 0
        ? solutionFiles(exercise)[0]!.path
        : copySolution(exercise, [], join(folder, 'solution'))
    const typed = [
      run(startFiles(exercise)[0]!.path, { stopAtFirst: sample, scenarios: sample ? [] : scenarios }),
      run(solutionFile, { twice: !sample, scenarios }),
      ...right.map((one) => run(fileOf(one))),
    ]
    const broken = wrong.map((one) =>
      run(fileOf(one), {
        stopAtFirst: true,
        twice: !sample && firsts.includes(one),
        only: sample ? one.expected : null,
      }),
    )
    const [types, { outcomes, calls }] = await Promise.all([
      findTypeErrorsOfAll(
        typed.map(({ file }) => file),
        TYPES_MS,
      ),
      runAnswers(exercise, [...typed, ...broken], workers, onAnswer),
    ])
    const [start, solution] = outcomes as [Outcome, Outcome]
    const passing = right.map((one, i) => ({ ...one, ...outcomes[2 + i]! }))
    const caught = wrong.map((one, i) => ({ ...one, ...outcomes[typed.length + i]! }))
    const names = ['start.ts', 'solution.ts', ...right.map(({ label }) => label)]
    return {
      id: exercise.id,
      start: start.report.verdict,
      solution: solution.report.verdict,
      wrong: caught.map(({ name, expected, report }) => ({
        name,
        expected,
        actual: firstNotPassed(report)?.name ?? null,
      })),
      right: passing.map(({ name, report }) => ({ name, verdict: report.verdict })),
      problems: [
        ...names.flatMap((name, i) => typeProblems(name, types[i]!)),
        ...startProblems(start.report),
        ...rightProblems('solution.ts', solution.report),
        ...searchProblems(solution.report),
        ...nondeterminismProblems(exercise, calls),
        ...repeatProblems('solution.ts', solution),
        ...costProblems(solution.report),
        ...passing.flatMap(({ label, report }) => rightProblems(label, report)),
        ...caught.flatMap(({ label, expected, report }) => wrongProblems(label, expected, report)),
        ...caught.flatMap(({ label, ...outcome }) => repeatProblems(label, outcome)),
        ...untestedChecks(
          exercise,
          known.wrong.map(({ expected }) => expected),
        ),
        ...solutionScenarioProblems(exercise, solution.report),
        ...startScenarioProblems(start.report),
        ...linkProblems(exercise, lessons),
      ],
      advice: startAdvice(start.report),
      ms: Math.round(performance.now() - began),
    }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
