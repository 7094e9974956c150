/** Prepares Markdown for other programs: embeds its images, and keeps its formulas apart from other dollar signs. */

import type { Token } from 'marked'
import { IMAGE_TAG, taggedImage } from '../../core/draw/markdown/extensions.ts'
import { standardLexer } from '../../core/draw/markdown/lexer.ts'
import { FORMULA, formulaOf } from '../../core/draw/media/formulaSyntax.ts'
import { typeset } from '../../core/draw/media/typeset.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import type { Embed } from '../../lessons/format/media/documentImages.ts'
import { embeddedImage } from '../../lessons/format/media/findImage.ts'
import { safeMarkdown, tokensOf } from './safeMarkdown.ts'

const IMAGE = String.raw`!\[(?:[^[\]]|\[[^[\]]*\])*\](?:\((?:[^()]|\([^()]*\))*\)|\[[^[\]]*\])?`
const MEDIA = new RegExp(String.raw`${IMAGE}|${IMAGE_TAG}|${FORMULA}|\\.|\$`, 'gs')

/** Noncharacters, which pass through the sanitizer, enclose the index of a text that has been set aside. */
const PLACEHOLDER = /\ufdd0(\d+)\ufdd1/g

/** Returns sanitized Markdown. Jupyter takes any two dollar signs for a formula, even escaped ones. */
export function portableMarkdown(
  markdown: string,
  viewer: 'any' | 'jupyter' = 'any',
  embed: Embed = embeddedImage,
): string {
  if (!/!\[|\$|<img|\\(?:[([]|begin)/.test(markdown)) return safeMarkdown(markdown)
  const aside: string[] = []
  const setAside = (text: string): string => `\ufdd0${aside.push(text) - 1}\ufdd1`
  const restore = (text: string): string => text.replace(PLACEHOLDER, (_, i: string) => aside[Number(i)]!)
  const masked = markdown
    .replace(/[\ufdd0\ufdd1]/g, '')
    .replace(/\$|!(?=\[)|<(?=img)|\\(?=[([]|begin)/g, setAside)
  const literal = new Set(tokensOf(masked).flatMap((token) => literalPart(token).match(PLACEHOLDER) ?? []))
  const text = masked.replace(PLACEHOLDER, (one) => (literal.has(one) ? one : restore(one)))
  const lexer = standardLexer()
  lexer.lex(text)
  const dollar = (): string => (viewer === 'jupyter' ? setAside('<span>\\$</span>') : '\\$')
  const prepared = text.replace(MEDIA, (found, at: number) => {
    if (found === '$' && viewer === 'any' && /\d/.test(text[at + 1] ?? '')) return found
    if (found === '$' || found === '\\$') return dollar()
    if (/^\\.$/s.test(found)) return found
    if (/^[$\\]/.test(found)) {
      const formula = formulaOf(found)
      if (typeof typeset(formula) === 'string') return found.replace(/\\?\$/g, dollar)
      // Other programs know only dollar signs as delimiters.
      const sign = formula.isDisplay ? '$$' : '$'
      const written = found.startsWith('$') ? found : sign + formula.tex.trim() + sign
      // TeX ignores these spaces, and without them the sanitizer would escape a tag or a link.
      return written.replace(/<(?!\s)|\](?=[(:])/g, '$& ')
    }
    const image = taggedImage(found) ?? lexer.inlineTokens(found)[0]
    if (image?.type !== 'image') return found.replace(/\\?\$/g, dollar)
    const source = embed(restore(image['href']))
    if (source === null) return image['text'].replace(/\\?\$/g, dollar)
    const alt = escapeXml(restore(image['text'])).replace(/[|`$\\[\n]/g, (one) => `&#${one.charCodeAt(0)};`)
    // Some viewers refuse an SVG in Markdown's own syntax. A tag alone on its line would start a block of HTML.
    return setAside(`<span><img src="${source}" alt="${alt}"></span>`)
  })
  const safe = restore(
    safeMarkdown(prepared.replace(PLACEHOLDER, (one) => (literal.has(one) ? restore(one) : one))),
  )
  // Sanitizing can turn code into text, and so uncover an image.
  return tokensOf(safe).some(({ type }) => type === 'image') ? safe.replaceAll('![', '!\\[') : safe
}

/** Returns the part of a token in which Markdown has no effect: code, or an address that isn't also TeX. */
function literalPart(token: Token): string {
  if (token.type === 'code' || token.type === 'codespan') return token.raw
  return 'href' in token && !/[\\{}]/.test(token.href) ? token.href : ''
}
