/**
 * One Kafka partition with its producer and controller (Apache Kafka documentation, Design: Replication).
 * Failure detection is left out: an `elect` request tells the controller to replace the leader.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { formatValue, labelBy } from '../shared/labels.ts'
import { broker } from './broker.ts'
import { fetchLabel } from './kafkaLabels.ts'
import {
  firstMetadata,
  type Metadata,
  type PartitionConfig,
  type PartitionRules,
  partitionRules,
  RETRY_MS,
} from './partitionLog.ts'
import { inOrderOnce, noLostRecord, producerProgress, twoCopies } from './partitionProperties.ts'

type ToController =
  | { readonly type: 'elect'; readonly broker: string }
  | { readonly type: 'alter'; readonly version: number; readonly isr: string[] }
  | { readonly type: 'refresh'; readonly version: number }

type Controller = { metadata: Metadata }

function publish(state: Controller, change: Partial<Metadata>, ctx: Context<PartitionConfig>): void {
  state.metadata = { ...state.metadata, ...change, version: state.metadata.version + 1 }
  ctx.disk.write('metadata', state.metadata)
  ctx.disk.sync()
  ctx.broadcast({ type: 'metadata', ...state.metadata })
}

/** One durable node stands in for the controller's Raft group. */
function controller(rule: PartitionRules) {
  return defineNode<Controller, ToController, PartitionConfig>({
    start: (ctx) => ({ metadata: ctx.disk.read<Metadata>('metadata') ?? firstMetadata(ctx.config) }),
    on: {
      elect(state, request, ctx) {
        const { epoch, leader, isr } = state.metadata
        const next = request.body.broker
        // 1. Refuse a candidate that isn't a follower in the ISR.
        if (next === leader || !ctx.config.brokers.includes(next) || !rule.electable(next, isr))
          return ctx.reply(request, { type: 'refused' })
        // 2. Start a new leader epoch, and remove the old leader from the ISR.
        const remaining = isr.includes(next) ? isr.filter((name) => name !== leader) : [next]
        publish(state, { epoch: epoch + 1, leader: next, isr: remaining }, ctx)
        ctx.reply(request, { type: 'elected' })
      },
      /** Changes the ISR by compare-and-set, so a deposed leader can't. */
      alter(state, { from, body: { version, isr } }, ctx) {
        if (version === state.metadata.version) publish(state, { isr }, ctx)
        else ctx.send(from, { type: 'metadata', ...state.metadata })
      },
      refresh({ metadata }, { from, body: { version } }, ctx) {
        if (version < metadata.version) ctx.send(from, { type: 'metadata', ...metadata })
      },
    },
    picture: ({ metadata: { isr } }) => ({ status: `ISR ${isr.join(' ')}` }),
  })
}

type ToProducer =
  | { readonly type: 'ack'; readonly sequence: number }
  | { readonly type: 'rejected'; readonly sequence: number }
  | ({ readonly type: 'metadata' } & Metadata)

/** `unacked` lists the sequence numbers that remain. The first `inFlight` of them have been sent. */
type Producer = { version: number; leader: string; unacked: number[] }

function produce({ leader }: Producer, sequences: readonly number[], ctx: Context<PartitionConfig>): void {
  for (const sequence of sequences) ctx.send(leader, { type: 'produce', sequence })
  ctx.arm('retry', RETRY_MS)
}

/** Sends m1, m2 and so on. Unlike a real producer, it keeps its identity when it restarts. */
const producer = defineNode<Producer, ToProducer, PartitionConfig>({
  start(ctx) {
    const { version, leader } = firstMetadata(ctx.config)
    const state = { version, leader, unacked: Array.from({ length: ctx.config.records }, (_, i) => i + 1) }
    produce(state, state.unacked.slice(0, ctx.config.inFlight), ctx)
    return state
  },
  on: {
    ack(state, { body: { sequence } }, ctx) {
      if (!state.unacked.includes(sequence)) return
      state.unacked = state.unacked.filter((other) => other !== sequence)
      ctx.output({ type: 'acked', sequence, left: state.unacked.length })
      if (state.unacked.length === 0) return ctx.disarm('retry')
      produce(state, state.unacked.slice(ctx.config.inFlight - 1, ctx.config.inFlight), ctx)
    },
    // NotEnoughReplicas is retriable, so the retry timer handles it.
    rejected() {},
    metadata(state, { body: { version, leader } }) {
      if (version > state.version) Object.assign(state, { version, leader })
    },
  },
  timers: {
    retry(state, ctx) {
      ctx.send(ctx.config.controller, { type: 'refresh', version: state.version })
      produce(state, state.unacked.slice(0, ctx.config.inFlight), ctx)
    },
  },
  picture: ({ unacked }) => ({ status: `${unacked.length} unacked` }),
})

const label = labelBy(
  {
    produce: ({ sequence }) => ['Produce', `m${sequence}`],
    ack: ({ sequence }) => ['ack', `m${sequence}`],
    elect: ({ broker }) => ['elect', `${broker}`],
    alter: ({ isr }) => ['AlterPartition', `ISR ${formatValue(isr)}`],
    refresh: ['refresh metadata'],
    metadata: ({ leader, epoch, isr }) => [
      'metadata',
      `leader ${leader}, epoch ${epoch}`,
      `ISR ${formatValue(isr)}`,
    ],
    acked: ({ sequence }) => `acked m${sequence}`,
    stored: ({ sequences }) => `log [${(sequences as number[]).map((one) => `m${one}`).join(' ')}]`,
    committed: ({ sequences }) => `high watermark ${(sequences as number[]).length}`,
    leads: ({ epoch }) => `leads epoch ${epoch}`,
  },
  fetchLabel,
)

export const kafkaPartition = defineProtocol({
  name: 'kafka-partition',
  source: 'Apache Kafka documentation, Design: Replication',
  says: 'a leader replicates a log to its in-sync replicas, and a controller elects its successor among them',
  cluster: ['app', 'b1', 'b2', 'b3', 'ctl'],
  rules: partitionRules,
  roles: (rule) => ({ producer, broker: broker(rule), controller: controller(rule) }),
  params: {
    records: { default: 1, says: 'how many records the producer sends' },
    inFlight: { default: 2, says: 'how many records may be unacknowledged at a time' },
  },
  requests: {
    elect: {
      to: 'controller',
      fields: { broker: 'b2' },
      says: 'asks the controller to make a broker the leader',
    },
  },
  assign(names, { records = 1, inFlight = 2 }) {
    const brokers = names.slice(1, -1)
    if (brokers.length < 2)
      throw new RangeError(
        'kafka-partition needs a producer, at least two brokers and a controller, such as: app b1 b2 ctl',
      )
    for (const [name, value] of Object.entries({ records, inFlight }))
      if (!Number.isInteger(value) || Number(value) < 1)
        throw new RangeError(`${name} must be a positive integer, not ${String(value)}`)
    const config = { producer: names[0]!, controller: names.at(-1)!, brokers, records, inFlight }
    const roleOf = (name: string) =>
      brokers.includes(name) ? 'broker' : name === config.producer ? 'producer' : 'controller'
    return Object.fromEntries(
      names.map((name) => [name, { role: roleOf(name), peers: names.filter((one) => one !== name), config }]),
    )
  },
  load(rng, { names }, forMs) {
    const brokers = names.slice(1, -1)
    const times = Array.from({ length: 6 }, () => rng.integer(0, forMs)).sort((a, b) => a - b)
    return times.map((atMs, i) => ({
      atMs,
      client: `ops${i + 1}`,
      to: names.at(-1)!,
      body: { type: 'elect', broker: rng.choose(brokers) },
    }))
  },
  tolerates: [
    { faults: BENIGN_FAULTS, params: { records: 8 } },
    { faults: BENIGN_FAULTS, names: ['app', 'b1', 'b2', 'ctl'], params: { records: 5, inFlight: 5 } },
    // Only a request to the controller replaces a leader, so this run has none and loses a follower.
    {
      faults: BENIGN_FAULTS,
      params: { records: 8 },
      requests: [],
      staysDown: { count: 1, among: ['b2', 'b3'] },
    },
  ],
  properties: [noLostRecord, twoCopies, inOrderOnce, producerProgress],
  label,
})
