/** Describes a built store. The library's published types include this file, so it must not need Node's types. */
import type { AnswerSource } from '../../host/sandbox/answerSource.ts'
import type { Launch } from './blockingProcess.ts'

export interface BuiltProgram extends Launch {
  /** Distinguishes this build from all others. */
  readonly id: string
  readonly files: readonly string[]
  readonly source: AnswerSource
}
