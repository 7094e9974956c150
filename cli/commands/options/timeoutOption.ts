/** The `--timeout` flag of the commands that check a learner's answer. */
import { DEFAULT_LIMITS, setTimeLimit } from '../../../src/host/sandbox/limits.ts'
import type { Options } from '../command.ts'
import { numberOf } from './numberOption.ts'

export const TIMEOUT_OPTION = [
  '--timeout <seconds>',
  `how long all checks together may take, not counting waits for the CPU; default: ${DEFAULT_LIMITS.totalMs / 1000}`,
] as const

export function applyTimeout(options: Options): void {
  setTimeLimit(options['timeout'] === undefined ? null : numberOf(options, 'timeout', 0, 1, 86_400) * 1000)
}
