/** Formats a class's grades as a table, followed by the cases that need the instructor's attention. */

import { count } from '../../../src/core/base/verdict.ts'
import { type Line, lineText, plain, toned } from '../../../src/core/base/views/view.ts'
import { cutLine, safeLine, textWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { undecidedIn } from '../../../src/exercises/check/report/reportWords.ts'
import type { Assignment } from '../../../src/lessons/format/course/assignments.ts'
import {
  firstFailure,
  type GradedAnswer,
  pointsOf,
  reasonOf,
  similarityText,
  studentView,
  weightedText,
} from '../../../src/teaching/grade/index.ts'
import { alignColumns } from '../command.ts'

const NAME_WIDTH = 30
const MAX_PAIRS = 20
const MAX_CLOSEST = 5
/** The number of columns of a reason that must remain after the name of its check. */
const MIN_HAPPENED = 10
const INDENT = { first: plain('  '), rest: plain('    ') }

export function gradeLines(
  answers: readonly GradedAnswer[],
  width: number,
  assignment?: Assignment,
): readonly Line[] {
  const rows = answers.map((answer) => {
    const { student, exercise } = answer
    const points = pointsOf(answer)
    return [
      `${lineText(cutLine(plain(safeLine(student.name)), NAME_WIDTH))}${student.late ? ' (late)' : ''}`,
      exercise?.id ?? '?',
      points === null ? 'not graded' : weightedText(points, exercise, assignment),
    ]
  })
  const titles = ['student', 'exercise', 'points']
  const room = width - Math.max(...alignColumns([titles, ...rows]).map((row) => textWidth(`${row}  `)))
  const [head, ...table] = alignColumns([
    [...titles, 'first reason'],
    ...rows.map((row, i) => [...row, reasonWithin(answers[i]!, room)]),
  ])
  return [
    cutLine(toned('dim', head!), width),
    ...table.map((row, i) => cutLine(toned(pointsOf(answers[i]!) === null ? 'warn' : 'plain', row), width)),
    ...(answers.some((answer) => textWidth(reasonWithin(answer, Infinity)) > room)
      ? wrapSpans(toned('dim', 'grades.csv has each reason in full.'), width)
      : []),
    ...(answers.every(({ student }) => student.name === answers[0]!.student.name)
      ? privateLines(answers, width)
      : []),
    ...unpassedLines(answers, width),
    ...unjudgedLines(answers, width),
    ...undecidedLines(answers, width),
    ...similarityLines(answers, width),
    ...referenceLines(answers, width),
    ...similarLines(answers, width),
    ...uncomparedLines(answers, width),
    plain(''),
    ...wrapSpans(plain(summaryOf(answers)), width),
  ]
}

/** A check's name says what should hold, so alone it reads like a pass. It is left out if little else would fit. */
function reasonWithin(answer: GradedAnswer, room: number): string {
  const failed = firstFailure(answer)
  const label = failed?.isPrivate ? '(private) ' : ''
  const name = failed === null ? '' : `${failed.name}: `
  const reason = reasonOf(answer) ?? ''
  const isCrowded = reason.startsWith(name) && textWidth(label + name) + MIN_HAPPENED > room
  return label + safeLine(isCrowded ? reason.slice(name.length) : reason)
}

function section(title: string, lines: readonly Line[]): readonly Line[] {
  return lines.length === 0 ? [] : [plain(''), toned('strong', title), ...lines]
}

function summaryOf(answers: readonly GradedAnswer[]): string {
  const open = answers.filter((answer) => pointsOf(answer) === null).length
  const full = answers.filter(({ grade }) => grade.kind === 'graded' && grade.report.verdict === 'passed')
  const all = `${count(answers.length, 'answer')}. All checks passed for ${full.length}.`
  return open === 0 ? all : `${all} ${open} not graded, which is not the same as 0 points.`
}

/** Lists the failed private checks, which an autograder's staff can see nowhere else. */
function privateLines(answers: readonly GradedAnswer[], width: number): readonly Line[] {
  const failures = answers.flatMap((answer) =>
    studentView(answer)
      .withheld.filter(({ happened }) => happened !== null)
      .flatMap(({ name, happened }) =>
        wrapSpans(plain(safeLine(`${answer.exercise?.id}: ${name}: ${happened}`)), width, INDENT),
      ),
  )
  return section('Failed private checks', failures)
}

/** Lists the answers with full marks on which a check couldn't judge an `atRest` property. */
function unjudgedLines(answers: readonly GradedAnswer[], width: number): readonly Line[] {
  const lines = answers.flatMap(({ student, exercise, grade }) => {
    if (grade.kind !== 'graded' || grade.report.verdict !== 'passed') return []
    return grade.report.checks.flatMap(({ name, unjudged }) => {
      if (unjudged === undefined) return []
      const text = `${student.name}, ${exercise?.id}: ${unjudged.join(', ')} in "${name}"`
      return wrapSpans(plain(safeLine(text)), width, INDENT)
    })
  })
  return section('Not judged, because the nodes never came to rest', lines)
}

/** Lists the answers with full marks on which a search gave up. */
function undecidedLines(answers: readonly GradedAnswer[], width: number): readonly Line[] {
  const lines = answers.flatMap(({ student, exercise, grade }) => {
    if (grade.kind !== 'graded' || grade.report.verdict !== 'passed') return []
    return undecidedIn(grade.report).flatMap((text) =>
      wrapSpans(plain(safeLine(`${student.name}, ${exercise?.id}: ${text}`)), width, INDENT),
    )
  })
  return section('Undecided', lines)
}

/** Warns of private checks that a whole class fails, because students had no chance to report a faulty one. */
function unpassedLines(answers: readonly GradedAnswer[], width: number): readonly Line[] {
  return [...new Set(answers.flatMap(({ exercise }) => exercise ?? []))].flatMap((exercise) => {
    const results = answers
      .filter((one) => one.exercise === exercise)
      .flatMap((one) => studentView(one).withheld)
    return (exercise.privateChecks ?? []).flatMap(({ name }) => {
      const ran = results.filter((one) => one.name === name && one.verdict !== 'skipped')
      if (ran.length < 2 || ran.some(({ verdict }) => verdict === 'passed')) return []
      const text = `No answer passes the private check "${name}". To test it against your solution: audit ${exercise.id}`
      return [plain(''), ...wrapSpans(toned('warn', text), width)]
    })
  })
}

/** Lists the answers to each exercise that are closest to the reference solution, flagged or not. */
function similarityLines(answers: readonly GradedAnswer[], width: number): readonly Line[] {
  const compared = answers
    .filter(({ similarity = null }) => similarity !== null)
    .sort((a, b) => b.similarity! - a.similarity!)
  const lines = [...new Set(answers.map(({ exercise }) => exercise))].flatMap((exercise) => {
    const own = compared.filter((one) => one.exercise === exercise)
    const closest = own.slice(0, MAX_CLOSEST).map((one) => `${one.student.name} ${similarityText(one)}`)
    const more = own.length > MAX_CLOSEST ? [`and ${own.length - MAX_CLOSEST} more in grades.csv`] : []
    const text = `${exercise?.id}: ${[...closest, ...more].join(', ')}`
    return own.length === 0 ? [] : wrapSpans(plain(safeLine(text)), width, INDENT)
  })
  if (lines.length === 0) return []
  const note = toned(
    'dim',
    'Similarity ignores names, strings and order, so even 100 % does not mean that two files are identical.',
  )
  return section('Similarity to the reference solution', [...lines, ...wrapSpans(note, width, INDENT)])
}

function referenceLines(answers: readonly GradedAnswer[], width: number): readonly Line[] {
  const copies = answers.flatMap(({ student, exercise, reference = null }) => {
    if (reference === null) return []
    const name = safeLine(`${student.name} ${student.number ?? ''}`.trim())
    const text = `${exercise?.id}: ${name}, ${Math.round(reference.share * 100)} % the same as ${reference.isPublic ? 'the public, built-in' : 'your'} solution`
    return wrapSpans(toned('warn', text), width, INDENT)
  })
  return section('Matches the reference solution (the marks are not affected)', copies)
}

/** Lists the answers for which the absence of a match means nothing, by reason. */
function uncomparedLines(answers: readonly GradedAnswer[], width: number): readonly Line[] {
  const groups = Map.groupBy(
    answers.filter(({ notCompared = null }) => notCompared !== null),
    ({ exercise, notCompared }) => `${exercise?.id ?? '?'}, ${notCompared}`,
  )
  const lines = [...groups].flatMap(([reason, group]) => {
    const names = group.map(({ student }) => `${student.name} ${student.number ?? ''}`.trim())
    return wrapSpans(plain(safeLine(`${reason}: ${names.join(', ')}`)), width, INDENT)
  })
  return section('Not checked for copying', lines)
}

/** Lists each pair of similar answers once, most similar first. */
function similarLines(answers: readonly GradedAnswer[], width: number): readonly Line[] {
  const pairs = new Map<string, number>()
  for (const { student, exercise, similar } of answers)
    for (const other of similar) {
      const names = [student, other.student].map(({ name, number }) => `${name} ${number ?? ''}`.trim())
      pairs.set(`${exercise?.id}: ${names.sort().join(' and ')}`, other.share)
    }
  const sorted = [...pairs].sort(([, a], [, b]) => b - a)
  const more = sorted.length - MAX_PAIRS
  return section('Very similar code (worth a look, but not proof of copying)', [
    ...sorted
      .slice(0, MAX_PAIRS)
      .map(([pair, share]) => `${safeLine(pair)}, ${Math.round(share * 100)} % the same`)
      .flatMap((text) => wrapSpans(plain(text), width, INDENT)),
    ...(more > 0 ? [plain(`  and ${more} more pairs, which are in grades.csv`)] : []),
  ])
}
