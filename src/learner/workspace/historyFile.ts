/** Stores the user's prompt history across sessions. */

import envPaths from 'env-paths'
import { ignoreError } from '../../core/base/errors.ts'
import { WorkspaceProblem } from '../../host/files/fileErrors.ts'
import { readWorkspaceFile, tryUpdateFile } from './updateFile.ts'

const FILE = 'history'
const MAX_LINES = 500
/** Stands for a line break within an entry. */
const LINE_SEPARATOR = '\u2028'

interface PromptHistory {
  readonly history: readonly string[]
  /** Appends an entry, which may have several lines. */
  remember(text: string): void
}

/** Returns the history shared by all prompts. A prompt works without the file, so its problems aren't reported. */
export function promptHistory(): PromptHistory {
  const place = { folder: envPaths('splitbrain', { suffix: '' }).log }
  const history = linesIn(ignoreError(WorkspaceProblem, () => readWorkspaceFile(place, FILE))).map((line) =>
    line.replaceAll(LINE_SEPARATOR, '\n'),
  )
  const remember = (text: string): void => {
    if (history.at(-1) === text) return
    history.push(text)
    const line = text.replaceAll('\n', LINE_SEPARATOR)
    const append = (stored: string | null): string =>
      `${[...linesIn(stored), line].slice(-MAX_LINES).join('\n')}\n`
    tryUpdateFile(place, FILE, append, new Date(), () => true)
  }
  return { history, remember }
}

function linesIn(text: string | null): string[] {
  return (text ?? '').split('\n').filter(Boolean).slice(-MAX_LINES)
}
