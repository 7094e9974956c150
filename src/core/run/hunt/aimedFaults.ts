/**
 * Injects faults in episodes, aimed at whichever node acts as the leader. It reads no state and interprets no
 * message between nodes. It sees only who answers clients, who broadcasts and who writes to a disk.
 */
import type { RandomStream } from '../../base/random.ts'
import type { StepRecord } from '../../world/draft.ts'
import { aimCrashes } from './aimCrashes.ts'
import { drawEpisode, type Episode, type Fault, inject } from './episodes.ts'
import type { LiveCluster } from './liveCluster.ts'
import { changesDisk } from './plan.ts'
import type { RetryingClients } from './retryingClients.ts'
import { UnreliableNetwork } from './unreliableNetwork.ts'
import type { Workload } from './workload.ts'

const WRITERS = ['ann', 'bob', 'cat', 'dan', 'eve', 'fay', 'gus', 'hal']
const READERS = ['ivy', 'joe', 'kim', 'lee', 'max']
/** A talkative service gets fewer episodes. */
const MAX_STEPS = 4000
const MS = 1000
/** The number of steps for each node that a leader gets in a relay. */
const RELAY_STEPS = [0, 0, 0, 1, 2, 3, 4, 6, 10, 20]

export class AimedFaults {
  readonly #cluster: LiveCluster
  readonly #network: UnreliableNetwork
  readonly #faults: readonly Fault[]
  /** The chance of a reboot at a sensitive moment or of a forgetful node, and of ending an episode at each kind of progress. */
  readonly #rates: {
    readonly [of in 'reboot' | 'forget' | 'endOnWin' | 'endOnResult' | 'endOnWrite']: number
  }
  /** The node that last answered a client or seemed to win an election, and all that ever did. */
  #leader: string | null = null
  readonly #leaders = new Set<string>()

  constructor(
    private readonly clients: RetryingClients,
    private readonly workload: Workload,
    private readonly random: RandomStream,
  ) {
    this.#cluster = clients.cluster
    this.#network = new UnreliableNetwork(clients.cluster, random, clients.resends)
    this.#faults = random.choose<readonly Fault[]>([
      ['relay'],
      ['relay', 'relay', random.choose<Fault>(['race', 'bridge', 'pause'])],
      ['cut', random.choose<Fault>(['slow', 'crash', 'none']), random.choose<Fault>(['pause', 'oneWay'])],
      ['cut', random.choose<Fault>(['slow', 'pause', 'none']), random.choose<Fault>(['bridge', 'race'])],
      ['race', 'bridge'],
    ])
    this.#rates = {
      reboot: random.choose([0, 0, 0.1, 0.3]),
      forget: random.choose([0.25, 0.7]),
      endOnWin: random.choose([0, 0.3, 0.6]),
      endOnResult: random.choose([0.2, 0.5, 0.9]),
      endOnWrite: random.choose([0, 0.05, 0.2]),
    }
    clients.timeoutMs = random.choose([30, 120, 300])
    // Some runs cross from 9 to 10, where sequence numbers that are compared as text go wrong.
    clients.firstSeq = random.choose([0, 0, 0, 8])
  }

  /** Plays all episodes, and then ends every fault. */
  play(): void {
    const { random } = this
    const { recorder } = this.#cluster
    if (random.chance(0.3)) this.#skewClocks()
    const inside = random.choose([0, 0, 0.1, 0.5])
    recorder.aimCrash = inside > 0 ? aimCrashes(random, inside) : null
    for (
      let left = random.integer(3, this.#faults[0] === 'relay' ? 16 : 8);
      left > 0 && this.#goesOn();
      left--
    )
      this.#episode()
    recorder.aimCrash = null
    this.#cluster.route = null
    this.#cluster.repair()
  }

  #goesOn(): boolean {
    const { violation, plan } = this.#cluster.recorder
    return violation === null && plan.length < MAX_STEPS
  }

  /** Gives each clock its own origin, and a rate within 1% of true time. No clock changes while its node runs. */
  #skewClocks(): void {
    for (const node of this.#cluster.names) {
      const rate = [this.random.choose([99, 100, 101]), 100] as const
      this.#cluster.crash(node)
      this.#cluster.take({ kind: 'clock', node, stepUs: this.random.integer(0, 5) * 1000 * MS, rate })
      this.#cluster.restart(node)
    }
  }

  #episode(): void {
    const { random, clients } = this
    const cluster = this.#cluster
    const fault = random.choose(this.#faults)
    const episode = drawEpisode(fault, cluster.names, random.chance(0.8) ? this.#leader : null, random)
    inject(cluster, episode, random)
    if (this.#leader !== null && fault !== 'pause') this.#tempt(this.#leader)
    if (fault === 'relay') this.#rigElection(episode)
    else this.#ask(random.choose(cluster.names), 1)
    if (fault === 'race') this.#awaitTimeouts(episode)
    // A node that reboots after everything it says reveals whatever it should have stored.
    const forgets = (fault === 'bridge' || fault === 'race') && random.chance(0.6)
    const forgetful = random.chance(0.6) ? episode.bridge : random.choose(cluster.names)
    this.#runUntil(cluster.timeUs + random.integer(300, 700) * MS, fault, forgets ? forgetful : null)
    if (fault === 'pause') this.#wake(episode.outsiders)
    cluster.release(() => random.integer(0, 20 * MS))
    cluster.repair()
    // A client that has run out of attempts sometimes moves on, although its request may still take effect.
    for (const { client, attempts } of clients.open.values())
      if (attempts === 0 && (READERS.includes(client) || random.chance(0.05))) clients.open.delete(client)
  }

  /** Gives a leader work of its own, so that its log diverges, and old replies that it might take for new. */
  #tempt(leader: string): void {
    this.#ask(leader, this.random.integer(0, 2))
    if (this.random.chance(0.5)) return
    this.#runUntil(this.#cluster.timeUs + 4 * MS)
    this.#network.replayTo(leader, 12)
  }

  /** Lets only one node time out, which is often a former leader. Many bugs need a node to lead twice. */
  #rigElection({ outsiders }: Episode): void {
    const { names } = this.#cluster
    const running = names.filter((node) => !outsiders.includes(node))
    const favorite = this.random.choose([...running, ...running.filter((node) => this.#leaders.has(node))])
    this.#cluster.late = names.filter((node) => node !== favorite)
    // A service without elections makes no move unless it is asked.
    if (this.clients.open.size === 0) this.#ask(favorite, 1)
  }

  /** Holds all messages until a node on each side has timed out, so that both campaign in the same term. */
  #awaitTimeouts({ outsiders, bridge }: Episode): void {
    const cluster = this.#cluster
    const untilUs = cluster.timeUs + 400 * MS
    cluster.late = [bridge]
    while (cluster.late.length < cluster.names.length && this.#goesOn()) {
      const choice = this.clients.next(untilUs)?.step.choice
      if (choice === undefined) break
      if (choice.kind !== 'fire') continue
      const isSameSide = (node: string): boolean =>
        outsiders.includes(node) === outsiders.includes(choice.node)
      cluster.late = cluster.names.filter((node) => cluster.late.includes(node) || isSameSide(node))
    }
    cluster.release(() => this.random.integer(0, 20 * MS))
    cluster.late = []
  }

  /** Resumes paused nodes, which get a read before their timers and their peers can tell them the news. */
  #wake(paused: readonly string[]): void {
    const cluster = this.#cluster
    cluster.release(() => this.random.integer(0, 40 * MS))
    for (const node of paused) this.#probe(node, true)
    this.#runUntil(cluster.timeUs + 30 * MS)
  }

  /** Lets the cluster work until `untilUs`, or until it has made enough progress to be disturbed again. */
  #runUntil(untilUs: number, fault: Fault = 'none', forgetful: string | null = null): void {
    const { random, clients } = this
    const cluster = this.#cluster
    const rates = this.#rates
    let [endUs, requests, stepsLeft] = [untilUs, random.choose([1, 2, 3, 4, 4, 8]), Number.POSITIVE_INFINITY]
    // Behind a bridge, the old leader keeps answering until the other side has timed out.
    let awaitsWin = fault === 'bridge'
    while (stepsLeft-- > 0 && this.#goesOn()) {
      const next = clients.next(endUs)
      if (next === null) return
      const { step, done } = next
      for (const node of step.crashed) cluster.restart(node)
      const actor = this.#actorOf(step)
      const [wrote, won] = [changesDisk(step), seemsToWin(step)]
      if (actor !== null && (wrote || won) && random.chance(0.5)) this.#network.replayTo(actor, 4)
      if (done !== null && !READERS.includes(done.client)) {
        this.#afterResult()
        if (awaitsWin) continue
        if (random.chance(fault === 'race' ? 0.2 : rates.endOnResult)) return
        if (requests-- > 0) this.#ask(this.#leader!, 1)
        else endUs = Math.min(endUs, cluster.timeUs + 60 * MS)
      } else if (actor !== null && won) {
        awaitsWin &&= actor === this.#leader
        this.#noteLeader(actor)
        if (random.chance(0.5)) this.#probe(actor, random.chance(0.3))
        this.#ask(actor, random.integer(fault === 'race' ? 1 : 0, 2))
        if (fault === 'relay')
          stepsLeft = Math.min(stepsLeft, random.choose(RELAY_STEPS) * cluster.names.length)
        else if (fault !== 'race' && random.chance(rates.endOnWin)) return
      } else if (actor !== null && wrote && step.sent.length > 0) {
        if (random.chance(rates.reboot / (step.sent.length > 1 ? 4 : 1))) this.#reboot(actor)
        if (!awaitsWin && random.chance(rates.endOnWrite))
          endUs = Math.min(endUs, cluster.timeUs + random.integer(0, 6 * MS))
      }
      if (actor !== null && actor === forgetful && step.sent.length > 0 && random.chance(rates.forget))
        this.#reboot(actor)
    }
  }

  /** Reads from the former leaders, which may not know of this result, and sometimes cuts all power. */
  #afterResult(): void {
    const { random } = this
    const { names } = this.#cluster
    this.#noteLeader(this.clients.answering!)
    for (const node of names)
      if (node !== this.#leader && random.chance(this.#leaders.has(node) ? 0.7 : 0.15))
        this.#probe(node, this.#leaders.has(node) && random.chance(0.5))
    if (random.chance(this.#rates.reboot / 2)) for (const node of names) this.#reboot(node)
  }

  #noteLeader(node: string): void {
    this.#cluster.late = this.#cluster.late.filter((other) => other !== node)
    this.#leader = node
    this.#leaders.add(node)
  }

  #actorOf({ choice }: StepRecord): string | null {
    if (choice.kind === 'fire') return choice.node
    return choice.kind === 'deliver' && this.#cluster.isNode(choice.parcel.to) ? choice.parcel.to : null
  }

  #reboot(node: string): void {
    this.#cluster.crash(node, this.random.integer(0, 3))
    this.#cluster.restart(node)
  }

  #ask(to: string, requests: number): void {
    const { clients, random } = this
    for (const client of WRITERS.filter((name) => !clients.open.has(name)).slice(0, requests))
      clients.ask(client, this.workload.next(), to, random.choose([1, 3, 1000, 1000]))
  }

  /** Sends a read. An `urgent` one arrives before anything else can, and old messages follow it. */
  #probe(node: string, urgent = false): void {
    const client = READERS[this.#cluster.names.indexOf(node) % READERS.length]!
    this.clients.ask(client, this.random.choose(this.workload.reads), node, 1)
    // The request overtakes its copy on the network, which a service without deduplication must not get.
    if (!urgent || !this.clients.resends) return
    for (const request of this.#cluster.recorder.sent) this.#cluster.deliver(request)
    this.#network.replayTo(node, 6)
  }
}

/** A broadcast in response to another node suggests that the sender has just won an election. */
function seemsToWin({ choice, sent }: StepRecord): boolean {
  if (choice.kind !== 'deliver' || choice.parcel.op !== null) return false
  return new Set(sent.flatMap(({ to, op }) => (op === null ? [to] : []))).size > 1
}
