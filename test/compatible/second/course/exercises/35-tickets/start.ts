/** Tickets: your answer. The task is in task.md. */
import { defineNode } from 'splitbrain'

export const server = defineNode<Record<string, never>, { type: 'take' }>({
  /** Runs at the first boot and after every restart. What is still on the disk? */
  start: () => ({}),

  on: {
    take(_state, _message, _ctx) {
      // What does the node have to do?
    },
  },
})
