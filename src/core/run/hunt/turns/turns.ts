/**
 * Plays a run as a series of short turns. In each, one group of nodes talks while the others are paused, and
 * a timer fires only when the group has fallen silent. Almost no step is an idle heartbeat, so leaders follow
 * each other quickly, and a former leader stays as it was until a later turn tests it.
 */
import type { RandomStream } from '../../../base/random.ts'
import type { StepRecord } from '../../../world/draft.ts'
import { aimCrashes } from '../aimCrashes.ts'
import { skewClocks } from '../episodes.ts'
import type { LiveCluster } from '../liveCluster.ts'
import { changesDisk, seemsToWin } from '../plan.ts'
import type { SentMessage } from '../recorder.ts'
import type { RetryingClients } from '../retryingClients.ts'
import type { Workload } from '../workload.ts'
import {
  chooseParticipants,
  chooseSuccessors,
  drawSize,
  majorityOf,
  type Participants,
} from './participants.ts'
import { drawRates, type Rates, withoutFaults } from './rates.ts'
import { TurnNetwork } from './turnNetwork.ts'

const WRITERS = ['ann', 'bob', 'cat', 'dan']
const READER = 'ivy'
const MAX_STEPS = 1500
/** The numbers of steps and of silences without a result after which a majority seems stuck. */
const MAX_TURN_STEPS = 200
const MAX_SILENCES = 14
/** A node that counts ticks needs many timers to time out. */
const MAX_TICKS = 40
/** A little more than a usual election timeout, so that a lease on the previous leader expires. */
const LEASE_US = 160_000
/** A message that was sent this long before an election belongs to an earlier leader. */
const EARLIER_REIGN_US = 100_000

/** An old message that has changed its receiver's disk, and the messages that it caused. */
interface Surprise {
  readonly message: SentMessage
  readonly answers: readonly SentMessage[]
}

export class Turns {
  readonly #cluster: LiveCluster
  readonly #network: TurnNetwork
  #rates: Rates
  #group: readonly string[] = []
  /** The node that this turn wants to lead. */
  #favorite: string
  /** The number of disk changes that the favorite's messages may still cause in this turn. */
  #reach = 0
  /** The nodes that may believe that they lead, each with the id of the last message before its pause. */
  readonly #leading = new Map<string, number>()
  /** The nodes that have ever led. */
  readonly #leaders = new Set<string>()
  /** The nodes that have timed out unheard, and have taken part in no turn since. */
  readonly #rivals = new Set<string>()
  /** The nodes that have rebooted in the latest step. */
  readonly #rebooted = new Set<string>()
  #mayReboot = false
  /** The next turn follows this up. */
  #surprise: Surprise | null = null
  #writes = 0
  #wins = 0
  #results = 0

  constructor(
    private readonly clients: RetryingClients,
    private readonly workload: Workload,
    private readonly random: RandomStream,
  ) {
    this.#cluster = clients.cluster
    this.#network = new TurnNetwork(clients.cluster, random)
    this.#favorite = random.choose(clients.cluster.names)
    this.#rates = drawRates(random)
  }

  /** Plays all turns and ends every fault. If a majority seemed stuck, returns the nodes outside it. */
  play(): readonly string[] | null {
    const cluster = this.#cluster
    const { names } = cluster
    if (this.random.chance(0.1)) skewClocks(cluster, this.random)
    let isLive = true
    for (let left = this.#rates.turns; left > 0 && isLive && this.#goesOn(); left--) isLive = this.#playTurn()
    // A difference between the nodes shows once they have met again, and another one answers.
    this.#rates = withoutFaults(this.#rates)
    if (this.#surprise !== null) isLive &&= this.#playTurn()
    if (this.#leading.size >= majorityOf(names) && this.random.chance(0.3)) isLive &&= this.#playComeback()
    isLive &&= this.#playTurn(names.length) && this.#playTurn(majorityOf(names))
    cluster.recorder.aimCrash = null
    cluster.route = null
    this.clients.open.delete(READER)
    cluster.repair()
    return isLive ? null : names.filter((node) => !this.#group.includes(node))
  }

  #goesOn(): boolean {
    const { violation, plan } = this.#cluster.recorder
    return violation === null && plan.length < MAX_STEPS
  }

  /** Returns false if a majority failed to answer. */
  #playTurn(size = drawSize(this.#cluster.names, this.random)): boolean {
    const { random } = this
    const { recorder, names } = this.#cluster
    const rates = this.#surprise === null ? this.#rates : withoutFaults(this.#rates)
    recorder.aimCrash = null
    this.#changeCast(size)
    // Crashes in every handler would let nothing finish, so a turn has at most one.
    if (random.chance(rates.crashInside))
      recorder.aimCrash = aimCrashes(random, 0.4, recorder.model.options.disk)
    this.#mayReboot = random.chance(rates.reboot)
    const isMajority = this.#group.length >= majorityOf(names)
    if (isMajority && !random.chance(rates.interrupt))
      return this.#runGroup(Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY)
    const reach = random.choose([0, 0, 0, 1, 1, 2]) * (this.#group.length - 1)
    return this.#runGroup(reach, isMajority ? 4 : 1) || !isMajority
  }

  /**
   * Deposes the leaders by the replies of a candidate that is never heard again, so that no heartbeat wakes them.
   * Returns false if they fail to elect one of themselves.
   */
  #playComeback(): boolean {
    const [network, leaders] = [this.#network, [...this.#leading.keys()]]
    const candidate = this.#cluster.names.find((node) => !leaders.includes(node))
    if (candidate === undefined) return true
    this.#cluster.recorder.aimCrash = null
    this.#mayReboot = false
    this.#timeOut(candidate)
    for (const leader of leaders) {
      network.queue.length = 0
      this.#timeOut(leader)
      for (const receiver of [candidate, leader])
        for (const message of network.queue.splice(0))
          if (message.envelope.to === receiver) this.#deliver(message)
    }
    this.#leading.clear()
    this.#favorite = leaders[0]!
    this.#group = leaders
    network.connect(leaders, [], this.#rates)
    return this.#runGroup(Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY)
  }

  /**
   * Lets the group talk until it has given a few results, or has fallen silent `lastSilence` times. Once its
   * leader has changed `reach` disks, nobody hears it anymore. Returns false if the group seems stuck.
   */
  #runGroup(reach: number, lastSilence: number): boolean {
    this.#reach = this.#leading.has(this.#favorite) ? reach : Number.POSITIVE_INFINITY
    const lastResult = this.#results + this.random.choose([1, 1, 1, 2, 3, 5])
    const firstWins = this.#wins
    let [silences, wins, results] = [0, firstWins, this.#results]
    for (let steps = 0; this.#goesOn(); steps++) {
      if (steps === MAX_TURN_STEPS) return false
      if (!this.#step()) {
        if (silences === MAX_SILENCES) return false
        const isSpent = this.#reach <= 0 && (silences > 0 || this.#wins > firstWins)
        if (isSpent || silences === lastSilence) break
        this.#breakSilence(silences++)
      }
      if (this.#wins > wins) {
        if (wins === firstWins) this.#reach = reach
        wins = this.#wins
        this.#afterWin()
      }
      if (this.#results > results) {
        this.#afterResult()
        steps = 0
        silences = 0
        results = this.#results
        if (results >= lastResult) break
      }
      this.#probeRebooted()
      // The favorite would soon repair whatever its own old message has damaged.
      if (this.#surprise?.message.envelope.from === this.#favorite) break
    }
    return true
  }

  #changeCast(size: number): void {
    const [previous, surprise] = [this.#favorite, this.#surprise]
    const { favorite, group } = this.#drawCast(size)
    for (const node of this.#group) if (this.#leading.has(node)) this.#leading.set(node, this.#network.lastId)
    this.#network.connect(group, surprise?.answers ?? [], this.#rates)
    this.#surprise = null
    this.#favorite = favorite
    this.#group = group
    if (surprise !== null) return
    if (favorite !== previous && this.random.chance(0.7))
      this.#cluster.recorder.advance(this.#cluster.timeUs + LEASE_US)
    this.#injectOpeningFaults()
  }

  #drawCast(size: number): Participants {
    const { random } = this
    const [{ names }, previous] = [this.#cluster, this.#favorite]
    if (this.#surprise !== null)
      return chooseSuccessors(this.#surprise.message.envelope, previous, names, random)
    const others = names.filter((node) => node !== previous)
    // Many bugs need a node to lead twice.
    const successor = random.choose([...others, ...others.filter((node) => this.#leaders.has(node))])
    const favorite = random.chance(this.#rates.keepFavorite) ? previous : successor
    return chooseParticipants(favorite, previous, size, names, random)
  }

  #injectOpeningFaults(): void {
    const { random } = this
    const [network, rates, group] = [this.#network, this.#rates, this.#group]
    for (const node of this.#cluster.names) {
      if (random.chance(this.#leading.has(node) ? rates.rebootLeader : rates.reboot / 6)) this.#reboot(node)
      if (group.includes(node)) this.#rivals.delete(node)
      else if (!this.#leading.has(node) && !this.#rivals.has(node) && random.chance(rates.rival)) {
        this.#rivals.add(node)
        this.#timeOut(node)
      }
    }
    if (random.chance(rates.replay)) this.#replay(network.old.sample(random.choose(group), 2))
    if (random.chance(rates.arriveLate))
      network.queue.push(...group.flatMap((node) => network.takeLastWords(this.#favorite, node)))
  }

  /** Delivers the group's next message, or fires a timer that continues a step. Returns false at a silence. */
  #step(): boolean {
    const message = this.#network.next(this.#reach <= 0 ? this.#favorite : null, this.#rates)
    if (message === undefined)
      return this.#network.releaseBacklog() || this.#group.some((node) => this.#fireImminent(node))
    const step = this.#deliver(message)
    if (step !== null && message.envelope.from === this.#favorite && changesDisk(step)) this.#reach--
    return true
  }

  /** Gives the favorite work if it seems to lead, and otherwise lets it time out, or lets another try. */
  #breakSilence(silences: number): void {
    const group = this.#group
    if (silences > 1 && silences % 2 === 0 && !this.#leading.has(this.#favorite))
      this.#favorite = group[(group.indexOf(this.#favorite) + 1) % group.length]!
    const asks = this.#leading.has(this.#favorite) ? silences % 3 === 0 : silences % 4 === 3
    if (asks) this.#write(this.#favorite, this.random.integer(1, this.#rates.burst))
    else this.#timeOut(this.#favorite)
  }

  #afterWin(): void {
    const { random } = this
    const [{ old, queue }, leader] = [this.#network, this.#favorite]
    // Counters that restart with each leader can be confused with those of its earlier reigns.
    if (random.chance(this.#rates.replayHighest)) {
      const end = random.choose(['from', 'to'] as const)
      const highest = old.highest(leader, end, this.#cluster.timeUs - EARLIER_REIGN_US)
      queue.push(...highest.filter(() => random.chance(0.6)))
    }
    if (random.chance(0.3)) this.#read(leader)
    this.#write(leader, random.choose([0, 1, 1, 1, 2]))
  }

  /** Reads from the former leaders, which don't know of this result. */
  #afterResult(): void {
    const { random } = this
    for (const [node, lastId] of this.#leading) {
      if (this.#group.includes(node) || random.chance(0.3)) continue
      this.#read(node)
      this.#fireImminent(node)
      if (random.chance(this.#rates.replay)) this.#replay(this.#network.old.sample(node, 3, lastId))
    }
    if (random.chance(this.#rates.reboot)) this.#reboot(random.choose(this.#group))
  }

  /** Gives each node that has just rebooted old messages, which reveal what it has forgotten. */
  #probeRebooted(): void {
    if (this.#rebooted.size === 0) return
    const nodes = [...this.#rebooted]
    this.#rebooted.clear()
    for (const node of nodes) {
      const paused = this.#cluster.names.filter((name) => name !== node && !this.#group.includes(name))
      const unanswered = paused.flatMap((name) => this.#network.takeLastWords(name, node))
      if (this.random.chance(this.#rates.arriveLate)) this.#replay(unanswered)
      if (this.random.chance(this.#rates.replay)) this.#replay(this.#network.old.sample(node, 5))
    }
  }

  /** Delivers old messages until one changes a disk. The answers to the others would only add noise. */
  #replay(messages: readonly SentMessage[]): void {
    const network = this.#network
    for (const message of messages) {
      if (this.#surprise !== null) return
      const queued = network.queue.length
      const step = this.#deliver(message)
      if (step === null || message.envelope.op !== null) continue
      const answers = network.queue.splice(queued)
      if (changesDisk(step) && step.crashed.length === 0) this.#surprise = { message, answers }
      else network.hold(answers)
    }
  }

  #write(node: string, requests: number): void {
    const { clients, random } = this
    for (let i = 0; i < requests; i++) {
      const client = WRITERS[this.#writes++ % WRITERS.length]!
      const open = clients.open.get(client)
      if (open !== undefined) clients.resume(open.request, node)
      else if (!random.chance(this.#rates.loseResult / 2) || clients.repeat(client, node) === null)
        clients.ask(client, this.workload.next(), node)
      this.#deliverRequest()
    }
  }

  #read(node: string): void {
    this.clients.ask(READER, this.random.choose(this.workload.reads), node, 1)
    this.#deliverRequest()
  }

  /** Delivers the request that was just sent. After a violation, none was. */
  #deliverRequest(): void {
    if (this.#cluster.recorder.violation === null) this.#deliver(this.#network.queue.pop()!)
  }

  #deliver(message: SentMessage): StepRecord | null {
    this.#cluster.recorder.advance(message.envelope.dueUs)
    return this.#observe(message.envelope.to, this.#cluster.deliver(message))
  }

  #fireImminent(node: string): boolean {
    return this.#observe(node, this.#cluster.fireImminent(node)) !== null
  }

  /** Fires a node's timers in order, until it sends something. */
  #timeOut(node: string): void {
    for (let left = MAX_TICKS; left > 0; left--)
      if (this.#observe(node, this.#cluster.fireNext(node))?.sent.length !== 0) return
  }

  #reboot(node: string): void {
    this.#cluster.crash(node, this.random.integer(0, 3))
    this.#restart(node)
  }

  #restart(node: string): void {
    this.#cluster.recorder.aimCrash = null
    this.#cluster.restart(node)
    this.#leading.delete(node)
    this.#rebooted.add(node)
  }

  /** Reacts to a node's step, and returns it. */
  #observe(node: string, step: StepRecord | null): StepRecord | null {
    if (step === null) return null
    if (step.crashed.length > 0) this.#restart(node)
    else if (seemsToWin(step)) {
      this.#noteLeader(node)
      if (this.#favorite === node) this.#wins++
    } else if (step.sent.length === 1 && changesDisk(step) && this.#mayReboot && this.random.chance(0.5)) {
      this.#mayReboot = false
      this.#reboot(node)
    }
    for (const reply of this.#network.replies.splice(0)) this.#passOn(reply)
    return step
  }

  /** Learns who leads from a reply. Only a result reaches its client, because the turn directs retries. */
  #passOn(reply: SentMessage): void {
    const { from, to, body } = reply.envelope
    if (body.type === 'retry') return void this.#leading.delete(from)
    if (to !== READER && this.#group.includes(from)) {
      this.#noteLeader(from)
      this.#results++
    }
    if (to !== READER && this.random.chance(this.#rates.loseResult)) return
    const arrival = this.#cluster.deliver(reply)
    if (arrival !== null) this.clients.receive(arrival)
  }

  #noteLeader(node: string): void {
    if (this.#group.includes(node)) {
      for (const other of this.#group) this.#leading.delete(other)
      this.#favorite = node
    }
    this.#leading.set(node, this.#network.lastId)
    this.#leaders.add(node)
  }
}
