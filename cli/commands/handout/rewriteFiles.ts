/** Rewrites the files of a handout that can't be copied as they are, once their comments are gone. */
import { basename, join } from 'node:path'
import { isSeq, parseDocument } from 'yaml'
import { attempt } from '../../../src/core/base/errors.ts'
import { decodeText } from '../../../src/core/base/formats/decodeText.ts'
import { checksHash, SourceReader, versionedFiles } from '../../../src/exercises/format/checksVersion.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { portablePath } from '../../../src/exercises/format/handoutRecord.ts'
import {
  publicRenames,
  renamesFile,
  renamesText,
  versionOfHash,
} from '../../../src/exercises/format/renames.ts'
import { stripCommands } from '../../../src/lessons/format/comments/cellComments.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { glossaryOf } from '../../../src/lessons/format/glossary.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { familiesOf } from '../../../src/lessons/format/problem/versionCells.ts'
import {
  fingerprintsOf,
  parseVersions,
  versionsText,
} from '../../../src/lessons/format/problem/versionsFile.ts'

/** Other fields, such as `scripts`, may have the instructor's commands for grading. */
const PACKAGE_FIELDS = /^(?:name|version|private|type|license|engines|overrides|\w*[dD]ependencies)$/

export function publicPackage(bytes: Uint8Array): string {
  const fields = Object.entries(attempt((): object => JSON.parse(decodeText(bytes)), {}))
  return `${JSON.stringify(Object.fromEntries(fields.filter(([name]) => PACKAGE_FIELDS.test(name))), null, 2)}\n`
}

/** Leaves out the terms of lessons that the course doesn't list. */
export function publicGlossary(bytes: Uint8Array, lessons: readonly Lesson[]): string {
  const text = decodeText(bytes)
  const document = parseDocument(text)
  const { contents } = document
  if (document.errors.length > 0 || !isSeq(contents)) return text
  const terms = glossaryOf(lessons).map(({ term }) => term)
  const kept = contents.items.filter((_, i) => terms.includes(String(document.getIn([i, 'term']))))
  if (kept.length === contents.items.length) return text
  contents.items = kept
  return document.toString({ lineWidth: 0 })
}

/** A problem's fingerprint covers the comments at the ends of its commands. Problems that are gone are left out. */
export function publicVersions(bytes: Uint8Array, lesson: Lesson): string {
  const recorded = parseVersions(decodeText(bytes)) ?? []
  return versionsText(
    familiesOf(lesson).flatMap((family) => {
      const { id, setup, future, goal } = family
      const own = recorded.find((one) => one.id === id && one.script === fingerprintsOf(family).script)
      const bare = {
        setup: stripCommands(setup),
        future: stripCommands(future),
        goal: stripCommands([goal])[0]!,
      }
      return own === undefined ? [] : { ...own, ...fingerprintsOf({ ...family, ...bare }) }
    }),
  )
}

/**
 * Records that the checks in `copy` have the version that they would have with their comments and beside the unused
 * protocols, which is the one that students' results are stored under.
 */
export function withCheckVersions(
  files: ReadonlyMap<string, Uint8Array>,
  copy: string,
  own: readonly Exercise[],
  unusedFiles: readonly string[],
): ReadonlyMap<string, Uint8Array> {
  const { folder: root } = currentCourse()
  const handedOut = new SourceReader(
    (file) => files.has(portablePath(root, file)) || unusedFiles.includes(file),
  )
  const records = own.flatMap((exercise) => {
    const renames = publicRenames(exercise)
    const version = versionOfHash(renames, checksHash(exercise, versionedFiles(exercise, handedOut)))
    const hash = checksHash({ folder: join(copy, 'exercises', basename(exercise.folder)) })
    if (versionOfHash(renames, hash) === version) return []
    const text = renamesText({ ...renames, versions: { ...renames.versions, [hash]: version } })
    return [[portablePath(root, renamesFile(exercise)), Buffer.from(text)] as const]
  })
  return new Map([...files, ...records].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)))
}
