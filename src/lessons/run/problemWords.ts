/** Words the reason why a block of a notebook can't run. */
import { t } from '../../core/base/text/language.ts'
import type { PartProblem } from '../format/lesson.ts'

export function problemWords({ line, reason }: PartProblem): string {
  return t('Line {line}: {reason}', { line, reason })
}
