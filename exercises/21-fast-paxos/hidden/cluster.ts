/** The cluster for the checks: the answer's coordinator, the given acceptors, and their properties. */
import { type AnyProperty, answer, byHand, type Context, defineNode, defineProtocol, type Json, labelBy, labels, type Model, makeModel, type Protocol, property, type ScriptedRun } from 'splitbrain/checks'
import { namesOf } from '../../shared/paxosAcceptors.ts'
import { rules } from './specification.ts'

type ToAcceptor =
  | { readonly type: 'propose'; readonly value: string }
  | { readonly type: 'prepare'; readonly ballot: number }
  | { readonly type: 'accept'; readonly ballot: number; readonly value: string }

interface Acceptor {
  promised: number
  vote: { readonly ballot: number; readonly value: string } | null
}

function keep(state: Acceptor, ctx: Context): void {
  ctx.disk.write('acceptor', state)
  ctx.disk.sync()
}

function vote(state: Acceptor, ctx: Context, ballot: number, value: string): void {
  state.promised = ballot
  state.vote = { ballot, value }
  keep(state, ctx)
  ctx.output({ type: 'vote', ballot, value })
  ctx.broadcast({ type: 'accepted', ballot, value })
}

/** Votes for the first value from a client in ballot 0, and for the coordinator's proposals after that. */
const acceptor = defineNode<Acceptor, ToAcceptor>({
  start: (ctx) => ctx.disk.read<Acceptor>('acceptor') ?? { promised: 0, vote: null },
  on: {
    propose(state, { body: { value } }, ctx) {
      if (state.vote !== null) ctx.broadcast({ type: 'accepted', ...state.vote })
      else if (state.promised === 0) vote(state, ctx, 0, value)
    },
    prepare(state, { from, body: { ballot } }, ctx) {
      if (ballot < state.promised) return
      state.promised = ballot
      keep(state, ctx)
      const last = state.vote
      ctx.send(from, {
        type: 'promise',
        ballot,
        vballot: last === null ? null : last.ballot,
        vval: last === null ? null : last.value,
      })
    },
    accept(state, { body: { ballot, value } }, ctx) {
      if (ballot >= state.promised) vote(state, ctx, ballot, value)
    },
  },
})

/** Returns the quorum sizes for a number of acceptors. */
const fastOf = (acceptors: number) => Math.ceil((3 * acceptors) / 4)
const classicOf = (acceptors: number) => Math.floor(acceptors / 2) + 1

type Votes = {
  readonly proposed: readonly string[]
  /** The acceptors, by ballot and value. */
  readonly votes: { readonly [key: string]: readonly string[] }
  readonly chosen: readonly string[]
  readonly wrong: string | null
}

/** Judged by the acceptors' votes, whether or not the coordinator has received them. */
const oneValue = property<Votes>({
  name: 'OneValue',
  says: 'only one value is ever chosen, it came from a client, and c decides no other',
  first: { proposed: [], votes: {}, chosen: [], wrong: null },
  see(fold, seen, { names }) {
    if (fold.wrong !== null) return fold
    if (seen.kind === 'invoke') {
      const value = String(seen.body['value'])
      return fold.proposed.includes(value) ? fold : { ...fold, proposed: [...fold.proposed, value].sort() }
    }
    if (seen.kind !== 'output') return fold
    const { node, body } = seen
    const value = String(body['value'])
    if (body.type === 'decide')
      return fold.chosen.includes(value)
        ? fold
        : { ...fold, wrong: `c decided "${value}", which is not chosen` }
    if (body.type !== 'vote') return fold
    if (!fold.proposed.includes(value))
      return { ...fold, wrong: `c proposed "${value}", which came from no client` }
    const key = `${String(body['ballot'])} ${value}`
    const voters = [...new Set([...(fold.votes[key] ?? []), node])].sort()
    const votes = { ...fold.votes, [key]: voters }
    const needed = (body['ballot'] === 0 ? fastOf : classicOf)(names.length - 1)
    if (voters.length < needed || fold.chosen.includes(value)) return { ...fold, votes }
    const wrong = fold.chosen.length === 0 ? null : `"${fold.chosen[0]}" was chosen, and then "${value}"`
    return { ...fold, votes, chosen: [...fold.chosen, value], wrong }
  },
  judge: { kind: 'always', broken: ({ wrong }) => wrong },
})

/** The name of the client that asks after the faults end. */
export const LATE = 'late'

const decides = property<{ readonly asked: boolean; readonly decided: boolean }>({
  name: 'Decides',
  says: 'if a client proposes a value after the faults end, c eventually decides',
  first: { asked: false, decided: false },
  see(fold, seen) {
    if (seen.kind === 'invoke' && seen.op.client === LATE) return { ...fold, asked: true }
    return seen.kind === 'output' && seen.body.type === 'decide' ? { ...fold, decided: true } : fold
  },
  judge: {
    kind: 'eventually',
    met: ({ asked, decided }) => decided || !asked,
    why: 'a client proposed a value to all acceptors after the faults had ended, but c did not decide within 10 s',
  },
})

export function protocol(): Protocol {
  const { coordinator } = answer('coordinator')
  return defineProtocol({
    name: 'fast-paxos',
    says: 'clients send values directly to the acceptors, and a coordinator counts the votes',
    cluster: ['c', 'a1', 'a2', 'a3', 'a4'],
    roles: () => ({ coordinator, acceptor }),
    assign([c = 'c', ...acceptors]) {
      const config = { fast: fastOf(acceptors.length), classic: classicOf(acceptors.length) }
      return {
        [c]: { role: 'coordinator', peers: acceptors, config },
        ...Object.fromEntries(acceptors.map((name) => [name, { role: 'acceptor', peers: [c], config: {} }])),
      }
    },
    requests: { propose: { to: 'acceptor', fields: { value: 'A' }, says: 'asks an acceptor for its vote' } },
label: labelBy({ vote: ({ value, ballot }) => `votes for ${value} in ballot ${ballot}` }, labels.paxos),
    properties: [oneValue, decides],
  })
}

export interface ClusterOptions {
  readonly acceptors?: number
  /** Overrides the default quorum sizes. */
  readonly config?: { readonly fast: number; readonly classic: number }
  readonly properties?: readonly string[]
  readonly delayMs?: readonly [number, number]
}

export function cluster({
  acceptors = 4,
  config,
  properties = ['OneValue'],
  delayMs = [1, 1],
}: ClusterOptions = {}): Model {
  const whole = protocol()
  const judged: readonly AnyProperty[] = whole.properties.filter(({ name }) => properties.includes(name))
  return makeModel(whole, {
    names: ['c', ...acceptorNames(acceptors)],
    properties: judged,
    options: { delayMs },
    ...(config && { overrides: { c: config } }),
  })
}

export const acceptorNames = (n: number): string[] => namesOf('a', n)

/** Starts only the coordinator, so that the check can play the acceptors. */
export function alone(options: ClusterOptions = {}): ScriptedRun {
  const run = byHand(cluster({ ...options, properties: [] }))
  for (const name of run.model.cluster.names.slice(1)) run.crash(name)
  return run
}

export function voteFor(run: ScriptedRun, from: string, value: string, ballot = 0): ScriptedRun {
  return run.receive('c', from, { type: 'accepted', ballot, value })
}

/** The latest ballot that c has begun with a prepare. */
export function ballotOf(run: ScriptedRun): number {
  const prepared = run.sent.filter(({ body }) => body.type === 'prepare').at(-1)
  if (prepared === undefined)
    return run.fail('c received a vote, but neither decided nor sent prepare within a second', rules.retry)
  const ballot = prepared.body['ballot']
  return typeof ballot === 'number' && Number.isInteger(ballot) && ballot > 0
    ? ballot
    : run.fail(`c began ballot ${String(ballot)}, but a classic ballot must be an integer, 1 or greater`)
}

export type Report = readonly [vballot: number, vval: string] | null

export function promise(run: ScriptedRun, from: string, ballot: number, report: Report): ScriptedRun {
  const [vballot, vval] = report ?? [null, null]
  return run.receive('c', from, { type: 'promise', ballot, vballot, vval })
}

/** Returns the values that c has proposed in a ballot. */
export function valuesAsked(run: ScriptedRun, ballot: number): readonly Json[] {
  const asked = run.sent.filter(({ body }) => body.type === 'accept' && body['ballot'] === ballot)
  return [...new Set(asked.map(({ body }) => body['value'] ?? null))]
}

/** Lets each acceptor vote for its letter. A dot stands for an acceptor that is down. */
export function voted(run: ScriptedRun, values: string): ScriptedRun {
  for (const [i, value] of [...values].entries()) {
    const name = `a${i + 1}`
    if (value === '.') run.crash(name)
    else
      run
        .request(name, { type: 'propose', value }, `client of ${value}`)
        .deliver({ to: name, type: 'propose' })
  }
  return run
}
