/** Writes and reads the file of a handout that has each student's evidence for an assigned incident. */
import { createHash } from 'node:crypto'
import { join } from 'node:path'
import * as v from 'valibot'
import { attempt } from '../../../src/core/base/errors.ts'
import { hasCourseFile, readCourseText } from '../../../src/host/files/courseFiles.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { INCIDENTS } from '../../../src/lessons/format/incident/incident.ts'
import type { Evidence } from '../../../src/lessons/incident/mystery.ts'
import { InvalidFiles, UsageProblem } from '../../errors.ts'

const LINE = v.object({ place: v.string(), time: v.string(), text: v.string() })
const LOG = v.object({ node: v.string(), lines: v.pipe(v.array(LINE), v.nonEmpty()) })
const TEXTS = v.array(v.string())
const FILE = v.record(
  v.string(),
  v.object({
    id: v.string(),
    title: v.string(),
    ticket: v.string(),
    logs: v.pipe(v.array(LOG), v.nonEmpty()),
    suspects: TEXTS,
    fixes: TEXTS,
  }),
)

export function evidencePath(incident: string): string {
  return `lessons/${INCIDENTS}/${incident}.json`
}

/** Students are keyed by a hash, so that the handout doesn't list the class. */
export function evidenceText(students: readonly (readonly [identity: string, evidence: Evidence])[]): string {
  const entries = students.map(([identity, evidence]) => [keyOf(identity), evidence] as const)
  return `${JSON.stringify(Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1))))}\n`
}

export function isHandedOut(incident: string): boolean {
  return /^[a-z0-9-]+$/.test(incident) && hasCourseFile(join(currentCourse().folder, evidencePath(incident)))
}

export function handedOutEvidence(incident: string, student: string): Evidence {
  const text = readCourseText(join(currentCourse().folder, evidencePath(incident)))
  const read = v.safeParse(
    FILE,
    attempt((): unknown => JSON.parse(text), null),
  )
  if (!read.success)
    throw new InvalidFiles([
      `${evidencePath(incident)}:1: this file is damaged; get a new copy of the course`,
    ])
  const evidence = read.output[keyOf(spelledName(student))] ?? read.output[keyOf(normalName(student))]
  if (evidence !== undefined) return evidence
  throw new UsageProblem(
    `the class has no student "${student}"`,
    'check the spelling, or ask your instructor for your ID',
  )
}

/** Ignores case, and the spaces and punctuation that learning platforms change. */
export function normalName(name: string): string {
  return spelledName(name).replace(/[^\p{L}\p{N}]/gu, '')
}

/** Keeps the punctuation and the vowel signs, for students whose names differ only in those. */
export function spelledName(name: string): string {
  return name.normalize('NFKC').toLowerCase().trim().replace(/\s+/g, ' ')
}

function keyOf(identity: string): string {
  return createHash('sha256').update(identity).digest('hex').slice(0, 16)
}
