/** Loads the incidents of a course from `lessons/incidents/`. */
import { join } from 'node:path'
import { catchError } from '../../../core/base/errors.ts'
import { courseFileNames, readCourseText } from '../../../host/files/courseFiles.ts'
import { packageRoot } from '../../../host/files/packageRoot.ts'
import { type CourseFolder, isLessonFile } from '../course/courseFolder.ts'
import { currentCourse } from '../course/currentCourse.ts'
import { translator } from '../language/translator.ts'
import { LessonProblem } from '../parseLesson.ts'
import { INCIDENTS, type Incident } from './incident.ts'
import { parseIncident } from './parseIncident.ts'

export interface Incidents {
  readonly incidents: readonly Incident[]
  readonly problems: readonly LessonProblem[]
}

/** Returns the course's own incidents, and the built-in ones that it assigns. */
export function loadIncidents(course: CourseFolder = currentCourse()): Incidents {
  const own = incidentsIn(course.folder)
  const borrowed = assignedIncidents(course).filter(
    (id) => !incidentFiles(course.folder).includes(`${id}.md`),
  )
  const builtIn = borrowed.length === 0 ? [] : incidentsIn(packageRoot()).incidents
  return { ...own, incidents: [...own.incidents, ...builtIn.filter(({ id }) => borrowed.includes(id))] }
}

/** Returns the incidents that anybody may solve for practice, which excludes the assigned ones. */
export function practiceIncidents(course: CourseFolder = currentCourse()): readonly Incident[] {
  return incidentsIn(course.folder).incidents.filter(({ id }) => !assignedIncidents(course).includes(id))
}

export function assignedIncidents({ assignments = [] }: CourseFolder): readonly string[] {
  return [...new Set(assignments.flatMap(({ incidents = [] }) => incidents.map(({ id }) => id)))]
}

export function incidentsIn(root: string): Incidents {
  const folder = join(root, 'lessons')
  const all = incidentFiles(root).map((name) => {
    const file = `${INCIDENTS}/${name}`
    return catchError(LessonProblem, () =>
      translator().incident(parseIncident(file, readCourseText(join(folder, file))), folder),
    )
  })
  return {
    incidents: all.flatMap((one) => (one instanceof LessonProblem ? [] : one)),
    problems: all.filter((one) => one instanceof LessonProblem),
  }
}

function incidentFiles(root: string): readonly string[] {
  return courseFileNames(join(root, 'lessons', INCIDENTS)).filter(isLessonFile)
}
