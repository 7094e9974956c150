/** Saves the result of a check that ran outside the interactive screens. */
import { checksVersion } from '../../exercises/format/checksVersion.ts'
import type { CheckReport, Exercise } from '../../exercises/format/exercise.ts'
import { lastFileCheck, saveFileCheck } from './fileChecks.ts'
import { resultOf, withExercise } from './progress.ts'
import { ProgressFile } from './progressFile.ts'

/**
 * Records the result. Returns a warning for the learner, such as why the result couldn't be saved, or null if
 * there is nothing to report.
 */
export function recordCheck(
  folder: string | undefined,
  exercise: Exercise,
  report: CheckReport,
): string | null {
  if (report.problem !== null) return null
  saveFileCheck(folder, exercise.id, null)
  const file = new ProgressFile(folder)
  file.record((progress) => withExercise(progress, exercise.id, resultOf(report, checksVersion(exercise))))
  return file.warning
}

/**
 * Remembers the result of checking another file, for `hint`, without changing the progress. Returns false if the
 * workspace is unusable.
 */
export function recordFileCheck(
  folder: string | undefined,
  exercise: Exercise,
  file: string,
  report: CheckReport,
): boolean {
  if (report.problem !== null) return true
  const { failing = null, ruleHint } = resultOf(report, '')
  const last = lastFileCheck(folder, exercise.id)
  const isSame = last?.file === file && last.failing === failing && last.ruleHint === ruleHint
  return saveFileCheck(folder, exercise.id, { file, failing, ruleHint, hints: isSame ? last.hints : 0 })
}
