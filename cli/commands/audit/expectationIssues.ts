/** Holds a lesson's cells to their `expect=` settings and `# Expect:` comments, with the test that `run` applies to a notebook. */
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { IssueReporter, type LessonIssue } from '../../../src/lessons/format/rules/lessonIssue.ts'
import { testCell } from '../../../src/lessons/notebook/testCell.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import { expectationsOf } from '../../../src/lessons/run/expectations.ts'
import { newSession } from '../../course/kernels/newSession.ts'

/** Unlike in a notebook, a cell without that comment may have any verdict. */
export function expectationIssues(lesson: Lesson, states: readonly CellState[]): LessonIssue[] {
  const report = new IssueReporter(lesson.file)
  return states.flatMap(({ cell, status, verdicts }) => {
    if (cell.kind !== 'scenario' || status !== 'done' || cell.recording !== undefined) return []
    const unmet = verdicts.find(({ isExpected }) => isExpected === false)
    if (unmet !== undefined)
      return report.issue(
        cell.line,
        'run',
        `the cell ${cell.id} doesn't meet its "expect=" for ${unmet.property}`,
        'correct the protocol, the commands or that setting',
      )
    const expectations = expectationsOf(cell)
    if (typeof expectations === 'string')
      return report.issue(cell.line, 'run', `the cell ${cell.id} has an invalid "# Expect:"`, expectations)
    if (expectations.every(({ verdict }) => verdict === null)) return []
    return [...testCell(lesson, cell, newSession)]
      .filter(({ outcome }) => outcome !== 'passed')
      .map(({ line, setting, says }) =>
        report.issue(
          line,
          'run',
          `the cell ${cell.id} doesn't meet its "# Expect:"${setting && ` with ${setting}`}: ${says[0]}`,
          'correct the protocol, the commands or that comment',
        ),
      )
  })
}
