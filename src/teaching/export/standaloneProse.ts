/** Rewrites a lesson's prose for a Markdown file that other programs read, away from the course. */

import type { Token } from 'marked'
import { citedSource } from '../../core/draw/markdown/citations.ts'
import { isFoldTag } from '../../core/draw/markdown/extensions.ts'
import { htmlTokens, isComment, tagOf } from '../../core/draw/markdown/htmlTags.ts'
import { lessonLabel } from '../../core/draw/markdown/lessonLinks.ts'
import { lexBlocks } from '../../core/draw/markdown/lexer.ts'
import {
  applyEdits,
  type Edit,
  type PlacedToken,
  placeTokens,
  unlink,
} from '../../core/draw/markdown/placeTokens.ts'
import type { Embed } from '../../lessons/format/media/documentImages.ts'
import { SHARED_PROGRAM } from '../../lessons/format/pages/sharedProgram.ts'
import { anchorOf, percentDecode, plainHeading } from '../../lessons/format/structure/headings.ts'
import { portableMarkdown } from '../html/portableMarkdown.ts'
import { summaryHtml, unmaskTags } from './summaryHtml.ts'

const MAY_CHANGE = /<|\[/

/** A Jupyter notebook has other anchors than a Markdown file, and a cheat sheet has no list of sources. */
type Destination = 'lesson' | 'jupyter' | 'cheatSheet'

/** Rewrites the folds and comments of a piece of prose. */
export function standaloneProse(markdown: string): string {
  return editTokens(markdown, (placed) =>
    placed.token.type === 'html' ? [...htmlEdits(markdown, placed), ...blankLineAfter(markdown, placed)] : [],
  )
}

/** Finishes and sanitizes a whole document or Jupyter cell, so that no generated text is overlooked. */
export function standaloneDocument(markdown: string, destination: Destination, embed?: Embed): string {
  const text = withoutDeadLinks(markdown, destination)
  const marked = editTokens(text, ({ token, from, to }) => {
    if (!isFoldTag(token) || token.summary === undefined) return []
    const summary = summaryHtml(withoutDeadLinks(token.summary, destination))
    return [{ from, to, text: `<details><summary>${summary}</summary>` }]
  })
  return unmaskTags(portableMarkdown(marked, destination === 'jupyter' ? 'jupyter' : 'any', embed))
}

/** A link into the course becomes text that says where to look. A citation becomes its number. */
function withoutDeadLinks(markdown: string, destination: Destination): string {
  const headings =
    destination === 'jupyter' ? [] : lexBlocks(markdown).filter(({ type }) => type === 'heading')
  const anchors = headings.map(({ raw }) => anchorOf(plainHeading(raw)))
  return editTokens(markdown, (placed) => {
    if (placed.token.type !== 'link') return []
    const href: string = placed.token['href']
    const [source, lesson, exercise] = [citedSource(href), lessonLabel(href), linkedExercise(href)]
    if (source !== null && destination !== 'cheatSheet') return unlink(markdown, placed, ` \\[${source}\\]`)
    if (lesson !== null) return unlink(markdown, placed, ` (${lesson})`)
    if (exercise !== null) return unlink(markdown, placed, ` (\`${SHARED_PROGRAM} check ${exercise}\`)`)
    const isDead = href.startsWith('#') && !anchors.includes(anchorOf(percentDecode(href)))
    return isDead ? unlink(markdown, placed) : []
  })
}

/** Returns the id of the exercise whose task a lesson links to, or null. */
export function linkedExercise(href: string): string | null {
  return /^\.\.\/exercises\/\d+-([\w-]+)\/task\.md$/.exec(href)?.[1] ?? null
}

function editTokens(markdown: string, editsOf: (placed: PlacedToken) => readonly Edit[]): string {
  if (!MAY_CHANGE.test(markdown)) return markdown
  return applyEdits(markdown, placeTokens(markdown, lexBlocks(markdown, MAY_CHANGE)).flatMap(editsOf))
}

function htmlEdits(markdown: string, { from, to }: PlacedToken): Edit[] {
  return [{ from, to, text: htmlTokens(markdown.slice(from, to)).map(portableHtml).join('') }]
}

function portableHtml(piece: Token): string {
  if (isComment(piece)) return ''
  const tag = tagOf(piece)
  if (tag?.name !== 'details') return piece.raw
  return tag.isEnd ? '</details>' : '<details>'
}

/** Other programs read Markdown again only after a blank line. */
function blankLineAfter(markdown: string, { token, parent, to }: PlacedToken): Edit[] {
  const [gap] = /^(?:\n| *)(?=\S)/.exec(markdown.slice(to)) ?? []
  if (!isFoldTag(token) || parent !== null || gap === undefined) return []
  return [{ from: to, to: to + gap.length, text: '\n\n' }]
}
