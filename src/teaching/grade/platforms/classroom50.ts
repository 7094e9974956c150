/** Generates the `result.json` that Classroom 50 reads after running its autograder on a repository. */
import type { CheckResult } from '../../../exercises/format/exercise.ts'
import type { StudentResult } from '../classResult.ts'
import { studentView } from '../reports/studentView.ts'
import { roundedScores, worthOf } from '../weights.ts'

/** The environment variables through which the Classroom 50 runner describes the submission. */
interface Classroom50Environment {
  readonly [name: string]: string | undefined
}

/** Required environment variables. The runner rejects a result that lacks their values. */
export const CLASSROOM50_NEEDS = ['CLASSROOM', 'ASSIGNMENT', 'SUBMISSION_TAG', 'COMMIT_URL', 'RELEASE_URL']

/** Returns the GitHub username of the repository's owner. */
export function classroom50Owner(env: Classroom50Environment): string | undefined {
  return env['OWNER'] || env['USERNAME']
}

/**
 * Returns the contents of `result.json`, or null if any answer is ungraded. `now` is used only if the
 * submission tag has no timestamp. Weighted points are rounded to whole numbers, and an exercise's private
 * checks form one test.
 */
export function classroom50Result(
  { answers, points, skipped, assignment }: StudentResult,
  env: Classroom50Environment,
  now: Date,
): string | null {
  if (points === null) return null
  const tests = answers.flatMap((answer) => {
    const { exercise, grade } = answer
    if (grade.kind === 'notGraded') return []
    const scoreOf = roundedScores(grade.report.checks, exercise, assignment, 0)
    const testOf = (name: string, checks: readonly CheckResult[]) => ({
      'test-name': answers.length + skipped.length === 1 ? name : `${exercise?.id}: ${name}`,
      passed: checks.every(({ verdict }) => verdict === 'passed'),
      score: scoreOf(checks).earned,
      'max-score': scoreOf(checks).most,
    })
    const { withheld } = studentView(answer)
    return [
      ...grade.report.checks.filter((one) => !withheld.includes(one)).map((one) => testOf(one.name, [one])),
      ...(withheld.length === 0 ? [] : [testOf('Private checks', withheld)]),
    ]
  })
  const missing = skipped.map((exercise) => ({
    'test-name': `${exercise.id}: no answer`,
    passed: false,
    score: 0,
    'max-score': Math.round(worthOf([exercise], assignment)),
  }))
  const result = {
    schema: 'classroom50/result/v1',
    classroom: env['CLASSROOM'],
    assignment: env['ASSIGNMENT'],
    assignment_type: env['ASSIGNMENT_TYPE'] || 'individual',
    owner: classroom50Owner(env),
    submission: env['SUBMISSION_TAG'],
    commit: env['COMMIT_URL'],
    release: env['RELEASE_URL'],
    review: env['REVIEW_URL'] || env['COMMIT_URL'],
    datetime: timeOf(env['SUBMISSION_TAG'] ?? '') ?? `${now.toISOString().slice(0, 19)}Z`,
    score: Math.round(points.earned),
    'max-score': Math.round(points.most),
    tests: [...tests, ...missing],
  }
  return `${JSON.stringify(result, null, 2)}\n`
}

/**
 * Extracts the timestamp from a tag such as `submit/2026-06-01T14-32-05Z-a1b2c3d`, so that regrading a
 * submission produces an identical result.
 */
function timeOf(tag: string): string | null {
  const [, day, hour, minute, second] = /(\d{4}-\d\d-\d\d)T(\d\d)-(\d\d)-(\d\d)Z/.exec(tag) ?? []
  return day === undefined ? null : `${day}T${hour}:${minute}:${second}Z`
}
