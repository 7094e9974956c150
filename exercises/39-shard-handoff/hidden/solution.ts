/** A shard server that stores each shard as one record, so that every change is atomic. */
import { type Context, defineNode } from 'splitbrain'

type Row = { key: string; value: number }
type Session = { client: string; seq: number; value: number }

/** The messages that a server receives. */
type ToServer =
  | { type: 'add'; shard: string; key: string; amount: number; seq: number }
  | { type: 'move'; shard: string; epoch: number; to: string }
  | { type: 'install'; shard: string; epoch: number; rows: Row[]; sessions: Session[] }
  | { type: 'installed'; shard: string; epoch: number }

/** The type of `ctx.config`. */
type Config = {
  /** The shards that this server owns at first. */
  shards: string[]
}

type Shard = { status: 'serving' | 'frozen' | 'absent'; epoch: number; rows: Row[]; sessions: Session[] }

function load(shard: string, ctx: Context<Config>): Shard {
  const status = ctx.config.shards.includes(shard) ? 'serving' : 'absent'
  return ctx.disk.read<Shard>(`shard ${shard}`) ?? { status, epoch: 0, rows: [], sessions: [] }
}

function save(shard: string, record: Shard, ctx: Context<Config>): void {
  ctx.disk.write(`shard ${shard}`, record)
  ctx.disk.sync()
}

export const server = defineNode<object, ToServer, Config>({
  start: () => ({}),
  on: {
    add(_state, { from, body: { shard, key, amount, seq } }, ctx) {
      const own = load(shard, ctx)
      if (own.status !== 'serving') return ctx.send(from, { type: 'wrong_owner', shard, seq })
      const last = own.sessions.find(({ client }) => client === from)
      if (last && seq <= last.seq) return ctx.send(from, { type: 'ok', shard, seq, value: last.value })
      const value = (own.rows.find((row) => row.key === key)?.value ?? 0) + amount
      const rows = [...own.rows.filter((row) => row.key !== key), { key, value }]
      const sessions = [...own.sessions.filter(({ client }) => client !== from), { client: from, seq, value }]
      save(shard, { ...own, rows, sessions }, ctx)
      ctx.send(from, { type: 'ok', shard, seq, value })
    },
    move(_state, { body: { shard, epoch, to } }, ctx) {
      const own = load(shard, ctx)
      if (epoch < own.epoch) return
      if (own.status === 'absent') return ctx.send('ctl', { type: 'moved', shard, epoch })
      save(shard, { ...own, status: 'frozen', epoch }, ctx)
      ctx.send(to, { type: 'install', shard, epoch, rows: own.rows, sessions: own.sessions })
    },
    install(_state, { from, body: { shard, epoch, rows, sessions } }, ctx) {
      if (epoch > load(shard, ctx).epoch) save(shard, { status: 'serving', epoch, rows, sessions }, ctx)
      ctx.send(from, { type: 'installed', shard, epoch })
    },
    installed(_state, { body: { shard, epoch } }, ctx) {
      if (epoch !== load(shard, ctx).epoch) return
      save(shard, { status: 'absent', epoch, rows: [], sessions: [] }, ctx)
      ctx.send('ctl', { type: 'moved', shard, epoch })
    },
  },
})
