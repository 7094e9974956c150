/** Identifies the code that is on disk now: the course's protocols, and those of a notebook or a TypeScript file. */

import { readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { attempt } from '../../../src/core/base/errors.ts'
import { tryReadText } from '../../../src/host/files/tryRead.ts'
import type { OwnFile } from '../../../src/host/protocolLoader/compileOwnFile.ts'
import { hashOf } from '../../../src/learner/workspace/notebooks/outputCache.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { withoutLayout } from '../../../src/lessons/notebook/protocolBlocks.ts'
import { importedFiles } from '../exercises/importedFiles.ts'
import { fingerprint } from '../watchSaves.ts'

/** Each field is empty if there is no such code. */
export interface CodeVersion {
  readonly course: string
  /** Covers all the code, but not where a notebook's blocks are, so a result stays valid as long as this does. */
  readonly hash: string
  /** Also changes when a block moves, because errors name its lines. */
  readonly exact: string
}

export function codeVersion(own: OwnFile | null): CodeVersion {
  const course = hashOfFiles(courseCodeFiles())
  if (own === null) return { course, hash: course, exact: course }
  const imported = own.path.endsWith('.ts') ? hashOfFiles(importedFiles(own.path)) : ''
  return {
    course,
    hash: hashOf(course + imported + withoutLayout(own.text)),
    exact: hashOf(course + imported + own.path + own.text),
  }
}

/** Returns null for the built-in course. */
export function protocolsFolder(): string | null {
  const { id, folder } = currentCourse()
  return id === null ? null : join(folder, 'protocols')
}

/** Leaves out the files that editors and archivers create, such as `.#lock.ts` and `._lock.ts`. */
export function courseCodeFiles(): string[] {
  const folder = protocolsFolder()
  if (folder === null) return []
  const names = attempt(() => readdirSync(folder, { recursive: true, encoding: 'utf8' }), [])
  return names
    .filter((name) => /^(?!\.[#_]).*\.(?:[cm]?[jt]s|json)$/.test(basename(name)))
    .sort()
    .map((name) => join(folder, name))
}

/** Every request of a kernel asks, so the files are read only after they have changed. */
const hashes = new Map<string, string>()

function hashOfFiles(files: readonly string[]): string {
  const stats = fingerprint(files)
  if (stats === '') return ''
  return hashes.getOrInsertComputed(stats, () =>
    hashOf(JSON.stringify(files.map((file) => tryReadText(file)))),
  )
}
