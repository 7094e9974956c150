/** Draws the value that each site would return for each key. */
import type { AnswerPicture } from 'splitbrain/checks'
import { letter, listOf } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  cluster: 'a b c d',
  request: (n) => ({
    to: 'site',
    body:
      n % 5 === 4
        ? { type: 'delete', key: 'x' }
        : { type: 'put', key: n % 2 === 0 ? 'x' : 'y', value: letter(n) },
  }),
  outputs: {
    holds({ value }) {
      const rows = listOf<string>(value)
      const valueAt = (key: string) => rows.find((row) => row.startsWith(`${key}=`))?.slice(2) ?? null
      return { status: rows.join(' ') || 'empty', values: { x: valueAt('x'), y: valueAt('y') } }
    },
  },
}
