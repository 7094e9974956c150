/** Passes stage 4 without a leader or a log: the whole store is one CASPaxos register. */
import { defineNode } from 'splitbrain'
import { execute } from './contract.ts'

const everyone = (ctx) => [ctx.self, ...ctx.peers].sort()
const slotOf = (ctx) => ctx.disk.read('slot') ?? { promised: 0, accepted: 0, data: [], sessions: [] }

function propose(state, ctx) {
  const servers = everyone(ctx)
  const highest = Math.max(state.seen, ctx.disk.read('ballot') ?? 0)
  const ballot = (Math.floor(highest / servers.length) + 1) * servers.length + servers.indexOf(ctx.self)
  ctx.disk.write('ballot', ballot)
  ctx.disk.sync()
  state.round = { ballot, phase: 1, voters: [], best: null, replies: [] }
  for (const server of servers) ctx.send(server, { type: 'Propose', ballot, phase: 1, value: null })
  ctx.arm('retry', [ctx.config.heartbeatMs, 2 * ctx.config.electionMs])
}

function onRequest(state, request, ctx) {
  const waiting = state.waiting.get(request.body.client)
  if (waiting === undefined || waiting.op.n < request.op.n) state.waiting.set(request.body.client, request)
  if (state.round === null) propose(state, ctx)
}

function change({ round, waiting }) {
  const [data, sessions] = [new Map(round.best.data), new Map(round.best.sessions)]
  for (const { body } of waiting.values()) {
    if (body.seq > (sessions.get(body.client)?.seq ?? 0)) {
      const { value, result } = execute(data.get(body.key) ?? null, body)
      data.set(body.key, value)
      sessions.set(body.client, { seq: body.seq, result })
    }
    round.replies.push({ client: body.client, seq: body.seq, result: sessions.get(body.client).result })
  }
  return { data: [...data], sessions: [...sessions] }
}

export const server = defineNode({
  start: () => ({ seen: 0, round: null, waiting: new Map() }),
  on: {
    ...{ get: onRequest, set: onRequest, del: onRequest, incr: onRequest, cas: onRequest },
    Propose(state, { from, body: { ballot, phase, value } }, ctx) {
      state.seen = Math.max(state.seen, ballot)
      if (ballot >= slotOf(ctx).promised) {
        ctx.disk.write('slot', {
          ...(phase === 1 ? slotOf(ctx) : { ...value, accepted: ballot }),
          promised: ballot,
        })
        ctx.disk.sync()
      }
      ctx.send(from, { type: 'Vote', ballot, phase, slot: slotOf(ctx) })
    },
    Vote(state, { from, body: { ballot, phase, slot } }, ctx) {
      const { round } = state
      state.seen = Math.max(state.seen, slot.promised)
      if (round?.ballot !== ballot || round.phase !== phase || slot.promised !== ballot) return
      if (!round.voters.includes(from)) round.voters.push(from)
      if (round.best === null || slot.accepted > round.best.accepted) round.best = slot
      if (2 * round.voters.length <= ctx.peers.length + 1) return
      if (phase === 1) {
        const value = change(state)
        Object.assign(round, { phase: 2, voters: [] })
        for (const server of everyone(ctx)) ctx.send(server, { type: 'Propose', ballot, phase: 2, value })
        return
      }
      for (const { client, seq, result } of round.replies) {
        if (state.waiting.get(client).body.seq !== seq) continue
        ctx.reply(state.waiting.get(client), { type: 'ok', result })
        state.waiting.delete(client)
      }
      state.round = null
      if (state.waiting.size > 0) propose(state, ctx)
      else ctx.disarm('retry')
    },
  },
  timers: { retry: propose },
})
