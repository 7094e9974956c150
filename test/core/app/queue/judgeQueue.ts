/** Judges whether the simulated queue allows real runs of BullMQ, by every reply and the contents after it. */
import { isDeepStrictEqual } from 'node:util'
import { type Choose, listOutcomes } from '../../../../src/core/app/choices.ts'
import type { QueueState } from '../../../../src/core/app/queue/broker.ts'
import {
  createQueueServer,
  type QueueCommand,
  type QueueResult,
  type QueueServer,
  type QueueView,
} from '../../../../src/core/app/queue/createQueueServer.ts'
import { judgeRuns, type Run } from '../recordedRuns.ts'
import { generateOptions } from './generateMoves.ts'

export interface QueueCall {
  readonly connection: string
  readonly event: QueueCommand | { readonly op: 'stall'; readonly id: string } | { readonly op: 'crash' }
  readonly reply: QueueResult
  readonly view: QueueView
}

export const RECORDING = new URL('runs.json.gz', import.meta.url)

export function judgeQueue(runs: readonly Run<QueueCall>[]) {
  return judgeRuns<QueueState, QueueCall>(runs, (seed) => {
    const server = createQueueServer(generateOptions(seed))
    return { start: server.start(0), predict: (state, call) => predict(server, state, call) }
  })
}

function predict(server: QueueServer, before: QueueState, call: QueueCall) {
  return listOutcomes((choose) => simulate(server, before, call, choose)).map(
    ({ result: { state, replies } }) => {
      const reply = replies.find((answer) => 'ok' in answer)?.ok ?? null
      const view = sortView(server.view(state, 0))
      return {
        state,
        answer: JSON.stringify([call.event.op === 'receive' && reply !== null ? 'a delivery' : reply, view]),
        matches: isDeepStrictEqual([reply, view], [call.reply, sortView(call.view)]),
      }
    },
  )
}

function simulate(server: QueueServer, state: QueueState, { connection, event }: QueueCall, choose: Choose) {
  const context = { now: 0, choose }
  if (event.op === 'crash') return server.disconnect(state, connection, context)
  if (event.op !== 'stall') return server.step(state, connection, event, context)
  const action = server.listActions(state, 0).find(({ target }) => target === event.id)
  return action === undefined ? { state, replies: [] } : server.act(state, action, context)
}

function sortView({ pending, deadLetters }: QueueView): QueueView {
  return { pending: pending.toSorted(), deadLetters: deadLetters.toSorted() }
}
