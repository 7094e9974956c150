/** The cluster that answers run in: servers that are all the answer's, and clients of their map. */

import {
  type AnyProperty,
  answer,
  byHand,
  defineProtocol,
  electionSafety,
  type Json,
  leaderCompleteness,
  linearizableMap,
  type Model,
  makeModel,
  type Protocol,
  type ScriptedRun,
  stateMachineSafety,
} from 'splitbrain/checks'
import { raftLabel } from '../../shared/raftMessages.ts'
import { rules } from './rules.ts'

/** Only reads and writes go through the log. Other requests are questions of the checks. */
const linearizable: AnyProperty = {
  ...linearizableMap,
  see(fold, seen, cluster) {
    const types = ['read', 'write', 'read_ok', 'write_ok', 'error']
    const counts = (seen.kind === 'invoke' || seen.kind === 'return') && types.includes(seen.body.type)
    return counts ? linearizableMap.see(fold, seen, cluster) : fold
  },
}

const safety = [electionSafety, leaderCompleteness, stateMachineSafety]

export interface ClusterOptions {
  readonly servers?: number
  /** The members at first, if they are not all servers. */
  readonly members?: readonly string[]
  readonly mostEntries?: number
  /** What clients ask by themselves. Then their answers are judged too. */
  readonly clients?: Model['clients']
  /** True if the answers to clients are judged. A check that writes a lot looks at the values itself. */
  readonly judgesClients?: boolean
  readonly disk?: 'lose-all' | 'subset'
  readonly delayMs?: readonly [number, number]
  readonly seed?: number
  /** The settings in which single servers differ from the rest. */
  readonly overrides?: { readonly [server: string]: { readonly [setting: string]: number } }
}

export function protocol(): Protocol {
  const nodes = answer('server')
  return defineProtocol({
    name: 'raft-snapshot',
    says: 'a replicated map with log compaction',
    cluster: ['n1', 'n2', 'n3'],
    roles: () => nodes,
    params: {
      electionMs: { default: 150, says: 'the minimum election timeout' },
      heartbeatMs: { default: 50, says: 'the interval between heartbeats' },
      mostEntries: { default: 4, says: 'the maximum number of applied entries in a log' },
      members: { default: [], says: 'the initial members, or all servers if the list is empty' },
    },
    assign: (names, params) => {
      const first = params['members'] as readonly string[]
      const config = { ...params, members: first.length > 0 ? first : names }
      return Object.fromEntries(
        names.map((name) => [
          name,
          { role: 'server', peers: names.filter((other) => other !== name), config },
        ]),
      )
    },
    requests: {
      write: { to: 'server', fields: { key: 'x', value: 1 }, says: 'sets the value of a key' },
      read: { to: 'server', fields: { key: 'x' }, says: 'reads the value of a key through the log' },
      peek: {
        to: 'server',
        fields: { key: 'x' },
        says: "reads this server's local value, bypassing the log",
      },
      members: { to: 'server', fields: { members: ['n1', 'n2', 'n3'] }, says: 'sets the members' },
    },
label: raftLabel,
    properties: [...safety, linearizable],
  })
}

/** `n1`, `n2`, ..., three if nothing else is said. */
export function cluster({
  servers = 3,
  members = [],
  mostEntries = 4,
  clients = {},
  judgesClients = Object.keys(clients).length > 0,
  disk = 'lose-all',
  delayMs = [1, 1],
  seed = 1,
  overrides = {},
}: ClusterOptions = {}): Model {
  const names = Array.from({ length: servers }, (_, i) => `n${i + 1}`)
  const params = { mostEntries, members: [...members] }
  const properties = judgesClients ? [...safety, linearizable] : safety
  return makeModel(protocol(), {
    names,
    params,
    overrides,
    clients,
    properties,
    options: { disk, delayMs, seed },
  })
}

/** A cluster in which somebody leads. */
export function begun(options: ClusterOptions = {}): ScriptedRun {
  return byHand(cluster(options)).wait(1000)
}

/** Who leads by the latest announcement. */
export function leaderOf(run: ScriptedRun): string {
  return (
    run.outputs.findLast(({ body }) => body.type === 'elected')?.node ??
    run.fail('no leader was elected, although nothing failed')
  )
}

const STAYS_IN_TOUCH = {
  says: rules.catchUp.says,
  hint: 'The leader no longer has a majority, or has been deposed. Does it keep contacting a follower after it sends a snapshot, even if no reply comes? A follower that hears nothing starts an election.',
}

/** A client writes, and has its answer. */
export function write(run: ScriptedRun, key: string, value: Json, client = 'ann'): ScriptedRun {
  const before = run.sent.length
  run.request(leaderOf(run), { type: 'write', key, value }, client).wait(10)
  if (run.sent.slice(before).some(({ to, body }) => to === client && body.type === 'write_ok')) return run
  return run.fail(
    `${client} wrote ${key}=${JSON.stringify(value)} at the leader, but got no reply within 10 ms`,
    run.sent.some(({ body }) => body.type === 'InstallSnapshot') ? STAYS_IN_TOUCH : undefined,
  )
}

/** A server's value for a key, ignoring the log. */
export function peek(run: ScriptedRun, node: string, key: string): Json {
  const before = run.sent.length
  run.request(node, { type: 'peek', key }, 'eve').deliver({ to: node, type: 'peek' })
  const answer = run.sent.slice(before).find(({ to, body }) => to === 'eve' && body.type === 'peek_ok')
  return answer?.body['value'] ?? null
}

/** Fails the check if a server has another value. `when` completes the sentence. */
export function expectValue(run: ScriptedRun, node: string, key: string, value: Json, when: string): void {
  const found = peek(run, node, key)
  if (JSON.stringify(found) === JSON.stringify(value)) return
  const name = key === '' ? 'the key ""' : key
  run.fail(
    `${when}, ${node} has ${JSON.stringify(found)} for ${name} instead of ${JSON.stringify(value)}`,
    undefined,
    undefined,
    run.lastDelivery({ to: node, type: 'InstallSnapshot' }),
  )
}

/** Waits until a server has a value, and fails the check if that takes more than 2 s. */
export function awaitValue(run: ScriptedRun, node: string, key: string, value: Json, since: string): void {
  for (let ms = 0; ms < 2000 && peek(run, node, key) !== value; ms += 50) run.wait(50)
  expectValue(run, node, key, value, `2 s after ${since}`)
}

/** How many of these values are on the disk of a server, wherever they lie. */
export function countOnDisk(run: ScriptedRun, node: string, values: readonly string[]): number {
  const text = JSON.stringify(run.world.nodes[node]!.disk.current)
  return values.filter((value) => text.includes(JSON.stringify(value))).length
}

/** A client writes, and the network copies its request. The copy arrives with `arrives`. */
export function writeTwice(run: ScriptedRun, key: string, value: Json, client: string): ScriptedRun {
  run.request(leaderOf(run), { type: 'write', key, value }, client).duplicate({ from: client, type: 'write' })
  delay(run, { from: client, type: 'write' })
  return run.wait(10)
}

/** Longer than anything that a check does before it lets a late message arrive. */
const LATE_MS = 5000

/** One message in flight comes late. */
export function delay(run: ScriptedRun, { from, type }: { from: string; type: string }): void {
  const found = run.world.wire.find((message) => message.from === from && message.body.type === type)
  if (found === undefined) return
  const parcel = { from, to: found.to, body: found.body, op: found.op }
  run.take({ kind: 'delay', parcel, byUs: 1000 * LATE_MS })
}

/** Lets time pass until the late messages have arrived. */
export function arrives(run: ScriptedRun): ScriptedRun {
  return run.wait(LATE_MS)
}
