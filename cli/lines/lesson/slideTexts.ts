/** Selects the prose that a lesson's slides keep: whatever its figures and questions can't be understood without. */

import type { Token } from 'marked'
import { t } from '../../../src/core/base/text/language.ts'
import { allTokens, lex, lexBlocks } from '../../../src/core/draw/markdown/lexer.ts'
import { drawingsOf } from '../../../src/lessons/format/figure/drawings.ts'

const EXHIBITS = ['code', 'formula', 'formulaBlock', 'list', 'table', 'image']

/** The text around a piece of prose, by which a term's definition is told from its other uses. */
export interface ProseContext {
  /** The prose above it. */
  readonly before: string
  /** The sources of the cells below it. */
  readonly after: string
  /** Whether it begins the lesson or a section. */
  readonly isOpening: boolean
}

/**
 * Returns the Markdown of each slide. It keeps code, formulas, lists, tables, pictures and definitions, each with the
 * subheading and the paragraph that introduce it. It also keeps an opening paragraph, which sets the problem, and
 * the paragraph above a definition, which often continues it.
 */
export function selectSlideTexts(markdown: string, { before, after, isOpening }: ProseContext): string[] {
  let earlier = before
  let heading = ''
  let omittedAbove: string | null = null
  return groupBlocks(markdown).flatMap((blocks) => {
    const text = blocks.map(({ raw }) => raw.trim()).join('\n\n')
    if (blocks[0]!.type === 'heading') {
      heading = `${text}\n\n`
      omittedAbove = null
      return []
    }
    if (isTryIt(blocks[0]!)) return []
    const isDefinition = blocks.some((one) => definesTerm(one, earlier, after))
    const isKept = (isOpening && earlier === before) || isDefinition || blocks.some(isExhibit)
    earlier += text
    const texts = isDefinition && omittedAbove !== null ? [omittedAbove, text] : [text]
    omittedAbove = isKept ? null : text
    if (!isKept) return []
    const slides = texts.with(0, heading + texts[0])
    heading = ''
    return slides
  })
}

/** Returns the last code block or formula in a slide's text, which a question below it may need. */
export function findListing(markdown: string): string | null {
  return lexBlocks(markdown).findLast(isListing)?.raw ?? null
}

/** A block stays with the paragraph above it if that ends in a colon. A list or a formula always does. */
function groupBlocks(markdown: string): Token[][] {
  const groups: Token[][] = []
  for (const block of lex(markdown)) {
    if (block.type === 'space' || block.type === 'html') continue
    const above = groups.at(-1)?.at(-1)
    const continues =
      above?.type === 'paragraph' &&
      block.type !== 'heading' &&
      (/[:：]\s*$/.test(above.raw) || block.type === 'list' || isListing(block))
    if (continues) groups.at(-1)!.push(block)
    else groups.push([block])
  }
  return groups
}

function isListing({ type, raw }: Token): boolean {
  if (type === 'code') return drawingsOf({ kind: 'prose', markdown: raw, line: 1 }).length === 0
  return type === 'formulaBlock'
}

/** A paragraph labeled "Try it" sets a task for a reader at a keyboard, which an audience can't do. */
function isTryIt({ raw }: Token): boolean {
  const label = /^\*\*(.+?)\.?\*\*/.exec(raw)?.[1]
  return label === 'Try it' || label === t('Try it')
}

function isExhibit(block: Token): boolean {
  return allTokens([block]).some(({ type }) => EXHIBITS.includes(type))
}

/** A bold phrase is always a definition. Italics and code are if they first appear here, and a later cell uses them. */
function definesTerm(block: Token, before: string, after: string): boolean {
  return allTokens([block]).some((token) => {
    if (token.type !== 'em' && token.type !== 'codespan') return token.type === 'strong'
    const term = String(token['text']).toLowerCase()
    return !before.toLowerCase().includes(term) && after.toLowerCase().includes(term)
  })
}
