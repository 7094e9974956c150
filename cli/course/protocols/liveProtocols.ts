/** Gives a kernel the protocols as they are on disk: the course's, and those of one notebook or TypeScript file. */

import { basename, dirname } from 'node:path'
import { ignoreError } from '../../../src/core/base/errors.ts'
import { tryReadText } from '../../../src/host/files/tryRead.ts'
import type { OwnFile } from '../../../src/host/protocolLoader/compileOwnFile.ts'
import type { LoadProblem } from '../../../src/host/protocolLoader/loadedProtocols.ts'
import { NotebookProblem, readDocument } from '../../../src/learner/workspace/notebooks/markdownFile.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import type { LiveCode } from '../../../src/lessons/run/kernel/kernel.ts'
import { importedFiles } from '../exercises/importedFiles.ts'
import { fingerprint, type SaveWatcher, watchFiles } from '../watchSaves.ts'
import { codeVersion, courseCodeFiles, protocolsFolder } from './codeVersion.ts'
import { buildProtocols, courseBuild, install, problemText } from './protocolBuilds.ts'

export class LiveProtocols implements LiveCode {
  #build = courseBuild()
  #loaded = this.#build
  #own: OwnFile | null = null
  #stats = ''

  constructor(private readonly path: string | null) {}

  /** Why the code didn't load, unless it has been saved since. */
  get problem(): LoadProblem | null {
    const { problem, version } = this.#loaded
    return problem !== null && version.exact === codeVersion(this.#read()).exact ? problem : null
  }

  get name(): string {
    return this.#own === null ? 'protocols/' : basename(this.#own.path)
  }

  isStale(countsMovedLines: boolean): boolean {
    const field = countsMovedLines ? 'exact' : 'hash'
    return codeVersion(this.#read())[field] !== this.#build.version[field]
  }

  /** Calls `changed` after each save that leaves other code on disk than the kernel has. */
  watch(changed: () => void): SaveWatcher {
    const { path } = this
    const files = (): string[] => [...(path === null ? [] : filesOf(path)), ...courseCodeFiles()]
    const folder = path === null ? protocolsFolder() : dirname(path)
    if (folder === null) return { seen() {}, stop() {} }
    return watchFiles(folder, files, () => this.isStale(false) && changed())
  }

  async load(): Promise<string | null> {
    this.#loaded = await buildProtocols(this.#read())
    const { problem } = this.#loaded
    return problem && problemText(problem)
  }

  adopt(): void {
    this.#build = this.#loaded
    this.install()
  }

  install(): void {
    install(this.#build)
  }

  /** A file that has disappeared keeps its last code, because some editors remove a file just before they write it. */
  #read(): OwnFile | null {
    const { path } = this
    const stats = path === null ? '' : fingerprint([path])
    if (path === null || stats === '' || stats === this.#stats) return this.#own
    this.#stats = stats
    this.#own = ownFileAt(path)
    return this.#own
  }
}

function filesOf(path: string): readonly string[] {
  return path.endsWith('.ts') ? importedFiles(path) : [path]
}

/** Returns null if the file is unreadable, or if it is a notebook without a protocol. */
export function ownFileAt(path: string): OwnFile | null {
  if (!path.endsWith('.ts')) return ownFileOf(ignoreError(NotebookProblem, () => readDocument(path)))
  const text = tryReadText(path)
  return text === null ? null : { path, text }
}

export function ownFileOf(lesson: Lesson | null): OwnFile | null {
  const { path, protocol = null } = lesson?.notebook ?? {}
  return path === undefined || protocol === null ? null : { path, text: protocol }
}
