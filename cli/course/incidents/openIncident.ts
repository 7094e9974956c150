/** Opens an incident for the learner, with the saved work and a way to save more. */
import { catchError } from '../../../src/core/base/errors.ts'
import { ownValue } from '../../../src/core/base/ownValue.ts'
import { withIncident } from '../../../src/learner/workspace/progress.ts'
import type { Incident } from '../../../src/lessons/format/incident/incident.ts'
import { LessonProblem } from '../../../src/lessons/format/parseLesson.ts'
import { IncidentEngine } from '../../../src/lessons/incident/incidentEngine.ts'
import type { IncidentWork } from '../../../src/lessons/incident/incidentWork.ts'
import { Investigation } from '../../../src/lessons/incident/investigation.ts'
import type { Evidence, Truth } from '../../../src/lessons/incident/mystery.ts'
import { InvalidFiles } from '../../errors.ts'
import type { Course } from '../course.ts'
import { SESSION_INPUT } from '../kernels/newSession.ts'

export interface OpenIncident {
  readonly investigation: Investigation
  /** Null for an assigned incident, whose handout has nothing to run. */
  readonly engine: IncidentEngine | null
}

type Saves = Pick<Course, 'progress' | 'record'>

/** Without a seed, continues the night that the learner worked on last. */
export function openIncident(incident: Incident, saves: Saves, chosen?: number): OpenIncident {
  const seed = chosen ?? storedWork(saves, incident.id)?.seed ?? 1
  const engine = orInvalidFile(() => new IncidentEngine(incident, seed, SESSION_INPUT))
  return { investigation: investigate(incident.id, engine.mystery, { seed }, saves), engine }
}

export function openAssigned(evidence: Evidence, student: string, saves: Saves): OpenIncident {
  const investigation = investigate(evidence.id, { evidence, truth: null }, { seed: 1, student }, saves)
  return { investigation, engine: null }
}

function investigate(
  id: string,
  { evidence, truth }: { readonly evidence: Evidence; readonly truth: Truth | null },
  owner: Pick<IncidentWork, 'seed' | 'student'>,
  saves: Saves,
): Investigation {
  const investigation: Investigation = new Investigation(
    evidence,
    truth,
    owner,
    storedWork(saves, id),
    (change) => {
      saves.record((all) => withIncident(all, id, change))
      investigation.catchUp(storedWork(saves, id))
    },
  )
  return investigation
}

function storedWork({ progress }: Saves, id: string): IncidentWork | undefined {
  return ownValue(progress.incidents ?? {}, id)
}

/** Reports a mistake that shows only when an incident runs like one in its text. */
export function orInvalidFile<T>(run: () => T): T {
  const result = catchError(LessonProblem, run)
  if (result instanceof LessonProblem) throw new InvalidFiles([result.message])
  return result
}
