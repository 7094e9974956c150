/** The rules of the task, and a monitor that tracks the leases, the waiting requests and the value. */
import { move, type Random, type Specification } from 'splitbrain/checks'
import { type Deadline, movingDeadlines } from '../../shared/movingDeadlines.ts'
import { label } from './cluster.ts'

export const rules = {
  grant: {
    says: 'Answer a `fetch` at once with a `grant` to its sender that has the same `id`, unless a write is waiting.',
    hint: 'Hold back a fetch only while a write is waiting, and send the grant to message.from.',
    section: 'Recall and expiry',
    card: 'send the value, granted for one term',
  },
  value: {
    says: 'A grant carries the current value, which is that of the last completed write, even after a crash.',
    hint: 'Apply writes in the order of arrival, sync before you confirm or grant the value, and read the value when you send the grant. An empty string is a value too.',
    section: 'The rules of a lease',
    card: 'dequeue and apply each write',
  },
  useMs: {
    says: '`useMs` must be safe for any clock rates within `drift`, and at least nine tenths of the longest safe time.',
    hint: 'The term lasts at least termMs / (1 + drift) in real time, and the cache uses its lease for at most useMs / (1 - drift).',
    section: 'Clock drift and clock skew',
  },
  wait: {
    says: 'A lease ends when its cache sends `approve` with its `id`, or one term after the grant, and no write may take effect or complete until all leases have ended, even if it stores the same value.',
    hint: 'An approve or a timer ends only the lease with its id, although that cache may hold others. Every path that completes a write has to check that none is left.',
    section: 'Recall and expiry',
    card: 'remove that lease from `leases`',
  },
  recall: {
    says: 'When a write has to wait, send a `recall` to the holder of every lease that has not ended.',
    hint: "When a put arrives, send a recall to the holder of every lease, with that lease's id.",
    section: 'Recall and expiry',
    card: 'queue it, and recall every lease in `leases`',
  },
  write: {
    says: 'As soon as all leases have ended, complete the waiting writes in the order of their arrival, and reply `put_ok` to each exactly once.',
    hint: 'Queue every write, and complete the whole queue in order after each put, approval and expiry, and at the end of recovery. Leases and recovery last exactly termMs, and nothing but a grant may restart a timer.',
    section: 'Recall and expiry',
    card: 'dequeue and apply each write',
  },
  noGrant: {
    says: 'Grant no new lease while a write is waiting, so that a write waits for one term at most.',
    hint: 'Queue every fetch while any write is waiting, and grant only after the last of them is done.',
    section: 'The rules of a lease',
  },
  deferred: {
    says: 'When the writes are done, answer every `fetch` that arrived in the meantime.',
    hint: 'Queue each fetch, grant them all after the last write, and clear the queue.',
    section: 'The rules of a lease',
  },
  unasked: {
    says: 'Send at most one `grant` for each `fetch` that arrives.',
    hint: 'Remove a fetch from the queue when you grant it.',
    section: 'The rules of a lease',
  },
  restart: {
    says: 'Leases from before a crash remain valid, so a write must wait for them too, but for no more than one term after the restart.',
    hint: 'After every restart, complete no write for one term, unless your disk proves that no lease is left. Arm that timer only in start.',
    section: 'Server restarts',
    card: 'apply no writes for one term',
  },
}

type In = { type: 'fetch' | 'approve'; id: string } | { type: 'put'; value: string }
type Grant = { type: 'grant'; id: string; value: string | null; useMs: number }
type Out = Grant | { type: 'recall'; id: string } | { type: 'put_ok' }

interface Lease {
  readonly id: string
  readonly cache: string
  /** The earliest time at which the server may consider the lease expired. */
  readonly earliestEndMs: number
  /** The latest time until which the server may still wait for it. */
  latestEndMs: number
  /** The number of fetches that have arrived and not been granted. */
  fetches: number
  wasGranted: boolean
  wasApproved: boolean
  /** Whether the server has granted it since its last restart, and so must know about it. */
  isKnown: boolean
  wasRecalled: boolean
}

interface Write {
  readonly operation: string
  readonly value: string
}

const SLACK_MS = 10
const LONG_AGO = Number.NEGATIVE_INFINITY
export const ROUNDING_MS = 1e-6
/** The usual limit on leases per term. Each may have timers, and the driver limits how often those fire. */
const MAX_LEASES = 14
const CROWD = 'crowd '
const CACHES = ['a', 'b', 'a1', 'c', 'd']

export const specification: Specification<In, Out, never> = {
  node: 'server',
  rules,
  sends: {
    grant: { id: 'string', value: (value) => value === null || typeof value === 'string', useMs: 'number' },
    recall: { id: 'string' },
    put_ok: {},
  },
  outputs: {},
  crashes: true,
  duplicates: true,
  waitsMs: [1, 20],
  restMs: 5100,
  downMs: [0, 0, 30, 700, 6000],
  calls: 13_000,
label,
  setup(trial, random) {
    const termMs = random.choose([1000, 300, 100, 5000])
    const drift = random.choose([0.1, 0, 0.01, 0.3, 0.5])
    const caches = CACHES.slice(0, random.choose([1, 2, 2, 3, 5]))
    const safeMs = (termMs * (1 - drift)) / (1 + drift)
    const leases = new Map<string, Lease>()
    /** The recalls that have not been answered, as pairs of a cache and an ID. */
    const recalls = new Map<string, readonly [string, string]>()
    /** The leases whose fetch the server has to answer. */
    let owed: Lease[] = []
    let value: string | null = null
    let puts = 0
    /** The writes that are waiting, that have visibly taken effect without a reply, and that a crash cut off. */
    let [waiting, applied, interrupted]: [Write[], Write[], Write[]] = [[], [], []]
    const setDeadlines = movingDeadlines(trial, 'server')
    let recoveredMs = LONG_AGO
    let hasJustWritten = false

    const isInUse = (lease: Lease): boolean =>
      lease.wasGranted && !lease.wasApproved && trial.now < lease.earliestEndMs

    /** Records that the value has changed, which is legal only if no cache can still use the old one. */
    function change(to: string, how: string): void {
      const lease = [...leases.values()].find(isInUse)
      trial.must(
        lease === undefined,
        lease?.isKnown === false ? rules.restart : rules.wait,
        () =>
          `server ${how}, but the lease "${lease!.id}" had ${lease!.earliestEndMs - trial.now} ms of its term left`,
      )
      value = to
    }

    /** Completes the first `count` waiting writes. */
    function complete(count: number, how: string): void {
      change(waiting[count - 1]!.value, how)
      applied.push(...waiting.splice(0, count))
      interrupted = []
      hasJustWritten = true
    }

    function confirmed(client: string, operation: string): void {
      const isIt = (write: Write): boolean => write.operation === operation
      const [at, earlier] = [waiting.findIndex(isIt), interrupted.findIndex(isIt)]
      if (at >= 0) complete(at + 1, `sent put_ok to ${client}`)
      else if (earlier >= 0) {
        change(interrupted[earlier]!.value, `sent put_ok to ${client}`)
        applied.push(interrupted.splice(0, earlier + 1).at(-1)!)
      }
      trial.must(
        applied.some(isIt),
        rules.write,
        `server sent put_ok to ${client}, who wasn't waiting for it`,
      )
      applied = applied.filter((write) => !isIt(write))
    }

    function granted(cache: string, { id, value: shown, useMs }: Grant): void {
      const known = leases.get(id)
      trial.must(
        known?.cache === cache,
        rules.grant,
        `server granted "${id}" to ${cache}, which never fetched it`,
      )
      const lease = known!
      trial.must(lease.fetches-- > 0, rules.unasked, `server granted "${id}" more often than it was fetched`)
      trial.must(
        useMs <= safeMs + ROUNDING_MS && useMs >= 0.9 * safeMs - ROUNDING_MS,
        rules.useMs,
        `useMs is ${useMs}, but with termMs=${termMs} and drift=${drift} the longest safe time is ${safeMs.toFixed(1)}`,
      )
      const how = `granted ${JSON.stringify(shown)} as "${id}"`
      const isRepeat = waiting.length > 0 && trial.now <= lease.latestEndMs && shown === value
      // A handler may send the grants before the replies to the writes that it has just completed.
      const isDone = shown === waiting.at(-1)?.value && ![...leases.values()].some(isInUse)
      trial.must(
        waiting.length === 0 || isRepeat || isDone,
        rules.noGrant,
        `server ${how} while a write was waiting`,
      )
      if (isDone && !isRepeat) complete(waiting.length, how)
      const earlier = shown === value ? -1 : interrupted.findIndex((write) => write.value === shown)
      if (earlier >= 0) change(interrupted.splice(0, earlier + 1).at(-1)!.value, how)
      trial.must(shown === value, rules.value, `server ${how}, but the value is ${JSON.stringify(value)}`)
      if (isDone || !isRepeat) lease.latestEndMs = trial.now + termMs + SLACK_MS
      Object.assign(lease, { wasGranted: true, isKnown: true })
      owed = owed.filter((other) => other !== lease)
    }

    function approve([cache, id]: readonly [string, string]): void {
      recalls.delete(`${cache} ${id}`)
      trial.deliver(cache, { type: 'approve', id })
    }
    function fetch(cache: string): void {
      const oldest = [...leases.values()].at(-MAX_LEASES)
      if (oldest !== undefined && trial.now <= oldest.earliestEndMs) trial.wait(1.2 * termMs)
      trial.deliver(cache, { type: 'fetch', id: `${cache} 1.${leases.size + 1}` })
    }
    function put(client: string, random: Random): void {
      const usual = ['A', '', 'null', value ?? 'A', value ?? 'A', waiting[0]?.value ?? 'A']
      trial.deliver(client, { type: 'put', value: random.chance(0.35) ? random.choose(usual) : `v${++puts}` })
    }
    function approveAll(random: Random): void {
      for (const recall of random.sample([...recalls.values()], recalls.size)) approve(recall)
    }

    function wholeWrite(random: Random): void {
      put('bob', random)
      approveAll(random)
      fetch(random.choose(caches))
    }

    return {
      identity: { self: 'server', peers: caches, config: { termMs, drift } },
      moves: {
        fetch: move(4, () => caches, fetch),
        put: move(3, (random) => put(random.choose(['bob', 'carl']), random)),
        approve: move(3, () => [...recalls.values()], approve),
        wholeWrite: move(1, wholeWrite),
        // Starts with the approval that completes a write and its queued fetch, where a crash does most harm.
        nextRound: move(4, (random) => {
          for (const recall of [...recalls.values()]) approve(recall)
          if (trial.now <= recoveredMs) {
            fetch(random.choose(caches))
            trial.wait(1.2 * termMs)
          }
          if (![...leases.values()].some(isInUse)) fetch(random.choose(caches))
          put('bob', random)
          fetch(random.choose(caches))
        }),
        // The server may crash again before it has recovered, with or without new leases and writes.
        writeAfterRestart: move(1, (random) => {
          fetch(random.choose(caches))
          for (let left = random.choose([1, 2, 2, 3]); left > 0; left--) {
            trial.crash()
            trial.wait(termMs * random.choose([0, 0.3, 0.7]))
            if (random.chance(0.6)) fetch(random.choose(caches))
            if (left === 1 || random.chance(0.5)) put('bob', random)
            if (random.chance(0.6)) approveAll(random)
          }
          if (random.chance(0.5)) trial.wait(1.2 * termMs)
        }),
        // A crash follows the handler that completes the waiting writes, whether an approval or a timer ran it.
        crashAfterWrite: move(
          1,
          () => (waiting.length > 0 ? caches : []),
          (cache, random) => {
            if (random.chance(0.4)) put('carl', random)
            if (random.chance(0.4)) fetch(cache)
            if (random.chance(0.5)) approveAll(random)
            for (let i = 0; i < 3 && waiting.length > 0; i++) trial.wait(0.4 * termMs)
            trial.crash()
            if (random.chance(0.4)) put('bob', random)
            if (random.chance(0.5)) trial.wait(1.2 * termMs)
            fetch(cache)
          },
        ),
        // The holder never approves, and a duplicate of its fetch arrives while the write is waiting.
        duplicateDuringWrite: move(0.7, (random) => {
          fetch(random.choose(caches))
          const { cache, id } = [...leases.values()].at(-1)!
          put('bob', random)
          trial.wait(0.5 * termMs)
          trial.deliver(cache, { type: 'fetch', id })
          trial.wait(0.7 * termMs)
        }),
        manyLeases: move(0.2, (random) => {
          for (let i = 0; i < 11; i++) fetch(random.choose(caches))
          wholeWrite(random)
        }),
        manyWrites: move(0.08, (random) => {
          fetch(random.choose(caches))
          for (let i = random.choose([24, 24, 101]); i > 0; i--) put('carl', random)
          wholeWrite(random)
        }),
        crowd: move(
          0.05,
          () => (termMs >= 1000 && leases.size < MAX_LEASES && waiting.length === 0 ? [101] : []),
          (count, random) => {
            if (trial.now <= recoveredMs) trial.wait(1.2 * termMs)
            for (let n = 1; n <= count; n++)
              trial.deliver(random.choose(caches), { type: 'fetch', id: `${CROWD}${n}` })
            wholeWrite(random)
          },
        ),
        wait: move(3, (random) => trial.wait(termMs * random.choose([1.2, 0.5, 0.3, 0.1, 0.7, 0.99, 1]))),
      },
      mayRepeat: ({ body }) => body.type !== 'put' && !body.id.startsWith(CROWD),
      mayInterrupt: (_, body) => body.type === 'put' || !body.id.startsWith(CROWD),
      started(boot) {
        if (boot === 'restart') recoveredMs = trial.now + termMs + SLACK_MS
      },
      received({ from: cache, body, op }) {
        if (body.type === 'put')
          return void waiting.push({ operation: `${cache}'s put ${op!.n}`, value: body.value })
        const { id } = body
        const lease = leases.get(id)
        if (body.type === 'approve') {
          if (lease?.cache !== cache) return
          Object.assign(lease, { wasApproved: true, latestEndMs: LONG_AGO })
          owed = owed.filter((other) => other !== lease)
        } else if (lease !== undefined) lease.fetches++
        else {
          const times = { earliestEndMs: trial.now + termMs, latestEndMs: LONG_AGO }
          const flags = { wasGranted: false, wasApproved: false, isKnown: false, wasRecalled: false }
          leases.set(id, { id, cache, fetches: 1, ...times, ...flags })
          if (trial.now > recoveredMs) owed.push(leases.get(id)!)
        }
      },
      sent({ to, body, op }) {
        if (body.type === 'put_ok') return confirmed(to, `${to}'s put ${op?.n}`)
        if (body.type === 'grant') return granted(to, body)
        const lease = leases.get(body.id)
        if (lease?.cache === to) lease.wasRecalled = true
        if (caches.includes(to)) recalls.set(`${to} ${body.id}`, [to, body.id])
      },
      handled() {
        trial.must(
          applied.length === 0,
          rules.write,
          () => `server moved past the write of "${applied[0]!.value}" without confirming it`,
        )
        trial.must(
          waiting.length > 0 || owed.length === 0,
          hasJustWritten ? rules.deferred : rules.grant,
          () => `server did not grant "${owed[0]!.id}", although no write was waiting`,
        )
        hasJustWritten = false
        if (waiting.length === 0) return setDeadlines([])
        const deadlines: Deadline[] = []
        let endMs = recoveredMs
        for (const lease of leases.values()) {
          endMs = Math.max(endMs, lease.latestEndMs)
          if (!isInUse(lease) || !lease.isKnown) continue
          const duty = `recall "${lease.id}"`
          if (trial.now > recoveredMs) trial.must(lease.wasRecalled, rules.recall, `server did not ${duty}`)
          else if (!lease.wasRecalled && lease.earliestEndMs > recoveredMs)
            deadlines.push({ duty, rule: rules.recall, dueMs: recoveredMs })
        }
        const rule = endMs === recoveredMs && endMs >= trial.now ? rules.restart : rules.write
        const { value, operation } = waiting[0]!
        setDeadlines([
          ...deadlines,
          { duty: `complete the write of "${value}" (${operation})`, rule, dueMs: endMs },
        ])
      },
      crashed() {
        interrupted.push(...waiting)
        waiting = []
        applied = []
        owed = []
        for (const lease of leases.values()) lease.isKnown = false
      },
    }
  },
}
