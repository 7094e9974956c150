/** The rules for the lock, and a monitor that tracks the holder, the queue and the tokens of each key. */
import { move, type Specification } from 'splitbrain/checks'
import { type Deadline, movingDeadlines } from '../../shared/movingDeadlines.ts'
import { KEYS, WORKERS } from './names.ts'

const EXCLUSIVE =
  'The request holds the lock until a `release` with its `id` arrives or until one term has passed since the grant, and no other request gets the lock before then.'

export const rules = {
  grant: {
    says: 'Answer an `acquire` for a free lock at once, with a `grant` to its sender that has the same `key` and `id`.',
    hint: 'Keep a separate holder for each key, and clear it when the lease is released or expires, even if nobody is waiting. A request whose lease has expired may ask again.',
    section: 'Locks that expire',
    card: 'dequeue a request',
  },
  token: {
    says: 'Each grant has a larger token than all earlier grants of that key, even after a crash.',
    hint: 'Increment the counter for every new holder, and sync it before you send the grant. Never delete or reset it.',
    section: 'Where fencing tokens come from',
    card: 'increment `lastToken`',
  },
  exclusive: {
    says: EXCLUSIVE,
    hint: "Compare the holder's id, not the worker's name, in both release and the timer. A timer left over from an earlier lease must not end this one.",
    section: 'Locks that expire',
    card: 'free the lock',
  },
  wholeTerm: {
    says: EXCLUSIVE,
    hint: 'A timer ended this lease early. Start a whole termMs at the grant, however long the request has waited, and let no timer of an earlier lease or another key end it.',
    section: 'Locks that expire',
    card: 'dequeue a request',
  },
  queue: {
    says: 'Any other request for that key waits, even if it comes from the same worker, and one waiting request is granted as soon as the lock is free.',
    hint: 'Keep every waiting request by id. Hand the lock on both at a release and at expiry, and arm a timer for every grant.',
    section: 'Locks that expire',
    card: 'free the lock',
  },
  once: {
    says: 'A request that arrives again while it is waiting is granted only once.',
    hint: 'Deduplicate the queue by id, and remove a request from it when you grant it.',
    section: 'Locks that expire',
  },
  again: {
    says: 'If the holder sends its `acquire` again, send a grant again.',
    hint: "Compare the request's id with the holder's before you queue it.",
    section: 'Locks that expire',
  },
  recover: {
    says: 'After a restart, the lock must be available again within one term.',
    hint: 'Timers are lost in a crash. If you restore a holder from the disk, arm its timer again.',
    section: 'The fencing algorithm',
    card: 'grant nothing for one TTL',
  },
}

type In = { type: 'acquire' | 'release'; key: string; id: string }
type Grant = { type: 'grant'; key: string; id: string; token: number }

interface Request {
  readonly worker: string
  readonly key: string
  readonly id: string
  wasGranted: boolean
  wasReleased: boolean
  /** `optional` if the lock may either grant the request or forget it. */
  waits: 'no' | 'yes' | 'optional'
  /** Whether the lock granted the request before a crash, or may have done so in an interrupted handler. */
  mayBeOnDisk: boolean
}

interface Lock {
  /** The latest grant. */
  last: { readonly request: Request; readonly token: number; readonly atMs: number } | null
  /** That grant's lease is certainly valid before `heldUntilMs`, and certainly over after `freeAfterMs`. */
  heldUntilMs: number
  freeAfterMs: number
}

const SLACK_MS = 10
const LONG_AGO = Number.NEGATIVE_INFINITY

export const specification: Specification<In, Grant, never> = {
  node: 'lock',
  rules,
  sends: {
    grant: {
      key: 'string',
      id: 'string',
      token: (token) => Number.isSafeInteger(token) && Number(token) > 0,
    },
  },
  outputs: {},
  crashes: true,
  duplicates: true,
  waitsMs: [1, 20],
  restMs: 12_000,
  downMs: [0, 0, 30, 6000],
  calls: 9000,
  setup(trial, random) {
    const termMs = random.choose([1000, 300, 100, 5000])
    const keys = random.sample(KEYS, random.choose([1, 1, 2, 3]))
    const locks = new Map<string, Lock>(
      keys.map((key) => [key, { last: null, heldUntilMs: LONG_AGO, freeAfterMs: LONG_AGO }]),
    )
    const requests = new Map<string, Request>()
    const setDeadlines = movingDeadlines(trial, 'lock')
    let recoveredMs = LONG_AGO
    /** The request whose `acquire` is being handled, until it is granted. */
    let asking: Request | null = null
    let waiting: Request[] = []
    /** When a timer last fired. */
    let firedMs = LONG_AGO
    let isInHandler = false

    function acquire(worker: string, key: string): string {
      const id = `turn ${requests.size + 1}`
      requests.set(id, {
        worker,
        key,
        id,
        wasGranted: false,
        wasReleased: false,
        waits: 'no',
        mayBeOnDisk: false,
      })
      send('acquire', id)
      return id
    }
    function send(type: In['type'], id: string): void {
      const { worker, key } = requests.get(id)!
      trial.deliver(worker, { type, key, id })
    }
    function wholeTurn(worker: string, key: string): void {
      const id = acquire(worker, key)
      if (requests.get(id)!.wasGranted) send('release', id)
    }
    /** Queues a request behind the holder, whose lease then ends. */
    function handOver(key: string, expires: boolean): void {
      const holder = locks.get(key)!.last?.request
      acquire('ann', key)
      if (expires) trial.wait(termMs + SLACK_MS + 1)
      else if (holder !== undefined) send('release', holder.id)
    }
    const idsOf = (list: Iterable<Request>): string[] => [...list].map(({ id }) => id)
    const holders = (): string[] =>
      idsOf(
        [...locks.values()].flatMap(({ last }) =>
          last === null || last.request.wasReleased ? [] : [last.request],
        ),
      )

    return {
      identity: { self: 'lock', peers: WORKERS, config: { termMs } },
      moves: {
        acquire: move(4, (random) => acquire(random.choose(WORKERS), random.choose(keys))),
        release: move(3, holders, (id) => send('release', id)),
        lateRelease: move(
          1,
          () => idsOf([...requests.values()].filter(({ wasGranted }) => wasGranted)),
          (id) => send('release', id),
        ),
        retry: move(
          2,
          () => [...idsOf(waiting), ...holders()],
          (id) => send('acquire', id),
        ),
        wholeTurn: move(1, (random) => wholeTurn(random.choose(WORKERS), random.choose(keys))),
        // A lock that reserves its tokens in blocks has to use up a block before the crash.
        longUptime: move(
          0.3,
          () => (requests.size < 5 && waiting.length === 0 ? [12, 105] : []),
          (turns, random) => {
            const key = random.choose(keys)
            const [isContended, expires] = [random.chance(0.5), random.chance(0.3)]
            if (random.chance(0.5)) trial.crash()
            trial.wait(1.2 * termMs)
            for (let i = 0; i < turns; i++)
              if (isContended) handOver(key, false)
              else wholeTurn('ann', key)
            if (expires) handOver(key, true)
            trial.crash()
            acquire('bob', key)
          },
        ),
        wait: move(3, (random) => trial.wait(termMs * random.choose([1.2, 0.5, 0.3, 0.7, 0.99, 1, 2.5]))),
      },
      probe: (random) => void acquire(random.choose(WORKERS), random.choose(keys)),
      mayInterrupt: () => true,
      started(boot) {
        isInHandler = true
        if (boot === 'first') return
        recoveredMs = trial.now + termMs + SLACK_MS
        for (const lock of locks.values())
          Object.assign(lock, { heldUntilMs: LONG_AGO, freeAfterMs: recoveredMs })
      },
      received({ body: { type, key, id } }) {
        isInHandler = true
        const request = requests.get(id)!
        const lock = locks.get(key)!
        const isLast = lock.last?.request === request
        if (type === 'acquire') {
          asking = request
          request.waits = request.wasReleased ? 'optional' : 'yes'
          if (!request.wasReleased && !waiting.includes(request)) waiting.push(request)
          return
        }
        request.wasReleased = true
        if (request.waits === 'yes') request.waits = 'optional'
        if (isLast) Object.assign(lock, { heldUntilMs: LONG_AGO, freeAfterMs: recoveredMs })
      },
      fired() {
        isInHandler = true
        firedMs = trial.now
      },
      sent({ to, body: { key, id, token } }) {
        const request = requests.get(id)
        const isKnown = request?.worker === to && request.key === key
        trial.must(
          isKnown,
          rules.grant,
          `lock granted "${key}" to ${to} as "${id}", which ${to} never requested`,
        )
        const lock = locks.get(key)!
        const { last } = lock
        const { now } = trial
        const isRepeat = last?.request === request && now <= lock.freeAfterMs
        if (!isRepeat) {
          trial.must(
            request!.waits !== 'no',
            rules.once,
            `lock granted "${id}" again, although that request was no longer waiting`,
          )
          trial.must(
            now >= lock.heldUntilMs,
            firedMs > (last?.atMs ?? now) ? rules.wholeTerm : rules.exclusive,
            () =>
              `lock granted "${key}" to "${id}" while "${last!.request.id}" held it, ${now - last!.atMs} ms into a term of ${termMs} ms`,
          )
        }
        trial.must(
          token > (last?.token ?? 0) || (isRepeat && token === last!.token),
          rules.token,
          () => `lock granted "${key}" with token ${token}, after an earlier grant with token ${last!.token}`,
        )
        // A lease that was restored from the disk may end at any time during the first term.
        const mayBeRestored = request!.mayBeOnDisk && now <= recoveredMs
        if (!isRepeat && !mayBeRestored) lock.heldUntilMs = now + termMs
        if (!isRepeat || request!.waits !== 'no') lock.freeAfterMs = now + termMs + SLACK_MS
        lock.last = { request: request!, token, atMs: isRepeat ? last!.atMs : now }
        Object.assign(request!, { wasGranted: true, waits: 'no' })
        if (asking === request) asking = null
      },
      handled() {
        isInHandler = false
        waiting = waiting.filter(({ waits }) => waits === 'yes')
        const deadlines: Deadline[] = []
        for (const [key, { last, heldUntilMs, freeAfterMs }] of locks) {
          const isHolder = asking?.waits === 'yes' && asking === last?.request && trial.now < heldUntilMs
          trial.must(
            !isHolder,
            rules.again,
            `"${asking?.id}" holds the lock and asked again, but got no grant`,
          )
          const next = waiting.find((request) => request.key === key)
          if (next === undefined) continue
          const isFree = freeAfterMs < trial.now
          const isRecovering = !isFree && freeAfterMs === recoveredMs && heldUntilMs === LONG_AGO
          const rule = isRecovering ? rules.recover : isFree && next === asking ? rules.grant : rules.queue
          deadlines.push({ duty: `grant "${key}" to a waiting request`, rule, dueMs: freeAfterMs })
        }
        setDeadlines(deadlines)
        asking = null
      },
      crashed() {
        asking = null
        for (const request of requests.values()) {
          request.waits = 'optional'
          request.mayBeOnDisk ||= request.wasGranted || isInHandler
        }
      },
    }
  },
}
