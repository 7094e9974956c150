/** Generates transactions that lock overlapping ranges, and passes everything to the monitor. */
import { move, type Random, type Specification } from 'splitbrain/checks'
import { CLIENTS, label } from './cluster.ts'
import { type Acquire, type In, Monitor, type Out, rules } from './monitor.ts'

const ODD_NAMES = ['t1', 't10', 'constructor', '', 't100']
/** The ends of a run's ranges. Some sort differently as text, and some are too far apart to enumerate. */
const KEYS = [
  [1, 2, 3],
  [-10, -2, -1, 0, 1, 2],
  [8, 9, 10, 11, 12, 100],
  [-(2 ** 40), 0, 5, 7, 2 ** 40],
]
/** The limit on running transactions, which keeps conflicts frequent and traces short. */
const MAX_RUNNING = 8

export const specification: Specification<In, Out, never> = {
  node: 'manager',
  rules,
  sends: { granted: { tx: 'string', n: 'number' }, aborted: { tx: 'string' } },
  outputs: {},
  crashes: false,
  duplicates: true,
  waitsMs: [10, 100_000],
  restMs: 1,
  calls: 3300,
  label,
  setup(trial, random) {
    const keys = random.choose(KEYS)
    const exclusiveShare = random.choose([0.5, 0.5, 0.25])
    const monitor = new Monitor((holds, rule, happened) => trial.must(holds, rule, happened))
    const clients = new Map<string, string>()
    const requests: Acquire[] = []

    function begin(): string {
      const tx = ODD_NAMES[clients.size] ?? `u${clients.size}`
      clients.set(tx, CLIENTS[clients.size % CLIENTS.length]!)
      return tx
    }
    const send = (body: In): void => void trial.deliver(clients.get(body.tx)!, body)
    const release = (tx: string): void => send({ type: 'release', tx })
    function nextRequest(tx: string, mode: Acquire['mode'], low: number, high = low): Acquire {
      const n = monitor.held.filter((lock) => lock.tx === tx).length + 1
      return { type: 'acquire', tx, n, low, high, mode }
    }
    function anyRequest(tx: string, draw: Random): Acquire {
      const first = draw.choose(keys)
      const second = draw.chance(0.5) ? draw.choose(keys) : first
      const mode = draw.chance(exclusiveShare) ? 'exclusive' : 'shared'
      return nextRequest(tx, mode, Math.min(first, second), Math.max(first, second))
    }
    const acquire = (tx: string, mode: Acquire['mode'], key: number): void => send(nextRequest(tx, mode, key))
    const acquireAny = (tx: string, draw: Random): void => send(anyRequest(tx, draw))
    const running = () => [...clients.keys()].filter((tx) => !monitor.ended.has(tx))
    const ready = () => running().filter((tx) => !monitor.waiting.some((request) => request.tx === tx))
    const ifRoom =
      <T>(...options: T[]) =>
      () =>
        running().length < MAX_RUNNING ? options : []

    return {
      identity: { self: 'manager', peers: CLIENTS, config: {} },
      moves: {
        begin: move(4, ifRoom(null), (_, draw) => acquireAny(begin(), draw)),
        acquire: move(6, ready, acquireAny),
        release: move(
          2.5,
          () => [...clients.keys()].filter((tx) => monitor.ended.get(tx) !== 'released'),
          release,
        ),
        retry: move(1, () => monitor.waiting, send),
        duplicate: move(1, () => requests.filter(({ tx }) => monitor.ended.get(tx) !== 'released'), send),
        // A release overtakes the first request of a new transaction, or the next one of a running transaction.
        overtake: move(
          0.6,
          () => [null, ...ready().slice(0, 2)],
          (chosen, draw) => {
            const request = anyRequest(chosen ?? begin(), draw)
            release(request.tx)
            send(request)
          },
        ),
        // New transactions queue up behind a lock and behind each other, and then its holder needs another lock.
        convoy: move(
          1,
          () => (running().length < MAX_RUNNING - 2 ? ready() : []),
          (holder, draw) => {
            for (let n = draw.choose([2, 3]); n > 0; n--) acquireAny(begin(), draw)
            if (ready().includes(holder)) acquireAny(holder, draw)
          },
        ),
        ring: move(0.3, ifRoom(2, 3, 4, 7), (size) => {
          const base = 2 ** 41 + clients.size
          const ring = Array.from({ length: size }, begin)
          for (const [i, tx] of ring.entries()) acquire(tx, 'exclusive', base + i)
          for (const [i, tx] of ring.entries()) acquire(tx, 'shared', base + ((i + 1) % size))
        }),
      },
      received({ from, body }) {
        if (body.type === 'acquire' && !requests.some(({ tx, n }) => tx === body.tx && n === body.n))
          requests.push(body)
        monitor.received(from, body)
      },
      sent: ({ to, body }) => monitor.sent(to, body),
      handled: () => monitor.handled(),
    }
  },
}
