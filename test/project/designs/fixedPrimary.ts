/** Passes stage 3: n1 stores the whole state in one key, and copies it to the others, which forward requests. */
import { defineNode } from 'splitbrain'
import { execute } from './contract.ts'

const imageOf = (ctx) => ctx.disk.read('image') ?? { version: 0, data: [], sessions: [] }

function store(ctx, image) {
  ctx.disk.write('image', image)
  ctx.disk.sync()
}

function onRequest(state, { from, op, body }, ctx) {
  if (ctx.self !== 'n1') return ctx.send('n1', { type: 'Forward', request: { from, op, body } })
  const image = imageOf(ctx)
  const [data, sessions] = [new Map(image.data), new Map(image.sessions)]
  if (body.seq > (sessions.get(body.client)?.seq ?? 0)) {
    const { value, result } = execute(data.get(body.key) ?? null, body)
    data.set(body.key, value)
    sessions.set(body.client, { seq: body.seq, result })
    store(ctx, { version: image.version + 1, data: [...data], sessions: [...sessions] })
  }
  state.waiting.push({ from, op, result: sessions.get(body.client).result, version: imageOf(ctx).version })
  copy(state, ctx)
}

function copy(state, ctx) {
  const isSafe = ({ version }) =>
    2 * (1 + ctx.peers.filter((peer) => (state.copied.get(peer) ?? 0) >= version).length) >
    ctx.peers.length + 1
  for (const caller of state.waiting.filter(isSafe)) ctx.reply(caller, { type: 'ok', result: caller.result })
  state.waiting = state.waiting.filter((caller) => !isSafe(caller))
  if (state.waiting.length > 0 && !state.isArmed) ctx.arm('copy', 5)
  state.isArmed ||= state.waiting.length > 0
}

export const server = defineNode({
  start: () => ({ waiting: [], copied: new Map(), isArmed: false }),
  on: {
    ...{ get: onRequest, set: onRequest, del: onRequest, incr: onRequest, cas: onRequest },
    Forward: (state, { body }, ctx) => onRequest(state, body.request, ctx),
    Copy(_, { from, body }, ctx) {
      if (body.image.version > imageOf(ctx).version) store(ctx, body.image)
      ctx.send(from, { type: 'Copied', version: body.image.version })
    },
    Copied(state, { from, body }, ctx) {
      state.copied.set(from, Math.max(state.copied.get(from) ?? 0, body.version))
      copy(state, ctx)
    },
  },
  timers: {
    copy(state, ctx) {
      state.isArmed = state.waiting.length > 0
      if (state.isArmed) ctx.broadcast({ type: 'Copy', image: imageOf(ctx) })
      if (state.isArmed) ctx.arm('copy', ctx.config.heartbeatMs)
    },
  },
})
