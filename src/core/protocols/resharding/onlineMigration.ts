/**
 * Migrates one row to a new database with dual writes, a backfill and a cutover (Fidalgo, Herding elephants,
 * 2021). A version number stands for the row's contents. The model ends when the new database takes over.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { BENIGN_FAULTS } from '../../world/tolerance.ts'
import { labelBy } from '../shared/labels.ts'
import { noLostVersion, progressOf } from './reshardingProperties.ts'

const RETRY_MS = 50
/** The version that the row had before dual writes began, which only the backfill copies. */
const FIRST = 1

const rules = {
  /** Returns whether an incoming version of the row replaces the one in the new database. */
  overwrites: (version: number, storedVersion: number): boolean => version > storedVersion,
  /** Returns whether the new database has acknowledged the old one's last write. */
  hasCaughtUp: (copiedVersion: number, version: number): boolean => copiedVersion >= version,
}
type Rules = typeof rules

type Versioned<Type> = { readonly type: Type; readonly version: number }

/** Updates the row `writes` times, or until a write is lost or rejected. */
const app = defineNode<{ left: number }, Versioned<'ok'> | { type: 'read_only' }, { writes: number }>({
  start(ctx) {
    if (ctx.config.writes > 0) ctx.send('old', { type: 'update' })
    return { left: ctx.config.writes }
  },
  on: {
    ok(state, { body: { version } }, ctx) {
      ctx.output({ type: 'acked', version })
      if (state.left > 0 && --state.left > 0) ctx.send('old', { type: 'update' })
    },
    read_only() {},
  },
  picture: () => ({}),
})

interface Database {
  version: number
  /** Whether the application uses this database. */
  isLive: boolean
}

function save({ version, isLive }: Database, ctx: Context): void {
  ctx.disk.write('database', { version, isLive })
  ctx.disk.sync()
}

const picture = ({ version, isLive }: Database) => ({ leads: isLive, values: { version } })

type ToOld = { type: 'update' } | { type: 'scan' } | { type: 'freeze' } | Versioned<'stored'>

const oldDatabase = (rule: Rules) =>
  defineNode<Database & { copiedVersion: number }, ToOld>({
    start: (ctx) => ({
      ...(ctx.disk.read<Database>('database') ?? { version: FIRST, isLive: true }),
      copiedVersion: FIRST,
    }),
    on: {
      update(state, { from }, ctx) {
        if (!state.isLive) return ctx.send(from, { type: 'read_only' })
        // 1. Commit the write under the next version.
        state.version++
        save(state, ctx)
        // 2. Send it to the new database too, without waiting for the result.
        ctx.send('new', { type: 'put', version: state.version })
        ctx.send(from, { type: 'ok', version: state.version })
      },
      stored(state, { body: { version } }) {
        state.copiedVersion = Math.max(state.copiedVersion, version)
      },
      scan: ({ version }, { from }, ctx) => ctx.send(from, { type: 'row', version }),
      freeze(state, { from }, ctx) {
        // 1. Stop accepting writes, durably.
        state.isLive = false
        save(state, ctx)
        // 2. Allow the cutover if the new database has acknowledged the last write.
        if (rule.hasCaughtUp(state.copiedVersion, state.version)) return ctx.send(from, { type: 'drained' })
        // 3. Otherwise, resend that write. The job will ask again.
        ctx.send('new', { type: 'put', version: state.version })
      },
    },
    picture,
  })

const newDatabase = (rule: Rules) =>
  defineNode<Database, Versioned<'put'> | { type: 'cutover' }>({
    start: (ctx) => ctx.disk.read<Database>('database') ?? { version: 0, isLive: false },
    on: {
      put(state, { from, body: { version } }, ctx) {
        if (rule.overwrites(version, state.version)) {
          state.version = version
          save(state, ctx)
          if (state.isLive) ctx.output({ type: 'serves', version })
        }
        ctx.send(from, { type: 'stored', version })
      },
      cutover(state, { from }, ctx) {
        state.isLive = true
        save(state, ctx)
        ctx.output({ type: 'serves', version: state.version })
        ctx.send(from, { type: 'live' })
      },
    },
    picture,
  })

/** The job's steps, in order. Each one is repeated until its reply arrives. */
const STEPS = [
  { to: 'old', type: 'scan', reply: 'row' },
  { to: 'new', type: 'put', reply: 'stored' },
  { to: 'old', type: 'freeze', reply: 'drained' },
  { to: 'new', type: 'cutover', reply: 'live' },
] as const

type Job = { step: number; version: number }
type ToJob = Versioned<'row'> | { type: 'stored' } | { type: 'drained' } | { type: 'live' }

function sendStep({ step, version }: Job, ctx: Context): void {
  const next = STEPS[step]
  if (next === undefined) {
    ctx.output({ type: 'done' })
    ctx.disarm('retry')
    return
  }
  ctx.send(next.to, { type: next.type, ...(next.type === 'put' && { version }) })
  ctx.arm('retry', RETRY_MS)
}

function advance(state: Job, { body }: { readonly body: ToJob }, ctx: Context): void {
  if (body.type !== STEPS[state.step]?.reply) return
  if (body.type === 'row') state.version = body.version
  state.step++
  sendStep(state, ctx)
}

/** Runs the backfill and the cutover. Every step is idempotent, so a restarted job starts over. */
const job = defineNode<Job, ToJob>({
  start(ctx) {
    const state = { step: 0, version: 0 }
    sendStep(state, ctx)
    return state
  },
  on: { row: advance, stored: advance, drained: advance, live: advance },
  timers: { retry: (state, ctx) => sendStep(state, ctx) },
  picture: ({ step }) => ({ status: STEPS[step]?.type ?? 'done' }),
})

const NODES = ['app', 'old', 'new', 'job']

export const onlineMigration = defineProtocol({
  name: 'online-migration',
  source: 'Fidalgo, Herding elephants: Lessons learned from sharding Postgres at Notion, 2021',
  says: 'a job backfills a new database and cuts over to it while the application keeps updating a row',
  cluster: NODES,
  rules,
  roles: (rule) => ({ app, old: oldDatabase(rule), new: newDatabase(rule), job }),
  params: { writes: { default: 1, says: 'how many times the application updates the row' } },
  assign(names, { writes = 1 }) {
    if (names.length !== NODES.length || !NODES.every((name) => names.includes(name)))
      throw new RangeError(`online-migration needs exactly these nodes: ${NODES.join(' ')}`)
    return Object.fromEntries(
      names.map((role) => [
        role,
        { role, peers: names.filter((other) => other !== role), config: { writes } },
      ]),
    )
  },
  tolerates: [
    { faults: BENIGN_FAULTS, params: { writes: 2 } },
    { faults: BENIGN_FAULTS, params: { writes: 5 } },
  ],
  properties: [noLostVersion, progressOf(['job'], 'the migration')],
  label: labelBy({
    put: ({ version }) => ['put', `version ${version}`],
    ok: ({ version }) => ['put ok', `version ${version}`],
    row: ({ version }) => ['row', `version ${version}`],
    stored: ({ version }) => ['copied', `version ${version}`],
    read_only: ['refused:', 'read-only'],
    acked: ({ version }) => `acked version ${version}`,
    serves: ({ version }) => `serves version ${version}`,
  }),
})
