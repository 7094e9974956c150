/**
 * Surrounds one Raft server with copies of the answer, for tasks in which the answer designs some of the
 * messages. The moves control the network: they elect leaders in random quorums and deliver old messages again.
 */
import {
  type Body,
  type Message,
  type Move,
  move,
  type OperationId,
  type Random,
  type Trial,
} from 'splitbrain/checks'
import { type Node, NodeCopy, type NodeIdentity, type Packet } from './nodeCopy.ts'
import { majorityOf } from './raftMessages.ts'

/** Sees what every server of the cluster does. */
export interface Observer {
  sent(packet: Packet): void
  emitted?(server: string, output: Body): void
  delivered?(packet: Packet): void
  crashed?(server: string): void
}

/** A message, with the latest term that had a leader when it was sent. */
export type Logged = Packet & { readonly era: number }

const LOG_TYPES = ['RequestVote', 'RequestVoteResult', 'AppendEntries', 'AppendEntriesResult']
const MAX_MOVES = 12
/** How long a message takes while the network works. */
export const HOP_MS = 10

/** Returns whether a message is one of the answer's own design, or at least not part of log replication. */
export const isOwn = ({ body }: Pick<Packet, 'body'>): boolean => !LOG_TYPES.includes(body.type)

/** Declares every type of message that the node handles, so that none is treated as lost. */
export function sendsOf(node: Node): { readonly [type: string]: Record<string, never> } {
  return Object.fromEntries(Object.keys(node.on).map((type) => [type, {}]))
}

export class RaftCluster {
  readonly names: readonly string[]
  readonly self: string
  readonly copies = new Map<string, NodeCopy>()
  /** Every message between two servers so far. */
  readonly history: Logged[] = []
  /** The winner of the latest term that had one, or null if it has crashed or seen a later term since. */
  leader: string | null = null
  era = 0
  /** The time of the last crash or request for votes. */
  disturbedAt = 0
  /** The latest term in which a server has asked for votes. */
  private campaignTerm = 0
  private played = 0
  private inFlight: Packet[] = []
  private readonly operations = new Map<string, number>()

  constructor(
    private readonly trial: Trial,
    node: Node,
    { self, peers, config }: NodeIdentity,
    private readonly observer: Observer,
  ) {
    this.self = self
    this.names = [self, ...peers]
    for (const name of peers) {
      const identity = { self: name, peers: this.names.filter((other) => other !== name), config }
      const copy = new NodeCopy(node, identity, {
        now: () => trial.now,
        sent: (packet) => this.sent(packet),
        emitted: (output) => this.emitted(name, output),
        crashed: () => this.crashed(name),
      })
      this.copies.set(name, copy)
    }
  }

  sent(packet: Packet): void {
    const { from, to, body } = packet
    if (body.type === 'RequestVote') {
      this.disturbedAt = this.trial.now
      this.campaignTerm = Math.max(this.campaignTerm, Number(body['term']))
    }
    const isDeposed = !isOwn(packet) && from === this.leader && Number(body['term']) > this.era
    if (isDeposed) this.leader = null
    if (this.names.includes(to)) {
      this.inFlight.push(packet)
      this.history.push({ ...packet, era: this.era })
    }
    this.observer.sent(packet)
  }

  emitted(server: string, output: Body): void {
    if (output.type === 'elected' && Number(output['term']) > this.era) {
      this.era = Number(output['term'])
      this.leader = server
    }
    this.observer.emitted?.(server, output)
  }

  crashed(server: string): void {
    this.disturbedAt = this.trial.now
    if (this.leader === server) this.leader = null
    this.observer.crashed?.(server)
  }

  /**
   * Whether the latest term of any server has a leader. An election that nobody won is a disturbance until the next
   * one succeeds, however long ago it began, because any message may carry its term to the old leader.
   */
  get hasStableLeader(): boolean {
    return this.leader !== null && this.campaignTerm <= this.era
  }

  /** Returns the operation that the next request of this client will have. */
  nextOperation(client: string): OperationId {
    return { client, n: (this.operations.get(client) ?? 0) + 1 }
  }

  /** Sends a new request. A client must send all its new requests to the server under test, or none. */
  request(client: string, to: string, body: Body): Message {
    const op = this.nextOperation(client)
    this.operations.set(client, op.n)
    this.deliver({ from: client, to, body, op })
    return { from: client, body, op }
  }

  deliver(packet: Packet): void {
    const { from, to, body, op } = packet
    this.observer.delivered?.(packet)
    if (to === this.self) this.trial.deliver(from, body)
    else this.copies.get(to)!.receive({ from, body, op })
  }

  /** Delivers messages within a group for some hops, or until `isDone`. Others are delayed indefinitely. */
  exchange(group: readonly string[], hops: number, isDone: () => boolean = () => false): void {
    for (let hop = 0; hop < hops; hop++)
      for (const packet of this.inFlight.splice(0))
        if (isDone()) this.inFlight.push(packet)
        else if (group.includes(packet.from) && group.includes(packet.to)) this.deliver(packet)
  }

  /** Lets time pass in a group of servers. The other copies are paused. */
  advance(group: readonly string[], ms: number): void {
    this.trial.wait(ms)
    for (const name of group) this.copies.get(name)?.advance(ms)
  }

  /** Runs a group of servers on a working network for `ms`, or until `isDone`. */
  run(group: readonly string[], ms: number, isDone: () => boolean = () => false): void {
    for (let passed = 0; passed < ms && !isDone(); passed += HOP_MS) {
      this.advance(group, HOP_MS)
      this.exchange(group, 1, isDone)
    }
  }

  /** Draws a bare majority that includes `member`, and leaves out `outsider` if that is possible. */
  quorum(random: Random, member: string, outsider: string | null = null): string[] {
    const others = random.sample(
      this.names.filter((name) => name !== member && name !== outsider),
      this.names.length,
    )
    return [...new Set([member, ...others, outsider ?? member])].slice(0, majorityOf(this.names.length))
  }

  /** Lets the members of a group time out in turn until one wins. Its first messages stay in flight. */
  elect(group: readonly string[]): void {
    const { era, history } = this
    for (const name of [...group, ...group]) {
      if (this.era > era) return
      if (name === this.leader) continue
      const from = history.length
      const hasAsked = (): boolean =>
        this.era > era ||
        history.slice(from).some((one) => one.from === name && one.body.type === 'RequestVote')
      // A copy's timers run ahead of the others, as if those had been paused.
      for (let i = 0; i < 5 && !hasAsked(); i++)
        if (name === this.self) this.trial.wait(75)
        else this.copies.get(name)!.advance(75)
      this.inFlight = this.inFlight.filter((one) => one.from === name && one.body.type === 'RequestVote')
      this.exchange(group, 2, () => this.era > era)
    }
  }

  /** Returns the leader, after an election if there is none. */
  led(random: Random): string | null {
    if (this.leader !== null) return this.leader
    this.elect(random.sample(this.names, this.names.length))
    this.exchange(this.names, 4)
    return this.leader
  }

  /** Elects a new leader in a quorum without the old one, and returns that quorum. */
  depose(random: Random): string[] {
    const others = this.names.filter((name) => name !== this.leader)
    const group = this.quorum(random, random.choose(others.length > 0 ? others : this.names), this.leader)
    this.elect(group)
    return group
  }

  restart(server: string): void {
    if (server === this.self) return this.trial.crash()
    this.crashed(server)
    this.trial.wait(1)
    this.copies.get(server)!.start('restart')
  }

  /** Draws the servers that can reach each other: all of them, a majority or a minority. */
  group(random: Random): readonly string[] {
    const quorum = this.quorum(random, random.choose([this.leader ?? this.self, ...this.names]))
    return random.choose([this.names, quorum, quorum, quorum.slice(0, -1)])
  }

  /** Whether the run has had its share of moves. Each move takes many steps, and many short runs find more. */
  get isOver(): boolean {
    return this.played >= MAX_MOVES
  }

  /** Returns whether a move may end before an input from this sender. A client's request is numbered by then. */
  mayInterrupt(from: string): boolean {
    return this.copies.has(from)
  }

  /** Returns the moves of the network together with those of a task. */
  moves(own: { readonly [name: string]: Move }): { readonly [name: string]: Move } {
    const positions = (isWanted: (packet: Packet) => boolean) => (): number[] =>
      this.history.flatMap((packet, i) => (isWanted(packet) ? [i] : []))
    const moves = {
      ...own,
      depose: move(1.5, (random) => this.exchange(this.depose(random), random.choose([0, 2, 4]))),
      exchange: move(2, (random) => this.exchange(this.group(random), random.integer(1, 4))),
      run: move(1, (random) => this.run(this.group(random), random.choose([10, 60]))),
      late: move(
        1,
        positions(() => true),
        (i) => this.deliver(this.history[i]!),
      ),
      lateOwn: move(2, positions(isOwn), (i) => this.deliver(this.history[i]!)),
      restart: move(
        0.5,
        () => this.names,
        (server) => this.restart(server),
      ),
    }
    const limited = (one: Move): Move => ({
      weight: one.weight,
      options: () => (this.isOver ? [] : one.options()),
      play: (option, random) => {
        this.played++
        one.play(option, random)
      },
    })
    return Object.fromEntries(Object.entries(moves).map(([name, one]) => [name, limited(one)]))
  }
}
