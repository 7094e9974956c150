/** Turns a protocol's flaws into answers, and runs an exercise's checks on them. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { alternatives } from '../../../src/core/protocols/index.ts'
import type { Protocol, RuleOverride } from '../../../src/core/world/model.ts'
import { runAnswers } from '../../../src/exercises/audit/runAnswers.ts'
import type { CheckReport, Exercise } from '../../../src/exercises/format/exercise.ts'
import { scopedFolder } from '../../../src/host/files/temporaryFolder.ts'
import { courseProtocols } from '../../../src/host/protocolLoader/loadedProtocols.ts'

export interface FlawedAnswer {
  readonly flaw: RuleOverride
  /** A copy of the protocol's nodes that has the flaw. */
  readonly text: string
  /** It ends at the first check that fails. */
  readonly report: CheckReport
}

export const flawSetting = ({ rule, name }: RuleOverride): string => `rule.${rule}=${name}`

/** Returns the flaws that the checks have to reject. One that is marked `safe` may be a correct answer. */
export function flawsOf({ name }: Protocol): readonly RuleOverride[] {
  return alternatives.filter(({ protocol, safe }) => protocol === name && !safe)
}

export function safeFlawsOf({ name }: Protocol): readonly RuleOverride[] {
  return alternatives.filter(({ protocol, safe }) => protocol === name && safe)
}

/** Leaves out the flaws whose code can't be copied into an answer. */
export async function checkFlaws(
  exercise: Exercise,
  protocol: Protocol,
  flaws = flawsOf(protocol),
): Promise<readonly FlawedAnswer[]> {
  // Imported lazily, because the parser pulls in all of Vite.
  const { builtInFiles, copyNodes, courseFiles } = await import('./source/copyNodes.ts')
  const own = courseProtocols().find((one) => one.protocol.name === protocol.name)
  const where = own === undefined ? builtInFiles(protocol) : courseFiles(own)
  using folder = scopedFolder()
  const answers = flaws.flatMap((flaw, i) => {
    const { solution: text } = copyNodes(protocol, where, flaw)
    return text === null ? [] : [{ flaw, text, file: join(folder.path, `flaw-${i}.ts`) }]
  })
  for (const { file, text } of answers) writeFileSync(file, text)
  const { outcomes } = await runAnswers(
    exercise,
    answers.map(({ file }) => ({ file, stopAtFirst: true })),
  )
  return answers.map(({ flaw, text }, i) => ({ flaw, text, report: outcomes[i]!.report }))
}
