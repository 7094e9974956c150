/** Follows one replica's view and proposals, and compares what it sends and executes with the rules. */
import type { Body, TaskRule, Trial } from 'splitbrain/checks'
import {
  bare,
  type Committee,
  type Execute,
  type In,
  type NewView,
  type Out,
  type Proposal,
  type Report,
  textOf,
  type Vote,
} from './committee.ts'
import { rules } from './rules.ts'

/** The margin on deadlines, for answers that use timers of their own. */
const SLACK_MS = 5

/** A proposal that the replica has accepted in its current view. */
interface Slot {
  readonly proposal: Proposal
  readonly isRepeated: boolean
  readonly hasEarlyVotes: boolean
}

/** For each key, a set of replicas. */
class Tally {
  private readonly sets = new Map<string, Set<string>>()

  of(key: string): Set<string> {
    if (!this.sets.has(key)) this.sets.set(key, new Set())
    return this.sets.get(key)!
  }
}

export class Monitor {
  view = 0
  isChanging = false
  readonly slots = new Map<number, Slot>()
  readonly executed: string[] = []
  /** The pending commands with their arrival times, oldest first. */
  readonly wanted = new Map<string, number>()

  private readonly offered = new Set<string>()
  private readonly signers = new Tally()
  private readonly committers = new Tally()
  /** Every proposal that has at least one commit. */
  private readonly commits: Proposal[] = []
  private readonly ownCommits = new Map<number, Proposal>()
  /** The recipients of each of the replica's broadcasts so far. */
  private readonly told = new Tally()
  /** The views that each peer has asked for, and the one in the latest report that it sent itself. */
  private readonly asked = new Map<string, number[]>()
  private readonly latest = new Map<string, number>()
  private readonly ownViews = new Set<number>()
  private readonly histories = new Map<string, string[]>()
  private readonly vouchers = new Tally()
  private readonly clients = new Map<string, string>()
  /** The messages that the running handler still has to send. */
  private readonly due = new Map<string, TaskRule>()
  /** For each view, the defect of the last `newView` that the replica had to reject. */
  private readonly defects = new Map<number, { readonly text: string; readonly rule: TaskRule }>()
  private enteredAt = 0
  private quorumAt: number | null = null
  /** Whether histories have led up to a committed proposal, which the given code doesn't go on to execute. */
  private isCatchingUp = false
  private input: In | null = null

  constructor(
    private readonly trial: Trial<In>,
    private readonly committee: Committee,
  ) {}

  received(from: string, body: In, op: string): void {
    const { committee } = this
    this.input = body
    if (body.type === 'submit' || body.type === 'request') this.requested(from, body.type, body.command, op)
    else if (body.type === 'history') {
      this.histories.set(from, body.commands)
      for (const [i, command] of body.commands.entries()) this.vouchers.of(`${i + 1}=${command}`).add(from)
    } else if (body.type === 'viewChange') {
      if (body.by === committee.self || !committee.isProven(body)) return
      this.asked.set(body.by, [...(this.asked.get(body.by) ?? []), body.view])
      if (body.by === from) this.latest.set(from, body.view)
      this.noteQuorum()
    } else if (body.type === 'newView') {
      const defect = this.defectOf(from, body)
      if (defect === null) this.enter(body)
      else
        this.defects.set(body.view, {
          text: defect,
          rule: defect === committee.defectInReports(body) ? rules.invalidReport : rules.enter,
        })
    } else if (body.type === 'commit') this.addCommit(from, body)
    else if (committee.isSigned(from, body)) {
      const isProposal = body.type === 'prePrepare' && from === committee.primary(body.view)
      if (isProposal || body.type === 'prepare') this.signers.of(textOf(body)).add(from)
      if (!isProposal) return
      this.offered.add(textOf(body))
      if (body.view === this.view && !this.isChanging && !this.slots.has(body.seq)) this.accept(body, false)
    }
  }

  sent(to: string, body: Out, op: string): void {
    const { trial, executed } = this
    const { self } = this.committee
    if (body.type === 'viewChange') this.sentReport(to, body)
    else if (body.type === 'newView') this.sentNewView(to, body)
    else if (body.type === 'request') {
      this.due.delete(`forward the request for "${body.command}" to ${to}`)
      trial.done(`repeat the request for "${body.command}"`)
    } else if (body.type === 'history') {
      const isTrue = body.commands.every((command, i) => executed[i] === command)
      trial.must(
        isTrue,
        rules.given,
        () => `${self} sent the history ${body.commands}, but executed ${executed}`,
      )
      this.due.delete(`send its history to ${to}`)
    } else if (body.type === 'submit_ok') {
      const isTrue = this.clients.has(op) && executed[body.index - 1] === this.clients.get(op)
      trial.must(
        isTrue,
        rules.given,
        `${self} told ${to} that its command was number ${body.index}, which is false`,
      )
      this.told.of(`reply to ${op}`).add(to)
    } else this.sentVote(to, body)
  }

  emitted({ index, command }: Execute): void {
    const { trial, executed } = this
    const { self, quorum, f } = this.committee
    if (executed[index - 1] === command) return
    const what = `${self} executed ${index}=${command}`
    trial.must(index === executed.length + 1, rules.execute, `${what} when ${executed.length + 1} was next`)
    const matching = this.commits.filter((one) => one.seq === index && one.command === command)
    const count = Math.max(0, ...matching.map((one) => this.committers.of(textOf(one)).size))
    this.isCatchingUp = this.input?.type === 'history'
    // The replica's own commit may follow in the same handler.
    const slot = this.slots.get(index)?.proposal
    const isPrepared = slot?.command === command && this.signers.of(textOf(slot)).size >= quorum
    const withOwn = isPrepared ? new Set(this.committers.of(textOf(slot))).add(self).size : 0
    trial.must(
      Math.max(count, withOwn) >= quorum || this.vouchers.of(`${index}=${command}`).size > f,
      this.isCatchingUp ? rules.given : rules.execute,
      `${what} with ${count} matching commits, but a quorum is ${quorum}`,
    )
    executed.push(command)
    if (this.wanted.keys().next().value === command) trial.done('leave its view for an overdue command')
    this.wanted.delete(command)
    trial.done(`repeat the request for "${command}"`)
  }

  handled(): void {
    const { trial, committee, view } = this
    const { self, f } = committee
    if (this.isChanging) this.checkViewChange()
    else this.checkPhases()
    const later = this.firmViews().filter((one) => one > view)
    trial.must(
      later.length <= f,
      rules.join,
      () => `${self} stayed at view ${view}, although others asked for ${later}`,
    )
    if (this.input?.type === 'history') {
      const next = this.input.commands[this.executed.length]
      const same = [...this.histories.values()].filter((one) => one[this.executed.length] === next)
      trial.must(
        next === undefined || same.length <= f,
        rules.given,
        `${self} ignored ${same.length} matching histories`,
      )
    }
    for (const [op, command] of this.clients)
      if (this.executed.includes(command) && this.told.of(`reply to ${op}`).size === 0)
        this.due.set(`reply to the client that submitted "${command}"`, rules.given)
    for (const [duty, rule] of this.due) trial.must(false, rule, `${self} did not ${duty}`)
    this.input = null
  }

  private requested(from: string, type: Body['type'], command: string, op: string): void {
    const isExecuted = this.executed.includes(command)
    if (type === 'submit') this.clients.set(op, command)
    if (isExecuted && type === 'request') this.due.set(`send its history to ${from}`, rules.given)
    if (isExecuted || this.wanted.has(command)) return
    this.wanted.set(command, this.trial.now)
    for (const peer of type === 'submit' ? this.committee.peers : [])
      this.due.set(`forward the request for "${command}" to ${peer}`, rules.given)
  }

  private defectOf(from: string, body: NewView): string | null {
    const { committee, view } = this
    if (body.view < view || (body.view === view && !this.isChanging)) return 'came too late'
    if (from !== committee.primary(body.view)) return 'was not from its primary'
    return (
      committee.defectInReports(body) ??
      (committee.hasValidProposals(body) ? null : 'had wrong or unsigned proposals')
    )
  }

  private accept(proposal: Proposal, isRepeated: boolean): void {
    const text = textOf(proposal)
    const signers = this.signers.of(text).add(this.committee.primary(proposal.view))
    const hasEarlyVotes = signers.size > 1 || this.committers.of(text).size > 0
    signers.add(this.committee.self)
    this.slots.set(proposal.seq, { proposal: bare(proposal), isRepeated, hasEarlyVotes })
  }

  private addCommit(by: string, proposal: Proposal): void {
    const committers = this.committers.of(textOf(proposal))
    if (committers.size === 0) this.commits.push(proposal)
    committers.add(by)
  }

  private moveTo(view: number, isChanging: boolean): void {
    this.view = view
    this.isChanging = isChanging
    this.quorumAt = null
    this.slots.clear()
    this.trial.done(/./)
  }

  private enter({ view, proposals }: NewView): void {
    this.moveTo(view, false)
    this.enteredAt = this.trial.now
    for (const proposal of proposals) this.accept(proposal, true)
  }

  /** Checks that the replica has a reason to ask for `target`, and records that it did. */
  private leaveFor(target: number): void {
    const { trial, committee, view } = this
    const { self, f } = committee
    const what = `${self} went from view ${view} to view ${target}`
    trial.must(
      target > view,
      rules.stay,
      `${self} asked for view ${target}, although it had reached view ${view}`,
    )
    const supporters = [...this.asked.values()].filter((views) => Math.max(...views) >= target)
    const isJoining = supporters.length > f && supporters.some((views) => views.includes(target))
    const mayHaveProof = committee.liars.includes(committee.primary(view))
    if (!isJoining && !(mayHaveProof && target === view + 1)) {
      const isTimeout = this.input === null
      const isLed = this.possibleViews().filter((one) => one > view).length > f
      trial.must(
        isTimeout,
        isLed ? rules.join : rules.stay,
        `${what}, which only ${supporters.length} of the others had reached`,
      )
      trial.must(target === view + 1, rules.timeout, `${what} after a timeout`)
      const timeoutMs = committee.timeoutOf(view)
      const oldest = Math.max(this.enteredAt, this.wanted.values().next().value ?? trial.now)
      const waitedMs = trial.now - (this.isChanging ? (this.quorumAt ?? trial.now) : oldest)
      const tooSoon = `${what} after waiting ${waitedMs} ms, but the timeout is ${timeoutMs} ms`
      if (this.isChanging)
        trial.must(
          this.quorumAt !== null,
          rules.timeChange,
          `${what}, although fewer than ${committee.quorum} replicas had asked for view ${view}`,
        )
      trial.must(waitedMs >= timeoutMs - 1, this.isChanging ? rules.giveUp : rules.stay, tooSoon)
    }
    this.moveTo(target, true)
    this.ownViews.add(target)
    this.noteQuorum()
  }

  /** The highest view that the replica may know each peer to have asked for. */
  private possibleViews(): number[] {
    return [...this.asked.values()].map((views) => Math.max(...views))
  }

  /** The views that the replica has to count. It is free in how it treats a liar whose reports go back. */
  private firmViews(): number[] {
    return [...this.latest].flatMap(([by, view]) => (view === Math.max(...this.asked.get(by)!) ? view : []))
  }

  private hasQuorum(views: readonly number[]): boolean {
    return 1 + views.filter((one) => one >= this.view).length >= this.committee.quorum
  }

  private noteQuorum(): void {
    if (this.isChanging && this.hasQuorum(this.possibleViews())) this.quorumAt ??= this.trial.now
  }

  private sentVote(to: string, body: Vote): void {
    const { trial, committee, slots } = this
    const { self, quorum } = committee
    const text = textOf(body)
    const what = `${self} sent ${body.type} for ${text}`
    const rule = { prePrepare: rules.propose, prepare: rules.prepare, commit: rules.commit }[body.type]
    const defect =
      body.view >= this.view || this.input?.type === 'newView' ? this.defects.get(body.view) : undefined
    trial.must(
      body.view === this.view && !this.isChanging,
      defect?.rule ?? rules.inactive,
      defect === undefined
        ? `${what}, but it had ${body.view < this.view ? 'left' : 'not entered'} that view`
        : `${what}, but the last newView for that view ${defect.text}`,
    )
    trial.must(
      body.type === 'commit' || committee.isSigned(self, body),
      rule,
      `${what} without its signature`,
    )
    const isPrimary = committee.primary(body.view) === self
    trial.must(isPrimary || body.type !== 'prePrepare', rule, `${what}, although it is not the primary`)
    if (!slots.has(body.seq) && isPrimary) {
      const next = Math.max(0, ...slots.keys()) + 1
      const isNext = body.seq === next || body.seq === Math.max(next, this.executed.length + 1)
      trial.must(isNext, rules.propose, `${what} when ${next} was next`)
      const isNeeded = this.wanted.has(body.command) && !this.hasSlot(body.command)
      trial.must(isNeeded, rules.propose, `${what}, although that command needs no new sequence number`)
      this.accept(body, false)
    }
    // An answer may keep a proposal that arrived before its view started.
    if (!slots.has(body.seq) && this.offered.has(text)) this.accept(body, false)
    const accepted = slots.get(body.seq)?.proposal.command
    trial.must(
      accepted === body.command || (accepted === undefined && body.type === 'commit'),
      rule,
      `${what}, but ${accepted === undefined ? 'its primary had not validly proposed that' : `it had already accepted "${accepted}" there`}`,
    )
    if (body.type === 'commit') {
      const count = this.signers.of(text).size
      trial.must(
        count >= quorum,
        rule,
        `${what} with valid signatures from ${count}, but a quorum is ${quorum}`,
      )
      this.addCommit(self, body)
      this.ownCommits.set(body.seq, bare(body))
    }
    this.told.of(`${body.type} for ${text}`).add(to)
  }

  private sentReport(to: string, report: Report): void {
    const { trial, committee } = this
    const { self } = committee
    const what = `the report of ${self} for view ${report.view}`
    if (!this.ownViews.has(report.view)) this.leaveFor(report.view)
    const isValid = report.by === self && committee.isProven(report)
    trial.must(isValid, rules.report, `${what} has an invalid signature or certificate`)
    for (const own of this.ownCommits.values())
      trial.must(
        own.view >= report.view ||
          report.certificates.some(({ seq, view }) => seq === own.seq && view >= own.view),
        rules.report,
        `${what} lacks the certificate for ${textOf(own)}, which it had committed`,
      )
    this.told.of(`viewChange for view ${report.view}`).add(to)
    if (report.view === this.view) trial.done(`repeat its report to ${to}`)
  }

  private sentNewView(to: string, body: NewView): void {
    const { trial, committee } = this
    const { self } = committee
    const what = `${self} sent newView for view ${body.view}`
    trial.must(
      committee.primary(body.view) === self,
      rules.newView,
      `${what}, although it is not the primary`,
    )
    const own = body.changes.find(({ by }) => by === self)
    const hasReports = own !== undefined && committee.hasValidReports(body)
    const isForged = body.changes.some((one) => !committee.isProven(one))
    trial.must(
      hasReports,
      isForged ? rules.invalidReport : rules.newView,
      `${what} with ${body.changes.length} reports, but it needs valid ones from ${committee.quorum} replicas, including itself`,
    )
    // The replica may broadcast its report after the newView that contains it.
    if (!this.ownViews.has(body.view)) this.leaveFor(body.view)
    trial.must(body.view === this.view, rules.inactive, `${what}, which it had left`)
    const proposed = body.proposals.map(({ seq, command }) => `${seq}=${command}`).join(' ') || 'no proposals'
    const isValid = committee.hasValidProposals(body)
    trial.must(
      isValid,
      rules.repeat,
      `${what} with ${proposed}, but its reports call for other signed proposals`,
    )
    if (this.isChanging) this.enter(body)
    const repeated = [...this.slots.values()].filter(({ isRepeated }) => isRepeated)
    const isSame =
      repeated.map(({ proposal }) => textOf(proposal)).join() === body.proposals.map(textOf).join()
    trial.must(isSame, rules.newView, `${what} a second time, now with ${proposed}`)
    this.told.of(`newView for view ${body.view}`).add(to)
  }

  private hasSlot(command: string): boolean {
    return [...this.slots.values()].some(({ proposal }) => proposal.command === command)
  }

  /** Fails unless the replica has sent the message to all its peers. */
  private mustHaveSent(message: string, rule: TaskRule): void {
    const { self, peers } = this.committee
    const told = this.told.of(message)
    const skipped = peers.find((peer) => !told.has(peer))
    this.trial.must(
      skipped === undefined,
      rule,
      () => `${self} did not send ${message}${told.size > 0 ? ` to ${skipped}` : ''}`,
    )
  }

  private checkPhases(): void {
    const { trial, committee, view, executed } = this
    const { self, quorum } = committee
    const isPrimary = committee.primary(view) === self
    if (isPrimary && view > 0) this.mustHaveSent(`newView for view ${view}`, rules.newView)
    for (const { proposal, isRepeated, hasEarlyVotes } of this.slots.values()) {
      const text = textOf(proposal)
      if (isPrimary && !isRepeated) this.mustHaveSent(`prePrepare for ${text}`, rules.propose)
      if (!isPrimary)
        this.mustHaveSent(`prepare for ${text}`, isRepeated ? rules.help : rules.rejectedProposal)
      if (this.signers.of(text).size < quorum) continue
      const usual = isRepeated ? rules.help : rules.commit
      this.mustHaveSent(`commit for ${text}`, hasEarlyVotes ? rules.early : usual)
    }
    const next = this.slots.get(executed.length + 1)
    const committers = next && this.committers.of(textOf(next.proposal))
    if (committers === undefined || committers.size < quorum) this.isCatchingUp = false
    else if (next !== undefined && !this.isCatchingUp) {
      trial.must(
        !committers.has(self),
        next.hasEarlyVotes && next.proposal.seq === 1 ? rules.early : rules.execute,
        `${self} did not execute ${textOf(next.proposal)}, although a quorum had committed it`,
      )
    }
    for (const command of isPrimary ? this.wanted.keys() : [])
      trial.must(this.hasSlot(command), rules.propose, `${self} did not propose "${command}" in view ${view}`)
    if (this.wanted.size > 0)
      trial.owes('leave its view for an overdue command', rules.timeout, committee.timeoutOf(view) + SLACK_MS)
  }

  private checkViewChange(): void {
    const { trial, committee, view } = this
    const { self, quorum } = committee
    const ms = committee.timeoutOf(view) + SLACK_MS
    this.mustHaveSent(`viewChange for view ${view}`, this.input === null ? rules.timeout : rules.join)
    const reports = 1 + this.firmViews().filter((one) => one === view).length
    if (committee.primary(view) === self)
      trial.must(
        reports < quorum,
        rules.newView,
        `${self} did not start view ${view} with ${reports} reports`,
      )
    if (this.hasQuorum(this.firmViews())) trial.owes(`give up on view ${view}`, rules.giveUp, ms)
    else trial.done(`give up on view ${view}`)
    if (this.quorumAt !== null) return trial.done(/^repeat/)
    for (const peer of committee.peers) trial.owes(`repeat its report to ${peer}`, rules.resend, ms)
    for (const command of this.wanted.keys())
      trial.owes(`repeat the request for "${command}"`, rules.resend, ms)
  }
}
