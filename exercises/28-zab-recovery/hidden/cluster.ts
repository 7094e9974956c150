/** The cluster for the checks, in which every server runs the answer. */
import { answer, byHand, defineProtocol, labels, type Model, makeModel, type Protocol, property, type ScriptedRun, stateMachineSafety } from 'splitbrain/checks'
import { type History, type Report, zxid } from './history.ts'

/** `1.1 a, 1.2 b` */
export const textOf = (history: History) => history.map((one) => `${zxid(one)} ${one.command}`).join(', ')

/** The inverse of `textOf`. */
export function historyOf(text: string): History {
  return text
    .split(', ')
    .filter((one) => one !== '')
    .map((one) => {
      const [, epoch, counter, command = ''] = /^(\d+)\.(\d+) (.*)$/.exec(one) ?? []
      return { epoch: Number(epoch), counter: Number(counter), command }
    })
}

type Applied = { readonly [node: string]: number }

const allApply = property<Applied>({
  name: 'AllApply',
  says: 'Once the faults end, every server applies every command that any server has applied',
  first: {},
  see(fold, seen) {
    if (seen.kind !== 'output' || seen.body.type !== 'apply') return fold
    const index = Number(seen.body['index'])
    return index <= (fold[seen.node] ?? 0) ? fold : { ...fold, [seen.node]: index }
  },
  judge: {
    kind: 'afterRepair',
    open(fold, { names }) {
      const last = Math.max(0, ...Object.values(fold))
      return names
        .filter((name) => (fold[name] ?? 0) < last)
        .map((name) => ({
          node: name,
          what: `${name} applies command ${last}`,
          why: `another server has applied ${last} commands, but ${name} only ${fold[name] ?? 0}`,
          state: 'behind',
        }))
    },
  },
})

export function protocol(): Protocol {
  return defineProtocol({
    name: 'zab-recovery',
    says: 'servers that elect a leader and synchronize with its history',
    cluster: ['n1', 'n2', 'n3'],
    roles: () => answer('server'),
    params: { eager: { default: '', says: 'the servers that wait only 60 ms for a leader' } },
    assign: (names, { eager }) =>
      Object.fromEntries(
        names.map((name) => [
          name,
          {
            role: 'server',
            peers: names.filter((other) => other !== name),
            config: { electionMs: String(eager).split(' ').includes(name) ? 60 : 200, pingMs: 50 },
          },
        ]),
      ),
    requests: {
      submit: { to: 'server', fields: { command: 'a' }, says: 'asks the leader to apply a command' },
    },
    wire: 'fifo',
    properties: [stateMachineSafety, allApply],
label: labels.zab,
  })
}


export interface ClusterOptions {
  readonly servers?: number
  /** The servers that stand for election first, separated by spaces. */
  readonly eager?: string
  readonly properties?: readonly string[]
  readonly delayMs?: readonly [number, number]
}

export function cluster({
  servers = 3,
  eager = '',
  properties = ['StateMachineSafety'],
  delayMs = [1, 1],
}: ClusterOptions = {}): Model {
  const whole = protocol()
  return makeModel(whole, {
    names: Array.from({ length: servers }, (_, i) => `n${i + 1}`),
    params: { eager },
    properties: whole.properties.filter(({ name }) => properties.includes(name)),
    options: { delayMs, disk: 'subset' },
  })
}

export const start = (options: ClusterOptions = {}): ScriptedRun => byHand(cluster(options))

/** Delivers a newLeader from `leader` to `node`. */
export function sync(run: ScriptedRun, node: string, leader: string, epoch: number, history: string): ScriptedRun {
  return run.receive(node, leader, { type: 'newLeader', epoch, history: [...historyOf(history)] })
}

/** Returns the report in `node`'s promise for an epoch, or null if it doesn't promise. */
export function reportOf(run: ScriptedRun, node: string, from: string, epoch: number): Report | null {
  const before = run.sent.length
  run.receive(node, from, { type: 'newEpoch', epoch })
  const ack = run.sent
    .slice(before)
    .find((one) => one.from === node && one.to === from && one.body.type === 'ackEpoch')
  if (ack === undefined) return null
  const { synced, history } = ack.body
  if (typeof synced !== 'number' || !Array.isArray(history))
    run.fail(`the ackEpoch of ${node} needs a number in synced and a list in history`)
  return { synced: Number(synced), history: history as unknown as History }
}

/** What `node` has applied since its last start, in order. */
export function applied(run: ScriptedRun, node: string): string {
  const all = run.outputs
    .filter((one) => one.node === node && one.body.type === 'apply')
    .map(({ body }) => body)
  return all
    .slice(all.findLastIndex((body) => body['index'] === 1))
    .map((body) => String(body['command']))
    .join(' ')
}

/** The server that was elected last; null before the first. */
export const leaderOf = (run: ScriptedRun): string | null =>
  run.outputs.findLast(({ body }) => body.type === 'elected')?.node ?? null
