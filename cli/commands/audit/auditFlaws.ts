/** Reports the flaws of an exercise's protocol that earn full marks. */
import { protocols } from '../../../src/core/protocols/index.ts'
import type { Protocol } from '../../../src/core/world/model.ts'
import { type Findings, GENERATED } from '../../../src/exercises/audit/idleAnswer.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { checksFile } from '../../../src/exercises/format/exerciseFolders.ts'
import { readCourseText } from '../../../src/host/files/courseFiles.ts'
import { courseProtocols } from '../../../src/host/protocolLoader/loadedProtocols.ts'
import { checkFlaws, flawSetting } from '../new/flawedAnswers.ts'

export async function auditFlaws(exercise: Exercise): Promise<Findings> {
  const protocol = protocolOf(exercise)
  const answers = protocol === undefined ? [] : await checkFlaws(exercise, protocol)
  const findings = answers
    .filter(({ report }) => report.verdict === 'passed')
    .map(
      ({ flaw }) =>
        `an answer with the flaw ${flawSetting(flaw)} of ${flaw.protocol} earns full marks: add a check that it fails, or give the flaw "safe: true" if the task allows it`,
    )
  // An author can't mark a built-in flaw, and many of them need a cluster or a fault that the task doesn't have.
  const isOwn = courseProtocols().some((one) => one.protocol.name === protocol?.name)
  return isOwn ? { problems: findings, advice: [] } : { problems: [], advice: findings }
}

/** Returns the protocol that the checks were generated from, or else the course's protocol of the same name. */
function protocolOf(exercise: Exercise): Protocol | undefined {
  const named = GENERATED.exec(readCourseText(checksFile(exercise)))?.[1]
  return (
    protocols.find(({ name }) => name === named) ??
    courseProtocols().find(({ protocol }) => protocol.name === exercise.id)?.protocol
  )
}
