/** Plays the clients, the reader and the other shards for the shard s1, and passes everything to the monitor. */
import { move, type Random, type Specification } from 'splitbrain/checks'
import { Monitor } from './monitor.ts'
import { type AnyMessage, label, rules, type Values } from './rules.ts'

type In = AnyMessage & { type: 'write' | 'prepare' | 'prepared' | 'commit' | 'get' }
type Out = AnyMessage & { type: 'prepare' | 'prepared' | 'commit' | 'write_ok' | 'got' }

const KEYS = ['x', 'y', 'z']
const OTHER_SHARDS = ['s2', 's3']
const EPSILONS_MS = [4, 30, 250]

export const specification: Specification<In, Out, never> = {
  node: 'shard',
  rules,
  sends: {
    prepare: { tx: 'string', values: 'any' },
    prepared: { tx: 'string', at: 'number' },
    commit: { tx: 'string', at: 'number' },
    write_ok: { tx: 'string', at: 'number' },
    got: { tx: 'string', values: 'any' },
  },
  outputs: {},
  crashes: false,
  duplicates: false,
  waitsMs: [1, 10, 600],
  restMs: 10 * Math.max(...EPSILONS_MS) + 1,
  calls: 2500,
  label,
  setup(trial, random) {
    const epsilonMs = random.choose(EPSILONS_MS)
    const errorMs = random.choose([0, -epsilonMs, epsilonMs])
    const monitor = new Monitor({
      now: () => trial.now,
      step: () => undefined,
      must: (holds, rule, happened) => trial.must(holds, rule, happened),
      owes: (_node, duty, rule) => trial.owes(duty, rule, 10 * epsilonMs),
      done: (_node, duty) => trial.done(duty),
    })
    /** The `prepare` messages of s1 that have no `prepared` yet. */
    let prepares: { tx: string; to: string }[] = []
    /** The lowest commit timestamp that s2 may choose for each transaction that s1 has prepared. */
    const floors = new Map<string, number>()
    let reads = 0
    let isSkewed = false

    const writes = () => [...monitor.writes.values()]
    const isRunning = ({ coordinator, finishedAt, at }: ReturnType<typeof writes>[number]): boolean =>
      coordinator === 's1' ? !finishedAt.has('s1') : at === null
    const freeKeys = (): string[] =>
      KEYS.filter((key) => !writes().some((write) => isRunning(write) && key in write.writes['s1']!))
    /** The highest `latest` that any clock can report now. */
    const horizon = (): number => Math.floor(trial.now) + 2 * epsilonMs

    /** Only a move may set the clock, so the first one does. */
    function skew(): void {
      if (isSkewed) return
      isSkewed = true
      trial.wait(epsilonMs)
      if (errorMs !== 0) trial.setClock(errorMs)
    }

    function newWrite(key: string, draw: Random): { tx: string; values: Values } {
      skew()
      const n = monitor.writes.size
      const keys = draw.chance(0.2) ? freeKeys() : [key]
      const value = draw.chance(0.15) ? null : n
      return { tx: `t${n + 1}`, values: Object.fromEntries(keys.map((one) => [one, value])) }
    }

    function get(at: number, keys: readonly string[]): void {
      trial.deliver('reader', { type: 'get', tx: `r${++reads}`, at, keys })
    }

    return {
      identity: { self: 's1', peers: [...OTHER_SHARDS, 'reader'], config: { epsilonMs } },
      moves: {
        write: move(2, freeKeys, (key, draw) => {
          const { tx, values } = newWrite(key, draw)
          const others = OTHER_SHARDS.slice(0, draw.choose([0, 1, 2])).map((shard) => [
            shard,
            { [`${shard}${key}`]: 1 },
          ])
          trial.deliver(`client-${key}`, {
            type: 'write',
            tx,
            writes: { s1: values, ...Object.fromEntries(others) },
          })
        }),
        prepared: move(
          3,
          () => prepares,
          ({ tx, to }, draw) => {
            prepares = prepares.filter((one) => one.tx !== tx || one.to !== to)
            trial.deliver(to, {
              type: 'prepared',
              tx,
              at: draw.choose([1, horizon(), horizon() - epsilonMs]),
            })
          },
        ),
        prepare: move(2, freeKeys, (key, draw) => {
          const { tx, values } = newWrite(key, draw)
          monitor.began(tx, 'ann', 's2', { s1: values })
          trial.deliver('s2', { type: 'prepare', tx, values })
        }),
        // s2 finishes its commit wait and acknowledges the write. Its commit is still in flight.
        decide: move(
          3,
          () => [...floors].filter(([, floor]) => floor + 1 <= trial.now),
          ([tx, floor], draw) => {
            floors.delete(tx)
            monitor.decided(monitor.writes.get(tx)!, draw.choose([floor, trial.now - 1]))
          },
        ),
        commit: move(
          2,
          () =>
            writes()
              .filter(
                ({ coordinator, at, finishedAt }) =>
                  coordinator === 's2' && at !== null && !finishedAt.has('s1'),
              )
              .map(({ tx, at }) => ({ tx, at: at! })),
          ({ tx, at }) => void trial.deliver('s2', { type: 'commit', tx, at }),
        ),
        // A request that was long in flight has an old timestamp. The edges of transactions matter most.
        get: move(5, (draw) => {
          skew()
          const recent = writes().flatMap(({ at, preparedAt }) => [at ?? [], ...preparedAt.values()].flat())
          const edges = recent.flatMap((at) => [at, at - 1]).filter((at) => at > 0 && at <= horizon())
          const fresh = [horizon(), horizon() - epsilonMs, horizon() - 2 * epsilonMs]
          const at = draw.choose(edges.length > 0 && draw.chance(0.5) ? edges : fresh)
          get(at, draw.chance(0.5) ? KEYS : [draw.choose(KEYS)])
        }),
        wait: move(3, (draw) => trial.wait(draw.choose([1, epsilonMs, 2 * epsilonMs + 1]))),
      },
      received: ({ from, body }) => monitor.received('s1', from, body),
      sent({ to, body }) {
        monitor.sent('s1', to, body)
        if (body.type === 'prepare') prepares.push({ tx: body.tx, to })
        if (body.type === 'prepared' && monitor.writes.get(body.tx)?.at === null)
          floors.set(body.tx, Math.max(body.at, trial.now))
      },
      handled: () => monitor.handled(),
    }
  },
}
