/** Collects a student's answers to the incidents of an assignment, and describes them without judging them. */
import { ownValue } from '../../../src/core/base/ownValue.ts'
import { count } from '../../../src/core/base/verdict.ts'
import type { SourceFile } from '../../../src/exercises/format/solution.ts'
import type { Progress } from '../../../src/learner/workspace/progress.ts'
import type { Assignment } from '../../../src/lessons/format/course/assignments.ts'
import { editionOf } from '../../../src/lessons/incident/mystery.ts'
import { incidentAnswerText } from '../../../src/teaching/grade/index.ts'
import { handedOutEvidence, isHandedOut } from '../../course/incidents/incidentHandout.ts'

interface IncidentAnswer {
  readonly id: string
  /** Empty if there is no answer to the evidence that the handout has now. */
  readonly files: readonly SourceFile[]
  readonly isComplete: boolean
  readonly summary: string
}

export function incidentAnswers({ incidents = [] }: Assignment, progress: Progress): IncidentAnswer[] {
  return incidents.map(({ id }) => {
    const work = ownValue(progress.incidents ?? {}, id)
    const evidence =
      work?.student !== undefined && isHandedOut(id) ? handedOutEvidence(id, work.student) : null
    if (work === undefined || evidence === null)
      return { id, files: [], isComplete: false, summary: 'not started' }
    if (work.edition !== editionOf(evidence))
      return { id, files: [], isComplete: false, summary: 'the logs have changed; start it again' }
    const [cited, needed] = [Object.keys(work.cited).length, evidence.suspects.length - 1]
    return {
      id,
      files: [{ name: 'start.ts', text: incidentAnswerText(work) }],
      isComplete: cited === needed && work.fix > 0,
      summary: `${cited} of ${count(needed, 'alibi')} and ${work.fix > 0 ? 'a' : 'no'} fix, as ${work.student}; not judged before grading`,
    }
  })
}
