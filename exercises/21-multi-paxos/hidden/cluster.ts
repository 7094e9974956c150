/** The cluster for the checks, in which every server runs the answer, and the properties of its log. */
import { type AnyProperty, answer, type Body, byHand, defineProtocol, type Json, labels, type Model, makeModel, type Protocol, property, type ScriptedRun } from 'splitbrain/checks'
import { rules } from './rules.ts'

/** Formats a command for a message. */
export const words = (command: Json | undefined) =>
  command === null ? 'the no-op' : command === '' ? '(empty)' : String(command)

type Logs = {
  /** The commands that clients have sent, by client. */
  readonly asked: { readonly [client: string]: string }
  readonly applied: { readonly [index: string]: Json }
  /** The last index that each server has applied. */
  readonly last: { readonly [node: string]: number }
  readonly crashed: boolean
  /** The client that received each index. */
  readonly told: { readonly [index: string]: string }
  readonly wrong: string | null
}

function apply(fold: Logs, node: string, body: Body): Logs {
  const index = Number(body['index'])
  const command = body['command'] ?? null
  const before = fold.last[node] ?? 0
  if (index !== before + 1 && !(index === 1 && fold.crashed))
    return { ...fold, wrong: `${node} applied slot ${index} after slot ${before}` }
  const known = fold.applied[index]
  if (known !== undefined && known !== command)
    return {
      ...fold,
      wrong: `in slot ${index} ${words(known)} had been applied, but ${node} applied ${words(command)}`,
    }
  if (command !== null && !Object.values(fold.asked).includes(String(command)))
    return { ...fold, wrong: `${node} applied ${words(command)}, which no client submitted` }
  return { ...fold, last: { ...fold.last, [node]: index }, applied: { ...fold.applied, [index]: command } }
}

/** All servers have the same log, and clients get correct replies. Each client sends one command. */
const oneLog: AnyProperty = property<Logs>({
  name: 'OneLog',
  says: 'all servers apply the same commands in the same slots, in order, and each client gets the slot of its own command',
  first: { asked: {}, applied: {}, last: {}, crashed: false, told: {}, wrong: null },
  see(fold, seen) {
    if (fold.wrong !== null) return fold
    if (seen.kind === 'disturbance') return seen.what === 'crash' ? { ...fold, crashed: true } : fold
    if (seen.kind === 'output') return seen.body.type === 'apply' ? apply(fold, seen.node, seen.body) : fold
    if (seen.kind !== 'invoke' && seen.kind !== 'return') return fold
    const { client } = seen.op
    if (seen.kind === 'invoke')
      return seen.body.type === 'submit'
        ? { ...fold, asked: { ...fold.asked, [client]: String(seen.body['command']) } }
        : fold
    if (seen.body.type !== 'submit_ok') return fold
    const index = String(seen.body['index'])
    const applied = fold.applied[index] ?? null
    const wrong =
      fold.applied[index] !== fold.asked[client]
        ? `${client} submitted ${words(fold.asked[client])} but got slot ${index}, where ${applied === null ? 'nothing' : words(applied)} was applied`
        : fold.told[index] !== undefined && fold.told[index] !== client
          ? `${fold.told[index]} and ${client} both got slot ${index}`
          : null
    return { ...fold, told: { ...fold.told, [index]: client }, wrong }
  },
  judge: { kind: 'always', broken: ({ wrong }) => wrong },
})

/** The name prefix of the clients that ask after the faults end. */
export const LATE = 'late'

const answered = property<{ readonly open: readonly string[] }>({
  name: 'Answered',
  says: 'once the faults end and a server leads, its clients get replies',
  first: { open: [] },
  see({ open }, seen) {
    if (seen.kind === 'invoke' && seen.op.client.startsWith(LATE))
      return { open: [...open, seen.op.client].sort() }
    if (seen.kind === 'return' && seen.body.type === 'submit_ok')
      return { open: open.filter((client) => client !== seen.op.client) }
    return { open }
  },
  judge: {
    kind: 'eventually',
    met: ({ open }) => open.length === 0,
    why: 'a server was told to lead after the faults had ended, but one of its clients got no slot within 2 s',
  },
})

export function protocol(): Protocol {
  const nodes = answer('server')
  return defineProtocol({
    name: 'multi-paxos',
    says: 'a replicated log with a stable leader that runs the first phase once',
    cluster: ['n1', 'n2', 'n3'],
    roles: () => nodes,
    assign: (names) =>
      Object.fromEntries(
        names.map((name) => [
          name,
          { role: 'server', peers: names.filter((other) => other !== name), config: {} },
        ]),
      ),
    requests: {
      lead: {
        to: 'server',
        fields: { ballot: 1 },
        says: 'tells a server to lead an unused ballot',
      },
      submit: { to: 'server', fields: { command: 'x' }, says: 'submits a command to the log' },
    },
label: labels.multiPaxos,
    properties: [oneLog, answered],
  })
}

export interface ClusterOptions {
  readonly servers?: number
  readonly properties?: readonly string[]
  readonly delayMs?: readonly [number, number]
}

export function cluster({
  servers = 3,
  properties = ['OneLog'],
  delayMs = [1, 1],
}: ClusterOptions = {}): Model {
  const whole = protocol()
  return makeModel(whole, {
    names: Array.from({ length: servers }, (_, i) => `n${i + 1}`),
    properties: whole.properties.filter(({ name }) => properties.includes(name)),
    options: { delayMs },
  })
}

export const fresh = (options: ClusterOptions = {}): ScriptedRun => byHand(cluster(options))

/** A vote in a slot, as a promise reports it. */
export type Vote = readonly [slot: number, ballot: number, command: string | null]

/** How long a server may take to send and to apply. */
const AT_ONCE_MS = 5

/** Fires the timers that are due within `AT_ONCE_MS`, since a server may react from one of them. */
export function settled(run: ScriptedRun, node: string): ScriptedRun {
  const untilUs = run.world.timeUs + 1000 * AT_ONCE_MS
  for (let i = 0; i < 20; i++) {
    const due = run.world.nodes[node]!.timers.find(({ dueUs }) => dueUs <= untilUs)
    if (due === undefined) return run
    run.take({ kind: 'fire', node, timer: due.timer, arg: due.arg })
  }
  return run
}

/** Delivers a message from another server, and returns what the receiver sends in response. */
export function tell(run: ScriptedRun, to: string, from: string, body: Body): readonly Body[] {
  const before = run.sent.length
  settled(run.receive(to, from, body), to)
  return run.sent
    .slice(before)
    .filter((message) => message.from === to && message.to === from)
    .map((message) => message.body)
}

/** Sends accept to a server, and returns whether it voted. */
export function vote(
  run: ScriptedRun,
  to: string,
  ballot: number,
  slot: number,
  command: string | null,
  from = 'n1',
): boolean {
  return tell(run, to, from, { type: 'accept', ballot, slot, command }).some(
    (body) => body.type === 'accepted' && body['ballot'] === ballot && body['slot'] === slot,
  )
}

/** Returns the votes in a server's promise, sorted by slot, or null if it doesn't promise the ballot. */
export function reported(run: ScriptedRun, to: string, ballot: number, from = 'n1'): readonly Vote[] | null {
  const promise = tell(run, to, from, { type: 'prepare', ballot }).find(
    (body) => body.type === 'promise' && body['ballot'] === ballot,
  )
  if (promise === undefined) return null
  const votes = promise['votes'] as readonly { slot: number; ballot: number; command: string | null }[]
  return votes.map((each): Vote => [each.slot, each.ballot, each.command]).sort((a, b) => a[0] - b[0])
}

/** Injects a promise that reports these votes. */
export function promise(run: ScriptedRun, to: string, from: string, ballot: number, votes: readonly Vote[] = []) {
  const reports = votes.map(([slot, at, command]) => ({ slot, ballot: at, command }))
  return settled(run.receive(to, from, { type: 'promise', ballot, votes: reports }), to)
}

/** Injects a vote for a slot. */
export function accepted(run: ScriptedRun, to: string, from: string, ballot: number, slot: number): ScriptedRun {
  return settled(run.receive(to, from, { type: 'accepted', ballot, slot }), to)
}

/** Tells a server to lead a ballot, and fails unless it sends prepare. */
export function preparing(run: ScriptedRun, node: string, ballot: number): ScriptedRun {
  const before = run.sent.length
  settled(
    run
      .request(node, { type: 'lead', ballot }, 'operator')
      .deliver({ to: node, from: 'operator', type: 'lead' }),
    node,
  )
  for (const to of run.model.cluster.names)
    if (to !== node && !run.sent.slice(before).some((m) => m.to === to && m.body.type === 'prepare'))
      run.fail(`${node} was told to lead ballot ${ballot}, but sent no prepare to ${to}`, rules.prepare)
  return run
}

/** Makes a server the leader with promises from a majority, and drops what it has sent. */
export function leading(run: ScriptedRun, node = 'n1', ballot = 1, votes: readonly Vote[] = []): ScriptedRun {
  preparing(run, node, ballot)
  const others = run.model.cluster.names.filter((name) => name !== node)
  for (const from of others.slice(0, Math.floor(run.model.cluster.names.length / 2)))
    promise(run, node, from, ballot, votes)
  return run.drop({ from: node })
}

/** Delivers a command to a server. By default, the client is named after its command. */
export function submit(run: ScriptedRun, to: string, command: string, client = `client-${command}`): ScriptedRun {
  return settled(
    run.request(to, { type: 'submit', command }, client).deliver({ to, from: client, type: 'submit' }),
    to,
  )
}

/** Returns the commands that a server has proposed in a ballot, by slot. */
export function proposals(run: ScriptedRun, node: string, ballot: number): ReadonlyMap<number, Json> {
  const found = new Map<number, Json>()
  for (const { from, body } of run.sent) {
    if (from !== node || body.type !== 'accept' || body['ballot'] !== ballot) continue
    const [slot, command] = [Number(body['slot']), body['command'] ?? null]
    if (found.has(slot) && found.get(slot) !== command)
      run.fail(
        `${node} proposed both ${words(found.get(slot))} and ${words(command)} in slot ${slot} of ballot ${ballot}`,
        rules.oneCommand,
      )
    found.set(slot, command)
  }
  return found
}

/** Returns the slot in which a leader has proposed a command, and fails if there is none. */
export function slotOf(run: ScriptedRun, node: string, ballot: number, command: string): number {
  for (const [slot, proposed] of proposals(run, node, ballot)) if (proposed === command) return slot
  return run.fail(
    `${node} has a majority of promises, but did not propose the submitted command ${words(command)}`,
  )
}

/** Lists what a server has applied since its last start, such as `a, (empty), the no-op`. */
export function applied(run: ScriptedRun, node: string): string {
  const started = run.moments.findLastIndex(({ choice }) => choice.kind === 'restart' && choice.node === node)
  return run.moments
    .slice(Math.max(0, started))
    .flatMap(({ outputs }) => outputs)
    .filter((output) => output.node === node && output.body.type === 'apply')
    .map(({ body }) => words(body['command']))
    .join(', ')
}

/** Returns a client's reply, such as `slot 1` or `error`, or null while it is waiting. */
export function told(run: ScriptedRun, client: string): string | null {
  const reply = run.sent.find(({ to }) => to === client)
  if (reply === undefined) return null
  return reply.body.type === 'submit_ok' ? `slot ${String(reply.body['index'])}` : reply.body.type
}
