/** Generates the `result.json` that Classroom 50 reads after running its autograder on a repository. */
import { type StudentResult, worthOf } from './classResult.ts'

/** The environment variables through which the Classroom 50 runner describes the submission. */
interface Classroom50Environment {
  readonly [name: string]: string | undefined
}

/** Required environment variables. The runner rejects a result that lacks their values. */
export const CLASSROOM50_NEEDS = ['CLASSROOM', 'ASSIGNMENT', 'SUBMISSION_TAG', 'COMMIT_URL', 'RELEASE_URL']

/**
 * Returns the contents of `result.json`, or null if any answer is ungraded. `now` is used only if the
 * submission tag has no timestamp.
 */
export function classroom50Result(
  { answers, points, skipped }: StudentResult,
  env: Classroom50Environment,
  now: Date,
): string | null {
  if (points === null) return null
  const tests = answers.flatMap(({ exercise, grade }) =>
    grade.kind === 'notGraded'
      ? []
      : grade.report.checks.map((check) => ({
          'test-name': answers.length + skipped.length === 1 ? check.name : `${exercise?.id}: ${check.name}`,
          passed: check.verdict === 'passed',
          score: check.earned,
          'max-score': check.points,
        })),
  )
  const missing = skipped.map((exercise) => ({
    'test-name': `${exercise.id}: no answer`,
    passed: false,
    score: 0,
    'max-score': worthOf([exercise]),
  }))
  const result = {
    schema: 'classroom50/result/v1',
    classroom: env['CLASSROOM'],
    assignment: env['ASSIGNMENT'],
    assignment_type: env['ASSIGNMENT_TYPE'] || 'individual',
    owner: env['OWNER'] || env['USERNAME'],
    submission: env['SUBMISSION_TAG'],
    commit: env['COMMIT_URL'],
    release: env['RELEASE_URL'],
    review: env['REVIEW_URL'] || env['COMMIT_URL'],
    datetime: timeOf(env['SUBMISSION_TAG'] ?? '') ?? `${now.toISOString().slice(0, 19)}Z`,
    score: points.earned,
    'max-score': points.most,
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
