/**
 * Holds what has been observed of a cluster in one run. Time is a counter that advances at each step and sync.
 *
 * Several invariants ask what a server *knows*, which is the past of the others up to their latest message that
 * has reached it, directly or not. Each of them could have crashed right after that send, or been cut off, and
 * the server would have acted the same. So an action that only later events justify is wrong in some run.
 */
import { englishList } from '../../base/text/text.ts'
import type { Description } from '../../node/description.ts'
import type { DiskImage } from '../../node/node.ts'
import { type Entry, entryAt, type ServerView, ViewReader, valueText } from './serverView.ts'

export type Promised = Pick<ServerView, 'ballot' | 'vote'>

/** A server's `leaseUntil` when it sent a message, in true time. */
export interface Lease {
  readonly since: number
  readonly untilUs: number
  readonly ballot: number
  /** The leader whose message extended the lease, if one did. */
  readonly holder: Server | null
}

export interface Server {
  readonly name: string
  /** The server's position in `servers`, `knows` and `durableSince`. */
  readonly id: number
  disk: DiskImage
  /** The state recovered from each disk image that a crash could leave, beginning with the synced one. */
  images: ServerView[]
  /** Its memory when it last sent a message. Memory counts only then, so a design may sync as late as it can. */
  said: ServerView
  saidAt: number
  /** The time at which it last became a leader. */
  ledSince: number
  /** The latest promise that was durable when it sent a message. */
  kept: Promised
  /** Every promise that has been durable. */
  readonly promises: (Promised & { readonly since: number })[]
  /** Every lease that it has announced. A server that doesn't describe its lease has an endless one. */
  readonly leases: Lease[]
  /** For each other server, the time up to which this one knows its past. */
  knows: readonly number[]
}

export interface Commit {
  /** Null if the entry was compacted before any server showed it as committed. */
  entry: Entry | null
  readonly by: string
  /** The ballot in which it was committed, or a later one. */
  readonly ballot: number
}

export class Observations {
  readonly servers: Server[] = []
  /** By index. */
  readonly commits: Commit[] = [{ entry: null, by: '', ballot: 0 }]
  readonly leaders = new Map<number, Server>()
  /** By ballot. It includes a leader that crashed in the handler that made it one, and only ever excuses. */
  readonly possibleLeaders = new Map<number, string>()
  /** The log with which each possible leader began. */
  readonly firstLogs: ServerView[] = []
  /** The best log with which each candidate has campaigned, by its ballot and name. */
  readonly candidates = new Map<string, ServerView>()
  /** The entries that hold each write, by `requestKey`. */
  readonly writes = new Map<string, Entry[]>()
  readonly reader: ViewReader = new ViewReader((entry) => {
    const key = requestKey(entry.value)
    if (key !== null) this.writes.set(key, [...(this.writes.get(key) ?? []), entry])
  })
  protocol: Description['protocol']
  now = 0
  highestBallot = 0
  highestLed = -1
  highestPossiblyLed = -1

  /** Whether a new leader proposes old entries again under its own ballot, so that only those copies count. */
  get proposesAgain(): boolean {
    return this.protocol === 'paxos' || this.protocol === 'vr'
  }

  get majority(): number {
    return (this.servers.length >> 1) + 1
  }

  /** Returns whether a view has the committed entry at `index`, in its log or its snapshot. */
  holds(view: ServerView, index: number): boolean {
    if (index <= view.snapshot.index) return true
    const [own, { entry }] = [entryAt(view, index), this.commits[index]!]
    return own !== undefined && (entry === null || this.isSame(own, entry))
  }

  /** Only Raft keeps an entry's ballot when a later leader replicates it again. */
  isSame(a: Entry, b: Entry): boolean {
    return this.protocol === 'raft' ? a === b : a.value === b.value
  }

  firstMissing(view: ServerView): number {
    view.intact = Math.max(view.intact, view.snapshot.index)
    while (view.intact + 1 < this.commits.length && this.holds(view, view.intact + 1)) view.intact++
    return view.intact + 1
  }

  /** Returns the time up to which `server` knows the past of `other`. */
  knownUntil(server: Server, other: Server, now = this.now): number {
    return server === other ? now : server.knows[other.id]!
  }

  /** Returns the servers on which `server` knows an entry to have been durable, in `ballot` if it is given. */
  knownHolders(server: Server, entry: Entry, now = this.now, ballot?: number): Server[] {
    const copies = this.reader.entries[entry.index]!.filter(
      (copy) => this.isSame(copy, entry) && (ballot === undefined || copy.ballot === ballot),
    )
    return this.servers.filter((other) => {
      const until = this.knownUntil(server, other, now)
      const isCompacted = other.images[0]!.snapshot.index >= entry.index
      return isCompacted || copies.some(({ durableSince }) => (durableSince[other.id] ?? Infinity) <= until)
    })
  }

  /** Completes a sentence about too few servers, as in `only n2, and a majority is 2 of 3`. */
  tooFew(servers: readonly Server[]): string {
    return `${servers.length === 0 ? 'no server' : `only ${namesOf(servers)}`}, and a majority is ${this.majority} of ${this.servers.length}`
  }
}

/** Identifies a client's request across its retries. Returns null for any other value. */
export function requestKey(value: unknown): string | null {
  const { client, seq } = (value ?? {}) as { client?: unknown; seq?: unknown }
  return typeof client === 'string' && typeof seq === 'number' ? `${client} ${seq}` : null
}

export function entryText(entry: Entry | null | undefined): string {
  return entry ? `${valueText(entry.value)} (ballot ${entry.ballot})` : 'an entry'
}

export function namesOf(servers: readonly Server[]): string {
  return englishList(servers.map(({ name }) => name))
}
