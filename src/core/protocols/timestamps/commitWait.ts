/**
 * Spanner's commit wait (Corbett et al., OSDI 2012, sections 3 and 4.1.2). Each server assigns commit
 * timestamps from a clock with bounded error, and makes a write visible only when its timestamp is guaranteed
 * to be in the past.
 */

import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode, type Message } from '../../node/node.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS, type Tolerance } from '../../world/tolerance.ts'
import { listCell } from '../basics/pictureCells.ts'
import { answered } from '../shared/clients.ts'
import { formatValue, labelBy } from '../shared/labels.ts'
import { assertMillis } from './clockBound.ts'
import { commitWaitPictures } from './commitWaitPicture.ts'
import { externalConsistency, noInversion } from './externalConsistency.ts'

/** The rules that the faulty variants in `timestampVariants.ts` override. */
interface CommitWaitRules {
  /** Returns a write's commit timestamp, given the clock reading and its error bound. */
  date(nowMs: number, epsilonMs: number): number
  /** Returns the time that the local clock must pass before the write becomes visible and is acknowledged. */
  shownAfterMs(dateMs: number, epsilonMs: number): number
  /** Returns true if a read may return a write. `isShown` is true once the write's commit wait is over. */
  mayRead(isShown: boolean): boolean
}

const rules: CommitWaitRules = {
  // Spanner's Start rule: use `TT.now().latest`.
  date: (nowMs, epsilonMs) => nowMs + epsilonMs,
  // Spanner's Commit Wait rule: wait until `TT.now().earliest` is later than the timestamp.
  shownAfterMs: (dateMs, epsilonMs) => dateMs + epsilonMs,
  mayRead: (isShown) => isShown,
}

interface TimestampedValue {
  readonly value: string
  readonly dateMs: number
}

type Put = { readonly type: 'put'; readonly value: string }
type Get = { readonly type: 'get' }

type Config = { readonly epsilonMs: number }

interface State {
  /** The writes that have a timestamp and are still in commit wait, oldest first. */
  waiting: { readonly dateMs: number; readonly put: Message<Put> }[]
}

const readVisible = (ctx: Context) => ctx.disk.read<TimestampedValue>('shown')

function server(rule: CommitWaitRules) {
  /** Commits the writes whose commit wait is over, and sets a timer for the next write. */
  function commitReady(state: State, ctx: Context<Config>): void {
    while (state.waiting.length > 0) {
      const { dateMs, put } = state.waiting[0]!
      // 1. Take the oldest write, and wait until its timestamp is certainly in the past (commit wait).
      const remainingMs = rule.shownAfterMs(dateMs, ctx.config.epsilonMs) - ctx.now()
      // The clock must be strictly past the deadline, so wait one extra millisecond.
      if (remainingMs >= 0) return ctx.arm('wait', remainingMs + 1)
      state.waiting = state.waiting.slice(1)
      // 2. Make the write durable and visible.
      ctx.disk.write('shown', { value: put.body.value, dateMs })
      ctx.disk.sync()
      ctx.output({ type: 'shown', dateMs })
      // 3. Acknowledge it to the client.
      ctx.reply(put, { type: 'put_ok', dateMs })
    }
  }

  return defineNode<State, Put | Get, Config>({
    start: () => ({ waiting: [] }),
    on: {
      put(state, put, ctx) {
        // Keep timestamps strictly increasing, even if two writes arrive at once or the clock is set back.
        const last = state.waiting.at(-1) ?? readVisible(ctx)
        // 1. Choose `TT.now().latest` as the commit timestamp.
        const proposedMs = rule.date(ctx.now(), ctx.config.epsilonMs)
        // 2. Keep timestamps strictly increasing, even if two writes arrive at once or the clock is set back.
        const dateMs = last === null ? proposedMs : Math.max(proposedMs, last.dateMs + 1)
        // 3. Hold the write until its commit wait is over.
        state.waiting = [...state.waiting, { dateMs, put }]
        ctx.output({ type: 'dated', dateMs })
        commitReady(state, ctx)
      },
      /** Returns the latest visible write. A write that is still in commit wait stays hidden. */
      get(state, message, ctx) {
        const next = state.waiting.at(-1)
        const written =
          next === undefined || !rule.mayRead(false)
            ? readVisible(ctx)
            : { value: next.put.body.value, dateMs: next.dateMs }
        ctx.reply(message, { type: 'get_ok', ...(written ?? { value: null, dateMs: null }) })
      },
    },
    timers: { wait: commitReady },
    picture({ waiting }, disk) {
      const { value = EMPTY_TEXT, dateMs = null } = (disk.keys['shown'] ?? {}) as Partial<TimestampedValue>
      const hidden = listCell(waiting.map((write) => `${write.put.body.value} at ${write.dateMs} ms`))
      return { values: { value, timestamp: dateMs, 'in commit wait': hidden } }
    },
  })
}

/** Returns writes that alternate between two servers, late enough for their clocks to have drifted apart. */
function alternatingWrites(gapMs: number): NonNullable<Tolerance['requests']> {
  return Array.from({ length: 12 }, (_, i) => ({
    atMs: 1800 + i * gapMs,
    client: `c${i}`,
    to: `s${1 + (i % 2)}`,
    body: { type: 'put', value: `v${i}` },
  }))
}

export const commitWait = defineProtocol({
  name: 'commit-wait',
  source: "Corbett et al., Spanner: Google's Globally-Distributed Database, OSDI 2012, sections 3 and 4.1.2",
  says: 'servers that timestamp each write and expose it only once that time has definitely passed',
  cluster: ['s1', 's2'],
  rules,
  roles: (rule) => ({ server: server(rule) }),
  params: {
    epsilonMs: { default: 4, says: 'the assumed bound on the error of a clock' },
  },
  assign(names, config) {
    assertMillis('epsilonMs', config['epsilonMs'])
    return assignAlike('server', names, config)
  },
  requests: {
    put: {
      to: 'server',
      fields: { value: 'A' },
      says: 'writes to this server and returns the timestamp',
    },
    get: { to: 'server', fields: {}, says: 'reads from this server and returns the timestamp' },
  },
  properties: [externalConsistency, noInversion, answered],
  // Nothing resynchronizes the clocks, so their drift must stay below `epsilonMs` for the seconds of a run.
  tolerates: [
    { faults: BENIGN_FAULTS, limits: { driftPpm: 1000 }, requests: alternatingWrites(5) },
    { faults: BENIGN_FAULTS, names: ['s1', 's2', 's3'], params: { epsilonMs: 50 } },
    { faults: BENIGN_FAULTS, params: { epsilonMs: 50 }, requests: alternatingWrites(15) },
  ],
  tickMs: 10,
  label: labelBy({
    put_ok: ({ dateMs }) => ['put ok', `timestamp ${dateMs}`],
    get_ok: ({ value, dateMs }) => [
      'returns',
      value === null ? formatValue(value) : `${value}, timestamp ${dateMs}`,
    ],
    dated: ({ dateMs }) => `picks timestamp ${dateMs}`,
    shown: ({ dateMs }) => `commits timestamp ${dateMs}`,
  }),
  pictures: commitWaitPictures,
})
