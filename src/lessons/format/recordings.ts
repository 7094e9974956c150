/** Reads the results that a handout has in place of a private protocol, and attaches them to a lesson's cells. */
import { join } from 'node:path'
import * as v from 'valibot'
import { attempt, ignoreError } from '../../core/base/errors.ts'
import { anyObject } from '../../core/base/formats/schema.ts'
import { t } from '../../core/base/text/language.ts'
import { fromPool, type Pool } from '../../core/base/views/pool.ts'
import { CourseFileProblem, hasCourseFile, readCourseText } from '../../host/files/courseFiles.ts'
import { fileHash } from '../../host/files/fileHash.ts'
import { readHandoutRecord, writtenHashes } from '../../host/files/handoutFile.ts'
import type { CourseFolder } from './course/courseFolder.ts'
import { isRun, type Lesson, type Part, type Recording } from './lesson.ts'
import { LessonProblem } from './parseLesson.ts'

/** The file holds this as a pool. */
export interface Recordings {
  readonly schemaVersion: 1
  readonly protocols: readonly string[]
  readonly cells: readonly (Recording & { readonly id: string; readonly source: string })[]
  /** The ids of the challenges that nobody can play without those protocols. */
  readonly challenges: readonly string[]
}

const RECORDINGS = v.object({
  schemaVersion: v.literal(1),
  protocols: v.array(v.string()),
  cells: v.array(v.object({ id: v.string(), source: v.string(), state: anyObject, variants: anyObject })),
  challenges: v.array(v.string()),
})

export function recordingsPath({ id }: Lesson): string {
  return `lessons/recordings/${id}.json`
}

export function recordingsText(pool: Pool): string {
  return `${JSON.stringify(pool)}\n`
}

/** A cell whose text has changed gets no recording. Throws `LessonProblem` if the file is damaged or missing. */
export function withRecordings(lesson: Lesson, course: CourseFolder): Lesson {
  const read = course.id === null ? null : readRecordings(lesson, course.folder)
  if (read === null) return lesson
  const parts = lesson.parts.map((part): Part => {
    if (part.kind !== 'cell') return part
    const { cell, line } = part
    if (read.challenges.includes(cell.id)) {
      const markdown = `> ${t('This challenge needs a protocol that your instructor has kept private.')}\n\n`
      return { kind: 'prose', markdown, line }
    }
    const recording = read.cells.find(({ id, source }) => id === cell.id && source === cell.source)
    return recording && isRun(cell) ? { ...part, cell: { ...cell, recording } } : part
  })
  return { ...lesson, parts, recordedProtocols: read.protocols }
}

/** Returns null if the lesson needs no recordings. */
function readRecordings(lesson: Lesson, folder: string): Recordings | null {
  const path = recordingsPath(lesson)
  // A damaged record is reported by the commands that depend on it.
  const record = ignoreError(CourseFileProblem, () => readHandoutRecord(folder))
  const hashes = writtenHashes(record, path)
  if (!hasCourseFile(join(folder, path))) {
    if (hashes.length === 0) return null
    throw new LessonProblem(lesson.file, 1, t('{path} is missing; get a fresh copy of the handout', { path }))
  }
  const text = readCourseText(join(folder, path))
  const read = attempt(() => parseRecordings(text, hashes), null)
  if (read !== null) return read
  throw new LessonProblem(lesson.file, 1, t('{path} is damaged; get a fresh copy of the handout', { path }))
}

/** The schema covers only the outer layers, so damage within a figure is detected by the handout's `hashes`. */
function parseRecordings(text: string, hashes: readonly string[]): Recordings | null {
  const pool: Pool = JSON.parse(text)
  // Hashing the text anew allows for a formatter.
  if (hashes.length > 0 && !hashes.includes(fileHash(Buffer.from(recordingsText(pool))))) return null
  const recordings = fromPool(pool) as Recordings
  return v.safeParse(RECORDINGS, recordings).success ? recordings : null
}
