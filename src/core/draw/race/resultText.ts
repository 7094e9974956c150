/** Words the result of a call, so that clipping never hides how two results differ. */
import type { CallResult } from '../../base/app/race.ts'
import {
  counted,
  data,
  joined,
  type LocalizableText,
  label,
  sentence,
} from '../../base/text/localizableText.ts'
import { graphemes } from '../wrap.ts'

type Rows = (CallResult & { kind: 'rows' })['rows']

/** Returns null if there is nothing to say. */
export function wordResult(result: CallResult, maxLength: number): LocalizableText | null {
  switch (result.kind) {
    case 'rows': {
      const { rows } = result
      if (rows.length === 0) return label('no rows')
      if (rows.every(isConstant)) return counted(rows.length, 'row')
      const clipped = rows.map((row) =>
        row.map(([column, value]) => [column, clip(value, maxLength)] as const),
      )
      const text = data(formatRows(clipped, 2 * maxLength))
      return rows.length === 1 ? text : joined([counted(rows.length, 'row'), text], ': ')
    }
    case 'count':
      return counted(result.count, 'row')
    case 'value':
      return data(clip(result.text, maxLength))
    case 'error':
      return sentence`error: ${data(result.text)}`
    case 'rolledBack':
      return sentence`rolled back, after an earlier error`
    case 'deduplicated':
      return sentence`dropped: a message with this id exists`
    case 'deadLetter':
      return sentence`a dead letter, because no attempts are left`
    case 'aborted':
      return sentence`null: aborted, because a watched key has changed`
    case 'done':
      return null
  }
}

/** Words the part of a result in which it differs from another. */
export function wordDifference(result: CallResult, other: CallResult, maxLength: number): LocalizableText {
  if (result.kind === 'value' && other.kind === 'value')
    return data(clipAround(result.text, other.text, maxLength))
  if (result.kind === 'rows' && other.kind === 'rows' && result.rows.length === other.rows.length) {
    const differences = keepDifferences(result.rows, other.rows, maxLength)
    if (differences.length > 0) return data(formatRows(differences, maxLength))
  }
  return wordResult(result, maxLength) ?? data('undefined')
}

/** Removes the middle, because values that are built by appending differ at their ends. */
export function clip(text: string, maxLength: number): string {
  const characters = graphemes(text)
  if (characters.length <= maxLength) return text
  const tail = Math.floor(maxLength / 3)
  return [...characters.slice(0, maxLength - tail - 1), '…', ...characters.slice(-tail)].join('')
}

function clipAround(text: string, other: string, maxLength: number): string {
  const [characters, others] = [graphemes(text), graphemes(other)]
  if (Math.max(characters.length, others.length) <= maxLength) return text
  const difference = characters.findIndex((character, i) => character !== others[i])
  const centered = (difference < 0 ? characters.length : difference) - Math.floor(maxLength / 2)
  const start = Math.max(0, Math.min(centered, Math.max(characters.length, others.length) - maxLength))
  const end = start + maxLength
  return `${start > 0 ? '…' : ''}${characters.slice(start, end).join('')}${end < characters.length ? '…' : ''}`
}

function keepDifferences(rows: Rows, others: Rows, maxLength: number): Rows {
  return rows
    .map((row, i) =>
      row.flatMap(([column, value], at) => {
        const other = others[i]![at]?.[1] ?? ''
        return value === other ? [] : [[column, clipAround(value, other, maxLength)] as const]
      }),
    )
    .filter((row) => row.length > 0)
}

/** The constant of `SELECT 1` says nothing, so its rows are only counted. */
function isConstant(row: Rows[number]): boolean {
  return row.every(([column, value]) => column === '?column?' && value === '1')
}

/** Leaves out whole columns at the end, but never the first. */
function formatRows(rows: Rows, maxLength: number): string {
  let text = ''
  for (const row of rows)
    for (const [i, [column, value]] of row.entries()) {
      const field = `${column}=${value}`
      if (text === '') text = field
      else if (text.length + field.length >= maxLength) return `${text} …`
      else text += `${i === 0 ? ', ' : ' '}${field}`
    }
  return text
}
