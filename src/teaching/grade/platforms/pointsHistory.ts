/** Remembers the points that earlier runs gave, so that a regrade can tell its own marks from the instructor's. */

import { join } from 'node:path'
import * as v from 'valibot'
import { attempt } from '../../../core/base/errors.ts'
import { decodeLeniently } from '../../../core/base/formats/decodeText.ts'
import { hasCourseFile, readCourseFile } from '../../../host/files/courseFiles.ts'
import type { Points, StudentResult } from '../classResult.ts'
import { parseCsv } from '../reports/csv.ts'
import { keyOf, type Student } from '../submissions/student.ts'

export const HISTORY_FILE = 'history.json'

const ENTRY = v.object({
  /** The assignment or list of exercises, because one folder may receive the results of several in turn. */
  work: v.string(),
  student: v.string(),
  earned: v.number(),
  most: v.number(),
})
const HISTORY = v.pipe(v.string(), v.parseJson(), v.object({ points: v.array(ENTRY) }))

type Entry = v.InferOutput<typeof ENTRY>

/** The graded work: the id of the assignment, if there is one, and the ids of the exercises. */
export interface Work {
  readonly assignment: string | undefined
  readonly exercises: readonly string[]
  /** The points that the exercises are worth together. */
  readonly most: number
}

export class PointsHistory {
  private readonly name: string
  private readonly entries: readonly Entry[]
  /** The history files that could not be parsed. They count as empty, which only keeps more marks. */
  readonly damaged: string[] = []

  /** Reads the results in `folders`. Throws `CourseFileProblem` if a file exists but can't be read. */
  constructor(folders: readonly string[], work: Work) {
    this.name = work.assignment ?? `exercises ${work.exercises.join(',')}`
    this.entries = folders.flatMap((folder) => {
      const text = textOf(join(folder, HISTORY_FILE))
      if (text === '') return tabulatedPoints(folder, work).map((one) => ({ work: this.name, ...one }))
      const read = v.safeParse(HISTORY, text)
      if (!read.success) this.damaged.push(join(folder, HISTORY_FILE))
      return read.success ? read.output.points : []
    })
  }

  pointsOf(student: Student): readonly Points[] {
    return this.entries.filter((one) => one.work === this.name && one.student === keyOf(student))
  }

  /** Returns the contents of the history file, with the points of this run added. */
  textWith(students: readonly StudentResult[]): string {
    const added = students.flatMap(({ student, points }): Entry[] =>
      points === null ? [] : [{ work: this.name, student: keyOf(student), ...points }],
    )
    const lines = new Set([...this.entries, ...added].map((one) => JSON.stringify(one)))
    return `{"schemaVersion":1,"points":[\n${[...lines].join(',\n')}\n]}\n`
  }
}

/** Recovers the last run's points from its tables, for a folder that was written without a history file. */
function tabulatedPoints(folder: string, { assignment, exercises, most }: Work): Omit<Entry, 'work'>[] {
  const text = textOf(join(folder, assignment ? 'totals.csv' : 'grades.csv'))
  const [head = [], ...rows] = attempt(() => parseCsv(text), [])
  if (assignment && !exercises.some((id) => head.includes(id))) return []
  const totals = new Map<string, Points>()
  for (const row of rows) {
    const cell = (name: string): string => (row[head.lastIndexOf(name)] ?? '').replace(/^'/, '')
    const number = (name: string): number => Number.parseFloat(cell(name).replace(',', '.'))
    if (!assignment && !exercises.includes(cell('exercise'))) continue
    const student = keyOf({ name: cell('student'), number: cell('number') || null, late: false })
    const earned = (totals.get(student)?.earned ?? 0) + number('points')
    totals.set(student, { earned, most: assignment ? number('most') : most })
  }
  return [...totals].flatMap(([student, points]) =>
    Number.isNaN(points.earned + points.most) ? [] : [{ student, ...points }],
  )
}

function textOf(file: string): string {
  return hasCourseFile(file) ? decodeLeniently(readCourseFile(file)) : ''
}
