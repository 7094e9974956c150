/** Decides which of a course's own protocols students get, on the website, in the handout and on a live page. */

import { existsSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { englishList } from '../../../src/core/base/text/text.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { checksFile } from '../../../src/exercises/format/exerciseFolders.ts'
import { portablePath } from '../../../src/exercises/format/handoutRecord.ts'
import { PICTURE_FILE } from '../../../src/exercises/format/pictureFile.ts'
import { sourcePlatform } from '../../../src/host/protocolLoader/nodeSourcePlatform.ts'
import type { ProtocolCode } from '../../../src/host/protocolLoader/sourcePlatform.ts'
import { assignmentsWith } from '../../../src/lessons/format/course/assignments.ts'
import { COURSE_FILE } from '../../../src/lessons/format/course/courseFolder.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { lessonOf } from '../../../src/lessons/format/course/exerciseOrder.ts'
import type { Incident } from '../../../src/lessons/format/incident/incident.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { matchReferences } from '../../../src/teaching/grade/index.ts'
import { filesOf, isPrivate, namesIn, quotingCell, runs } from '../protocols/privateProtocols.ts'
import { type Importer, type PublicFiles, publicFiles } from './publicFiles.ts'

export interface PublicProtocols extends PublicFiles {
  /** The files that a lesson or an incident runs, unless they are private or import a private file. */
  readonly published: readonly ProtocolCode[]
  /** Their paths in the course, and those of the files that they import. */
  readonly publishedFiles: readonly string[]
  /** The names of the other protocols. */
  readonly withheld: readonly string[]
  /** A sentence for each private file that is in use, and each helper that such a file shares. */
  readonly notes: readonly string[]
  /** A sentence for each file that would give away a solution. Nothing may be published while there is one. */
  readonly undecided: readonly string[]
}

export function publicProtocols(
  lessons: readonly Lesson[],
  exercises: readonly Exercise[],
  incidents: readonly Incident[] = [],
): PublicProtocols {
  const { folder, assignments, protocols: access = {} } = currentCourse()
  const own = exercises.filter((one) => dirname(one.folder) === join(folder, 'exercises'))
  // An open notebook's protocols are loaded too.
  const codes = sourcePlatform.ownProtocols().filter(({ isDesign }) => !isDesign)
  const all = codes.map((code) => {
    const file = basename(code.file)
    const sources = Object.entries(code.compiled.sources).map(([name, text]) => ({ name, text }))
    const answers = [sources, ...sources.map((source) => [source])]
    return {
      code,
      file,
      isPrivate: isPrivate(code.file),
      users: [...lessons, ...incidents].filter((one) => runs(one, code)),
      // The instructor's decision makes the comparison unnecessary.
      solved: file in access ? undefined : own.find((one) => matchReferences(answers, one).some(Boolean)),
    }
  })
  const shown = all.filter(({ users, isPrivate }) => users.length > 0 && !isPrivate)
  const needed = shown.flatMap(({ code }) => filesOf(code.file))
  const secret = all.filter(
    ({ code, isPrivate, solved }) => isPrivate || (solved && !needed.includes(code.file)),
  )
  // A file without a protocol is only a part of those that import it.
  const unused = all.filter(
    (one) => !shown.includes(one) && !secret.includes(one) && namesIn(one.code).length > 0,
  )
  const pathsOf = (group: typeof all): readonly string[] => group.map(({ code }) => code.file)
  const files = publicFiles(
    { shown: pathsOf(shown), secret: pathsOf(secret), unused: pathsOf(unused) },
    own
      .filter(
        (one) => lessonOf(one, lessons) !== undefined || assignmentsWith(one.id, assignments).length > 0,
      )
      .flatMap(importersIn),
  )
  const notes = all.flatMap(({ code, file, users, isPrivate }) =>
    isPrivate ? users.map((user) => `protocols/${file} stays private, ${effectOn(user, code)}`) : [],
  )
  const undecided = shown.flatMap(({ file, users, solved }) => {
    const ids = englishList(users.map(({ id }) => `"${id}"`))
    return solved === undefined
      ? []
      : `protocols/${file} gives away the solution of the exercise ${solved.id}, and it runs in ${ids}. Add "protocols: { ${file}: private }" to ${COURSE_FILE} to withhold it, or write public to let students read it`
  })
  return {
    ...files,
    published: shown.map(({ code }) => code),
    publishedFiles: needed.map((file) => portablePath(folder, file)),
    withheld: all.filter((one) => !shown.includes(one)).flatMap(({ code }) => namesIn(code)),
    notes: [...notes, ...files.notes],
    undecided,
  }
}

function importersIn(exercise: Exercise): readonly Importer[] {
  const files = [checksFile(exercise), join(exercise.folder, PICTURE_FILE)]
  return files.filter(existsSync).map((file) => ({ name: `the exercise ${exercise.id}`, file }))
}

function effectOn(user: Lesson | Incident, code: ProtocolCode): string {
  if ('system' in user) return `so students can't practice on the incident "${user.id}"`
  const cell = quotingCell(user, namesIn(code))
  return cell === undefined
    ? `so students get the figures of "${user.id}" as recordings, and can't edit its cells or play its challenges`
    : `but the cell ${cell.id} of "${user.id}" quotes its code. The website shows that, and a handout leaves the lesson out, until you remove "show code" and "show flaw"`
}
