/** Names the comments in another tool's syntax, because their author may have meant such text to be shown. */
import { findComments } from '../../../core/draw/markdown/comments.ts'
import { rowAt } from '../../../core/draw/markdown/placeTokens.ts'
import { IssueReporter, type LessonIssue } from '../rules/lessonIssue.ts'

const MAX_PER_FILE = 20

export function commentIssues(file: string, source: string): LessonIssue[] {
  const text = source.replace(/\r\n?/g, '\n')
  return findComments(text)
    .filter(({ dialect }) => dialect !== null)
    .slice(0, MAX_PER_FILE)
    .map(({ from, dialect }) =>
      new IssueReporter(file).issue(
        rowAt(text, from) + 1,
        'markdown',
        `this is a comment in the syntax of ${dialect}, so it is left out`,
        'write <!-- TEXT --> for a comment, or put its marks between backticks to show them',
      ),
    )
}
