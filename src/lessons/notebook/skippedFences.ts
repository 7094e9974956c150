/** Finds the blocks of a notebook that look like cells but are shown as listings, and says why they don't run. */

import { phrase, t, tn } from '../../core/base/text/language.ts'
import { commaList } from '../../core/base/text/phrasing.ts'
import { lexBlocks } from '../../core/draw/markdown/lexer.ts'
import { placeTokens, rowAt } from '../../core/draw/markdown/placeTokens.ts'
import { stripProse } from '../format/comments/lessonComments.ts'
import type { Part, SkippedFences } from '../format/lesson.ts'
import { definesProtocol } from './protocolBlocks.ts'

const NESTED = phrase('is inside a list or a quotation, so move it to the margin')
const BELOW_TAG = phrase('needs a blank line above it')
const NO_ID = phrase('has no id, as in ```ts id=NAME')
const NO_MARK = phrase('defines a protocol, so mark it ```ts protocol')
const JAVASCRIPT = phrase('is marked as JavaScript, so write ts')

const MAX_LINES = 5

/** Returns null if every such block runs. */
export function skippedFences(parts: readonly Part[]): SkippedFences | null {
  const skipped = stripProse(parts).flatMap((part) => {
    if (part.kind === 'cell' || (part.problem ?? part.protocol) !== undefined) return []
    if (!/```|~~~/.test(part.markdown)) return []
    return placeTokens(part.markdown, lexBlocks(part.markdown)).flatMap(({ token, parent, from }) => {
      if (token.type !== 'code') return []
      const info = token.lang ?? ''
      const reason = reasonFor(info, token.text, parent !== null)
      const isCell = /^scenario\b|\bid=/i.test(info) || /\b(?:checkApp|defineProtocol)\(/.test(token.text)
      return reason === null ? [] : { reason, isCell, line: part.line + rowAt(part.markdown, from) }
    })
  })
  if (skipped.length === 0) return null
  const reasons = [...Map.groupBy(skipped, ({ reason }) => reason)].map(([reason, blocks]) => {
    const lines = commaList([
      ...blocks.slice(0, MAX_LINES).map(({ line }) => String(line)),
      ...(blocks.length > MAX_LINES ? ['…'] : []),
    ])
    return tn(
      blocks.length,
      'The one at line {lines} {reason}.',
      'Each of those at lines {lines} {reason}.',
      { lines, reason: t(reason) },
    )
  })
  const count = tn(
    skipped.length,
    "{n} block looks like a cell, but doesn't run.",
    "{n} blocks look like cells, but don't run.",
  )
  return { text: [count, ...reasons].join(' '), hasCell: skipped.some(({ isCell }) => isCell) }
}

function reasonFor(info: string, code: string, isNested: boolean): string | null {
  const [language = ''] = info.toLowerCase().split(/\s/)
  const hasId = /\bid=/.test(info)
  if (!definesProtocol(info) && !isNested && code.includes('defineProtocol(')) return NO_MARK
  if (['js', 'javascript'].includes(language)) return hasId ? JAVASCRIPT : null
  if (!['scenario', 'ts', 'typescript'].includes(language)) return null
  if (isNested) return NESTED
  return language === 'scenario' || hasId || definesProtocol(info) ? BELOW_TAG : NO_ID
}
