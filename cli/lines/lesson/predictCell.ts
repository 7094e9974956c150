/** A prediction as styled lines: the question with its answers, and what happens after one was chosen. */

import { type Line, plain, toned } from '../../../src/base/view.ts'
import { renderMarkdown } from '../../../src/draw/markdown.ts'
import { justify, lineWidth, wrapSpans } from '../../../src/draw/wrap.ts'
import type { PredictCell } from '../../../src/lesson/lesson.ts'
import { type CellLook, INDENTED, indent } from './cellParts.ts'

export function predictLines(cell: PredictCell, look: CellLook, width: number): Line[] {
  const { chosen } = look.state
  return chosen === null ? questionLines(cell, look, width) : answerLines(cell, chosen, width)
}

function questionLines(cell: PredictCell, look: CellLook, width: number): Line[] {
  return [
    toned('strong', 'What do you expect?'),
    ...indent(renderMarkdown(cell.question, width - 2)),
    plain(''),
    ...cell.answers.flatMap(({ text }, i) =>
      wrapSpans(inlineOf(text), width, {
        first: look.isPlain ? plain(`  ${i + 1}. `) : [...plain('  '), ...toned('code', `[${i + 1}] `)],
        rest: plain(look.isPlain ? '     ' : '      '),
      }),
    ),
    ...olderAnswer(look, width),
    ...(look.isPlain ? [plain(''), ...wrapSpans(plain(ANSWER_FOLLOWS), width, INDENTED)] : []),
  ]
}

/** Said where a question stands that nobody can answer with a key. */
export const ANSWER_FOLLOWS = 'The answer is at the end of this section.'

/** What was answered when the question had another text. */
function olderAnswer({ state }: CellLook, width: number): Line[] {
  const answer = state.older?.answer ?? null
  if (answer === null) return []
  const words = `To an older text of this question you answered: ${answer}`
  return [plain(''), ...wrapSpans(toned('warn', words), width, INDENTED)]
}

/** Every answer, with the reasons of the right one and of the chosen one. */
export function answerLines(cell: PredictCell, chosen: number | null, width: number): Line[] {
  return [
    toned('strong', chosen === null ? 'What happens' : 'What you expected, and what happens'),
    ...cell.answers.flatMap(({ text, right, reason }, i) => {
      const mark = right ? toned('good', '  ✓ ') : plain('    ')
      const you = i === chosen ? toned('you', '◀ you') : []
      const room = width - (you.length > 0 ? lineWidth(you) + 1 : 0)
      const [first = [], ...rest] = wrapSpans(inlineOf(text), room, {
        first: [...mark, ...plain(`${i + 1} `)],
        rest: plain('      '),
      })
      const hasReason = reason !== '' && (right || i === chosen || chosen === null)
      const margin = plain('        ')
      return [
        you.length > 0 ? justify(first, you, width) : first,
        ...rest,
        ...(hasReason ? wrapSpans(inlineOf(reason), width, { first: margin, rest: margin }) : []),
      ]
    }),
  ]
}

/** Inline Markdown as one line that is not wrapped yet. */
function inlineOf(markdown: string): Line {
  return renderMarkdown(markdown.replace(/\s+/g, ' '), 10_000)[0] ?? []
}
