/** Reads the class list and the secret, from which each student's night of an assigned incident is derived. */
import { createHmac, randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { hasCourseFile, readCourseText } from '../../../src/host/files/courseFiles.ts'
import { CourseProblem } from '../../../src/lessons/format/course/courseFolder.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { normalName, spelledName } from './incidentHandout.ts'
import { type ParsedRoster, parseRoster, STUDENTS_EXAMPLE } from './parseRoster.ts'

const ROSTER_FILE = 'roster.yaml'

export interface Roster extends Omit<ParsedRoster, 'secret'> {
  /** Returns the form in which names are compared. It ignores punctuation, unless only that tells students apart. */
  identityOf(name: string): string
  seedOf(incident: string, student: string): number
}

/** Throws `CourseProblem` if the file is missing or invalid. */
export function readRoster(): Roster {
  const file = join(currentCourse().folder, ROSTER_FILE)
  const secret = randomBytes(12).toString('hex')
  if (!hasCourseFile(file))
    throw new CourseProblem(
      file,
      "an assigned incident needs this file, which only the instructor's course has",
      `write the lines "secret: ${secret}" and "${STUDENTS_EXAMPLE}"`,
    )
  return rosterOf(parseRoster(file, readCourseText(file), secret))
}

export function rosterOf({ secret, students, warnings }: ParsedRoster): Roster {
  const names = students.flatMap((own) => [...new Set(own.map(normalName))])
  const shared = new Set(names.filter((name, i) => names.indexOf(name) < i))
  const identityOf = (name: string): string => (shared.has(normalName(name)) ? spelledName : normalName)(name)
  const seedOf = (incident: string, student: string): number =>
    createHmac('sha256', secret)
      .update(`${incident}/${identityOf(student)}`)
      .digest()
      .readUIntBE(0, 6)
  return { students, warnings, identityOf, seedOf }
}
