/** The environment of a proposer or coordinator in single-decree Paxos, and a record of what it has heard. */
import { labels, type Move, move, type Random } from 'splitbrain/checks'
import { Acceptors, type Bias, type Envelope, SentMessages, type Vote } from './paxosAcceptors.ts'

export type Request = { type: 'prepare'; ballot: number } | { type: 'accept'; ballot: number; value: string }
type PromiseReply = { type: 'promise'; ballot: number; vballot: number | null; vval: string | null }
export type Reply = PromiseReply | { type: 'accepted'; ballot: number; value: string }

export const SLOT = 1
/** Sets of values that are easy to confuse with each other, with a missing value or with part of a key. */
export const VALUE_SETS = [
  ['A', 'B', 'C', 'D'],
  ['', 'A', 'null', '0'],
  ['x', 'X', 'x y', 'x:y', ' x', '1x', '1', 'x,y', 'constructor'],
]

export const quoted = (value: string | null): string => JSON.stringify(value)

export const label = labels.paxos

/** The acceptors of one node, and the network in between, which loses, delays and duplicates messages. */
export class RemoteAcceptors {
  readonly acceptors: Acceptors<string>
  readonly requests = new SentMessages<Request>()
  readonly replies = new SentMessages<Reply>()

  constructor(
    readonly names: readonly string[],
    private readonly deliver: (from: string, reply: Reply) => void,
  ) {
    this.acceptors = new Acceptors(names)
  }

  /** Lets an acceptor handle a request. Unless its reply `arrives` now, it stays in flight. */
  handle([name, request]: Envelope<Request>, arrives: boolean): void {
    const reply = this.replyTo(name, request)
    if (reply === null) return
    this.replies.add(name, reply)
    if (arrives) this.deliver(name, reply)
  }

  /** Lets some acceptors promise a ballot, and then lets some vote in it if the node has sent its accept. */
  playBallot(random: Random, ballot: number, plan: { promises: number; votes: number; bias: Bias }): void {
    const phases = [
      { type: 'prepare', count: plan.promises, bias: plan.bias, delayRate: 0.03 },
      { type: 'accept', count: plan.votes, bias: random.choose(['none', 'stale'] as const), delayRate: 0.2 },
    ]
    for (const { type, count, bias, delayRate } of phases) {
      const requests = new Map(this.requests.where((body) => body.type === type && body.ballot === ballot))
      for (const name of this.acceptors.quorumFor(ballot, count, bias, random)) {
        const request = requests.get(name)
        if (request !== undefined) this.handle([name, request], !random.chance(delayRate))
      }
    }
  }

  /** Returns the moves that deliver single messages. `latest` returns the node's latest ballot. */
  moves(latest: () => number): { readonly [name: string]: Move } {
    const current = () => this.openRequests().filter(([, { ballot }]) => ballot === latest())
    return {
      reply: move(5, current, (request, random) => this.handle(request, !random.chance(0.2))),
      replyToAny: move(
        1,
        () => this.openRequests(),
        (request, random) => this.handle(request, !random.chance(0.2)),
      ),
      lateReply: move(
        3,
        () => this.replies.where(() => true),
        ([from, reply]) => this.deliver(from, reply),
      ),
    }
  }

  private openRequests(): Envelope<Request>[] {
    return this.requests.where(({ ballot }, name) => this.acceptors.isOpenTo(name, ballot))
  }

  private replyTo(name: string, request: Request): Reply | null {
    const { ballot } = request
    if (request.type === 'accept') {
      const { value } = request
      const vote: Vote<string> = { slot: SLOT, ballot, command: value }
      return this.acceptors.accept(name, vote) ? { type: 'accepted', ballot, value } : null
    }
    const votes = this.acceptors.prepare(name, ballot)
    if (votes === null) return null
    return { type: 'promise', ballot, vballot: votes[0]?.ballot ?? null, vval: votes[0]?.command ?? null }
  }
}

/** Everything that the node has heard from its acceptors. */
export class Evidence {
  /** The value of each acceptor's vote, by ballot. This includes the votes that promises have reported. */
  readonly votes = new Map<number, Map<string, string>>()
  /** Each acceptor's first promise, by ballot. */
  readonly promises = new Map<number, Map<string, PromiseReply>>()
  readonly values = new Set<string>()

  add(from: string, reply: Reply): void {
    const [ballot, value] =
      reply.type === 'accepted' ? [reply.ballot, reply.value] : [reply.vballot, reply.vval]
    if (ballot !== null && value !== null) {
      this.votes.set(ballot, new Map(this.votes.get(ballot)).set(from, value))
      this.values.add(value)
    }
    if (reply.type === 'promise' && !this.promises.get(reply.ballot)?.has(from))
      this.promises.set(reply.ballot, new Map(this.promises.get(reply.ballot)).set(from, reply))
  }

  promisesFor(ballot: number): PromiseReply[] {
    return [...(this.promises.get(ballot)?.values() ?? [])]
  }

  /** Returns the most votes for this value that the node has heard of within one ballot. */
  mostVotesFor(value: string): number {
    const counts = [...this.votes.values()].map(
      (votes) => [...votes.values()].filter((one) => one === value).length,
    )
    return Math.max(0, ...counts)
  }

  /** Returns whether the node has heard of a quorum of votes for this value within one ballot. */
  provesChosen(value: string, quorumOf: (ballot: number) => number): boolean {
    return [...this.votes].some(
      ([ballot, votes]) => [...votes.values()].filter((one) => one === value).length >= quorumOf(ballot),
    )
  }
}
