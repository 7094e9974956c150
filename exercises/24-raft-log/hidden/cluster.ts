/** The cluster that answers run in: servers that are all the answer's, and what must hold of their logs. */
import { type AnyProperty, answer, byHand, defineProtocol, electionSafety, labels, leaderCompleteness, type Model, makeModel, type Protocol, property, type ScriptedRun, stateMachineSafety } from 'splitbrain/checks'
import { rules } from './rules.ts'

export const ELECTION_MS = 150
export const HEARTBEAT_MS = 50

export interface ClusterOptions {
  readonly servers?: number
  /** The names of the servers. Default: `n1`, `n2` and so on. */
  readonly names?: readonly string[]
  /** How many times longer than usual the servers wait. */
  readonly slower?: number
  readonly delayMs?: readonly [number, number]
  readonly seed?: number
}

type Promised = {
  readonly asked: { readonly [op: string]: string }
  readonly told: { readonly [index: string]: string }
  readonly applied: { readonly [index: string]: string }
}

/** A client that was told an index finds its command there, at every server that has come so far. */
const promise: AnyProperty = property<Promised>({
  name: 'Promise',
  says: 'a command is applied at the index that its client got in submit_ok',
  first: { asked: {}, told: {}, applied: {} },
  see(fold, seen) {
    if (seen.kind === 'invoke' && seen.body.type === 'submit') {
      const op = `${seen.op.client} ${seen.op.n}`
      return { ...fold, asked: { ...fold.asked, [op]: String(seen.body['command']) } }
    }
    if (seen.kind === 'return' && seen.body.type === 'submit_ok') {
      const command = fold.asked[`${seen.op.client} ${seen.op.n}`] ?? ''
      return { ...fold, told: { ...fold.told, [String(seen.body['index'])]: command } }
    }
    if (seen.kind !== 'output' || seen.body.type !== 'apply') return fold
    const index = String(seen.body['index'])
    return fold.applied[index] === undefined
      ? { ...fold, applied: { ...fold.applied, [index]: String(seen.body['command']) } }
      : fold
  },
  judge: {
    kind: 'always',
    broken({ told, applied }) {
      for (const [index, command] of Object.entries(told))
        if (applied[index] !== command)
          return `a client was told that ${command} is at index ${index}, but ${applied[index] ?? 'nothing'} was applied there`
      return null
    },
  },
})

/** Each server applies index after index, from 1, and begins anew after a restart. */
const inOrder: AnyProperty = property<{
  readonly last: { readonly [node: string]: number }
  readonly crashed: boolean
  readonly wrong: string | null
}>({
  name: 'InOrder',
  says: 'a server applies its log in order, starting at index 1',
  first: { last: {}, crashed: false, wrong: null },
  see(fold, seen) {
    if (seen.kind === 'disturbance')
      return seen.what === 'crash' && !fold.crashed ? { ...fold, crashed: true } : fold
    if (seen.kind !== 'output' || seen.body.type !== 'apply' || fold.wrong !== null) return fold
    const { node, body } = seen
    const [before, index] = [fold.last[node] ?? 0, Number(body['index'])]
    if (index === before + 1 || (index === 1 && fold.crashed))
      return { ...fold, last: { ...fold.last, [node]: index } }
    return { ...fold, wrong: `${node} applied ${index} after ${before}` }
  },
  judge: { kind: 'always', broken: (fold) => fold.wrong },
})

/** Servers that all know each other. */
export function protocol(): Protocol {
  const nodes = answer('server')
  return defineProtocol({
    name: 'raft-log',
    says: 'a leader replicates its log to the followers',
    cluster: ['n1', 'n2', 'n3'],
    roles: () => nodes,
    params: {
      electionMs: { default: ELECTION_MS, says: 'the minimum election timeout' },
      heartbeatMs: { default: HEARTBEAT_MS, says: 'the interval between heartbeats' },
    },
    assign: (names, params) =>
      Object.fromEntries(
        names.map((name) => [
          name,
          { role: 'server', peers: names.filter((other) => other !== name), config: params },
        ]),
      ),
    requests: {
      submit: { to: 'server', fields: { command: 'x' }, says: 'submits a command to the log' },
    },
label: labels.raft,
    properties: [electionSafety, leaderCompleteness, stateMachineSafety, promise, inOrder],
  })
}

/** `n1`, `n2`, ..., three if nothing else is said. */
export function cluster({
  servers = 3,
  names = Array.from({ length: servers }, (_, i) => `n${i + 1}`),
  slower = 1,
  delayMs = [1, 1],
  seed = 1,
}: ClusterOptions = {}): Model {
  const params = { electionMs: slower * ELECTION_MS, heartbeatMs: slower * HEARTBEAT_MS }
  return makeModel(protocol(), { names, params, options: { delayMs, seed } })
}

export const fresh = (options: ClusterOptions = {}): ScriptedRun => byHand(cluster(options))

/** Entries from words such as `1a`: term 1, command a. */
export const entries = (words: string) =>
  words
    .split(' ')
    .filter((word) => word !== '')
    .map((word) => ({ term: Number.parseInt(word, 10), command: word.replace(/^\d+/, '') }))

export interface Append {
  readonly term: number
  /** Words such as `1a 1b`. */
  readonly prev: string
  readonly words: string
  readonly commit?: number
  readonly from?: string
}

/** How long a server may take to send and to apply. */
const AT_ONCE_MS = 5

/** An immediate action is taken by a handler, or by a timer that fires within `AT_ONCE_MS`. */
export function settled(run: ScriptedRun, node: string): ScriptedRun {
  const untilUs = run.world.timeUs + 1000 * AT_ONCE_MS
  for (let i = 0; i < 20; i++) {
    const due = run.world.nodes[node]!.timers.find(({ dueUs }) => dueUs <= untilUs)
    if (due === undefined) return run
    run.take({ kind: 'fire', node, timer: due.timer, arg: due.arg })
  }
  return run
}

/** Lets a server that has just received a `RequestVote` reply from a timer, unless its handler has replied. */
export function voteSent(run: ScriptedRun, node: string): ScriptedRun {
  const hasReplied = run.moments.at(-1)!.sent.some(({ body }) => body.type === 'RequestVoteResult')
  return hasReplied ? run : settled(run, node)
}

/** A server hears AppendEntries: the entries `words`, after a log that is `prev`. Says what it answered. */
export function append(run: ScriptedRun, to: string, { term, prev, words, commit = 0, from }: Append) {
  const before = entries(prev)
  const leader = from ?? (to === 'n1' ? 'n2' : 'n1')
  const sent = run.sent.length
  run.receive(to, leader, {
    type: 'AppendEntries',
    term,
    prevLogIndex: before.length,
    prevLogTerm: before.at(-1)?.term ?? 0,
    entries: entries(words),
    leaderCommit: commit,
  })
  settled(run, to)
  const answer = run.sent.slice(sent).find((m) => m.from === to && m.body.type === 'AppendEntriesResult')
  if (answer === undefined)
    return run.fail(`${to} did not reply to an AppendEntries of term ${term}`, rules.reply)
  return {
    success: answer.body['success'] === true,
    index: Number(answer.body['index']),
    term: answer.body['term'],
  }
}

/** A server whose log is this: its leader of that term has sent it all at once. */
export function holding(run: ScriptedRun, node: string, words: string, term: number): ScriptedRun {
  const { success } = append(run, node, { term, prev: '', words })
  return success
    ? run
    : run.fail(`${node} has an empty log, but rejected entries that start at index 1`, rules.consistency)
}

/** The entries that a server has announced as applied since it last started, in order. */
export function applied(run: ScriptedRun, node: string): string {
  const started = run.moments.findLastIndex(({ choice }) => choice.kind === 'restart' && choice.node === node)
  return run.moments
    .slice(Math.max(0, started))
    .flatMap(({ outputs }) => outputs)
    .filter((said) => said.node === node && said.body.type === 'apply')
    .map(({ body }) => String(body['command']))
    .join(' ')
}

/** The same without what a leader may append for itself: entries whose command no client has asked for. */
export function appliedOf(run: ScriptedRun, node: string, commands: string): string {
  const asked = commands.split(' ')
  return applied(run, node)
    .split(' ')
    .filter((command) => asked.includes(command))
    .join(' ')
}

/** All but one server lose power. */
export function aloneUp(run: ScriptedRun, node: string): ScriptedRun {
  for (const other of run.model.cluster.names)
    if (other !== node && run.world.nodes[other]!.up) run.crash(other)
  return run
}

/** The latest term in which a server has asked for votes; 0 if it has not. */
export function candidacy(run: ScriptedRun, node: string): number {
  const asked = run.sent.filter((m) => m.from === node && m.body.type === 'RequestVote')
  return Math.max(0, ...asked.map((m) => Number(m.body['term'])))
}

/** A server that has just asked for votes, and nobody else has; its requests are on their way. */
export function standing(run: ScriptedRun, node = 'n1'): ScriptedRun {
  const before = candidacy(run, node)
  const mostMs = 2 * Number(run.model.params['electionMs'])
  aloneUp(run, node).wait(mostMs - 1)
  if (candidacy(run, node) === before) run.wait(1)
  if (candidacy(run, node) === before)
    run.fail(`${node} heard nothing for ${mostMs} ms, but started no election`, rules.campaign)
  for (const other of run.model.cluster.names) if (other !== node) run.restart(other)
  return run.drop({ type: 'AppendEntries' })
}

/** A server that leads, elected by these; nobody else has heard of it, and what it says at once is lost. */
export function leading(run: ScriptedRun, node = 'n1', voters: readonly string[] = ['n2']): ScriptedRun {
  standing(run, node)
  const term = candidacy(run, node)
  for (const voter of voters) {
    voteSent(run.deliver({ from: node, to: voter, type: 'RequestVote', term }), voter)
    run.deliver({ from: voter, to: node, type: 'RequestVoteResult', term })
  }
  expectElected(run, node, term)
  for (const type of ['RequestVote', 'RequestVoteResult', 'AppendEntries']) run.drop({ type })
  return run
}

function expectElected(run: ScriptedRun, node: string, term: number): void {
  if (!run.outputs.some((o) => o.node === node && o.body.type === 'elected' && o.body['term'] === term))
    run.fail(`${node} had the votes of a majority in term ${term}, but did not output elected`, {
      ...rules.majority,
      hint: `If the votes were refused, check that RequestVote names the last entry of your log, committed or not. ${rules.majority.hint}`,
    })
}

/** A client asks a server, and the server has heard it. */
export function submit(run: ScriptedRun, to: string, command: string): ScriptedRun {
  const client = `client-${command}`
  return settled(
    run.request(to, { type: 'submit', command }, client).deliver({ to, from: client, type: 'submit' }),
    to,
  )
}

/** A follower says that it holds the leader's log up to this index. */
export function ack(run: ScriptedRun, leader: string, from: string, index: number): ScriptedRun {
  const term = candidacy(run, leader)
  return settled(
    run.receive(leader, from, { type: 'AppendEntriesResult', term, success: true, index }),
    leader,
  )
}

/** A follower refuses, with this hint. */
export function refuse(run: ScriptedRun, leader: string, from: string, index: number): ScriptedRun {
  const term = candidacy(run, leader)
  const body = { type: 'AppendEntriesResult', term, success: false, index }
  return settled(run.receive(leader, from, body), leader)
}

/** All that is in flight between two servers arrives, and what that causes. */
export function exchange(run: ScriptedRun, a: string, b: string): ScriptedRun {
  for (let i = 0; i < 20; i++) {
    const next = run.world.wire.find((e) => (e.from === a && e.to === b) || (e.from === b && e.to === a))
    if (next === undefined) return run
    settled(run.deliver({ from: next.from, to: next.to, type: next.body.type }), next.to)
  }
  return run
}

/** Lets the leader and one follower talk until it has acknowledged `index`. A retry may wait for a heartbeat. */
export function replicateTo(run: ScriptedRun, leader: string, follower: string, index: number): ScriptedRun {
  const hasAcknowledged = (): boolean =>
    run.sent.some(
      ({ from, body }) => from === follower && body['success'] === true && Number(body['index']) >= index,
    )
  exchange(run, leader, follower)
  const untilUs = run.world.timeUs + 4000 * HEARTBEAT_MS
  while (!hasAcknowledged()) {
    const [next] = run.world.nodes[leader]!.timers.toSorted((a, b) => a.dueUs - b.dueUs)
    if (next === undefined || next.dueUs > untilUs || run.trace.length > MAX_STEPS)
      return run.fail(`${follower} replied to every request, but never got entry ${index}`, rules.catchUp)
    exchange(run.take({ kind: 'fire', node: leader, timer: next.timer, arg: next.arg }), leader, follower)
  }
  return run
}

/** Ends the wait for a leader whose timer fires without any delay. */
const MAX_STEPS = 2000

/** The response to a command so far, or null. */
export function told(run: ScriptedRun, command: string): string | null {
  const reply = run.sent.find((m) => m.to === `client-${command}`)
  return reply === undefined ? null : reply.body.type
}

/** The index at which a leader sends a command for the first time; the check ends where it does not. */
export function indexOf(run: ScriptedRun, leader: string, command: string): number {
  for (const { from, body } of run.sent) {
    if (from !== leader || body.type !== 'AppendEntries') continue
    const at = (body['entries'] as readonly { command: string }[]).findIndex((e) => e.command === command)
    if (at >= 0) return Number(body['prevLogIndex']) + at + 1
  }
  return run.fail(
    `the leader ${leader} was asked to append ${command || 'an empty command'}, but sent it to nobody`,
    rules.submit,
  )
}

/** Who leads by the latest announcement. */
export function leaderOf(run: ScriptedRun): string {
  return (
    run.outputs.findLast(({ body }) => body.type === 'elected')?.node ??
    run.fail('no leader was elected, although nothing failed')
  )
}
