/** Percolator: your answer. The task is in task.md; `splitbrain check percolator` checks it. */
import { type Context, defineNode, type Message } from 'splitbrain'

/** The content of a row, or null before the first write. Rows don't interpret it, so you can change it. */
type Content = {
  /** The whole list, by the start timestamp of the transaction that wrote it. */
  data: { [start: number]: string[] }
  /** The start timestamp of the lock's transaction, and the row that decides its outcome. */
  lock: { start: number; primary: string } | null
  /** The finished transactions, each with its commit timestamp, or null for a rollback. */
  writes: { start: number; commit: number | null }[]
}

type Show = { type: 'show'; rows: string[] }
type Add = { type: 'add'; item: string; rows: string[] }

/** The messages that a program receives. */
type ToProgram =
  | Show
  | Add
  | { type: 'time_ok'; id: string; time: number }
  | { type: 'row'; id: string; version: number; content: Content | null }

/** The fields of ctx.config. */
type Config = {
  /** The name of the timestamp oracle. */
  oracle: string
  /** How long after its start a transaction may be rolled back by another program. */
  patienceMs: number
}

/** The progress of the current request. */
interface Transaction {
  /** Keep the whole message, because ctx.reply needs it. */
  request: Message<Show | Add>
  /** Different for every request, even after a restart. Build the IDs of your messages from it. */
  id: string
  /** The timestamps from the oracle, or null until they arrive. */
  start: number | null
  commit: number | null
  /** The newest known state of each row. */
  copies: Map<string, { version: number; content: Content }>
}

/** The program's in-memory state, which a crash erases. */
interface State {
  /** The number of boots, and of requests since the last one. */
  boots: number
  requests: number
  transaction: Transaction | null
}

function begin(state: State, request: Message<Show | Add>, ctx: Context<Config>): void {
  state.requests++
  const id = `${state.boots}.${state.requests}`
  state.transaction = { request, id, start: null, commit: null, copies: new Map() }
  advance(state, ctx)
}

/** Takes the first step that is still missing, and returns. The steps are numbered as in the task. */
function advance(_state: State, _ctx: Context<Config>): void {
  // 1. Read. The rows are in request.body.rows. Get a start timestamp, and then a copy of each row:
  //      ctx.send(ctx.config.oracle, { type: 'time', id: `start ${id}` })
  //      ctx.send(row, { type: 'read', id })
  //    Find the newest commit before your start in content.writes, and its list in content.data.
  //      ctx.reply(request, { type: 'show_ok', values: { x: ['o1'], y: [] } })
  //
  // 2. Prewrite each row that has neither your lock nor your commit record, unless there is a conflict:
  //      ctx.send(row, { type: 'write', id, version: copy.version, content })
  //      ctx.reply(request, { type: 'refused' })
  //
  // 3. Commit. Get a second timestamp, and replace each lock with a commit record, the primary's first:
  //      ctx.reply(request, { type: 'add_ok' })
  //
  // After any reply to the client, set state.transaction to null and cancel your timer.
}

export const program = defineNode<State, ToProgram, Config>({
  start(ctx) {
    const boots = (ctx.disk.read<number>('boots') ?? 0) + 1
    ctx.disk.write('boots', boots)
    ctx.disk.sync()
    return { boots, requests: 0, transaction: null }
  },

  on: {
    show: begin,
    add: begin,

    time_ok(_state, _message, _ctx) {
      // const { id, time } = message.body
      // Use the id to tell a start timestamp from a commit timestamp or a stale reply. Store it and advance.
    },

    row(_state, _message, _ctx) {
      // const { id, version, content } = message.body
      // If this reply belongs to the current request and is newer than your copy of the row message.from,
      // store it and advance. Treat null as { data: {}, lock: null, writes: [] }.
    },
  },

  timers: {
    retry(_state, _ctx) {
      // Steps 4 and 5. Have advance() start this timer with ctx.arm('retry', ms).
      // Either a message was lost or a lock is in your way, so read the rows again. Remember which lock you
      // have waited for, so that advance() can resolve it if it is still there.
    },
  },
})
