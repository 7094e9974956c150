/** Saves a trace in the workspace under a name chosen by the learner. */

import { attempt } from '../../core/base/errors.ts'
import { type Line, toned } from '../../core/base/views/view.ts'
import { readStory } from '../../core/run/trace/trace.ts'
import { displayPath } from '../../host/files/displayPath.ts'
import { WorkspaceProblem } from '../../host/files/fileErrors.ts'
import { programName } from '../../host/files/programName.ts'
import { shellWord } from '../../host/files/shellWord.ts'
import { openWorkspace, workspaceFolder, writeStory } from './workspace.ts'

/**
 * Saves the trace and returns a status line for the learner. `findFolder` returns the workspace folder, or
 * undefined for the default. If it throws `WorkspaceProblem`, the status line reports the error.
 */
export function saveTrace(findFolder: () => string | undefined, name: string, text: string): Line {
  if (!/^[a-z0-9][\w-]*$/i.test(name))
    return toned('warn', 'A name is letters, digits and dashes, such as no-leader. Nothing was saved.')
  try {
    const file = writeStory(openWorkspace(workspaceFolder(findFolder())), name, text)
    if (file === null)
      return toned(
        'warn',
        `There is already a trace called "${name}": choose another name. Nothing was saved.`,
      )
    // Only a cell or a prompt of that notebook has the protocol.
    if (attempt(() => readStory(text).inNotebook, false)) return toned('good', `Saved: load ${name}`)
    return toned('good', `Saved: ${programName()} debug ${shellWord(displayPath(file))}`)
  } catch (error) {
    if (!(error instanceof WorkspaceProblem)) throw error
    return toned('warn', `${error.message}; ${error.next}. Nothing was saved.`)
  }
}
