/** Draws each saga's steps and compensations. */
import type { AnswerPicture } from 'splitbrain/checks'
import { recent } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  tip: 'To see compensations, make a service refuse: cluster saga refuse=s3',
  request: (n) => ({ to: 'orchestrator', body: { type: 'begin', saga: `t${n + 1}` } }),
  outputs: {
    saga: ({ saga, outcome }, step) => ({
      status: String(outcome),
      waits: false,
      values: recent(step, saga, String(outcome), 2),
    }),
  },
  sent: {
    do: ({ saga }, step, service) => ({
      status: `calls ${service}`,
      waits: true,
      values: recent(step, saga, `do ${service}`, 2),
    }),
    undo: ({ saga }, step, service) => ({
      status: `undoes ${service}`,
      waits: true,
      values: recent(step, saga, `undo ${service}`, 2),
    }),
    done: ({ saga }, step) => ({ values: recent(step, saga, 'done', 2) }),
    refused: ({ saga }, step) => ({ values: recent(step, saga, 'refused', 2) }),
    undone: ({ saga }, step) => ({ values: recent(step, saga, 'compensated', 2) }),
  },
}
