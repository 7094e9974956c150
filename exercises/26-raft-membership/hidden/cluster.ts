/** The cluster that answers run in: servers with the Raft of the course, which ask the answer about their members. */
import { answer, type Body, byHand, type Context, canonicalText, defineProtocol, isRecorded, type Json, labels, type Membership, type Message, type Model, makeModel, membersServer, type Protocol, raftMembers, type ScriptedRun, unrecorded } from 'splitbrain/checks'

type Node = ReturnType<typeof answer>[string]
type Handler = (state: unknown, message: Message, ctx: Context) => unknown
type Configuration = Parameters<Membership['groups']>[0]['configurations'][number]

/** Asks the answer, and remembers what it said: the same question has the same answer. */
function asking({ start, on }: Node): Membership {
  const known = new Map<string, Body | null>()
  function ask(type: string, fields: object, ctx: Context): Body | null {
    const body = JSON.parse(JSON.stringify({ type, ...fields })) as Body
    const key = canonicalText([ctx.self, body])
    // A failure can show only the code that its replay runs.
    if (known.has(key) && !isRecorded()) return known.get(key)!
    const said: Body[] = []
    const lent = new Proxy(ctx, {
      get: (target, name) =>
        name === 'reply'
          ? (_: unknown, reply: Body) => void said.push(reply)
          : Reflect.get(target, name, target),
    })
    const handler = on[type] as Handler | undefined
    handler?.(
      unrecorded(() => start(lent)),
      { from: ctx.self, op: null, body },
      lent,
    )
    known.set(key, said[0] ?? null)
    return said[0] ?? null
  }
  return {
    groups(view, ctx) {
      const groups = ask('groups', view, ctx)?.['groups']
      return isGroups(groups) ? groups : [view.configurations[0]!.members]
    },
    mayLead: (view, ctx) => ask('mayLead', view, ctx)?.['may'] !== false,
    next(view, wanted, ctx) {
      const { members } = view.configurations.at(-1)!
      const said = ask('next', { ...view, wanted: wanted ?? members }, ctx)
      const { type: _, ...next } = said ?? { type: '' }
      const isList = isNames(next['members']) && next['members'].length > 0
      return isList ? (next as unknown as Configuration) : null
    },
  }
}

const isNames = (value: Json | undefined): value is readonly string[] =>
  Array.isArray(value) && value.every((name) => typeof name === 'string')
const isGroups = (value: Json | undefined): value is readonly (readonly string[])[] =>
  Array.isArray(value) && value.length > 0 && value.every((group) => isNames(group) && group.length > 0)

export function protocol(): Protocol {
  const { membership } = answer('membership')
  const rules = raftMembers.rules as unknown as Parameters<typeof membersServer>[0]
  return defineProtocol({
    ...raftMembers,
    name: 'raft-membership',
    says: 'Raft with membership changes that the answer controls',
    rules: {},
    // Random runs end while clients still ask, so only what holds at any time is judged.
    properties: raftMembers.properties.filter(({ judge }) => judge.kind === 'always'),
    roles: () => ({ server: membersServer(rules, asking(membership)) }),
  })
}

export interface ClusterOptions {
  readonly servers?: number
  readonly members?: number
  readonly seed?: number
  readonly delayMs?: readonly [number, number]
}

export function cluster({
  servers = 5,
  members = 3,
  seed = 1,
  delayMs = [1, 1],
}: ClusterOptions = {}): Model {
  const names = Array.from({ length: servers }, (_, i) => `n${i + 1}`)
  return makeModel(protocol(), { names, params: { members }, options: { seed, delayMs } })
}

/** A run in which n1 leads by these votes, and all servers have its first entry. */
export function led(options: ClusterOptions = {}, leader = 'n1'): ScriptedRun {
  const run = byHand(cluster(options))
  elect(run, leader).wait(120)
  return run
}

/** This server begins a term, and everybody who can hear it votes. What it sends as leader is still on its way. */
export function elect(run: ScriptedRun, node: string): ScriptedRun {
  run.take({ kind: 'fire', node, timer: 'election', arg: null })
  for (const type of ['RequestVote', 'RequestVoteResult'])
    for (const { from, to, body } of [...run.world.wire])
      if (body.type === type && !run.world.cut.includes(`${from}>${to}`)) run.deliver({ from, to, type })
  const { role } = run.world.nodes[node]!.state as unknown as { readonly role: string }
  return role === 'leader'
    ? run
    : run.fail(`${node} did not win an election in which every server could vote`)
}

/** Who leads the latest term. */
export function leaderOf(run: ScriptedRun): string {
  return (
    run.outputs.findLast(({ body }) => body.type === 'elected')?.node ?? run.fail('no leader was elected')
  )
}

/** The response that a client received, or null. */
export function told(run: ScriptedRun, client: string): string | null {
  return run.sent.find(({ to }) => to === client)?.body.type ?? null
}

export const change = (...members: string[]) => ({ type: 'change', members })
export const write = (value: Json) => ({ type: 'write', key: 'x', value })

/** Questions that a check asks the answer itself. */
export interface Asked {
  readonly configurations: readonly (readonly [index: number, ...members: string[]])[]
  readonly commitIndex: number
  readonly term?: number
  readonly committedTerm?: number
  readonly matchIndex?: { readonly [server: string]: number }
  readonly wanted?: readonly string[]
}

/** Asks the answer of one server one question, and returns the run and the answer. */
export function asked(
  type: 'groups' | 'mayLead' | 'next',
  { configurations, ...fields }: Asked,
  self = 'n1',
): { readonly run: ScriptedRun; readonly body: Body } {
  const lists = configurations.map(([index, ...members]) => ({ index, members }))
  return askWith(self, { type, configurations: lists, ...fields })
}

/** The same with lists as the answer itself has written them. The question continues `run`, if there is one. */
export function askWith(
  self: string,
  question: object,
  run: ScriptedRun = byHand(questionModel(self)),
): { readonly run: ScriptedRun; readonly body: Body } {
  const body = question as Body
  const earlier = run.sent.length
  run.request(self, body, 'raft').deliver({ to: self })
  const reply = run.sent.slice(earlier).find(({ to }) => to === 'raft')
  return { run, body: reply?.body ?? run.fail(`${self} did not reply to ${body.type}`) }
}

function questionModel(self: string): Model {
  return makeModel(
    defineProtocol({
      name: 'questions',
      cluster: [self],
      roles: () => ({ membership: stateless() }),
      properties: [],
label: labels.raftKeyValue,
    }),
  )
}

/** Returns the answer's node. As in the cluster, every request goes to a new instance of it. */
export function stateless(): Node {
  const { start, on } = answer('membership').membership
  const handlers = Object.entries(on).map(([type, handler]): [string, Handler] => [
    type,
    (_state, message, ctx) =>
      (handler as Handler)(
        unrecorded(() => start(ctx)),
        message,
        ctx,
      ),
  ])
  return { start: () => ({}), on: Object.fromEntries(handlers) }
}


/** True if these servers are a majority of each group. */
export function decides(servers: readonly string[], groups: readonly (readonly string[])[]): boolean {
  return groups.every((group) => 2 * group.filter((name) => servers.includes(name)).length > group.length)
}

/** All sets of these servers. */
export function subsetsOf(names: readonly string[]): readonly (readonly string[])[] {
  return Array.from({ length: 2 ** names.length }, (_, set) =>
    names.filter((_name, i) => (set >> i) % 2 === 1),
  )
}
