/** Runs a lesson and reports the cells, claims and challenges that do not behave as written. */

import { type AppResult, isExpected } from '../../core/base/app/appResult.ts'
import type { PlatformUrl } from '../../core/base/platform/platformTypes.ts'
import type { SourceLine } from '../../core/base/sourceLine.ts'
import { absenceText } from '../../core/scenario/requiredEvents.ts'
import type { SessionInput } from '../../core/scenario/session.ts'
import { algorithmsOf } from '../format/algorithm/lessonAlgorithms.ts'
import { type Cell, cellsOf, isAppCell, isRun, type Lesson } from '../format/lesson.ts'
import { IssueReporter, type LessonIssue } from '../format/rules/lessonIssue.ts'
import { auditAlgorithm } from './algorithm/auditAlgorithm.ts'
import type { CellState } from './cellState.ts'
import { type RunOneCell, tryFlaws } from './claims/proveClaim.ts'
import { figureIssues } from './figure/auditFigures.ts'
import { type FigureVariants, lessonVariants } from './figure/recordFigure.ts'
import { runLesson } from './kernel/runLesson.ts'
import type { LessonRun } from './lessonRun.ts'
import { rewrite } from './rewrite.ts'

interface LessonAudit {
  /** The issues, sorted by line. */
  readonly issues: readonly LessonIssue[]
  /** The lesson's source, updated with the current output of its cells. */
  readonly text: string
  readonly cells: readonly CellState[]
  readonly variants: ReadonlyMap<string, FigureVariants>
}

interface LessonAuditOptions {
  readonly input: SessionInput
  /** The bundled entry module of the kernel thread. */
  readonly entry: PlatformUrl
  /**
   * Runs a single cell. The audit uses it to check that each claim's cells detect their injected bugs
   * (flaws).
   */
  readonly run: RunOneCell
  /**
   * Whether the caller will overwrite the lesson with the updated text. If so, output mismatches are not
   * reported and flaws are not tested until the next audit.
   */
  readonly updates?: boolean
  /**
   * Whether an outdated recording (`CellState.isOutdated`), and a changed rule of an algorithm card, are
   * advice rather than mistakes. Default: false.
   */
  readonly allowsRewording?: boolean
}

export async function auditLesson(
  lesson: Lesson,
  source: string,
  { input, entry, run, updates = false, allowsRewording = false }: LessonAuditOptions,
): Promise<LessonAudit> {
  const notebook = await runLesson(lesson, input, entry)
  const claims = await Promise.all(
    cellsOf(lesson)
      .filter((cell) => cell.kind === 'claim')
      .map(async (claim) => {
        const { unproven } = notebook.cells.find(({ cell }) => cell.id === claim.id)!
        const missing =
          unproven.length > 0 || updates
            ? unproven
            : (await tryFlaws(lesson, claim, run, { shrink: false })).missing
        return proofIssues(lesson, claim, missing)
      }),
  )
  const variants = lessonVariants(lesson, input)
  const cards = algorithmsOf(lesson).map((cell) =>
    auditAlgorithm(lesson, cell, { cells: notebook.cells, variants }, input),
  )
  const text = rewrite(
    source,
    notebook,
    cards.flatMap(({ output }) => output ?? []),
  )
  const issues = [
    ...notebook.cells.flatMap((state) => cellIssues(lesson, state, updates, allowsRewording)),
    ...notebook.cells.flatMap((state) => figureIssues(lesson, state, input, variants.get(state.cell.id))),
    ...cards.flatMap((card) => card.issues),
    ...cards
      .flatMap(({ changes }) => (updates ? [] : changes))
      .map((issue) => ({ ...issue, isAdvice: allowsRewording })),
    ...claims.flat(),
    ...challengeIssues(lesson, notebook),
  ]
  return { issues: issues.sort((a, b) => a.line - b.line), text, cells: notebook.cells, variants }
}

export function proofIssues(lesson: Lesson, { id, line }: Cell, gaps: readonly string[]): LessonIssue[] {
  const report = new IssueReporter(lesson.file)
  const remedy = 'see "splitbrain manual write/claim"'
  return gaps.map((gap) => report.issue(line, 'claim', `${id} is not proven: ${gap}`, remedy))
}

export function cellIssues(
  lesson: Lesson,
  {
    cell,
    status,
    problem,
    shortProblem,
    matches,
    isOutdated,
    absent,
    verdicts,
    checks = [],
    problemLine = 0,
  }: CellState,
  updates: boolean,
  allowsRewording: boolean,
): LessonIssue[] {
  if (!isRun(cell)) return []
  const report = new IssueReporter(lesson.file)
  const issue = (rule: 'run' | 'output', what: string, remedy: string): LessonIssue =>
    report.issue(cell.line, rule, `the cell ${cell.id} ${what}`, remedy)
  const checkIssues = checks.flatMap((check) => auditCheck(report, cell, check))
  if (checkIssues.length > 0) return checkIssues
  if (status === 'failed' || problem !== null) {
    const what = `cannot run: ${oneLine(shortProblem ?? problem ?? '')}`
    const remedy = isAppCell(cell) ? 'correct its code' : 'correct its commands'
    return [{ ...issue('run', what, remedy), line: cell.line + problemLine }]
  }
  if (absent !== undefined && !verdicts.some(({ kind }) => kind === 'held')) {
    const remedy = 'make a check or search in it hold, or remove occurs='
    return [issue('run', 'has occurs=, which needs a property that holds, but none does', remedy)]
  }
  if (absent !== undefined) {
    const remedy = 'change its commands so that the event occurs, or correct occurs='
    return [issue('run', `is missing an event: ${absenceText(absent)}`, remedy)]
  }
  if (!updates && isOutdated === true) {
    const cited = claimsCiting(lesson, cell)
    const what =
      'has the recorded verdicts, but the rest of its output differs from what another release recorded'
    const review = cited.length === 0 ? '' : `; then check the numbers in ${cited.join(', ')}`
    const remedy = `"audit ${lesson.id} --update" records the new output${review}`
    return [{ ...issue('output', what, remedy), isAdvice: allowsRewording }]
  }
  if (updates || matches === true) return []
  const what =
    cell.expected === null || cell.expected === ''
      ? 'has no output yet'
      : 'prints different output from what the lesson records'
  return matches === null && cell.expected === null && cell.kind === 'ts'
    ? []
    : [issue('output', what, `"audit ${lesson.id} --update" records the new output`)]
}

/** Returns the ids of the claims that take their numbers from this cell. */
function claimsCiting(lesson: Lesson, { id }: Cell): string[] {
  return cellsOf(lesson).flatMap((one) =>
    one.kind === 'claim' && one.proof.some(({ part, cell }) => part === 'numbers' && cell === id)
      ? one.id
      : [],
  )
}

/** A recording of the wrong verdict would match, so each check of a `ts app` block must also end as it expects. */
function auditCheck(report: IssueReporter, cell: Cell, check: AppResult): LessonIssue[] {
  if (isExpected(check)) return []
  const { name, place, verdict } = check
  const issue = (at: SourceLine | null, what: string, remedy: string): LessonIssue[] => [
    report.issue(
      cell.line + (at?.line ?? 0),
      'run',
      `the check "${name}" of the cell ${cell.id} ${what}`,
      remedy,
    ),
  ]
  switch (verdict.kind) {
    case 'error':
      return issue(verdict.place ?? place, `cannot run: ${verdict.text.text}`, 'correct its code')
    case 'gaveUp':
      return issue(place, `gave up, because ${verdict.reason.text}`, 'allow fewer requests or faults')
    case 'held':
      return issue(place, 'holds, but expects a violation', 'correct its code, or remove expect')
    case 'violated':
      return issue(
        place,
        `violates ${verdict.invariant}`,
        `correct its code, or write expect: '${verdict.invariant}'`,
      )
  }
}

/** Flattens a scenario error, which has a caret under the offending line, into one line. */
function oneLine(problem: string): string {
  return problem.replace(/\n *\^ */, ': ').replace(/\s+/g, ' ')
}

/** Checks that each challenge starts out unsolved and that its reference solution solves it. */
export function challengeIssues(lesson: Lesson, notebook: LessonRun): readonly LessonIssue[] {
  const report = new IssueReporter(lesson.file)
  return cellsOf(lesson).flatMap((cell): LessonIssue[] => {
    if (cell.kind !== 'challenge') return []
    const issue = (message: string, remedy: string) => [report.issue(cell.line, 'challenge', message, remedy)]
    const { problem, shortProblem } = notebook.run(cell.id)
    if (problem !== null)
      return issue(`it cannot begin: ${oneLine(shortProblem ?? problem)}`, 'correct the commands below ----')
    if (notebook.challengeState() === null)
      return issue('it has no setup', 'put ---- below the task, and then a cluster command')
    if (notebook.challengeState()?.done !== false)
      return issue('its setup already reaches the goal', 'begin with fewer commands')
    try {
      for (const line of cell.solution) notebook.prompt(line)
    } catch (error) {
      return issue(
        `its solution cannot run: ${(error as Error).message}`,
        'correct the lines after "solution:"',
      )
    }
    const state = notebook.challengeState()
    if (state?.done === true && state.steps > cell.steps)
      return issue(`its solution takes ${state.steps} steps`, 'correct the solution, or property= and steps=')
    return state?.done === true
      ? []
      : issue(
          `its solution does not reach the goal: ${state?.says ?? ''}`,
          'correct the solution, or property= and steps=',
        )
  })
}
