/** Parses Classroom 50 repository names, which have the form `CLASSROOM-ASSIGNMENT-STUDENT`. */

interface Repository {
  readonly owner: string
  /** The exercise that the assignment is named after, or null. */
  readonly exercise: string | null
}

/**
 * Splits each name at the end of the prefix that it shares with the other repositories of its assignment.
 * Both the assignment and the username can contain hyphens and exercise ids, so one name alone is ambiguous.
 */
export function readRepositoryNames(
  names: readonly string[],
  exercises: readonly string[],
): ReadonlyMap<string, Repository> {
  const plain = names.filter((name) => exerciseIn(name, exercises) === null)
  const plainPrefix = commonPrefix(plain)
  const assignmentOf = (name: string): string | null =>
    plainPrefix !== '' && name.startsWith(plainPrefix) ? null : exerciseIn(name, exercises)
  const assignments = new Map(names.map((name) => [name, assignmentOf(name)]))
  return new Map(
    [...assignments].map(([name, exercise]) => {
      const peers = names.filter((other) => assignments.get(other) === exercise)
      const shared = peers.length > 1 ? commonPrefix(peers).length : 0
      const afterId = exercise === null ? 0 : indexIn(name, exercise) + exercise.length + 1
      return [name, { owner: name.slice(Math.max(shared, afterId)) || name, exercise }]
    }),
  )
}

/** Returns the longest common prefix that ends in a hyphen: `cs-ring-` for `cs-ring-al` and `cs-ring-amy`. */
function commonPrefix([first = '', ...others]: readonly string[]): string {
  let length = 0
  while (length < first.length && others.every((other) => other[length] === first[length])) length++
  return length === 0 ? '' : first.slice(0, first.lastIndexOf('-', length - 1) + 1)
}

/** Returns the first exercise id in the name, preferring the longest. */
function exerciseIn(name: string, exercises: readonly string[]): string | null {
  const found = exercises.filter((id) => indexIn(name, id) >= 0)
  return found.sort((a, b) => indexIn(name, a) - indexIn(name, b) || b.length - a.length)[0] ?? null
}

function indexIn(name: string, id: string): number {
  return `-${name.toLowerCase()}-`.indexOf(`-${id}-`)
}
