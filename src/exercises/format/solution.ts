/** Reads an exercise's reference solution and makes modified copies of it. */
import { cpSync, existsSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { readCourseFile, readCourseText } from '../../host/files/courseFiles.ts'
import { makeWritable } from '../../host/files/makeWritable.ts'
import { type AnswerFile, answerFiles, entryFirst, startFiles } from './answerFiles.ts'
import type { Exercise } from './exercise.ts'
import { stageOf, storeFiles } from './project.ts'

export interface SourceFile {
  /** `solution.ts` for a single-file solution, or a name such as `start.ts` if the solution is a folder. */
  readonly name: string
  readonly text: string
}

/** Lists the solution's files, including those inherited from the starter, with the entry file first. */
export function solutionFiles({ folder }: Pick<Exercise, 'folder'>): readonly AnswerFile[] {
  if (stageOf({ folder }) !== null)
    return entryFirst(
      [...storeFiles('raft', dirname(folder))].flatMap(([name, path]) =>
        name.endsWith('.ts') ? { name, path } : [],
      ),
    )
  return entryFirst([...answerFiles(join(folder, 'hidden'), 'solution'), ...inheritedFiles({ folder })])
}

/**
 * Lists the source files that are in `start/` but not in `hidden/solution/`. The list is empty unless both
 * the starter and the solution are folders.
 */
export function inheritedFiles({ folder }: Pick<Exercise, 'folder'>): readonly AnswerFile[] {
  const solution = join(folder, 'hidden', 'solution')
  if (!existsSync(solution) || !existsSync(join(folder, 'start'))) return []
  return startFiles({ folder }).filter(
    ({ name }) => /\.[cm]?[jt]s$/.test(name) && !existsSync(join(solution, name)),
  )
}

/** Returns false for an exercise in a handout, which omits the solution. */
export function hasSolution(exercise: Pick<Exercise, 'folder'>): boolean {
  return solutionFiles(exercise).some(({ path }) => existsSync(path))
}

export function readSolution(exercise: Pick<Exercise, 'folder'>): readonly SourceFile[] {
  return solutionFiles(exercise).map(({ name, path }) => ({ name, text: readCourseText(path) }))
}

/** Returns the solution's source. If there are several files, each is preceded by a comment that names it. */
export function solutionText(exercise: Exercise): string {
  const files = readSolution(exercise)
  if (files.length === 1) return files[0]!.text
  return files.map(({ name, text }) => `// ${name}\n${text}`).join('\n')
}

/**
 * Copies the solution, its inherited files and the other code in `hidden/` to the folder `copy`, then
 * overwrites the given `files`. Returns the path of the copy's entry file.
 */
export function copySolution(
  { folder }: Pick<Exercise, 'folder'>,
  files: readonly SourceFile[],
  copy: string,
): string {
  const hidden = join(folder, 'hidden')
  const isOther = (path: string): boolean =>
    path.endsWith('.md') || ['wrong', 'right'].some((name) => path === join(hidden, name))
  cpSync(hidden, join(copy, 'hidden'), { recursive: true, filter: (path) => !isOther(path) })
  makeWritable(join(copy, 'hidden'))
  for (const { name, path } of inheritedFiles({ folder }))
    writeFileSync(join(copy, 'hidden', 'solution', name), readCourseFile(path))
  const copied = solutionFiles({ folder: copy })
  for (const { name, text } of files) writeFileSync(copied.find((file) => file.name === name)!.path, text)
  return copied[0]!.path
}
