/** A claim as styled lines: what people say, whether it is true, and which runs show it. */

import { type Line, plain, type Tone, toned } from '../../../src/base/view.ts'
import { renderMarkdown } from '../../../src/draw/markdown.ts'
import { justify, wrapSpans } from '../../../src/draw/wrap.ts'
import type { ClaimCell, ClaimVerdict } from '../../../src/lesson/lesson.ts'
import { claimWords, listed, VERDICT_WORDS } from '../../../src/notebook/claimWords.ts'
import { type CellLook, INDENTED, indent } from './cellParts.ts'

/** The sign before a verdict, and its tone. */
export const VERDICT_LOOKS: { readonly [verdict in ClaimVerdict]: readonly [mark: string, Tone] } = {
  true: ['✓ ', 'good'],
  cond: ['○ ', 'warn'],
  imprecise: ['○ ', 'warn'],
  false: ['✗ ', 'bad'],
  opinion: ['', 'strong'],
}

export function claimLines(cell: ClaimCell, look: CellLook, width: number): Line[] {
  const running = look.isRunning ? toned('warn', 'running ...') : []
  return [
    justify(toned('strong', 'Is this true?'), running, width),
    ...indent(renderMarkdown(cell.statement, width - 2)),
    plain(''),
    ...verdictLines(cell, look, width),
  ]
}

function verdictLines(cell: ClaimCell, { state, ranBefore, missing }: CellLook, width: number): Line[] {
  if (state.status === 'failed' && missing.length === 0)
    return [
      ...wrapSpans(toned('bad', 'Not shown by the cells as they are now:'), width, INDENTED),
      ...state.unproven.flatMap((what) => wrapSpans(plain(what), width, INDENTED)),
    ]
  if (state.status !== 'done' && !ranBefore)
    return wrapSpans(plain(`Run ${listed(missing)} to find out.`), width, INDENTED)
  const [mark, tone] = VERDICT_LOOKS[cell.verdict]
  const verdict = toned(tone, `${mark}${VERDICT_WORDS[cell.verdict]}`)
  return wrapSpans([...verdict, ...plain([' ', claimWords(cell).join(' ')].join(''))], width, INDENTED)
}
