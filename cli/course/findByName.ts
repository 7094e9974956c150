/** Resolves a name given on the command line to a lesson or exercise. */

import { nearest } from '../../src/core/scenario/words.ts'
import { programName } from '../../src/host/files/programName.ts'
import { currentCourse, lessonNumber } from '../../src/lessons/format/course/currentCourse.ts'
import { exerciseNumber } from '../../src/lessons/format/course/exerciseOrder.ts'
import { UnknownName, UsageProblem } from '../errors.ts'

interface Named {
  readonly id: string
  readonly number: string
}

/**
 * Finds an entry by number (`09`), id (`two-phase-commit`) or both (`09-two-phase-commit`). Throws
 * `UsageProblem` if there is no match or the number is ambiguous.
 */
export function findByName<T extends Named>(list: readonly T[], word: string, what: string): T {
  const wanted = word.toLowerCase()
  const exact = list.filter((one) =>
    [one.id, `${one.number}-${one.id}`, `${shownNumber(one, what)}-${one.id}`].includes(wanted),
  )
  const byNumber = /^\d+$/.test(wanted) ? withNumber(list, Number(wanted), what) : []
  const found = exact[0] ?? byNumber[0]
  if (found !== undefined && (exact.length > 0 || byNumber.length === 1)) return found
  if (byNumber.length > 1)
    throw new UsageProblem(
      `${what} ${word} is ambiguous: it could be ${byNumber.map((one) => one.id).join(' or ')}`,
      `use a name instead, such as ${byNumber[0]!.id}`,
    )
  const near = nearest(
    wanted.replace(/^\d+-/, ''),
    list.map((one) => one.id),
  )
  const all =
    list.length === 0 ? `the course has no ${what}s yet` : `${programName()} ${what}s lists them all`
  const { id, title } = currentCourse()
  throw new UnknownName(
    id === null
      ? `no ${what} is called "${word}"`
      : `no ${what} of the course "${title}" is called "${word}"`,
    near === null ? all : `did you mean ${shownNumber(list.find((one) => one.id === near)!, what)}-${near}?`,
  )
}

function shownNumber(one: Named, what: string): string {
  return what === 'lesson' ? lessonNumber(one) : exerciseNumber(one)
}

/**
 * Matches the numbers in file names, or else the displayed ones. File names come first so that a script
 * still opens, grades or resets the same thing after the course is reordered.
 */
function withNumber<T extends Named>(list: readonly T[], number: number, what: string): readonly T[] {
  const named = list.filter((one) => Number(one.number) === number)
  return named.length > 0 ? named : list.filter((one) => Number(shownNumber(one, what)) === number)
}
