/** A hook that completes the word at the editor's cursor, as the prompt would after the commands above it. */
import { useMemo } from 'react'
import { attempt } from '../../../../src/core/base/errors.ts'
import type { Line } from '../../../../src/core/base/views/view.ts'
import type { Session } from '../../../../src/core/scenario/session.ts'
import { completeLine, completeTypeScript } from '../../../../src/lessons/run/completion.ts'
import { declaredIn } from '../../../lines/exchange.ts'
import { promptHints } from '../../../lines/promptHints.ts'
import type { DocumentModel } from '../documentModel.ts'
import { readAbove, SessionCache } from './codeAbove.ts'
import { isRunnable, type Writing } from './editable.ts'

/** No command runs until one of these functions is called. */
export interface CellCompletion {
  listWords(writing: Writing): readonly string[]
  /** Returns the row that the prompt would show below the cursor's line. */
  drawHint(writing: Writing, width: number): Line
}

export function useCellCompletion(lesson: DocumentModel): CellCompletion {
  const { text, writing } = lesson
  const sessions = useMemo(() => new SessionCache(), [text, writing?.id])
  const above = useMemo(
    () => (writing === null ? null : readAbove(text, writing.id, writing.below)),
    [text, writing?.id, writing?.below],
  )
  /** Returns the line up to the cursor, the session before that line, and its completions. */
  const readLine = (open: Writing): { head: string; session: Session; words: readonly string[] } | null => {
    const lines = open.box.text.slice(0, open.box.cursor).split('\n')
    const head = lines.pop() ?? ''
    if (above === null || !isRunnable(open.target) || head.trimStart().startsWith('#')) return null
    const isScenario = lesson.languageOf(open) === 'scenario'
    const session = sessions.play([...above.commands.flat(), ...(isScenario ? lines : [])])
    const names = [...above.declared, ...declaredIn([{ line: lines.join('\n'), problem: null }])]
    const { variables } = lesson.kernel.notebook
    const complete = (): readonly string[] => {
      // In a notebook, the first line still decides the language.
      if (text.isNotebook && (isScenario || lines.length === 0))
        return completeLine(session, head, names, variables)
      return isScenario ? session.complete(head) : completeTypeScript(session, head, names, variables)
    }
    return { head, session, words: attempt(complete, []) }
  }
  return {
    listWords: (open) => readLine(open)?.words ?? [],
    drawHint(open, width) {
      const line = readLine(open)
      if (line === null) return []
      const caret = { text: line.head, cursor: line.head.length }
      return promptHints(caret, line.session, () => line.words, { width, height: 1 })[0] ?? []
    },
  }
}
