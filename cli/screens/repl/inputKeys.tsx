/** Binds and labels the keys of the prompt that don't edit its line. */
import { useRef } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import { useBeforeKeys, useInterrupt, useKeys } from '../../hooks/keys.tsx'
import { type Navigation, useNavigation } from '../../hooks/navigation.ts'
import type { Fill } from '../../hooks/prompt.ts'
import { withShortToken } from '../../lines/lesson/cellOutput.ts'
import { type Prompt, recentLines } from '../../lines/prompt.ts'
import { insertAt } from '../../terminal/caret.ts'
import { type Binding, KEYS, relabelBindings } from '../../terminal/keys.ts'
import { entriesOf } from '../../terminal/menu.ts'
import { Choose } from '../Choose.tsx'
import { completionScreen } from './chooseCompletion.tsx'
import type { InputHost } from './inputHost.ts'

export interface TypedLine {
  readonly prompt: Prompt
  readonly isEmpty: boolean
  /** The completions that a second Tab lists on a screen of their own. */
  readonly crowded: readonly string[]
  readonly hasOpenList: boolean
  readonly fill: Fill
  showList(isOpen: boolean): void
}

/** A handler that returns false passes its key on to the input line. */
export function useInputKeys(host: InputHost, line: TypedLine): void {
  const { prompt, isEmpty, crowded, fill, hasOpenList, showList } = line
  const navigation = useNavigation()
  useKeys(
    'repl',
    {
      leave() {
        if (host.stop()) return
        if (hasOpenList) return showList(false)
        // A line that was only recalled isn't worth keeping.
        if (prompt.back !== 0) fill(prompt.draft)
        host.leave()
      },
      world: host.debug,
      completions() {
        showList(true)
        const insert = (text: string): void => fill(insertAt(prompt, text).text)
        return crowded.length > 0 && navigation.show(completionScreen(prompt, crowded, host.session, insert))
      },
      history: () => searchHistory(host, line, navigation),
      clip: () => host.clip?.(),
      end: () => isEmpty && navigation.back(),
      menu: () => isEmpty,
    },
    {
      isActive: host.isActive,
      says: host.clip === undefined ? { clip: '' } : {},
      moves: () => [
        ...(host.listEntries?.() ?? []),
        { says: t('Keys for editing the line…'), entries: entriesOf(KEYS.prompt) },
      ],
    },
  )
  // Ctrl-C stops a running line. Otherwise the input line takes it to clear its text, or the program to exit.
  const presses = useRef({ sinceWarning: 2 })
  useBeforeKeys(() => presses.current.sinceWarning++)
  useInterrupt(() => {
    if (!host.isActive) return false
    if (host.stop()) return true
    if (!isEmpty || presses.current.sinceWarning === 1) return false
    presses.current.sinceWarning = 0
    host.notify(t('Press Ctrl-C again to quit.'))
    return true
  })
}

function searchHistory(
  { history, title }: InputHost,
  { prompt, fill }: TypedLine,
  { show }: Navigation,
): void {
  const lines = recentLines(history.history)
  show(
    <Choose
      where={[title]}
      says={t('Type to search the lines that you have entered.')}
      items={lines.map((line) => withShortToken(line).replaceAll('\n', '↵'))}
      query={prompt.text}
      choose={(index) => fill(lines[index]!, 'recalled')}
    />,
  )
}

/** Interleaves the input line's hints with the screen's, so that a narrow footer keeps the most useful ones. */
export function labelInputKeys(
  { hasOpenList, isEmpty }: Pick<TypedLine, 'hasOpenList' | 'isEmpty'>,
  leave: string,
): Binding[] {
  const [submit, complete, history] = KEYS.prompt
  const own = relabelBindings('repl', {
    leave: hasOpenList ? t('close the list') : leave,
    ...(!isEmpty && { menu: '' }),
  })
  return [{ ...submit, label: 'run' }, complete, ...own, history]
}
