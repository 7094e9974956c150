/** Lists the example notebooks that come with the program, and copies one to a workspace. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { currentLanguage } from '../../../core/base/text/language.ts'
import { packageRoot } from '../../../host/files/packageRoot.ts'
import { tryReadText } from '../../../host/files/tryRead.ts'
import { createFile } from './markdownFile.ts'
import { shelfOf } from './shelf.ts'

export interface Example {
  readonly name: string
  readonly title: string
  readonly text: string
}

const NAMES = ['example-tour', 'example-experiment', 'example-design', 'example-app']

/** Returns those that the workspace has no copy of, in the current language if they have been translated. */
export function listExamples(workspace: string): Example[] {
  const folder = join(packageRoot(), 'lessons', 'notebooks')
  return NAMES.filter((name) => !existsSync(copyOf(workspace, name))).flatMap((name) => {
    const file = `${name}.md`
    const text = tryReadText(join(folder, currentLanguage(), file)) ?? tryReadText(join(folder, file))
    return text === null ? [] : { name, title: /^# (.*)/.exec(text)?.[1] ?? name, text }
  })
}

/** Returns the path of the copy, and never replaces one. Throws `NotebookProblem`. */
export function copyExample(workspace: string, { name, text }: Example): string {
  const path = copyOf(workspace, name)
  createFile(path, text)
  return path
}

function copyOf(workspace: string, name: string): string {
  return join(shelfOf(workspace), `${name}.md`)
}
