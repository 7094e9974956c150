/** Last unit: your answer. The task is in task.md. */
import { defineNode } from 'splitbrain'

export const server = defineNode<{ given: number }, { type: 'take' }>({
  /** Runs at the first boot and after every restart. Recover durable state from ctx.disk here. */
  start: () => ({ given: 0 }),

  on: {
    take(_state, _message, _ctx) {
      // Choose a number, emit it, and reply. The fields of a request are in message.body.
    },
  },
})
