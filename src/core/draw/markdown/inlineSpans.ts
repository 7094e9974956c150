/** Converts the markup inside a block of Markdown, such as emphasis, links and images, to styled spans. */

import type { Token, Tokens } from 'marked'
import { attempt } from '../../base/errors.ts'
import { lineText, type Span, type Tone } from '../../base/views/view.ts'
import { joinCjkLines } from '../cjk.ts'
import type { Formula } from '../media/formulaSyntax.ts'
import { formulaText } from '../media/formulaText.ts'
import { imageSpans } from '../media/imageSpans.ts'
import { safeText } from '../wrap.ts'
import { citedSource } from './citations.ts'
import { isFoldTag } from './extensions.ts'
import { decodeEntities, htmlTokens, isComment, scriptText, tagOf } from './htmlTags.ts'
import { lessonLabel } from './lessonLinks.ts'
import { lexInline } from './lexer.ts'

export interface InlineOptions {
  /** A link's target is printed after its text, except on a screen where the user can open links. */
  readonly canOpenLinks?: boolean
  /** The folder that the paths of images are relative to. Default: that of the lessons. */
  readonly imageFolder?: string | undefined
}

/** Converts HTML to its text, without tags and comments. */
export function htmlSpans(source: string, tone: Tone): Span[] {
  return withScripts(htmlTokens(source), (piece) => {
    if (piece.type === 'codespan') return inlineSpans([piece], tone, {})
    const tag = tagOf(piece)
    if (tag?.name === 'br') return [{ text: '\n', tone }]
    return tag !== null || isComment(piece) ? [] : [{ text: safeText(decodeEntities(piece.raw)), tone }]
  })
}

/** Returns the text that a reader of this inline Markdown sees. */
export function plainInline(markdown: string): string {
  return lineText(inlineSpans(lexInline(markdown), 'plain', {}))
}

export function inlineSpans(tokens: readonly Token[], tone: Tone, options: InlineOptions): Span[] {
  return withScripts(tokens, (token) => {
    switch (token.type) {
      case 'strong':
      case 'em':
        return inlineSpans(token.tokens ?? [], tone === 'plain' ? 'strong' : tone, options)
      case 'codespan':
        return [{ text: oneLine(token.text), tone: 'code' }]
      case 'br':
        return [{ text: '\n', tone }]
      case 'link': {
        const link = token as Tokens.Link
        const words = linkText(link, tone, options)
        const source = citedSource(link.href)
        if (source !== null) return [...words, { text: ` [${source}]`, tone: 'dim' }]
        return options.canOpenLinks ? words : [...words, ...linkTarget(link, options)]
      }
      case 'term':
        return [{ text: oneLine(token['text']), tone, href: `#${token['term'].term}` }]
      case 'image': {
        const description = lineText(inlineSpans(token.tokens ?? [], tone, options))
        return imageSpans(description, token.href, options.imageFolder, tone)
      }
      case 'formula':
        return [{ text: oneLine(formulaText(token as Formula).replaceAll('\n', '; ')), tone: 'code' }]
      case 'del': {
        // Without color, only the tildes tell that the words are struck out.
        const tildes: Span = { text: /^~+/.exec(token.raw)![0], tone: 'dim' }
        return [tildes, ...inlineSpans(token.tokens ?? [], 'dim', options), tildes]
      }
      case 'checkbox':
        return []
      case 'html':
        return isFoldTag(token)
          ? [...htmlSpans(token.raw, 'strong'), { text: ' ', tone }]
          : htmlSpans(token.raw, tone)
      case 'escape':
        return [{ text: token.text, tone }]
      default:
        return token.type === 'text' && token.tokens
          ? inlineSpans(token.tokens, tone, options)
          : [{ text: oneLine(decodeEntities('text' in token ? String(token.text) : token.raw)), tone }]
    }
  })
}

/** Converts tokens with `spansOf`, and raises or lowers the text of each superscript and subscript. */
function withScripts(tokens: readonly Token[], spansOf: (token: Token) => readonly Span[]): Span[] {
  const spans: Span[] = []
  // The index in `spans` at which each open script begins.
  const starts: number[] = []
  for (const token of tokens) {
    const tag = tagOf(token)
    if (tag?.name !== 'sup' && tag?.name !== 'sub') {
      for (const span of spansOf(token)) spans.push(span)
    } else if (tag.isEnd) {
      const inside = spans.splice(starts.pop() ?? spans.length)
      const [first] = inside
      if (first !== undefined) spans.push({ text: scriptText(tag.name, lineText(inside)), tone: first.tone })
    } else {
      starts.push(spans.length)
    }
  }
  return spans
}

function linkText(token: Tokens.Link, tone: Tone, options: InlineOptions): Span[] {
  const words = inlineSpans(token.tokens, tone === 'plain' ? 'accent' : tone, options)
  const { href } = token
  return /^https?:\/\//.test(href)
    ? words.map((span) => ({ ...span, href: encodeURI(decodeUrl(href)) }))
    : words
}

/**
 * Returns a link's target in parentheses. Returns an empty list if the link text already contains the target,
 * or if the target is neither a lesson nor a web URL.
 */
function linkTarget({ href, tokens }: Tokens.Link, options: InlineOptions): Span[] {
  const text = lineText(inlineSpans(tokens, 'plain', options))
  const label =
    lessonLabel(href) ?? (/^(?:https?|mailto):/.test(href) ? oneLine(href.replace(/^mailto:/, '')) : null)
  return label === null || text.includes(label) ? [] : [{ text: ` (${label})`, tone: 'dim' }]
}

/** Decodes a URL so that it won't be encoded twice. A malformed URL is returned unchanged. */
function decodeUrl(href: string): string {
  return attempt(() => decodeURI(href), href)
}

function oneLine(text: string): string {
  return joinCjkLines(safeText(text)).replace(/\n/g, ' ')
}
