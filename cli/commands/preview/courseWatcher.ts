/** Watches the files from which the website is built, and numbers their versions. */

import { createHash } from 'node:crypto'
import { EventEmitter } from 'node:events'
import { statSync } from 'node:fs'
import { join, relative } from 'node:path'
import { attempt } from '../../../src/core/base/errors.ts'
import { tryReadFolder } from '../../../src/host/files/tryRead.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { fingerprint, watchFiles } from '../../course/watchSaves.ts'
import type { Versions } from './builderMessages.ts'

/** Hidden files, dependencies, and the temporary files and backups of editors. */
const IGNORED = /^[.#]|^node_modules$|(?:~|\.(?:sw.|tmp|bak))$/
/** Outside the course's usual folders, only its settings and the files that a page can show count. */
const SOURCES =
  /^(?:lessons|exercises|protocols|pages|src)\/|^course\.yaml$|\.(?:svg|png|jpe?g|gif|webp|avif|pdf)$/i
/** Bounds the search, in case symbolic links form a cycle. */
const MAX_DEPTH = 6

/** Emits `change` after `versions` has changed. */
export class CourseWatcher extends EventEmitter<{ change: [] }> {
  versions: Versions = readVersions()
  private readonly saves = watchFiles(currentCourse().folder, sourceFiles, () => this.refresh())

  refresh(): void {
    const now = readVersions()
    if (now.course === this.versions.course) return
    this.versions = now
    this.emit('change')
  }

  stop(): void {
    this.saves.stop()
  }
}

function readVersions(): Versions {
  const { folder } = currentCourse()
  const files = sourceFiles().map((file) => ({ name: relative(folder, file), print: fingerprint([file]) }))
  const versionOf = (pattern: RegExp): string => {
    const prints = files.filter(({ name }) => pattern.test(name)).map(({ print }) => print)
    return createHash('sha256').update(prints.join('\n')).digest('hex').slice(0, 16)
  }
  return {
    course: versionOf(/./),
    exercises: versionOf(/^exercises\/|\.po$/),
    setup: versionOf(/^protocols\/|^src\/.*\.ts$|\.yaml$/),
  }
}

function sourceFiles(): string[] {
  const { id, folder } = currentCourse()
  const roots = id === null ? ['lessons', 'exercises', 'src/core/protocols'] : ['.']
  return roots
    .flatMap((root) => filesUnder(join(folder, root), MAX_DEPTH))
    .filter((file) => SOURCES.test(relative(folder, file)))
}

function filesUnder(folder: string, depth: number): string[] {
  const names = tryReadFolder(folder).filter((name) => !IGNORED.test(name))
  const isExportedSite = names.includes('search-index.js')
  if (depth === 0 || isExportedSite) return []
  return names.sort().flatMap((name) => {
    const path = join(folder, name)
    if (attempt(() => statSync(path).isDirectory(), false)) return filesUnder(path, depth - 1)
    // Vim tests a folder by creating a file whose name is a number.
    return /^\d+$/.test(name) ? [] : path
  })
}
