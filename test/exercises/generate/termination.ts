/** Dijkstra-Scholten termination detection for a diffusing computation. */
import { type Context, defineNode, defineProtocol, type Flaw, type Message, property } from 'splitbrain'

const rules = {
  /** Whether a node may signal its parent, or the root may announce termination. */
  finished: (jobs: number, deficit: number): boolean => jobs === 0 && deficit === 0,
  /** What a node that is already in the tree does about further work. */
  extra: (ctx: Context, from: string): void => ctx.send(from, { type: 'signal' }),
}
type Rules = typeof rules

type Between = { type: 'work'; hops: number } | { type: 'signal' }
type Compute = { type: 'compute'; hops: number }
type Jobs = { jobs: number[]; deficit: number }

/** Queues a job. A node works on one job at a time, for 10 ms. */
function accept(state: Jobs, hops: number, ctx: Context): void {
  state.jobs.push(hops)
  if (state.jobs.length === 1) ctx.arm('finish', 10)
}

/** Ends the current job. If it has hops left, every peer gets a smaller one. */
function finishJob(state: Jobs, ctx: Context): void {
  const hops = state.jobs.shift()!
  if (hops > 0) {
    for (const peer of ctx.peers) {
      ctx.output({ type: 'sent' })
      ctx.send(peer, { type: 'work', hops: hops - 1 })
      state.deficit += 1
    }
  }
  ctx.output({ type: 'done' })
  if (state.jobs.length > 0) ctx.arm('finish', 10)
}

function root(rule: Rules) {
  type State = Jobs & { waiting: Message[] }
  function tryAnnounce(state: State, ctx: Context): void {
    if (state.waiting.length === 0 || !rule.finished(state.jobs.length, state.deficit)) return
    ctx.output({ type: 'terminated' })
    for (const request of state.waiting.splice(0)) ctx.reply(request, { type: 'compute_ok' })
  }
  return defineNode<State, Between | Compute>({
    start: () => ({ jobs: [], deficit: 0, waiting: [] }),
    on: {
      compute(state, request, ctx) {
        ctx.output({ type: 'begin' })
        state.waiting.push(request)
        accept(state, request.body.hops, ctx)
      },
      work(state, { from, body }, ctx) {
        ctx.output({ type: 'got' })
        rule.extra(ctx, from)
        accept(state, body.hops, ctx)
      },
      signal(state, _message, ctx) {
        state.deficit -= 1
        tryAnnounce(state, ctx)
      },
    },
    timers: {
      finish(state, ctx) {
        finishJob(state, ctx)
        tryAnnounce(state, ctx)
      },
    },
    picture: ({ jobs, deficit }) => ({ values: { jobs: jobs.length, deficit } }),
  })
}

function worker(rule: Rules) {
  type State = Jobs & { parent: string | null }
  function tryLeave(state: State, ctx: Context): void {
    if (state.parent === null || !rule.finished(state.jobs.length, state.deficit)) return
    ctx.send(state.parent, { type: 'signal' })
    state.parent = null
  }
  return defineNode<State, Between>({
    start: () => ({ jobs: [], deficit: 0, parent: null }),
    on: {
      work(state, { from, body }, ctx) {
        ctx.output({ type: 'got' })
        if (state.parent === null) state.parent = from
        else rule.extra(ctx, from)
        accept(state, body.hops, ctx)
      },
      signal(state, _message, ctx) {
        state.deficit -= 1
        tryLeave(state, ctx)
      },
    },
    timers: {
      finish(state, ctx) {
        finishJob(state, ctx)
        tryLeave(state, ctx)
      },
    },
    picture: ({ jobs, deficit, parent }) => ({
      values: { jobs: jobs.length, deficit, parent: parent ?? 'none' },
    }),
  })
}

type Counts = { inFlight: number; jobs: number; wrong: string | null }

const notEarly = property<Counts>({
  name: 'NotEarly',
  says: 'the root announces termination only when every node is idle and no work is in flight',
  first: { inFlight: 0, jobs: 0, wrong: null },
  see(now, seen) {
    if (seen.kind !== 'output' || now.wrong !== null) return now
    switch (seen.body.type) {
      case 'begin':
        return { ...now, jobs: now.jobs + 1 }
      case 'sent':
        return { ...now, inFlight: now.inFlight + 1 }
      case 'got':
        return { ...now, inFlight: now.inFlight - 1, jobs: now.jobs + 1 }
      case 'done':
        return { ...now, jobs: now.jobs - 1 }
      case 'terminated':
        if (now.jobs > 0)
          return { ...now, wrong: `termination is announced with ${now.jobs} unfinished job(s)` }
        if (now.inFlight > 0)
          return { ...now, wrong: `termination is announced with ${now.inFlight} work message(s) in flight` }
    }
    return now
  },
  judge: {
    kind: 'always',
    broken({ inFlight, jobs, wrong }) {
      if (inFlight < 0) return 'work arrives that was never sent'
      return jobs < 0 ? 'a job ends that never began' : wrong
    },
  },
})

const announced = property<{ unanswered: number; running: boolean }>({
  name: 'Announced',
  says: 'the root eventually announces termination, and answers every request',
  first: { unanswered: 0, running: false },
  see(now, seen) {
    if (seen.kind === 'invoke') return { ...now, unanswered: now.unanswered + 1 }
    if (seen.kind === 'return') return { ...now, unanswered: now.unanswered - 1 }
    if (seen.kind !== 'output') return now
    if (seen.body.type === 'begin') return { ...now, running: true }
    return seen.body.type === 'terminated' ? { ...now, running: false } : now
  },
  judge: {
    kind: 'atRest',
    broken({ unanswered, running }) {
      if (running) return 'the root never announces termination'
      return unanswered > 0 ? 'a request is never answered' : null
    },
  },
})

export const termination = defineProtocol({
  name: 'termination',
  says: 'the root of a diffusing computation detects its termination with signals and deficits',
  source: 'Dijkstra and Scholten, Termination detection for diffusing computations, 1980',
  cluster: ['root', 'worker1', 'worker2'],
  rules,
  roles: (rule) => ({ root: root(rule), worker: worker(rule) }),
  requests: {
    compute: {
      to: 'root',
      fields: { hops: 2 },
      says: 'starts a computation that spreads for this many hops',
    },
  },
  properties: [notEarly, announced],
  tolerates: [],
  label: (body) => ('hops' in body ? `${body.type} ${body['hops']}` : body.type),
})

export const flaws: Flaw<typeof termination>[] = [
  {
    rule: 'finished',
    name: 'idle',
    says: 'an idle node signals without waiting for its deficit',
    is: (jobs) => jobs === 0,
  },
  {
    rule: 'finished',
    name: 'deficit',
    says: 'a node without a deficit signals although it is busy',
    is: (_jobs, deficit) => deficit === 0,
  },
  { rule: 'extra', name: 'never', says: 'further work is never signalled', is: () => {} },
]
