/** Snapshots: your answer. The task is in task.md; `splitbrain check raft-snapshot` runs the checks. */
import { type Body, defineNode, type Json } from 'splitbrain'
import { type Config, type RaftMessage, type RaftState, raft } from './raft.ts'

/** A client's last applied request, and the reply to it. */
type Session = {
  readonly n: number
  readonly reply: Body
}

interface State extends RaftState {
  map: Map<string, Json>
  sessions: Map<string, Session>
}

type Message =
  | RaftMessage
  | { type: 'write'; key: string; value: Json }
  | { type: 'read'; key: string }
  | { type: 'peek'; key: string }
  | { type: 'members'; members: readonly string[] }
  // Add the fields that a follower needs. They arrive in message.body.
  | { type: 'InstallSnapshot'; currentTerm: number }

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

  applied(_state, _ctx) {
    // The entries up to state.lastApplied have been applied. Take a snapshot if the log is too long.
    // The log that starts after entry 7 is stored as logName(7).
  },

  behind(_state, _ctx, _follower) {
    // The follower needs entries that this leader no longer has.
  },
})

function execute({ map }: State, request: Command['request']): Body {
  if (request.type === 'read') return { type: 'read_ok', value: map.get(request.key) ?? null }
  map.set(request.key, request.value)
  return { type: 'write_ok' }
}

export const server = defineNode<State, Message, Config>({
  start(ctx) {
    // If the disk has a snapshot, restore it. The log then starts after its last entry.
    const { members } = ctx.config
    return { ...log.start(ctx, { index: 0, term: 0 }, members), map: new Map(), sessions: new Map() }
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

    InstallSnapshot(state, { from, body: { currentTerm } }, ctx) {
      const success = log.follow(state, ctx, currentTerm)
      // Decide whether the snapshot replaces your state, and which entries of your log remain.
      ctx.send(from, { type: 'AppendEntriesResult', term: state.currentTerm, success, index: 0 })
    },
  },

  timers: log.timers,
})
