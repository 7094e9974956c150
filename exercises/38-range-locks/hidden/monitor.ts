/** The rules of the task, and a lock table that follows the manager's replies and judges them. */

export const rules = {
  blocked: {
    says: 'Never grant a request while it is blocked.',
    hint: 'A transaction that holds no lock yet also waits for every conflicting request that is ahead of it in the queue, even if the held locks would admit it.',
    section: 'Two-phase locking',
    card: 'if the transaction has no `locks` yet',
  },
  grant: {
    says: "Grant a request as soon as it isn't blocked, by sending `granted` to its client.",
    hint: 'After every release and abort, remove all locks and the waiting request of that transaction, and go through the whole queue, which has no size limit. A transaction that holds a lock waits only for the locks of others.',
    section: 'Two-phase locking',
    card: 'release all its locks',
  },
  grantAtOnce: {
    says: "Grant a request as soon as it isn't blocked, by sending `granted` to its client.",
    hint: "What did you take for a conflict? Keys are numbers that can be negative or exceed 32 bits, shared locks coexist, a transaction's own locks never block it, and one that holds a lock skips the queue.",
    section: 'Range locks',
  },
  hold: {
    says: 'A transaction holds every lock that it was granted until it is released or aborted, and then loses all its locks and its waiting request.',
    hint: 'Did you miss the overlap, or lose the lock? Ranges include both ends, and one may contain the other. Keep every lock with its own range and mode, and remove only those with exactly the tx that has ended.',
    section: 'Range locks',
    card: 'take a shared lock on the whole range',
  },
  deadlock: {
    says: 'Break every deadlock at once, by sending `aborted` to the client of a transaction in the cycle.',
    hint: 'A request can wait for several transactions, a cycle can have any length, and one request can close several cycles.',
    section: 'Deadlock detection',
  },
  victim: {
    says: "Never abort a running transaction that isn't in a cycle.",
    hint: 'A transaction is in a cycle only if following the wait-for edges from it leads back to itself. A long chain is no cycle, nor are two paths to the same transaction, and a transaction never waits for its own lock.',
    section: 'Deadlock detection',
  },
  unblockedVictim: {
    says: "Never abort a running transaction that isn't in a cycle.",
    hint: "Nothing blocks this transaction. If you have just aborted another one, look for cycles afresh. Its own locks don't conflict with its request, and once it holds a lock, it no longer waits behind queued requests.",
    section: 'Deadlock detection',
  },
  again: {
    says: 'If a granted request arrives again while its transaction is running, send `granted` again.',
    hint: 'Look up both tx and n among the locks that are held, even if a later request is waiting.',
  },
  place: {
    says: 'A request that arrives again while it is waiting keeps its place in the queue.',
    hint: 'Leave the queue alone when the request is already in it.',
  },
  aborted: {
    says: 'Answer an `acquire` of an aborted transaction with `aborted` again, until its `release` arrives.',
    hint: 'Remember the victims, because the same acquire can arrive again.',
  },
  ended: {
    says: 'Never send `granted` for a transaction that was released or aborted, even if the `release` overtook its first `acquire`.',
    hint: "Remember every transaction that has ended, including those that you hadn't heard of, however long ago, and remove its waiting request.",
  },
}

type Rule = (typeof rules)[keyof typeof rules]
export type Acquire = {
  type: 'acquire'
  tx: string
  n: number
  low: number
  high: number
  mode: 'shared' | 'exclusive'
}
export type In = Acquire | { type: 'release'; tx: string }
export type Out = { type: 'granted'; tx: string; n: number } | { type: 'aborted'; tx: string }

const conflict = (a: Acquire, b: Acquire): boolean =>
  a.tx !== b.tx && a.low <= b.high && b.low <= a.high && (a.mode === 'exclusive' || b.mode === 'exclusive')

export const lockText = ({ mode, low, high }: Acquire): string =>
  `${mode === 'shared' ? 'S' : 'X'} ${low === high ? low : `${low}..${high}`}`

const requestText = (request: Acquire): string => `the request of "${request.tx}" for ${lockText(request)}`

export class Monitor {
  held: Acquire[] = []
  waiting: Acquire[] = []
  readonly ended = new Map<string, 'released' | 'aborted'>()
  private readonly clients = new Map<string, string>()
  private readonly repeated = new Set<Acquire>()
  /** The reply that the current duplicate must get. */
  private due: Out | null = null
  private isAnswered = false
  /** The message that is being handled. */
  private newest: In | null = null

  constructor(private readonly must: (holds: boolean, rule: Rule, happened: string) => void) {}

  received(client: string, body: In): void {
    const { tx } = body
    this.clients.set(tx, client)
    this.newest = body
    if (body.type === 'release') this.end(tx, 'released')
    else if (this.ended.get(tx) === 'aborted') this.due = { type: 'aborted', tx }
    else if (this.isHeld(body)) this.due = { type: 'granted', tx, n: body.n }
    else if (!this.ended.has(tx)) {
      const earlier = this.waiting.find((request) => request.tx === tx)
      if (earlier === undefined) this.waiting.push(body)
      else this.repeated.add(earlier)
    }
  }

  sent(to: string, reply: Out): void {
    const { tx, type } = reply
    const rule = type === 'granted' ? rules.grant : rules.deadlock
    this.must(this.clients.get(tx) === to, rule, `${type} for "${tx}" went to ${to}, who isn't its client`)
    const { due } = this
    if (
      due?.tx === tx &&
      due.type === type &&
      (due.type === 'aborted' || ('n' in reply && reply.n === due.n))
    )
      this.isAnswered = true
    if (reply.type === 'granted') this.granted(reply)
    else if (!this.ended.has(tx)) {
      const isUnblocked = this.waiting.some((one) => one.tx === tx && this.blocking(one).length === 0)
      this.must(
        this.inCycle(tx),
        isUnblocked ? rules.unblockedVictim : rules.victim,
        `"${tx}" was aborted, but it isn't in a cycle`,
      )
      this.end(tx, 'aborted')
    }
  }

  handled(): void {
    const { due } = this
    if (due !== null) {
      const rule = due.type === 'granted' ? rules.again : rules.aborted
      this.must(this.isAnswered, rule, `a repeated request of "${due.tx}" didn't get ${due.type}`)
    }
    this.due = null
    this.isAnswered = false
    for (const request of this.waiting) {
      const isBlocked = this.blocking(request).length > 0
      const rule = request === this.newest ? rules.grantAtOnce : rules.grant
      this.must(isBlocked, rule, `nothing blocks ${requestText(request)}, but it wasn't granted`)
      this.must(!this.inCycle(request.tx), rules.deadlock, `"${request.tx}" is still deadlocked`)
    }
  }

  private granted(reply: { tx: string; n: number }): void {
    const { tx, n } = reply
    this.must(!this.ended.has(tx), rules.ended, `"${tx}" got granted after it was ${this.ended.get(tx)}`)
    if (this.isHeld(reply)) return
    const request = this.waiting.find((one) => one.tx === tx && one.n === n)
    this.must(
      request !== undefined,
      rules.grant,
      `"${tx}" got granted for request ${n}, which it hasn't sent`,
    )
    if (request === undefined) return
    const blocking = this.blocking(request)
    const although = `${requestText(request)} was granted, although`
    for (const lock of this.held)
      this.must(!blocking.includes(lock), rules.hold, `${although} "${lock.tx}" holds ${lockText(lock)}`)
    for (const other of this.waiting) {
      const rule = this.repeated.has(other) ? rules.place : rules.blocked
      this.must(!blocking.includes(other), rule, `${although} ${requestText(other)} came first`)
    }
    this.waiting = this.waiting.filter((one) => one !== request)
    this.held.push(request)
  }

  private isHeld({ tx, n }: { tx: string; n: number }): boolean {
    return this.held.some((lock) => lock.tx === tx && lock.n === n)
  }

  private blocking(request: Acquire): Acquire[] {
    const holds = this.held.some(({ tx }) => tx === request.tx)
    const ahead = holds ? [] : this.waiting.slice(0, this.waiting.indexOf(request))
    return [...this.held, ...ahead].filter((other) => conflict(request, other))
  }

  private inCycle(tx: string): boolean {
    const edges = (from: string): string[] =>
      this.waiting.filter((one) => one.tx === from).flatMap((one) => this.blocking(one).map(({ tx }) => tx))
    const reached = new Set(edges(tx))
    for (const other of reached) for (const next of edges(other)) reached.add(next)
    return reached.has(tx)
  }

  private end(tx: string, how: 'released' | 'aborted'): void {
    this.ended.set(tx, how)
    this.held = this.held.filter((lock) => lock.tx !== tx)
    this.waiting = this.waiting.filter((request) => request.tx !== tx)
  }
}
