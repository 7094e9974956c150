/**
 * Stores each row as a list of additions. Those never conflict, so no add is refused, and a transaction that
 * was rolled back starts again.
 */
import { type Context, defineNode, type Json, type OperationId } from 'splitbrain'

/** `end` is the time of the commit, -1 if it never comes, and null as long as the first row has not decided. */
type Addition = { id: string; item: string; first: string; end: number | null }
type Row = readonly Addition[]
type Client = { from: string; op: OperationId | null }

type ToProgram =
  | { type: 'show'; rows: string[] }
  | { type: 'add'; item: string; rows: string[] }
  | { type: 'time_ok'; id: string; time: number }
  | { type: 'row'; id: string; version: number; content: Row | null }

interface Job {
  client: Client
  rows: readonly string[]
  /** The questions without an answer, by whom they went to. */
  questions: { [to: string]: { type: string; id: string; [field: string]: Json } }
}

interface AddJob extends Job {
  kind: 'add'
  id: string
  item: string
  step: 'first' | 'rest' | 'time' | 'decide' | 'finish'
  end: number
}

interface ShowJob extends Job {
  kind: 'show'
  id: string
  time: number
  /** What each row contained when it was read first, and how additions have ended. */
  seen: { [row: string]: Row }
  ends: { [id: string]: number }
  patience: 'unused' | 'waits' | 'over'
}

interface State {
  life: number
  names: number
  jobs: (AddJob | ShowJob)[]
}

const ASK_AGAIN_MS = 300

const newName = (state: State, ctx: Context) => `${ctx.self}.${state.life}.${++state.names}`

function ask(
  state: State,
  ctx: Context,
  job: Job,
  to: string,
  body: { type: string; [field: string]: Json },
) {
  const question = { ...body, id: newName(state, ctx) }
  job.questions[to] = question
  ctx.send(to, question)
}

function begin(state: State, ctx: Context, job: AddJob | ShowJob): void {
  state.jobs.push(job)
  if (job.kind === 'add') ask(state, ctx, job, job.rows[0]!, { type: 'read' })
  else ask(state, ctx, job, String(ctx.config['oracle']), { type: 'time' })
  ctx.arm('again', ASK_AGAIN_MS)
}

function add(state: State, ctx: Context, client: Client, item: string, rows: readonly string[]): void {
  const id = newName(state, ctx)
  begin(state, ctx, { kind: 'add', client, rows, questions: {}, id, item, step: 'first', end: 0 })
}

/** The contents that a row should have after this step, or null if it already has them. */
function changed({ step, id, item, rows, end }: AddJob, row: Row): Row | null {
  const own = row.find((one) => one.id === id)
  if (step === 'first' || step === 'rest')
    return own === undefined ? [...row, { id, item, first: rows[0]!, end: null }] : null
  return own?.end === null ? row.map((one) => (one === own ? { ...one, end } : one)) : null
}

function next(state: State, ctx: Context, job: AddJob): void {
  const [first, ...rest] = job.rows as [string, ...string[]]
  const go = (step: AddJob['step'], rows: readonly string[]) => {
    job.step = step
    for (const row of rows) ask(state, ctx, job, row, { type: 'read' })
  }
  if (job.step === 'first' && rest.length > 0) return go('rest', rest)
  if (job.step === 'first' || job.step === 'rest') {
    job.step = 'time'
    return ask(state, ctx, job, String(ctx.config['oracle']), { type: 'time' })
  }
  if (job.step === 'time') return go('decide', [first])
  if (job.step === 'decide') {
    if (job.end > 0) ctx.reply(job.client, { type: 'add_ok' })
    else add(state, ctx, job.client, job.item, job.rows)
    if (rest.length > 0) return go('finish', rest)
  }
  state.jobs = state.jobs.filter((one) => one !== job)
}

const endOf = ({ ends }: ShowJob, { id, end }: Addition) => end ?? ends[id] ?? null

/** The additions of these rows of which nobody knows yet how they end. */
const openOnes = (job: ShowJob) =>
  job.rows.flatMap((row) => job.seen[row] ?? []).filter((one) => endOf(job, one) === null)

function show(state: State, ctx: Context, job: ShowJob): void {
  if (openOnes(job).length > 0) {
    if (job.patience === 'unused') ctx.arm('patience', Number(ctx.config['patienceMs']), job.id)
    if (job.patience === 'unused') job.patience = 'waits'
    return
  }
  const isThere = (one: Addition) => endOf(job, one)! > 0 && endOf(job, one)! <= job.time
  const itemsOf = (row: string) => job.seen[row]!.filter(isThere).map(({ item }) => item)
  ctx.reply(job.client, {
    type: 'show_ok',
    values: Object.fromEntries(job.rows.map((row) => [row, itemsOf(row)])),
  })
  state.jobs = state.jobs.filter((one) => one !== job)
}

export const program = defineNode<State, ToProgram>({
  start(ctx) {
    const life = (ctx.disk.read<number>('lives') ?? 0) + 1
    ctx.disk.write('lives', life)
    ctx.disk.sync()
    return { life, names: 0, jobs: [] }
  },

  on: {
    add: (state, { from, op, body: { item, rows } }, ctx) => add(state, ctx, { from, op }, item, rows),

    show(state, { from, op, body: { rows } }, ctx) {
      const [client, id] = [{ from, op }, newName(state, ctx)]
      begin(state, ctx, {
        ...{ kind: 'show', client, rows, questions: {}, id },
        ...{ time: 0, seen: {}, ends: {}, patience: 'unused' },
      })
    },

    time_ok(state, { from, body: { id, time } }, ctx) {
      const job = state.jobs.find(({ questions }) => questions[from]?.id === id)
      if (job === undefined) return
      delete job.questions[from]
      if (job.kind === 'add') {
        job.end = time
        return next(state, ctx, job)
      }
      job.time = time
      for (const row of job.rows) ask(state, ctx, job, row, { type: 'read' })
    },

    row(state, { from, body: { id, version, content } }, ctx) {
      const job = state.jobs.find(({ questions }) => questions[from]?.id === id)
      if (job === undefined) return
      delete job.questions[from]
      const row = content ?? []
      if (job.kind === 'add') {
        const change = changed(job, row)
        if (change !== null) return ask(state, ctx, job, from, { type: 'write', version, content: change })
        if (job.step === 'decide') job.end = row.find((one) => one.id === job.id)!.end!
        if (Object.keys(job.questions).length === 0) next(state, ctx, job)
        return
      }
      job.seen[from] ??= row
      for (const one of row) if (one.end !== null) job.ends[one.id] = one.end
      const dead = openOnes(job).filter(({ first }) => job.patience === 'over' && first === from)
      if (dead.length > 0) {
        const ended = row.map((one) =>
          dead.some((other) => other.id === one.id) ? { ...one, end: -1 } : one,
        )
        return ask(state, ctx, job, from, { type: 'write', version, content: ended })
      }
      if (Object.keys(job.questions).length === 0) show(state, ctx, job)
    },
  },

  timers: {
    patience(state, _ctx, id) {
      for (const job of state.jobs) if (job.kind === 'show' && job.id === id) job.patience = 'over'
    },

    again(state, ctx) {
      for (const job of state.jobs) {
        const questions = Object.entries(job.questions)
        for (const [to, question] of questions) ctx.send(to, question)
        if (job.kind === 'show' && questions.length === 0)
          for (const row of new Set(openOnes(job).map(({ first }) => first)))
            ask(state, ctx, job, row, { type: 'read' })
      }
      if (state.jobs.length > 0) ctx.arm('again', ASK_AGAIN_MS)
    },
  },
})
