/** Recognizes answers and exercises by their file and folder names. */

/** Returns the last segment of a path. */
export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

/** Matches `start.ts` and its renamed or resubmitted variants: `start.js`, `start-1.ts`, `start.ts.txt`. */
export function isStart(name: string): boolean {
  return /^start(?:-\d+)?\.[cm]?[jt]s(?:\.txt)?$/i.test(name)
}

/** Strips a source file or archive extension from a name. */
export function stem(name: string): string {
  return name.replace(/(?:\.[cm]?[jt]s(?:\.txt)?|\.zip)$/i, '')
}

/** Returns the exercise id for a name such as `hash-ring`, `19-hash-ring` or `hash-ring.ts`, or null. */
export function exerciseNamed(name: string, exercises: readonly string[]): string | null {
  const id = stem(name)
    .toLowerCase()
    .replace(/^\d\d-/, '')
  return exercises.includes(id) ? id : null
}
