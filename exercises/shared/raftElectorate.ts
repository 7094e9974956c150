/** Models the peers of one Raft server: they keep their votes, elect leaders, and reply late or twice. */
import { type Move, move, type Random, type Trial } from 'splitbrain/checks'
import type { ElectionMonitor } from './raftElectionMonitor.ts'
import { AT_ONCE_MS, type ElectionMessage, isUpToDate, type Last, majorityOf } from './raftMessages.ts'

export interface ElectorateOptions {
  readonly peers: readonly string[]
  readonly electionMs: number
  readonly monitor: ElectionMonitor
  lastOf(peer: string): Last
  /** Called when a peer has won a term. */
  won(peer: string, term: number, random: Random): void
  /** Returns a peer's reply to the server's `AppendEntries`. The peer is now in `term`. */
  appended(peer: string, term: number, request: ElectionMessage): ElectionMessage
}

type Letter = readonly [peer: string, body: ElectionMessage]

/** Server names that are easy to confuse with each other, or with a property of an object. */
const NAMES = [
  ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7'],
  ['n1', 'n10', 'n11', 'n', 'n100', 'N1', 'n2'],
  ['n5', 'self', 'n1', 'n9', 'null', 'a', 'z'],
]

/** Draws the names of a cluster of one of these sizes. The first is the server under test. */
export function drawNames(random: Random, sizes: readonly number[]): [string, ...string[]] {
  const [self, ...peers] = random.choose([NAMES[0]!, ...NAMES]).slice(0, random.choose(sizes))
  return [self!, ...peers]
}

/** The name under which the peers record a vote for the server under test. */
const SERVER = ''

export class Electorate {
  /** The requests that the server has sent. A peer can receive each of them at any later time. */
  readonly requests: Letter[] = []
  /** The messages that the peers have sent. The server can receive each of them at any later time. */
  readonly letters: Letter[] = []
  private readonly ballots: Map<string, { term: number; vote: string | null }>
  /** The votes that the server has granted, as `TERM CANDIDATE`. */
  private readonly granted = new Set<string>()

  constructor(
    private readonly trial: Trial<ElectionMessage>,
    private readonly options: ElectorateOptions,
  ) {
    this.ballots = new Map(options.peers.map((peer) => [peer, { term: 0, vote: null }]))
  }

  termOf(peer: string): number {
    return this.ballots.get(peer)!.term
  }

  /** Moves a peer to `term` if that is later. Returns whether it is now in that term. */
  see(peer: string, term: number): boolean {
    if (term > this.termOf(peer)) this.ballots.set(peer, { term, vote: null })
    return term === this.termOf(peer)
  }

  /** Records a message that the server has sent. */
  sent(to: string, body: ElectionMessage): void {
    if (!this.ballots.has(to)) return
    if (body.type === 'RequestVote' || body.type === 'AppendEntries') this.requests.push([to, body])
    if (body.type === 'RequestVoteResult' && body.voteGranted) this.granted.add(`${body.term} ${to}`)
  }

  /** Sends a message to the server. A delayed one arrives only through the move `late`. */
  send(peer: string, body: ElectionMessage, isDelayed = false): void {
    this.letters.push([peer, body])
    if (!isDelayed) this.deliver([peer, body])
  }

  /** Lets a peer handle one of the server's requests. */
  answer([peer, request]: Letter, isDelayed = false): void {
    const voteGranted = request.type === 'RequestVote' && this.vote(peer, SERVER, request.term, request)
    this.see(peer, request.term)
    const term = this.termOf(peer)
    const reply: ElectionMessage =
      request.type === 'RequestVote'
        ? { type: 'RequestVoteResult', term, voteGranted }
        : this.options.appended(peer, term, request)
    this.send(peer, reply, isDelayed)
  }

  /** Lets some peers handle the latest request of this type that each of them was sent. */
  answerLatest(peers: readonly string[], type: string, random: Random): void {
    for (const peer of peers) {
      const latest = this.requests.findLast(([to, body]) => to === peer && body.type === type)
      if (latest) this.answer(latest, random.chance(0.1))
    }
  }

  /** Draws some peers, usually just enough for a majority with one more server. */
  quorum(random: Random, among = this.options.peers): string[] {
    const enough = majorityOf(this.options.peers.length + 1) - 1
    return random.sample(among, random.choose([enough, enough, among.length, Math.max(0, enough - 1)]))
  }

  /** Waits for the server to start an election, and lets some peers vote. */
  elect(random: Random): void {
    for (let tries = 0; tries < 2 && this.options.monitor.role !== 'leader'; tries++) {
      this.awaitCampaign()
      this.answerLatest(this.quorum(random), 'RequestVote', random)
    }
  }

  private awaitCampaign(): void {
    const { monitor, electionMs } = this.options
    const { term } = monitor
    const isWaiting = (): boolean => monitor.term === term && monitor.role !== 'leader'
    for (let i = 0; i < 9 && isWaiting(); i++) this.trial.wait(electionMs / 4)
  }

  /** The server loses a three-way election, hears from the winner, and then gets the third candidate's request. */
  outvote(random: Random): void {
    const { monitor, peers, lastOf } = this.options
    this.awaitCampaign()
    const { term, role } = monitor
    const free = peers.filter((peer) => this.termOf(peer) < term)
    const [winner, rival, ...others] = random.sample(free, free.length)
    if (role !== 'candidate' || winner === undefined || rival === undefined) return
    this.runFor(rival, term, true)
    const request = this.letters.at(-1)!
    this.runFor(winner, term, random.chance(0.5))
    const votes = others.filter((voter) => this.vote(voter, winner, term, lastOf(winner))).length
    if (1 + votes >= majorityOf(peers.length + 1)) this.options.won(winner, term, random)
    if (random.chance(0.3)) this.trial.crash()
    this.deliver(request)
  }

  /**
   * One new message arrives late in the server's election timeout, and the silence after it shows whether the timeout
   * restarted. The server may have lost an election or its leadership before, and the sender may be in a later term.
   */
  private interject(peer: string, random: Random): void {
    const { monitor, peers, electionMs } = this.options
    if (random.chance(0.5)) this.awaitCampaign()
    if (random.chance(0.7)) this.takeOver(random.choose(peers), random)
    if (random.chance(0.15)) this.trial.crash()
    this.trial.wait(0.85 * electionMs)
    const requests = this.requests.filter(([to]) => to === peer).slice(-3)
    const isReply = requests.length > 0 && random.chance(0.5)
    if (isReply && random.chance(0.7)) this.runFor(peer, Math.max(monitor.term, this.termOf(peer)) + 1, true)
    if (isReply) this.answer(random.choose(requests))
    else this.campaign(peer, random)
    this.awaitCampaign()
  }

  /** Every peer that still can asks for a vote in a term that the server may be in, earliest term first. */
  probe(random: Random): void {
    const { monitor, peers } = this.options
    for (const term of new Set([monitor.lowestTerm, monitor.term]))
      for (const peer of random.sample(peers, 3)) {
        const request = this.letters.find(
          ([from, body]) => from === peer && body.type === 'RequestVote' && body.term === term,
        )
        if (request) this.deliver(request)
        else if (this.termOf(peer) < term) this.runFor(peer, term)
      }
  }

  moves(): { readonly [name: string]: Move } {
    const { peers, electionMs } = this.options
    const positions = (list: readonly unknown[]) => (): number[] => list.map((_, i) => i)
    const candidates = (): readonly string[] => peers
    return {
      campaign: move(2, candidates, (peer, random) => void this.campaign(peer, random)),
      takeOver: move(2, candidates, (peer, random) => this.takeOver(peer, random)),
      outvote: move(1, (random) => this.outvote(random)),
      elect: move(4, (random) => this.elect(random)),
      answer: move(3, positions(this.requests), (i, random) =>
        this.answer(this.requests[i]!, random.chance(0.2)),
      ),
      acknowledge: move(3, (random) => this.answerLatest(this.quorum(random), 'AppendEntries', random)),
      late: move(3, positions(this.letters), (i) => this.deliver(this.letters[i]!)),
      replay: move(1, positions(this.letters), (i, random) => {
        for (const letter of this.letters.slice(Math.max(0, i - random.integer(1, 6)), i + 1))
          this.deliver(letter)
      }),
      // A message that keeps arriving must not postpone a deadline that it has nothing to do with.
      nag: move(0.5, positions(this.letters), (i) => {
        for (let times = 0; times < 4; times++) {
          this.deliver(this.letters[i]!)
          this.trial.wait(0.6 * electionMs)
        }
      }),
      interject: move(2, candidates, (peer, random) => this.interject(peer, random)),
      pause: move(1.5, (random) => this.trial.wait(random.choose([0.1, 0.4, 0.85, 0.85, 2.2]) * electionMs)),
    }
  }

  deliver([peer, body]: Letter): void {
    this.trial.deliver(peer, body)
    if (this.options.monitor.pending !== null) this.trial.wait(AT_ONCE_MS + 1)
  }

  private vote(peer: string, candidate: string, term: number, last: Last): boolean {
    if (!this.see(peer, term)) return false
    const ballot = this.ballots.get(peer)!
    if ((ballot.vote ?? candidate) !== candidate || !isUpToDate(last, this.options.lastOf(peer))) return false
    ballot.vote = candidate
    return true
  }

  /** A peer starts an election, possibly after failed ones that nobody noticed. Returns its term. */
  private campaign(peer: string, random: Random, after = 0): number {
    const known = this.options.monitor.term
    const wanted = random.choose([known + 1, known + 1, known, known, 0, known + 2, random.choose([9, 99])])
    const term = Math.max(wanted, this.termOf(peer) + 1, after + 1)
    this.runFor(peer, term, random.chance(0.3))
    return term
  }

  /** A peer asks for votes in `term`, which must be later than its own. */
  runFor(peer: string, term: number, isDelayed = false): void {
    this.ballots.set(peer, { term, vote: peer })
    this.send(peer, { type: 'RequestVote', term, ...this.options.lastOf(peer) }, isDelayed)
  }

  /** A peer tries to win a term with a random quorum. */
  takeOver(peer: string, random: Random): void {
    const { peers, lastOf } = this.options
    const others = peers.filter((other) => other !== peer)
    const voters = this.quorum(random, others)
    const term = this.campaign(peer, random, Math.max(0, ...voters.map((voter) => this.termOf(voter))))
    const votes = voters.filter((voter) => this.vote(voter, peer, term, lastOf(peer))).length
    const fromServer = this.granted.has(`${term} ${peer}`) ? 1 : 0
    if (1 + votes + fromServer >= majorityOf(peers.length + 1)) this.options.won(peer, term, random)
  }
}
