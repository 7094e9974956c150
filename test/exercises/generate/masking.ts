/** A register that masks one Byzantine server among five, with quorums of four. */
import { type Context, defineNode, defineProtocol, type Flaw, type Message, property } from 'splitbrain'

const SERVERS = ['server1', 'server2', 'server3', 'server4', 'server5']
const rules = {
  /** Whether enough servers have stored a write. */
  stored: (acks: number): boolean => acks >= 4,
  /** Whether enough servers report a pair to believe it. */
  vouched: (copies: number): boolean => copies >= 2,
  /** Whether a server takes a write. */
  newer: (ts: number, mine: number): boolean => ts > mine,
  isRepeat: (acks: string[], from: string): boolean => acks.includes(from),
  isCurrent: (id: number, mine: number): boolean => id === mine,
  heard: (reports: number): boolean => reports >= 4,
}
type Pair = { ts: number; value: string }
type Write = { type: 'write'; value: string }
type W = { queue: Message<Write>[]; ts: number; acks: string[] }
type R = { queue: Message[]; id: number; got: Record<string, Pair> }

function server(rule: typeof rules) {
  return defineNode<Pair, { type: 'store'; ts: number; value: string } | { type: 'query'; id: number }>({
    start: () => ({ ts: 0, value: 'none' }),
    on: {
      store(state, { from, body }, ctx) {
        if (from !== 'writer') return
        if (rule.newer(body.ts, state.ts)) {
          state.ts = body.ts
          state.value = body.value
        }
        ctx.send(from, { type: 'ack', ts: body.ts })
      },
      query(state, { from, body }, ctx) {
        if (from !== 'reader') return
        ctx.send(from, { type: 'report', id: body.id, ts: state.ts, value: state.value })
      },
    },
    picture: ({ ts, value }) => ({ values: { ts, value } }),
  })
}

function writer(rule: typeof rules) {
  function begin(state: W, ctx: Context): void {
    state.ts += 1
    for (const to of SERVERS) ctx.send(to, { type: 'store', ts: state.ts, value: state.queue[0]!.body.value })
  }
  return defineNode<W, Write | { type: 'ack'; ts: number }>({
    start: () => ({ queue: [], ts: 0, acks: [] }),
    on: {
      write(state, request, ctx) {
        if (ctx.peers.includes(request.from)) return
        state.queue.push(request)
        if (state.queue.length === 1) begin(state, ctx)
      },
      ack(state, { from, body }, ctx) {
        if (state.queue.length === 0 || body.ts !== state.ts || rule.isRepeat(state.acks, from)) return
        state.acks = [...state.acks, from].sort()
        if (!rule.stored(state.acks.length)) return
        state.acks = []
        ctx.reply(state.queue.shift()!, { type: 'write_ok' })
        if (state.queue.length > 0) begin(state, ctx)
      },
    },
    picture: ({ ts }) => ({ values: { ts } }),
  })
}

function reader(rule: typeof rules) {
  function begin(state: R, ctx: Context): void {
    state.id += 1
    for (const to of SERVERS) ctx.send(to, { type: 'query', id: state.id })
  }
  return defineNode<R, { type: 'read' } | { type: 'report'; id: number; ts: number; value: string }>({
    start: () => ({ queue: [], id: 0, got: {} }),
    on: {
      read(state, request, ctx) {
        if (ctx.peers.includes(request.from)) return
        state.queue.push(request)
        if (state.queue.length === 1) begin(state, ctx)
      },
      report(state, { from, body }, ctx) {
        if (state.queue.length === 0 || !rule.isCurrent(body.id, state.id)) return
        state.got[from] = { ts: body.ts, value: body.value }
        const all = Object.values(state.got)
        if (!rule.heard(all.length)) return
        const good = all.filter((p) =>
          rule.vouched(all.filter((q) => q.ts === p.ts && q.value === p.value).length),
        )
        state.got = {}
        ctx.reply(state.queue.shift()!, {
          type: 'read_ok',
          value: good.sort((a, b) => b.ts - a.ts)[0]?.value ?? 'unknown',
        })
        if (state.queue.length > 0) begin(state, ctx)
      },
    },
    picture: ({ got }) => ({ values: { reports: Object.keys(got).length } }),
  })
}

type Fold = {
  all: string[]
  last: Record<string, string>
  writes: Record<string, { value: string; over: string[] }>
  reads: Record<string, boolean>
  bad: string | null
}
const safe = property<Fold>({
  name: 'Safe',
  says: 'a read that overlaps no write returns the last value written, and no read returns a forged value',
  first: { all: ['none', 'unknown'], last: { first: 'none' }, writes: {}, reads: {}, bad: null },
  see(old, seen) {
    if (seen.kind !== 'invoke' && seen.kind !== 'return') return old
    const f: Fold = JSON.parse(JSON.stringify(old))
    const key = `${seen.op.client}/${seen.op.n}`
    const value = String(seen.body.value)
    const write = f.writes[key]
    if (seen.kind === 'invoke' && seen.body.type === 'write') {
      f.all = [...new Set([...f.all, value])].sort()
      f.writes[key] = { value, over: Object.keys(f.last) }
      for (const k of Object.keys(f.reads)) f.reads[k] = true
    } else if (seen.kind === 'invoke') f.reads[key] = Object.keys(f.writes).length > 0
    else if (write) {
      for (const k of write.over) delete f.last[k]
      f.last[key] = write.value
      delete f.writes[key]
    } else if (key in f.reads) {
      const last = Object.values(f.last)
      if (!f.all.includes(value)) f.bad ??= `a read returns ${value}, which nobody wrote`
      else if (!f.reads[key] && !last.includes(value))
        f.bad ??= `a read returns ${value}, but the last write was ${last.join(' or ')}`
      delete f.reads[key]
    }
    return f
  },
  judge: { kind: 'always', broken: (f) => f.bad },
})
const answered = property<number>({
  name: 'Answered',
  says: 'every request is answered',
  first: 0,
  see: (n, seen) => (seen.kind === 'invoke' ? n + 1 : seen.kind === 'return' ? n - 1 : n),
  judge: { kind: 'atRest', broken: (n) => (n > 0 ? 'a request is never answered' : null) },
})

export const masking = defineProtocol({
  name: 'masking',
  says: 'a register on five servers masks one that lies',
  cluster: ['writer', 'reader', ...SERVERS],
  rules,
  roles: (rule) => ({ writer: writer(rule), reader: reader(rule), server: server(rule) }),
  requests: {
    write: { to: 'writer', fields: { value: 'A' }, says: 'writes a value' },
    read: { to: 'reader', fields: {}, says: 'reads the value' },
  },
  properties: [safe, answered],
  tolerates: [{ faults: ['byzantine'], limits: { traitors: 1, mayLie: SERVERS } }],
  lies: {
    ack: { ts: [1, 2] },
    report: { id: [1, 2], ts: [0, 1, 2, 99], value: ['none', 'A', 'X'] },
    store: { ts: [99], value: ['X'] },
  },
})

export const flaws: Flaw<typeof masking>[] = [
  { rule: 'vouched', name: 'one', says: 'one report is believed', is: () => true },
  { rule: 'stored', name: 'majority', says: 'a write waits for only three servers', is: (n) => n >= 3 },
  { rule: 'heard', name: 'majority', says: 'a read waits for only three servers', is: (n) => n >= 3 },
  { rule: 'isRepeat', name: 'never', says: 'a repeated acknowledgment counts again', is: () => false },
  { rule: 'isCurrent', name: 'always', says: 'a report for an earlier read counts', is: () => true },
  { rule: 'newer', name: 'always', says: 'a late write overwrites a newer one', is: () => true },
]
