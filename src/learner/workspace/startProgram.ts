/** Creates the learner's store in another language, without ever replacing work of theirs. */

import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { PROTOCOL_FILE, TEMPLATES, type Template } from '../../exercises/format/programStore.ts'
import { PROJECT_FOLDER, storeFiles } from '../../exercises/format/project.ts'
import { givenText, isTranslatedCopy } from '../../exercises/format/translatedCopy.ts'
import { displayPath } from '../../host/files/displayPath.ts'
import { exists } from '../../host/files/exists.ts'
import { explainFileErrors, WorkspaceProblem } from '../../host/files/fileErrors.ts'
import { makeFolder, writeAtomically } from '../../host/files/writeAtomically.ts'
import { isReleasedStoreFile, isReleasedStoreStarter } from '../../migrations/starters/releasedStores.ts'
import { SETTINGS_FILE, sourceFiles } from '../../systems/runtime/standalone/lockstep/settings.ts'
import { projectFolder, type Workspace } from './workspace.ts'

export type ProgramChoice =
  | { readonly template: Template; readonly code: 'start' | 'raft' }
  | { readonly program: string; readonly build?: string }

type Texts = ReadonlyMap<string, string>

/**
 * Returns false if the store was there already. Unedited starter code of any language is replaced. Throws
 * `WorkspaceProblem` if anything else is in the way.
 */
export function startProgram(workspace: Workspace, choice: ProgramChoice): boolean {
  const folder = projectFolder(workspace)
  return explainFileErrors(folder, () => {
    const own = textsOf(sourceFiles(folder).map((name) => [name, join(folder, name)]))
    const wanted = filesOf(choice, givenText)
    const template = 'template' in choice ? choice.template : null
    const isBegun = template !== null && own.has(TEMPLATES[template].entry) && own.has(SETTINGS_FILE)
    if (isBegun && 'code' in choice && choice.code === 'start') {
      for (const [name, text] of wanted)
        if (!exists(join(folder, name))) writeAtomically(join(folder, name), text)
      return false
    }

    const starters = storeStarters()
    const isGiven = (name: string): boolean =>
      [wanted, ...starters].some((texts) => texts.get(name) === own.get(name)) ||
      isStoreStarter(own.get(name)!) ||
      (template !== null && isReleasedStoreFile(template, own.get(name)!))
    // New commands for the learner's own program only change its settings.
    const isKept = template === null && own.has(SETTINGS_FILE) && !own.has('start.ts')
    const replaced = [
      'start.ts',
      ...(isKept ? [] : wanted.keys()),
      ...LANGUAGES.map((one) => TEMPLATES[one].entry),
    ]
    const work = replaced.find(
      (name) => own.has(name) && !isGiven(name) && (template !== null || !name.startsWith('store.')),
    )
    if (work !== undefined)
      throw inTheWay(folder, join(folder, work), 'has work of yours, which the new store would replace')

    makeFolder(folder)
    const changed = [...wanted].filter(
      ([name, text]) => own.get(name) !== text && !(isKept && name === PROTOCOL_FILE && own.has(name)),
    )
    for (const [name, text] of changed) writeAtomically(join(folder, name), text)
    // A program of the learner's own may build on a template's files.
    const obsolete = (template === null ? starters.slice(0, 1) : starters).flatMap((texts) =>
      [...texts].filter(
        ([name, text]) =>
          !wanted.has(name) && (own.get(name) === text || isStoreStarter(own.get(name) ?? '')),
      ),
    )
    for (const [name] of obsolete) rmSync(join(folder, name), { force: true })
    return changed.length > 0
  })
}

/** Builds the error for a `path` in the project's `folder` that a new store must not replace. */
export function inTheWay(folder: string, path: string, why: string): WorkspaceProblem {
  const move = `move ${displayPath(folder)} somewhere else`
  const next = `${move}, or choose another workspace with --workspace FOLDER`
  return new WorkspaceProblem(path, `${displayPath(path)} ${why}`, next)
}

/** Recognizes an unedited file that differs from today's original in its release or its language. */
export function isStoreStarter(text: string): boolean {
  return isReleasedStoreStarter(text) || isTranslatedCopy(text)
}

const LANGUAGES = Object.keys(TEMPLATES) as Template[]

/** Returns the files of a new store in each language, TypeScript first. */
export function storeStarters(): readonly Texts[] {
  return [textsOf(storeFiles('start')), ...LANGUAGES.map((one) => filesOf({ template: one, code: 'start' }))]
}

/** The settings come last, because the store counts as created once they exist. */
function filesOf(choice: ProgramChoice, read = readText): Texts {
  const json = (settings: object): string => `${JSON.stringify(settings, null, 2)}\n`
  if (!('template' in choice))
    return new Map([
      ...textsOf([[PROTOCOL_FILE, join(PROJECT_FOLDER, PROTOCOL_FILE)]], read),
      [SETTINGS_FILE, json(choice)],
    ])
  const { program, build } = TEMPLATES[choice.template]
  const settings = { program, build, ...(choice.code === 'raft' && { reference: true }) }
  const code = textsOf(storeFiles(choice.code, join(PROJECT_FOLDER, choice.template)), read)
  return new Map([...code, [SETTINGS_FILE, json(settings)]])
}

function textsOf(paths: Iterable<readonly [name: string, path: string]>, read = readText): Texts {
  return new Map([...paths].map(([name, path]) => [name, read(path)]))
}

function readText(path: string): string {
  return readFileSync(path, 'utf8')
}
