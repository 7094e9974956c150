/** The rules of the cache. The monitor tracks every state that each key may be in. */
import { move, type Specification } from 'splitbrain/checks'

export const rules = {
  reply: {
    says: 'Reply to every `get` and `invalidate` exactly once, from its handler, to its sender and with the same `key` and `id`.',
    hint: 'Does every path send one reply, even for a duplicate or a key that the cache has never seen?',
  },
  hit: {
    says: 'If the key has a value, a `get` returns it in a `hit`, even if that value is `null` or empty.',
    hint: 'Test whether the entry exists, not whether its value is truthy. Could a leftover timer or another key have removed it?',
    section: 'The cache-aside pattern',
    card: 'if it has a `value`',
  },
  wait: {
    says: 'If the key has a lease, a `get` gets `wait`, even if it comes from the holder.',
    hint: 'Reply wait for as long as a lease exists, whoever asks. Only a matching fill, an invalidate of this key or its own expiry ends it: not another key, and not a leftover timer.',
    section: 'Cache stampedes',
    card: 'else if it has a `lease`',
  },
  miss: {
    says: 'If the key has neither, a `get` gets a `miss`, which starts a lease.',
    hint: 'Keep the value and the lease per key. A Map is safer than an object, because a key can be "constructor".',
    section: 'Leases on a miss',
    card: 'else set `lease` to a token',
  },
  token: {
    says: 'Never issue the same token twice for a key, even after a crash.',
    hint: 'Build the token from something that you have synced, such as a boot count, and a counter that nothing resets, with a separator between them.',
    section: 'Leases on a miss',
    card: 'else set `lease` to a token',
  },
  fill: {
    says: "A `fill` with the token of the key's current lease stores the value and ends the lease, and any other `fill` changes nothing.",
    hint: "Compare the fill's token with that of this key's lease. If they are equal, store the value for a full TTL from now, whatever the key held before. Otherwise change nothing, not even a timer. If the key has no lease, no token matches.",
    section: 'Leases on a miss',
    card: 'if there is no `lease`, or the token differs',
  },
  invalidate: {
    says: "An `invalidate` removes the key's value and ends its lease.",
    hint: 'Remove whatever the key has: a value, even null or an empty one, or a lease, whose holder may have read the old row. It is simplest to treat a duplicate like any other invalidate.',
    section: 'Leases on a miss',
    card: 'clear `value` and `lease`',
  },
  expiry: {
    says: 'A lease expires `leaseMs` after its `miss`, and a value expires `ttlMs` after its `fill`, however often the key is read.',
    hint: 'Set the deadline when you grant a lease or store a value, and at no other time. A fill replaces the deadline of the lease, and nothing is honored after its deadline.',
    section: 'The complete protocol',
    card: 'clear `lease`',
  },
  crash: {
    says: 'A crash may erase values and leases, but those that survive still expire on time, and none comes back after you have acknowledged its invalidation.',
    hint: 'It is simplest to restart empty. If you keep entries on the disk, store their deadlines, and sync a removal before you acknowledge it.',
    section: 'Cache failover',
  },
}

type Value = string | null
type Request = { type: 'get' | 'invalidate'; key: string; id: string }
type In = Request | { type: 'fill'; key: string; token: string; value: Value }
type Out =
  | { type: 'hit'; key: string; id: string; value: Value }
  | { type: 'miss'; key: string; id: string; token: string }
  | { type: 'wait'; key: string; id: string }
  | { type: 'invalidated'; key: string; id: string }

/**
 * A state of a key, named after the reply that a `get` receives in it. A lease may have an unseen token.
 * `leasedAt` is the number of inputs that had arrived when the lease began.
 */
type Entry =
  | { readonly reply: 'miss' }
  | {
      readonly reply: 'wait'
      readonly token: string | null
      readonly untilMs: number
      readonly leasedAt: number
    }
  | { readonly reply: 'hit'; readonly value: Value; readonly untilMs: number; readonly leasedAt: number }

interface Key {
  possible: readonly Entry[]
  /** The states since the last acknowledged invalidation, any of which a crash may restore from the disk. */
  restorable: Entry[]
  readonly tokens: string[]
  /** The rule that explains the latest change, if one does. */
  cause: (typeof rules)['hit'] | null
}

const EMPTY: Entry = { reply: 'miss' }
const SLACK_MS = 10
const SERVERS = ['ann', 'bob', 'carl']
const KEYS = ['x', 'y', 'x1', 'x:1', 'X', '', 'constructor', 'boots', 'token']
const VALUES = ['A', 'B', 'C', '', null]
const ECHO = { key: 'string', id: 'string' } as const

export const specification: Specification<In, Out, never> = {
  node: 'cache',
  rules,
  causes: { fill: rules.fill },
  sends: {
    hit: { ...ECHO, value: (value) => value === null || typeof value === 'string' },
    miss: { ...ECHO, token: 'string' },
    wait: ECHO,
    invalidated: ECHO,
  },
  outputs: {},
  crashes: true,
  duplicates: true,
  waitsMs: [1, 20],
  restMs: 0,
  downMs: [0, 0, 30],
  calls: 4400,
  setup(trial, random) {
    const leaseMs = random.choose([100, 300, 2000])
    const ttlMs = random.choose([1000, 150, 5000])
    // Requests can overtake each other, so their IDs needn't arrive in increasing order.
    const isReordered = random.chance(0.3)
    const names = random.sample(KEYS, random.choose([1, 2, 2, 3]))
    const keys = new Map<string, Key>(
      names.map((name) => [name, { possible: [EMPTY], restorable: [], tokens: [], cause: null }]),
    )
    /** The request that is being handled, until it has its reply. */
    let open: (Request & { readonly from: string }) | null = null
    let inputs = 0
    /** The number of inputs that had arrived when each request first did. */
    const arrivedAt = new Map<string, number>()

    const sent: (readonly [from: string, request: Request])[] = []
    let isCycling = false

    function request(from: string, type: Request['type'], key: string): void {
      sent.push([from, { type, key, id: `r${isReordered ? 999 - sent.length : sent.length + 1}` }])
      trial.deliver(...sent.at(-1)!)
    }
    const get = (from: string, key: string): void => request(from, 'get', key)
    const invalidate = (key: string): void => request('db', 'invalidate', key)
    const fill = (key: string, token: string, value: Value) =>
      trial.deliver('ann', { type: 'fill', key, token, value })
    /** Lists leases as a key and a position, because the tokens themselves depend on the answer. */
    const leases = (last: number) =>
      [...keys].flatMap(([name, { tokens }]) => tokens.map((_, i) => [name, i] as const).slice(-last))

    /** Returns when the key's lease or value expires, or null if it certainly has neither. */
    function deadlineOf(name: string): number | null {
      const entry = keys.get(name)!.possible.findLast(({ reply }) => reply !== 'miss')
      return entry === undefined || entry.reply === 'miss' || entry.untilMs <= trial.now
        ? null
        : entry.untilMs
    }

    function expire(key: Key): void {
      const before = key.possible
      const after = before.flatMap((entry) => {
        if (entry.reply === 'miss' || trial.now < entry.untilMs) return [entry]
        return trial.now <= entry.untilMs + SLACK_MS ? [entry, EMPTY] : [EMPTY]
      })
      if (key.cause !== rules.crash && before.some((entry) => !after.includes(entry)))
        key.cause = rules.expiry
      key.possible = [...new Set(after)]
    }

    function judgeGet(key: Key, reply: Exclude<Out, { type: 'invalidated' }>): void {
      const fitting = key.possible.filter(
        (entry) =>
          entry.reply === reply.type &&
          (entry.reply !== 'hit' || reply.type !== 'hit' || entry.value === reply.value),
      )
      const expected = key.possible[0]!.reply
      trial.must(fitting.length > 0, key.cause ?? rules[expected], () => {
        const allowed = key.possible.map((entry) => describe(entry.reply, entry))
        return `a get of "${reply.key}" got ${describe(reply.type, reply)} instead of ${[...new Set(allowed)].join(' or ')}`
      })
      key.possible = fitting
      if (key.cause !== rules.crash || reply.type === 'miss') key.cause = null
      if (reply.type !== 'miss') return
      const { token } = reply
      trial.must(
        !key.tokens.includes(token),
        rules.token,
        `the token "${token}" was issued twice for "${reply.key}"`,
      )
      key.tokens.push(token)
      key.possible = [{ reply: 'wait', token, untilMs: trial.now + leaseMs, leasedAt: inputs }]
      key.restorable.push(...key.possible)
    }

    return {
      identity: { self: 'cache', peers: [...SERVERS, 'db'], config: { leaseMs, ttlMs } },
      moves: {
        get: move(5, (random) => get(random.choose(SERVERS), random.choose(names))),
        fill: move(
          3,
          () => leases(1),
          ([name, i], random) => fill(name, keys.get(name)!.tokens[i]!, random.choose(VALUES)),
        ),
        lateFill: move(
          1.5,
          () => leases(3),
          ([name, i], random) => fill(name, keys.get(name)!.tokens[i]!, random.choose(VALUES)),
        ),
        invalidate: move(1.5, (random) => invalidate(random.choose(names))),
        wait: move(3, (random) => {
          trial.wait(
            random.choose([leaseMs, ttlMs]) * random.choose([0.6, 0.3, 0.98, 1]) + random.choose([0, 11]),
          )
          for (const name of names) if (random.choose([true, false])) get('bob', name)
        }),
        // Replaces a key's value, often by an equal one, while the timers of the old one may still be running.
        reload: move(3, (random) => {
          const name = random.choose(names)
          const { tokens } = keys.get(name)!
          invalidate(name)
          if (random.chance(0.7)) trial.wait(Math.min(leaseMs, ttlMs) / 4)
          get(random.choose(SERVERS), name)
          if (tokens.length > 0) fill(name, tokens.at(-1)!, random.chance(0.4) ? random.choose(VALUES) : 'A')
        }),
        retry: move(
          1.5,
          () => sent.slice(-3),
          (retried) => trial.deliver(...retried),
        ),
        // An input in the middle of a lease or a TTL must not move its deadline in either direction.
        outlast: move(
          3,
          () => names.filter((name) => deadlineOf(name) !== null),
          (name, random) => {
            const untilMs = deadlineOf(name)!
            const waitUntil = (ms: number): void => trial.wait(Math.max(0, ms - trial.now))
            const { tokens } = keys.get(name)!
            waitUntil((trial.now + untilMs) / 2)
            if (random.chance(0.4)) get('carl', name)
            if (random.chance(0.4)) trial.deliver(...random.choose(sent.slice(-3)))
            if (tokens.length > 1 && random.chance(0.4)) fill(name, random.choose(tokens.slice(-4, -1)), 'A')
            if (random.chance(0.5)) {
              waitUntil(untilMs - 1)
              get('bob', name)
            }
            waitUntil(untilMs + SLACK_MS + 1)
            if (tokens.length > 0 && random.chance(0.3)) fill(name, tokens.at(-1)!, 'B')
            get('bob', name)
          },
        ),
        // Tokens that are reserved in blocks, or pasted together from two numbers, repeat only after many leases.
        longUptime: move(
          0.3,
          () => (sent.length < 4 ? [12, 105] : []),
          (count, random) => {
            isCycling = true
            if (random.chance(0.5)) trial.crash()
            const cycle = (times: number) => {
              for (let i = 0; i < times; i++) {
                get('ann', names[0]!)
                invalidate(names[0]!)
              }
            }
            cycle(count)
            // The first token may be a prefix of the current one.
            get('ann', names[0]!)
            const [first] = keys.get(names[0]!)!.tokens
            if (first !== undefined) fill(names[0]!, first, 'A')
            get('bob', names[0]!)
            for (let boot = 0; boot < 11; boot++) {
              trial.crash()
              cycle(1)
            }
            isCycling = false
          },
        ),
      },
      mayInterrupt: () => !isCycling,
      received({ from, body }) {
        const key = keys.get(body.key)!
        expire(key)
        inputs++
        if (body.type !== 'fill') {
          if (!arrivedAt.has(body.id)) arrivedAt.set(body.id, inputs)
          open = { ...body, from }
          return
        }
        const lease = key.possible.find((entry) => entry.reply === 'wait' && entry.token === body.token)
        if (key.cause === null || lease !== undefined) key.cause = rules.fill
        if (lease?.reply !== 'wait') return
        const { leasedAt } = lease
        const filled: Entry = { reply: 'hit', value: body.value, untilMs: trial.now + ttlMs, leasedAt }
        key.possible = key.possible.map((entry) => (entry === lease ? filled : entry))
        key.restorable.push(filled)
      },
      sent({ to, body }) {
        const isReply =
          open?.from === to &&
          open.key === body.key &&
          open.id === body.id &&
          (open.type === 'invalidate') === (body.type === 'invalidated')
        trial.must(isReply, rules.reply, `cache sent ${body.type} to ${to}, which answers no open request`)
        open = null
        const key = keys.get(body.key)!
        if (body.type !== 'invalidated') return judgeGet(key, body)
        const isNewer = (entry: Entry): boolean =>
          entry.reply !== 'miss' && entry.leasedAt > arrivedAt.get(body.id)!
        key.possible = [EMPTY, ...key.possible.filter(isNewer)]
        key.restorable = key.restorable.filter(isNewer)
        key.cause = rules.invalidate
      },
      handled() {
        trial.must(open === null, rules.reply, () => `the ${open!.type} from ${open!.from} got no reply`)
      },
      crashed() {
        // The cache may have stored a lease and crashed before it sent the miss.
        if (open?.type === 'get')
          keys
            .get(open.key)!
            .restorable.push({ reply: 'wait', token: null, untilMs: trial.now + leaseMs, leasedAt: inputs })
        open = null
        for (const key of keys.values())
          Object.assign(key, { possible: [EMPTY, ...key.restorable], cause: rules.crash })
      },
    }
  },
}

function describe(reply: string, fields: object): string {
  return 'value' in fields ? `${reply} ${JSON.stringify(fields.value)}` : reply
}
