/** Gives any screen the place of the learner's notebooks, and collects what to say about them on exit. */
import { stripControls } from '../../src/core/draw/controlCharacters.ts'
import { workspaceFolder } from '../../src/learner/workspace/workspace.ts'

export class NotebookStorage {
  /** The sentences that say where the work is. */
  readonly saved = new Set<string>()
  /** The texts that couldn't be written, each after the reason. */
  readonly unsaved: string[] = []

  constructor(private readonly setting: { readonly workspace: string | undefined }) {}

  /** Throws `WorkspaceProblem` if the workspace no longer exists. */
  get workspace(): string {
    return workspaceFolder(this.setting.workspace)
  }

  get partingText(): string {
    return [...this.saved, ...this.unsaved].map((text) => `${stripControls(text)}\n`).join('')
  }
}
