/** Stores a lesson's results in the workspace, where several processes may access them concurrently. */
import { basename, join } from 'node:path'
import { displayPath } from '../../host/files/displayPath.ts'
import { newerFile, trySave } from '../../host/files/fileErrors.ts'
import {
  type ChangedCell,
  NO_RESULTS,
  readStoredResults,
  resultsText,
  type SavedResults,
  type ScratchCell,
} from '../../lessons/run/savedResults.ts'
import { readWorkspaceFile, updateFile } from './updateFile.ts'
import { workspaceFolder } from './workspace.ts'

/** Storage for the results of one lesson or notebook. */
export interface ResultStore {
  /**
   * A warning that the results are unsaved or that their file was corrupt, or null if all is well. Updated by
   * `read` and `change`.
   */
  readonly problem: string | null
  read(): SavedResults
  /** Applies a change to the latest version, whichever process wrote it, and returns the result. */
  change(by: (notebook: SavedResults) => SavedResults): SavedResults
}

type Change = (notebook: SavedResults) => SavedResults

/**
 * Results in a file. If the file is unusable, `problem` is set and changes are held in memory until a
 * later save succeeds.
 */
export class ResultsFile implements ResultStore {
  #notebook: SavedResults = NO_RESULTS
  /** Changes that haven't been written to the file yet. */
  #unsaved: readonly Change[] = []
  #notSaved: string | null = null
  #damage: string | null = null
  readonly #folder: string
  readonly #name: string

  constructor(
    folder: string | undefined,
    readonly lesson: string,
  ) {
    this.#folder = workspaceFolder(folder)
    this.#name = `notebooks/${lesson}.json`
  }

  get problem(): string | null {
    return this.#notSaved ?? this.#damage
  }

  read(): SavedResults {
    this.#notSaved = trySave('notebook', () => {
      const text = readWorkspaceFile({ folder: this.#folder }, this.#name)
      this.#notebook = this.#applyChanges(text)
      if (text !== null && readStoredResults(text).state === 'damaged') this.#save()
    })
    return this.#notebook
  }

  change(by: Change): SavedResults {
    const changed = by(this.#notebook)
    const before = this.#notebook
    this.#unsaved = [...this.#unsaved, by]
    this.#notSaved = trySave('notebook', () => this.#save())
    if (this.#notebook === before) this.#notebook = changed
    return this.#notebook
  }

  /** The learner's edited and scratch cells, if any changes are still unsaved. */
  get unsavedTexts(): readonly (ChangedCell | ScratchCell)[] {
    if (this.#unsaved.length === 0) return []
    const { changed, scratch } = this.#notebook
    return [...changed, ...scratch].filter(({ text }) => text !== '')
  }

  #save(): void {
    const write = (text: string | null): string => {
      this.#notebook = this.#applyChanges(text)
      return resultsText(this.#notebook)
    }
    const isIntact = (text: string): boolean => readStoredResults(text).state === 'whole'
    const backup = updateFile({ folder: this.#folder }, this.#name, write, new Date(), isIntact)
    this.#unsaved = []
    if (backup !== null)
      this.#damage = `Your notebook ${displayPath(this.#path)} was damaged. The old file is now ${basename(backup)}.`
  }

  /** Parses the file's text and applies the unsaved changes to it. */
  #applyChanges(text: string | null): SavedResults {
    const stored = text === null ? null : readStoredResults(text)
    if (stored?.state === 'newer') throw newerFile(this.#path)
    return this.#unsaved.reduce((notebook, by) => by(notebook), stored?.notebook ?? NO_RESULTS)
  }

  get #path(): string {
    return join(this.#folder, this.#name)
  }
}
