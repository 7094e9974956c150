/** The cluster for the checks: the answer's proposers and acceptors, and their properties. */
import { type AnyProperty, answer, type Body, byHand, consensus, defineProtocol, type Json, labels, type Model, makeModel, type Protocol, property, type ScriptedRun } from 'splitbrain/checks'
import { countSenders } from '../../shared/countSenders.ts'

export interface ClusterOptions {
  readonly proposers?: number
  readonly acceptors?: number
  readonly properties?: readonly string[]
  readonly delayMs?: readonly [number, number]
}

/** Agreement and Integrity, without their names at the start of the descriptions. */
const agreement = consensus()
  .filter(({ name }) => name !== 'Validity')
  .map((each) => ({ ...each, says: each.says.replace(`${each.name}: `, '') }))

type Values = { readonly asked: readonly string[]; readonly decided: readonly string[] }

/** The decided value came from a client. */
const validity = property<Values>({
  name: 'Validity',
  says: 'only a value that a client proposed is decided',
  first: { asked: [], decided: [] },
  see(fold, seen) {
    const [part, body] =
      seen.kind === 'invoke' && seen.body.type === 'propose'
        ? (['asked', seen.body] as const)
        : seen.kind === 'output' && seen.body.type === 'decide'
          ? (['decided', seen.body] as const)
          : [null, null]
    if (part === null) return fold
    const value = String(body['value'])
    return fold[part].includes(value) ? fold : { ...fold, [part]: [...fold[part], value].sort() }
  },
  judge: {
    kind: 'always',
    broken({ asked, decided }) {
      const odd = decided.find((value) => !asked.includes(value))
      return odd === undefined ? null : `${odd} was decided, but no client proposed it`
    },
  },
})

/** Clients receive the decided value. */
const truth = property<{ readonly told: readonly string[]; readonly decided: readonly string[] }>({
  name: 'Truth',
  says: 'every reply to a client carries the decided value',
  first: { told: [], decided: [] },
  see(fold, seen) {
    const body = seen.kind === 'output' || seen.kind === 'return' ? seen.body : null
    const part = body?.type === 'propose_ok' ? 'told' : body?.type === 'decide' ? 'decided' : null
    if (body === null || part === null) return fold
    const value = String(body['value'])
    return fold[part].includes(value) ? fold : { ...fold, [part]: [...fold[part], value].sort() }
  },
  judge: {
    kind: 'always',
    broken({ told, decided }) {
      const odd = told.find((value) => decided.some((other) => other !== value))
      return odd === undefined
        ? null
        : `a client got the reply ${odd}, but the decision was ${decided.join(' and ')}`
    },
  },
})

/** The name prefix of the clients that ask after the faults end, and therefore have to get a reply. */
export const LATE = 'late'

const answered = property<{ readonly open: readonly string[] }>({
  name: 'Answered',
  says: 'every request that is sent after the faults end gets a reply',
  first: { open: [] },
  see({ open }, seen) {
    if (seen.kind === 'invoke' && seen.op.client.startsWith(LATE))
      return { open: [...open, seen.op.client].sort() }
    if (seen.kind === 'return') return { open: open.filter((client) => client !== seen.op.client) }
    return { open }
  },
  judge: {
    kind: 'eventually',
    met: ({ open }) => open.length === 0,
    why: 'a client sent its request after the faults had ended, and got no reply within 20 s',
  },
})

/** The invariants. */
export const SAFETY = ['Agreement', 'Validity', 'Integrity', 'Truth'] as const

export function protocol(): Protocol {
  const nodes = answer('proposer', 'acceptor')
  return defineProtocol({
    name: 'paxos',
    says: 'proposers and acceptors choose one value',
    cluster: ['p1', 'p2', 'a1', 'a2', 'a3'],
    roles: () => nodes,
    assign(names) {
      const proposers = names.filter((name) => name.startsWith('p'))
      const acceptors = names.filter((name) => name.startsWith('a'))
      if (
        proposers.length === 0 ||
        acceptors.length === 0 ||
        proposers.length + acceptors.length < names.length
      )
        throw new RangeError('paxos needs only proposers and acceptors, such as: p1 p2 a1 a2 a3')
      return Object.fromEntries(
        names.map((name) => {
          const rank = proposers.indexOf(name)
          return rank < 0
            ? [name, { role: 'acceptor', peers: proposers, config: {} }]
            : [name, { role: 'proposer', peers: acceptors, config: { rank, proposers: proposers.length } }]
        }),
      )
    },
    requests: {
      propose: {
        to: 'proposer',
        fields: { value: 'A' },
        says: 'proposes a value; the reply carries the chosen one',
      },
    },
    // The ballot comes first, because a column may be narrow.
label: labels.paxos,
    properties: [...agreement, validity, truth, answered],
  })
}

/** Builds a cluster, by default `p1 p2 a1 a2 a3` with the invariants. */
export function cluster({
  proposers = 2,
  acceptors = 3,
  properties = SAFETY,
  delayMs = [1, 1],
}: ClusterOptions = {}): Model {
  const whole = protocol()
  const count = (letter: string, n: number) => Array.from({ length: n }, (_, i) => `${letter}${i + 1}`)
  const chosen: readonly AnyProperty[] = properties.map(
    (name) => whole.properties.find((each) => each.name === name)!,
  )
  const names = [...count('p', proposers), ...count('a', acceptors)]
  return makeModel(whole, { names, properties: chosen, options: { delayMs } })
}

/** Delivers a client's request to a proposer, and leaves the resulting messages in flight. */
export function asked(run: ScriptedRun, proposer: string, value: string, client = `client of ${value}`): ScriptedRun {
  return run
    .request(proposer, { type: 'propose', value }, client)
    .deliver({ to: proposer, from: client, type: 'propose' })
}

/** Returns a run in which a client has proposed A to p1. */
export const begun = (options: ClusterOptions = {}) => asked(byHand(cluster(options)), 'p1', 'A')

/** Runs until the client has its reply, for at most 20 s. */
export function untilAnswered(run: ScriptedRun, client: string, proposer: string, because = ''): ScriptedRun {
  const isAnswered = () => run.sent.some(({ to, body }) => to === client && body.type === 'propose_ok')
  for (let ms = 0; ms < 20_000 && !isAnswered(); ms += 50) run.wait(50)
  return isAnswered()
    ? run
    : run.fail(
        `${client} got no reply from ${proposer} within 20 s${because}`,
        undefined,
        undefined,
        run.lastDelivery({ from: client }),
      )
}

/** The ballots that a proposer has begun so far, in order. */
export function ballots(run: ScriptedRun, proposer: string): number[] {
  const prepared = run.sent.filter(({ from, body }) => from === proposer && body.type === 'prepare')
  const all = [...new Set(prepared.map(({ body }) => Number(body['ballot'])))]
  const odd = all.find((ballot) => !Number.isInteger(ballot) || ballot < 0)
  if (odd !== undefined)
    run.fail(`${proposer} began ballot ${odd}, but a ballot must be an integer, 0 or greater`)
  return all
}

/** Returns a proposer's latest ballot, and fails if it has begun none. */
export function ballotOf(run: ScriptedRun, proposer = 'p1'): number {
  return ballots(run, proposer).at(-1) ?? run.fail(`${proposer} got a request, but sent no prepare`)
}

/** Fires timers until the proposer begins a higher ballot. Only that prepare stays in flight. */
export function outbid(run: ScriptedRun, proposer: string, above: number): number {
  for (let i = 0; i < 40; i++) {
    const ballot = ballotOf(run, proposer)
    if (ballot > above) {
      for (const old of ballots(run, proposer)) if (old !== ballot) run.drop({ from: proposer, ballot: old })
      return ballot
    }
    const due = [...run.world.nodes[proposer]!.timers].sort(
      (a, b) => a.dueUs - b.dueUs || a.order - b.order,
    )[0]
    if (due === undefined)
      run.fail(`${proposer} has not decided and has no timer armed, so it will never begin a higher ballot`)
    else run.take({ kind: 'fire', node: proposer, timer: due.timer, arg: due.arg })
  }
  return run.fail(`${proposer} began no ballot above ${above}, although its timers fired 40 times`)
}

/** Delivers the proposer's prepare to some acceptors, and their promises to the proposer. */
export function promised(run: ScriptedRun, proposer: string, acceptors: readonly string[]): ScriptedRun {
  const ballot = ballotOf(run, proposer)
  for (const to of acceptors) run.deliver({ from: proposer, to, type: 'prepare', ballot })
  for (const from of acceptors) run.deliver({ from, to: proposer, type: 'promise', ballot })
  return run
}

/** Injects a promise from an acceptor. A vote is `[ballot, value]`. */
export function tell(
  run: ScriptedRun,
  acceptor: string,
  ballot: number,
  vote: readonly [number, string] | null,
): ScriptedRun {
  const [vballot, vval] = vote ?? [null, null]
  return run.receive('p1', acceptor, { type: 'promise', ballot, vballot, vval })
}

export function voted(run: ScriptedRun, acceptor: string, ballot: number, value: string, to = 'p1'): ScriptedRun {
  return run.receive(to, acceptor, { type: 'accepted', ballot, value })
}

/** Delivers a message to an acceptor, and returns what it sends in response. */
export function answersTo(run: ScriptedRun, acceptor: string, from: string, body: Body): readonly Body[] {
  const before = run.sent.length
  run.receive(acceptor, from, body)
  return run.sent
    .slice(before)
    .filter((message) => message.from === acceptor)
    .map((message) => message.body)
}

/** Returns the vote that an acceptor reports for a ballot, and fails if it doesn't promise. */
export function reported(run: ScriptedRun, acceptor: string, ballot: number, from = 'p2'): readonly Json[] {
  const promise = answersTo(run, acceptor, from, { type: 'prepare', ballot }).find(
    (body) => body.type === 'promise' && body['ballot'] === ballot,
  )
  if (promise === undefined)
    return run.fail(`${acceptor} did not reply to the prepare for ballot ${ballot} with a promise`)
  return [promise['vballot'] ?? null, promise['vval'] ?? null]
}

function acceptorsOf(run: ScriptedRun): string[] {
  return run.model.cluster.names.filter((name) => name.startsWith('a'))
}

/** Fails if p1 has sent accept for this ballot. */
export function expectNoAccept(run: ScriptedRun, ballot: number, why: string): void {
  const sent = run.sent.find(
    ({ from, body }) => from === 'p1' && body.type === 'accept' && body['ballot'] === ballot,
  )
  if (sent === undefined) return
  const step = run.moments.findIndex((one) => one.sent.some(({ body }) => body === sent.body))
  const promises = countSenders(run.moments.slice(0, step + 1), 'p1', { type: 'promise', ballot })
  run.fail(
    `p1 proposed ${String(sent.body['value'])} in ballot ${ballot} with promises from ${promises} of ${acceptorsOf(run).length} acceptors`,
    why,
    sent.body,
  )
}

/** Returns the value that p1 has proposed to all acceptors. */
export function acceptedValue(run: ScriptedRun, ballot: number): Json {
  const asks = run.sent.filter(
    ({ from, body }) => from === 'p1' && body.type === 'accept' && body['ballot'] === ballot,
  )
  const acceptors = acceptorsOf(run)
  const left = acceptors.find((name) => !asks.some(({ to }) => to === name))
  if (left !== undefined)
    return run.fail(
      `${countSenders(run.moments, 'p1', { type: 'promise', ballot })} of ${acceptors.length} acceptors promised ballot ${ballot}, but p1 sent no accept to ${left}`,
    )
  return asks[0]!.body['value'] ?? null
}

/** Fails if any proposer has output a decision. */
export function expectUndecided(run: ScriptedRun, why: string): void {
  const said = run.outputs.find(({ body }) => body.type === 'decide')
  if (said === undefined) return
  const steps = run.moments.slice(0, run.moments.findIndex(({ outputs }) => outputs.includes(said)) + 1)
  const counts = run.sent
    .filter(({ body }) => body.type === 'accepted')
    .map(({ body }) => countSenders(steps, said.node, { type: 'accepted', ballot: Number(body['ballot']) }))
  run.fail(
    `${said.node} decided ${String(said.body['value'])} with votes from at most ${Math.max(0, ...counts)} of ${acceptorsOf(run).length} acceptors in any one ballot`,
    why,
    { node: said.node, type: 'decide' },
  )
}
