/** Lists the completions that are too many for the hints below a prompt or an editor. */
import type { ReactElement } from 'react'
import { say, t } from '../../../src/core/base/text/language.ts'
import type { Session } from '../../../src/core/scenario/session.ts'
import { completionAt } from '../../lines/prompt.ts'
import { explainCompletion } from '../../lines/promptHints.ts'
import type { Caret } from '../../terminal/caret.ts'
import { Choose } from '../Choose.tsx'

const MAX_HINTS = 6

/** Returns the completions that a second Tab lists and explains, or none if they are few or Tab can extend the word. */
export function crowdedCompletions(caret: Caret, words: readonly string[]): readonly string[] {
  const matching = words.filter((word) => word.startsWith(typedWord(caret)))
  return matching.length > MAX_HINTS && completionAt(caret, () => matching) === '' ? matching : []
}

/** `insert` gets the rest of the chosen word. */
export function completionScreen(
  caret: Caret,
  words: readonly string[],
  session: Session,
  insert: (text: string) => void,
): ReactElement {
  const line = caret.text.slice(0, caret.cursor).split('\n').at(-1) ?? ''
  const before = line.replace(/\S*$/, '')
  return (
    <Choose
      where={[t('Completions')]}
      says={t('Type to search the words that can come next.')}
      items={words.map((word) =>
        [word, say(explainCompletion(word, before, session))].filter(Boolean).join(' · '),
      )}
      choose={(index) => insert(completionAt(caret, () => words.slice(index, index + 1)))}
    />
  )
}

function typedWord({ text, cursor }: Caret): string {
  return /\S*$/.exec(text.slice(0, cursor))?.[0] ?? ''
}
