/** Names the failure that a report will be about as soon as it is known, since the remaining checks can take long. */

import { t } from '../../../src/core/base/text/language.ts'
import { plain, toned } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { CheckOptions } from '../../../src/exercises/check/checker.ts'
import type { CheckInfo, CheckReport, CheckResult } from '../../../src/exercises/format/exercise.ts'
import { settledFailure, shownFailure } from '../../../src/exercises/format/shownFailure.ts'
import { failureSummary } from '../../lines/exercise/failure.ts'
import { type Io, print } from '../command.ts'

/** `checks` are those that `check` runs. */
export async function withEarlyFailure(
  io: Io,
  checks: readonly CheckInfo[],
  check: (listeners: Pick<CheckOptions, 'onCheck' | 'onEnding'>) => Promise<CheckReport>,
): Promise<CheckReport> {
  const { columns: width, ascii, aloud } = io
  const note = (text: string): void => print(io, [...wrapSpans(toned('dim', text), width), plain('')])
  const done: CheckResult[] = []
  let named: string | undefined
  let hasEnded = false
  const announce = (): void => {
    const failed = settledFailure(done, checks)
    if (failed === null || named !== undefined || hasEnded || done.length === checks.length) return
    named = failed.name
    print(
      io,
      failureSummary(failed, {
        width,
        ascii,
        aloud,
        hints: 0,
        brief: false,
        keys: false,
        exercise: null,
        next: [],
      }),
    )
    note(t('Running the remaining checks ...'))
  }
  const report = await check({
    onCheck(result) {
      done.push(result)
      // Results that had to wait for a second pass arrive together with the ending, and need no preview.
      queueMicrotask(announce)
    },
    onEnding() {
      hasEnded = true
    },
  })
  if (report.keepsOrder && named !== undefined && named !== shownFailure(report.checks)?.name)
    note(
      t('The checks ran again with your state in insertion order. This report replaces the failure above.'),
    )
  return report
}
