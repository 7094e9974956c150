/** Reports the misconceptions that a problem's versions fail to catch, because they lead to the right answer. */
import type { Family, Version } from '../format/problem/family.ts'
import type { IssueReporter, LessonIssue } from '../format/rules/lessonIssue.ts'

export function hiddenMistakes(
  family: Family,
  versions: readonly Version[],
  report: IssueReporter,
): LessonIssue[] {
  return family.mistakes.flatMap(({ text, row }, i) => {
    const issue = (message: string, remedy: string): LessonIssue =>
      report.issue(family.line + row, 'problem', message, remedy)
    const position = versions.findIndex(({ key, mistaken }) => mistaken[i] !== key)
    if (position < 0)
      return issue(
        `the mistake "${text}" gives the right answer in every version of ${family.id}`,
        'vary the setup, name a seed that exposes it in seeds=, or remove it',
      )
    if (i > 0 || position < family.shown) return []
    return issue(
      `the first mistake, "${text}", gives the right answer in the versions of ${family.id} that the lesson asks`,
      `start seeds= with ${versions[position]!.seed}, or put the main misconception first`,
    )
  })
}
