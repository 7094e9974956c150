/** Keeps a copy of an exercise's task beside the learner's answer, so that both can be open in an editor. */

import { readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { lexBlocks } from '../../core/draw/markdown/lexer.ts'
import { applyEdits, type Edit, placeTokens, unlink } from '../../core/draw/markdown/placeTokens.ts'
import { exerciseTranslator } from '../../exercises/format/exerciseTranslator.ts'
import type { TaskReference } from '../../exercises/format/taskReference.ts'
import { exists } from '../../host/files/exists.ts'
import { writeAtomically } from '../../host/files/writeAtomically.ts'
import { shownImage } from '../../lessons/format/media/findImage.ts'

/** The last line of a copy. Its hash shows whether the learner has edited the text above it. */
function footerOf(task: string): string {
  // Loaded here, because an import would delay the first frame.
  const { createHash } = process.getBuiltinModule('node:crypto')
  const hash = createHash('sha256').update(task).digest('hex').slice(0, 8)
  return `\n<!-- A copy of the task (${hash}). It is kept up to date unless you edit it. -->\n`
}

/**
 * Creates or updates `task.md` in `folder`. A file that the learner has written or edited is left alone. `source` is
 * the exercise's folder, where the images stay.
 */
export function copyTask(task: string, folder: string, source?: string): void {
  const edits = placeTokens(task, lexBlocks(task, /\]\(/)).flatMap((placed): Edit[] => {
    const { token, from, to } = placed
    // A link to a lesson's file leads nowhere from the workspace.
    if (token.type === 'link') return /^(?:\.\.\/)+lessons\//.test(token['href']) ? unlink(task, placed) : []
    const image = token.type === 'image' && token.raw.endsWith(')') ? shownImage(token['href'], source) : null
    if (image === null) return []
    return [{ from: task.indexOf('](', from), to, text: `](<${relative(folder, image.file)}>)` }]
  })
  keepCopy(join(folder, 'task.md'), applyEdits(task, edits))
}

/** Like `copyTask`, for the reference that the copies link to. */
export function copyReference(workspace: string, { file, title, text }: TaskReference): void {
  keepCopy(join(workspace, file), `# ${title}\n\n${exerciseTranslator().reference(text)}`)
}

export function isUneditedCopy(text: string): boolean {
  const body = text.slice(0, -footerOf('').length)
  return text === body + footerOf(body)
}

function keepCopy(file: string, copy: string): void {
  const text = copy + footerOf(copy)
  try {
    if (exists(file)) {
      const before = readFileSync(file, 'utf8')
      if (before === text || !isUneditedCopy(before)) return
    }
    writeAtomically(file, text)
  } catch (error) {
    // The copy is a convenience, so an answer in a read-only or full folder can still be checked.
    if ((error as NodeJS.ErrnoException).code === undefined) throw error
  }
}
