/**
 * Segment allocation, as in Meituan's Leaf: generators reserve ranges of IDs from a counter in a database and
 * issue them from memory. Unlike Leaf, a generator doesn't prefetch its next segment.
 */

import { type Context, defineNode, type Message } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { answered } from '../shared/clients.ts'
import { labelBy } from '../shared/labels.ts'
import { spacedRequests } from '../shared/spacedRequests.ts'
import { idSegmentsPictures } from './idPicture.ts'
import { globalOrder, localOrder, uniqueIds } from './idProperties.ts'
import { wholeNumber } from './wholeNumber.ts'

/** The rules that the faulty variants in `idVariants.ts` replace. */
interface SegmentRules {
  /** Makes the database's counter durable before the segment is sent. */
  forceCounter(ctx: Context<DatabaseConfig>): void
  /** Returns whether a segment answers the generator's current request. */
  isAwaited(tag: string, current: string): boolean
}

const rules: SegmentRules = {
  forceCounter: (ctx) => ctx.disk.sync(),
  isAwaited: (tag, current) => tag === current,
}

type Next = { readonly type: 'next' }
type Segment = {
  readonly type: 'segment'
  readonly tag: string
  readonly first: number
  readonly last: number
}
type DatabaseConfig = { readonly step: number }
type Config = { readonly database: string }

const RETRY_MS = 100

const database = (rule: SegmentRules) =>
  defineNode<object, { readonly type: 'reserve'; readonly tag: string }, DatabaseConfig>({
    start: () => ({}),
    on: {
      reserve(_state, { from, body: { tag } }, ctx) {
        // 1. Durably advance the counter by one segment. A duplicate request only wastes IDs.
        const before = ctx.disk.read<number>('counter') ?? 0
        const last = before + ctx.config.step
        ctx.disk.write('counter', last)
        rule.forceCounter(ctx)
        // 2. Send the IDs between the old value and the new one.
        ctx.send(from, { type: 'segment', tag, first: before + 1, last })
      },
    },
    picture: (_state, disk) => ({ values: { counter: Number(disk.keys['counter'] ?? 0) } }),
  })

interface Generator {
  /** The boot count and the number of segments since boot, which together identify a `reserve` request. */
  boot: number
  segments: number
  /** The unused part of the segment, which is empty if `next` exceeds `last`. */
  next: number
  last: number
  /** The requests that are waiting for a segment, oldest first. */
  waiting: Message<Next>[]
}

const tagOf = ({ boot, segments }: Generator): string => `${boot}.${segments}`

function reserve(state: Generator, ctx: Context<Config>): void {
  ctx.send(ctx.config.database, { type: 'reserve', tag: tagOf(state) })
  ctx.arm('retry', RETRY_MS)
}

function serve(state: Generator, ctx: Context<Config>): void {
  // 1. Answer the waiting requests from the segment in memory.
  while (state.waiting.length > 0 && state.next <= state.last)
    ctx.reply(state.waiting.shift()!, { type: 'next_ok', id: state.next++ })
  // 2. If the segment has run out, reserve another one.
  if (state.waiting.length > 0) reserve(state, ctx)
}

const generator = (rule: SegmentRules) =>
  defineNode<Generator, Next | Segment, Config>({
    start(ctx) {
      // 1. Count this boot durably, so that a segment from before a crash isn't accepted again.
      const boot = (ctx.disk.read<number>('boot') ?? 0) + 1
      ctx.disk.write('boot', boot)
      ctx.disk.sync()
      // 2. Start without a segment, abandoning whatever was left of the old one.
      return { boot, segments: 0, next: 1, last: 0, waiting: [] }
    },
    on: {
      next(state, request, ctx) {
        state.waiting.push(request)
        // If others were already waiting, a segment is on its way.
        if (state.waiting.length === 1) serve(state, ctx)
      },
      segment(state, { body: { tag, first, last } }, ctx) {
        // 1. Accept only the first response to the current request.
        if (!rule.isAwaited(tag, tagOf(state))) return
        // 2. Switch to the new segment and answer the waiting requests.
        Object.assign(state, { segments: state.segments + 1, next: first, last })
        ctx.disarm('retry')
        serve(state, ctx)
      },
    },
    timers: { retry: reserve },
    picture: ({ next, last, waiting }) => ({
      values: { unused: next <= last ? `${next}..${last}` : null, waiting: waiting.length },
    }),
  })

const requests = spacedRequests(
  40,
  Array.from({ length: 30 }, (_, i) => [i % 3 === 0 ? 'g2' : 'g1', { type: 'next' }] as const),
)

export const idSegments = defineProtocol({
  name: 'id-segments',
  source: 'Meituan, Leaf: SegmentIDGenImpl.java',
  says: 'generators that reserve ranges of IDs from a database and issue them from memory',
  cluster: ['g1', 'g2', 'db'],
  rules,
  roles: (rule) => ({ generator: generator(rule), database: database(rule) }),
  params: { step: { default: 1000, says: 'how many IDs a segment has' } },
  assign(names, params) {
    const [generators, db] = [names.slice(0, -1), names.at(-1)]
    if (db === undefined || generators.length === 0)
      throw new RangeError('id-segments needs at least one generator and a database, such as: g1 g2 db')
    return {
      ...Object.fromEntries(
        generators.map((name) => [name, { role: 'generator', peers: [db], config: { database: db } }]),
      ),
      [db]: { role: 'database', peers: generators, config: { step: wholeNumber('step', params['step']) } },
    }
  },
  requests: { next: { to: 'generator', fields: {}, says: 'returns a new ID' } },
  properties: [uniqueIds, localOrder, globalOrder, answered],
  tolerates: [
    { faults: BENIGN_FAULTS, requests },
    { faults: BENIGN_FAULTS, params: { step: 2 }, requests },
  ],
  label: labelBy({
    reserve: ['reserve segment'],
    segment: ({ first, last }) => ['segment', `IDs ${first} to ${last}`],
    next: ['next ID'],
    next_ok: ({ id }) => [`ID ${id}`],
  }),
  pictures: idSegmentsPictures,
})
