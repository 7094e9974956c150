/** Collects the lessons and sources that a lesson links to. */

import type { Tokens } from 'marked'
import { t } from '../../core/base/text/language.ts'
import { conventionsNote } from '../../core/draw/algorithm/algorithmWords.ts'
import { parseReference } from '../../core/draw/markdown/citations.ts'
import { plainInline } from '../../core/draw/markdown/inlineSpans.ts'
import { lessonLink } from '../../core/draw/markdown/lessonLinks.ts'
import { allTokens, lex } from '../../core/draw/markdown/lexer.ts'
import { algorithmsOf } from './algorithm/lessonAlgorithms.ts'
import { cellsOf, type Lesson } from './lesson.ts'
import { lessonMedia } from './media/mediaOf.ts'

export type Link =
  /** A related lesson. `why` describes the relationship. */
  | { readonly kind: 'lesson'; readonly lesson: Lesson; readonly why: string }
  /**
   * A source. `text` is the citation or URL. `words` is the link's label, or null if it is the same as
   * `text`.
   */
  | { readonly kind: 'source'; readonly text: string; readonly words: string | null }

/** Returns the related lessons in course order, followed by the images and sources. Missing lessons are omitted. */
export function linksOf(lesson: Lesson, lessons: readonly Lesson[]): readonly Link[] {
  const prose = lesson.parts.flatMap((part) => (part.kind === 'prose' ? [part.markdown] : [])).join('\n')
  const notes = algorithmsOf(lesson).flatMap(({ algorithm }) => conventionsNote(algorithm))
  const links = [prose, ...notes].flatMap(linksIn)
  const linked = new Set(links.map(({ href }) => lessonLink(href)?.id))
  const others = lessons.flatMap((other): Link[] => {
    if (other.id === lesson.id) return []
    const why =
      describeRelation(other, lesson, prose) ?? (linked.has(other.id) ? t('linked in the text') : null)
    return why === null ? [] : [{ kind: 'lesson', lesson: other, why }]
  })
  const urls = links.flatMap(({ href }) => (/^https?:/.test(href) ? [href] : []))
  const texts = new Set([...lesson.sources, ...urls])
  const sources = [...texts].map((text): Link => {
    const reference = parseReference(text)
    if (reference.address !== null)
      return { kind: 'source', text: reference.address, words: plainInline(reference.text) }
    const words = links.find(({ href }) => href === text)?.text ?? text
    return { kind: 'source', text, words: words === text ? null : words }
  })
  const images = lessonMedia(lesson, true).images.map(
    ({ file, description }): Link => ({
      kind: 'source',
      text: file,
      words: t('Image: {description}', { description }),
    }),
  )
  return [...others, ...images, ...sources]
}

/** Returns the links in a Markdown text, in document order. The package's users lack the types of marked. */
export function linksIn(markdown: string): readonly Record<'href' | 'text', string>[] {
  return allTokens(lex(markdown)).filter((token): token is Tokens.Link => token.type === 'link')
}

function describeRelation(other: Lesson, lesson: Lesson, prose: string): string | null {
  if (lesson.needs.includes(other.id)) return t('this lesson builds on it')
  if (
    new RegExp(
      `\\blessons?\\s+(?:\\d{2,}(?:,\\s+|\\s+and\\s+))*${other.number}\\b|第 ${other.number} 课`,
      'i',
    ).test(prose)
  )
    return t('named in the text')
  const claim = cellsOf(other).find((cell) => cell.kind === 'claim' && namesClaim(prose, cell.id))
  if (claim !== undefined) return t('proves the claim {claim}', { claim: claim.id })
  return other.needs.includes(lesson.id) ? t('builds on this lesson') : null
}

export function namesClaim(text: string, claim: string): boolean {
  const escaped = RegExp.escape(claim)
  return new RegExp(`(^|[^\\w-])${escaped}($|[^\\w-])`).test(text)
}
