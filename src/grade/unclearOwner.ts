/** Detects files that may have been attributed to the wrong student. Such answers are left ungraded. */
import { mayNameStudent } from './fileNames.ts'
import { keyOf, readPlatformName, type Student } from './student.ts'

/**
 * Returns the reason why the answers at `paths` may not be the work of the student that their folder names,
 * or null. A section's folder, for example, looks like one student with several subfolders.
 */
export function whyMixed(paths: readonly string[], exercises: readonly string[]): string | null {
  for (const path of paths) {
    const inner = path.split('/').find((part) => readPlatformName(part) !== null)
    if (inner !== undefined)
      return `${inner} looks like a submission of its own: move it beside the other students`
  }
  const ownerOf = (path: string): string =>
    path
      .replace(/(?:^|\/)(?:answers|courses|exercises|src)\/.*/s, '/')
      .split('/')
      .slice(0, -1)
      .filter((name) => mayNameStudent(name, exercises))
      .join('/')
  const [first, ...rest] = paths.filter((path) => ownerOf(path) !== '')
  const other = rest.find((path) => ownerOf(path) !== ownerOf(first!))
  return other === undefined
    ? null
    : `${first} and ${other} may be from different students: put each student's answers in one top-level folder`
}

/** Returns the reason why a Canvas student may be the same person as another of `students`, or null. */
export function whySplit(student: Student, students: readonly Student[]): string | null {
  // `doe_12_345_2027_start.ts` is from either the group `doe_12` or the student `doe` with the id 12.
  const prefixOf = ({ name, number }: Student): string => (/_\d+$/.test(name) ? name : `${name}_${number}`)
  const isTwin = (other: Student): boolean =>
    other.platform === 'canvas' && keyOf(other) !== keyOf(student) && prefixOf(other) === prefixOf(student)
  return student.platform === 'canvas' && students.some(isTwin)
    ? `it is unclear whether the files that start with ${prefixOf(student)}_ are from one student: remove the number that starts the original file name`
    : null
}

/** Returns a reason if another student's name differs only in the assignment, as `hw1-ann` and `hw2-ann` do. */
export function whyRepeated(
  student: Student,
  students: readonly Student[],
  exercises: readonly string[],
): string | null {
  if (student.platform !== undefined) return null
  const ids = [...exercises, '(?:hw|homework|lab|assignment|project)-?\\d+'].join('|')
  const assignment = new RegExp(`-(?:${ids})(?=-)`, 'g')
  const bare = ({ name }: Student): string => `-${name.replaceAll('_', '-')}-`.replace(assignment, '')
  const own = bare(student)
  // Names that differ only in their separators, or that consist of nothing but an assignment, are distinct.
  if (own === '-' || own.length === student.name.length + 2) return null
  const twin = students.find((other) => other.name !== student.name && bare(other) === own)
  return twin === undefined
    ? null
    : `${student.name} and ${twin.name} may be the same student: grade each assignment separately, or give each student one folder`
}
