/** Opens an incident for the learner, with the saved work and a way to save more. */
import { catchError } from '../../src/core/base/errors.ts'
import { ownValue } from '../../src/core/base/ownValue.ts'
import { withIncident } from '../../src/learner/workspace/progress.ts'
import type { Incident } from '../../src/lessons/format/incident/incident.ts'
import { LessonProblem } from '../../src/lessons/format/parseLesson.ts'
import { IncidentEngine } from '../../src/lessons/incident/incidentEngine.ts'
import type { IncidentWork } from '../../src/lessons/incident/incidentWork.ts'
import { Investigation } from '../../src/lessons/incident/investigation.ts'
import type { Evidence } from '../../src/lessons/incident/mystery.ts'
import { InvalidFiles } from '../errors.ts'
import type { Course } from './course.ts'
import { SESSION_INPUT } from './newSession.ts'

export interface OpenIncident {
  readonly investigation: Investigation
  /** Null for an assigned incident, whose handout has nothing to run. */
  readonly engine: IncidentEngine | null
}

type Saves = Pick<Course, 'progress' | 'record'>

/** Without a seed, continues the night that the learner worked on last. */
export function openIncident(incident: Incident, saves: Saves, chosen?: number): OpenIncident {
  const stored = (): IncidentWork | undefined => ownValue(saves.progress.incidents ?? {}, incident.id)
  const saved = stored()
  const seed = chosen ?? saved?.seed ?? 1
  const engine = orInvalidFile(() => new IncidentEngine(incident, seed, SESSION_INPUT))
  const { evidence, truth } = engine.mystery
  const investigation: Investigation = new Investigation(evidence, truth, { seed }, saved, (work) => {
    saves.record((all) => withIncident(all, incident.id, work))
    investigation.catchUp(stored())
  })
  return { investigation, engine }
}

export function openAssigned(evidence: Evidence, student: string, { progress, record }: Saves): OpenIncident {
  const saved = ownValue(progress.incidents ?? {}, evidence.id)
  const investigation = new Investigation(evidence, null, { seed: 1, student }, saved, (work) =>
    record((all) => withIncident(all, evidence.id, work)),
  )
  return { investigation, engine: null }
}

/** Reports a mistake that shows only when an incident runs like one in its text. */
export function orInvalidFile<T>(run: () => T): T {
  const result = catchError(LessonProblem, run)
  if (result instanceof LessonProblem) throw new InvalidFiles([result.message])
  return result
}
