/** Reads the flags that select some of an exercise's checks, and writes those that repeat a failure. */
import { say } from '../../../src/core/base/text/language.ts'
import type { CheckOptions } from '../../../src/exercises/check/checker.ts'
import type { CheckReport, CheckResult, Exercise } from '../../../src/exercises/format/exercise.ts'
import { currentCheckName } from '../../../src/exercises/format/renames.ts'
import { shellText } from '../../../src/host/files/shellWord.ts'
import { UsageProblem } from '../../errors.ts'
import type { Options } from '../command.ts'

export const SELECTION_OPTIONS = [
  ['--only <name>', 'run only the checks with this text in their name, and save no progress; repeatable'],
  ['--order <order>', 'with --only: keep the collections in your state in sorted or insertion order'],
] as const

/** Throws `UsageProblem` if a name matches nothing. Private checks aren't in `checks`, so they never match. */
export function selectChecks(exercise: Exercise, { only, order }: Options): CheckOptions {
  if (typeof only !== 'string') return {}
  if (order !== undefined && order !== 'sorted' && order !== 'insertion')
    throw new UsageProblem(`there is no order called "${order}"`, 'choose sorted or insertion')
  // Repeated flags are joined with commas, but a name can have commas too.
  const texts = matchingNames(exercise, only).length > 0 ? [only] : only.split(/,(?! )/)
  const selected = texts.flatMap((text) => {
    const names = matchingNames(exercise, text)
    if (names.length > 0) return names
    throw new UsageProblem(
      `no check of ${exercise.id} matches "${text}". Give --only a part of one of these names:`,
      exercise.checks.map(({ name }) => `  ${say(name)}`).join('\n'),
    )
  })
  return { selected, scenarios: false, ...(order !== undefined && { keepsOrder: order === 'insertion' }) }
}

/** A whole name selects that check alone, even if another name contains it. */
function matchingNames(exercise: Exercise, text: string): string[] {
  const names = exercise.checks.map(({ name }) => name)
  const current = currentCheckName(exercise, text)
  const exact = names.filter((name) => name === current || say(name) === text)
  const part = text.trim().toLowerCase()
  if (exact.length > 0 || part === '') return exact
  return names.filter((name) => [name, say(name)].some((one) => one.toLowerCase().includes(part)))
}

/** Returns the flags with which `failed` fails in the same way alone. Its English name works in every language. */
export function flagsToRepeat(report: CheckReport, failed: CheckResult, options: Options): string {
  const order = options['order'] ?? orderToForce(report, failed)
  const flags = [`--only ${shellText(failed.name)}`]
  if (order !== null) flags.push(`--order ${order}`)
  if (report.seed !== 1) flags.push(`--seed ${report.seed}`)
  if (options['deep'] === true) flags.push('--deep')
  if (options['timeout'] !== undefined) flags.push(`--timeout ${options['timeout']}`)
  return flags.join(' ')
}

/** `inBetterOrder` chooses one order for all checks, and might choose the other for this check alone. */
function orderToForce({ keepsOrder, retested = [] }: CheckReport, failed: CheckResult): string | null {
  if (keepsOrder) return retested.includes(failed.name) ? null : 'insertion'
  return failed.dependsOnOrder ? 'sorted' : null
}
