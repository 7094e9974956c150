/** NotebookFile: the notebook of a lesson in the workspace, which several processes may use at the same time. */
import { basename, join } from 'node:path'
import {
  type ChangedCell,
  EMPTY_NOTEBOOK,
  notebookText,
  readStoredNotebook,
  type SavedNotebook,
  type ScratchCell,
} from '../notebook/savedNotebook.ts'
import { displayPath } from './displayPath.ts'
import { newerFile, notSaved, WorkspaceProblem } from './fileErrors.ts'
import { readWorkspaceFile, updateFile } from './updateFile.ts'
import { workspaceFolder } from './workspace.ts'

/** Stores one notebook. */
export interface NotebookStore {
  /** Why the notebook is not saved, or what was wrong with its file; null if all is well. It can change with each call below. */
  readonly problem: string | null
  read(): SavedNotebook
  /** Changes the latest version, whichever process wrote it, and returns the result. */
  change(by: (notebook: SavedNotebook) => SavedNotebook): SavedNotebook
}

type Change = (notebook: SavedNotebook) => SavedNotebook

/** While the file cannot be used, `problem` says so, and the notebook lives in memory. The next change tries again. */
export class NotebookFile implements NotebookStore {
  #notebook: SavedNotebook = EMPTY_NOTEBOOK
  /** Changes that are not in the file yet. */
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

  read(): SavedNotebook {
    this.#useFile(() => {
      const text = readWorkspaceFile({ folder: this.#folder }, this.#name)
      this.#notebook = this.#changed(text)
      if (text !== null && readStoredNotebook(text).state === 'damaged') this.#save()
    })
    return this.#notebook
  }

  change(by: Change): SavedNotebook {
    const changed = by(this.#notebook)
    const before = this.#notebook
    this.#unsaved = [...this.#unsaved, by]
    this.#useFile(() => this.#save())
    if (this.#notebook === before) this.#notebook = changed
    return this.#notebook
  }

  /** The texts of the learner that are not in the file. */
  get unsavedTexts(): readonly (ChangedCell | ScratchCell)[] {
    if (this.#unsaved.length === 0) return []
    const { changed, scratch } = this.#notebook
    return [...changed, ...scratch].filter(({ text }) => text !== '')
  }

  #save(): void {
    const write = (text: string | null): string => {
      this.#notebook = this.#changed(text)
      return notebookText(this.#notebook)
    }
    const isWhole = (text: string): boolean => readStoredNotebook(text).state === 'whole'
    const backup = updateFile({ folder: this.#folder }, this.#name, write, new Date(), isWhole)
    this.#unsaved = []
    if (backup !== null)
      this.#damage = `Your notebook ${displayPath(this.#path)} was damaged. The old file is now ${basename(backup)}.`
  }

  /** What the text of the file says, with the changes that are not in it yet. */
  #changed(text: string | null): SavedNotebook {
    const stored = text === null ? null : readStoredNotebook(text)
    if (stored?.state === 'newer') throw newerFile(this.#path)
    return this.#unsaved.reduce((notebook, by) => by(notebook), stored?.notebook ?? EMPTY_NOTEBOOK)
  }

  get #path(): string {
    return join(this.#folder, this.#name)
  }

  #useFile(work: () => void): void {
    try {
      work()
      this.#notSaved = null
    } catch (error) {
      if (!(error instanceof WorkspaceProblem)) throw error
      this.#notSaved = notSaved('notebook', error)
    }
  }
}
