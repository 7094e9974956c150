/** Writes the files of an imported archive into a workspace, without discarding any work. */
import { chmodSync, cpSync, readFileSync, realpathSync, rmSync, statSync } from 'node:fs'
import { basename, dirname, extname, join } from 'node:path'
import { decodeLeniently } from '../../../src/core/base/formats/decodeText.ts'
import { PROJECT } from '../../../src/exercises/format/exerciseFolders.ts'
import { storeEntry, TEMPLATES } from '../../../src/exercises/format/programStore.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { readIfExists } from '../../../src/host/files/exists.ts'
import { explainFileErrors } from '../../../src/host/files/fileErrors.ts'
import { backUp, datedName, makeFolder, writeAtomically } from '../../../src/host/files/writeAtomically.ts'
import type { WorkFiles } from '../../../src/learner/archive/workArchive.ts'
import { answerPath } from '../../../src/learner/archive/workPaths.ts'
import { updateFile } from '../../../src/learner/workspace/updateFile.ts'
import { openAnswer, openWorkspace, workspaceFolder } from '../../../src/learner/workspace/workspace.ts'
import { intactNotebook, keepsResults, mergeResults } from '../../../src/lessons/run/mergeResults.ts'
import { readResults, resultsText } from '../../../src/lessons/run/savedResults.ts'
import {
  namesProgram,
  SETTINGS_FILE,
  sourceFiles,
} from '../../../src/systems/runtime/standalone/lockstep/settings.ts'
import type { Io } from '../command.ts'
import { SuppliedFiles } from './suppliedFiles.ts'

/** Backs up each edited file that it replaces, and merges notebooks. Throws `WorkspaceProblem` on failure. */
export function writeOwnFiles(io: Io, files: WorkFiles): void {
  if (files.size === 0) return
  const { folder } = openWorkspace(workspaceFolder(io.workspace))
  explainFileErrors(folder, () => new Import(io, folder, files).run())
}

class Import {
  private readonly supplied: SuppliedFiles
  private readonly now = new Date()
  private hasProjectBackup = false

  constructor(
    private readonly io: Io,
    private readonly folder: string,
    private readonly files: WorkFiles,
  ) {
    this.supplied = new SuppliedFiles(folder)
  }

  run(): void {
    const { folder, files, supplied } = this
    const entry = importedEntry(files)
    const project = entry === null ? PROJECT : this.makeRoomForStore(entry)
    const isProgram = entry !== null && entry !== 'start.ts'
    for (const name of new Set([...files.keys()].flatMap((path) => answerPath(path)?.folder ?? []))) {
      const exercise = supplied.exercises.get(name)
      const isTypeScript = name !== PROJECT || (project === PROJECT && !isProgram)
      if (exercise === undefined) this.io.err(`This course has no exercise for the imported ${name}.\n`)
      else if (isTypeScript && files.has(`${name}/start.ts`)) openAnswer({ folder }, exercise)
    }
    // In this order, an imported backup takes its name before a new one can.
    for (const path of [...files.keys()].sort()) {
      const isStore = answerPath(path)?.folder === PROJECT
      const to = isStore ? project + path.slice(PROJECT.length) : path
      if (!this.mergeNotebook(path)) this.write(to, files.get(path)!, isStore && isProgram)
    }
    if (isProgram)
      this.io.err(`The imported store runs the commands in its ${SETTINGS_FILE} outside the sandbox.\n`)
  }

  /** Returns the folder that receives the imported store, whose entry file is `entry`. */
  private makeRoomForStore(entry: string): string {
    const project = join(this.folder, PROJECT)
    const local = sourceFiles(project)
    const localEntry = basename(storeEntry(project))
    if (localEntry === entry || !local.includes(localEntry)) return PROJECT
    const isSupplied = (name: string): boolean =>
      this.supplied.has(`${PROJECT}/${name}`, readFileSync(join(project, name)))
    const isOwn = (name: string): boolean => !/\.(?:md|txt|scenario)$/.test(name) && !isSupplied(name)
    if (local.some(isOwn)) {
      const aside = datedName(project, this.now)
      this.io.err(
        `Your store here is in another language, so the imported one is in ${displayPath(aside)}.\n`,
      )
      return basename(aside)
    }
    for (const name of local.filter(isSupplied)) rmSync(join(project, name))
    return PROJECT
  }

  /** Returns false unless the file is an intact notebook, and the workspace has an intact one for the same lesson. */
  private mergeNotebook(path: string): boolean {
    const imported =
      /^notebooks\/[^/.]+\.json$/.test(path) && intactNotebook(decodeLeniently(this.files.get(path)!))
    if (!imported) return false
    let isMerged = false
    const merge = (text: string | null): string | null => {
      const own = intactNotebook(text ?? '')
      isMerged = own !== null
      return own && resultsText(mergeResults(own, imported))
    }
    const isKept = (before: string, after: string): boolean =>
      keepsResults(readResults(before)!, readResults(after)!)
    const backup = updateFile({ folder: this.folder }, path, merge, this.now, isKept)
    if (backup !== null) this.reportBackup(path, backup)
    return isMerged
  }

  private write(path: string, bytes: Uint8Array, isInProgram: boolean): void {
    const file = join(this.folder, path)
    const own = readIfExists(file)
    if (own?.equals(bytes)) return
    if (own !== null && !this.supplied.has(path, own)) {
      if (isInProgram) this.backUpProject()
      else this.reportBackup(path, backUp(file, this.now))
    }
    makeFolder(dirname(file))
    writeAtomically(file, bytes)
    // Not every archiver keeps the permission to execute a script.
    if (isInProgram && Buffer.from(bytes.subarray(0, 2)).toString() === '#!')
      chmodSync(file, statSync(file).mode | 0o100)
  }

  /** The whole folder is backed up, because a build would also compile a backup inside it. */
  private backUpProject(): void {
    if (this.hasProjectBackup) return
    const project = join(this.folder, PROJECT)
    const backup = datedName(project, this.now)
    cpSync(realpathSync(project), backup, { recursive: true })
    this.hasProjectBackup = true
    this.reportBackup(PROJECT, backup)
  }

  private reportBackup(path: string, backup: string): void {
    this.io.err(`Your earlier ${path} is now ${displayPath(backup)}.\n`)
  }
}

/** Returns the name of the file that stands for the archive's store, as `storeEntry` would, or null if it has none. */
function importedEntry(files: WorkFiles): string | null {
  const has = (name: string): boolean => files.has(`${PROJECT}/${name}`)
  const settings = files.get(`${PROJECT}/${SETTINGS_FILE}`)
  if (settings === undefined || !namesProgram(decodeLeniently(settings)))
    return has('start.ts') ? 'start.ts' : null
  const entries = Object.values(TEMPLATES).map(({ entry }) => entry)
  return entries.find((entry) => has(entry) && has(`lockstep${extname(entry)}`)) ?? SETTINGS_FILE
}
