/** Follows one member's list and probes, and compares what it sends and outputs with the rules. */
import type { TaskRule, Trial } from 'splitbrain/checks'
import type { Entry, News, Status } from './cluster.ts'
import { rules } from './rules.ts'

export type Message =
  | { type: 'ping'; news: News }
  | { type: 'ack'; news: News }
  | { type: 'ask'; member: string; news: News }
  | { type: 'heard'; member: string; news: News }
export type Lists = { type: 'lists'; member: string; status: Status }

/** A `ping` or `ask` that the member has sent, and that the environment can reply to. */
export interface Request {
  readonly to: string
  readonly body: Message
  /** The member whose liveness is in question. */
  readonly target: string
  readonly at: number
  /** Whether this is a ping on behalf of an asker. */
  readonly isHelp: boolean
  isAnswered: boolean
}

interface Probe {
  readonly target: string
  readonly at: number
  readonly helpers: Set<string>
  /** The possible helpers that the member has listed as alive throughout the probe. */
  candidates: readonly string[]
}

export const STATUSES: readonly Status[] = ['alive', 'suspect', 'dead']
/** The range that counts as one second, which leaves room for jitter. */
const [MIN_PERIOD_MS, MAX_PERIOD_MS] = [800, 1250]
const ASK_MS = 400
const ALIVE: Entry = { status: 'alive', incarnation: 0 }

const textOf = ({ status, incarnation }: Entry): string => `${status} with incarnation ${incarnation}`
const wins = (one: Entry, own: Entry): boolean =>
  (one.incarnation - own.incarnation || STATUSES.indexOf(one.status) - STATUSES.indexOf(own.status)) > 0
const suspectDuty = ({ target, at }: Probe): string =>
  `suspect ${target} after the unanswered ping at ${at} ms`
const askDuty = ({ target }: Probe): string => `ask enough helpers about ${target}`

/** Watches one life of a member, from a start to the next crash. */
export class Monitor {
  readonly list: Map<string, Entry>
  readonly requests: Request[] = []
  /** The member's own incarnation, as it last showed it. */
  incarnation = 0

  private accusation = -1
  private readonly announced = new Map<string, Status>()
  private readonly suspectSince = new Map<string, number>()
  private probe: Probe | null = null
  /** Whether timers send extra pings to other members, so that the probe can't be identified. */
  private hasExtraPings = false
  /** For each asker and member, the latest `ask` that still needs a `heard`, and the ping that serves it. */
  private readonly asks = new Map<string, { asker: string; target: string; ping: Request | null }>()
  /** The messages that the running handler has to send, and those that it has sent. */
  private readonly due = new Map<string, TaskRule>()
  private readonly fulfilled = new Set<string>()
  /** The members whose current entry is this member's own accusation. */
  private readonly accused = new Set<string>()
  private input: Message | null = null
  private hasReceived = false
  /** The entries and the accusation that the current input has replaced. */
  private readonly replaced = new Map<string, Entry>()
  private earlierAccusation = -1
  /** The members whose entries the current input has changed, and that no message has shown since. */
  private readonly unconfirmed = new Set<string>()
  private latestAsk: { ping: Request | null } | null = null

  /** `acked` says for each asker and member whether an `ack` has followed the latest `ask`, in any life. */
  constructor(
    private readonly trial: Trial<Message>,
    private readonly self: string,
    private readonly peers: readonly string[],
    private readonly acked: Map<string, Map<string, boolean>>,
  ) {
    this.list = new Map(peers.map((name) => [name, ALIVE]))
    trial.owes('send its next probe', rules.probe, MAX_PERIOD_MS)
    for (const name of peers) this.awaitProbe(name)
  }

  /** `request` is what the input replies to, or null if it is unsolicited or a duplicate. */
  received(from: string, body: Message, request: Request | null): void {
    this.input = body
    this.hasReceived = true
    for (const [name, entry] of Object.entries(body.news)) {
      if (name === this.self) {
        if (entry.status !== 'alive') this.accusation = Math.max(this.accusation, entry.incarnation)
      } else if (wins(entry, this.list.get(name)!)) {
        this.replaced.set(name, this.list.get(name)!)
        this.change(name, entry)
      }
    }
    if (body.type === 'ping') this.due.set(`send ack to ${from}`, rules.ack)
    else if (body.type === 'ask') this.asked(from, body.member)
    else this.replied(body.type === 'heard' ? body.member : from, body.type, request)
  }

  sent(to: string, body: Message): void {
    const { trial, self, input } = this
    this.checkNews(body)
    if (body.type === 'ack') {
      this.fulfilled.add(`send ack to ${to}`)
      return
    }
    const target = body.type === 'ping' ? to : body.member
    if (body.type === 'heard') {
      const isTrue = this.acked.get(target)?.get(to) === true
      trial.must(
        isTrue,
        rules.heard,
        `${self} sent ${to} heard about ${target} without an ask and a later ack`,
      )
      this.fulfilled.add(`send heard about ${target} to ${to}`)
      this.asks.delete(`${to} ${target}`)
      return
    }
    const isValid =
      this.peers.includes(to) && this.peers.includes(target) && (body.type === 'ping' || to !== target)
    trial.must(
      isValid,
      body.type === 'ping' ? rules.probe : rules.ask,
      `${self} sent ${to} ${body.type} for ${target}`,
    )
    const isHelp = input?.type === 'ask' && body.type === 'ping'
    const request = { to, body, target, at: trial.now, isHelp, isAnswered: false }
    this.requests.push(request)
    if (body.type === 'ask') {
      if (this.probe?.target === target) this.probe.helpers.add(to)
    } else if (input === null) this.pinged(to)
    else if (input.type === 'ask' && input.member === to) {
      this.fulfilled.add(`ping ${to}`)
      this.latestAsk!.ping = request
    }
  }

  emitted({ member, status }: Lists): void {
    if (member === this.self)
      return this.trial.must(status === 'alive', rules.refute, `${member} listed itself as ${status}`)
    this.trial.must(
      this.list.has(member),
      rules.output,
      `${this.self} listed "${member}", which is not a member`,
    )
    this.shown(member, status)
    this.announced.set(member, status)
  }

  handled(): void {
    const { trial, self, probe } = this
    for (const [duty, rule] of this.due) trial.must(this.fulfilled.has(duty), rule, `${self} did not ${duty}`)
    this.due.clear()
    this.fulfilled.clear()
    for (const [name, { status }] of this.list) {
      const announced = this.announced.get(name) ?? 'alive'
      trial.must(
        announced === status,
        this.unconfirmed.has(name) ? rules.merge : rules.output,
        () =>
          `${self} still lists ${name} as ${announced}, although it is now ${textOf(this.list.get(name)!)}`,
      )
    }
    if (probe !== null && probe.helpers.size >= Math.min(3, probe.candidates.length))
      trial.done(askDuty(probe))
    this.input = null
    this.replaced.clear()
    this.unconfirmed.clear()
    this.earlierAccusation = this.accusation
  }

  private asked(asker: string, target: string): void {
    this.acked.set(target, (this.acked.get(target) ?? new Map<string, boolean>()).set(asker, false))
    // Several asks may share a ping that is still under way.
    const last = this.requests.findLast((one) => one.to === target && one.body.type === 'ping')
    const isShared = last !== undefined && !last.isAnswered && this.trial.now - last.at <= 300
    const ask = { asker, target, ping: isShared ? last : null }
    this.asks.set(`${asker} ${target}`, ask)
    this.latestAsk = ask
    if (!isShared) this.due.set(`ping ${target}`, rules.help)
  }

  private replied(target: string, type: Message['type'], request: Request | null): void {
    if (this.probe?.target === target) this.excuse(this.probe)
    if (type === 'ack')
      for (const asker of this.acked.get(target)?.keys() ?? []) this.acked.get(target)!.set(asker, true)
    if (request === null) return
    request.isAnswered = true
    if (!request.isHelp)
      for (const one of this.requests)
        if (one.target === target && one.at <= request.at && !one.isHelp) one.isAnswered = true
    for (const { asker, ping } of this.asks.values())
      if (ping === request && this.trial.now - request.at < 500)
        this.due.set(`send heard about ${target} to ${asker}`, rules.help)
  }

  /** Handles a ping from a timer, which is a new probe unless the last one has only just started. */
  private pinged(target: string): void {
    const { trial, list } = this
    this.awaitProbe(target)
    if (this.probe !== null && trial.now - this.probe.at < MIN_PERIOD_MS) {
      if (target === this.probe.target) return
      this.hasExtraPings = true
      this.excuse(this.probe)
    }
    trial.done('send its next probe')
    trial.owes('send its next probe', rules.probe, MAX_PERIOD_MS)
    const candidates = this.peers.filter((name) => name !== target && list.get(name)!.status === 'alive')
    this.probe = { target, at: trial.now, helpers: new Set(), candidates }
    if (this.hasExtraPings) return
    if (list.get(target)!.status !== 'dead') trial.owes(askDuty(this.probe), rules.ask, ASK_MS)
    if (list.get(target)!.status === 'alive')
      trial.owes(suspectDuty(this.probe), rules.suspect, MAX_PERIOD_MS)
  }

  /** Restarts the deadline for probing a member. A uniform random choice misses it less than once in 10^9. */
  private awaitProbe(name: string): void {
    this.trial.done(`probe ${name}`)
    this.trial.owes(`probe ${name}`, rules.choose, 20_000 * this.peers.length)
  }

  private excuse(probe: Probe): void {
    this.trial.done(askDuty(probe))
    this.trial.done(suspectDuty(probe))
  }

  private change(name: string, entry: Entry): void {
    const { trial, probe } = this
    const isNews = this.replaced.has(name)
    if (isNews) this.unconfirmed.add(name)
    this.accused.delete(name)
    if (entry.status === 'suspect' && this.list.get(name)!.status !== 'suspect')
      this.suspectSince.set(name, trial.now)
    this.list.set(name, entry)
    trial.done(`list ${name} as dead`)
    if (entry.status === 'suspect') trial.owes(`list ${name} as dead`, rules.dead, 20_000)
    trial.done(new RegExp(`^suspect ${name} `))
    if (probe === null) return
    if (probe.target === name && (isNews || entry.status === 'dead')) this.excuse(probe)
    if (entry.status !== 'alive') probe.candidates = probe.candidates.filter((one) => one !== name)
  }

  /** Checks a status that the member has revealed. It may differ from the list only by a justified accusation. */
  private shown(name: string, status: Status): void {
    const { trial, self } = this
    const known = this.list.get(name)!
    if (status === known.status) return
    const what = `${self} listed ${name} as ${status}`
    const isAccusation = wins({ ...known, status }, known)
    const blame = (rule: TaskRule): TaskRule => (this.input === null ? rule : rules.merge)
    trial.must(isAccusation, rules.merge, `${what}, although the entry that wins is ${textOf(known)}`)
    if (status === 'suspect') {
      const isOverdue = ({ body, to, at, isHelp, isAnswered }: Request): boolean =>
        body.type === 'ping' &&
        to === name &&
        !isHelp &&
        !isAnswered &&
        trial.now - at >= MIN_PERIOD_MS &&
        trial.now - at <= MAX_PERIOD_MS
      trial.must(
        this.requests.some(isOverdue),
        blame(rules.trust),
        `${what}, although no probe of it had just failed`,
      )
    } else {
      const ms = known.status === 'suspect' ? trial.now - this.suspectSince.get(name)! : 0
      trial.must(ms >= 2999.999, blame(rules.grace), `${what} after ${Math.round(ms)} ms as a suspect`)
    }
    this.change(name, { status, incarnation: known.incarnation })
    this.accused.add(name)
  }

  private checkNews({ type, news }: Message): void {
    const { trial, self } = this
    const isReply = type === 'ack' || type === 'heard'
    const missing = [self, ...this.peers].find((name) => !Object.hasOwn(news, name))
    trial.must(missing === undefined, rules.news, `the ${type} of ${self} has no entry for ${missing}`)
    for (const name of this.peers) {
      const [entry, known, old] = [news[name]!, this.list.get(name)!, this.replaced.get(name)]
      if (!isReply && old !== undefined && textOf(old) === textOf(entry)) continue
      const isAccusation = this.accused.has(name) || (this.input === null && entry.status !== known.status)
      const happened = (): string =>
        `${self} reported ${name} as ${textOf(entry)}, instead of ${textOf(known)}`
      const rule = isAccusation ? rules.accuse : this.hasReceived ? rules.merge : rules.start
      trial.must(entry.incarnation === known.incarnation, rule, happened)
      this.shown(name, entry.status)
      this.unconfirmed.delete(name)
    }
    const own = news[self]!
    const accusation = isReply ? this.accusation : this.earlierAccusation
    const what = `${self} reported itself as ${textOf(own)}`
    trial.must(
      own.incarnation >= this.incarnation,
      rules.monotonic,
      `${what}, after it had used ${this.incarnation}`,
    )
    const isRefuted = own.status === 'alive' && own.incarnation > accusation
    trial.must(isRefuted, rules.refute, `${what}, after an accusation with incarnation ${accusation}`)
    this.incarnation = own.incarnation
  }
}
