/** A hook for copying text through the terminal's clipboard, which also works over SSH. */
import process from 'node:process'
import { useStdout } from 'ink'
import { useCallback } from 'react'
import { t } from '../../src/core/base/text/language.ts'
import { type Line, toned } from '../../src/core/base/views/view.ts'
import { clipboardSequence, copiedNotice } from '../terminal/clipboard.ts'

/**
 * Returns a function that copies `text` to the clipboard and returns a notice for the user. `what` describes
 * the text in that notice.
 */
export function useCopy(): (text: string, what: string) => Line {
  const { stdout } = useStdout()
  return useCallback(
    (text, what) => {
      const sequence = clipboardSequence(text)
      if (sequence === null)
        return toned('warn', t("{what} is too long for the terminal's clipboard.", { what }))
      stdout.write(sequence)
      return copiedNotice(what, process.env)
    },
    [stdout],
  )
}
