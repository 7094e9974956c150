/** Converts the points of an exercise's checks to points of an assignment. */
import type { CheckResult, Exercise } from '../../exercises/format/exercise.ts'
import { isPrivate, pointsIn, withPrivateChecks } from '../../exercises/format/privateChecks.ts'
import type { Assignment } from '../../lessons/format/course/assignments.ts'

/** Returns what the exercises are worth: their weights in the assignment, or else the points of their checks. */
export function worthOf(exercises: readonly Exercise[], assignment?: Assignment): number {
  const entries = [...(assignment?.exercises ?? []), ...(assignment?.incidents ?? [])]
  const weights = exercises.map(
    (exercise) => entries.find(({ id }) => id === exercise.id)?.weight ?? fullPoints(exercise),
  )
  return roundPoints(weights.reduce((sum, weight) => sum + weight, 0))
}

/** Scales `points`, counted in the exercise's checks, to the exercise's weight. The result is not rounded. */
export function applyWeight(points: number, exercise: Exercise | null, assignment?: Assignment): number {
  if (exercise === null || assignment === undefined) return points
  return (points * worthOf([exercise], assignment)) / fullPoints(exercise)
}

/**
 * Returns a function that gives the weighted score of some of an answer's checks. Each check's worth is rounded up or
 * down to `decimals`, so that the checks add up to the exercise's weight, and their earned points to its mark.
 */
export function roundedScores(
  checks: readonly CheckResult[],
  exercise: Exercise | null,
  assignment: Assignment | undefined,
  decimals: number,
): (some: readonly CheckResult[]) => { readonly earned: number; readonly most: number } {
  const unit = 10 ** decimals
  // Private checks come last, so that the worth of a public one can't reveal their results.
  const parts = [checks.filter((check) => !isPrivate(check)), checks.filter(isPrivate)].flatMap((group) => [
    ...group.map((check) => ({ check, isEarned: true, points: check.earned })),
    ...group.map((check) => ({ check, isEarned: false, points: check.points - check.earned })),
  ])
  const unitsBefore = (end: number): number =>
    Math.round(applyWeight(pointsIn(parts.slice(0, end)), exercise, assignment) * unit)
  const rounded = parts.map((part, i) => ({ ...part, points: unitsBefore(i + 1) - unitsBefore(i) }))
  return (some) => {
    const own = rounded.filter(({ check }) => some.includes(check))
    return { earned: pointsIn(own.filter(({ isEarned }) => isEarned)) / unit, most: pointsIn(own) / unit }
  }
}

/** Returns a score on the assignment's scale, such as `78.57 of 100`. */
export function weightedText(
  { earned, most }: { readonly earned: number; readonly most: number },
  exercise: Exercise | null,
  assignment?: Assignment,
): string {
  return [earned, most].map((one) => roundPoints(applyWeight(one, exercise, assignment))).join(' of ')
}

/** Rounds to two decimals. */
export function roundPoints(points: number): number {
  return Math.round(points * 100) / 100
}

function fullPoints(exercise: Exercise): number {
  return pointsIn(withPrivateChecks(exercise).checks)
}
