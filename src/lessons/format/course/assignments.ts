/** Defines a course's assignments, which are weighted sets of exercises with a due date. */

export interface Assignment {
  readonly id: string
  readonly title: string
  /** A date such as `2027-03-01`, optionally followed by a time such as ` 17:00`. Null if there is none. */
  readonly due: string | null
  readonly latePenalty?: LatePenalty
  /** Set if an exercise earns points only when it passes every check. */
  readonly needsFullPass?: true
  /** Whether the `solution` command may print the solutions of its exercises. */
  readonly showsSolution: boolean
  /** The exercises as the author listed them. They have not been looked up yet. */
  readonly exercises: readonly AssignedExercise[]
  /** Listed and weighted like exercises. */
  readonly incidents?: readonly AssignedExercise[]
}

/** The percentage of its earned points that late work loses, either once or for each day or part of a day. */
export interface LatePenalty {
  readonly percent: number
  readonly isPerDay: boolean
}

export interface AssignedExercise {
  readonly id: string
  /** The points that the exercise contributes to the assignment, or null to use the points of its checks. */
  readonly weight: number | null
  /** The 1-based line in `course.yaml`. */
  readonly line: number
}

/** Returns the assignments that include an exercise. */
export function assignmentsWith(
  exercise: string,
  assignments: readonly Assignment[] = [],
): readonly Assignment[] {
  return assignments.filter(({ exercises }) => exercises.some(({ id }) => id === exercise))
}

/** Returns the penalty as `course.yaml` spells it: `10% per day`. */
export function penaltyWords({ percent, isPerDay }: LatePenalty): string {
  return `${percent}%${isPerDay ? ' per day' : ''}`
}

/** Returns true if the deadline has passed in the local time zone. A date alone lasts until midnight. */
export function isOverdue({ due }: Assignment, now: Date): boolean {
  if (due === null) return false
  const [date, time = '23:59'] = due.split(' ')
  return now > new Date(`${date}T${time}:59.999`)
}

/** The checks of an assigned incident, with their points. */
export const INCIDENT_MARKS = {
  'names the cause': 30,
  'clears the other suspects': 50,
  'chooses a fix that works': 20,
}
export const INCIDENT_POINTS = Object.values(INCIDENT_MARKS).reduce((sum, points) => sum + points)
