/** Reports links and `see=` settings that resolve, but lead the reader to nothing worth the trip. */
import { lessonLink } from '../../../core/draw/markdown/lessonLinks.ts'
import { codeBlocksIn, lex } from '../../../core/draw/markdown/lexer.ts'
import { placeTokens, rowAt } from '../../../core/draw/markdown/placeTokens.ts'
import { textWidth } from '../../../core/draw/wrap.ts'
import { figureNumbers } from '../figure/figureNumbers.ts'
import { cellsOf, type Lesson } from '../lesson.ts'
import type { LessonContext } from '../lessonContext.ts'
import { withoutEvidence } from '../structure/evidence.ts'
import { currentHeading, linkedHeading } from '../structure/headings.ts'
import { markdownOf, outlineOf } from '../structure/outline.ts'
import { IssueReporter, type LessonIssue } from './lessonIssue.ts'

/** A section of only text is nearly empty if it is narrower than this, which is about two sentences. */
const MIN_SECTION_COLUMNS = 200

export class PointerRules extends IssueReporter {
  constructor(
    private readonly lesson: Lesson,
    private readonly context: LessonContext,
  ) {
    super(lesson.file)
  }

  *figures(): Generator<LessonIssue> {
    const labs = cellsOf(withoutEvidence(this.lesson)).filter(({ kind }) => kind === 'lab')
    const visible = new Set([...figureNumbers(this.lesson).keys(), ...labs.map(({ id }) => id)])
    for (const cell of cellsOf(this.lesson))
      if (cell.kind === 'question' && cell.see !== null && !visible.has(cell.see))
        yield this.advice(
          cell.line,
          'link',
          `see=${cell.see} leads to no figure that the lesson shows`,
          'name a numbered figure or a lab, or remove see=',
        )
  }

  *sections(): Generator<LessonIssue> {
    for (const part of this.lesson.parts) {
      if (part.kind !== 'prose') continue
      for (const { token, from } of placeTokens(part.markdown, lex(part.markdown)))
        if (token.type === 'link' && this.leadsToEmptySection(token['href']))
          yield this.advice(
            part.line + rowAt(part.markdown, from),
            'link',
            `the section at ${token['href']} is nearly empty`,
            'link to the section that explains the topic',
          )
    }
  }

  private leadsToEmptySection(href: string): boolean {
    const target = href.startsWith('#')
      ? this.lesson
      : this.context.lessons.find(({ id }) => id === lessonLink(href)?.id)
    if (target === undefined) return false
    const name = linkedHeading(target, href)
    return name !== undefined && isNearlyEmpty(target, currentHeading(target, name) ?? name)
  }
}

/** A section includes its subsections. */
function isNearlyEmpty({ parts }: Lesson, title: string): boolean {
  const outline = outlineOf(parts)
  const heading = outline.find((one) => one.role === 'heading' && one.title === title)
  if (heading?.role !== 'heading') return false
  const below = outline.slice(outline.indexOf(heading) + 1)
  const end = below.findIndex((one) => one.role === 'heading' && one.depth <= heading.depth)
  const section = end < 0 ? below : below.slice(0, end)
  const text = markdownOf(section).trim()
  const hasBlock = section.some(({ role }) => role === 'cell') || codeBlocksIn(text).length > 0
  return !hasBlock && textWidth(text) < MIN_SECTION_COLUMNS
}
