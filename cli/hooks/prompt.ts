/** A hook for an input line with history and completion. */
import { useState } from 'react'
import {
  EMPTY_PROMPT,
  insertedLines,
  type Prompt,
  type Prompted,
  press,
  recallLine,
} from '../lines/prompt.ts'
import { everyAction, useInterrupt, useKeys } from './keys.tsx'

interface PromptOptions {
  readonly isActive: boolean
  /** The prompt history, oldest first. */
  readonly history: readonly string[]
  readonly examples?: readonly string[]
  /** The text that the line starts with. */
  readonly draft?: string | undefined
  /** Returns the completions for the last word of `head`. */
  readonly complete: (head: string) => readonly string[]
  /** Receives the entered line, or several lines after a paste. */
  readonly submit: (lines: readonly string[]) => void
  /** Receives the text that Ctrl-C has cleared. */
  readonly discard?: (text: string) => void
  readonly leave: () => void
  readonly pageUp: () => void
  readonly pageDown: () => void
}

/** Replaces the text. A `recalled` line keeps its place in the history. */
export type Fill = (text: string, origin?: 'recalled') => void

export function usePrompt(options: PromptOptions): readonly [Prompt, Fill] {
  const { isActive, complete, submit, leave, pageUp, pageDown } = options
  const [typed, setTyped] = useState(() => startPrompt(options.draft ?? ''))
  const prompt = { ...typed, history: options.history, examples: options.examples ?? [] }
  const take = ({ prompt: next, submitted }: Prompted): void => {
    setTyped(next)
    if (submitted !== null) submit([submitted])
  }

  useKeys(
    'prompt',
    {
      ...everyAction('prompt', (key) => take(press(prompt, key, complete))),
      leave,
      pageUp,
      pageDown,
    },
    {
      isActive,
      typed: (text) => take(press(prompt, { name: text, text }, complete)),
      pasted(text) {
        const { prompt: next, submitted } = insertedLines(prompt, text)
        setTyped(next)
        if (submitted.length > 0) submit(submitted)
      },
    },
  )
  useInterrupt(() => {
    if (!isActive || typed.text === '') return false
    options.discard?.(typed.text)
    setTyped(EMPTY_PROMPT)
    return true
  })

  return [
    prompt,
    (text, origin) => setTyped(origin === 'recalled' ? recallLine(prompt, text) : startPrompt(text)),
  ]
}

function startPrompt(text: string): Prompt {
  return { ...EMPTY_PROMPT, text, cursor: text.length }
}
