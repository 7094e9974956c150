/**
 * Snowflake IDs (Twitter, 2010), extended with a durable limit on the timestamps, so that they survive a
 * restart. The fields are decimal digits instead of bits: 1230 is millisecond 12, worker 3, sequence 0.
 */

import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { answered } from '../shared/clients.ts'
import { labelBy } from '../shared/labels.ts'
import { spacedRequests } from '../shared/spacedRequests.ts'
import { snowflakePictures } from './idPicture.ts'
import { globalOrder, localOrder, uniqueIds } from './idProperties.ts'
import { wholeNumber } from './wholeNumber.ts'

/** The rules that the faulty variants in `idVariants.ts` replace. */
interface SnowflakeRules {
  /** Returns the timestamp of the next ID, given the clock and the timestamp of the previous ID. */
  timestamp(nowMs: number, lastMs: number): number
  /** Returns the timestamp to continue with when a millisecond has no sequence numbers left. */
  onOverflow(ms: number): number
  /** Returns the lowest timestamp that a generator may use after it starts. */
  resumeAt(limitMs: number, windowMs: number): number
  /** Makes a new limit durable. */
  forceLimit(ctx: Context<Config>): void
  /** Returns the worker ID that a generator puts into its IDs. */
  workerId(assigned: number): number
}

const rules: SnowflakeRules = {
  timestamp: (nowMs, lastMs) => Math.max(nowMs, lastMs),
  onOverflow: (ms) => ms + 1,
  resumeAt: (limitMs) => limitMs,
  forceLimit: (ctx) => ctx.disk.sync(),
  workerId: (assigned) => assigned,
}

type Config = { readonly worker: number; readonly perMs: number; readonly windowMs: number }

interface State {
  /** The current timestamp, which may be ahead of the clock. */
  ms: number
  /** The next unused sequence number of that timestamp. */
  sequence: number
}

/** Every ID that this generator has issued has a timestamp below the limit. */
const limitOf = (ctx: Context<Config>): number => ctx.disk.read<number>('limit') ?? 0

const generator = (rule: SnowflakeRules) =>
  defineNode<State, { readonly type: 'next' }, Config>({
    start(ctx) {
      // 1. Resume at the stored limit, because any timestamp below it may have been used.
      return { ms: rule.resumeAt(limitOf(ctx), ctx.config.windowMs), sequence: 0 }
    },
    on: {
      next(state, request, ctx) {
        const { worker, perMs, windowMs } = ctx.config
        // 1. Take the clock's time or the previous timestamp, whichever is higher.
        const ms = rule.timestamp(Math.floor(ctx.now()), state.ms)
        if (ms !== state.ms) Object.assign(state, { ms, sequence: 0 })
        // 2. If that millisecond has no sequence numbers left, move on to the next one.
        if (state.sequence === perMs) Object.assign(state, { ms: rule.onOverflow(ms), sequence: 0 })
        // 3. If the timestamp has reached the limit, durably store a new limit one window ahead.
        if (state.ms >= limitOf(ctx)) {
          ctx.disk.write('limit', state.ms + windowMs)
          rule.forceLimit(ctx)
        }
        // 4. Reply with the timestamp, the worker ID and the next sequence number.
        const id = state.ms * 100 + rule.workerId(worker) * 10 + state.sequence++
        ctx.reply(request, { type: 'next_ok', id })
      },
    },
    picture: ({ ms, sequence }, disk, { config }) => ({
      values: {
        worker: rule.workerId(config.worker),
        timestamp: ms,
        'next sequence': sequence,
        'limit on disk': Number(disk.keys['limit'] ?? 0),
      },
    }),
  })

const requests = (gapMs: number) =>
  spacedRequests(
    gapMs,
    Array.from({ length: 30 }, (_, i) => [i % 3 === 0 ? 'g2' : 'g1', { type: 'next' }] as const),
  )

export const snowflake = defineProtocol({
  name: 'snowflake',
  source: 'Twitter, Snowflake, 2010: README and IdWorker.scala',
  says: 'generators that build IDs from a timestamp, a worker ID and a sequence number',
  cluster: ['g1', 'g2'],
  rules,
  roles: (rule) => ({ generator: generator(rule) }),
  params: {
    perMs: { default: 10, says: 'how many sequence numbers a millisecond has, at most 10' },
    windowMs: { default: 100, says: 'how far ahead a generator sets its limit' },
  },
  assign(names, params) {
    if (names.length > 9)
      throw new RangeError('snowflake has one digit for the worker ID, so use at most 9 generators')
    const shared = {
      perMs: wholeNumber('perMs', params['perMs'], 10),
      windowMs: wholeNumber('windowMs', params['windowMs']),
    }
    return Object.fromEntries(
      names.map((name, i) => [name, { role: 'generator', peers: [], config: { ...shared, worker: i + 1 } }]),
    )
  },
  requests: { next: { to: 'generator', fields: {}, says: 'returns a new ID' } },
  properties: [uniqueIds, localOrder, globalOrder, answered],
  tolerates: [
    { faults: BENIGN_FAULTS, requests: requests(40) },
    { faults: BENIGN_FAULTS, params: { perMs: 2, windowMs: 1000 }, requests: requests(20) },
    { faults: BENIGN_FAULTS, params: { perMs: 1, windowMs: 1 }, requests: requests(0) },
  ],
  tickMs: 10,
  label: labelBy({
    next: ['next ID'],
    next_ok: ({ id }) => [`ID ${id}`],
  }),
  pictures: snowflakePictures,
})
