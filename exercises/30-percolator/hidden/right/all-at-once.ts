/**
 * Contacts all rows in parallel. The last row is the primary, and a program that is refused removes its own
 * locks.
 */
import { type Context, defineNode, type OperationId } from 'splitbrain'

/** A row keeps a list of all versions, and what is known of each. */
type Version = { start: number; items: string[]; state: 'locked' | 'undone' | number; primary: string }

type ToProgram =
  | { type: 'show'; rows: string[] }
  | { type: 'add'; item: string; rows: string[] }
  | { type: 'time_ok'; id: string; time: number }
  | { type: 'row'; id: string; version: number; content: Version[] | null }

interface State {
  prefix: string
  count: number
  client: { from: string; op: OperationId | null } | null
  item: string | null
  rows: string[]
  phase: 'start' | 'read' | 'lock' | 'time' | 'commit' | 'undo'
  start: number
  commit: number
  known: Map<string, { version: number; list: Version[] }>
  /** The transactions that were in the way when the timer was set. */
  seen: number[]
  ended: number[]
}

const NONE: Version = { start: 0, items: [], state: 0, primary: '' }

const idOf = (state: State) => `${state.prefix}/${state.count}`
const listOf = (state: State, row: string) => state.known.get(row)?.list
const ownOf = (state: State, row: string) => listOf(state, row)?.find(({ start }) => start === state.start)
const isCommitted = (version: Version | undefined) => typeof version?.state === 'number'

function newest(list: readonly Version[], time: number): Version {
  return list.reduce((best, one) => {
    if (typeof one.state !== 'number' || one.state > time) return best
    return one.state > Number(best.state) ? one : best
  }, NONE)
}

function put(state: State, ctx: Context, row: string, own: Version): void {
  const { version, list } = state.known.get(row)!
  const others = list.filter(({ start }) => start !== own.start)
  ctx.send(row, { type: 'write', id: idOf(state), version, content: [...others, own] })
}

function finish(
  state: State,
  ctx: Context,
  body: { type: string; values?: { [row: string]: string[] } },
): void {
  if (state.client !== null) ctx.reply(state.client, body)
  state.client = null
}

function stop(state: State, ctx: Context): void {
  state.count++
  state.rows = []
  ctx.disarm('again')
}

/** Does what the known rows allow. */
function work(state: State, ctx: Context): void {
  const { rows, phase, start } = state
  const [oracle, primary] = [String(ctx.config['oracle']), rows.at(-1)!]
  if (phase === 'start' || phase === 'time') {
    ctx.send(oracle, { type: 'time', id: `${idOf(state)} ${phase}` })
    return
  }
  if (phase === 'read') {
    if (rows.some((row) => listOf(state, row) === undefined)) return
    const locks = rows.flatMap((row) =>
      listOf(state, row)!
        .filter((one) => one.state === 'locked' && one.start < start)
        .map((one) => ({ row, one })),
    )
    for (const { row, one } of locks) helpOut(state, ctx, row, one)
    if (locks.length > 0) return
    const values = Object.fromEntries(rows.map((row) => [row, newest(listOf(state, row)!, start).items]))
    if (state.item === null) {
      finish(state, ctx, { type: 'show_ok', values })
      return stop(state, ctx)
    }
    state.phase = 'lock'
  }
  if (state.phase === 'lock') {
    let missing = 0
    for (const row of rows) {
      const own = ownOf(state, row)
      if (own?.state === 'locked') continue
      const isTaken = listOf(state, row)!.some(
        (one) => one.state === 'locked' || (typeof one.state === 'number' && one.state > start),
      )
      if (own !== undefined || isTaken) {
        state.phase = 'undo'
        break
      }
      missing++
      const items = [...newest(listOf(state, row)!, start).items, state.item!]
      put(state, ctx, row, { start, items, state: 'locked', primary })
    }
    if (state.phase === 'lock') {
      if (missing > 0) return
      state.phase = 'time'
      return work(state, ctx)
    }
  }
  if (state.phase === 'commit') {
    const first = ownOf(state, primary)!
    if (first.state === 'undone') {
      finish(state, ctx, { type: 'refused' })
      return stop(state, ctx)
    }
    if (first.state === 'locked') return put(state, ctx, primary, { ...first, state: state.commit })
    finish(state, ctx, { type: 'add_ok' })
    const open = rows.filter((row) => !isCommitted(ownOf(state, row)))
    for (const row of open) put(state, ctx, row, { ...ownOf(state, row)!, state: state.commit })
    if (open.length === 0) stop(state, ctx)
  }
  if (state.phase === 'undo') {
    const open = rows.filter((row) => ownOf(state, row)?.state !== 'undone')
    for (const row of open) put(state, ctx, row, { start, items: [], state: 'undone', primary })
    if (open.length > 0) return
    finish(state, ctx, { type: 'refused' })
    stop(state, ctx)
  }
}

function helpOut(state: State, ctx: Context, row: string, one: Version): void {
  if (!state.ended.includes(one.start)) {
    if (!state.seen.includes(one.start)) state.seen.push(one.start)
    return
  }
  const list = listOf(state, one.primary)
  if (list === undefined) return ctx.send(one.primary, { type: 'read', id: idOf(state) })
  const first = list.find(({ start }) => start === one.start)
  if (first === undefined || first.state === 'locked')
    put(state, ctx, one.primary, { ...one, items: first?.items ?? [], state: 'undone' })
  else put(state, ctx, row, { ...one, state: first.state })
}

function begin(
  state: State,
  ctx: Context,
  client: State['client'],
  item: string | null,
  rows: string[],
): void {
  state.count++
  Object.assign(state, {
    client,
    item,
    rows: [...rows],
    phase: 'start',
    known: new Map(),
    seen: [],
    ended: [],
  })
  ctx.arm('again', Number(ctx.config['patienceMs']))
  work(state, ctx)
}

export const program = defineNode<State, ToProgram>({
  start(ctx) {
    const starts = ctx.disk.records('starts').length
    ctx.disk.append('starts', starts)
    ctx.disk.sync()
    return {
      prefix: `${ctx.self} ${starts}`,
      count: 0,
      client: null,
      item: null,
      rows: [],
      phase: 'start',
      start: 0,
      commit: 0,
      known: new Map(),
      seen: [],
      ended: [],
    }
  },
  on: {
    show: (state, message, ctx) =>
      begin(state, ctx, { from: message.from, op: message.op }, null, message.body.rows),
    add: (state, message, ctx) =>
      begin(state, ctx, { from: message.from, op: message.op }, message.body.item, message.body.rows),
    time_ok(state, { body: { id, time } }, ctx) {
      if (state.rows.length === 0 || id !== `${idOf(state)} ${state.phase}`) return
      if (state.phase === 'start') {
        Object.assign(state, { phase: 'read', start: time })
        // An older transaction may have only just begun, so the wait for its locks starts now.
        ctx.arm('again', Number(ctx.config['patienceMs']))
        for (const row of state.rows) ctx.send(row, { type: 'read', id: idOf(state) })
      } else {
        Object.assign(state, { phase: 'commit', commit: time })
        work(state, ctx)
      }
    },
    row(state, { from, body: { id, version, content } }, ctx) {
      if (state.rows.length === 0 || id !== idOf(state)) return
      if (version <= (state.known.get(from)?.version ?? -1)) return
      state.known.set(from, { version, list: content ?? [] })
      work(state, ctx)
    },
  },
  timers: {
    again(state, ctx) {
      if (state.rows.length === 0) return
      ctx.arm('again', Number(ctx.config['patienceMs']))
      state.ended = [...state.seen]
      if (state.phase === 'read') {
        state.known.clear()
        for (const row of state.rows) ctx.send(row, { type: 'read', id: idOf(state) })
      } else work(state, ctx)
    },
  },
})
