/** A server that appends to the shards that it owns, and hands them over when the controller says so. */
import { type Context, defineNode } from '../../node/node.ts'

type Status = 'serving' | 'frozen' | 'absent'

/** Each client's latest write: its sequence number, and the number of rows in the reply. */
type Sessions = { readonly [client: string]: { readonly seq: number; readonly count: number } }

interface Shard {
  readonly status: Status
  /** The number of the latest move of this shard in which this server took part. */
  readonly epoch: number
  readonly rows: readonly string[]
  readonly sessions: Sessions
}

type ToServer = { readonly shard: string } & (
  | { readonly type: 'append'; readonly seq: number }
  | { readonly type: 'move'; readonly epoch: number; readonly to: string }
  | ({ readonly type: 'install' } & Omit<Shard, 'status'>)
  | { readonly type: 'installed'; readonly epoch: number }
)

export type HandoffConfig = {
  readonly controller: string
  /** The servers, in the order in which shards visit them. The first one starts with every shard. */
  readonly servers: readonly string[]
  readonly shards: readonly string[]
  readonly writes: number
  readonly moves: number
  readonly retryMs: number
  readonly routeEarly?: true
}

type Shards = { [shard: string]: Shard }

export const serverRules = {
  /** Returns whether a server accepts a write to a shard. */
  serves: (status: Status): boolean => status === 'serving',
  /** Returns the client sessions that move with a shard. */
  sessionsToSend: (sessions: Sessions): Sessions => sessions,
  /** Returns whether an incoming copy of a shard replaces the server's own. */
  installs: (epoch: number, ownEpoch: number): boolean => epoch > ownEpoch,
}

function save(state: Shards, shard: string, change: Partial<Shard>, ctx: Context<HandoffConfig>): void {
  state[shard] = { ...state[shard]!, ...change }
  ctx.disk.write(shard, state[shard])
  ctx.disk.sync()
}

export const shardServer = (rule: typeof serverRules) =>
  defineNode<Shards, ToServer, HandoffConfig>({
    start(ctx) {
      const status = ctx.self === ctx.config.servers[0] ? 'serving' : 'absent'
      const empty: Shard = { status, epoch: 0, rows: [], sessions: {} }
      return Object.fromEntries(ctx.config.shards.map((name) => [name, ctx.disk.read<Shard>(name) ?? empty]))
    },
    on: {
      append(state, { from, body: { shard, seq } }, ctx) {
        const { status, rows, sessions } = state[shard]!
        // 1. Reject the write unless this server is serving the shard.
        if (!rule.serves(status)) return ctx.send(from, { type: 'wrong_owner', shard })
        // 2. If the write is new, store the row and the client's session in one durable write.
        const lastSeq = Object.hasOwn(sessions, from) ? sessions[from]!.seq : 0
        if (seq > lastSeq) {
          const updated = { ...sessions, [from]: { seq, count: rows.length + 1 } }
          save(state, shard, { rows: [...rows, `${from}${seq}`], sessions: updated }, ctx)
        }
        // 3. Reply from the session, so that a retry gets the original result.
        const saved = state[shard]!
        const session = saved.sessions[from]!
        ctx.send(from, { type: 'ok', shard, seq: session.seq, rows: saved.rows.slice(0, session.count) })
      },
      move(state, { from, body: { shard, epoch, to } }, ctx) {
        // 1. If the epoch is new, freeze the shard durably.
        if (epoch > state[shard]!.epoch) save(state, shard, { status: 'frozen', epoch }, ctx)
        const { status, rows, sessions } = state[shard]!
        // 2. If this move is already complete, tell the controller again.
        if (status !== 'frozen') return ctx.send(from, { type: 'moved', shard, epoch })
        // 3. Otherwise, send the rows and the sessions to the new owner.
        ctx.send(to, { type: 'install', shard, epoch, rows, sessions: rule.sessionsToSend(sessions) })
      },
      install(state, { from, body: { shard, epoch, rows, sessions } }, ctx) {
        // 1. If the epoch is new, store the shard durably and start serving it.
        if (rule.installs(epoch, state[shard]!.epoch))
          save(state, shard, { status: 'serving', epoch, rows, sessions }, ctx)
        // 2. Acknowledge it either way, since an earlier reply may have been lost.
        ctx.send(from, { type: 'installed', shard, epoch })
      },
      installed(state, { body: { shard, epoch } }, ctx) {
        // 1. Ignore the acknowledgment of an earlier move.
        if (epoch !== state[shard]!.epoch) return
        // 2. Delete the shard's data, but remember its epoch.
        save(state, shard, { status: 'absent', rows: [], sessions: {} }, ctx)
        // 3. Tell the controller, which then updates the routing table.
        ctx.send(ctx.config.controller, { type: 'moved', shard, epoch })
      },
    },
    picture: (state) => ({
      leads: Object.values(state).some(({ status }) => status === 'serving'),
      values: Object.fromEntries(
        Object.entries(state).map(([name, { status, epoch, rows }]) => [
          name,
          `${status}, epoch ${epoch} [${rows.join(' ')}]`,
        ]),
      ),
      details: {
        seen: Object.values(state)
          .flatMap(({ sessions }) =>
            Object.entries(sessions).map(([client, { seq }]) => `${client} seq ${seq}`),
          )
          .join(' '),
      },
    }),
  })
