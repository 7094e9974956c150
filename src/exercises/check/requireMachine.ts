/**
 * Verifies that this machine can run the checks, so that a problem with the machine is never blamed on an
 * answer.
 */
import { rmSync } from 'node:fs'
import { temporaryFolder } from '../../host/files/temporaryFolder.ts'
import { requireMemory } from '../../host/sandbox/memoryLimits.ts'
import { requireVitest } from './requireVitest.ts'

/**
 * The memory needed under each `ulimit` flag. It covers Node's own reservations, plus either Vitest or an
 * answer that has reached its memory limit.
 */
const NEEDED_MB = { '-v': 4000, '-d': 1300 }

/** Throws `MachineProblem` if there is too little memory, no temporary folder or no suitable Vitest. */
export function requireMachine(): void {
  requireMemory('run the checks', ({ flag }) => NEEDED_MB[flag])
  requireVitest(import.meta.url)
  rmSync(temporaryFolder(), { recursive: true, force: true })
}
