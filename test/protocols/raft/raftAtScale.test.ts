/** Raft with snapshots, batches, a pipeline, parallel writes and applying later: each keeps every promise, and gains what the lesson says. */
import { describe, expect, test } from 'vitest'
import { raftAtScale } from '../../../src/protocols/raft/raftAtScale.ts'
import { simulate } from '../../../src/run/simulate/simulate.ts'
import { makeModel } from '../../../src/world/protocol.ts'
import type { Envelope } from '../../../src/world/world.ts'
import { reading, searched } from '../stories.ts'
import { begun, ledAlone } from './raftScaleWorlds.ts'

const NAMES = ['n1', 'n2', 'n3']
const EVERYTHING = { snapshotEvery: 3, batchMs: 5, pipeline: true, parallel: true, applyMs: 5 }

interface Server {
  readonly log: readonly unknown[]
  readonly map: ReadonlyMap<string, unknown>
}

type Settings = { readonly [name: string]: number | boolean }

/** A run with losses, copies, crashes that tear the disk, and partitions. */
function underFaults(params: Settings, seed: number) {
  const model = makeModel(raftAtScale, {
    names: NAMES,
    params,
    options: { delayMs: [1, 10], disk: 'subset' },
  })
  return simulate(model, {
    seed,
    untilMs: 3000,
    maxSteps: 20_000,
    requests: Array.from({ length: 24 }, (_, n) => ({
      atMs: 400 + n * 60,
      client: `c${n}`,
      to: NAMES[(Math.floor(n / 3) + seed) % 3]!,
      body: n % 3 === 0 ? { type: 'read', key: 'x' } : { type: 'write', key: 'x', value: n },
    })),
    faults: {
      untilMs: 1500,
      loss: 0.1,
      duplicate: 0.1,
      crashInside: 0.01,
      crashes: 2,
      partitions: 1,
      downMs: 300,
      partitionMs: 300,
    },
  })
}

test.each([
  ['snapshots', { snapshotEvery: 2 }],
  ['everything together', EVERYTHING],
])('%s: nothing is lost under faults, and all come to one map', (_name, params) => {
  const runs = [1, 2, 3, 4, 5, 6].map((seed) => underFaults(params, seed))
  for (const { last, verdicts } of runs) {
    expect(verdicts.filter(({ kind }) => kind !== 'held')).toEqual([])
    const servers = NAMES.map((name) => last.nodes[name]!.state as unknown as Server)
    expect(new Set(servers.map(({ map }) => JSON.stringify([...map]))).size).toBe(1)
    for (const { log } of servers) expect(log.length).toBeLessThan(4)
  }
  const sent = runs.flatMap(({ moments }) => moments.flatMap((moment) => moment.sent))
  expect(sent.filter(({ body }) => body.type === 'InstallSnapshot').length).toBeGreaterThan(0)
  const answered = runs.flatMap(({ last }) => Object.values(last.clients).flat())
  expect(answered.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThan(12)
})

describe('what it gains', () => {
  /** Ten clients ask at one moment. Says what the leader sent to n2, and how often it forced its disk. */
  function tenRequests(params: Settings) {
    const model = makeModel(raftAtScale, { names: NAMES, params })
    const requests = NAMES.concat(['a', 'b', 'c', 'd', 'e', 'f', 'g']).map((client, i) => ({
      atMs: 1,
      client: `client-${client}`,
      to: 'n1',
      body: { type: 'write', key: 'x', value: i },
    }))
    const { last, moments } = simulate(model, { from: begun(model), untilMs: 40, requests })
    expect(
      Object.values(last.clients)
        .flat()
        .map(({ outcome }) => outcome),
    ).toEqual(requests.map(() => 'ok'))
    const entries = moments
      .flatMap(({ sent }) => sent)
      .filter(({ to, body }) => to === 'n2' && body.type === 'AppendEntries')
      .map(({ body }) => (body['entries'] as readonly unknown[]).length)
      .filter((count) => count > 0)
    const forced = moments
      .flatMap(({ wrote }) => wrote)
      .filter(({ node, effect }) => node === 'n1' && effect.kind === 'sync')
    return {
      messages: entries.length,
      entries: entries.reduce((sum, count) => sum + count, 0),
      forced: forced.length,
    }
  }

  test('a batch makes one message and one forced write of ten, and a pipeline sends no entry twice', () => {
    const [plain, batched, piped] = [{}, { batchMs: 5 }, { pipeline: true }].map(tenRequests)
    expect([plain!.messages, plain!.forced]).toEqual([10, 10])
    expect([batched!.messages, batched!.forced]).toEqual([1, 1])
    expect(piped!.messages).toBeGreaterThan(9)
    expect(plain!.entries).toBeGreaterThan(3 * piped!.entries)
  })

  /** How long the client of one write waits, with a disk of 5 ms and a round trip of 1 ms. */
  function waits(params: Settings): number {
    const options = { delayMs: [0.5, 0.5], forcedWriteMs: 5 } as const
    const model = makeModel(raftAtScale, { names: ['n1', 'n2'], params, options })
    const requests = [{ atMs: 1, client: 'ann', to: 'n1', body: { type: 'write', key: 'x', value: 1 } }]
    const { moments } = simulate(model, { from: begun(model), untilMs: 45, requests })
    const timeOf = (found: (envelope: Envelope) => boolean) =>
      moments.find(({ envelope }) => envelope !== null && found(envelope))!.timeUs / 1000
    return timeOf(({ to }) => to === 'ann') - timeOf(({ from }) => from === 'ann')
  }

  test('a parallel write takes one forced write off the way, and applying later takes the snapshot off it', () => {
    expect([waits({}), waits({ parallel: true })]).toEqual([11.5, 6.5])
    const snapshotEvery = 1
    expect([waits({ snapshotEvery }), waits({ snapshotEvery, applyMs: 1 })]).toEqual([31.5, 22.5])
  })
})

/** Cut: three servers, of which n1 leads and has one entry alone. */
test('a leader that writes in parallel may commit before its own write, by a majority of the others', () => {
  const model = reading(raftAtScale, [], { names: NAMES, params: { parallel: true } })
  const from = ledAlone(model)
  const budgets = { timeouts: 1, crashes: 1 }
  expect(searched(model, 'LeaderCompleteness', { from, budgets })).toBe('held')
})
