/** The `--fail-on-warning` option, for builds whose log nobody reads while they pass. */
import { t } from '../../../src/core/base/text/language.ts'
import { EXIT, type Io } from '../command.ts'

export const FAIL_ON_WARNING_OPTION = ['--fail-on-warning', 'exit with 1 if there is any warning'] as const

/** Says why the command fails, and returns its exit code. */
export function failOnWarning(io: Io): number {
  io.err(`${t('The warnings above count as failures, because of --fail-on-warning.')}\n`)
  return EXIT.failed
}
