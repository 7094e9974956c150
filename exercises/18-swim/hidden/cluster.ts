/** The cluster that answers run in: members that are all the answer's, and what they announce about each other. */
import { answer, byHand, type Context, defineProtocol, labelBy, labels, type Model, makeModel, type Protocol, property, type ScriptedRun, type TaskRule } from 'splitbrain/checks'

export type Status = 'alive' | 'suspect' | 'dead'
export type Entry = { readonly status: Status; readonly incarnation: number }
export type News = { readonly [member: string]: Entry }

type Lists = { readonly [node: string]: { readonly [member: string]: Status } }

const trusted = property<Lists>({
  name: 'LiveIsTrusted',
  says: 'Once all faults are repaired, each member eventually lists all others as alive',
  first: {},
  see(fold, seen) {
    if (seen.kind !== 'output') return fold
    const { node, body } = seen
    if (body.type === 'begin') return { ...fold, [node]: {} }
    if (body.type !== 'lists') return fold
    return { ...fold, [node]: { ...fold[node], [String(body['member'])]: body['status'] as Status } }
  },
  judge: {
    kind: 'afterRepair',
    open: (fold) =>
      Object.entries(fold).flatMap(([node, members]) =>
        Object.entries(members)
          .filter(([, status]) => status !== 'alive')
          .map(([member, status]) => ({
            node,
            what: `${node} trusts ${member}`,
            why: `${member} is up, but ${node} still lists it as ${status}`,
            state: `lists ${member} as ${status}`,
          })),
      ),
  },
})

/** For two members: nobody else can have told them. */
const suspectFirst = property<{ readonly lists: Lists; readonly wrong: string | null }>({
  name: 'SuspectFirst',
  says: 'A member is a suspect before it is listed as dead',
  first: { lists: {}, wrong: null },
  see({ lists, wrong }, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'lists') return { lists, wrong }
    const { node, body } = seen
    const member = String(body['member'])
    const before = lists[node]?.[member] ?? 'alive'
    return {
      lists: { ...lists, [node]: { ...lists[node], [member]: body['status'] as Status } },
      wrong:
        body['status'] === 'dead' && before === 'alive'
          ? `${node} had listed ${member} as alive, and then listed it as dead at once`
          : wrong,
    }
  },
  judge: { kind: 'always', broken: ({ wrong }) => wrong },
})

/** Members that are all the answer's. A restart is announced, because the member has forgotten what it believed. */
export function protocol(): Protocol {
  const node = answer('member').member
  return defineProtocol({
    name: 'swim',
    says: 'members that probe each other, directly and indirectly, and suspect those that do not reply',
    cluster: ['a', 'b', 'c'],
    roles: () => ({
      member: {
        ...node,
        start(ctx: Context) {
          if (ctx.boot === 'restart') ctx.output({ type: 'begin' })
          return node.start(ctx)
        },
      },
    }),
label: labelBy({ begin: 'begins again' }, labels.swim),
    view: (state) => state as never,
    properties: [trusted, suspectFirst],
  })
}

export interface ClusterOptions {
  readonly names?: readonly string[]
  readonly properties?: readonly string[]
  readonly delayMs?: readonly [number, number]
}

export function cluster({
  names = ['a', 'b', 'c'],
  properties = [],
  delayMs = [1, 1],
}: ClusterOptions = {}): Model {
  const whole = protocol()
  const chosen = properties.map((name) => whole.properties.find((one) => one.name === name)!)
  return makeModel(whole, { names, properties: chosen, options: { delayMs } })
}

export const start = (options: ClusterOptions = {}) => byHand(cluster(options))

/** The initial membership view, with some entries replaced. */
export function newsWith(entries: News, names: readonly string[] = ['a', 'b', 'c']): News {
  const alive: Entry = { status: 'alive', incarnation: 0 }
  return { ...Object.fromEntries(names.map((name) => [name, alive])), ...entries }
}

/** What `node` says in its answer to a ping from `from` that carries this news. */
export function answerTo(run: ScriptedRun, node: string, from: string, news: News): News {
  const before = run.sent.length
  run.receive(node, from, { type: 'ping', news })
  const ack = run.sent
    .slice(before)
    .find((one) => one.from === node && one.to === from && one.body.type === 'ack')
  if (ack === undefined) run.fail(`${node} received a ping from ${from}, but sent no ack`)
  const told = ack?.body['news'] as News | undefined
  for (const name of Object.keys(news))
    if (typeof told?.[name]?.incarnation !== 'number')
      run.fail(`the ack of ${node} has no entry with a status and an incarnation for ${name}`)
  return told as News
}

/** What `node` has announced last about `member`. */
export function statusOf(run: ScriptedRun, node: string, member: string): Status {
  const last = run.outputs
    .filter((one) => one.node === node && one.body.type === 'lists' && one.body['member'] === member)
    .at(-1)
  return (last?.body['status'] as Status | undefined) ?? 'alive'
}

export function expectStatus(
  run: ScriptedRun,
  node: string,
  member: string,
  status: Status,
  why: string | TaskRule,
): void {
  const now = statusOf(run, node, member)
  if (now !== status)
    run.fail(`${node} lists ${member} as ${now} instead of ${status}`, why, { node, type: 'lists', member })
}

/** Waits until all `nodes` list a crashed member as dead, allowing 10 s to suspect it and 20 s for the verdict. */
export function expectDetection(run: ScriptedRun, nodes: readonly string[], member: string): void {
  const isDetected = (): boolean => nodes.every((node) => statusOf(run, node, member) === 'dead')
  for (let seconds = 0; seconds < 30 && !isDetected(); seconds++) run.wait(1000)
  for (const node of nodes) expectStatus(run, node, member, 'dead', `${member} has been down for 30 seconds`)
}

/** Returns the target and time of each ping that `node` has sent from a timer, rather than as a helper. */
export function probesOf(run: ScriptedRun, node: string): readonly { to: string; atMs: number }[] {
  return run.moments
    .filter(({ choice }) => choice.kind !== 'deliver')
    .flatMap(({ sent, timeUs }) =>
      sent
        .filter(({ from, body }) => from === node && body.type === 'ping')
        .map(({ to }) => ({ to, atMs: timeUs / 1000 })),
    )
}
