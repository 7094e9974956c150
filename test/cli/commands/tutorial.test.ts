/** Follows the tutorial for authors, and then tests the exercise that it has generated. */
// @module-tag long
// @module-tag full

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { typeCheck } from '../../library/typeCheck.ts'
import { checkPage } from '../../manual/checkPage.ts'
import { runCommand } from '../../manual/runPage.ts'

test('the tutorial works as written', { timeout: 600_000 }, () => {
  const home = checkPage('cli/manual/tutorials/write-a-lesson.md')
  expect(readFileSync(join(home, 'class-grades/totals.csv'), 'utf8')).toMatch(/\b22\.22\b/)
  expect(typeCheck(join(home, 'systems'), join(home, 'systems/protocols/forks.ts')).errors).toEqual([])

  const exercise = join(home, 'systems/exercises/47-forks')
  expect(readFileSync(join(exercise, 'task.md'), 'utf8')).toContain("On `n2`, `ctx.peers` is `['n1']`")
  const solution = readFileSync(join(exercise, 'hidden/solution.ts'), 'utf8')
  const check = (answer: string, exitCode: number): string => {
    expect(answer).not.toBe(solution)
    writeFileSync(join(home, 'answer.ts'), answer)
    return runCommand('splitbrain check forks answer.ts', home, exitCode)
  }
  const delayed = solution
    .replace('=== 1) takeNext(state, ctx)', "=== 1) ctx.arm('begin', 1)")
    .replace('timers: {', '$& begin: takeNext,')
  check(delayed, 0)
  const silentOnN2 = solution.replace("ctx.output({ type: 'eat' })", "if (ctx.self === 'n1') $&")
  expect(check(silentOnN2, 1)).toContain('✗ completes dine')
  const eatsTwice = solution.replace("ctx.output({ type: 'eat' })", '$&; $&')
  expect(check(eatsTwice, 1)).toMatch(/0\/9 points.*✗ completes dine.*Two eat at once/s)
})
