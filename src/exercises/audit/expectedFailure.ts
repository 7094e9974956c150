/** Reads a wrong answer's first lines, which name the check that must fail first, and optionally its hint. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { decodeLeniently } from '../../core/base/formats/decodeText.ts'
import type { Exercise } from '../format/exercise.ts'
import { ExerciseProblem } from '../format/exerciseFolders.ts'
import { currentCheckName } from '../format/renames.ts'

/** Parses `// fails: NAME`. Throws `ExerciseProblem` if the line is missing or names an unknown check. */
export function expectedFailure(
  exercise: Exercise,
  wrong: string,
): { readonly expected: string; readonly hint?: string } {
  const file = join(exercise.folder, 'hidden', 'wrong', wrong)
  const [line = '', second = ''] = decodeLeniently(readFileSync(file)).split('\n', 2)
  const hint = /^\/\/ first hint: (.+)/.exec(second)?.[1]?.trim()
  const name = /^\/\/ fails: (.+)/.exec(line)?.[1]?.trim()
  const names = exercise.checks.map((check) => check.name)
  const current = name === undefined ? null : currentCheckName(exercise, name)
  if (current !== null && names.includes(current)) return { expected: current, ...(hint && { hint }) }
  const problem =
    name === undefined ? 'does not say which check it fails' : `names "${name}", which is not a check`
  throw new ExerciseProblem(
    `${file}:1`,
    problem,
    `begin the file with // fails: and one of these:\n${names.map((one) => `  ${one}`).join('\n')}`,
  )
}
