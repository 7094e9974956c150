/** The cluster that answers run in: the learner's programs, and our oracle and rows. */
import { answer, defineNode, defineProtocol, formatValue, type Json, labelBy, type Model, makeModel, type Protocol, property, type ScriptedRun } from 'splitbrain/checks'
import { rules } from './rules.ts'

export const label = labelBy({
add: ({ item, rows }) => ['add', formatValue(item), `to rows ${formatValue(rows)}`],
show: ({ rows }) => ['show', `rows ${formatValue(rows)}`],
show_ok: ({ values }) => ['returns', formatValue(values)],
time: ['GetTimestamp'],
time_ok: ({ time }) => [`timestamp ${time}`],
read: ['read row'],
row: ({ version }) => ['row', `at version ${version}`],
write: ({ version }) => ['write row', `if at version ${version}`],
changed: ({ version }) => `version ${version}`,
})

/** How long a program may take to answer, if it can reach the oracle and its rows. */
export const ANSWER_MS = 5000

/** Gives a new and larger time for each question, also after a loss of power. */
const oracle = defineNode<object, { readonly type: 'time'; readonly id: string }>({
  start: () => ({}),
  on: {
    time(_state, { from, body: { id } }, ctx) {
      const time = (ctx.disk.read<number>('time') ?? 0) + 1
      ctx.disk.write('time', time)
      ctx.disk.sync()
      ctx.send(from, { type: 'time_ok', id, time })
    },
  },
})

interface Stored {
  readonly version: number
  readonly content: Json
}

type ToRow =
  | { readonly type: 'read'; readonly id: string }
  | ({ readonly type: 'write'; readonly id: string } & Stored)

/** Changes its content in one step, if nobody else has changed it since. Every answer says what it contains now. */
const row = defineNode<Stored, ToRow>({
  start: (ctx) => ctx.disk.read<Stored>('stored') ?? { version: 0, content: null },
  on: {
    read: (state, { from, body: { id } }, ctx) => ctx.send(from, { type: 'row', id, ...state }),
    write(state, { from, body: { id, version, content } }, ctx) {
      if (version === state.version) {
        Object.assign(state, { version: version + 1, content })
        ctx.disk.write('stored', state)
        ctx.disk.sync()
        ctx.output({ type: 'changed', version: state.version })
      }
      ctx.send(from, { type: 'row', id, ...state })
    },
  },
})

/** The items of some rows, as a program has shown them. */
type View = { readonly [row: string]: readonly string[] }

type Shown = {
  /** The rows of each item, and whether a program has said that it is added, or refused. */
  readonly items: {
    readonly [item: string]: { readonly rows: readonly string[]; readonly said: string | null }
  }
  /** For each open request to show something: the items that were accepted or shown before it. */
  readonly before: { readonly [request: string]: readonly string[] }
  readonly views: readonly View[]
  readonly wrong: string | null
}

const quoted = (item: string) => `"${item}"`

/** Says what is wrong with a view, alone and beside the ones before it; null for nothing. */
function wrongWith(view: View, fold: Shown, before: readonly string[]): string | null {
  for (const [name, items] of Object.entries(view)) {
    const twice = items.find((item, i) => items.indexOf(item) !== i)
    if (twice !== undefined) return `${name} has ${quoted(twice)} twice`
    for (const item of items) {
      const known = fold.items[`item ${item}`]
      if (known === undefined || !known.rows.includes(name))
        return `${name} contains ${quoted(item)}, which nobody added to it`
      if (known.said === 'refused') return `${quoted(item)} was refused, but ${name} has it`
      const other = known.rows.find((one) => view[one]?.includes(item) === false)
      if (other !== undefined)
        return `a program sees ${quoted(item)} in ${name} but not in ${other}, although one transaction wrote both`
    }
    const lost = before.find(
      (item) => fold.items[`item ${item}`]!.rows.includes(name) && !items.includes(item),
    )
    if (lost !== undefined)
      return `${quoted(lost)} was already accepted or visible, but a later show lacks it in ${name}`
  }
  for (const earlier of fold.views) {
    const [one, other] = [missing(earlier, view), missing(view, earlier)]
    if (one !== null && other !== null)
      return `one program sees ${quoted(one)} without ${quoted(other)}, and another sees the opposite`
  }
  return null
}

/** An item that the first view shows and the second one does not, although it looks at the same row. */
function missing(one: View, other: View): string | null {
  for (const [name, items] of Object.entries(one))
    for (const item of items) if (other[name]?.includes(item) === false) return item
  return null
}

const oneMoment = property<Shown>({
  name: 'OneMoment',
  says: 'a show returns a snapshot of its rows that includes every add accepted before it',
  first: { items: {}, before: {}, views: [], wrong: null },
  see(fold, seen) {
    if (fold.wrong !== null || (seen.kind !== 'invoke' && seen.kind !== 'return')) return fold
    const request = `${seen.op.client}.${seen.op.n}`
    const { type } = seen.body
    if (seen.kind === 'invoke' && type === 'add') {
      const own = { rows: seen.body['rows'] as readonly string[], said: null }
      const before = { ...fold.before, [request]: [String(seen.body['item'])] }
      return { ...fold, before, items: { ...fold.items, [`item ${String(seen.body['item'])}`]: own } }
    }
    if (seen.kind === 'invoke') {
      const added = Object.entries(fold.items).filter(([, { said }]) => said === 'add_ok')
      const visible = fold.views.flatMap((view) => Object.values(view).flat())
      const names = [...new Set([...added.map(([name]) => name.slice('item '.length)), ...visible])]
      return { ...fold, before: { ...fold.before, [request]: names } }
    }
    const { [request]: before = [], ...others } = fold.before
    if (type === 'add_ok' || type === 'refused') {
      const name = `item ${before[0]}`
      const items = { ...fold.items, [name]: { ...fold.items[name]!, said: type } }
      const seenAt = fold.views.flatMap((view) =>
        Object.keys(view).filter((one) => view[one]!.includes(before[0]!)),
      )
      const wrong =
        type === 'refused' && seenAt.length > 0
          ? `${quoted(before[0]!)} was refused, but ${seenAt[0]} has it`
          : null
      return { ...fold, before: others, items, wrong }
    }
    if (type !== 'show_ok')
      return {
        ...fold,
        wrong: `a program replied ${type}, but the only replies are add_ok, refused and show_ok`,
      }
    const view = seen.body['values'] as View
    return { ...fold, before: others, views: [...fold.views, view], wrong: wrongWith(view, fold, before) }
  },
  judge: { kind: 'always', broken: ({ wrong }) => wrong },
})

/** A crash excuses all programs that have a request at this moment, because it may have been theirs. */
const answered = property<{ readonly [request: string]: string }>({
  name: 'Answered',
  says: 'every running program eventually replies, even if others have died',
  byName: true,
  first: {},
  see(open, seen) {
    if (seen.kind === 'disturbance') return seen.what === 'crash' ? {} : open
    if (seen.kind !== 'invoke' && seen.kind !== 'return') return open
    const { [`${seen.op.client}.${seen.op.n}`]: _, ...others } = open
    return seen.kind === 'return' ? others : { ...others, [`${seen.op.client}.${seen.op.n}`]: seen.to }
  },
  judge: {
    kind: 'afterRepair',
    open: (requests) =>
      Object.entries(requests).map(([request, node]) => ({
        node,
        what: `${request} is answered`,
        why: `${node} never answers ${request.split('.')[0]}`,
        state: 'owes an answer',
      })),
  },
})

/** The answer's programs, and our oracle and rows. */
export function protocol(): Protocol {
  const { program } = answer('program')
  return defineProtocol({
    name: 'percolator',
    says: 'programs that add items to several rows at once, and show them',
    cluster: ['ann', 'carl', 'oracle', 'x', 'y'],
    roles: () => ({ program, oracle, row }),
    params: { patienceMs: { default: 1000, says: "how long a program waits for another program's lock" } },
    assign(names, { patienceMs = 1000 }) {
      const at = names.indexOf('oracle')
      const [programs, rows] = [names.slice(0, at), names.slice(at + 1)]
      return {
        ...Object.fromEntries(
          programs.map((name) => [
            name,
            { role: 'program', peers: ['oracle', ...rows], config: { oracle: 'oracle', patienceMs } },
          ]),
        ),
        oracle: { role: 'oracle', peers: programs, config: {} },
        ...Object.fromEntries(rows.map((name) => [name, { role: 'row', peers: programs, config: {} }])),
      }
    },
    requests: {
      add: { to: 'program', fields: { item: 'o1', rows: ['x', 'y'] }, says: 'adds an item to several rows' },
      show: { to: 'program', fields: { rows: ['x', 'y'] }, says: 'shows the items of several rows' },
    },
label,
    properties: [oneMoment, answered],
  })
}

export interface ClusterOptions {
  readonly programs?: readonly string[]
  readonly rows?: readonly string[]
  readonly patienceMs?: number
  readonly delayMs?: readonly [number, number]
}

export function cluster({
  programs = ['ann', 'carl', 'dave'],
  rows = ['x', 'y'],
  patienceMs = 1000,
  delayMs = [1, 1],
}: ClusterOptions = {}): Model {
  const whole = protocol()
  return makeModel(whole, {
    names: [...programs, 'oracle', ...rows],
    params: { patienceMs },
    options: { delayMs },
  })
}

const ROWS = ['x', 'y'] as const

/** Asks a program to add an item. The request arrives at once. */
export function add(run: ScriptedRun, program: string, item: string, rows: readonly string[] = ROWS): ScriptedRun {
  return run
    .request(program, { type: 'add', item, rows }, `${program} app`)
    .deliver({ to: program, type: 'add' })
}

export function show(run: ScriptedRun, program: string, rows: readonly string[] = ROWS): ScriptedRun {
  return run.request(program, { type: 'show', rows }, `${program} app`).deliver({ to: program, type: 'show' })
}

/** A program's last response, or null. */
export function lastAnswer(run: ScriptedRun, program: string): ScriptedRun['sent'][number]['body'] | null {
  return run.sent.filter(({ from, to }) => from === program && to === `${program} app`).at(-1)?.body ?? null
}

/** Fails if the last request of a program was not accepted. `when` ends the sentence. */
export function expectAdded(run: ScriptedRun, program: string, when: string): void {
  const type = lastAnswer(run, program)?.type
  if (type === 'add_ok') return
  run.fail(type === undefined ? `${program} did not reply, ${when}` : `${program} replied ${type}, ${when}`)
}

/** The rows that a program has shown. Fails if it has not. */
export function expectShown(
  run: ScriptedRun,
  program: string,
  when: string,
): { readonly [row: string]: readonly string[] } {
  const answer = lastAnswer(run, program)
  if (answer?.type !== 'show_ok') return run.fail(`${program} did not show the rows ${when}`)
  return answer['values'] as { readonly [row: string]: readonly string[] }
}

/** Fails if a program has never replied. */
export function expectReply(run: ScriptedRun, program: string, when: string, hint = rules.reply.hint): void {
  if (lastAnswer(run, program) === null)
    run.fail(`${program} did not reply ${when}`, { ...rules.reply, hint })
}

/** A later look at the rows. Each look is judged together with all others. */
export function lookAgain(run: ScriptedRun, rows: readonly string[] = ROWS): void {
  expectShown(show(run, 'dave', rows).wait(ANSWER_MS), 'dave', 'within 5 seconds')
}

/** Delivers the oldest message in flight from or to this program. False if there is none. */
function deliverNext(run: ScriptedRun, program: string): boolean {
  const next = run.world.wire.find(({ from, to }) => from === program || to === program)
  if (next !== undefined) run.deliver({ from: next.from, to: next.to, type: next.body.type })
  return next !== undefined
}

/** One run for each moment at which a program may be with its work: before the first message arrives, after it, and so on. */
export function* everyMoment(first: ScriptedRun, program = 'ann'): Generator<ScriptedRun> {
  const run = first.branch()
  do yield run.branch()
  while (deliverNext(run, program))
}

/** Lets only this program work, as long as it has messages in flight. */
export function letWork(run: ScriptedRun, program: string): ScriptedRun {
  while (deliverNext(run, program));
  return run
}
