/** Keeps a copy of the text in a notebook's editor, so that it outlasts a killed process or a refused save. */
import { rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import * as v from 'valibot'
import { attempt } from '../../../core/base/errors.ts'
import { tryReadFolder, tryReadText } from '../../../host/files/tryRead.ts'
import { hasExited } from '../../../host/files/withLock.ts'
import { makeFolder, writeAtomically } from '../../../host/files/writeAtomically.ts'
import { hashOf } from './outputCache.ts'

const DRAFT = v.object({
  /** The id of the piece that is being edited, or of the one above a new cell. */
  piece: v.string(),
  kind: v.picklist(['title', 'text', 'scenario', 'ts', 'protocol']),
  /** The text that the editor opened with, or null for a new cell. */
  original: v.nullable(v.string()),
  text: v.string(),
})

export type Draft = v.InferOutput<typeof DRAFT>

interface StoredDraft {
  readonly name: string
  readonly draft: Draft
  readonly changedMs: number
}

/** Each process has a file of its own. Failing to write one loses nothing yet, so that isn't reported. */
export class Drafts {
  readonly #folder: string
  readonly #prefix: string

  constructor(workspace: string, notebook: string) {
    this.#folder = join(workspace, 'notebooks', '.drafts')
    this.#prefix = `${hashOf(notebook)}-`
  }

  /** Returns whether the draft is stored. Null removes it. */
  store(draft: Draft | null): boolean {
    const file = join(this.#folder, this.#ownName)
    return attempt(() => {
      if (draft === null) rmSync(file, { force: true })
      else {
        makeFolder(this.#folder)
        writeAtomically(file, JSON.stringify(draft))
      }
      return true
    }, false)
  }

  /** Takes over the latest draft that no running editor has, if there is one. */
  recover(): Draft | null {
    const [latest] = this.#listAbandoned()
    return latest === undefined ? null : this.#takeOver([latest])[0]!
  }

  /** Takes over all such drafts, and returns them with the latest first. Only that one stays stored. */
  recoverAll(): Draft[] {
    return this.#takeOver(this.#listAbandoned())
  }

  #takeOver(found: readonly StoredDraft[]): Draft[] {
    if (found[0] !== undefined && this.store(found[0].draft))
      for (const { name } of found)
        if (name !== this.#ownName) attempt(() => rmSync(join(this.#folder, name)), null)
    return found.map(({ draft }) => draft)
  }

  #listAbandoned(): StoredDraft[] {
    const isAbandoned = (name: string): boolean =>
      name === this.#ownName || hasExited(Number.parseInt(name.slice(this.#prefix.length), 10))
    const read = (name: string): StoredDraft => {
      const file = join(this.#folder, name)
      return {
        name,
        draft: v.parse(DRAFT, JSON.parse(tryReadText(file) ?? '')),
        changedMs: statSync(file).mtimeMs,
      }
    }
    return tryReadFolder(this.#folder)
      .filter((name) => name.startsWith(this.#prefix) && isAbandoned(name))
      .flatMap((name) => attempt(() => [read(name)], []))
      .sort((a, b) => b.changedMs - a.changedMs)
  }

  get #ownName(): string {
    return `${this.#prefix}${process.pid}.json`
  }
}
