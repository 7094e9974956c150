/** The cluster that answers run in: our databases, and transaction managers of the learner. */
import { answer, atomicCommit, byHand, type Context, defineNode, defineProtocol, formatValue, labelBy, labels, type Model, makeModel, type Protocol, property, type ScriptedRun } from 'splitbrain/checks'

export const label = labelBy({
begin: ({ order }) => ['begin', `order ${formatValue(order)}`],
prepared: ({ yes, tx }) => [yes ? 'XA_OK' : 'XA_RBROLLBACK', 'for xa_prepare', formatValue(tx)],
settled: (body) => labels.xa({ ...body, type: 'answer' }),
branches: ({ list }) => ['in doubt:', formatValue(list)],
attach: ({ tx }) => ['attach', formatValue(tx)],
detach: ({ tx }) => ['detach', formatValue(tx)],
byHand: ({ decision }) => `${decision} by hand`,
damage: ({ database }) => `damage at ${database}`,
}, labels.xa)

type Decision = 'commit' | 'abort'
type Outcome = 'ok' | 'unknown' | 'committed by hand' | 'rolled back by hand'

interface Branch {
  /** `forgotten`: what an operator had done is no longer known. */
  readonly phase: 'prepared' | Decision | 'forgotten'
  /** An operator has settled it, and no manager has said `forget` yet. */
  readonly isByHand: boolean
  /** The manager has asked for the same as the operator has done. */
  readonly isAsDecided: boolean
  /** Whether the prepared branch belongs to another connection, so that calls get `unknown`. */
  readonly isAttached?: boolean
}

interface Database {
  branches: Map<string, Branch>
}

type ToDatabase =
  | { readonly type: 'prepare' | 'commit' | 'rollback' | 'forget'; readonly tx: string }
  | { readonly type: 'attach' | 'detach'; readonly tx: string }
  | { readonly type: 'recover'; readonly tx?: string }
  | { readonly type: 'byHand'; readonly tx: string; readonly decision: Decision }

function save(state: Database, ctx: Context, tx: string, branch: Partial<Branch>): void {
  const before = state.branches.get(tx) ?? { phase: 'prepared', isByHand: false, isAsDecided: false }
  const after = { ...before, ...branch }
  state.branches.set(tx, after)
  ctx.disk.write(tx, after)
  ctx.disk.sync()
}

function settle(state: Database, ctx: Context, tx: string, decision: Decision): Outcome {
  const branch = state.branches.get(tx)
  if (branch?.isByHand) {
    save(state, ctx, tx, { isAsDecided: branch.phase === decision })
    return branch.phase === 'commit' ? 'committed by hand' : 'rolled back by hand'
  }
  if (branch?.phase !== 'prepared' || branch.isAttached) return 'unknown'
  save(state, ctx, tx, { phase: decision })
  ctx.output({ type: 'decide', tx, decision })
  return 'ok'
}

function setAttached(state: Database, ctx: Context, tx: string, isAttached: boolean): void {
  if (state.branches.get(tx)?.phase === 'prepared') save(state, ctx, tx, { isAttached })
}

const database = defineNode<Database, ToDatabase>({
  start(ctx) {
    const branches = new Map<string, Branch>()
    for (const tx of ctx.disk.keys()) {
      const branch = ctx.disk.read<Branch>(tx)!
      branches.set(tx, branch)
      if (branch.phase === 'prepared') ctx.output({ type: 'vote', tx, yes: true })
      else if (!branch.isByHand && branch.phase !== 'forgotten')
        ctx.output({ type: 'decide', tx, decision: branch.phase })
    }
    return { branches }
  },
  on: {
    prepare(state, { from, body: { tx } }, ctx) {
      if (!state.branches.has(tx)) {
        const yes = ctx.config['votes'] === 'any' ? ctx.pick([true, false]) : ctx.config['votes'] === 'yes'
        if (!yes) return ctx.send(from, { type: 'prepared', tx, yes })
        save(state, ctx, tx, { phase: 'prepared' })
        ctx.output({ type: 'vote', tx, yes })
      }
      ctx.send(from, { type: 'prepared', tx, yes: state.branches.get(tx)!.phase !== 'abort' })
    },
    commit: (state, { from, body: { tx } }, ctx) =>
      ctx.send(from, { type: 'settled', tx, call: 'commit', outcome: settle(state, ctx, tx, 'commit') }),
    rollback: (state, { from, body: { tx } }, ctx) =>
      ctx.send(from, { type: 'settled', tx, call: 'rollback', outcome: settle(state, ctx, tx, 'abort') }),
    forget(state, { from, body: { tx } }, ctx) {
      const branch = state.branches.get(tx)
      if (branch?.isByHand) {
        ctx.output({ type: 'forgotten', tx, isAsDecided: branch.isAsDecided })
        save(state, ctx, tx, { phase: 'forgotten', isByHand: false })
      }
      ctx.send(from, { type: 'settled', tx, call: 'forget', outcome: branch?.isByHand ? 'ok' : 'unknown' })
    },
    recover(state, { from, body }, ctx) {
      const isOpen = ([, { phase, isByHand }]: [string, Branch]) => phase === 'prepared' || isByHand
      const list = [...state.branches].filter(isOpen).map(([tx]) => tx)
      ctx.send(from, { type: 'branches', list: list.sort(), ...(body.tx !== undefined && { tx: body.tx }) })
    },
    attach: (state, { body: { tx } }, ctx) => setAttached(state, ctx, tx, true),
    detach: (state, { body: { tx } }, ctx) => setAttached(state, ctx, tx, false),
    byHand(state, { body: { tx, decision } }, ctx) {
      if (state.branches.get(tx)?.phase !== 'prepared') return ctx.refuse()
      save(state, ctx, tx, { phase: decision, isByHand: true })
      ctx.output({ type: 'byHand', tx, decision })
    },
  },
})

/** Where damage was reported, and a database that has forgotten damage which nobody has reported. */
const reportedFirst = property<{ readonly reported: readonly string[]; readonly silent: string | null }>({
  name: 'ReportedFirst',
  says: 'A database forgets a heuristic decision that caused damage only after a manager has reported it',
  first: { reported: [], silent: null },
  see(fold, seen) {
    if (seen.kind !== 'output') return fold
    const { type, tx, database: at, isAsDecided } = seen.body
    if (type === 'damage') {
      const place = `${String(tx)} at ${String(at)}`
      return fold.reported.includes(place) ? fold : { ...fold, reported: [...fold.reported, place].sort() }
    }
    const place = `${String(tx)} at ${seen.node}`
    return type !== 'forgotten' || isAsDecided === true || fold.reported.includes(place)
      ? fold
      : { ...fold, silent: place }
  },
  judge: {
    kind: 'always',
    broken: ({ silent }) =>
      silent === null
        ? null
        : `the database forgot ${silent}, which an operator had settled against the manager's decision, before anyone reported the damage`,
  },
})

/** Our databases and the managers of the answer. Managers are the nodes whose names begin with tm. */
export function protocol(): Protocol {
  const { manager } = answer('manager')
  return defineProtocol({
    name: 'xa-recovery',
    says: 'transaction managers (tm...) that settle the branches that a crash has left behind',
    cluster: ['tm1', 'tm2', 'rm1', 'rm2'],
    roles: () => ({ manager, database }),
    params: { votes: { default: 'yes', says: 'how databases vote: yes, no or any' } },
    assign(names, { votes = 'yes' }) {
      const databases = names.filter((name) => !name.startsWith('tm'))
      return Object.fromEntries(
        names.map((name) => [
          name,
          databases.includes(name)
            ? { role: 'database', peers: [], config: { votes } }
            : { role: 'manager', peers: databases, config: {} },
        ]),
      )
    },
    requests: {
      begin: { to: 'manager', fields: { order: 'o1' }, says: 'begins a transaction' },
      attach: { to: 'database', fields: { tx: 'tm1/o1' }, says: 'attaches a branch to another connection' },
      detach: { to: 'database', fields: { tx: 'tm1/o1' }, says: 'closes that connection' },
      byHand: {
        to: 'database',
        fields: { tx: 'tm1/o1', decision: 'abort' },
        says: 'an operator settles a branch',
      },
    },
label,
    properties: [...atomicCommit('database'), reportedFirst],
  })
}

export interface ClusterOptions {
  readonly names?: readonly string[]
  readonly votes?: 'yes' | 'any'
  readonly properties?: readonly string[]
  readonly delayMs?: readonly [number, number]
}

/** Keeps track of the named properties. */
export function cluster({
  names = ['tm1', 'rm1', 'rm2'],
  votes = 'yes',
  properties = ['AC1', 'AC2', 'AC3', 'ReportedFirst'],
  delayMs = [1, 1],
}: ClusterOptions = {}): Model {
  const whole = protocol()
  return makeModel(whole, {
    names,
    params: { votes },
    properties: whole.properties.filter(({ name }) => properties.includes(name)),
    options: { delayMs },
  })
}

/** A client has begun an order, and nobody has prepared it yet. */
export function begun(run: ScriptedRun, tx = 'tm1/o1'): ScriptedRun {
  const slash = tx.indexOf('/')
  const [manager, order] = [tx.slice(0, slash), tx.slice(slash + 1)]
  return run.request(manager, { type: 'begin', order }, `ann ${tx}`).deliver({ type: 'begin', order })
}

/** The databases have prepared, and their answers are on their way. */
export function prepare(run: ScriptedRun, tx = 'tm1/o1'): ScriptedRun {
  begun(run, tx)
  for (const name of databasesOf(run)) run.deliver({ to: name, type: 'prepare', tx })
  return run
}

/** The manager has also committed, and the databases have not heard of it yet. */
export function commit(run: ScriptedRun, tx = 'tm1/o1'): ScriptedRun {
  prepare(run, tx)
  for (const name of databasesOf(run)) run.deliver({ from: name, type: 'prepared', tx })
  return run
}

/** The databases have prepared, and their manager has lost power before it could decide. It is up again. */
export function orphan(run: ScriptedRun, tx = 'tm1/o1'): ScriptedRun {
  const manager = tx.slice(0, tx.indexOf('/'))
  return prepare(run, tx).crash(manager).drop({ type: 'prepared', tx }).restart(manager)
}

export function start(options: ClusterOptions = {}): ScriptedRun {
  return byHand(cluster(options))
}

function databasesOf(run: ScriptedRun): readonly string[] {
  return run.model.cluster.names.filter((name) => !name.startsWith('tm'))
}

/** The decision that a database has announced, or null. */
export function decisionAt(run: ScriptedRun, node: string, tx = 'tm1/o1'): unknown {
  const found = run.outputs.find(
    (output) => output.node === node && output.body.type === 'decide' && output.body['tx'] === tx,
  )
  return found?.body['decision'] ?? null
}
