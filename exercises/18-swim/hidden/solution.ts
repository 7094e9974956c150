/** SWIM: one probe a second, indirect probes through helpers, and suspicions that can be refuted. */
import { type Context, defineNode } from 'splitbrain'

type Status = 'alive' | 'suspect' | 'dead'
type Entry = { status: Status; incarnation: number }
type News = { [member: string]: Entry }

type ToMember =
  | { type: 'ping'; news: News }
  | { type: 'ack'; news: News }
  | { type: 'ask'; member: string; news: News }
  | { type: 'heard'; member: string; news: News }

interface State {
  news: News
  /** The target of the current probe, until it replies. */
  target: string | null
  /** For each member, those that have requested an indirect probe of it. */
  requesters: { [member: string]: string[] }
}

const RANK = { alive: 0, suspect: 1, dead: 2 }

function overrides(one: Entry, own: Entry): boolean {
  if (one.incarnation !== own.incarnation) return one.incarnation > own.incarnation
  return RANK[one.status] > RANK[own.status]
}

function merge(state: State, news: News, ctx: Context): void {
  for (const [name, one] of Object.entries(news)) {
    const own = state.news[name]
    if (own === undefined) continue
    if (name !== ctx.self) {
      if (overrides(one, own)) setEntry(state, name, one, ctx)
    } else if (one.status !== 'alive') {
      own.incarnation = Math.max(own.incarnation, one.incarnation + 1)
    }
  }
}

function setEntry(state: State, name: string, one: Entry, ctx: Context): void {
  const before = state.news[name]!.status
  state.news[name] = one
  if (one.status === before) return
  ctx.output({ type: 'lists', member: name, status: one.status })
  ctx.disarm('suspicion', name)
  if (one.status === 'suspect') ctx.arm('suspicion', 4000, name)
}

function accuse(state: State, name: string, status: Status, ctx: Context): void {
  merge(state, { [name]: { status, incarnation: state.news[name]!.incarnation } }, ctx)
}

export const member = defineNode<State, ToMember>({
  start(ctx) {
    ctx.arm('period', 1000)
    const news: News = {}
    for (const name of [ctx.self, ...ctx.peers]) news[name] = { status: 'alive', incarnation: 0 }
    return { news, target: null, requesters: {} }
  },
  on: {
    ping(state, { from, body }, ctx) {
      merge(state, body.news, ctx)
      ctx.send(from, { type: 'ack', news: state.news })
    },
    ack(state, { from, body }, ctx) {
      merge(state, body.news, ctx)
      if (state.target === from) state.target = null
      for (const requester of state.requesters[from] ?? [])
        ctx.send(requester, { type: 'heard', member: from, news: state.news })
      delete state.requesters[from]
    },
    ask(state, { from, body }, ctx) {
      merge(state, body.news, ctx)
      const requesters = state.requesters[body.member] ?? []
      state.requesters[body.member] = [...requesters.filter((name) => name !== from), from]
      ctx.send(body.member, { type: 'ping', news: state.news })
    },
    heard(state, { body }, ctx) {
      merge(state, body.news, ctx)
      if (state.target === body.member) state.target = null
    },
  },
  timers: {
    period(state, ctx) {
      if (state.target !== null) accuse(state, state.target, 'suspect', ctx)
      state.target = ctx.pick(ctx.peers)
      ctx.send(state.target, { type: 'ping', news: state.news })
      ctx.arm('indirectProbe', 300)
      ctx.arm('period', 1000)
    },
    indirectProbe(state, ctx) {
      if (state.target === null) return
      let others = ctx.peers.filter((name) => name !== state.target)
      for (let count = 0; count < 3 && others.length > 0; count++) {
        const helper = ctx.pick(others)
        others = others.filter((name) => name !== helper)
        ctx.send(helper, { type: 'ask', member: state.target, news: state.news })
      }
    },
    suspicion(state, ctx, name) {
      accuse(state, String(name), 'dead', ctx)
    },
  },
})
