/** A hook that reveals the hints of a failed check one at a time. */
import { useState } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import type { CheckResult } from '../../../src/exercises/format/exercise.ts'
import { withHints } from '../../../src/learner/workspace/progress.ts'
import type { Course } from '../../course/course.ts'
import type { Notify } from '../../hooks/notice.ts'

/** The count starts again when the answer makes a different mistake. */
export function useHints(failed: CheckResult | null, course: Course, exerciseId: string, notify: Notify) {
  const [hinted, setHinted] = useState<{ readonly mistake: string | null; readonly count: number }>({
    mistake: '',
    count: 0,
  })
  const mistake = failed && `${failed.name}\n${failed.ruleHint ?? ''}`
  const hints = mistake === hinted.mistake ? hinted.count : 0
  return {
    hints,
    hasMore: failed !== null && hints < failed.hints.length,
    /** Calls `onShown` if there was another hint. */
    showHint(onShown: () => void): void {
      if (failed === null) return notify(t('Hints are for failed checks, and no check has failed.'))
      if (failed.hints.length === 0) return notify(t('This check has no hint.'))
      if (hints >= failed.hints.length) return notify(t('There is no further hint for this check.'))
      onShown()
      setHinted({ mistake, count: hints + 1 })
      course.record((p) => withHints(p, exerciseId, failed.name, hints + 1))
    },
    hideHints: () => setHinted({ mistake, count: 0 }),
  }
}
