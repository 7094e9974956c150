/** The cluster that answers run in: servers that are all the answer's, and clients that write and read a register. */
import {
  type AnyProperty,
  answer,
  byHand,
  defineProtocol,
  linearizableRegister,
  type Model,
  makeModel,
  type Protocol,
  type ScriptedRun,
} from 'splitbrain/checks'
import { raftLabel } from '../../shared/raftMessages.ts'
import { rules } from './specification.ts'

const ELECTION_MS = 150
const HEARTBEAT_MS = 50

export interface ClusterOptions {
  readonly servers?: number
  readonly names?: readonly string[]
  readonly delayMs?: readonly [number, number]
  readonly seed?: number
  readonly properties?: readonly AnyProperty[]
}

/**
 * An error never proves that a write failed, whatever its code: the network may have duplicated the request,
 * and the server that rejects one copy can't know about the other.
 */
const linearizable: AnyProperty = {
  ...linearizableRegister,
  see(fold, seen, cluster) {
    const isError = seen.kind === 'return' && seen.body.type === 'error'
    return linearizableRegister.see(
      fold,
      isError ? { ...seen, body: { ...seen.body, code: 0 } } : seen,
      cluster,
    )
  },
}

export function protocol(): Protocol {
  const nodes = answer('server')
  return defineProtocol({
    name: 'raft-reads',
    says: 'a register on Raft that can be read at any server',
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
      put: { to: 'server', fields: { value: 'a' }, says: 'writes the register, at the leader' },
      get: { to: 'server', fields: {}, says: 'reads the register, at any server' },
    },
label: raftLabel,
    properties: [linearizable],
  })
}

export function cluster({
  servers = 3,
  names = Array.from({ length: servers }, (_, i) => `n${i + 1}`),
  delayMs = [1, 1],
  seed = 1,
  properties = [linearizable],
}: ClusterOptions = {}): Model {
  return makeModel(protocol(), { names, properties, options: { delayMs, seed } })
}

/** A cluster in which `n1` leads, and everybody knows it. */
export function led(options: ClusterOptions = {}): ScriptedRun {
  const run = byHand(cluster(options))
  return run.take({ kind: 'fire', node: run.model.cluster.names[0]!, timer: 'election', arg: null }).wait(100)
}

/** `node` is elected by these voters. What it says to the others about it stays in flight. */
export function elect(run: ScriptedRun, node: string, voters: readonly string[]): ScriptedRun {
  run.take({ kind: 'fire', node, timer: 'election', arg: null })
  for (const voter of voters)
    run
      .deliver({ from: node, to: voter, type: 'RequestVote' })
      .deliver({ from: voter, to: node, type: 'RequestVoteResult' })
  return run
}

/** Delivers all that is in flight between two servers, and what follows from it. Applies what was committed. */
export function exchange(run: ScriptedRun, a: string, b: string): ScriptedRun {
  for (let i = 0; i < 60; i++) {
    const next = run.world.wire.find((e) => (e.from === a && e.to === b) || (e.from === b && e.to === a))
    if (next === undefined) break
    run.deliver({ from: next.from, to: next.to, type: next.body.type })
  }
  for (const node of [a, b])
    if (run.world.nodes[node]!.timers.some(({ timer }) => timer === 'apply'))
      run.take({ kind: 'fire', node, timer: 'apply', arg: null })
  return run
}

/** A client writes, and waits for the answer. */
export function put(run: ScriptedRun, to: string, value: string): ScriptedRun {
  const client = `writer-${value}`
  run.request(to, { type: 'put', value }, client).deliver({ from: client, to, type: 'put' })
  return run
}

/** A client asks a server for the value, and the server has heard it. */
export function get(run: ScriptedRun, to: string, client: string): ScriptedRun {
  return run.request(to, { type: 'get' }, client).deliver({ from: client, to, type: 'get' })
}

/** A server's response to a client, or null if there is none yet. */
export function told(run: ScriptedRun, client: string) {
  return run.sent.findLast((m) => m.to === client)?.body ?? null
}

/** Returns null for a missing value, so that each sentence has its own word for it, and its own translation. */
const shown = (value: unknown) => (value === null ? null : value === '' ? 'an empty string' : String(value))

/** The client has got this value, and no error. */
export function expectRead(
  run: ScriptedRun,
  client: string,
  node: string,
  value: string | null,
  when: string,
): void {
  const answered = told(run, client)
  if (answered === null)
    run.fail(
      `${client} sent get to ${node} ${when}, and has no reply`,
      rules.prompt,
      run.lastDelivery({ from: client }),
    )
  if (answered.type !== 'get_ok')
    run.fail(`${client} sent get to ${node} ${when}, and got ${answered.type}`, rules.prompt)
  if (answered['value'] !== value)
    run.fail(
      `${client} sent get to ${node} ${when}, and read ${shown(answered['value']) ?? 'nothing'} instead of ${shown(value) ?? 'nothing'}`,
      undefined,
      { to: client },
      run.lastDelivery({ from: client }),
    )
}

/** The client has not been told an old value. */
export function expectNotOld(
  run: ScriptedRun,
  client: string,
  node: string,
  old: string | null,
  when: string,
): void {
  const answered = told(run, client)
  if (answered?.type === 'get_ok' && answered['value'] === old)
    run.fail(
      `stale read: ${client} sent get to ${node} ${when}, and read ${shown(old) ?? 'nothing'}`,
      rules.fresh,
    )
}
