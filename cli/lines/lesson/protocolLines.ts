/** Renders a notebook's `ts protocol` block with the line numbers that its errors use. */

import { say } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import { highlight } from '../../../src/core/draw/markdown/highlight.ts'
import { wrapCode } from '../../../src/core/draw/markdown/markdown.ts'
import { wrapAfter } from '../wrapAfter.ts'

export interface ProtocolListing {
  readonly code: string
  /** The number of its first line in the file. */
  readonly line: number
  /** An error, which is shown below its line if that is in this block. */
  readonly problem: { readonly line: number | null; readonly reason: string } | null
}

export function protocolLines({ code, line, problem }: ProtocolListing, width: number): Line[] {
  const rows = highlight(code, 'ts')
  const digits = String(line + rows.length).length
  return rows.flatMap((row, i) => {
    const isFaulty = problem?.line === line + i
    const gutter = (text: string): Line => toned(isFaulty ? 'bad' : 'dim', `${text.padStart(digits)}  `)
    const own = wrapCode(row, width - digits - 2, '').map((one, at) => [
      ...gutter(at === 0 ? String(line + i) : ''),
      ...one,
    ])
    if (!isFaulty) return own
    return [...own, ...wrapAfter(gutter('✗'), toned('bad', say(problem.reason)), width)]
  })
}
