/** Stores the learner's copy of a reference protocol in the workspace, under `protocols/NAME/`. */

import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import { attempt } from '../../core/base/errors.ts'
import { decodeLeniently } from '../../core/base/formats/decodeText.ts'
import { strictCompilerOptions } from '../../exercises/format/answerTypes.ts'
import { exists, readIfExists } from '../../host/files/exists.ts'
import { explainFileErrors } from '../../host/files/fileErrors.ts'
import { packageRoot } from '../../host/files/packageRoot.ts'
import { datedName, makeFolder, writeAtomically } from '../../host/files/writeAtomically.ts'
import type { Sources } from '../../host/protocolLoader/compiledModule.ts'

/** Records a hash of each file as it was copied, which tells an edited file from an outdated one. */
const MANIFEST = '.copied.json'

/** Every method throws `WorkspaceProblem` if the folder can't be read or written. */
export class ProtocolCopy {
  readonly folder: string

  constructor(
    workspace: string,
    name: string,
    private readonly originals: Sources,
  ) {
    this.folder = join(workspace, 'protocols', name)
  }

  /**
   * Brings the copy up to date, unless the learner has edited any of it: the files of one release belong together,
   * so it then only restores those that have gone missing. Returns true if there was no copy before.
   */
  open(): boolean {
    return explainFileErrors(this.folder, () => {
      const isNew = !exists(this.folder)
      const isEdited = this.editedFiles().length > 0
      const copied = isEdited ? this.manifest() : {}
      // Imported work has only the edited files, and no manifest.
      const isComplete = Object.keys(copied).length > 0
      if (!isEdited)
        for (const file of Object.keys(this.differences()))
          if (!Object.hasOwn(this.originals, file)) rmSync(join(this.folder, file))
      for (const [file, text] of Object.entries(this.originals)) {
        const path = join(this.folder, file)
        if (isEdited && (exists(path) || (isComplete && !Object.hasOwn(copied, file)))) continue
        makeFolder(dirname(path))
        if (!exists(path) || textOf(path) !== text) writeAtomically(path, text)
        copied[file] = hashOf(text)
      }
      writeAtomically(join(this.folder, MANIFEST), `${JSON.stringify(copied, null, 2)}\n`)
      writeAtomically(join(this.folder, 'tsconfig.json'), tsconfigText())
      return isNew
    })
  }

  /** Returns the paths of all source files in the copy. */
  files(): string[] {
    if (!explainFileErrors(this.folder, () => exists(this.folder))) return []
    return readdirSync(this.folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts') && !file.split(sep).some((part) => part.startsWith('.')))
      .map((file) => join(this.folder, file))
      .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile())
      .sort()
  }

  /** Returns the files that the learner has changed or added. */
  editedFiles(): string[] {
    const copied = explainFileErrors(this.folder, () => this.manifest())
    return Object.entries(this.differences()).flatMap(([file, text]) =>
      hashOf(text) === copied[file] ? [] : file,
    )
  }

  /** Returns the files to load in place of the originals, which are none until the learner has edited one. */
  edits(): Sources {
    return this.editedFiles().length === 0 ? {} : this.differences()
  }

  /** Returns the files that weren't copied from this release's originals. */
  outdatedFiles(): string[] {
    const copied = explainFileErrors(this.folder, () => this.manifest())
    return Object.keys(this.differences()).filter(
      (file) => copied[file] !== hashOf(this.originals[file] ?? ''),
    )
  }

  /** Moves an edited copy to a dated folder and makes a fresh one. Returns that folder, or null if unedited. */
  reset(now: Date): string | null {
    const isEdited = this.editedFiles().length > 0
    const backup = isEdited ? explainFileErrors(this.folder, () => datedName(this.folder, now)) : null
    if (backup !== null) explainFileErrors(this.folder, () => renameSync(this.folder, backup))
    this.open()
    return backup
  }

  /** Returns whether a file of the copy is still as some release wrote it. */
  isUnedited(file: string): boolean {
    return hashOf(textOf(join(this.folder, file))) === this.manifest()[file]
  }

  private differences(): Sources {
    return explainFileErrors(this.folder, () =>
      Object.fromEntries(
        this.files()
          .map((path) => [relative(this.folder, path).replaceAll(sep, '/'), textOf(path)] as const)
          .filter(([file, text]) => text !== this.originals[file]),
      ),
    )
  }

  private manifest(): Record<string, unknown> {
    const bytes = readIfExists(join(this.folder, MANIFEST))
    // Without it, every existing file counts as edited and is left alone.
    return attempt(() => ({ ...JSON.parse(bytes === null ? '{}' : decodeLeniently(bytes)) }), {})
  }
}

function textOf(path: string): string {
  return decodeLeniently(readFileSync(path)).replaceAll('\r\n', '\n')
}

function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 16)
}

/** `rootDirs` resolves the copy's imports to the type declarations that ship with the program. */
function tsconfigText(): string {
  const types = join(packageRoot(), '.build', 'core')
  const compilerOptions = {
    ...strictCompilerOptions(),
    lib: ['es2024'],
    rootDirs: ['.', '..', join(types, 'protocols'), types],
  }
  return `${JSON.stringify({ compilerOptions }, null, 2)}\n`
}
