/** Starts an exercise from the learner's answer to the exercise that it extends. */

import { readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { decodeLeniently } from '../../core/base/formats/decodeText.ts'
import { say, t } from '../../core/base/text/language.ts'
import { isStarter, startFiles } from '../../exercises/format/answerFiles.ts'
import type { Exercise } from '../../exercises/format/exercise.ts'
import { exerciseTranslator } from '../../exercises/format/exerciseTranslator.ts'
import { mergeStarter } from '../../exercises/format/mergeStarter.ts'
import { hasSolution, readSolution } from '../../exercises/format/solution.ts'
import { displayPath } from '../../host/files/displayPath.ts'
import { exists } from '../../host/files/exists.ts'
import { explainFileErrors, WorkspaceProblem } from '../../host/files/fileErrors.ts'
import { programName } from '../../host/files/programName.ts'
import { makeFolder, writeAtomically } from '../../host/files/writeAtomically.ts'
import { ModuleOutline } from '../../host/source/moduleOutline.ts'
import { answerFile, openAnswer, type Workspace } from './workspace.ts'

/**
 * Copies `sources`, the files of the answer to `earlier`, and adds what is new in the starter of `exercise`. The
 * starter itself is kept as `starter.ts`. Only unedited starter files are replaced: if any other file is in the way,
 * this function throws `WorkspaceProblem` before it copies anything.
 */
export function continueAnswer(
  workspace: Workspace,
  exercise: Exercise,
  earlier: Exercise,
  sources: readonly string[],
): void {
  const folder = dirname(openAnswer(workspace, exercise))
  const from = dirname(answerFile(workspace, earlier))
  explainFileErrors(folder, () => {
    const starters = startFiles(exercise)
    const own = new Map(sources.map((path) => [relative(from, path), read(path)]))
    // A given file that the learner never edited gives way to this exercise's version.
    for (const given of startFiles(earlier).slice(1))
      if (
        starters.some(({ name }) => name === given.name) &&
        isStarter(earlier, given, own.get(given.name) ?? '')
      )
        own.delete(given.name)
    const files = new Map([
      ...starters
        .filter(({ name }) => own.has(name))
        .map(
          ({ name, path }) =>
            [name === 'start.ts' ? 'starter.ts' : `starter.${name}`, translated(path)] as const,
        ),
      ...withStarter(own, exercise, earlier, from),
    ])
    for (const [name, text] of files) {
      const [file, starter] = [join(folder, name), starters.find((one) => one.name === name)]
      if (!exists(file) || read(file) === text || (starter && isStarter(exercise, starter, read(file))))
        continue
      throw new WorkspaceProblem(
        file,
        `nothing was copied, because that would overwrite ${displayPath(file)}`,
        'move or rename that file',
      )
    }
    // The entry file comes last, so that an interrupted copy can be repeated.
    for (const [name, text] of [...files].sort(
      ([a], [b]) => Number(a === 'start.ts') - Number(b === 'start.ts'),
    )) {
      makeFolder(dirname(join(folder, name)))
      writeAtomically(join(folder, name), text)
    }
  })
}

/** Merges the starter into the files that define its nodes, and puts instructions at the top of `start.ts`. */
function withStarter(
  own: ReadonlyMap<string, string>,
  exercise: Exercise,
  earlier: Exercise,
  from: string,
): ReadonlyMap<string, string> {
  const starter = new ModuleOutline(translated(startFiles(exercise)[0]!.path))
  const earlierCode = [
    read(startFiles(earlier)[0]!.path),
    ...(hasSolution(earlier) ? [readSolution(earlier)[0]!.text] : []),
  ]
  const earlierNames = new Set(
    earlierCode.flatMap((text) => new ModuleOutline(text).declarations.map(({ name }) => name)),
  )
  const files = new Map(own)
  let isMerged = false
  for (const [name, text] of own) {
    if (!name.endsWith('.ts')) continue
    const merged = mergeStarter(outlineOf(text, join(from, name), earlier), starter, earlierNames)
    if (merged !== null) files.set(name, merged)
    isMerged ||= merged !== null
  }
  const oldHeader = /^\/\*\*.*\btask\.md\b.*\*\/\r?\n/
  return files.set(
    'start.ts',
    header(exercise, earlier, isMerged) + files.get('start.ts')!.replace(oldHeader, ''),
  )
}

function header({ id, title, changes = [] }: Exercise, earlier: Exercise, isMerged: boolean): string {
  const steps = [
    ...(isMerged ? [] : [t('Copy the new message types, handlers and given code from starter.ts.')]),
    ...changes.map(say),
  ]
  const lines = [
    t('{title}: your answer. The task is in task.md; `splitbrain check {id}` runs the checks.', {
      title,
      id,
    }),
    '',
    t(
      'This file began as a copy of your answer to {id}. The usual starter code is in starter.ts, for reference.',
      { id: earlier.id },
    ),
    ...(steps.length === 0 ? [] : ['', t('To adapt your code:'), ...steps.map((step) => `- ${step}`)]),
  ]
  const wrapped = lines.flatMap((line) =>
    line
      .replace(/\s+/g, ' ')
      .replace(/(?=.{101})(.{1,100}) /gy, line.startsWith('- ') ? '$1\n  ' : '$1\n')
      .split('\n'),
  )
  return `${wrapped.map((line) => `// ${line}`.trimEnd()).join('\n')}\n\n`
}

function outlineOf(text: string, file: string, earlier: Exercise): ModuleOutline {
  try {
    return new ModuleOutline(text)
  } catch {
    throw new WorkspaceProblem(
      file,
      `nothing was copied, because ${displayPath(file)} has a syntax error`,
      `${programName()} check ${earlier.id} shows where`,
    )
  }
}

function translated(file: string): string {
  return exerciseTranslator().file(file, read(file))
}

function read(file: string): string {
  return decodeLeniently(readFileSync(file))
}
