/** A broker that holds one replica of a partition, as its leader or as a follower. */
import { type Context, defineNode } from '../../node/node.ts'
import {
  firstMetadata,
  type LogRecord,
  lastEpochOf,
  type Metadata,
  type PartitionConfig,
  type PartitionRules,
  RETRY_MS,
  throughEpoch,
} from './partitionLog.ts'

/** The fields of a fetch. A response repeats them, so that the follower can detect a stale one. */
type Position = { readonly epoch: number; readonly offset: number; readonly lastEpoch: number }

type ToBroker =
  | { readonly type: 'produce'; readonly sequence: number }
  | ({ readonly type: 'metadata' } & Metadata)
  | ({ readonly type: 'fetch' } & Position)
  | ({ readonly type: 'records'; readonly records: LogRecord[]; readonly highWatermark: number } & Position)
  | ({ readonly type: 'diverged'; readonly sharedEpoch: number; readonly endOffset: number } & Position)

interface Broker {
  metadata: Metadata
  log: LogRecord[]
  highWatermark: number
  /** The ISR that this leader has proposed and that the controller may already have accepted. */
  proposed: readonly string[] | null
  /** How many of the leader's records each follower has confirmed in this epoch. A crash erases it. */
  fetched: { [follower: string]: number }
}

type Ctx = Context<PartitionConfig>

/** The model's `replica.lag.time.max.ms`. */
const LAG_MS = 300

const isLeader = (state: Broker, ctx: Ctx): boolean => state.metadata.leader === ctx.self
const sequencesOf = (log: readonly LogRecord[]): number[] => log.map(({ sequence }) => sequence)

function positionOf(log: readonly LogRecord[], epoch: number): Position {
  return { epoch, offset: log.length, lastEpoch: lastEpochOf(log) }
}

/** Syncs before anything is sent. Real brokers leave the flush to the operating system. */
function save({ metadata, log, highWatermark, proposed }: Broker, ctx: Ctx): void {
  ctx.disk.write('replica', { metadata, log, highWatermark, proposed })
  ctx.disk.sync()
}

function replaceLog(state: Broker, log: LogRecord[], ctx: Ctx): void {
  state.log = log
  state.highWatermark = Math.min(state.highWatermark, log.length)
  save(state, ctx)
  ctx.output({ type: 'stored', sequences: sequencesOf(log) })
}

function sendFetch({ log, metadata }: Broker, ctx: Ctx): void {
  ctx.send(metadata.leader, { type: 'fetch', ...positionOf(log, metadata.epoch) })
}

function answersFetch({ log, metadata }: Broker, { epoch, offset, lastEpoch }: Position): boolean {
  return epoch === metadata.epoch && offset === log.length && lastEpoch === lastEpochOf(log)
}

function sendRecords({ log, metadata, highWatermark }: Broker, to: string, offset: number, ctx: Ctx): void {
  const position = positionOf(log.slice(0, offset), metadata.epoch)
  ctx.send(to, { type: 'records', ...position, records: log.slice(offset), highWatermark })
}

/** Returns the members of the ISR that have the leader's whole log. */
function caughtUp({ log, metadata, fetched }: Broker, ctx: Ctx): string[] {
  return metadata.isr.filter((name) => name === ctx.self || fetched[name] === log.length)
}

/** Proposes one ISR at a time. The proposal is durable, since the controller may accept it after a crash. */
function proposeIsr(state: Broker, isr: readonly string[], ctx: Ctx): void {
  if (state.proposed !== null) return
  state.proposed = isr
  save(state, ctx)
  ctx.send(ctx.config.controller, { type: 'alter', version: state.metadata.version, isr })
}

export function broker(rule: PartitionRules) {
  function advanceHighWatermark(state: Broker, ctx: Ctx): void {
    const { log, metadata, proposed, fetched, highWatermark: before } = state
    if (metadata.isr.length < rule.minIsr()) return
    // Until the controller responds, the next leader could come from either the old ISR or the proposed one.
    const followers = [...metadata.isr, ...(proposed ?? [])].filter((name) => name !== ctx.self)
    const reached = Math.min(log.length, ...followers.map((name) => fetched[name] ?? 0))
    if (reached <= before) return
    state.highWatermark = reached
    // A leader that forgot this in a crash would admit a follower to the ISR without the committed records.
    save(state, ctx)
    if (reached === log.length) ctx.disarm('lag')
    ctx.output({ type: 'committed', sequences: sequencesOf(log.slice(0, reached)) })
    if (rule.acks() === 'leader') return
    for (const { sequence } of log.slice(before, reached))
      ctx.send(ctx.config.producer, { type: 'ack', sequence })
  }

  function assumeRole(state: Broker, ctx: Ctx): void {
    if (isLeader(state, ctx)) {
      ctx.output({ type: 'leads', epoch: state.metadata.epoch })
      return ctx.arm('lag', LAG_MS)
    }
    ctx.disarm('lag')
    const kept = rule.keeps(state.log.length, state.highWatermark)
    if (kept < state.log.length) replaceLog(state, state.log.slice(0, kept), ctx)
    sendFetch(state, ctx)
  }

  return defineNode<Broker, ToBroker, PartitionConfig>({
    start(ctx) {
      const empty = { metadata: firstMetadata(ctx.config), log: [], highWatermark: 0, proposed: null }
      const state: Broker = { ...(ctx.disk.read<Broker>('replica') ?? empty), fetched: {} }
      ctx.arm('retry', RETRY_MS)
      if (ctx.boot === 'restart') {
        ctx.output({ type: 'stored', sequences: sequencesOf(state.log) })
        assumeRole(state, ctx)
      } else if (isLeader(state, ctx)) {
        // A run begins with every follower's first fetch already waiting at the leader.
        for (const follower of ctx.config.brokers.slice(1)) state.fetched[follower] = 0
      }
      return state
    },
    on: {
      produce(state, { from, body: { sequence } }, ctx) {
        if (!isLeader(state, ctx)) return
        const { log, metadata } = state
        // Without idempotence, retries are appended too, and they must not keep postponing the lag timer.
        const isRetry = sequencesOf(log.slice(state.highWatermark)).includes(sequence)
        // 1. Reject the record if the ISR is smaller than min.insync.replicas.
        if (metadata.isr.length < rule.minIsr()) return ctx.send(from, { type: 'rejected', sequence })
        // 2. Append only the producer's next sequence number. Acknowledge a duplicate if it is committed.
        if (rule.idempotence() && sequence !== (log.at(-1)?.sequence ?? 0) + 1) {
          const committed = sequencesOf(log.slice(0, state.highWatermark))
          if (committed.includes(sequence)) ctx.send(from, { type: 'ack', sequence })
          return
        }
        // 3. Stamp the record with the leader epoch, and append it.
        const offset = log.length
        replaceLog(state, [...log, { epoch: metadata.epoch, sequence }], ctx)
        if (rule.acks() === 'leader') ctx.send(from, { type: 'ack', sequence })
        // 4. Send it to the followers whose fetches are waiting, and start the lag timer.
        for (const follower of ctx.config.brokers)
          if (state.fetched[follower] === offset) sendRecords(state, follower, offset, ctx)
        if (!isRetry) ctx.arm('lag', LAG_MS)
        advanceHighWatermark(state, ctx)
      },
      fetch(state, { from, body: { epoch, offset, lastEpoch } }, ctx) {
        const { log, metadata } = state
        // 1. Ignore a fetch from another leader epoch.
        if (epoch !== metadata.epoch) return
        // 2. If the follower's last record isn't in this log, report where that record's epoch ends here.
        if (lastEpochOf(log.slice(0, offset)) !== lastEpoch || offset > log.length) {
          const shared = throughEpoch(log, lastEpoch)
          const end = { sharedEpoch: lastEpochOf(shared), endOffset: shared.length }
          return ctx.send(from, { type: 'diverged', epoch, offset, lastEpoch, ...end })
        }
        // 3. Otherwise, the fetch confirms every record before its offset.
        state.fetched[from] = Math.max(state.fetched[from] ?? 0, offset)
        // 4. If the follower has caught up, ask the controller to add it to the ISR. A new leader's high
        // watermark may be stale, so the follower also needs all records from earlier epochs.
        const needed = Math.max(state.highWatermark, throughEpoch(log, epoch - 1).length)
        if (!metadata.isr.includes(from) && offset >= needed) proposeIsr(state, [...metadata.isr, from], ctx)
        // 5. If the ISR is large enough, advance the high watermark to its lowest log end offset, and
        // acknowledge the records below it.
        advanceHighWatermark(state, ctx)
        // 6. Return the missing records, or hold the fetch until there are some.
        if (offset < log.length) sendRecords(state, from, offset, ctx)
      },
      records(state, { body }, ctx) {
        if (!answersFetch(state, body)) return
        state.highWatermark = Math.max(state.highWatermark, body.highWatermark)
        replaceLog(state, [...state.log, ...body.records], ctx)
        sendFetch(state, ctx)
      },
      diverged(state, { body }, ctx) {
        if (!answersFetch(state, body)) return
        replaceLog(state, throughEpoch(state.log, body.sharedEpoch).slice(0, body.endOffset), ctx)
        sendFetch(state, ctx)
      },
      metadata(state, { body: { version, epoch, leader, isr } }, ctx) {
        if (version <= state.metadata.version) return
        const isNewEpoch = epoch !== state.metadata.epoch
        const hasGrown = isr.length > state.metadata.isr.length
        state.metadata = { version, epoch, leader, isr }
        state.proposed = null
        save(state, ctx)
        if (isNewEpoch) {
          state.fetched = {}
          assumeRole(state, ctx)
        }
        if (!isLeader(state, ctx)) return
        // The lag timer may have stopped before a follower rejoined, and that follower may have failed since.
        if (hasGrown && caughtUp(state, ctx).length < isr.length) ctx.arm('lag', LAG_MS)
        advanceHighWatermark(state, ctx)
      },
    },
    timers: {
      /** Asks the controller to remove the followers that haven't caught up from the ISR. */
      lag(state, ctx) {
        const inSync = caughtUp(state, ctx)
        if (inSync.length === state.metadata.isr.length) return
        proposeIsr(state, inSync, ctx)
        ctx.arm('lag', LAG_MS)
      },
      retry(state, ctx) {
        const { metadata, proposed } = state
        const { version } = metadata
        if (proposed === null) ctx.send(ctx.config.controller, { type: 'refresh', version })
        else ctx.send(ctx.config.controller, { type: 'alter', version, isr: proposed })
        if (!isLeader(state, ctx)) sendFetch(state, ctx)
        ctx.arm('retry', RETRY_MS)
      },
    },
    picture: ({ metadata: { leader, epoch }, log, highWatermark }, _disk, { self }) => ({
      status: `${leader === self ? 'leader' : 'follower'}, epoch ${epoch}`,
      leads: leader === self,
      term: epoch,
      details: { stored: log.map(({ sequence }) => `m${sequence}`).join(' ') },
      logStart: 0,
      log: log.map((record, offset) => ({
        text: `m${record.sequence}`,
        term: record.epoch,
        committed: offset < highWatermark,
      })),
    }),
  })
}
