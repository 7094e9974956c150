/** The cluster that answers run in: the learner's servers, and our clients and controller. */
import { answer, type Body, byHand, type Context, defineNode, defineProtocol, labelBy, labels, type Model, makeModel, type Protocol, property, type ScriptedRun } from 'splitbrain/checks'
import { type Rule, rules } from './rules.ts'
import { type Data, describe } from './shardModel.ts'

const RETRY_MS = 40
const SHARD = 'x'

type Config = { readonly servers: readonly string[]; readonly writes: number; readonly moves: number }

/** Adds 1 to a counter `writes` times. It asks every server, which is the stalest routing possible. */
const client = defineNode<
  { seq: number },
  { type: 'ok'; seq: number; value: number } | { type: 'wrong_owner' },
  Config
>({
  start(ctx) {
    sendAdd(1, ctx)
    return { seq: 1 }
  },
  on: {
    ok(state, { body: { seq, value } }, ctx) {
      if (seq !== state.seq || seq > ctx.config.writes) return
      ctx.output({ type: 'acked', value })
      ctx.disarm('retry')
      sendAdd(++state.seq, ctx)
    },
    wrong_owner() {},
  },
  timers: { retry: ({ seq }, ctx) => sendAdd(seq, ctx) },
})

function sendAdd(seq: number, ctx: Context<Config>): void {
  if (seq > ctx.config.writes) return
  ctx.output({ type: 'adding', seq })
  for (const to of ctx.config.servers) ctx.send(to, { type: 'add', shard: SHARD, key: 'k', amount: 1, seq })
  ctx.arm('retry', RETRY_MS)
}

/** Moves the shard to the next server, `moves` times. */
const controller = defineNode<{ epoch: number }, { type: 'moved'; epoch: number }, Config>({
  start(ctx) {
    sendMove(1, ctx)
    return { epoch: 1 }
  },
  on: {
    moved(state, { body: { epoch } }, ctx) {
      if (epoch !== state.epoch || epoch > ctx.config.moves) return
      ctx.output({ type: 'switched', epoch })
      ctx.disarm('retry')
      sendMove(++state.epoch, ctx)
    },
  },
  timers: { retry: ({ epoch }, ctx) => sendMove(epoch, ctx) },
})

function sendMove(epoch: number, ctx: Context<Config>): void {
  const { servers, moves } = ctx.config
  if (epoch > moves) return
  const to = servers[epoch % servers.length]!
  ctx.send(servers[(epoch - 1) % servers.length]!, { type: 'move', shard: SHARD, epoch, to })
  ctx.arm('retry', RETRY_MS)
}

type Output = { type: 'acked'; value: number } | { type: 'adding'; seq: number } | { type: 'switched' }

const noLostWrite = property<readonly number[], Output>({
  name: 'NoLostWrite',
  says: 'no two increments return the same value',
  first: [],
  see: (values, seen) =>
    seen.kind === 'output' && seen.body.type === 'acked'
      ? [...values, seen.body.value].sort((a, b) => a - b)
      : values,
  judge: {
    kind: 'always',
    broken(values) {
      const repeated = values.find((value, i) => value === values[i + 1])
      return repeated === undefined ? null : `two increments both returned ${repeated}`
    },
  },
})

const appliedOnce = property<
  { readonly started: { readonly [client: string]: number }; readonly highest: number },
  Output
>({
  name: 'AppliedOnce',
  says: 'the counter never exceeds the number of increments that clients have started',
  first: { started: {}, highest: 0 },
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type === 'switched') return fold
    if (seen.body.type === 'acked') return { ...fold, highest: Math.max(fold.highest, seen.body.value) }
    return { ...fold, started: { ...fold.started, [seen.node]: seen.body.seq } }
  },
  judge: {
    kind: 'always',
    broken({ started, highest }) {
      const total = Object.values(started).reduce((sum, count) => sum + count, 0)
      return highest > total ? `the counter is ${highest}, but should be at most ${total}` : null
    },
  },
})

export function protocol(): Protocol {
  const { server } = answer('server')
  return defineProtocol({
    name: 'shard-handoff',
    says: 'clients increment a counter while the controller moves its shard from server to server',
    cluster: ['ann', 'bob', 'ctl', 's1', 's2'],
    roles: () => ({ client, controller, server }),
    params: {
      writes: { default: 1, says: 'how many increments each client makes' },
      moves: { default: 1, says: 'how many times the shard moves to the next server' },
    },
    assign(names, { writes = 1, moves = 1 }) {
      const at = names.indexOf('ctl')
      const servers = names.slice(at + 1)
      if (at < 1 || servers.length < 2)
        throw new RangeError(
          'shard-handoff needs clients, ctl and two or more servers, such as: ann ctl s1 s2',
        )
      return Object.fromEntries(
        names.map((name, i) => {
          const role = i < at ? 'client' : i === at ? 'controller' : 'server'
          const config = i > at ? { shards: name === servers[0] ? [SHARD] : [] } : { servers, writes, moves }
          return [name, { role, peers: names.filter((other) => other !== name), config }]
        }),
      )
    },
label: labelBy({
add: ({ shard, seq, amount }) => ['add', `to shard ${shard}`, `seq ${seq}`, `amount ${amount}`],
acked: ({ value }) => `acked value ${value}`,
adding: ({ seq }) => `adding seq ${seq}`,
switched: ({ epoch }) => `switched to epoch ${epoch}`,
}, labels.handoff),
    properties: [noLostWrite, appliedOnce],
  })
}

export function cluster(writes: number, moves: number, delayMs: readonly [number, number] = [1, 1]): Model {
  return makeModel(protocol(), { params: { writes, moves }, options: { delayMs } })
}

/** A run in which the check itself plays the clients and the controller. */
export const quiet = (): ScriptedRun => byHand(cluster(0, 0))

/** Delivers an add, and describes the reply, such as `ok 3`. */
export function replyTo(run: ScriptedRun, from: string, seq: number, to: string, amount = 1): string {
  const before = run.sent.length
  run.receive(to, from, { type: 'add', shard: SHARD, key: 'k', amount, seq })
  return run.sent
    .slice(before)
    .filter((sent) => sent.from === to && sent.to === from)
    .map(({ body }) => (body.type === 'ok' ? `ok ${String(body['value'])}` : body.type))
    .join(' and ')
}

interface AddOptions {
  readonly amount?: number
  /** The earlier step to mark, if the add only reveals what that step did. */
  readonly step?: number
}

/** Delivers `from`'s increment number `seq` to a server, and fails with `rule` unless the reply is `correct`. */
export function add(
  run: ScriptedRun,
  from: string,
  seq: number,
  to: string,
  correct: string,
  rule: Rule,
  { amount = 1, step }: AddOptions = {},
): void {
  const got = replyTo(run, from, seq, to, amount)
  if (got !== correct)
    run.fail(
      `${from}'s add #${seq} at ${to} got ${got || 'no reply'} instead of ${correct}`,
      rule,
      step,
      step && run.trace.length,
    )
}

/** Delivers a `move` to the old owner, and returns the `install` that it sends. */
export function startMove(run: ScriptedRun, from: string, to: string, epoch: number, rule: Rule): Body {
  const before = run.sent.length
  run.receive(from, 'ctl', { type: 'move', shard: SHARD, epoch, to })
  const install = run.sent.slice(before).find((sent) => sent.to === to && sent.body.type === 'install')
  return install?.body ?? run.fail(`${from} got a move, but sent no install to ${to}`, rule)
}

/** Moves a shard with many counters and sessions through s2, and fails if s2 drops any of them. */
export function passOnLargeShard(run: ScriptedRun): void {
  const rows = Array.from({ length: 1100 }, (_, i) => ({ key: `k${i}`, value: 1 }))
  const sessions = rows.map((_, i) => ({ client: `c${i}`, seq: 1, value: 1 }))
  run.receive('s2', 's1', { type: 'install', shard: SHARD, epoch: 1, rows, sessions })
  add(run, 'ann', 1, 's2', 'ok 1', rules.install)
  const sent = startMove(run, 's2', 's1', 2, rules.send) as Body & Partial<Data>
  const size = rows.length + 1
  if (sent.rows?.length !== size || sent.sessions?.length !== size)
    run.fail(
      `s2 sent ${sent.rows?.length ?? 0} counters and ${sent.sessions?.length ?? 0} sessions instead of ${size} of each`,
      rules.contents,
    )
}

/** Moves two shards through s2, whose names and keys read the same when they are joined by `separator`. */
export function passOnLookalikes(run: ScriptedRun, separator: string): void {
  const shards = [
    { shard: 'y', rows: [{ key: `${separator}k${separator}`, value: 1 }] },
    { shard: `y${separator}`, rows: [{ key: `k${separator}`, value: 2 }] },
  ]
  for (const one of shards) run.receive('s2', 's1', { type: 'install', ...one, epoch: 1, sessions: [] })
  run.crash('s2').restart('s2')
  for (const { shard, rows } of shards) {
    run.receive('s2', 'ctl', { type: 'move', shard, epoch: 2, to: 's1' })
    const sent = run.sent.findLast(
      ({ from, body }) => from === 's2' && body.type === 'install' && body['shard'] === shard,
    )
    const got = sent === undefined ? 'no install' : describe(sent.body as Body & Data)
    const correct = describe({ rows, sessions: [] })
    if (got !== correct) run.fail(`for shard "${shard}", s2 sent ${got} instead of ${correct}`, rules.names)
  }
}
