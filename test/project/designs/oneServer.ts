/** Passes stage 2: one server with a log of writes. */
import { defineNode } from 'splitbrain'
import { execute } from './contract.ts'

function apply({ data, sessions }, request) {
  const session = sessions.get(request.client)
  if (session && request.seq <= session.seq) return session.result
  const { value, result } = execute(data.get(request.key) ?? null, request)
  data.set(request.key, value)
  sessions.set(request.client, { seq: request.seq, result })
  return result
}

function onRequest(state, request, ctx) {
  ctx.disk.append('log', request.body)
  ctx.disk.sync()
  ctx.reply(request, { type: 'ok', result: apply(state, request.body) })
}

export const server = defineNode({
  start(ctx) {
    if (ctx.disk.torn('log')) ctx.disk.truncate('log', ctx.disk.records('log').length - 1)
    const state = { data: new Map(), sessions: new Map() }
    for (const request of ctx.disk.records('log')) apply(state, request)
    return state
  },
  on: { get: onRequest, set: onRequest, del: onRequest, incr: onRequest, cas: onRequest },
})
