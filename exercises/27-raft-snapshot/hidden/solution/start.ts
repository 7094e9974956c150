/** Raft with snapshots: a replicated map whose log is compacted. */
import { type Body, type Context, defineNode, type Json } from 'splitbrain'
import {
  type Config,
  type Entry,
  logName,
  membersAt,
  type Position,
  type RaftMessage,
  type RaftState,
  raft,
} from './raft.ts'

/** A client's last applied request, and the reply to it. */
type Session = {
  readonly n: number
  readonly reply: Body
}

interface State extends RaftState {
  map: Map<string, Json>
  sessions: Map<string, Session>
}

/** The complete state as of this position. */
type Snapshot = Position & {
  readonly members: readonly string[]
  readonly map: readonly (readonly [string, Json])[]
  readonly sessions: readonly (readonly [string, Session])[]
}

type Message =
  | RaftMessage
  | { type: 'write'; key: string; value: Json }
  | { type: 'read'; key: string }
  | { type: 'peek'; key: string }
  | { type: 'members'; members: readonly string[] }
  | { type: 'InstallSnapshot'; currentTerm: number; snapshot: Snapshot }

interface Command {
  readonly client: string
  readonly n: number
  readonly request: { type: 'write'; key: string; value: Json } | { type: 'read'; key: string }
}

const log = raft<State>({
  apply(state, _ctx, command) {
    const { client, n, request } = command as unknown as Command
    const session = state.sessions.get(client)
    if (session !== undefined && n <= session.n) return session.reply
    const reply = execute(state, request)
    state.sessions.set(client, { n, reply })
    return reply
  },

  applied(state, ctx) {
    const { lastApplied: index, included } = state
    if (index - included.index <= ctx.config.mostEntries) return
    const { term } = state.log[index - included.index - 1]!
    const members = membersAt(state, index)
    save(state, ctx, { index, term, members, map: [...state.map], sessions: [...state.sessions] })
  },

  behind(state, ctx, follower) {
    const snapshot = ctx.disk.read<Snapshot>('snapshot')!
    ctx.send(follower, { type: 'InstallSnapshot', currentTerm: state.currentTerm, snapshot: { ...snapshot } })
  },
})

function execute({ map }: State, request: Command['request']): Body {
  if (request.type === 'read') return { type: 'read_ok', value: map.get(request.key) ?? null }
  map.set(request.key, request.value)
  return { type: 'write_ok' }
}

/** Replaces the log up to the snapshot. At every point, the disk holds either the old or the new state. */
function save(state: State, ctx: Context, snapshot: Snapshot): void {
  const { index, term, members } = snapshot
  const suffix = entriesAfter(state, snapshot)
  ctx.disk.truncate(logName(index), 0)
  for (const entry of suffix) ctx.disk.append(logName(index), entry)
  ctx.disk.sync()
  ctx.disk.write('snapshot', snapshot)
  ctx.disk.sync()
  ctx.disk.truncate(logName(state.included.index), 0)
  state.included = { index, term }
  state.members = members
  state.log = suffix
}

/** Returns the entries after the snapshot, or none if the log conflicts with its last entry. */
function entriesAfter({ log, included }: State, { index, term }: Position): readonly Entry[] {
  const count = index - included.index
  return log[count - 1]?.term === term ? log.slice(count) : []
}

export const server = defineNode<State, Message, Config>({
  start(ctx) {
    const snapshot = ctx.disk.read<Snapshot>('snapshot')
    const { index, term, members, map, sessions } = snapshot ?? {
      ...{ index: 0, term: 0, map: [], sessions: [] },
      members: ctx.config.members,
    }
    return { ...log.start(ctx, { index, term }, members), map: new Map(map), sessions: new Map(sessions) }
  },

  on: {
    ...log.on,
    write: (state, { from, op, body: request }, ctx) =>
      log.submit(state, ctx, { from, op }, { client: from, n: op?.n ?? 0, request }),
    read: (state, { from, op, body: request }, ctx) =>
      log.submit(state, ctx, { from, op }, { client: from, n: op?.n ?? 0, request }),
    members: (state, { from, op, body: { members } }, ctx) =>
      log.submit(state, ctx, { from, op }, { members }),
    peek: (state, message, ctx) =>
      ctx.reply(message, { type: 'peek_ok', value: state.map.get(message.body.key) ?? null }),

    InstallSnapshot(state, { from, body: { currentTerm, snapshot } }, ctx) {
      const success = log.follow(state, ctx, currentTerm)
      if (success && snapshot.index > state.lastApplied) {
        save(state, ctx, snapshot)
        state.map = new Map(snapshot.map)
        state.sessions = new Map(snapshot.sessions)
        state.lastApplied = snapshot.index
        state.commitIndex = Math.max(state.commitIndex, snapshot.index)
      }
      const index = success ? snapshot.index : 0
      ctx.send(from, { type: 'AppendEntriesResult', term: state.currentTerm, success, index })
    },
  },

  timers: log.timers,
})
