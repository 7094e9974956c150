/** The debugger's "save as" prompt. */
import { use, useState } from 'react'
import { phrase, t } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import { StoryProblem } from '../../../src/core/run/trace/trace.ts'
import { Cursor } from '../../components/Cursor.tsx'
import { Styled } from '../../components/Styled.tsx'
import { TraceCannotContinue } from '../../course/walk.ts'
import { everyAction, useKeys } from '../../hooks/keys.tsx'
import type { Notify } from '../../hooks/notice.ts'
import { SizeContext } from '../../hooks/room.ts'
import { EMPTY_PROMPT, type Prompt, press, promptLine } from '../../lines/prompt.ts'
import type { OpenTraces } from './openTraces.ts'

/** Footer labels for the "save as" prompt, which has no completion, history or scrolling. */
export const NAMING = { submit: phrase('save'), complete: '', older: '', pageUp: '' }

/** `name` is the state of the prompt, or null if it is closed. */
export function useSavePrompt(
  { trace: { walk, isBranch }, change }: OpenTraces,
  saveTrace: (name: string, text: string) => Line,
  notify: Notify,
) {
  const [name, setName] = useState<Prompt | null>(null)
  const save = (as: string): void => {
    try {
      const message = saveTrace(as, walk.text())
      if (isBranch && message[0]?.tone === 'good') change({ name: as })
      notify(message)
    } catch (error) {
      if (!(error instanceof StoryProblem || error instanceof TraceCannotContinue)) throw error
      notify(toned('warn', error.message))
    }
  }
  const naming = (key: Parameters<typeof press>[1]): void => {
    const { prompt, submitted, left } = press(name ?? EMPTY_PROMPT, key, () => [])
    setName(left || submitted !== null ? null : prompt)
    if (submitted !== null) save(submitted)
  }
  useKeys('prompt', everyAction('prompt', naming), {
    isActive: name !== null,
    typed: (text) => naming({ name: text, text: text.replace(/\s/g, '') }),
  })
  return { name, askName: () => setName(EMPTY_PROMPT) }
}

export function NameBar({ name }: { readonly name: Prompt }) {
  const { columns, rows } = use(SizeContext)
  const { line, cursor } = promptLine(name, ` ${t('save as:')} `, columns)
  return (
    <>
      <Styled line={line} />
      <Cursor x={Math.min(cursor, columns - 1)} y={rows - 2} />
    </>
  )
}
