/** The screen that executes and displays the run behind a flashcard. */
import { useCallback, useEffect, useState } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import type { RunCell } from '../../../src/lessons/format/lesson.ts'
import type { KernelClient, Outcome } from '../../../src/lessons/run/kernel/kernel.ts'
import { Reading } from '../../components/Reading.tsx'
import { runLines } from '../../lines/review/runLines.ts'

export function FlashcardRun({ kernel, run }: { readonly kernel: KernelClient; readonly run: RunCell }) {
  const [outcome, setOutcome] = useState<Outcome | null>(null)
  useEffect(() => kernel.ask({ kind: 'cell', id: run.id }, { done: setOutcome }), [kernel, run])
  const linesAt = useCallback(
    (width: number) => runLines(kernel.notebook, run, outcome, { width, aloud: false }),
    [kernel, run, outcome],
  )
  const { lesson } = kernel.notebook
  return (
    <Reading
      title={`${lessonNumber(lesson)} ${lesson.title} · ${t('the run {name}', { name: run.id })}`}
      linesAt={linesAt}
    />
  )
}
