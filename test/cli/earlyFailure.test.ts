/** Tests that the failure which `check` names early is the one that its report is about. */
import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import type { Io } from '../../cli/commands/command.ts'
import { withEarlyFailure } from '../../cli/commands/exercise/earlyFailure.ts'
import { themeFor } from '../../cli/terminal/theme.ts'
import { inBetterOrder } from '../../src/exercises/check/inBetterOrder.ts'
import { skippedResult } from '../../src/exercises/check/report/results.ts'
import type { CheckInfo, CheckReport, CheckResult } from '../../src/exercises/format/exercise.ts'

const CHECKS = ['a', 'happy', 'c', 'd'].map(
  (name) => ({ name, points: 1, isHappyPath: name === 'happy' }) as CheckInfo,
)

/** A pass has one sign for each check: `.` passes, `x` fails, and `?` fails in a way that may depend on the order. */
async function printed(sorted: string, inserted: string): Promise<string> {
  let text = ''
  const io = {
    columns: 120,
    theme: themeFor(process.stdout, { NO_COLOR: '1', TERM: 'dumb' }),
    out(more) {
      text += more
    },
  } as Io
  await withEarlyFailure(io, CHECKS, (listeners) =>
    inBetterOrder(listeners, async ({ keepsOrder, onCheck, onEnding }) => {
      const checks = [...(keepsOrder ? inserted : sorted)].map(
        (sign, i): CheckResult => ({
          ...skippedResult(CHECKS[i]),
          verdict: sign === '.' ? 'passed' : 'failed',
          earned: Number(sign === '.'),
          ...(sign === '?' && { dependsOnOrder: true }),
        }),
      )
      for (const check of checks) {
        onCheck(check)
        await setImmediate()
      }
      onEnding({ kind: 'dismissed' })
      return {
        exercise: 'e',
        verdict: 'failed',
        problem: null,
        checks,
        scenarios: [],
        types: [],
        seed: 1,
        ms: 0,
      } satisfies CheckReport
    }),
  )
  return text
}

test.each([
  ['the first failure, once', 'x.xx', '', /^✗ a\nRunning the remaining checks \.\.\.\n\n$/],
  ['a later failure on the happy path', 'xx..', '', /^✗ happy\nRunning.*\n\n$/],
  ['nothing for a pass', '....', '', /^$/],
  ['nothing when the report is due anyway', '...x', '', /^$/],
  ['no failure that the second pass may clear', '?.x.', '..x.', /^$/],
  ['a failure that the second pass confirms', 'x.?.', 'x...', /^✗ a\nRunning.*\n\n$/],
  [
    'a correction if the second pass breaks an earlier check',
    '..x?',
    'x.x.',
    /^✗ c\n.*replaces the failure above/s,
  ],
])('prints %s', async (_, sorted, inserted, expected) => {
  expect(await printed(sorted, inserted)).toMatch(expected)
})
