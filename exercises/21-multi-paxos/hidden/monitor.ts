/**
 * Holds one server to the rules as an acceptor and as a leader. Its duties depend on the highest ballot that it
 * has received, and its bans on the highest that it has revealed.
 */
import type { TaskRule, Trial } from 'splitbrain/checks'
import { newestVote } from '../../shared/paxosAcceptors.ts'
import { Leadership, type Phase } from './leadership.ts'
import { LearnerMonitor } from './learnerMonitor.ts'
import {
  type Apply,
  type Command,
  describe,
  type In,
  NOT_LEADER,
  type Out,
  REACT_MS,
  type Request,
  slotsUpTo,
  type Vote,
} from './messages.ts'
import type { Origin, OtherServers } from './otherServers.ts'
import { rules } from './rules.ts'

export const RESEND_MS = 100

/** A client that has no reply yet. Each client sends one request. */
interface Client {
  readonly name: string
  readonly command: string
  /** The leadership that has to propose the command, if any. */
  owedBy: Leadership | null
  proposal: Origin | null
}

const isSame = (a: Vote, b: Vote): boolean =>
  a.slot === b.slot && a.ballot === b.ballot && a.command === b.command
const voteText = (vote: Vote | undefined): string =>
  vote === undefined ? 'no vote' : `${describe(vote.command)} from ballot ${vote.ballot}`

export class Monitor {
  /** The server's latest ballot since its last start. */
  leadership: Leadership | null = null
  private highest = 0
  private promised = 0
  /** The ballots that the operator has offered, and those that the server has begun, since its last start. */
  private readonly offered = new Set<number>()
  private readonly begun = new Set<number>()
  /** The votes that the server has revealed, those of them that must survive a crash, and all that it may have cast. */
  private votes: Vote[] = []
  private readonly durableVotes: Vote[] = []
  private possibleVotes: Vote[] = []
  private readonly prepared = new Set<number>()
  /** The slots for which a `chosen` has arrived. */
  private readonly toldSlots = new Set<number>()
  private readonly clients = new Map<string, Client>()
  private readonly answeredSlots = new Set<number>()
  /** Replies to verify when the handler ends, because the server may reply just before it applies. */
  private replies: { readonly client: Client; readonly index: number }[] = []
  private readonly learner: LearnerMonitor
  private readonly self: string

  constructor(
    private readonly trial: Trial<In>,
    private readonly others: OtherServers,
  ) {
    this.self = others.self
    this.learner = new LearnerMonitor(trial, others.self, others.majority)
  }

  /** The number of slots that the server has applied since its last start. */
  get applied(): number {
    return this.learner.applied.length
  }

  received(from: string, body: In): void {
    const { learner, leadership } = this
    if (body.type === 'submit') return this.receivedSubmit(from, body.command)
    if (body.type === 'chosen') return this.receivedChosen(body.slot, body.command)
    const { ballot } = body
    if (body.type === 'lead') {
      const isNew = ballot > this.highest
      this.hear(ballot)
      this.offered.add(ballot)
      if (isNew) this.soon(`begin ballot ${ballot}`, rules.prepare)
    } else if (body.type === 'promise') {
      for (const vote of body.votes) learner.heardVote(from, vote)
      if (leadership?.ballot !== ballot) return
      leadership.addReport(body.votes)
      if (this.completes(leadership.prepare, from, `prepare ${ballot}`)) this.elected(leadership)
    } else if (body.type === 'accepted') {
      const proposal = this.others.proposalOf(body)!
      const phase = leadership?.ballot === ballot ? leadership.accepts.get(body.slot) : undefined
      learner.heardVote(from, proposal)
      if (phase && this.completes(phase, from, `accept ${ballot} for slot ${body.slot}`))
        this.decided(proposal)
    } else {
      this.hear(ballot)
      if (ballot === this.highest) this.soon(`reply to ${this.nameOf(body)}`, rules.reply)
      if (body.type === 'prepare') return void this.prepared.add(ballot)
      const vote = { slot: body.slot, ballot, command: body.command }
      learner.heardVote(from, vote)
      if (ballot < this.promised) return
      this.possibleVotes.push(vote)
      learner.heardVote(this.self, vote)
    }
  }

  sent(to: string, body: Out, isReply: boolean): void {
    if (body.type === 'prepare' || body.type === 'accept') this.sentRequest(to, body)
    else if (body.type === 'promise') this.sentPromise(to, body.ballot, body.votes)
    else if (body.type === 'accepted') this.sentVote(to, body)
    else if (body.type === 'chosen') {
      this.learner.announced(body.slot, body.command)
      this.relyOn(body.slot)
      this.trial.done(`send chosen for slot ${body.slot} to ${to}`)
      // This also answers an accept for that slot.
      this.trial.done(`reply to accept ${this.highest} for slot ${body.slot}`)
    } else if (isReply && to !== 'operator') this.sentToClient(to, body)
  }

  emitted(output: Apply): void {
    const { index } = output
    this.learner.emitted(output)
    this.relyOn(index)
    this.trial.done(`propose or apply slot ${index}`)
    if (this.leadership?.clientSlots.has(index) && !this.answeredSlots.has(index))
      this.asLeader(`answer the client of slot ${index}`, rules.answer)
    this.expectRecovery()
  }

  handled(): void {
    for (const { client, index } of this.replies.splice(0)) {
      const did = `${this.self} replied to ${client.name} with slot ${index}`
      const isApplied = this.learner.applied[index - 1] === client.command
      this.trial.must(isApplied, rules.answer, `${did}, where it has not applied ${describe(client.command)}`)
      const isOwn = this.others.chosenIn(index).some(({ origin }) => {
        if (origin === null) return true
        return client.proposal === null
          ? this.begun.has(origin.ballot)
          : origin.ballot === client.proposal.ballot
      })
      this.trial.must(isOwn, rules.answer, `${did}, which holds another request with the same text`)
    }
  }

  crashed(): void {
    this.possibleVotes.push(...this.unsentVotes())
    this.leadership = null
    this.votes = [...this.durableVotes]
    this.replies = []
    this.offered.clear()
    this.begun.clear()
    this.clients.clear()
    this.learner.crashed()
  }

  private nameOf(request: Request): string {
    return `${request.type} ${request.ballot}${request.type === 'accept' ? ` for slot ${request.slot}` : ''}`
  }

  private soon(duty: string, rule: TaskRule): void {
    this.trial.owes(duty, rule, REACT_MS, { ifQuiet: true })
  }

  /** Adds a duty that ends with the current leadership. */
  private asLeader(duty: string, rule: TaskRule, ms = REACT_MS): void {
    if (!this.leadership?.isBound) return
    this.leadership.duties.add(duty)
    this.trial.owes(duty, rule, ms, { ifQuiet: ms === REACT_MS })
  }

  private release(): void {
    if (this.leadership === null) return
    this.leadership.isBound = false
    for (const duty of this.leadership.duties) this.trial.done(duty)
  }

  private hear(ballot: number): void {
    if (ballot <= this.highest) return
    this.highest = ballot
    this.release()
    this.trial.done(/^(reply to|begin ballot) /)
  }

  private receivedSubmit(name: string, command: string): void {
    const { leadership } = this
    this.clients.set(name, { name, command, owedBy: leadership?.isBound ? leadership : null, proposal: null })
    if (leadership?.isLeading) this.asLeader(`propose the command of ${name}`, rules.submit)
    const mayLead =
      leadership?.ballot === this.promised || [...this.offered].some((one) => one > this.promised)
    if (!mayLead) this.soon(`reject the request of ${name}`, rules.reject)
  }

  private receivedChosen(slot: number, command: Command): void {
    const { leadership } = this
    this.toldSlots.add(slot)
    this.learner.learn(slot, command)
    // A slot that no earlier ballot has decided reveals a higher one.
    if (leadership && this.others.chosenIn(slot).every(({ ballot }) => ballot >= leadership.ballot))
      this.release()
    this.trial.done(`propose slot ${slot}`)
    this.trial.done(new RegExp(`^send accept \\d+ for slot ${slot} `))
    leadership?.clientSlots.delete(slot)
  }

  /** Counts a reply, and returns whether it has completed the majority. */
  private completes(phase: Phase, from: string, request: string): boolean {
    this.trial.done(`send ${request} to ${from}`)
    if (phase.replied.add(from).size + 1 < this.others.majority || phase.completedAt !== null) return false
    phase.completedAt = this.trial.now
    for (const to of this.others.peers) this.trial.done(`send ${request} to ${to}`)
    return true
  }

  private elected(leadership: Leadership): void {
    for (const slot of slotsUpTo(leadership.certainLast))
      if (!this.learner.couldKnow(slot))
        this.asLeader(`propose slot ${slot}`, leadership.newestIn(slot) ? rules.adopt : rules.gap)
    for (const { name, owedBy } of this.clients.values())
      if (owedBy === leadership) this.asLeader(`propose the command of ${name}`, rules.submit)
    this.expectRecovery()
  }

  /** A leader may skip a slot that it could know to be chosen, but then it has to apply that slot in its turn. */
  private expectRecovery(): void {
    const { leadership } = this
    const next = this.learner.applied.length + 1
    if (leadership?.isLeading && next <= leadership.certainLast && !leadership.accepts.has(next))
      this.asLeader(`propose or apply slot ${next}`, leadership.newestIn(next) ? rules.adopt : rules.gap)
  }

  private decided({ slot, command }: Vote): void {
    if (!this.leadership!.isBound) return
    if (!this.learner.settled.has(slot))
      for (const to of this.others.peers) this.asLeader(`send chosen for slot ${slot} to ${to}`, rules.chosen)
    this.learner.learn(slot, command)
  }

  /** If the server needed its own vote to call a slot chosen, that vote has to survive a crash. */
  private relyOn(slot: number): void {
    const { leadership, others } = this
    const phase = leadership?.accepts.get(slot)
    if (phase?.replied.size !== others.majority - 1 || this.toldSlots.has(slot)) return
    const [only, ...more] = others.chosenIn(slot)
    if (only?.ballot === leadership!.ballot && more.length === 0) this.durableVotes.push(only)
  }

  /** Returns the votes that a leader may have stored for proposals that it hasn't sent. */
  private unsentVotes(): Vote[] {
    const { leadership } = this
    if (!leadership?.isLeading) return []
    const waiting = this.unproposed().map(({ command }) => command)
    const last = Math.max(leadership.possibleLast, this.learner.lastProvable, ...leadership.accepts.keys())
    return slotsUpTo(last + waiting.length)
      .filter((slot) => !leadership.accepts.has(slot))
      .flatMap((slot) =>
        [
          ...new Set([...leadership.recoverable(slot), ...(slot > leadership.certainLast ? waiting : [])]),
        ].map((command) => ({ slot, ballot: leadership.ballot, command })),
      )
  }

  private unproposed(): Client[] {
    return [...this.clients.values()].filter(({ proposal }) => proposal === null)
  }

  private sentRequest(to: string, request: Request): void {
    const { trial, others, self } = this
    const { type, ballot } = request
    const name = this.nameOf(request)
    if (type === 'prepare' && this.offered.has(ballot) && ballot > this.promised) this.began(ballot)
    const did = `${self} sent ${name}`
    const isDeposed = this.begun.has(ballot) || (this.leadership !== null && !this.offered.has(ballot))
    const isCurrent = this.leadership?.ballot === ballot && ballot === this.promised
    if (isDeposed)
      trial.must(
        isCurrent,
        rules.stepDown,
        `${did}, but does not lead that ballot now that it has promised ballot ${this.promised}`,
      )
    trial.must(isCurrent, rules.ignore, `${did}, a ballot that it may not begin or resume`)
    const leadership = this.leadership!
    if (type === 'accept') this.proposed(leadership, { slot: request.slot, ballot, command: request.command })
    const { replied, completedAt } =
      type === 'accept' ? leadership.accepts.get(request.slot)! : leadership.prepare
    const isNeedless = replied.has(to) && completedAt !== null && trial.now > completedAt + RESEND_MS
    trial.must(!isNeedless, rules.stopResending, `${did} to ${to} again, long after a majority had replied`)
    trial.done(`send ${name} to ${to}`)
    const isSettled = type === 'accept' && this.learner.settled.has(request.slot)
    if (completedAt === null && !replied.has(to) && !isSettled)
      this.asLeader(`send ${name} to ${to}`, rules.resend, RESEND_MS)
    if (others.peers.includes(to)) others.requests.add(to, request)
  }

  private began(ballot: number): void {
    this.possibleVotes.push(...this.unsentVotes())
    this.release()
    this.promised = ballot
    this.begun.add(ballot)
    this.leadership = new Leadership(ballot, this.votes, this.possibleVotes)
    this.leadership.isBound = ballot === this.highest
    this.trial.done(`begin ballot ${ballot}`)
    for (const to of this.others.peers) this.asLeader(`send prepare ${ballot} to ${to}`, rules.prepare)
  }

  private proposed(leadership: Leadership, vote: Vote): void {
    const { trial, others, self } = this
    const { slot, ballot, command } = vote
    const earlier = others.proposalOf(vote) ?? vote
    if (leadership.accepts.has(slot) && earlier.command === command) return
    const did = `${self} proposed ${describe(command)} in slot ${slot}`
    trial.must(
      earlier.command === command,
      rules.oneCommand,
      `${did}, where it had proposed ${describe(earlier.command)} in the same ballot`,
    )
    const count = `${leadership.prepare.replied.size + 1} of ${others.peers.length + 1}`
    trial.must(leadership.isLeading, rules.lead, `${did} with promises from ${count} servers`)
    others.propose(self, vote, this.originOf(leadership, vote, did))
    leadership.accepts.set(slot, { replied: new Set(), completedAt: null })
    this.votes.push(vote)
    this.possibleVotes.push(vote)
    this.learner.heardVote(self, vote)
    trial.done(`propose slot ${slot}`)
    trial.done(`propose or apply slot ${slot}`)
    if (this.learner.settled.has(slot)) return
    for (const to of others.peers)
      this.asLeader(`send accept ${ballot} for slot ${slot} to ${to}`, rules.propose)
  }

  /** Verifies a new proposal, and works out which request it carries. */
  private originOf(leadership: Leadership, { slot, ballot, command }: Vote, did: string): Origin | null {
    const { trial, learner } = this
    const isFree = slot > leadership.certainLast
    const waiting = isFree ? this.unproposed().filter((one) => one.command === command) : []
    const client = waiting.find(({ owedBy }) => owedBy === leadership) ?? waiting[0]
    const isGap = command === null && !leadership.newestIn(slot) && slot < learner.lastProvable
    if (leadership.recoverable(slot).includes(command) || learner.couldKnow(slot, command) || isGap) {
      const [source, ...more] = leadership.adoptable(slot).filter((vote) => vote.command === command)
      if (client === undefined)
        return source && more.length === 0 ? (this.others.proposalOf(source)?.origin ?? null) : null
      // This may be an old command or a new request with the same text, so the request gets the benefit of the doubt.
      client.owedBy = null
      trial.done(`propose the command of ${client.name}`)
      return null
    }
    const newest = leadership.newestIn(slot)
    const rule = newest === undefined ? rules.gap : rules.adopt
    trial.must(
      isFree,
      rule,
      `${did}, ${newest ? `but the newest vote there is ${voteText(newest)}` : 'which is a gap'}`,
    )
    trial.must(client !== undefined, rules.submit, `${did}, but no request for it is waiting`)
    const isNext =
      leadership.accepts.has(slot - 1) || slot - 1 <= Math.max(leadership.possibleLast, learner.lastProvable)
    trial.must(isNext, rules.submit, `${did}, although slot ${slot - 1} is free`)
    client!.proposal = { ballot, slot }
    leadership.clientSlots.add(slot)
    trial.done(`propose the command of ${client!.name}`)
    return client!.proposal
  }

  private sentPromise(to: string, ballot: number, votes: readonly Vote[]): void {
    const { trial, self } = this
    const did = `${self} promised ballot ${ballot}`
    trial.must(this.prepared.has(ballot), rules.reply, `${did}, for which it has received no prepare`)
    trial.must(
      ballot >= this.promised || this.others.reports.has(ballot),
      rules.keep,
      `${did} after ballot ${this.promised}`,
    )
    const possible = [...this.possibleVotes, ...this.unsentVotes()]
    for (const vote of votes) {
      const reported = `${self} reported ${voteText(vote)} in slot ${vote.slot}`
      trial.must(
        possible.some((one) => isSame(one, vote)),
        rules.report,
        `${reported}, but never cast that vote`,
      )
      trial.must(
        newestVote(votes, vote.slot) === vote,
        rules.report,
        `${reported} together with another vote`,
      )
    }
    for (const vote of this.votes.toReversed()) {
      const reported = newestVote(votes, vote.slot)
      trial.must(
        vote.ballot >= ballot || (reported?.ballot ?? 0) >= vote.ballot,
        rules.report,
        () => `${self} reported ${voteText(reported)} in slot ${vote.slot} instead of ${voteText(vote)}`,
      )
    }
    if (ballot < this.promised) return
    this.promised = ballot
    this.possibleVotes = possible.filter(
      (one) => one.ballot >= ballot || one.ballot <= (newestVote(votes, one.slot)?.ballot ?? 0),
    )
    this.others.reports.set(ballot, votes)
    if (
      this.others.messages.where(
        (body, from) => from === to && body.type === 'prepare' && body.ballot === ballot,
      ).length > 0
    )
      trial.done(`reply to prepare ${ballot}`)
  }

  private sentVote(to: string, { ballot, slot }: Origin): void {
    const { trial, others } = this
    const did = `${this.self} voted in slot ${slot} of ballot ${ballot}`
    const isRepeat = this.votes.some((vote) => vote.ballot === ballot && vote.slot === slot)
    trial.must(
      ballot >= this.promised || isRepeat,
      rules.keep,
      `${did} after promising ballot ${this.promised}`,
    )
    const proposal = others.proposalOf({ ballot, slot })
    const isRequested = proposal !== undefined && this.possibleVotes.some((vote) => isSame(vote, proposal))
    trial.must(isRequested, rules.reply, `${did} without having received an accept for it`)
    this.promised = Math.max(this.promised, ballot)
    this.votes.push(proposal!)
    this.durableVotes.push(proposal!)
    others.count(this.self, proposal!)
    if (proposal!.leader === to) trial.done(`reply to accept ${ballot} for slot ${slot}`)
  }

  private sentToClient(to: string, body: Extract<Out, { type: 'submit_ok' | 'error' }>): void {
    const { trial, leadership, self } = this
    const client = this.clients.get(to)
    trial.must(
      client !== undefined,
      rules.answer,
      `${self} sent ${body.type} to ${to}, which is no longer waiting`,
    )
    this.clients.delete(to)
    if (body.type === 'submit_ok') {
      const { index } = body
      trial.must(
        !this.answeredSlots.has(index),
        rules.answer,
        `${self} replied with slot ${index} to two clients`,
      )
      this.answeredSlots.add(index)
      this.replies.push({ client: client!, index })
      trial.done(`answer the client of slot ${index}`)
      return
    }
    if (body.code !== NOT_LEADER) return
    trial.must(
      client!.proposal === null,
      rules.noEffect,
      `${self} sent error 11 to ${to}, whose command it has proposed`,
    )
    trial.done(`reject the request of ${to}`)
    // A server may need a moment to notice that it leads.
    const electedAt = leadership?.prepare.completedAt ?? trial.now
    if (trial.now <= electedAt + REACT_MS && !leadership?.accepts.size)
      trial.done(`propose the command of ${to}`)
  }
}
