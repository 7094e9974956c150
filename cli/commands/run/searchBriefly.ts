/** Runs a small search on the main thread, which takes less time than starting the kernel's thread. */
import { ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import type { Result } from '../../../src/core/scenario/session.ts'
import { ownProtocols } from '../../../src/host/protocolLoader/ownProtocols.ts'
import { newSession } from '../../course/kernels/newSession.ts'

/** Ctrl-C has to wait for the main thread, and an abandoned search is repeated, so the limits are low. */
const LIMITS = { states: 2000, ms: 250, bytes: 32 * 1024 ** 2 }

/** The commands that take a single step. Others, such as `run`, can take arbitrarily long. */
const SINGLE_STEPS = ['', 'cluster', 'request']

/**
 * Runs the lines of `setup` and then `search`. Returns null if they need the kernel, because the search is too
 * large, a line is invalid, or an instructor's code might run.
 */
export function searchBriefly(setup: readonly string[], search: string): Result | null {
  if (ownProtocols().length > 0) return null
  if (!setup.every((line) => SINGLE_STEPS.includes(line.split(' ')[0]!))) return null
  const session = newSession()
  const deadline = performance.now() + LIMITS.ms
  let isTooLarge = false
  session.onlooker = {
    maxBytes: LIMITS.bytes,
    maxCachedBytes: LIMITS.bytes,
    seen(progress) {
      isTooLarge ||= progress.kind !== 'explore' || progress.worlds > LIMITS.states
      isTooLarge ||= performance.now() > deadline
      return !isTooLarge
    },
  }
  try {
    for (const line of setup) session.execute(line)
    const result = session.execute(search)
    // A stopped search can still report a violation, but its counterexample may not be minimal.
    return isTooLarge || result.verdicts.some(({ kind }) => kind === 'gaveUp') ? null : result
  } catch (error) {
    if (error instanceof ScenarioProblem) return null
    throw error
  }
}
