/**
 * A consumer group that applies the records of one partition to a database (Apache Kafka documentation,
 * Design: Message Delivery Semantics). A record is just its offset, and commits double as heartbeats.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { effectOnce } from '../shared/effectOnce.ts'
import { labelBy } from '../shared/labels.ts'

type Config = {
  readonly members: readonly string[]
  readonly coordinator: string
  readonly database: string
  readonly records: number
}

type Position = { generation: number; offset: number }

type GroupRules = {
  /** Returns whether a consumer commits a record's offset before or after it processes the record. */
  commits(): 'before' | 'after'
  /** Returns whether the database applies a record. `next` is the offset stored with its results. */
  applies(offset: number, next: number): boolean
}

const rules: GroupRules = { commits: () => 'after', applies: (offset, next) => offset >= next }

const SESSION_MS = 400

function save(group: Position, ctx: Context<Config>): void {
  ctx.disk.write('group', group)
  ctx.disk.sync()
}

function assignPartition(group: Position, ctx: Context<Config>): void {
  const { members } = ctx.config
  ctx.send(members[group.generation % members.length]!, { type: 'assign', ...group })
  ctx.arm('session', SESSION_MS)
}

const coordinator = defineNode<Position, { type: 'commit' } & Position, Config>({
  start(ctx) {
    const group = { ...(ctx.disk.read<Position>('group') ?? { generation: 0, offset: 0 }) }
    if (group.offset < ctx.config.records) assignPartition(group, ctx)
    return group
  },
  on: {
    commit(group, { body: { generation, offset } }, ctx) {
      // 1. Ignore a commit from an earlier generation, or one that was overtaken in the network.
      if (generation !== group.generation || offset <= group.offset) return
      // 2. Store the offset, where the partition's next owner will start.
      group.offset = offset
      save(group, ctx)
      ctx.output({ type: 'committed', offset })
      if (offset < ctx.config.records) ctx.arm('session', SESSION_MS)
      else ctx.disarm('session')
    },
  },
  timers: {
    /** Rebalances: the owner has been silent, so the next member gets the partition. */
    session(group, ctx) {
      group.generation++
      save(group, ctx)
      assignPartition(group, ctx)
    },
  },
  picture: (group) => ({ values: group }),
})

function consumer(rule: GroupRules) {
  function handleNext({ generation, offset }: Position, ctx: Context<Config>): void {
    if (offset === ctx.config.records) return
    if (rule.commits() === 'before')
      ctx.send(ctx.config.coordinator, { type: 'commit', generation, offset: offset + 1 })
    ctx.send(ctx.config.database, { type: 'apply', offset })
  }

  type ToConsumer = ({ type: 'assign' } & Position) | { type: 'applied'; offset: number }
  return defineNode<Position, ToConsumer, Config>({
    start: () => ({ generation: -1, offset: -1 }),
    on: {
      assign(state, { body: { generation, offset } }, ctx) {
        if (generation <= state.generation) return
        Object.assign(state, { generation, offset })
        handleNext(state, ctx)
      },
      applied(state, { body: { offset } }, ctx) {
        if (offset !== state.offset) return
        state.offset++
        if (rule.commits() === 'after') ctx.send(ctx.config.coordinator, { type: 'commit', ...state })
        handleNext(state, ctx)
      },
    },
    picture: (state) => (state.generation < 0 ? { status: 'idle' } : { values: state }),
  })
}

function database(rule: GroupRules) {
  return defineNode<{ applied: number[] }, { type: 'apply'; offset: number }, Config>({
    start: (ctx) => ({ applied: [...(ctx.disk.read<number[]>('applied') ?? [])] }),
    on: {
      apply({ applied }, { from, body: { offset } }, ctx) {
        // 1. Skip a record below the stored offset.
        if (rule.applies(offset, (applied.at(-1) ?? -1) + 1)) {
          // 2. Store the result and the offset in one transaction.
          applied.push(offset)
          ctx.disk.write('applied', applied)
          ctx.disk.sync()
          const times = applied.filter((other) => other === offset).length
          const skipped = offset > 0 && !applied.includes(offset - 1)
          ctx.output({ type: 'effect', id: `record ${offset}`, times, offset, skipped })
        }
        // 3. Acknowledge the record either way.
        ctx.send(from, { type: 'applied', offset })
        if (offset === ctx.config.records - 1) ctx.output({ type: 'finished' })
      },
    },
    picture: ({ applied }) => ({ values: { applied: applied.join(' ') } }),
  })
}

const noSkippedRecord = property<number | null>({
  name: 'NoSkippedRecord',
  says: 'No skipped record: the database applies a record only after the one before it',
  first: null,
  see: (at, seen) =>
    at ?? (seen.kind === 'output' && seen.body['skipped'] === true ? Number(seen.body['offset']) : null),
  judge: {
    kind: 'always',
    broken: (at) => (at === null ? null : `record ${at} was applied, but record ${at - 1} was not`),
  },
})

const progress = property<boolean>({
  name: 'Progress',
  says: 'Progress: the last record is eventually applied once the faults stop',
  first: false,
  see: (isDone, seen) => isDone || (seen.kind === 'output' && seen.body.type === 'finished'),
  judge: {
    kind: 'afterRepair',
    open(isDone, { names }) {
      const node = names.at(-1)!
      const why = 'the last record is never applied'
      return isDone ? [] : [{ node, what: `${node} applies the last record`, why, state: 'waits' }]
    },
  },
})

export const kafkaGroup = defineProtocol({
  name: 'kafka-group',
  source: 'Apache Kafka documentation, Design: Message Delivery Semantics',
  says: 'a consumer group applies a partition to a database, commits offsets and rebalances',
  cluster: ['c1', 'c2', 'group', 'db'],
  rules,
  roles: (rule) => ({ consumer: consumer(rule), coordinator, database: database(rule) }),
  params: { records: { default: 2, says: 'how many records the partition holds' } },
  assign(names, { records = 2 }) {
    const members = names.slice(0, -2)
    if (members.length === 0)
      throw new RangeError(
        'kafka-group needs consumers, a coordinator and a database, such as: c1 c2 group db',
      )
    if (!Number.isInteger(records) || Number(records) < 1)
      throw new RangeError(`records must be a positive integer, not ${String(records)}`)
    const config = { members, coordinator: names.at(-2)!, database: names.at(-1)!, records }
    const peers = [config.coordinator, config.database]
    return {
      ...Object.fromEntries(members.map((name) => [name, { role: 'consumer', peers, config }])),
      [config.coordinator]: { role: 'coordinator', peers: members, config },
      [config.database]: { role: 'database', peers: members, config },
    }
  },
  tolerates: [
    { faults: BENIGN_FAULTS, params: { records: 8 }, staysDown: { count: 1, among: ['c1', 'c2'] } },
  ],
  properties: [effectOnce, noSkippedRecord, progress],
  label: labelBy({
    apply: ({ offset }) => ['apply', `offset ${offset}`],
    applied: ({ offset }) => ['applied', `offset ${offset}`],
    commit: ({ offset }) => ['commit', `offset ${offset}`],
    assign: ({ offset }) => ['assign partition from', `offset ${offset}`],
    effect: ({ offset }) => `applied offset ${offset}`,
    committed: ({ offset }) => `committed offset ${offset}`,
  }),
})
