/** A hook for the step of a failure that the exercise screen's panes show. */
import { useMemo, useState } from 'react'
import { t } from '../../../src/core/base/language.ts'
import { listedSteps } from '../../../src/exercises/excerpt/listedSteps.ts'
import type { CheckResult } from '../../../src/exercises/format/exercise.ts'
import type { Notify } from '../../hooks/notice.ts'
import { type FailureCursor, isStepped, stopsIn } from '../../lines/exercise/failurePanes.ts'

/** Every new failure opens on its wrong step. */
export function useFailureCursor(failed: CheckResult | null, notify: Notify) {
  const [moved, setMoved] = useState<{ readonly of: CheckResult; readonly to: FailureCursor } | null>(null)
  const check = isStepped(failed) ? failed : null
  const wrong = useMemo(() => check && { step: check.trace.wrongStep, codePage: 0 }, [check])
  const cursor = moved !== null && moved.of === check ? moved.to : wrong
  return {
    cursor: cursor ?? undefined,
    stepBy(by: 1 | -1): void {
      if (check === null || cursor === null) return
      const stops = stopsIn(check)
      const step =
        by > 0 ? stops.find((one) => one > cursor.step) : stops.findLast((one) => one < cursor.step)
      if (step !== undefined) return setMoved({ of: check, to: { step, codePage: 0 } })
      notify(
        by > 0
          ? t('This is the last step here. Press v for the listed steps.')
          : t('This is the first step here. Press v for the listed steps.'),
      )
    },
    pageCode: () =>
      setMoved(check && cursor && { of: check, to: { ...cursor, codePage: cursor.codePage + 1 } }),
    /** Cycles through the list. From any other step, returns to the marked one. */
    nextListed(): void {
      if (check === null || cursor === null) return
      const stops = [...new Set([check.trace.wrongStep, ...listedSteps(check).map(({ at }) => at)])]
      setMoved({
        of: check,
        to: { step: stops[(stops.indexOf(cursor.step) + 1) % stops.length]!, codePage: 0 },
      })
    },
    closeCode: () => setMoved(check && cursor && { of: check, to: { ...cursor, codePage: 0 } }),
  }
}
