/**
 * Converts a lesson's Markdown to sanitized HTML. The author's HTML is never copied: an allowed tag that has
 * its partner is written anew, without attributes, and every other `<` is escaped.
 */

import { Marked, Parser, type Token, type Tokens } from 'marked'
import { currentLanguage } from '../../core/base/text/language.ts'
import type { Line } from '../../core/base/views/view.ts'
import { hasCjk, joinCjkHtml, joinCjkLines } from '../../core/draw/cjk.ts'
import { stripControls } from '../../core/draw/controlCharacters.ts'
import { drawingIn } from '../../core/draw/declared/parseDrawing.ts'
import { balanceInline, balanceTags } from '../../core/draw/markdown/balanceTags.ts'
import { isFoldTag, type SizedImage } from '../../core/draw/markdown/extensions.ts'
import { withFootnotes } from '../../core/draw/markdown/footnotes.ts'
import { highlight } from '../../core/draw/markdown/highlight.ts'
import { htmlTokens, isComment, tagOf, UNCLOSED_COMMENT } from '../../core/draw/markdown/htmlTags.ts'
import { lex, lexInline } from '../../core/draw/markdown/lexer.ts'
import { isAligned } from '../../core/draw/markdown/typedDrawing.ts'
import type { Formula } from '../../core/draw/media/formulaSyntax.ts'
import { formulaHtml, keepPunctuation } from '../../core/draw/media/typeset.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { LIST_PAGES, termId } from '../../lessons/format/pages/siteNames.ts'
import { headingIds, plainHeading } from '../../lessons/format/structure/headings.ts'
import { formerNames } from '../../lessons/format/structure/outline.ts'
import { drawingHtml } from './figure/drawingHtml.ts'
import { type HtmlCell, tableHtml } from './figure/tableHtml.ts'

export interface Heading {
  /** The URL fragment, without the `#`. */
  readonly id: string
  readonly html: string
}

/** A Markdown renderer. Use one per page, because it keeps heading ids unique within the page. */
export interface HtmlWriter {
  /** Renders block content: paragraphs, lists, tables and headings. */
  prose(markdown: string): string
  /** Like `prose`, for one of `shownParts`, in which a fold may stay open. `mark` may add `term` tokens. */
  part(markdown: string, mark?: (tokens: Token[]) => void): string
  /** Renders inline content without wrapping it in a paragraph. */
  inline(markdown: string): string
  /** The level-2 headings rendered so far. */
  readonly headings: readonly Heading[]
  /** The URL fragment and plain text of the headings and folds rendered so far. */
  readonly anchors: readonly { readonly id: string; readonly title: string }[]
}

/** Matches a web, email or telephone address, or a relative one, which has no scheme. */
export const ALLOWED_URL = /^(?:(?:https?|mailto|tel):|[^:/?#]*(?:[/?#]|$))/i

const EMBEDDED = /^data:image\/[\w+]+;base64,/

/** A table cell that is short and entirely bold. */
const MARKED_CELL = /^\*\*[^*]{1,12}\*\*$/

/** Maps the target of a link or image to its address on the page, or to null to render only its text. */
export type Resolve = (href: string, kind: 'link' | 'image') => string | null

/** Keeps links to the web and within the page, which is all that a self-contained page can have. */
export const webLink: Resolve = (href, kind) =>
  kind === 'link' && /^(https?:|mailto:|#)/i.test(href) ? href : null

export function htmlWriter(resolve: Resolve = webLink): HtmlWriter {
  const headings: Heading[] = []
  const anchors: { id: string; title: string }[] = []
  const newId = headingIds()
  // The anchor is inside the fold, because a browser opens the folds around the target of a link.
  const foldAnchor = (summary: string): string => {
    const id = newId(`fold ${summary.replace(/<[^<>]*>|[*`]/g, '')}`)
    anchors.push({ id, title: plainHeading(summary) })
    return `<span id="${id}"></span>`
  }
  const formerAnchors = (comment: string, prefix: string): string =>
    formerNames(comment)
      .map((name) => `<span id="${newId(prefix + name)}"></span>`)
      .join('')
  const address: Resolve = (href, kind) => {
    const url = resolve(href, kind)
    return url !== null && (ALLOWED_URL.test(url) || (kind === 'image' && EMBEDDED.test(url)))
      ? escapeXml(url)
      : null
  }
  const marked = new Marked({
    gfm: true,
    extensions: [
      { name: 'formula', renderer: (token) => formulaHtml(token as Formula) },
      { name: 'formulaBlock', renderer: (token) => `<p>${formulaHtml(token as Formula)}</p>\n` },
      {
        name: 'term',
        renderer: ({ text, term }: Tokens.Generic) =>
          `<a class="term" href="${LIST_PAGES.glossary}#${termId(term.term)}" title="${escapeXml(term.says)}">${escapeXml(text)}</a>`,
      },
    ],
    renderer: {
      html(token: Tokens.HTML | Tokens.Tag) {
        const summary = isFoldTag(token) ? token.summary : undefined
        const pieces = htmlTokens(token.raw).map((piece) => {
          if (isComment(piece)) return formerAnchors(piece.raw, summary === undefined ? '' : 'fold ')
          const isSummaryEnd = summary !== undefined && piece.raw.toLowerCase() === '</summary>'
          return pieceHtml(piece) + (isSummaryEnd ? foldAnchor(summary) : '')
        })
        return pieces.join('')
      },
      code({ text, lang }: Tokens.Code) {
        const drawing = drawingIn({ text, lang })
        return drawing === null ? codeHtml(text, (lang ?? '').split(/[\s{]/)[0] ?? '') : drawingHtml(drawing)
      },
      heading({ depth, text, tokens }: Tokens.Heading) {
        const html = stripControls(this.parser.parseInline(tokens))
        const id = newId(text)
        anchors.push({ id, title: plainHeading(text) })
        if (depth === 2) headings.push({ id, html })
        return `<h${depth} id="${id}">${html}</h${depth}>\n`
      },
      table({ header, rows }: Tokens.Table) {
        const cell = ({ tokens, align }: Tokens.TableCell): HtmlCell => ({
          html: this.parser.parseInline(tokens),
          align,
        })
        const marked = (one: Tokens.TableCell, column: number): HtmlCell =>
          column > 0 && MARKED_CELL.test(one.text) ? { ...cell(one), look: 'marked' } : cell(one)
        return `${tableHtml(
          header.map(cell),
          rows.map((row) => row.map(marked)),
        )}\n`
      },
      // Chinese has no italics.
      em({ text, tokens }: Tokens.Em) {
        return hasCjk(text) && `<strong>${this.parser.parseInline(tokens)}</strong>`
      },
      link({ href, tokens }: Tokens.Link) {
        const words = this.parser.parseInline(tokens)
        const target = address(href, 'link')
        return target === null ? words : `<a href="${target}">${words}</a>`
      },
      image({ href, tokens, width }: SizedImage) {
        const source = address(href, 'image')
        const alt = escapeXml(descriptionOf(tokens))
        return source === null ? alt : `<img src="${source}" alt="${alt}"${width ? ` width="${width}"` : ''}>`
      },
    },
  })
  const part: HtmlWriter['part'] = (text, mark) => {
    const tokens = lex(text)
    mark?.(tokens)
    return withAnchorsInHeadings(joinCjkHtml(stripControls(keepPunctuation(marked.parser(tokens))))).trim()
  }
  return {
    headings,
    anchors,
    part,
    prose: (text) => part(balanceTags(withFootnotes(text))),
    inline(text) {
      const tokens = lexInline(balanceInline(joinCjkLines(text).replace(/\s+/g, ' ').trim()))
      return stripControls(Parser.parseInline(tokens, marked.defaults))
    },
  }
}

/** Renders one of the `htmlTokens`. Text keeps its entities. */
function pieceHtml(piece: Token): string {
  if (piece.type === 'codespan') return `<code>${escapeXml(piece['text'])}</code>`
  const tag = tagOf(piece)
  if (tag === null || tag.name === UNCLOSED_COMMENT)
    return escapeXml(piece.raw).replace(/&amp;(?=#?\w+;)/g, '&')
  return tag.isEnd ? `</${tag.name}>` : `<${tag.name}>`
}

/** An image's description is plain text, without the marks of emphasis and code. */
function descriptionOf(tokens: readonly Tokens.Generic[]): string {
  return tokens
    .map((one) =>
      one.tokens ? descriptionOf(one.tokens) : String(one['text'] ?? one.raw).replaceAll('&amp;', '&'),
    )
    .join('')
}

/** A translated heading keeps its original anchor. Below the heading, it could be inside the fold of an answer. */
function withAnchorsInHeadings(html: string): string {
  if (currentLanguage() === 'en') return html
  return html.replace(
    /(<\/h[1-6]>\n)((?:<span id="[^"]*"><\/span>\n?)+)/g,
    (_, end: string, anchors: string) => anchors.replaceAll('\n', '') + end,
  )
}

/** Source code wraps, but a drawing scrolls, as a table does. */
function codeHtml(text: string, language: string): string {
  const html = linesHtml(highlight(text, language))
  return ['', 'text', 'txt'].includes(language) || isAligned(text)
    ? `<div class="wide" tabindex="0"><pre class="drawing">${html}</pre></div>\n`
    : `<pre class="code">${html}</pre>\n`
}

export function linesHtml(lines: readonly Line[]): string {
  return lines
    .map((line) =>
      line
        .map(({ text, tone }) =>
          tone === 'plain'
            ? escapeXml(text)
            : `<span class="${escapeXml(String(tone))}">${escapeXml(text)}</span>`,
        )
        .join('')
        .trimEnd(),
    )
    .join('\n')
}
