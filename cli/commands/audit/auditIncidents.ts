/** Audits the course's own incidents, and reports each like a lesson. */
import { suggest } from '../../../src/core/scenario/words.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import type { Incident } from '../../../src/lessons/format/incident/incident.ts'
import { incidentsIn } from '../../../src/lessons/format/incident/loadIncidents.ts'
import { LessonProblem } from '../../../src/lessons/format/parseLesson.ts'
import { IssueReporter } from '../../../src/lessons/format/rules/lessonIssue.ts'
import { AUDITED_SEEDS, auditIncident } from '../../../src/lessons/incident/auditIncident.ts'
import { SESSION_INPUT } from '../../course/kernels/newSession.ts'
import { readLessons } from '../../course/readLessons.ts'
import type { Io } from '../command.ts'
import type { AuditedLesson } from './auditLessons.ts'

/** Returns the incident with this name, or all of them. An invalid one is represented by its problem. */
export function incidentsToAudit(name: string | undefined): readonly (Incident | LessonProblem)[] {
  const { incidents, problems } = incidentsIn(currentCourse().folder)
  return [...problems, ...incidents].filter(({ file }) => name === undefined || file.endsWith(`/${name}.md`))
}

export function auditIncidents(io: Io, incidents: readonly (Incident | LessonProblem)[]): AuditedLesson[] {
  return incidents.map((one, i) => {
    const { file } = one
    const report = new IssueReporter(file)
    if (one instanceof LessonProblem) return { id: null, file, cells: 0, issues: [] }
    const issues = io.compute(() => auditIncident(one, SESSION_INPUT))
    const lessons = readLessons().lessons.map(({ id }) => id)
    if (!lessons.includes(one.lesson))
      issues.unshift(
        report.advice(
          1,
          'incident',
          `the course has no lesson "${one.lesson}", so the map omits this incident`,
          suggest(one.lesson, lessons, 'name one of its lessons'),
        ),
      )
    io.err(`${i + 1} of ${incidents.length}  ${one.id}\n`)
    return { id: one.id, file, cells: 0, nights: AUDITED_SEEDS, issues }
  })
}
