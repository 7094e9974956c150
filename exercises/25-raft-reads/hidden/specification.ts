/** The rules of the task, and a monitor that holds reads to them while leaders change and old messages return. */
import {
  answer,
  type Body,
  canonicalText,
  type Environment,
  move,
  type OperationId,
  type Random,
  type Specification,
  type TaskRule,
  type Trial,
} from 'splitbrain/checks'
import type { Packet } from '../../shared/nodeCopy.ts'
import { HOP_MS, isOwn, RaftCluster, sendsOf } from '../../shared/raftCluster.ts'
import { drawNames } from '../../shared/raftElectorate.ts'
import { majorityOf, raftLabel } from '../../shared/raftMessages.ts'

const FRESH =
  'A `get_ok` never returns an older value than one that any client had written or read before the `get` arrived.'

/** A stale read has an entry for each cause that a run can tell apart. */
export const rules = {
  fresh: {
    says: FRESH,
    hint: 'Which messages convinced the server? A confirmation counts only if it answers a request that was sent after the read arrived, in the same term, and only from a server that is still in that term. Count each server once, and give each read an index of its own.',
    section: 'Delayed acknowledgments',
    card: 'for each request `n` with `ackedSeq ≥ n` at a majority',
  },
  newLeader: {
    says: FRESH,
    hint: "The leader was new, so its commitIndex may have been behind. It must give no index to any read, its own or a follower's, until it has committed an entry of its own term.",
    section: 'Reads at a new leader',
    card: 'stop here unless `log[commitIndex]` is from its own term',
  },
  applied: {
    says: FRESH,
    hint: "The leader was current, but this server's state was behind. Every read needs an index that the leader chose after the read arrived, and has to wait until lastApplied reaches it.",
    section: 'Follower reads',
    card: 'wait until `lastApplied` reaches that index',
  },
  committed: {
    says: 'It returns the value of a committed write, or `null` if there is none.',
    hint: 'Reply with state.value, not with an entry from the log, and only to the request that is waiting.',
    section: 'ReadIndex',
    card: 'reply from the state machine',
  },
  prompt: {
    says: 'While nothing fails, every server answers a `get` with `get_ok` within 200 ms.',
    hint: 'Follow the read through the leader and back. Which handler releases it, and does that run if nobody writes, at a follower, on a single server, and for each of several waiting reads?',
    section: 'ReadIndex',
  },
  recover: {
    says: "After lost messages or a change of leader, a server that hasn't crashed answers every waiting `get`, with a value or with `error`, within a second once the cluster works again.",
    hint: 'Retry or give up on a timer that other reads cannot keep postponing, in every role, and even while the leader is unknown.',
    section: 'Follower reads',
    card: 'repeat the request',
  },
  noDisk: {
    says: 'A read writes nothing to any disk, not even a log entry.',
    hint: 'Confirm the leadership with messages of your own, and keep the waiting reads in memory.',
    section: 'ReadIndex',
  },
}

interface Read {
  readonly server: string
  /** The position in `writes` of the newest value that a client had seen when the read arrived. */
  readonly floor: number
  /** Whether the server under test took part, so that its timeline explains the result. */
  isShown: boolean
  reply: string | null
}

const keyOf = (op: OperationId | null): string => `${op?.client} ${op?.n}`

/** Checks the replies of all servers. Writes have distinct values, and commit in the order of their requests. */
class ReadMonitor {
  readonly reads = new Map<string, Read>()
  readonly writes: { readonly op: string; readonly value: string | null; readonly holders: Set<string> }[]
  private newest = 0
  /** The latest term that each server has heard of. */
  private readonly terms = new Map<string, number>()
  /** The latest term with a leader, and the followers whose acknowledgments that leader has received. */
  private latest = { term: 0, followers: new Set<string>() }

  constructor(
    private readonly trial: Trial,
    private readonly names: readonly string[],
  ) {
    this.writes = [{ op: '', value: null, holders: new Set(names) }]
  }

  emitted(server: string, { type, term }: Body): void {
    if (type !== 'elected' || Number(term) <= this.latest.term) return
    this.latest = { term: Number(term), followers: new Set() }
    this.terms.set(server, Number(term))
  }

  delivered({ from, to, body, op }: Packet): void {
    if (typeof body['term'] === 'number') this.terms.set(to, Math.max(body['term'], this.terms.get(to) ?? 0))
    if (body.type === 'AppendEntriesResult' && body['success'] === true && body['term'] === this.latest.term)
      this.latest.followers.add(from)
    if (body.type === 'put' && op !== null)
      this.writes.push({ op: keyOf(op), value: String(body['value']), holders: new Set([to]) })
    if (body.type === 'get' && op !== null)
      this.reads.set(keyOf(op), {
        server: to,
        floor: this.newest,
        isShown: to === this.names[0],
        reply: null,
      })
    if (body.type !== 'AppendEntries') return
    for (const entry of body['entries'] as readonly { readonly value: string | null }[])
      this.writes.find(({ value }) => value === entry.value)?.holders.add(to)
  }

  sent(packet: Packet): void {
    const { from, to, body, op } = packet
    const read = this.reads.get(keyOf(op))
    if (body.type === 'put_ok')
      this.newest = Math.max(
        this.newest,
        this.writes.findIndex((one) => one.op === keyOf(op)),
      )
    if (this.names.includes(to)) {
      if (from !== this.names[0] || !isOwn(packet)) return
      for (const one of this.reads.values()) one.isShown ||= one.server === to
    } else if (read !== undefined) {
      read.reply ??= body.type
      if (body.type === 'get_ok' && (read.isShown || from === this.names[0])) this.returned(packet, read)
    }
  }

  crashed(server: string): void {
    for (const read of this.reads.values()) if (read.server === server) read.reply ??= 'crash'
  }

  private causeAt(server: string): TaskRule {
    const { term, followers } = this.latest
    if ((this.terms.get(server) ?? 0) < term) return rules.fresh
    return followers.size + 1 < majorityOf(this.names.length) ? rules.newLeader : rules.applied
  }

  private returned({ from, to, body }: Packet, { floor }: Read): void {
    const at = this.writes.findIndex(({ value }) => value === body['value'])
    const returned = `${from} returned ${JSON.stringify(body['value'])} to ${to}`
    const isCommitted = at >= 0 && this.writes[at]!.holders.size >= majorityOf(this.names.length)
    this.trial.must(isCommitted, rules.committed, `${returned}, which is not a committed value`)
    const newer = JSON.stringify(this.writes[floor]!.value)
    this.trial.must(
      at >= floor,
      this.causeAt(from),
      `stale read: ${returned}, but ${newer} had replaced it before the request`,
    )
    this.newest = Math.max(this.newest, at)
  }
}

type DiskImage = Parameters<NonNullable<Environment['synced']>>[0]

const LOG_TIMERS = ['election', 'heartbeat', 'apply']

/** Checks that the handlers of reads leave the disk as it is, unless they adopt a later term. */
class DiskMonitor {
  private isReading = false
  private vote = canonicalText(null)
  private rest = canonicalText([{}, {}])

  constructor(
    private readonly trial: Trial,
    private readonly self: string,
  ) {}

  began(isReading: boolean): void {
    this.isReading = isReading
  }

  synced({ keys: { vote = null, ...keys }, logs }: DiskImage): void {
    const [newVote, rest] = [canonicalText(vote), canonicalText([keys, logs])]
    this.trial.must(
      !this.isReading || newVote !== this.vote || rest === this.rest,
      rules.noDisk,
      `${this.self} wrote to its disk to serve a read`,
    )
    this.vote = newVote
    this.rest = rest
  }
}

/** Returns the specification. It depends on the answer, whose messages the peers have to understand. */
export function specification(): Specification {
  const { server } = answer('server')
  return {
    node: 'server',
    rules,
    sends: { ...sendsOf(server), get_ok: { value: 'string?' }, put_ok: {}, error: { code: 'number' } },
    outputs: { elected: {} },
    crashes: true,
    duplicates: true,
    waitsMs: [],
    restMs: 1,
    downMs: [1],
    calls: 8000,
    label: raftLabel,
    setup(trial, random) {
      const names = drawNames(random, [3, 3, 3, 3, 5, 5, 5, 4, 2, 1])
      const [self, ...peers] = names
      const identity = { self, peers, config: { electionMs: 150, heartbeatMs: 50 } }
      const monitor = new ReadMonitor(trial, names)
      const disk = new DiskMonitor(trial, self)
      const cluster = new RaftCluster(trial, server, identity, monitor)

      function get(to: string, random: Random): Read {
        const client = `${random.choose(['ann', 'ann', 'bob'])}${to === self ? '' : `@${to}`}`
        return monitor.reads.get(keyOf(cluster.request(client, to, { type: 'get' }).op))!
      }

      function write(): void {
        const { leader } = cluster
        const count = monitor.writes.length
        if (leader !== null)
          cluster.request(`writer@${leader}`, leader, { type: 'put', value: count === 2 ? '' : `v${count}` })
      }

      /** Writes at the leader, and replicates within a group until the writer has its reply. */
      function put(group: readonly string[], hops = 6): void {
        const { leader } = cluster
        if (leader === null) return
        write()
        cluster.exchange(group, hops)
        cluster.advance([leader], 5)
      }

      /** Starts some reads, lets their requests be retried, and stops at a random stage. */
      function read(random: Random): void {
        const leader = cluster.led(random) ?? self
        for (let count = random.choose([1, 1, 2, 3]); count > 0; count--) {
          const to = random.choose([self, leader, ...names])
          get(to, random)
          if (random.chance(0.2)) cluster.advance([to], 50)
          cluster.exchange(
            random.chance(0.3) ? cluster.group(random) : names,
            random.choose([4, 4, 0, 1, 2, 3]),
          )
        }
      }

      /** A quorum moves on. Then a server outside it gets a read, followed by duplicates of earlier messages. */
      function leaveBehind(random: Random): void {
        const leader = cluster.led(random)
        if (leader === null) return
        const isDeposed = random.chance(0.7)
        if (random.chance(0.5)) read(random)
        const old = [...cluster.history]
        // A leader that is re-elected after a crash may reuse the numbers of its earlier messages.
        if (random.chance(0.25)) {
          cluster.restart(leader)
          cluster.elect(cluster.quorum(random, leader))
          cluster.exchange(names, 4)
          cluster.advance([leader], 5)
        }
        const quorum = isDeposed ? cluster.depose(random) : cluster.quorum(random, leader, self)
        put(quorum)
        const rest = names.filter((name) => !quorum.includes(name))
        const to = random.choose(rest.length > 0 ? rest : names)
        if (random.chance(0.25)) {
          cluster.restart(to)
          for (const packet of old
            .filter((one) => one.to === to && one.body.type === 'AppendEntries')
            .slice(-2))
            cluster.deliver(packet)
        }
        const reads = Array.from({ length: random.choose([1, 1, 2, 3]) }, () => get(to, random))
        cluster.exchange(rest, random.choose([4, 1, 0]))
        const duplicates = old.filter(
          (one) => rest.includes(one.to) && (isOwn(one) || one.body.type === 'AppendEntriesResult'),
        )
        const recent = duplicates.slice(-random.choose([8, 16, 30]))
        for (const packet of [...recent, ...(random.chance(0.3) ? recent.toReversed() : [])])
          cluster.deliver(packet)
        // A server that was left behind may also have to wait for a timeout, or for a part of the quorum.
        const group = random.chance(0.3) ? [...rest, random.choose(names)] : rest
        cluster.exchange(group, 4)
        cluster.run(group, random.choose([10, 60, 60, 320]), () => reads.every(({ reply }) => reply !== null))
        if (random.chance(0.2)) recover(random)
      }

      /** The replies for one read are delayed until a write has completed and a second read is waiting too. */
      function overtake(random: Random): void {
        if (peers.length < 2 || cluster.led(random) === null) return
        cluster.run(names, 70)
        get(self, random)
        cluster.exchange(names, random.choose([1, 1, 1, 2, 3]))
        const first = cluster.history.findLastIndex(({ from }) => from === self)
        cluster.exchange(peers, 3)
        const delayed = cluster.history.slice(first).filter(({ to }) => to === self)
        if (cluster.leader === self) cluster.elect(peers)
        put(peers)
        get(self, random)
        for (const packet of delayed) cluster.deliver(packet)
        cluster.advance([self], 10)
      }

      /** A new leader gets a read before it knows what its predecessor committed. */
      function handOver(random: Random): void {
        const leader = cluster.led(random)
        if (leader === null) return
        put(cluster.quorum(random, leader))
        const quorum = cluster.depose(random)
        const first = cluster.history.length
        cluster.exchange(quorum, random.choose([0, 1]))
        get(random.choose([cluster.leader ?? self, ...quorum]), random)
        if (random.chance(0.7))
          for (let i = first; i < Math.min(cluster.history.length, first + 30); i++) {
            const packet = cluster.history[i]!
            if (isOwn(packet) && quorum.includes(packet.to)) cluster.deliver(packet)
          }
        cluster.run(quorum, 40)
        if (random.chance(0.3)) recover(random)
      }

      /** A read stops at a random stage while the leadership changes, possibly twice and back to the same server. */
      function unseat(random: Random): void {
        const leader = cluster.led(random)
        if (leader === null) return
        if (random.chance(0.3)) put([leader, self], random.choose([1, 2]))
        get(self, random)
        cluster.exchange(names, random.choose([0, 1, 2, 3, 4]))
        if (leader !== self && random.chance(0.2)) cluster.restart(leader)
        for (let count = random.choose([1, 1, 2]); count > 0; count--) {
          const successors = [self, leader, random.choose(names)].filter((name) => name !== cluster.leader)
          const quorum = cluster.quorum(random, random.choose([...successors, random.choose(names)]))
          cluster.elect(quorum)
          if (random.chance(0.3)) get(self, random)
          cluster.exchange(random.choose([quorum, names]), random.choose([0, 2, 4]))
          if (random.chance(0.3)) put(quorum)
        }
        if (random.chance(0.7)) recover(random)
      }

      /** The network works again, and other clients may keep reading. */
      function recover(random: Random): void {
        const waiting = [...monitor.reads.values()].filter((one) => one.server === self)
        const busy = random.choose([null, null, ...names])
        const since = trial.now
        const isAnswered = (): boolean => waiting.every(({ reply }) => reply !== null)
        for (let i = 0; i < 100 && !isAnswered(); i++) {
          trial.must(
            calmMs(since) <= 1000,
            rules.recover,
            `the cluster has worked for a second, but a read at ${self} is still waiting`,
          )
          if (busy !== null) get(busy, random)
          cluster.run(names, 3 * HOP_MS, isAnswered)
        }
      }

      function calmMs(since: number): number {
        return trial.now - Math.max(since, cluster.disturbedAt)
      }

      /** Once the cluster has recovered, reads have to be prompt, even while others keep reading and writing. */
      function heal(random: Random): void {
        const since = trial.now
        recover(random)
        // Every follower needs a few heartbeats to catch up.
        const from = cluster.history.length
        cluster.run(names, 120)
        if (
          calmMs(since) < 120 ||
          !cluster.hasStableLeader ||
          cluster.history.slice(from).some(({ body }) => body['success'] === false)
        )
          return
        const { disturbedAt } = cluster
        const count = random.chance(0.1) ? 101 : random.choose([1, 2, 12])
        const reads = Array.from({ length: count }, (_, i) => {
          // A long series is spread out, because an answer may resend all pending reads with each new one.
          if (count > 100) cluster.exchange(names, 4)
          if (count > 100 && i % 5 === 0) cluster.advance(names, HOP_MS)
          return get(self, random)
        })
        const isAnswered = (): boolean => reads.every(({ reply }) => reply !== null)
        const [reader, isWriting] = [random.choose([null, random.choose(names)]), random.chance(0.5)]
        for (let ms = 0; ms < 200 && !isAnswered(); ms += HOP_MS) {
          if (reader !== null && ms % (2 * HOP_MS) === 0) get(reader, random)
          if (isWriting) write()
          cluster.run(names, HOP_MS, isAnswered)
        }
        const failed = reads.find(({ reply }) => reply !== 'get_ok')
        trial.must(
          !failed || cluster.disturbedAt > disturbedAt,
          rules.prompt,
          `nothing failed, but a read at ${self} got ${failed?.reply ?? 'no reply for 200 ms'}`,
        )
      }

      return {
        identity,
        moves: cluster.moves({
          read: move(5, read),
          put: move(2, (random) => put(cluster.group(random), random.choose([6, 2, 1, 0]))),
          leaveBehind: move(4, leaveBehind),
          overtake: move(1.5, overtake),
          handOver: move(1.5, handOver),
          unseat: move(2.5, unseat),
          heal: move(peers.length === 0 ? 6 : 1, heal),
        }),
        mayRepeat: ({ body }) => !cluster.isOver && body.type !== 'put',
        mayInterrupt: (from) => cluster.mayInterrupt(from),
        started: () => disk.began(false),
        received: (input) => disk.began(isOwn(input) && input.body.type !== 'put'),
        fired: (timer) => disk.began(!LOG_TIMERS.includes(timer)),
        synced: (image) => disk.synced(image),
        sent: (message) => cluster.sent({ from: self, ...message }),
        emitted: (output) => cluster.emitted(self, output),
        crashed: () => cluster.crashed(self),
      }
    },
  }
}
