/** Checks the HTML tags in Markdown. */
import { type PlacedTag, unbalancedTags } from '../../../core/draw/markdown/balanceTags.ts'
import { UNCLOSED_COMMENT } from '../../../core/draw/markdown/htmlTags.ts'
import { rowAt } from '../../../core/draw/markdown/placeTokens.ts'
import { IssueReporter, type LessonIssue } from './lessonIssue.ts'

/** Markdown that is rendered on its own, with the line of `source` on which it starts at the earliest. */
export interface Text {
  readonly markdown: string
  readonly line: number
}

const MAX_PER_TEXT = 20

/** Reports each tag that lacks its partner. */
export function tagIssues(file: string, source: string, texts: readonly Text[]): LessonIssue[] {
  const report = new IssueReporter(file)
  const lines = source.split('\n')
  return texts.flatMap(({ markdown, line }) =>
    unbalancedTags([markdown])
      .slice(0, MAX_PER_TEXT)
      .map((tag) => {
        const row = rowAt(markdown, tag.from)
        const words = markdown.split('\n')[row]?.trim() ?? ''
        const found = lines.findIndex((one, i) => i + 1 >= line + row && one.includes(words))
        return report.issue(found < 0 ? line : found + 1, 'markdown', ...describe(tag))
      }),
  )
}

function describe({ name, isEnd }: PlacedTag): [message: string, remedy: string] {
  const fix = (how: string): string => `${how}, or write it as code between backticks`
  if (name === UNCLOSED_COMMENT)
    return ['this comment has no end, so only the rest of its paragraph is left out', fix('end it with -->')]
  if (isEnd) return [`this </${name}> has no <${name}>, so it is shown as text`, fix('remove it')]
  if (name === 'summary')
    return [
      'this <summary> is not the title of a fold, so it is shown as text',
      'write <details><summary>TITLE</summary>',
    ]
  return [`this <${name}> is never closed, so it is shown as text`, fix(`add </${name}>`)]
}
