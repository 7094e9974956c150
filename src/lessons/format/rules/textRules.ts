/** Checks a lesson's text for malformed cells, broken links, images and formulas, and overlong lines. */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Tokens } from 'marked'
import { layOutFlow } from '../../../core/draw/declared/layOutFlow.ts'
import { drawingIn } from '../../../core/draw/declared/parseDrawing.ts'
import { citedSource } from '../../../core/draw/markdown/citations.ts'
import { lessonLink } from '../../../core/draw/markdown/lessonLinks.ts'
import { lex, lexBlocks } from '../../../core/draw/markdown/lexer.ts'
import { placeTokens, rowAt } from '../../../core/draw/markdown/placeTokens.ts'
import { SEPARATOR } from '../../../core/scenario/recording/separator.ts'
import { suggest } from '../../../core/scenario/words.ts'
import { algorithmsOf } from '../algorithm/lessonAlgorithms.ts'
import { lessonNumber } from '../course/currentCourse.ts'
import { drawingsOf } from '../figure/drawings.ts'
import { cellsOf, type Lesson } from '../lesson.ts'
import type { LessonContext } from '../lessonContext.ts'
import { lessonMedia, lineOfProblem, mediaIssue } from '../media/mediaOf.ts'
import { CELL_KINDS, isCell, swallowedKind } from '../readCell.ts'
import { anchorOf, linkableHeadings, percentDecode } from '../structure/headings.ts'
import { isTypoOf } from '../typos.ts'
import { IssueReporter, type LessonIssue } from './lessonIssue.ts'

/** Language tags that mark an ordinary code block rather than a cell. */
const LANGUAGES =
  /^(?:text|txt|tsx?|jsx?|json|ya?ml|sh|bash|console|diff|sql|go|java|rust|python|tla|xml|html|css|toml)$/i
const SHOWN_LINK = /^(?:https?:|mailto:|#|\.\.\/exercises\/\d+-[\w-]+\/task\.md$)/
/** The maximum line width in a lesson's source. Indented list items and fence lines are exempt. */
const MAX_WIDTH = 110
const MAX_CODE_WIDTH = 73
const MAX_FLOW_WIDTH = 76

export class TextRules extends IssueReporter {
  constructor(
    private readonly lesson: Lesson,
    private readonly context: LessonContext,
  ) {
    super(lesson.file)
  }

  /** Reports blocks that were probably meant to be cells but would be displayed as plain text. */
  *cellKinds(): Generator<LessonIssue> {
    for (const { token, line, isNested } of codeBlocks(this.lesson)) {
      const [kind = '', ...words] = (token.lang ?? '').trim().split(/\s+/)
      if (!isNested && kind !== 'ts' && isCell(token.lang ?? '', token.text))
        yield this.issue(
          line,
          'cell kind',
          `this ${kind} is displayed as plain text, because no blank line separates it from the tag above it`,
          'add a blank line after the tag',
        )
      else if (kind === 'question' && !words.some((word) => word.startsWith('id=')))
        yield this.broken(
          line,
          'cell id',
          'this question has no id, so it is displayed as plain text, with its answer',
          'add id=NAME after "question"',
        )
      else if (kind === 'problem' && /^\w+=/.test(words[0] ?? ''))
        yield this.issue(
          line,
          'cell kind',
          'this problem is displayed as plain text',
          'start it at the left margin with "problem id=NAME", and its script, below "----", with "cluster" or "history"',
        )
      else if (kind === 'lab')
        yield this.broken(
          line,
          'cell kind',
          'this lab is displayed as plain text',
          'to make it a cell, start it at the left margin with "lab id=NAME" and a "servers" line',
        )
      else if (kind === 'algorithm' && !isNested)
        yield this.advice(
          line,
          'cell kind',
          'this algorithm has no protocol, so it is displayed as plain text',
          'to make it a card, write "algorithm id=NAME protocol=NAME"',
        )
      else if (/^(?:flow|lanes)$/.test(kind) && /\sid=/.test(token.lang ?? '')) {
        if (isNested || drawingIn(token) === null)
          yield this.broken(
            line,
            'cell kind',
            `this ${kind} block is not a figure of the lesson`,
            isNested ? 'begin its lines at the left margin' : 'add the line "# Figure: CAPTION"',
          )
      } else if (/^(?:flow|lanes)$/.test(kind) && /^# Figure:/m.test(token.text))
        yield this.broken(
          line,
          'cell id',
          `this ${kind} block has no id, so it is displayed as plain text`,
          `add id=NAME after "${kind}"`,
        )
      else if (isNested && CELL_KINDS.includes(kind) && kind !== 'ts')
        yield this.issue(
          line,
          'cell kind',
          `this ${kind} is inside a list or a quote, where no cell runs`,
          'begin its lines at the left margin',
        )
      else if (kind !== '' && !CELL_KINDS.includes(kind) && !LANGUAGES.test(kind)) {
        const intended = CELL_KINDS.find(
          (one) => !['ts', 'question', 'lab', 'algorithm'].includes(one) && isTypoOf(kind, one),
        )
        const looksLikeCell =
          /^\w+=/.test(words[0] ?? '') || /^- \[x\]/m.test(token.text) || SEPARATOR.test(token.text)
        if (intended !== undefined || looksLikeCell)
          yield this.issue(
            line,
            'cell kind',
            `"${kind}" is not a kind of cell, so the block is displayed as plain text${/^- \[x\]/m.test(token.text) ? ', with the right answer' : ''}`,
            intended === undefined ? `write one of ${CELL_KINDS.join(', ')}` : `write ${intended}`,
          )
      }
    }
  }

  *cellEnds(): Generator<LessonIssue> {
    for (const cell of cellsOf(this.lesson)) {
      const next = swallowedKind(cell)
      if (next !== null)
        yield this.issue(
          cell.line,
          'cell kind',
          `this ${cell.kind} has no end, so the ${next} below it is a part of it`,
          'write ``` on the line after its last one',
        )
    }
  }

  *links(): Generator<LessonIssue> {
    const { lesson, context } = this
    const known = [...context.lessons, ...context.others]
    // A longer number, as in "lesson 101" in a short course, is not a reference.
    const digits = Math.max(2, ...known.map(({ number }) => number.length))
    for (const part of lesson.parts) {
      if (part.kind !== 'prose') continue
      const lineAt = (at: number): number => part.line + rowAt(part.markdown, at)
      for (const { token, from: at } of placeTokens(part.markdown, lex(part.markdown))) {
        if (token.type !== 'link') continue
        const { href } = token as Tokens.Link
        const problem = this.deadLink(href, known)
        if (problem !== null) yield this.issue(lineAt(at), 'link', ...problem)
        else if (!SHOWN_LINK.test(href) && lessonLink(href) === null)
          yield this.broken(
            lineAt(at),
            'link',
            `readers get no link to ${href}, because a lesson links only to lessons, tasks and the web`,
            'give its web address, or link to it from a page in pages/',
          )
      }
      for (const { 1: number = '', index } of part.markdown.matchAll(/\blesson\s+(\d{2,})\b/gi)) {
        const remedy = 'link to the lesson by its title, as in [Distributed locks](08-locks.md)'
        if (known.some((one) => [one.number, lessonNumber(one)].includes(number)))
          yield this.issue(
            lineAt(index),
            'link',
            `"lesson ${number}" becomes wrong if the course's lessons are reordered`,
            remedy,
          )
        else if (number.length <= digits)
          yield this.issue(lineAt(index), 'link', `there is no lesson ${number}`, remedy)
      }
    }
  }

  /** A missing image in the prose is a broken link. The other problems fail only a strict audit. */
  *media(text: string): Generator<LessonIssue> {
    const prose = this.lesson.parts.flatMap((part) => (part.kind === 'prose' ? part.markdown : [])).join('')
    for (const one of lessonMedia(this.lesson).problems) {
      const line = lineOfProblem(one, text)
      yield one.isMissing === true && one.raw.startsWith('![') && prose.includes(one.raw)
        ? this.issue(line, 'link', one.problem, one.remedy)
        : mediaIssue(this, line, one)
    }
  }

  /**
   * Returns a description of a broken link and a suggested fix. Returns null if the link resolves or is a
   * valid external URL.
   */
  private deadLink(
    href: string,
    known: readonly Pick<Lesson, 'id' | 'number'>[],
  ): readonly [string, string] | null {
    if (/^https?:/.test(href))
      return URL.canParse(href) ? null : [`${href} is not an address`, 'copy the whole address']
    if (/^mailto:/.test(href)) return null
    const [path = '', heading = ''] = href.split('#')
    const target = path === '' ? this.lesson : this.context.lessons.find((one) => path.endsWith(one.file))
    if (target !== undefined) {
      const headings = linkableHeadings(target).map(anchorOf)
      if (heading === '' || headings.includes(percentDecode(heading))) return null
      const source = citedSource(href)
      if (source !== null)
        return source <= target.sources.length
          ? null
          : [`this lesson has no source ${source}`, 'count the entries of "sources" from 1']
      return [
        `${path === '' ? 'this lesson' : target.file} has no heading #${heading}`,
        suggest(heading, headings, 'link to the lesson without a heading'),
      ]
    }
    if (lessonLink(href) !== null && known.some((one) => path.endsWith(`${one.number}-${one.id}.md`)))
      return null
    if ([path, percentDecode(path)].some((one) => existsSync(join(this.context.folder, one)))) return null
    const files = known.map((one) => `${one.number}-${one.id}.md`)
    return [`${path} does not exist`, suggest(path, files, 'link to the file of a lesson, or to an address')]
  }

  /** Reports lines of code that would wrap in an 80-column terminal. */
  *codeWidth(): Generator<LessonIssue> {
    for (const cell of cellsOf(this.lesson)) {
      if (cell.kind !== 'ts') continue
      for (const [i, line] of cell.source.split('\n').entries())
        if (line.length > MAX_CODE_WIDTH)
          yield this.advice(
            cell.line + 1 + i,
            'width',
            `the line of code has ${line.length} characters, and a terminal of 80 columns shows ${MAX_CODE_WIDTH}`,
            'break it, or give a part of it a name',
          )
    }
  }

  /** Reports flows that an 80-column terminal would describe in sentences. */
  *flowWidth(): Generator<LessonIssue> {
    for (const { drawing, line } of this.lesson.parts.flatMap(drawingsOf))
      if (drawing.picture.shape === 'flow' && layOutFlow(drawing.picture, MAX_FLOW_WIDTH) === null)
        yield this.advice(
          line,
          'width',
          `the arrows and labels of ${drawing.id} find no room in a terminal of 80 columns`,
          'put linked boxes in one row or column, leave an empty place for each corner, or shorten the labels',
        )
  }

  *width(text: string): Generator<LessonIssue> {
    // A card's row can't be broken, and most of it is evidence.
    const cardRows = new Set(algorithmsOf(this.lesson).flatMap(({ source }) => source.split('\n')))
    for (const [i, line] of text.split(/\r?\n/).entries())
      if (
        line.length > MAX_WIDTH &&
        !cardRows.has(line) &&
        !line.startsWith('  - ') &&
        !line.startsWith('```')
      )
        yield this.advice(
          i + 1,
          'width',
          `the line has ${line.length} characters, which is hard to read in an editor or a diff`,
          `break it before ${MAX_WIDTH}`,
        )
  }
}

interface CodeBlock {
  readonly token: Tokens.Code
  readonly line: number
  readonly isNested: boolean
}

/** Yields the code blocks in a lesson's prose, each with its starting line. */
function* codeBlocks({ parts }: Lesson): Generator<CodeBlock> {
  for (const part of parts) {
    if (part.kind !== 'prose') continue
    for (const { token, parent, from } of placeTokens(part.markdown, lexBlocks(part.markdown)))
      if (token.type === 'code') {
        const line = part.line + rowAt(part.markdown, from)
        yield { token: token as Tokens.Code, line, isNested: parent !== null }
      }
  }
}
