/** The cluster that answers run in: servers that are all the answer's, and what must hold of their elections. */
import { type AnyProperty, answer, byHand, defineProtocol, electionSafety, labels, type Model, makeModel, type Protocol, property, type ScriptedRun } from 'splitbrain/checks'

/** Term and index of the last entry of a server's log. */
export interface Last {
  readonly lastLogTerm: number
  readonly lastLogIndex: number
}

export interface ClusterOptions {
  readonly servers?: number
  /** Instead of `n1`, `n2`, ... */
  readonly names?: readonly string[]
  /** By server; an empty log where there is none. */
  readonly logs?: { readonly [server: string]: Last }
  readonly delayMs?: readonly [number, number]
  readonly seed?: number
  readonly electionMs?: number
}

export const ELECTION_MS = 150
export const HEARTBEAT_MS = 50

/** Servers that all know each other. */
export function protocol(): Protocol {
  const nodes = answer('server')
  return defineProtocol({
    name: 'raft-election',
    says: 'servers elect at most one leader per term',
    cluster: ['n1', 'n2', 'n3'],
    roles: () => nodes,
    params: {
      electionMs: { default: ELECTION_MS, says: 'the minimum election timeout' },
      heartbeatMs: { default: HEARTBEAT_MS, says: 'the interval between heartbeats' },
      lastLogTerm: { default: 0, says: 'the term of the last log entry' },
      lastLogIndex: { default: 0, says: 'the index of the last log entry' },
    },
    assign: (names, params) =>
      Object.fromEntries(
        names.map((name) => [
          name,
          { role: 'server', peers: names.filter((other) => other !== name), config: params },
        ]),
      ),
label: labels.raft,
    properties: [electionSafety],
  })
}

/** `n1`, `n2`, ..., three if nothing else is said. */
export function cluster(options: ClusterOptions = {}): Model {
  const { servers = 3, logs = {}, delayMs = [1, 1], seed = 1, electionMs = ELECTION_MS } = options
  const whole = protocol()
  const names = options.names ?? Array.from({ length: servers }, (_, i) => `n${i + 1}`)
  return makeModel(whole, {
    names,
    params: { electionMs },
    options: { delayMs, seed },
    overrides: Object.fromEntries(Object.entries(logs).map(([name, last]) => [name, { ...last }])),
    properties: [...whole.properties, upToDate(names, logs)],
  })
}

const EMPTY: Last = { lastLogTerm: 0, lastLogIndex: 0 }

/** Whether the second log is at least as up to date as the first (section 5.4.1). */
function isNotBehind(own: Last, candidate: Last): boolean {
  return candidate.lastLogTerm === own.lastLogTerm
    ? candidate.lastLogIndex >= own.lastLogIndex
    : candidate.lastLogTerm > own.lastLogTerm
}

/** Whether a majority of these servers may vote for one of them, by their logs. */
export function mayLead(name: string, names: readonly string[], logs: ClusterOptions['logs'] = {}): boolean {
  const voters = names.filter((other) => isNotBehind(logs[other] ?? EMPTY, logs[name] ?? EMPTY))
  return 2 * voters.length > names.length
}

/** Whoever is elected could have had the votes: a majority has no log that is more up to date. */
function upToDate(names: readonly string[], logs: ClusterOptions['logs']): AnyProperty {
  return property<{ readonly wrong: string | null }>({
    name: 'UpToDate',
    says: 'a leader has a log that is at least as up to date as those of a majority',
    first: { wrong: null },
    see(fold, seen) {
      if (seen.kind !== 'output' || seen.body.type !== 'elected' || fold.wrong !== null) return fold
      return mayLead(seen.node, names, logs)
        ? fold
        : { wrong: `${seen.node} was elected, and a majority has a log that is more up to date` }
    },
    judge: { kind: 'always', broken: (fold) => fold.wrong },
  })
}

/** A run in which nobody has done anything yet. */
export const fresh = (options: ClusterOptions = {}): ScriptedRun => byHand(cluster(options))

/** All but one server lose power. */
export function aloneUp(run: ScriptedRun, node: string): ScriptedRun {
  for (const other of run.model.cluster.names)
    if (other !== node && run.world.nodes[other]!.up) run.crash(other)
  return run
}

/** A server hears nobody until it asks for votes, once more if it did before. The others know nothing of it. */
export function unheard(run: ScriptedRun, node: string): ScriptedRun {
  const before = candidacy(run, node)
  // If one of its timers makes it a candidate, this timer fires now, and the story is one step long.
  for (const { timer, arg } of run.world.nodes[node]!.timers) {
    const later = run.branch().take({ kind: 'fire', node, timer, arg })
    if (candidacy(later, node) > before) return run.take({ kind: 'fire', node, timer, arg })
  }
  const electionMs = Number(run.model.params['electionMs'])
  // Who waits the shortest time of all does not stand twice.
  aloneUp(run, node).wait(2 * electionMs - 1)
  if (candidacy(run, node) === before) run.wait(1)
  if (candidacy(run, node) === before) {
    const isAsking = run.sent.some((m) => m.from === node && m.body.type === 'RequestVote')
    const did = isAsking
      ? `requested votes in term ${before}, which is not a new term`
      : 'sent no RequestVote'
    run.fail(`${node} heard nothing for ${2 * electionMs} ms, but ${did}`)
  }
  for (const other of run.model.cluster.names) if (other !== node) run.restart(other)
  return run
}

/** The run up to the first moment at which this is so: the rest of a long story would show nothing else. */
export function upTo(run: ScriptedRun, isSo: (earlier: ScriptedRun) => boolean): ScriptedRun {
  const short = byHand(run.model)
  for (const choice of run.trace) if (!isSo(short)) short.take(choice)
  return short
}

/** A server that has just asked for votes, and nobody else has: its requests are on their way. */
export const standing = (options: ClusterOptions & { readonly node?: string } = {}): ScriptedRun =>
  unheard(fresh(options), options.node ?? 'n1')

/** The latest term in which a server has asked for votes; 0 if it has not. */
export function candidacy(run: ScriptedRun, node: string): number {
  const asked = run.sent.filter((m) => m.from === node && m.body.type === 'RequestVote')
  return Math.max(0, ...asked.map((m) => Number(m.body['term'])))
}

/** A vote arrives, for a term that is the candidate's own if none is given. */
export function vote(run: ScriptedRun, to: string, from: string, term = candidacy(run, to)): ScriptedRun {
  return run.receive(to, from, { type: 'RequestVoteResult', term, voteGranted: true })
}

/** A server asks for a vote; the logs are empty if nothing else is said. */
export function ask(run: ScriptedRun, to: string, from: string, term: number, last: Last = EMPTY): boolean {
  const before = run.sent.length
  run.receive(to, from, { type: 'RequestVote', term, ...last })
  const answer = run.sent.slice(before).find((m) => m.to === from && m.body.type === 'RequestVoteResult')
  if (answer === undefined) return run.fail(`${to} did not reply to the RequestVote of ${from}`)
  return answer.body['voteGranted'] === true
}

/** The terms in which somebody was elected so far. */
export function electedTerms(run: ScriptedRun): readonly number[] {
  return run.outputs.filter(({ body }) => body.type === 'elected').map(({ body }) => Number(body['term']))
}

/** When a server stood for election, once for each term, in milliseconds. */
export function candidacies(run: ScriptedRun, node: string): readonly number[] {
  const times = new Map<unknown, number>()
  for (const { timeUs, sent } of run.moments)
    for (const { from, body } of sent)
      if (from === node && body.type === 'RequestVote' && !times.has(body['term']))
        times.set(body['term'], timeUs / 1000)
  return [...times.values()]
}
