/** Audits an exercise's checks by running them on its starter, solution and known answers. */

import { join } from 'node:path'
import { scopedFolder } from '../../host/files/temporaryFolder.ts'
import { COURSE_TYPES_MS, findTypeErrorsOfAll } from '../check/findTypeErrors.ts'
import { startFiles } from '../format/answerFiles.ts'
import type { CheckReport, Exercise } from '../format/exercise.ts'
import { scenariosIn } from '../format/scenarioFiles.ts'
import { copySolution, inheritedFiles, solutionFiles } from '../format/solution.ts'
import { strayCheckAdvice } from '../format/strayChecks.ts'
import { budgetAdvice } from './budgetAdvice.ts'
import { extendsAdvice } from './extendsAdvice.ts'
import { idleFindings } from './idleAnswer.ts'
import { type KnownAnswer, knownAnswers, type WrongAnswer } from './knownAnswers.ts'
import {
  accusationProblems,
  adviceProblems,
  costProblems,
  hintProblems,
  type LinkedLesson,
  linkProblems,
  nondeterminismProblems,
  orderProblems,
  renameProblems,
  repeatProblems,
  rightProblems,
  searchProblems,
  solutionScenarioProblems,
  startAdvice,
  startProblems,
  startScenarioProblems,
  typeProblems,
  unjudgedAdvice,
  untestedChecks,
  wrongProblems,
} from './problems.ts'
import { rejectingChecks } from './rejectingChecks.ts'
import { coverageAdvice, quotationProblems } from './ruleCoverage.ts'
import { type AnswerRun, firstNotPassed, type Outcome, runAnswers } from './runAnswers.ts'
import { timerAdvice } from './timerAdvice.ts'

export interface Audit {
  readonly id: string
  /** The starter's verdict, which must be `failed`. */
  readonly start: CheckReport['verdict']
  /** The solution's verdict, which must be `passed`. */
  readonly solution: CheckReport['verdict']
  /**
   * For each wrong answer, the check that should fail first and the check that actually did. `actual` is null
   * if every check passed.
   */
  readonly wrong: readonly {
    readonly name: string
    readonly expected: string
    readonly actual: string | null
  }[]
  readonly right: readonly { readonly name: string; readonly verdict: CheckReport['verdict'] }[]
  /** The problems found, one sentence each. */
  readonly problems: readonly string[]
  /** Suggested improvements, one sentence each. They don't fail the audit. */
  readonly advice: readonly string[]
  readonly ms: number
}

interface AuditOptions {
  /** The lessons that the exercise may link to. */
  readonly lessons: readonly LinkedLesson[]
  /** The number of answers to run concurrently. Default: 1. */
  readonly workers?: number
  /**
   * Whether to run a quick, partial audit. A quick audit skips the right answers and runs only one wrong
   * answer for each of the first two levels, against just the check that it is expected to fail. The starter
   * stops at its first failure and runs no scenarios, and nothing runs twice. Default: false.
   */
  readonly sample?: boolean
  /**
   * Whether the solution and the right answers also run each specification at ten times its budget. Default:
   * true, unless `sample` is set.
   */
  readonly thorough?: boolean
  /**
   * Whether to leave out the most repetitive work. Every wrong answer runs, but only against the check that it
   * names. Only the first right answer runs besides the solution, and nothing runs twice.
   * Default: false, unless `sample` is set.
   */
  readonly brief?: boolean
  /**
   * Whether it is only advice which check a wrong answer fails first. Each check must still reject one.
   * Default: false.
   */
  readonly allowsAnyOrder?: boolean
  /** Called before each answer runs. */
  onAnswer?(file: string): void
  /** Called with the report on each wrong answer. */
  onWrongAnswer?(name: string, report: CheckReport): void
}

/**
 * Audits an exercise. The audit passes if:
 *
 * - the starter type-checks and fails, and the solution and the right answers pass,
 * - the first check that each wrong answer fails is the one that it names, and so is its first hint, unless
 *   `allowsAnyOrder` is set,
 * - the idle answer of a generated draft fails,
 * - every check that wasn't generated is named by a wrong answer,
 * - every rule that a check quotes is in the task, and
 * - no check uses the clock or random numbers, and two runs with the same seed give the same result.
 *
 * Throws `ExerciseProblem` before running anything if a wrong answer names no check or its diff no longer
 * applies to the solution.
 */
export async function audit(
  exercise: Exercise,
  {
    lessons,
    workers = 1,
    sample = false,
    thorough = !sample,
    brief = sample,
    allowsAnyOrder = false,
    onAnswer = () => {},
    onWrongAnswer = () => {},
  }: AuditOptions,
): Promise<Audit> {
  const began = performance.now()
  const known = await knownAnswers(exercise)
  using folder = scopedFolder()
  const isApp = exercise.kind === 'app'
  // Repeat only the first wrong answer for each check, because the others fail in much the same way.
  const firsts = known.wrong.filter(
    (one, i, all) => all.findIndex(({ expected }) => expected === one.expected) === i,
  )
  const levelOf = ({ expected }: WrongAnswer) => exercise.checks.find(({ name }) => name === expected)!.rung
  const wrong = sample
    ? firsts.filter(
        (one, i) => levelOf(one) <= 2 && firsts.findIndex((other) => levelOf(other) === levelOf(one)) === i,
      )
    : known.wrong
  const right = sample ? [] : known.right.slice(0, brief ? 1 : undefined)
  const scenarios = scenariosIn(exercise.folder)
  const fileOf = ({ name, source }: KnownAnswer): string =>
    source.kind === 'file' ? source.path : copySolution(exercise, source.files, join(folder.path, name))
  const solutionFile =
    inheritedFiles(exercise).length === 0
      ? solutionFiles(exercise)[0]!.path
      : copySolution(exercise, [], join(folder.path, 'solution'))
  const typed: readonly AnswerRun[] = [
    { file: startFiles(exercise)[0]!.path, stopAtFirst: sample, scenarios: sample ? [] : scenarios },
    { file: solutionFile, twice: !brief, scenarios },
    ...right.map((one) => ({ file: fileOf(one) })),
  ]
  const broken = wrong.map((one) => ({
    file: fileOf(one),
    stopAtFirst: true,
    twice: !brief && firsts.includes(one),
    ...((sample || brief) && { only: one.expected }),
    expected: one.expected,
  }))
  const [types, { outcomes, calls }] = await Promise.all([
    findTypeErrorsOfAll(
      typed.map(({ file }) => file),
      COURSE_TYPES_MS,
    ),
    runAnswers(exercise, [...typed, ...broken], { workers, onAnswer }),
  ])
  const [start, solution] = outcomes as [Outcome, Outcome]
  const passing = right.map((one, i) => ({ ...one, ...outcomes[2 + i]! }))
  const caught = wrong.map((one, i) => ({ ...one, ...broken[i]!, ...outcomes[typed.length + i]! }))
  for (const { name, report } of caught) onWrongAnswer(name, report)
  const names = ['start.ts', 'solution.ts', ...right.map(({ label }) => label)]
  const specified = solution.report.checks.filter(({ coverage }) => thorough && coverage?.specifications)
  const longer = typed
    .slice(1)
    .flatMap(({ file }, i) => specified.map(({ name }) => ({ file, only: name, label: names[i + 1]! })))
  const deep = await runAnswers(exercise, longer, { workers, onAnswer, isDeep: true })
  const idle = await idleFindings(exercise)
  const tested = allowsAnyOrder
    ? await rejectingChecks(exercise, caught, workers)
    : known.wrong.map(({ expected }) => expected)
  const misordered = caught.flatMap(({ label, expected, report }) => orderProblems(label, expected, report))
  // The hint that an answer names belongs to the check that it names.
  const hinted = caught.filter(({ expected, report }) => firstNotPassed(report)?.name === expected)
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
      ...idle.problems,
      ...rightProblems('solution.ts', solution.report),
      // Only a stage that is declared partial can pass without finishing its search.
      ...(isApp ? [] : searchProblems(solution.report)),
      ...nondeterminismProblems(exercise, calls),
      ...repeatProblems('solution.ts', solution),
      ...costProblems(solution.report),
      ...passing.flatMap(({ label, report }) => rightProblems(label, report)),
      ...deep.outcomes.flatMap(({ report }, i) => accusationProblems(longer[i]!.label, report)),
      ...quotationProblems(exercise, solution.report),
      ...caught.flatMap(({ label, expected, report }) => wrongProblems(label, expected, report)),
      ...(allowsAnyOrder ? [] : misordered),
      ...hinted.flatMap(({ label, hint, report }) => hintProblems(label, hint, report, solution.report)),
      ...caught.flatMap(({ label, ...outcome }) => repeatProblems(label, outcome)),
      ...untestedChecks(exercise, tested),
      ...renameProblems(exercise),
      ...solutionScenarioProblems(exercise, solution.report),
      ...startScenarioProblems(start.report),
      ...linkProblems(exercise, lessons),
      ...adviceProblems(exercise, lessons, solution.report),
    ],
    advice: [
      ...(allowsAnyOrder ? misordered : []),
      ...strayCheckAdvice(exercise),
      ...extendsAdvice(exercise),
      // The starter of an application is plausible code, which works until requests overlap or fail.
      ...(isApp ? [] : startAdvice(start.report)),
      ...idle.advice,
      ...unjudgedAdvice('solution.ts', solution.report),
      ...budgetAdvice(exercise),
      ...timerAdvice(exercise, solution.report),
      ...coverageAdvice(exercise, solution.report),
    ],
    ms: Math.round(performance.now() - began),
  }
}
