/**
 * Commit wait: servers date their writes by clocks with a bounded error. They show a write only when its date is past by every
 * such clock (Corbett et al., Spanner, OSDI 2012, sections 3 and 4.1.2).
 */
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode, type Message } from '../../node/node.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { answered } from '../shared/clients.ts'
import { mustBeMillis } from './clockBound.ts'
import { externalConsistency, noInversion } from './externalConsistency.ts'

/** The rules of the protocol. Each file in `flawed/` replaces one of them at a time. */
interface CommitWaitRules {
  /** The date of a write. The clock shows `nowMs`, and its error is at most `epsilonMs`. */
  date(nowMs: number, epsilonMs: number): number
  /** The clock must be past this time before a write with this date is shown and its client gets an answer. */
  shownAfterMs(dateMs: number, epsilonMs: number): number
  /** True if a read may return a write. `isShown` says that its date is past and that its client has the answer. */
  mayRead(isShown: boolean): boolean
}

const rules: CommitWaitRules = {
  // Spanner's rule Start: the latest time that it can be now.
  date: (nowMs, epsilonMs) => nowMs + epsilonMs,
  // Spanner's rule Commit Wait: even the earliest time that it can be now is later than the date.
  shownAfterMs: (dateMs, epsilonMs) => dateMs + epsilonMs,
  mayRead: (isShown) => isShown,
}

interface DatedValue {
  readonly value: string
  readonly dateMs: number
}

type Put = { readonly type: 'put'; readonly value: string }
type Get = { readonly type: 'get' }

type Config = { readonly epsilonMs: number }

interface State {
  /** Writes that have a date and are not shown yet, oldest first. */
  waiting: { readonly dateMs: number; readonly put: Message<Put> }[]
}

const shown = (ctx: Context) => ctx.disk.read<DatedValue>('shown')

function server(rule: CommitWaitRules) {
  /** Shows the writes whose date is past, and waits for the next one. */
  function showPast(state: State, ctx: Context<Config>): void {
    while (state.waiting.length > 0) {
      const { dateMs, put } = state.waiting[0]!
      const leftMs = rule.shownAfterMs(dateMs, ctx.config.epsilonMs) - ctx.now()
      // The date must be past and not only reached, so wait one millisecond more.
      if (leftMs >= 0) return ctx.arm('wait', leftMs + 1)
      state.waiting = state.waiting.slice(1)
      ctx.disk.write('shown', { value: put.body.value, dateMs })
      ctx.disk.sync()
      ctx.output({ type: 'shown', dateMs })
      ctx.reply(put, { type: 'put_ok', dateMs })
    }
  }

  return defineNode<State, Put | Get, Config>({
    start: () => ({ waiting: [] }),
    on: {
      put(state, put, ctx) {
        // The dates of a server always grow, also if two writes arrive at once or its clock was set back.
        const last = state.waiting.at(-1) ?? shown(ctx)
        const ownMs = rule.date(ctx.now(), ctx.config.epsilonMs)
        const dateMs = last === null ? ownMs : Math.max(ownMs, last.dateMs + 1)
        state.waiting = [...state.waiting, { dateMs, put }]
        ctx.output({ type: 'dated', dateMs })
        showPast(state, ctx)
      },
      get(state, message, ctx) {
        const next = state.waiting.at(-1)
        const written =
          next === undefined || !rule.mayRead(false)
            ? shown(ctx)
            : { value: next.put.body.value, dateMs: next.dateMs }
        ctx.reply(message, { type: 'get_ok', ...(written ?? { value: null, dateMs: null }) })
      },
    },
    timers: { wait: showPast },
  })
}

export const commitWait = defineProtocol({
  name: 'commit-wait',
  source: "Corbett et al., Spanner: Google's Globally-Distributed Database, OSDI 2012, sections 3 and 4.1.2",
  says: 'servers that date their writes, and wait until a date is past by every clock before they show it',
  cluster: ['s1', 's2'],
  rules,
  roles: (rule) => ({ server: server(rule) }),
  params: {
    epsilonMs: { default: 4, says: 'how far a clock is taken to be from true time at most' },
  },
  assign(names, config) {
    mustBeMillis('epsilonMs', config['epsilonMs'])
    return assignAlike('server', names, config)
  },
  requests: {
    put: {
      to: 'server',
      fields: { value: 'A' },
      says: 'writes the value of this server; the answer has its date',
    },
    get: { to: 'server', fields: {}, says: 'reads the value of this server; the answer has its date' },
  },
  properties: [externalConsistency, noInversion, answered],
  tickMs: 10,
  label(body) {
    const dateMs = String(body['dateMs'])
    if (body.type === 'put') return `put ${String(body['value'])}`
    if (body.type === 'put_ok') return `dated ${dateMs}`
    if (body.type === 'get_ok')
      return body['value'] === null ? EMPTY_TEXT : `${String(body['value'])} of ${dateMs}`
    return body['dateMs'] === undefined ? body.type : `${body.type} ${dateMs}`
  },
})
