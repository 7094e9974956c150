/** The cluster that answers run in: our coordinator, and participants of the learner. */
import { answer, atomicCommit, byHand, type Context, defineNode, defineProtocol, labels, type Model, makeModel, type OperationId, type Protocol, property, type ScriptedRun } from 'splitbrain/checks'

type Decision = 'commit' | 'abort'

type ToCoordinator =
  | { readonly type: 'begin'; readonly tx: string }
  | { readonly type: 'vote'; readonly tx: string; readonly yes: boolean }
  | { readonly type: 'inquire'; readonly tx: string }

interface Coordinator {
  /** Transactions whose votes are not complete: who asked for them, and who has said yes. */
  collecting: Map<
    string,
    { readonly client: string; readonly op: OperationId | null; yes: readonly string[] }
  >
}

/** Presumes abort, and tells each decision once. */
const coordinator = defineNode<Coordinator, ToCoordinator>({
  start(ctx) {
    for (const key of ctx.disk.keys()) ctx.output({ type: 'decide', tx: key, decision: 'commit' })
    return { collecting: new Map() }
  },
  on: {
    begin(state, { from, op, body: { tx } }, ctx) {
      state.collecting.set(tx, { client: from, op, yes: [] })
      ctx.broadcast({ type: 'prepare', tx })
      ctx.arm('votes', 500, tx)
    },
    vote(state, { from, body: { tx, yes } }, ctx) {
      const own = state.collecting.get(tx)
      if (own === undefined) return tell(ctx, tx, from)
      if (!yes) return decide(state, ctx, tx, 'abort')
      own.yes = [...new Set([...own.yes, from])].sort()
      if (own.yes.length === ctx.peers.length) decide(state, ctx, tx, 'commit')
    },
    inquire(state, { from, body: { tx } }, ctx) {
      if (!state.collecting.has(tx)) tell(ctx, tx, from)
    },
  },
  timers: { votes: (state, ctx, tx) => decide(state, ctx, String(tx), 'abort') },
})

function decide(state: Coordinator, ctx: Context, tx: string, decision: Decision): void {
  const { client, op } = state.collecting.get(tx)!
  state.collecting.delete(tx)
  ctx.disarm('votes', tx)
  if (decision === 'commit') {
    ctx.disk.write(tx, 'commit')
    ctx.disk.sync()
  }
  ctx.output({ type: 'decide', tx, decision })
  ctx.broadcast({ type: 'decision', tx, decision })
  ctx.reply({ from: client, op }, { type: 'begin_ok', tx, decision })
}

function tell(ctx: Context, tx: string, to: string): void {
  ctx.send(to, { type: 'decision', tx, decision: ctx.disk.read<Decision>(tx) ?? 'abort' })
}

/** Transactions that somebody has announced a no on, and those that somebody has committed. */
const veto = property<{ readonly refused: readonly string[]; readonly committed: readonly string[] }>({
  name: 'Veto',
  says: 'Nobody commits a transaction on which a participant has voted no',
  first: { refused: [], committed: [] },
  see(fold, seen) {
    if (seen.kind !== 'output') return fold
    const { type, yes, decision } = seen.body
    const list =
      type === 'vote' && yes === false
        ? 'refused'
        : type === 'decide' && decision === 'commit'
          ? 'committed'
          : null
    const tx = String(seen.body['tx'])
    return list === null || fold[list].includes(tx) ? fold : { ...fold, [list]: [...fold[list], tx].sort() }
  },
  judge: {
    kind: 'always',
    broken({ refused, committed }) {
      const tx = refused.find((one) => committed.includes(one))
      return tx === undefined ? null : `a participant voted no on ${tx}, but it was committed`
    },
  },
})

/** Our coordinator and the answer's participants. */
export function protocol(): Protocol {
  const { participant } = answer('participant')
  return defineProtocol({
    name: 'cooperative-termination',
    says: 'two-phase commit with cooperative termination',
    cluster: ['tm', 'rm1', 'rm2', 'rm3'],
    roles: () => ({ coordinator, participant }),
    params: { votes: { default: 'yes', says: 'how participants vote: yes, no or any' } },
    assign([tm = 'tm', ...participants], { votes = 'yes' }) {
      const own = (name: string) => ({
        role: 'participant',
        peers: participants.filter((other) => other !== name),
        config: { coordinator: tm, votes },
      })
      return {
        [tm]: { role: 'coordinator', peers: participants, config: {} },
        ...Object.fromEntries(participants.map((name) => [name, own(name)])),
      }
    },
label: labels.twoPhase,
    requests: { begin: { to: 'coordinator', fields: { tx: 't1' }, says: 'runs a transaction' } },
    properties: [...atomicCommit(), veto],
  })
}

export interface ClusterOptions {
  readonly participants?: number
  readonly votes?: 'yes' | 'no' | 'any'
  readonly properties?: readonly string[]
  readonly delayMs?: readonly [number, number]
}

/** `tm rm1 rm2 ...`. Keeps track of the named properties. */
export function cluster({
  participants = 3,
  votes = 'yes',
  properties = ['AC1', 'AC2', 'Veto'],
  delayMs = [1, 1],
}: ClusterOptions = {}): Model {
  const whole = protocol()
  return makeModel(whole, {
    names: ['tm', ...Array.from({ length: participants }, (_, i) => `rm${i + 1}`)],
    params: { votes },
    properties: whole.properties.filter(({ name }) => properties.includes(name)),
    options: { delayMs },
  })
}

/** A client has asked for a transaction, and everybody has the question of the coordinator. */
export function begun(options: ClusterOptions = {}, tx = 't1'): ScriptedRun {
  return byHand(cluster(options)).request('tm', { type: 'begin', tx }, 'ann').deliver({ type: 'begin', tx })
}

/** All have voted yes. The coordinator has committed and lost power, and its decision has reached nobody. */
export function committed(options: ClusterOptions = {}, tx = 't1'): ScriptedRun {
  const run = begun(options, tx)
  for (const node of run.model.cluster.names.slice(1)) run.deliver({ to: node, type: 'prepare', tx })
  for (const node of run.model.cluster.names.slice(1)) run.deliver({ from: node, type: 'vote', tx })
  return run.crash('tm')
}

/** The decision that a participant has announced, or null. */
export function decisionOf(run: ScriptedRun, node: string, tx = 't1'): unknown {
  const found = run.outputs.find(
    (output) => output.node === node && output.body.type === 'decide' && output.body['tx'] === tx,
  )
  return found?.body['decision'] ?? null
}
