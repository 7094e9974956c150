/** Monitors one Raft server's terms, votes, election timeout and heartbeats. */
import type { Message, TaskRule, Trial } from 'splitbrain/checks'
import {
  AT_ONCE_MS,
  type ElectionMessage,
  isUpToDate,
  type Last,
  lastText,
  majorityOf,
  type RequestVote,
  type VoteResult,
} from './raftMessages.ts'

/** The rules of the election. Both tasks state them in these words. */
export const electionRules = {
  term: {
    says: "Every message carries its sender's current term, and a server that sees a later term in any message adopts it and becomes a follower.",
    hint: 'Compare terms first in all four handlers, and reply with your own term.',
    after: {
      crash:
        'Compare terms first in all four handlers, and reply with your own term. Check that a restart restores it.',
    },
  },
  reply: {
    says: 'Reply at once to every `RequestVote` and `AppendEntries`, even to one from an earlier term.',
    hint: 'Follow every path through the handler. Each one has to send a reply to message.from.',
  },
  vote: {
    says: "Grant a vote if and only if the request is from the current term, you haven't voted for another server in that term, and the candidate's log is at least as up to date as yours.",
    hint: 'Check the three conditions separately. Only a later term clears votedFor, and a repeated request gets the vote again. Compare with the entry that ends your log now, and store a new term and its vote in one sync.',
  },
  durable: {
    says: 'A vote, including your own, must survive a crash together with its term.',
    hint: 'Write the term and the vote, sync once for both, and only then send. Does start(ctx) read both of them back? Only a later term may clear the vote.',
  },
  campaign: {
    says: 'When its election timeout expires, a follower or candidate starts the next term, votes for itself, and sends every peer a `RequestVote` that says where its log ends.',
    hint: 'Is the election timer armed in every state but leader? A message that you reject must not restart it. Does the request name the last entry of your log?',
  },
  timeout: {
    says: 'The timeout restarts when a server boots, starts an election, grants a vote or receives `AppendEntries` of the current term, and for no other reason unless a leader or candidate steps down.',
    hint: 'Restart the timer when you grant a vote and on every AppendEntries of the current term, whatever you reply, but not on one of an earlier term, nor on any other message. Use [electionMs, 2 * electionMs], and read all durations from ctx.config.',
  },
  majority: {
    says: 'A candidate becomes leader exactly when a majority of all servers, including itself, has voted for it in its current term, and then outputs `elected` once.',
    hint: 'Keep the voters of this term in a set that starts with ctx.self, and count them only while you are a candidate.',
  },
  heartbeat: {
    says: 'Only a leader sends `AppendEntries`: to every peer at once, and then every `heartbeatMs` until it steps down.',
    hint: 'Start the heartbeat timer at every election that you win, rearm it each time, and stop it when you step down.',
  },
}

export interface ElectionOptions {
  readonly self: string
  readonly peers: readonly string[]
  readonly electionMs: number
  /** The longest legal gap between two `AppendEntries` to one peer. */
  readonly heartbeatGapMs: number
  /** How long a leader has to go without replies from a majority before it may step down (CheckQuorum). */
  readonly resignMs: number
  /** The rule that a term must survive a crash once it is revealed, if the task has one. */
  readonly durableTerm?: TaskRule
  /** Returns where the server's log may end. */
  lasts(): readonly Last[]
  /** Returns the rule to blame if the server acts on the wrong log, when a crash may have cost it entries. */
  lostEntries?(): TaskRule | null
  /** Called when the server may have won a term, even if a crash keeps it from saying so. */
  won?(term: number): void
  /** Called when the server has stopped leading, or may have. */
  deposed?(): void
}

/** A term and vote that the server may have. */
interface Ballot {
  readonly term: number
  readonly vote: string | null | typeof UNKNOWN
}

/** A crash between two syncs, while a term or a vote is stored, may use up that term's vote. */
const UNKNOWN = 0
/** The tolerance of an election timeout, for servers that poll their deadline. */
const SLACK = 0.1
const CAMPAIGN = 'start an election'
const rules = electionRules

export class ElectionMonitor {
  role: 'follower' | 'candidate' | 'leader' = 'follower'
  /** Whether the leader has had the right to step down since it last acted as one. */
  mayHaveResigned = false
  /** The request that the server has yet to answer. */
  pending: { readonly from: string; readonly body: ElectionMessage } | null = null
  private ballots: readonly Ballot[] = [{ term: 0, vote: null }]
  /** The ballots that a crash may restore: all since the server's last promise. */
  private restorable: readonly Ballot[] = this.ballots
  /** The ballots that only a crash inside the current handler may leave. */
  private halfWritten: readonly Ballot[] = []
  private readonly voters = new Map<number, Set<string>>()
  private readonly announced = new Set<number>()
  private votesInCampaign = new Set<string>()
  private readonly heardAt = new Map<string, number>()
  private restartedAt = 0
  /** Whether the server has crashed since it last changed its term or vote, so that it may have lost them. */
  private hasCrashed = false
  private hasNewCampaign = false
  /** The terms that the server may have had when the pending request arrived. */
  private termsAtRequest: readonly number[] = []

  constructor(
    private readonly trial: Trial<never>,
    private readonly options: ElectionOptions,
  ) {}

  /** The latest term that the server may be in. */
  get term(): number {
    return Math.max(...this.ballots.map(({ term }) => term))
  }

  /** The earliest term that the server may be in. It differs from `term` only after a crash. */
  get lowestTerm(): number {
    return Math.min(...this.ballots.map(({ term }) => term))
  }

  started(): void {
    this.restartTimeout(true)
  }

  received({ from, body }: Message<ElectionMessage>): void {
    const { term } = body
    const isRequest = body.type === 'RequestVote' || body.type === 'AppendEntries'
    const isAccepted = term >= this.term
    this.checkQuorum()
    if (term > this.term) this.hasCrashed = false
    if (term > this.lowestTerm) {
      if (this.role !== 'follower') this.stepDown()
      this.halfWritten = [{ term, vote: UNKNOWN }]
      this.become(this.ballots.map((one) => (one.term < term ? { term, vote: null } : one)))
    }
    if (isRequest) {
      this.pending = { from, body }
      this.termsAtRequest = this.ballots.map((one) => one.term)
      this.trial.owes(`reply to ${body.type}`, rules.reply, AT_ONCE_MS)
    }
    if (term < this.lowestTerm) return
    if (body.type === 'AppendEntries') {
      this.role = 'follower'
      this.restartTimeout(isAccepted)
    } else if (body.type === 'RequestVote') {
      if (this.ballots.some((one) => one.term === term && one.vote === null))
        this.halfWritten = [...this.halfWritten, { term, vote: from }, { term, vote: UNKNOWN }]
    } else if (body.type === 'RequestVoteResult') {
      if (body.voteGranted) this.countVote(from, term)
    } else if (!('success' in body) || body.success === true) this.heardAt.set(from, this.trial.now)
  }

  fired(): void {
    this.checkQuorum()
    this.halfWritten = this.ballots.map(({ term }) => ({ term: term + 1, vote: UNKNOWN }))
  }

  sent(to: string, body: ElectionMessage): void {
    if (body.type === 'RequestVote') this.requested(to, body)
    else if (body.type === 'AppendEntries') {
      this.lead(body.term, 'sent AppendEntries')
      this.trial.done(`send AppendEntries to ${to}`)
      this.oweHeartbeats(this.options.heartbeatGapMs)
    } else this.replied(to, body)
  }

  elected(term: number): void {
    const { self, peers } = this.options
    this.trial.must(
      !this.announced.has(term),
      rules.majority,
      `${self} output elected twice for term ${term}`,
    )
    if (peers.length === 0) this.campaign(term)
    this.announced.add(term)
    this.lead(term, 'output elected')
    this.trial.done('output elected')
  }

  handled(): void {
    if (this.hasNewCampaign) this.restorable = this.ballots
    this.hasNewCampaign = false
    if (this.pending === null) this.halfWritten = []
  }

  crashed(): void {
    if (this.options.peers.length === 0) for (const { term } of this.halfWritten) this.options.won?.(term)
    this.become([...this.restorable, ...this.halfWritten])
    this.halfWritten = []
    this.role = 'follower'
    this.pending = null
    this.hasCrashed = true
    this.hasNewCampaign = false
    this.mayHaveResigned = false
  }

  /** Notes whether the leader may now step down because no majority has replied for too long. */
  checkQuorum(): void {
    const { peers, resignMs } = this.options
    if (this.role !== 'leader') return
    const recent = peers.filter((peer) => this.trial.now - this.heardAt.get(peer)! < resignMs)
    if (recent.length + 1 >= majorityOf(peers.length + 1)) return
    this.mayHaveResigned = true
    this.trial.done(/^send AppendEntries/)
    this.options.deposed?.()
    this.trial.owes('lead or start an election', rules.campaign, 4 * this.options.electionMs)
  }

  private become(ballots: readonly Ballot[]): void {
    const distinct = (all: readonly Ballot[]): Ballot[] => [
      ...new Map(all.map((one) => [`${one.term} ${one.vote}`, one])).values(),
    ]
    this.ballots = distinct(ballots)
    this.restorable = distinct([...this.restorable, ...ballots])
  }

  private stepDown(): void {
    if (this.role === 'leader') this.options.deposed?.()
    this.role = 'follower'
    this.mayHaveResigned = false
    this.trial.done(/^(send|output elected|lead or)/)
    this.restartTimeout(false)
  }

  /** If the restart is optional, it moves only the deadline and not the earliest time of the next election. */
  private restartTimeout(isRequired: boolean): void {
    if (isRequired) this.restartedAt = this.trial.now
    this.trial.done(CAMPAIGN)
    this.trial.owes(CAMPAIGN, rules.campaign, (2 + SLACK) * this.options.electionMs + AT_ONCE_MS)
  }

  private requested(to: string, body: RequestVote): void {
    const { self, lasts } = this.options
    const isRepeated = this.role !== 'follower' && body.term === this.term
    if (!isRepeated) this.campaign(body.term)
    this.trial.done(`send RequestVote to ${to}`)
    this.trial.must(
      isRepeated || lasts().some((last) => isUpToDate(last, body) && isUpToDate(body, last)),
      this.options.lostEntries?.() ?? rules.campaign,
      () =>
        `${self} said that its log ends at ${lastText(body)}, but it ends at ${lastText(lasts().at(-1)!)}`,
    )
  }

  private campaign(term: number): void {
    const { trial } = this
    const { self, peers, electionMs } = this.options
    const mayCampaign = this.role !== 'leader' || this.mayHaveResigned
    trial.must(mayCampaign, rules.campaign, `${self} started an election although it is the leader`)
    const ruleOfOldTerm = this.hasCrashed ? (this.options.durableTerm ?? rules.durable) : rules.term
    trial.must(
      this.ballots.some((one) => one.term + 1 === term),
      term <= this.lowestTerm ? ruleOfOldTerm : rules.campaign,
      `${self} had seen term ${this.term}, but started an election in term ${term}`,
    )
    this.hasCrashed = false
    const waited = trial.now - this.restartedAt
    trial.must(
      waited >= (1 - SLACK) * electionMs,
      rules.timeout,
      `${self} started an election after only ${Math.round(waited)} ms, although electionMs is ${electionMs}`,
    )
    this.stepDown()
    this.restartTimeout(true)
    this.become([{ term, vote: self }])
    this.role = 'candidate'
    this.hasNewCampaign = true
    this.votesInCampaign = new Set()
    for (const peer of peers) trial.owes(`send RequestVote to ${peer}`, rules.campaign, AT_ONCE_MS)
    this.countVote(self, term)
  }

  private countVote(voter: string, term: number): void {
    const { peers } = this.options
    this.voters.set(term, (this.voters.get(term) ?? new Set<string>()).add(voter))
    if (this.role !== 'candidate') return
    if (this.votesInCampaign.add(voter).size >= majorityOf(peers.length + 1)) this.win(term)
  }

  private win(term: number): void {
    const { trial } = this
    this.role = 'leader'
    trial.done(/^(start an election|send RequestVote)/)
    if (!this.announced.has(term)) trial.owes('output elected', rules.majority, AT_ONCE_MS)
    for (const peer of this.options.peers) this.heardAt.set(peer, trial.now)
    this.oweHeartbeats(AT_ONCE_MS)
    this.options.won?.(term)
  }

  /** The server acts as the leader of `term`. Votes from before a crash still count. */
  private lead(term: number, did: string): void {
    const { self, peers } = this.options
    const votes = this.voters.get(term)?.size ?? 0
    this.trial.must(
      votes >= majorityOf(peers.length + 1),
      did === 'output elected' ? rules.majority : rules.heartbeat,
      `${self} ${did} in term ${term} with the votes of ${votes} of ${peers.length + 1} servers`,
    )
    this.trial.must(
      this.ballots.some((one) => one.term === term && (one.vote === self || one.vote === UNKNOWN)),
      rules.term,
      `${self} ${did} in term ${term}, although it had seen term ${this.term}`,
    )
    this.promise({ term, vote: self })
    if (this.role !== 'leader') this.win(term)
    this.mayHaveResigned = false
    this.trial.done('lead or start an election')
  }

  private oweHeartbeats(ms: number): void {
    for (const peer of this.options.peers)
      this.trial.owes(`send AppendEntries to ${peer}`, rules.heartbeat, ms)
  }

  private promise(ballot: Ballot): void {
    this.ballots = [ballot]
    this.restorable = this.ballots
    this.halfWritten = []
  }

  private replied(to: string, body: ElectionMessage): void {
    const { self, durableTerm } = this.options
    const request =
      this.pending?.from === to && `${this.pending.body.type}Result` === body.type && this.pending.body
    const ballots = this.ballots.filter(({ term }) => term === body.term)
    const isForgotten = this.hasCrashed && body.term < this.lowestTerm
    if (request) {
      this.pending = null
      this.trial.done(`reply to ${request.type}`)
    }
    // The server may have started an election between the request and its reply.
    if (request && ballots.length === 0 && this.termsAtRequest.includes(body.term)) return
    this.trial.must(
      ballots.length > 0,
      isForgotten && body.term >= (request ? request.term : 0) ? (durableTerm ?? rules.durable) : rules.term,
      `${self} sent ${body.type} with term ${body.term}, but it should be in term ${this.term}`,
    )
    this.ballots = ballots
    if (durableTerm) {
      this.restorable = this.restorable.filter(({ term }) => term >= body.term)
      this.halfWritten = this.halfWritten.filter(({ term }) => term >= body.term)
    }
    if (body.type === 'RequestVoteResult') this.voted(to, body, request ? (request as RequestVote) : null)
  }

  private voted(to: string, { term, voteGranted }: VoteResult, request: RequestVote | null): void {
    const { trial, ballots } = this
    const { self, lasts } = this.options
    if (!voteGranted) {
      if (request?.term !== term || lasts().some((last) => !isUpToDate(request, last))) return
      this.ballots = ballots.filter(({ vote }) => vote !== null && vote !== to)
      const why = "its vote was available and that candidate's log is up to date"
      trial.must(
        this.ballots.length > 0,
        rules.vote,
        `${self} refused ${to} in term ${term}, although ${why}`,
      )
      return
    }
    const granted = `${self} voted for ${to} in term ${term}`
    trial.must(
      ballots.some(({ vote }) => vote === null || vote === to || vote === UNKNOWN),
      this.hasCrashed ? rules.durable : rules.vote,
      `${granted}, after it had voted for ${ballots[0]!.vote}`,
    )
    const isRepeated = ballots.some(({ vote }) => vote === to)
    trial.must(
      isRepeated || request?.term === term,
      rules.vote,
      `${granted}, without a request from that term`,
    )
    trial.must(
      isRepeated || lasts().some((last) => isUpToDate(request!, last)),
      this.options.lostEntries?.() ?? rules.vote,
      () => `${granted}, whose log ends at ${lastText(request!)}; its own ends at ${lastText(lasts()[0]!)}`,
    )
    this.promise({ term, vote: to })
    this.hasCrashed = false
    if (request?.term === term) this.restartTimeout(!isRepeated)
  }
}
