/** Generates each student's night of the assigned incidents, for the handout and again for grading. */
import { join } from 'node:path'
import { suggest } from '../../../src/core/scenario/words.ts'
import { portablePath } from '../../../src/exercises/format/handoutRecord.ts'
import { readCourseText } from '../../../src/host/files/courseFiles.ts'
import { stripDocument } from '../../../src/lessons/format/comments/fileComments.ts'
import { COURSE_FILE, CourseProblem } from '../../../src/lessons/format/course/courseFolder.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import type { Incident } from '../../../src/lessons/format/incident/incident.ts'
import {
  assignedIncidents,
  loadIncidents,
  practiceIncidents,
} from '../../../src/lessons/format/incident/loadIncidents.ts'
import { stripAuthorsText } from '../../../src/lessons/format/incident/parseIncident.ts'
import { IncidentEngine } from '../../../src/lessons/incident/incidentEngine.ts'
import { isCure } from '../../../src/lessons/incident/mystery.ts'
import {
  type Answer,
  type GradedAnswer,
  incidentExercise,
  markIncident,
  type Person,
  readIncidentAnswer,
  type Student,
} from '../../../src/teaching/grade/index.ts'
import { evidencePath, evidenceText } from '../../course/incidents/incidentHandout.ts'
import { orInvalidFile } from '../../course/incidents/openIncident.ts'
import { type Roster, readRoster } from '../../course/incidents/roster.ts'
import { SESSION_INPUT } from '../../course/kernels/newSession.ts'
import { runsPrivateProtocol } from '../../course/protocols/privateProtocols.ts'
import { InvalidFiles } from '../../errors.ts'

/** Returns the files that students get: the source of each incident for practice, and only evidence of the others. */
export function incidentHandout(
  onStep: (name: string) => void,
  warn: (warning: string) => void,
): readonly (readonly [path: string, bytes: Uint8Array])[] {
  const course = currentCourse()
  const folder = join(course.folder, 'lessons')
  const sources = practiceIncidents()
    .filter((one) => !runsPrivateProtocol(one))
    .map(({ file }) => join(folder, file))
  const assigned = assignedIncidents(course)
  const incidents = assigned.map(findAssigned)
  const roster = assigned.length === 0 ? null : readRoster()
  for (const warning of roster?.warnings ?? []) warn(warning)
  return [
    ...sources.map((file) => [portablePath(course.folder, file), Buffer.from(publicIncident(file))] as const),
    ...incidents.map((incident) => {
      onStep(incident.id)
      const nights = roster!.students.map(
        ([student]) =>
          [roster!.identityOf(student!), createEngine(incident, roster!, student!).mystery.evidence] as const,
      )
      return [evidencePath(incident.id), Buffer.from(evidenceText(nights))] as const
    }),
  ]
}

function publicIncident(file: string): string {
  return stripAuthorsText(stripDocument(readCourseText(file).replace(/\r\n?/g, '\n')))
}

/** Returns a function that grades an answer to one of these incidents. Throws at once if the course can't. */
export function incidentGrader(
  ids: readonly string[],
  warn: (warning: string) => void,
): (answer: Answer, submitter: Student | null) => GradedAnswer {
  const roster = ids.length === 0 ? null : readRoster()
  for (const warning of roster?.warnings ?? []) warn(warning)
  const incidents = ids.map(findAssigned)
  return ({ student, problem, exercise, files, notes = [] }, submitter) => {
    const common = { student, problem, notes, similar: [], exercise: incidentExercise(exercise!) }
    const written = readIncidentAnswer(files[0]?.text ?? '')
    if (problem !== null || written === null) {
      const why = problem ?? 'start.ts is not the answer that submit writes for an incident'
      return { ...common, problem: why, grade: { kind: 'notGraded', why } }
    }
    const owner = nightOwner(roster!, submitter, written.student)
    if ('why' in owner) return { ...common, grade: { kind: 'notGraded', why: owner.why } }
    const engine = createEngine(incidents.find((one) => one.id === exercise)!, roster!, owner.id)
    const grade = markIncident(written, {
      ...engine.mystery,
      isOwner: (name) => roster!.identityOf(name) === roster!.identityOf(owner.id),
      isCure: (fix) => isCure(orInvalidFile(() => engine.fix(fix))),
    })
    return { ...common, grade }
  }
}

/**
 * Returns the ID of the student on whose night an answer is judged. A group may answer for any one of its members,
 * or for itself if the roster lists it. `author` is the ID in the answer, which alone proves nothing.
 */
function nightOwner(
  { students, identityOf }: Roster,
  submitter: Student | null,
  author: string,
): { readonly id: string } | { readonly why: string } {
  if (submitter === null)
    return {
      why: 'submission_metadata.json names nobody; to rehearse, write {"users": [{"name": "ID"}]} there',
    }
  const idOf = ({ name, number, login }: Person): string | null => {
    const known = [name, number ?? '', login ?? ''].map(identityOf)
    const matches = students.filter((names) => names.some((one) => known.includes(identityOf(one))))
    return matches.length === 1 ? matches[0]![0]! : null
  }
  const people = submitter.members ?? [submitter]
  const ids = [submitter, ...people].flatMap((one) => idOf(one) ?? [])
  const id = ids.find((one) => identityOf(one) === identityOf(author))
  if (id !== undefined) return { id }
  // The author could be a member whom the roster knows under another name.
  const unknown = people.find((one) => idOf(one) === null)
  if (unknown === undefined) return { id: ids[0]! }
  const name = unknown.login ?? unknown.name
  return { why: `exactly one student in roster.yaml must be called "${name}"; write [ID, ${name}] there` }
}

function createEngine(incident: Incident, roster: Roster, student: string): IncidentEngine {
  return orInvalidFile(() => new IncidentEngine(incident, roster.seedOf(incident.id, student), SESSION_INPUT))
}

function findAssigned(id: string): Incident {
  const { incidents, problems } = loadIncidents()
  if (problems.length > 0) throw new InvalidFiles(problems.map(({ message }) => message))
  const found = incidents.find((one) => one.id === id)
  if (found !== undefined) return found
  const { folder, assignments = [] } = currentCourse()
  const { line } = assignments.flatMap((one) => one.incidents ?? []).find((one) => one.id === id)!
  const names = incidents.map((one) => one.id)
  throw new CourseProblem(
    `${join(folder, COURSE_FILE)}:${line}`,
    `there is no incident "${id}"`,
    suggest(id, names, `create it with "new incident ${id}"`),
  )
}
