/**
 * Models the other replicas of a conformance run. A correct peer votes only for the proposals in `logs`, never
 * returns to a view that it has left, and reports all its certificates, so the cluster stays safe.
 */
import type { Random, Trial } from 'splitbrain/checks'
import {
  bare,
  type Certificate,
  type Committee,
  type In,
  type NewView,
  type Out,
  type Proposal,
  type Report,
  textOf,
} from './committee.ts'

export type Fate = 'arrives' | 'delayed' | 'lost'

interface Peer {
  view: number
  readonly certificates: Map<number, Certificate>
  /** The messages on their way to the replica under test, oldest first. */
  readonly inFlight: In[]
}

export class Peers {
  /** The proposals of each view that has started, as the correct peers see them. */
  readonly logs = new Map<number, Proposal[]>([[0, []]])
  /** Every valid certificate so far. Liars know them all. */
  readonly certificates: Certificate[] = []
  /** Every report of a correct replica so far, by sender and view. */
  readonly reports = new Map<string, Report>()
  private readonly peers: ReadonlyMap<string, Peer>
  private readonly preparers = new Map<string, Set<string>>()
  private readonly committers = new Map<string, Set<string>>()
  private readonly decided = new Map<number, string>()

  constructor(
    private readonly trial: Trial<In>,
    private readonly committee: Committee,
  ) {
    this.peers = new Map(
      committee.peers.map((name) => [name, { view: 0, certificates: new Map(), inFlight: [] }]),
    )
  }

  /** The commands that a correct peer may have executed. */
  get history(): string[] {
    const commands: string[] = []
    while (this.decided.has(commands.length + 1)) commands.push(this.decided.get(commands.length + 1)!)
    return commands
  }

  /** The latest view that has started. */
  get view(): number {
    return Math.max(...this.logs.keys())
  }

  inFlight(from: string): In[] {
    return this.peers.get(from)!.inFlight
  }

  /** Sends a message to the replica under test. If it arrives, so do the earlier ones of the same sender. */
  send(from: string, body: In, fate: Fate = 'arrives'): void {
    if (fate !== 'lost') this.inFlight(from).push(body)
    if (fate === 'arrives') this.flush(from)
  }

  /** Delivers a peer's messages. If the move is interrupted, the remaining ones stay in flight. */
  flush(from: string): void {
    const queue = this.inFlight(from)
    for (; queue.length > 0; queue.shift()) this.trial.deliver(from, queue[0]!)
  }

  /** Learns from a message of the replica under test. */
  observe(body: Out): void {
    const { self } = this.committee
    if (body.type === 'viewChange') {
      const { by, view, certificates, signature } = body
      this.reports.set(`${self} ${view}`, { by, view, certificates, signature })
    } else if (body.type === 'newView') this.start(body)
    else if (body.type === 'prepare') this.record(this.preparers, self, body)
    else if (body.type === 'commit') this.recordCommit(self, body)
    else if (body.type === 'prePrepare' && body.seq === this.logs.get(body.view)!.length + 1)
      this.logs.get(body.view)!.push(bare(body))
  }

  /** Makes a valid `newView` the one that the correct peers follow, unless its view has already started. */
  start({ view, proposals }: NewView): void {
    if (!this.logs.has(view)) this.logs.set(view, proposals.map(bare))
  }

  canAct(name: string, view: number): boolean {
    const peer = this.peers.get(name)
    return peer !== undefined && (peer.view <= view || this.committee.liars.includes(name))
  }

  /** Lets the primary of `view` append a proposal to its log, without sending it. */
  propose(view: number, command: string): Proposal | null {
    const [log, primary] = [this.logs.get(view), this.committee.primary(view)]
    if (log === undefined || !this.canAct(primary, view)) return null
    if (!this.committee.liars.includes(primary) && log.some((one) => one.command === command)) return null
    this.advance(primary, view)
    log.push({ view, seq: log.length + 1, command })
    return log.at(-1)!
  }

  prepare(name: string, proposal: Proposal, fate: Fate): void {
    if (!this.canAct(name, proposal.view)) return
    this.advance(name, proposal.view)
    this.record(this.preparers, name, proposal)
    this.send(name, this.committee.vote('prepare', name, proposal), fate)
  }

  /** Lets a peer commit, if enough replicas have prepared the proposal or still can. */
  commit(name: string, proposal: Proposal, fate: Fate): void {
    const { committee } = this
    const { view, seq } = proposal
    const known = new Set([committee.primary(view), ...(this.preparers.get(textOf(proposal)) ?? [])])
    const willing = [name, ...committee.peers].filter((one) => this.canAct(one, view))
    const signers = [...new Set([...known, ...willing])].slice(0, Math.max(committee.quorum, known.size))
    if (!this.canAct(name, view) || signers.length < committee.quorum) return
    for (const one of [name, ...signers]) this.advance(one, view)
    for (const one of signers) this.record(this.preparers, one, proposal)
    const certificate = committee.certificate(proposal, signers)
    this.peers.get(name)!.certificates.set(seq, certificate)
    if (!this.certificates.some((one) => one.view === view && one.seq === seq))
      this.certificates.push(certificate)
    this.recordCommit(name, proposal)
    this.send(name, committee.vote('commit', name, proposal), fate)
  }

  /** Returns a valid report of `name` for `view`, or null if it can't have one. A peer leaves its view for this. */
  report(name: string, view: number, random: Random): Report | null {
    const { committee } = this
    if (committee.liars.includes(name)) {
      const known = this.certificates.filter((one) => one.view < view)
      return committee.report(name, view, random.sample(known, random.integer(0, Math.min(known.length, 3))))
    }
    const peer = this.peers.get(name)
    if (peer !== undefined && peer.view < view) {
      peer.view = view
      this.reports.set(`${name} ${view}`, committee.report(name, view, [...peer.certificates.values()]))
    }
    return this.reports.get(`${name} ${view}`) ?? null
  }

  /** Sends a peer's report for `view`, unless it has moved past that view. A liar may replay an older one. */
  ask(name: string, view: number, random: Random, fate: Fate): void {
    const report = this.canAct(name, view) ? this.report(name, view, random) : null
    if (report === null) return
    this.send(name, { type: 'viewChange', ...report }, fate)
    const [liar] = this.committee.liars
    const older = [...this.reports.values()].find((one) => one.by === name && one.view < view)
    if (liar && older && random.chance(0.3)) this.send(liar, { type: 'viewChange', ...older })
  }

  /** Returns reports for `view` from `count` replicas, the primary's first, or null if there is no quorum. */
  gather(view: number, random: Random, count: number, without?: string): Report[] | null {
    const { quorum } = this.committee
    const names = this.committee.names.filter((name) => name !== without)
    const primary = this.committee.primary(view)
    const reports: Report[] = []
    for (const name of new Set([primary, ...random.sample(names, names.length)])) {
      const report = reports.length < count ? this.report(name, view, random) : null
      if (report !== null) reports.push(report)
      else if (name === primary) return null
    }
    return reports.length >= quorum ? reports : null
  }

  private advance(name: string, view: number): void {
    const peer = this.peers.get(name)
    if (peer !== undefined) peer.view = Math.max(peer.view, view)
  }

  private record(votes: Map<string, Set<string>>, name: string, proposal: Proposal): Set<string> {
    const text = textOf(proposal)
    votes.set(text, (votes.get(text) ?? new Set<string>()).add(name))
    return votes.get(text)!
  }

  private recordCommit(name: string, proposal: Proposal): void {
    const voters = new Set([...this.record(this.committers, name, proposal), ...this.committee.liars])
    if (voters.size >= this.committee.quorum) this.decided.set(proposal.seq, proposal.command)
  }
}
