/** Cuts a lesson's prose at its headings and folds, from which every medium derives the lesson's structure. */
import { balanceTexts } from '../../../core/draw/markdown/balanceTags.ts'
import { isFoldTag } from '../../../core/draw/markdown/extensions.ts'
import { placeFootnotes } from '../../../core/draw/markdown/footnotes.ts'
import { isComment } from '../../../core/draw/markdown/htmlTags.ts'
import { lexBlocks } from '../../../core/draw/markdown/lexer.ts'
import { placeTokens, rowAt } from '../../../core/draw/markdown/placeTokens.ts'
import type { Part } from '../lesson.ts'

/** Matches `<!-- formerly: OLD HEADING -->`, which keeps links to a renamed heading working. */
export const FORMER_HEADING = /<!--\s*formerly:\s*(.*?)\s*-->/g

export type Role =
  | { readonly role: 'text' | 'foldEnd' }
  | { readonly role: 'fold'; readonly summary: string | undefined }
  /** A heading includes the comments directly below it, which may give its former names. */
  | { readonly role: 'heading'; readonly depth: number; readonly title: string }

/** A cell, or a slice of prose. */
export type Segment = ((Part & { kind: 'cell'; role: 'cell' }) | (Part & { kind: 'prose' } & Role)) & {
  /** The index of the part that it comes from. */
  readonly index: number
  /** The number of folds around it. The tags of a fold are outside that fold. */
  readonly folds: number
}

const outlines = new WeakMap<readonly Part[], readonly Segment[]>()

/** Returns the segments in order. Their tags are balanced, and their footnotes are in place. */
export function outlineOf(parts: readonly Part[]): readonly Segment[] {
  const known = outlines.get(parts)
  if (known !== undefined) return known
  const outline: Segment[] = []
  let folds = 0
  for (const [index, part] of balanceParts(parts).entries()) {
    if (part.kind === 'cell') outline.push({ ...part, role: 'cell', index, folds })
    else {
      let { line } = part
      for (const slice of slicesOf(part.markdown)) {
        if (slice.role === 'foldEnd') folds--
        outline.push({ kind: 'prose', ...slice, line, index, folds })
        if (slice.role === 'fold') folds++
        line += rowAt(slice.markdown, slice.markdown.length)
      }
    }
  }
  const texts = placeFootnotes(outline.map((segment) => markdownOf([segment])))
  const shown = outline.map((one, i) => (one.kind === 'prose' ? { ...one, markdown: texts[i]! } : one))
  outlines.set(parts, shown)
  return shown
}

/** Returns the parts with the Markdown of their segments. */
export function shownParts(parts: readonly Part[]): readonly Part[] {
  const segments = Map.groupBy(outlineOf(parts), ({ index }) => index)
  return parts.map((part, i) =>
    part.kind === 'prose' ? { ...part, markdown: markdownOf(segments.get(i) ?? []) } : part,
  )
}

/** Returns the parts with each tag that lacks its partner escaped, so that it is shown as text. */
export function balanceParts(parts: readonly Part[]): readonly Part[] {
  const texts = balanceTexts(parts.map((part) => (part.kind === 'prose' ? part.markdown : '')))
  return parts.map((part, i) => (part.kind === 'prose' ? { ...part, markdown: texts[i] ?? '' } : part))
}

export function markdownOf(segments: readonly Segment[]): string {
  return segments.map((segment) => (segment.kind === 'prose' ? segment.markdown : '')).join('')
}

export function formerNames(markdown: string): string[] {
  return Array.from(markdown.matchAll(FORMER_HEADING), ([, name = '']) => name)
}

/** Detects a heading by the name that its author gave it, which a translation keeps as a former name. */
export function isHeading(segment: Segment, depth: number, name?: string): boolean {
  if (segment.role !== 'heading' || segment.depth !== depth) return false
  const names = [segment.title, ...formerNames(segment.markdown)]
  return name === undefined || names.some((one) => one.toLowerCase() === name.toLowerCase())
}

export function isBlank(segment: Segment): boolean {
  return segment.role === 'text' && segment.markdown.trim() === ''
}

const FOLD_TAG = /<\/?details/i
/** Most prose between two cells has neither a heading nor a fold, and needn't be parsed. */
const MAY_HAVE_CUT = /^ {0,3}(?:#|[=-]+\s*$)|<\/?details/im

function slicesOf(markdown: string): (Role & { readonly markdown: string })[] {
  const cuts: { readonly role: Role; readonly from: number; to: number }[] = []
  const tokens = MAY_HAVE_CUT.test(markdown) ? lexBlocks(markdown, FOLD_TAG) : []
  for (const { token, parent, from, to } of placeTokens(markdown, tokens)) {
    const last = cuts.at(-1)
    // A heading is cut out whole, so a fold inside it is left to the renderer.
    if (last !== undefined && from < last.to) continue
    if (isFoldTag(token)) {
      const role: Role = token.fold === 'end' ? { role: 'foldEnd' } : { role: 'fold', summary: token.summary }
      cuts.push({ role, from, to })
    } else if (token.type === 'heading' && parent === null)
      cuts.push({ role: { role: 'heading', depth: token['depth'], title: token['text'] }, from, to })
    else if (last?.role.role === 'heading' && from === last.to + 1 && isComment(token)) last.to = to
  }
  const text = (from = 0, to?: number) => ({ role: 'text', markdown: markdown.slice(from, to) }) as const
  const slices = cuts.flatMap(({ role, from, to }, i) => [
    text(cuts[i - 1]?.to, from),
    { ...role, markdown: markdown.slice(from, to) },
  ])
  return [...slices, text(cuts.at(-1)?.to)].filter((slice) => slice.markdown !== '')
}
