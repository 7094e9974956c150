/** A bank: your answer. See task.md, and run `splitbrain check book-once`. */
import { defineNode } from 'splitbrain'

export const bank = defineNode<object, { type: 'add'; id: string }>({
  // Given: after a crash, discard a half-written entry and sync the rest.
  start({ disk }) {
    if (disk.torn('ledger')) disk.truncate('ledger', disk.records('ledger').length - 1)
    disk.sync()
    return {}
  },

  on: {
    add(_state, { from, body: { id } }, ctx) {
      // Write your code here. You need only these three calls:
      // ctx.disk.records<string>('ledger')   returns the IDs booked so far
      // ctx.disk.append('ledger', id)        books a payment
      // ctx.disk.sync()                      is fsync
      ctx.send(from, { type: 'added', id, total: 0 })
    },
  },
})
