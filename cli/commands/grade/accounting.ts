/** Reports what became of every submission and every gradebook row, as text and as JSON. */

import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { safeLine, wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import type { Assignment } from '../../../src/lessons/format/course/assignments.ts'
import type { Filling, IgnoredFile, RowOutcome } from '../../../src/teaching/grade/index.ts'
import {
  explainUnknownPenalty,
  isMark,
  keyOf,
  reasonOf,
  type Student,
  type StudentResult,
  worthOf,
} from '../../../src/teaching/grade/index.ts'

export interface FilledGradebook extends Filling {
  readonly platform: 'moodle' | 'canvas'
  /** The path of the filled-in table. */
  readonly file: string
  readonly hasComments?: boolean
}

export interface Accounts {
  readonly assigned: readonly Exercise[]
  readonly assignment?: Assignment | undefined
  readonly students: readonly StudentResult[]
  readonly ignored: readonly IgnoredFile[]
  readonly gradebooks: readonly FilledGradebook[]
}

interface SubmissionOutcome {
  readonly status: 'graded' | 'notGraded' | 'unmatched'
  readonly reason: string | null
  readonly notes: readonly string[]
}

const ROW_WORDS: { readonly [status in RowOutcome['status']]: string } = {
  filled: 'filled in',
  kept: 'kept',
  noSubmission: 'without a submission',
  notGraded: 'not graded',
  excused: 'excused',
  locked: 'locked',
  ambiguous: 'ambiguous',
}

/** Returns true if every submission was graded and every mark reached its rows. */
export function isComplete({ students, gradebooks }: Accounts): boolean {
  return students.every((student) => outcomeOf(student, gradebooks).status === 'graded')
}

/** Returns the `--json` fields. Their names are a public interface and must not change. */
export function accountsJson({ assigned, assignment, students, ignored, gradebooks }: Accounts): {
  readonly [name: string]: unknown
} {
  return {
    exercises: assigned.map(({ id }) => id),
    ...(assignment && { assignment: assignment.id }),
    maxPoints: worthOf(assigned, assignment),
    submissions: students.map((one) => ({
      student: one.student.name,
      number: one.student.number,
      points: one.points?.earned ?? null,
      ...(assignment?.latePenalty && { penalty: one.deduction?.points ?? 0 }),
      ...outcomeOf(one, gradebooks),
    })),
    ignored,
    gradebooks: gradebooks.map(({ platform, file, rows, note }) => ({ platform, file, rows, note })),
  }
}

/** Returns the totals, each followed by the cases that the instructor should look at. */
export function accountsLines(accounts: Accounts, width: number): readonly Line[] {
  const { assigned, assignment, students, ignored, gradebooks } = accounts
  const heading = (text: string): readonly Line[] => wrapSpans(toned('strong', safeLine(text)), width)
  const item = (text: string, tone: 'plain' | 'warn' = 'plain'): readonly Line[] =>
    wrapSpans(toned(tone, safeLine(text)), width, { first: plain('  '), rest: plain('    ') })
  const outcomes = students.map((one) => ({ ...one, ...outcomeOf(one, gradebooks) }))
  const nameOf = (exercise: Exercise): string =>
    assignment === undefined ? exercise.id : `${exercise.id} (${worthOf([exercise], assignment)})`
  const hasTotals = assigned.length > 1 || assignment !== undefined
  const words = { graded: 'graded', notGraded: 'not graded', unmatched: 'unmatched' }
  return [
    ...heading(
      `Marks are out of ${count(worthOf(assigned, assignment), 'point')}: ${assigned.map(nameOf).join(', ')}.`,
    ),
    ...heading(`${count(students.length, 'submission')}: ${tally(outcomes, words)}.`),
    ...outcomes.flatMap(({ student, points, status, reason, notes }) => {
      const total = points !== null && hasTotals ? [`${points.earned} of ${points.most}`] : []
      const parts = [...(reason === null ? [] : [`${words[status]}, ${reason}`]), ...total, ...notes]
      return parts.length === 0
        ? []
        : item(`${label(student)}: ${parts.join('; ')}`, reason === null ? 'plain' : 'warn')
    }),
    ...(ignored.length === 0 ? [] : heading('Not part of any submission:')),
    ...ignored.flatMap(({ path, why }) => item(`${path}: ${why}`)),
    ...gradebooks.flatMap(({ platform, rows, note: warning }) => {
      const absent = rows.filter(({ status, note }) => status === 'noSubmission' && note === null)
      const names = absent.map(({ name, previous }) =>
        previous === '' ? name : `${name} (keeps ${previous})`,
      )
      return [
        ...heading(`${count(rows.length, 'row')} in ${platform}.csv: ${tally(rows, ROW_WORDS)}.`),
        ...(warning === undefined ? [] : item(warning, 'warn')),
        ...rows.flatMap(({ name, note }) => (note === null ? [] : item(`${name}: ${note}`))),
        ...(names.length === 0 ? [] : item(`No submission: ${names.join('; ')}`)),
      ]
    }),
    ...accountsWarnings(accounts).flatMap((text) => wrapSpans(toned('warn', text), width)),
  ]
}

/** Explains the marks that were kept, the zeros that Moodle may skip, and a late penalty that could not be applied in full. */
export function accountsWarnings({ assignment, students, gradebooks }: Accounts): readonly string[] {
  const kept = gradebooks.flatMap(({ rows }) => rows).filter(({ status }) => status === 'kept').length
  const zeros = gradebooks
    .flatMap(({ platform, rows }) => (platform === 'moodle' ? rows : []))
    .filter(({ mark, previous }) => mark === '0' && (previous === '' || !isMark(previous, 0)))
    .map(({ name }) => safeLine(name))
  const penalty = assignment?.latePenalty
  const hasWorksheet = gradebooks.some(({ platform }) => platform === 'moodle')
  const isBlind = !hasWorksheet && students.every(({ student }) => student.platform !== 'canvas')
  const isVague = students.some(({ student }) => student.late && student.daysLate === undefined)
  return [
    ...(kept === 0
      ? []
      : [
          `Kept ${count(kept, 'mark')} that no known run of grade wrote. To replace such marks, add --overwrite-marks.`,
        ]),
    ...(zeros.length === 0
      ? []
      : [
          `Some versions of Moodle skip a mark of zero. After the upload, check these, and enter any missing zero by hand: ${zeros.join('; ')}.`,
        ]),
    ...(penalty !== undefined && isBlind
      ? [
          "No late penalty was applied, because these files don't say which work was late. For Moodle, add --moodle WORKSHEET.",
        ]
      : []),
    ...(penalty?.isPerDay && isVague
      ? ["Where the platform doesn't say how late the work was, the penalty for one day was applied."]
      : []),
  ]
}

function outcomeOf(
  { student, answers, points, skipped, deduction, assignment }: StudentResult,
  gradebooks: readonly FilledGradebook[],
): SubmissionOutcome {
  const notes = answers.flatMap((answer) => answer.notes ?? [])
  if (points === null) {
    const reasons = answers.filter(({ grade }) => grade.kind === 'notGraded').map(reasonOf)
    const distinct = [...new Set(reasons)].concat(explainUnknownPenalty(student, assignment) ?? [])
    return { status: 'notGraded', reason: distinct.join('; '), notes }
  }
  if (skipped.length > 0) notes.push(`no answer to ${skipped.map(({ id }) => id).join(', ')}`)
  if (deduction !== undefined)
    notes.push(`${deduction.lateness}: ${deduction.percent}% (${count(deduction.points, 'point')}) deducted`)
  const reasons = gradebooks.flatMap(({ platform, missing }) =>
    missing
      .filter((one) => keyOf(one.student) === keyOf(student))
      .map(({ why }) => `the mark is not in ${platform}.csv: ${why}`),
  )
  return { status: reasons.length === 0 ? 'graded' : 'unmatched', reason: reasons.join('; ') || null, notes }
}

/** Counts the items by status: `3 graded, 1 not graded`. */
function tally(
  items: readonly { readonly status: string }[],
  words: { readonly [status: string]: string },
): string {
  const counts = Object.entries(words).flatMap(([status, word]) => {
    const { length } = items.filter((item) => item.status === status)
    return length === 0 ? [] : [`${length} ${word}`]
  })
  return counts.join(', ') || 'nothing to fill in'
}

function label({ name, number }: Student): string {
  return number === null ? name : `${name} (${number})`
}
