/** The parts of a group chat that both broadcast protocols share. */
import type { Tolerance } from '../../world/tolerance.ts'
import { formatValue, labelBy } from '../shared/labels.ts'

export type Write = { readonly type: 'write'; readonly text: string }

export const MEMBERS = ['ann', 'bob', 'carl']

/** The workload of random runs, in which some posts are concurrent. The texts must be distinct. */
export const WRITES: NonNullable<Tolerance['requests']> = ['ann', 'bob', 'carl', 'ann', 'ann', 'bob'].map(
  (to, i) => ({
    atMs: 40 * Math.floor(i / 2),
    client: `c${i}`,
    to,
    body: { type: 'write', text: `text ${i}` },
  }),
)

export const chatLabel = labelBy({
  write: ({ text }) => ['write', formatValue(text)],
  post: ({ text }) => ['post', formatValue(text)],
  deliver: ({ text }) => `delivers ${text}`,
  wrote: '',
})
