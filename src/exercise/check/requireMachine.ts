/** Verifies that checks can run here, so that trouble with the machine is never blamed on an answer. */
import { rmSync } from 'node:fs'
import { requireMemory } from '../../sandbox/memoryLimits.ts'
import { temporaryFolder } from '../../workspace/temporaryFolder.ts'
import { requireVitest } from './requireVitest.ts'

/** What Node reserves for itself, plus Vitest or an answer at its memory limit. */
const NEEDED_MB = { '-v': 2900, '-d': 1300 }

/** Throws `MachineProblem` if there is too little memory, no temporary folder or no suitable Vitest. */
export function requireMachine(): void {
  requireMemory('run the checks', ({ flag }) => NEEDED_MB[flag])
  requireVitest(import.meta.url)
  rmSync(temporaryFolder(), { recursive: true, force: true })
}
