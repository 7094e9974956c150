/** Renders Markdown for screen readers. */

import type { Token, Tokens } from 'marked'
import { t } from '../../base/text/language.ts'
import { type Line, lineText, plain } from '../../base/views/view.ts'
import { drawingSentences, figureName, sentence } from '../declared/drawingSentences.ts'
import { drawingIn } from '../declared/parseDrawing.ts'
import { spokenLine } from '../spokenText.ts'
import { wrapSpans } from '../wrap.ts'
import { balanceTags } from './balanceTags.ts'
import { withFootnotes } from './footnotes.ts'
import { lex } from './lexer.ts'
import { renderToken } from './markdown.ts'

/** Renders Markdown with spoken labels for headings and code blocks, and one sentence per table row. */
export function markdownForScreenReader(markdown: string, width: number): Line[] {
  return lex(balanceTags(withFootnotes(markdown))).flatMap((token) => {
    const lines = spokenBlock(token, width).map(spokenLine)
    return lines.length === 0 ? [] : [...lines, plain('')]
  })
}

function spokenBlock(token: Token, width: number): Line[] {
  switch (token.type) {
    case 'heading':
      return wrapSpans(plain(t('Section: {title}', { title: words(token as Tokens.Heading) })), width)
    case 'hr':
      return []
    case 'code': {
      const drawing = drawingIn(token as Tokens.Code)
      if (drawing === null) return [plain(t('Code:')), ...renderToken(token, width)]
      const sentences = [sentence(figureName(drawing), drawing.caption), ...drawingSentences(drawing)]
      return sentences.flatMap((text) => wrapSpans(plain(text), width))
    }
    case 'table':
      return rows(token as Tokens.Table).flatMap((row) => wrapSpans(plain(row), width))
    case 'list':
      return (token as Tokens.List).items.flatMap((item, i) => {
        const { ordered, start } = token as Tokens.List
        const number = ordered ? `${Number(start || 1) + i}. ` : ''
        return item.tokens.flatMap((part, n) =>
          part.type === 'text' || part.type === 'paragraph'
            ? wrapSpans(plain(`${n === 0 ? number : ''}${words(part)}`), width)
            : spokenBlock(part, width),
        )
      })
    case 'blockquote':
      return (token.tokens ?? []).flatMap((part) => spokenBlock(part, width))
    default:
      return renderToken(token, width)
  }
}

/** Returns the plain text of a paragraph, heading or table cell, including link targets. */
function words(token: Token | Tokens.TableCell): string {
  const { tokens } = token as Tokens.Generic
  return renderToken({ type: 'paragraph', tokens }, 100_000).map(lineText).join(' ')
}

function rows({ header, rows: all }: Tokens.Table): string[] {
  return all.map(
    (row) => `${row.map((cell, i) => `${words(header[i]!)}: ${words(cell)}`.replace(/^: /, '')).join('; ')}.`,
  )
}
