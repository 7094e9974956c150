/** Compares the solver with each problem's independent rule, on every state that the problem draws. */
import { expect, test } from 'vitest'
import { SESSION_INPUT } from '../../cli/course/kernels/newSession.ts'
import { solveSeeds } from '../../src/lessons/problem/chooseVersions.ts'
import { FAMILIES } from '../content/problems/builtInFamilies.ts'

test.each(FAMILIES)('$name', { timeout: 600_000 }, ({ family, versions, keyByRule }) => {
  const seeds = Array.from({ length: family.draws }, (_, i) => i + 1)
  const solved = solveSeeds({ ...family, mistakes: [] }, seeds, SESSION_INPUT)
  expect(solved.length).toBeGreaterThanOrEqual(versions.length)
  for (const { seed, key, solver } of solved) {
    const byRule = keyByRule(solver.state.picture)
    // A state whose key depends on the timeouts never becomes a version.
    if (byRule !== key) expect(byRule, `seed ${seed}\n${solver.text}`).toBe(solver.key({ isGenerous: true }))
  }
})
