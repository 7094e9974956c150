/** Rewrites the title of a fold as HTML, because other programs don't read Markdown inside `<summary>`. */

import type { Token } from 'marked'
import { childrenOf, lexInline } from '../../core/draw/markdown/lexer.ts'

/** A noncharacter takes the place of the `<` in our own tags, which the sanitizer would escape. */
const MASK = '\ufdd2'
const MASKED_TAG = new RegExp(`${MASK}(?=/?(?:code|strong|em|del|span)>)`, 'g')

/** Returns HTML with masked tags. Formulas, images and the author's own tags are left to the sanitizer. */
export function summaryHtml(markdown: string): string {
  return lexInline(markdown).map(tokenHtml).join('')
}

/** Call it on the sanitized document. None of these tags can have an attribute or run anything. */
export function unmaskTags(markdown: string): string {
  return markdown.replace(MASKED_TAG, '<')
}

function tokenHtml(token: Token): string {
  const inside = (): string => childrenOf(token).map(tokenHtml).join('')
  switch (token.type) {
    case 'codespan':
      return element('code', literal(token['text']))
    case 'strong':
    case 'em':
    case 'del':
      return element(token.type, inside())
    case 'link':
      // A click on the title has to open the fold.
      return token['href'].endsWith(token['text']) ? inside() : `${inside()} (${literal(token['href'])})`
    case 'escape':
      return token['text'] === '$' ? DOLLAR : literal(token['text'])
    case 'text':
      return token.raw.replaceAll('$', DOLLAR)
    default:
      return token.raw
  }
}

/** Jupyter looks for a formula between any two dollar signs, unless they are in different elements. */
const DOLLAR = element('span', literal('$'))

function element(tag: string, html: string): string {
  return `${MASK}${tag}>${html}${MASK}/${tag}>`
}

function literal(text: string): string {
  return text.replace(/[&<>$\\`*[\]]/g, (sign) => `&#${sign.charCodeAt(0)};`)
}
