/**
 * Reads at a follower of one Paxos group in Spanner (Corbett et al., OSDI 2012, section 4.1.3). Each transaction
 * writes a row of its own, so a snapshot is a list of values. A client stands for the coordinator of a prepared one.
 *
 * Left out: Paxos, clocks, aborts, and the promises that advance the safe time of an idle group. Without those, a
 * read above the last entry waits for the next one.
 */
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Context, defineNode, type Message } from '../../node/node.ts'
import { property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { listCell } from '../basics/pictureCells.ts'
import { formatValue, labelBy } from '../shared/labels.ts'

type Version = { readonly value: string; readonly at: number }
type Step = 'write' | 'prepare' | 'commit'
type Request = { [type in Step]: { readonly type: type } & Version }[Step]
type Entry = { readonly type: 'entry'; readonly step: Step } & Version
type Read = { readonly type: 'read'; readonly at: number }

interface Leader {
  /** The highest timestamp in the log. */
  last: number
  prepared: Version[]
}

interface Follower {
  /** The highest timestamp among the applied entries. */
  applied: number
  /** The transactions whose outcome hasn't been applied, with their prepare timestamps. */
  prepared: Version[]
  versions: Version[]
  /** The reads above the safe time. */
  reads: Message<Read>[]
}

const rules = {
  /** Returns the highest timestamp at which the follower may answer a read. */
  safeTime: (applied: number, preparedAt: readonly number[]): number =>
    Math.min(applied, ...preparedAt.map((at) => at - 1)),
}

function listSnapshot(versions: readonly Version[], at: number): string {
  const values = versions.filter((one) => one.at <= at).map(({ value }) => value)
  return values.sort().join(' ') || EMPTY_TEXT
}

function append(state: Leader, step: Step, { value, at }: Version, ctx: Context): void {
  state.last = Math.max(state.last, at)
  ctx.output({ type: 'logged', step, value, at })
  ctx.broadcast({ type: 'entry', step, value, at })
}

const leader = defineNode<Leader, Request>({
  start: () => ({ last: 0, prepared: [] }),
  on: {
    write(state, { body: { value, at } }, ctx) {
      append(state, 'write', { value, at: Math.max(at, state.last + 1) }, ctx)
    },
    prepare(state, { body: { value, at } }, ctx) {
      if (state.prepared.some((one) => one.value === value)) return ctx.refuse()
      const version = { value, at: Math.max(at, state.last + 1) }
      state.prepared.push(version)
      append(state, 'prepare', version, ctx)
    },
    commit(state, { body: { value, at } }, ctx) {
      const prepared = state.prepared.find((one) => one.value === value)
      if (prepared === undefined) return ctx.refuse()
      state.prepared = state.prepared.filter((one) => one.value !== value)
      append(state, 'commit', { value, at: Math.max(at, prepared.at) }, ctx)
    },
  },
})

function follower(rule: typeof rules) {
  function computeSafeTime({ applied, prepared }: Follower): number {
    const preparedAt = prepared.map(({ at }) => at)
    return rule.safeTime(applied, preparedAt)
  }

  function answerReads(state: Follower, ctx: Context): void {
    const safe = computeSafeTime(state)
    for (const read of state.reads.filter(({ body }) => body.at <= safe)) {
      const { at } = read.body
      ctx.reply(read, { type: 'read_ok', at, values: listSnapshot(state.versions, at) })
    }
    state.reads = state.reads.filter(({ body }) => body.at > safe)
  }

  return defineNode<Follower, Entry | Read>({
    start: () => ({ applied: 0, prepared: [], versions: [], reads: [] }),
    on: {
      entry(state, { body: { step, value, at } }, ctx) {
        state.applied = Math.max(state.applied, at)
        if (step === 'commit') state.prepared = state.prepared.filter((one) => one.value !== value)
        if (step === 'prepare') state.prepared.push({ value, at })
        else state.versions.push({ value, at })
        answerReads(state, ctx)
      },
      read(state, read, ctx) {
        state.reads.push(read)
        answerReads(state, ctx)
      },
    },
    picture: (state) => ({
      waits: state.reads.length > 0,
      values: {
        applied: state.applied,
        prepared: listCell(state.prepared.map(({ value, at }) => `${value} at ${at} ms`)),
        'safe time': computeSafeTime(state),
      },
    }),
  })
}

type Fold = { readonly versions: readonly Version[]; readonly reads: readonly Version[] }

/** A later commit can make an earlier read incomplete, so every read is judged again in every state. */
const completeSnapshot = property<Fold>({
  name: 'CompleteSnapshot',
  says: 'Complete snapshot: a read returns every write that ever commits at or below its timestamp',
  first: { versions: [], reads: [] },
  see(fold, seen) {
    if (seen.kind !== 'output' && seen.kind !== 'return') return fold
    const { type, step, value, values, at } = seen.body
    if (type === 'logged' && step !== 'prepare')
      return { ...fold, versions: [...fold.versions, { value: String(value), at: Number(at) }] }
    if (type !== 'read_ok') return fold
    return { ...fold, reads: [...fold.reads, { value: String(values), at: Number(at) }] }
  },
  judge: {
    kind: 'always',
    broken({ versions, reads }) {
      const read = reads.find(({ value, at }) => value !== listSnapshot(versions, at))
      if (read === undefined) return null
      return `the read at ${read.at} returned ${read.value}, but that snapshot is ${listSnapshot(versions, read.at)}`
    },
  },
})

/** `last` is the log's highest timestamp, `prepared` counts the open transactions, and `waiting` has the reads' timestamps. */
type Backlog = { readonly last: number; readonly prepared: number; readonly waiting: readonly number[] }

const readsAnswered = property<Backlog>({
  name: 'ReadsAnswered',
  says: 'Reads answered: once the log has reached its timestamp and nothing is prepared, a read is answered',
  first: { last: 0, prepared: 0, waiting: [] },
  see(fold, seen) {
    if (seen.kind !== 'output' && seen.kind !== 'invoke' && seen.kind !== 'return') return fold
    const { type, step } = seen.body
    const at = Number(seen.body['at'])
    if (type === 'read') return { ...fold, waiting: [...fold.waiting, at] }
    if (type === 'read_ok') return { ...fold, waiting: fold.waiting.toSpliced(fold.waiting.indexOf(at), 1) }
    if (type !== 'logged') return fold
    const prepared = fold.prepared + Number(step === 'prepare') - Number(step === 'commit')
    return { ...fold, last: Math.max(fold.last, at), prepared }
  },
  judge: {
    kind: 'atRest',
    broken({ last, prepared, waiting }) {
      const stuck = prepared === 0 ? waiting.find((at) => at <= last) : undefined
      return stuck === undefined ? null : `the read at ${stuck} is never answered`
    },
  },
})

const REQUESTS = [
  { to: 'leader', body: { type: 'write', value: 'A', at: 10 } },
  { to: 'leader', body: { type: 'prepare', value: 'B', at: 14 } },
  { to: 'follower', body: { type: 'read', at: 18 } },
  { to: 'leader', body: { type: 'write', value: 'C', at: 20 } },
  { to: 'leader', body: { type: 'commit', value: 'B', at: 16 } },
].map((request, i) => ({ ...request, atMs: 40 * i, client: `c${i}` }))

export const safeTime = defineProtocol({
  name: 'safe-time',
  source: "Corbett et al., Spanner: Google's Globally-Distributed Database, OSDI 2012, section 4.1.3",
  says: 'a follower that answers a read once its safe time has reached the timestamp',
  cluster: ['leader', 'follower'],
  wire: 'fifo',
  rules,
  roles: (rule) => ({ leader, follower: follower(rule) }),
  assign([first, ...followers]) {
    if (first === undefined || followers.length === 0)
      throw new RangeError('safe-time needs a leader and at least one follower')
    return {
      [first]: { role: 'leader', peers: followers, config: {} },
      ...Object.fromEntries(
        followers.map((name) => [name, { role: 'follower', peers: [first], config: {} }]),
      ),
    }
  },
  requests: {
    write: {
      to: 'leader',
      fields: { value: 'A', at: 10 },
      says: 'commits a value at this timestamp, or just above the log if that is higher',
    },
    prepare: {
      to: 'leader',
      fields: { value: 'B', at: 14 },
      says: 'prepares a value, with a timestamp as for write',
    },
    commit: {
      to: 'leader',
      fields: { value: 'B', at: 16 },
      says: 'commits a prepared value at this timestamp, or at its prepare timestamp if that is higher',
    },
    read: { to: 'follower', fields: { at: 10 }, says: 'reads the snapshot at this timestamp' },
  },
  properties: [completeSnapshot, readsAnswered],
  tolerates: [{ faults: ['pause', 'drift', 'delay'], requests: REQUESTS }],
  label: labelBy(
    {
      read: ({ at }) => ['read', `at timestamp ${at}`],
      read_ok: ({ values, at }) => ['returns', formatValue(values), `timestamp ${at}`],
      entry: ({ step, value, at }) => ['replicate', `${step} ${value}, timestamp ${at}`],
      logged: '',
    },
    ({ type, value, at }) => (at === undefined ? type : [type, `${value}, timestamp ${at}`]),
  ),
})
