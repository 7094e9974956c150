/** The cluster that answers run in: the follower, a controller, and three leaders with fixed logs. */
import { answer, byHand, defineNode, defineProtocol, labelBy, labels, type Model, makeModel, type Protocol, property, type ScriptedRun } from 'splitbrain/checks'
import { isPrefix, type Leader, type Log, logText, type Position, respond } from './leader.ts'

const [A, B, C] = ['A', 'B', 'C'].map((value) => ({ epoch: 0, value }))
const [D, E] = ['D', 'E'].map((value) => ({ epoch: 1, value }))

/** The leaders by epoch. A is committed in epoch 0, although b1 doesn't say so in its responses. */
export const LEADERS: readonly Leader[] = [
  { name: 'b1', epoch: 0, log: [A!, B!, C!], highWatermark: 0 },
  { name: 'b2', epoch: 1, log: [A!, D!, E!], highWatermark: 1 },
  { name: 'b3', epoch: 2, log: [A!, B!, { epoch: 2, value: 'F' }], highWatermark: 3 },
]

const leader = defineNode<object, { type: 'fetch' } & Position>({
  start: () => ({}),
  on: {
    fetch(_state, { from, body }, ctx) {
      const own = LEADERS[body.epoch]
      if (own?.name !== ctx.self) return
      const response = respond(own, body, 2)
      if (response.type === 'records' && body.offset > 0) ctx.output({ type: 'confirmed' })
      // A fetch at the end of the log waits for records that never come.
      if (response.type === 'diverged' || response.records.length > 0) ctx.send(from, response)
    },
  },
})

const controller = defineNode<object, { type: 'elect'; epoch: number }>({
  start: () => ({}),
  on: {
    elect(_state, request, ctx) {
      const next = LEADERS[request.body.epoch]
      if (next === undefined) return ctx.reply(request, { type: 'error', text: 'the epochs are 0, 1 and 2' })
      ctx.send('follower', { type: 'leader', epoch: next.epoch, leader: next.name })
      ctx.reply(request, { type: 'elect_ok' })
    },
  },
})

/** `late` lists the clients whose latest read began after the follower had confirmed A. */
type Reads = { readonly isConfirmed: boolean; readonly late: readonly string[]; readonly why: string | null }

const validLog = property<Reads>({
  name: 'ValidLog',
  says: "the follower's log is a prefix of a leader's log, and keeps the committed record A once it has confirmed it",
  first: { isConfirmed: false, late: [], why: null },
  see(fold, seen) {
    if (seen.kind === 'output' && seen.body.type === 'confirmed') return { ...fold, isConfirmed: true }
    if (seen.kind === 'invoke' && seen.body.type === 'read' && fold.isConfirmed)
      return { ...fold, late: [...fold.late, `${seen.op.client} ${seen.op.n}`] }
    if (seen.kind !== 'return' || seen.body.type !== 'read_ok') return fold
    const log = recordsOf(seen.body['records'])
    if (log.length === 0 && fold.late.includes(`${seen.op.client} ${seen.op.n}`))
      return { ...fold, why: 'the follower confirmed the committed record A, and then lost it' }
    if (LEADERS.some((one) => isPrefix(log, one.log))) return fold
    return { ...fold, why: `the follower has ${logText(log)}, which no leader ever had` }
  },
  judge: { kind: 'always', broken: ({ why }) => why },
})

function recordsOf(field: unknown): Log {
  return Array.isArray(field) ? field.map((one) => ({ epoch: one?.epoch, value: one?.value })) : []
}

export function protocol(): Protocol {
  const { follower } = answer('follower')
  return defineProtocol({
    name: 'kafka-follower',
    label: labelBy({
elect: ({ epoch }) => ['elect', `epoch ${epoch}`],
leader: ({ leader, epoch }) => ['metadata', `leader ${leader}, epoch ${epoch}`],
}, labels.kafka),
    cluster: ['ctl', 'follower', 'b1', 'b2', 'b3'],
    roles: () => ({ ctl: controller, follower, b: leader }),
    requests: {
      elect: { to: 'ctl', fields: { epoch: 0 }, says: 'announces the leader of epoch 0, 1 or 2' },
      read: { to: 'follower', fields: {}, says: "returns the follower's log and high watermark" },
    },
    properties: [validLog],
  })
}

export const cluster = (): Model => makeModel(protocol())

export const announce = (run: ScriptedRun, epoch: number): ScriptedRun =>
  run
    .receive('ctl', 'ops', { type: 'elect', epoch })
    .deliver({ type: 'elect_ok' })
    .deliver({ type: 'leader' })

/** Returns a run in which the follower has had time to copy the log of each of these epochs in turn. */
export function following(...epochs: readonly number[]): ScriptedRun {
  const run = byHand(cluster())
  for (const epoch of epochs) announce(run, epoch).wait(20)
  return run
}

/** Reads the follower's log. The reply stays in flight. */
export function readLog(run: ScriptedRun): Log {
  const before = run.sent.length
  run.request('follower', { type: 'read' }, 'ann').deliver({ type: 'read' })
  const reply = run.sent.slice(before).find(({ body }) => body.type === 'read_ok')
  if (reply === undefined) return run.fail('the follower did not reply to a read')
  return recordsOf(reply.body['records'])
}

/** Reads the follower's log, and fails the check unless it is the whole log of this epoch's leader. */
export function expectLog(run: ScriptedRun, epoch: number): void {
  const found = logText(readLog(run))
  const wanted = logText(LEADERS[epoch]!.log)
  if (found !== wanted) run.fail(`the follower has ${found} instead of ${wanted}`)
  run.deliver({ type: 'read_ok' })
}
