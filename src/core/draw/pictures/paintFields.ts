/** Lays out fields across steps as a table in which only the changed values stand out. */
import { say, sayLabel } from '../../base/text/language.ts'
import type { FieldsPicture } from '../../base/views/statePicture.ts'
import { type Line, plain, type Tone, toned } from '../../base/views/view.ts'
import { textWidth, wrapSpans } from '../wrap.ts'
import { beside, cell, groupToFit, stackBlocks, widest } from './cells.ts'
import { comparedWords, DOWN } from './fieldsPicture.ts'

/** Long values wrap to this width before the table is split. */
const MIN_VALUE = 14

export function paintFields(picture: FieldsPicture, width: number): Line[] {
  const { points, rows } = picture
  if (rows.length === 0) return [toned('dim', say('no node has any state'))]
  const labels = beside(
    [
      rows.map(({ node }, i) => (rows[i - 1]?.node === node ? [] : cell('strong', node, width >> 2))),
      rows.map(({ field }) => cell('dim', field, width >> 2)),
    ],
    2,
  )
  const room = width - widest(labels) - 1
  const natural = points.map((name, p) =>
    Math.max(textWidth(name), ...rows.map(({ values }) => textWidth(values[p] ?? ''))),
  )
  const totalAt = (limit: number): number => natural.reduce((sum, one) => sum + Math.min(one, limit) + 3, -1)
  let limit = room - 2
  while (limit > MIN_VALUE && totalAt(limit) > room) limit--
  const cells = rows.map(({ values }, r) =>
    values.map((value, p) => {
      const isChanged = p > 0 && value !== values[p - 1]
      const tone: Tone = isChanged
        ? value === DOWN
          ? 'bad'
          : 'warn'
        : p === 0 && value !== null
          ? 'plain'
          : 'dim'
      const text =
        tone === 'plain' && value !== DOWN
          ? comparedWords(picture, r).flatMap((word) => cell(word.tone, word.text))
          : cell(tone, value === DOWN ? sayLabel(DOWN) : (value ?? '·'))
      return wrapSpans(text, limit).map((line, i) => [
        ...(isChanged && i === 0 ? toned(tone, '~ ') : plain('  ')),
        ...line,
      ])
    }),
  )
  const columns = points.map((name, p) => [
    [...plain('  '), ...cell('strong', name, limit)],
    ...cells.flatMap((row) => row[p]!),
  ])
  const blocks = groupToFit(columns, widest, 1, room).map((group) => {
    const shown = group.map((column) => columns.indexOf(column))
    const heights = cells.map((row) => Math.max(...shown.map((p) => row[p]!.length)))
    const filled = (parts: readonly (readonly Line[])[]): Line[] =>
      parts.flatMap((lines, r) => Array.from({ length: heights[r]! }, (_, i) => lines[i] ?? []))
    return beside(
      [
        [[], ...filled(labels.map((label) => [label]))],
        ...shown.map((p) => [columns[p]![0]!, ...filled(cells.map((row) => row[p]!))]),
      ],
      1,
    )
  })
  return stackBlocks(blocks)
}
