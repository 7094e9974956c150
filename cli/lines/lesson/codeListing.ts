/** Highlights the code of a cell. */
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { highlight } from '../../../src/core/draw/markdown/highlight.ts'
import { wrapCode } from '../../../src/core/draw/markdown/markdown.ts'
import { isAppCell, type RunCell } from '../../../src/lessons/format/lesson.ts'
import { numberShownLines, shownSource } from '../../../src/lessons/format/setup.ts'

const MARGIN = '    '

/** A `ts app` block has its lines' numbers in the margin, because its pictures and errors refer to them. */
export function listCode(cell: RunCell, width: number): Line[] {
  const code = highlight(shownSource(cell), 'ts')
  if (!isAppCell(cell)) return code.flatMap((line) => wrapCode(line, width, MARGIN))
  return numberShownLines(cell).flatMap(({ number }, i) => {
    const label = `${number} `.padStart(MARGIN.length)
    return wrapCode(code[i] ?? [], width - label.length, '').map((row, part) => [
      ...(part === 0 ? toned('dim', label) : plain(' '.repeat(label.length))),
      ...row,
    ])
  })
}

export function highlightCommand(line: string): Line {
  const [, command = '', rest = '', comment = ''] = /^(\s*[^\s#]*)([^#]*)(.*)$/.exec(line) ?? []
  return [...toned('code', command), ...plain(rest), ...toned('dim', comment)]
}
