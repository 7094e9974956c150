/** Draws each transaction's timestamps, and each row's lock and latest commit. */
import type { AnswerPicture } from 'splitbrain/checks'
import { fieldsOf, listOf } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  request: (n) =>
    n % 2 === 0
      ? { to: 'program', body: { type: 'add', item: `o${n / 2 + 1}`, rows: ['x', 'y'] } }
      : { to: 'program', body: { type: 'show', rows: ['x', 'y'] } },
  tip: 'Crash a program while the rows are locked. The next read has to clean up after it.',
  received: {
    add: ({ item }) => ({ status: `adds ${item}`, waits: true }),
    show: () => ({ status: 'reading', waits: true }),
    time_ok: ({ time }) => ({ values: { time } }),
  },
  sent: {
    time_ok: ({ time }) => ({ values: { time } }),
    row({ content }) {
      const { lock = null, writes, data } = fieldsOf(content)
      const { commit, start } = listOf(writes).findLast((write) => write['commit'] !== null) ?? {}
      return {
        status: lock === null ? 'unlocked' : 'locked',
        waits: lock !== null,
        values: { time: commit, items: fieldsOf(data)[String(start)] },
      }
    },
    add_ok: () => ({ status: 'committed', waits: false }),
    refused: () => ({ status: 'aborted', waits: false }),
    show_ok: ({ values }) => ({
      status: 'read',
      waits: false,
      values: { items: Object.values(fieldsOf(values))[0] },
    }),
  },
}
