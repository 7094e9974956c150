/**
 * Plays a run with overlapping requests, and aims at the moments when a node's state is in transition: after a
 * snapshot, a truncation, a restart or a message between groups. Old messages then arrive, and faults strike.
 */
import type { RandomStream } from '../../base/random.ts'
import type { DiskImage } from '../../node/node.ts'
import { linksBetween, type Parcel } from '../../world/choice.ts'
import type { StepRecord } from '../../world/draft.ts'
import { linkText } from '../../world/faults/links.ts'
import { layoutOf } from '../../world/shards.ts'
import { aimCrashes } from './aimCrashes.ts'
import { AwkwardClients } from './awkwardClients.ts'
import { type LiveCluster, LOST, ON_TIME } from './liveCluster.ts'
import { changesDisk } from './plan.ts'
import type { SentMessage } from './recorder.ts'
import type { RetryingClients } from './retryingClients.ts'
import { OldMessages } from './turns/oldMessages.ts'
import type { Workload } from './workload.ts'

/**
 * - `lag` cuts a follower off, too briefly for an election. After `succeed`, that follower becomes the leader.
 * - `starve` withholds messages from one follower, and delays the others' replies. That follower's snapshots then
 *   overtake messages whose entries are still uncommitted.
 * - `depose` cuts the leader off from its own group, but not from the others or the clients.
 * - `hold` delays the replies to the leader, so that its entries stay uncommitted.
 * - `sever` divides the groups, and `outage` does so for seconds.
 */
type Fault = (typeof ONE_GROUP | typeof IN_GROUPS | typeof BETWEEN_GROUPS)[number]

const ONE_GROUP = ['starve', 'starve', 'starve', 'lag', 'lag', 'succeed', 'depose', 'hold', 'reboot'] as const
const IN_GROUPS = ['lag', 'succeed', 'succeed', 'depose', 'depose', 'hold', 'hold'] as const
const BETWEEN_GROUPS = ['none', 'sever', 'sever', 'sever', 'outage', 'reboot', 'reboot', 'powerCut'] as const
const STEPS_PER_NODE = 170
/** More open requests would make the history slow to check. */
const MAX_OPEN = 5
const MS = 1000

interface Starved {
  readonly node: string
  readonly leader: string
  /** The type of the messages that the leader sends unasked. */
  routine: string | null
  readonly withheld: SentMessage[]
}

export class Transitions {
  readonly #cluster: LiveCluster
  readonly #groups: readonly (readonly string[])[]
  readonly #load: AwkwardClients
  readonly #old: OldMessages
  readonly #rates: { readonly [of in 'late' | 'lateMs' | 'lostCrossing' | 'replay' | 'gapMs']: number }
  /** The node of each group that last sent to several of its peers at once. */
  readonly #leaders: string[]
  /** Each node's disk after its latest step. */
  readonly #disks = new Map<string, DiskImage>()
  #starved: Starved | null = null
  #nextRequestUs = 0

  constructor(
    private readonly clients: RetryingClients,
    workload: Workload,
    private readonly random: RandomStream,
  ) {
    this.#cluster = clients.cluster
    this.#groups = layoutOf(clients.cluster.recorder.model).groups
    this.#leaders = this.#groups.map((group) => group[0]!)
    this.#load = new AwkwardClients(clients, workload, random)
    this.#old = new OldMessages(random)
    const isSharded = this.#groups.length > 1
    this.#rates = {
      late: random.choose(isSharded ? [0, 0, 0.2] : [0.1, 0.3, 0.6]),
      lateMs: random.choose([20, 50]),
      lostCrossing: random.choose([0, 0, 0.3]),
      replay: random.choose(isSharded ? [0, 0.2, 0.6] : [0.5, 1]),
      gapMs: random.choose(isSharded ? [30, 80] : [5, 10, 20]),
    }
  }

  /** Plays episodes until the run is long enough, and then ends every fault. */
  play(): void {
    const { random } = this
    const cluster = this.#cluster
    const { recorder } = cluster
    const faults: readonly Fault[] =
      this.#groups.length === 1
        ? ONE_GROUP
        : [...BETWEEN_GROUPS, ...(this.#groups[0]!.length > 1 ? IN_GROUPS : [])]
    cluster.route = (message, step) => this.#route(message, step)
    if (random.chance(0.2)) recorder.aimCrash = aimCrashes(random, 0.05, recorder.model.options.disk)
    // Requests would only pile up until there is a leader.
    this.#nextRequestUs = Number.POSITIVE_INFINITY
    this.#run(250)
    this.#nextRequestUs = 0
    while (this.#goesOn()) this.#episode(random.choose(faults))
    recorder.aimCrash = null
    cluster.route = null
    cluster.repair()
    this.#load.dropProbes()
  }

  #goesOn(): boolean {
    const { recorder, names } = this.#cluster
    return recorder.violation === null && recorder.plan.length < STEPS_PER_NODE * names.length
  }

  /** Begins moves, lets a fault strike at one of the next few disk changes, and ends it after a while. */
  #episode(fault: Fault): void {
    const { random } = this
    const cluster = this.#cluster
    this.#load.administer(random.choose(this.#leaders), 0.6)
    const isLagging = fault === 'lag' || fault === 'succeed'
    const changes = random.integer(0, isLagging ? 1 : 3 * this.#groups[0]!.length)
    const actor = this.#run(80, changes) ?? random.choose(cluster.names)
    this.#strike(fault, actor)
    const spreadUs = random.choose([1, 20]) * MS
    cluster.release(() => random.integer(0, spreadUs))
    cluster.repair()
    this.#load.dropProbes()
    this.clients.persist()
    this.#run(random.choose([0, 30, 100]))
  }

  #strike(fault: Fault, actor: string): void {
    const { random } = this
    const cluster = this.#cluster
    const own = this.#groupOf(actor)
    const [group, leader] = [this.#groups[own]!, this.#leaders[own]!]
    const followers = group.filter((node) => node !== leader)
    const isBetweenGroups = fault === 'none' || fault === 'sever' || fault === 'outage'
    if (fault === 'reboot' || fault === 'powerCut' || (followers.length === 0 && !isBetweenGroups)) {
      for (const node of fault === 'reboot' ? [actor] : group) this.#reboot(node)
      if (fault === 'powerCut' || actor === leader) this.#run(250)
    } else if (fault === 'hold') {
      cluster.slow(followers.map((node) => linkText(node, leader)))
      this.#run(random.integer(10, 60))
    } else if (fault === 'starve') {
      this.#starved = { node: random.choose(followers), leader, routine: null, withheld: [] }
      cluster.late = followers
      this.#run(random.integer(100, 250))
      this.#starved = null
    } else if (fault === 'depose') {
      this.#disconnect([leader], followers, 0)
      this.#run(random.integer(250, 450))
    } else if (fault === 'lag' || fault === 'succeed') {
      this.#lag(group, leader, random.choose(followers), fault === 'succeed')
    } else if (fault !== 'none') {
      const others = cluster.names.filter((node) => !group.includes(node))
      this.#disconnect(group, others, 0.6)
      this.#run(random.integer(20, 150))
      this.#load.administer(leader, 0.5)
      if (fault === 'outage')
        cluster.recorder.advance(cluster.timeUs + random.choose([2, 10, 100]) * 1000 * MS)
      this.#run(fault === 'outage' ? 400 : 100)
    }
  }

  /** Lets a follower miss requests and moves. If it `succeeds`, only it may then time out. */
  #lag(group: readonly string[], leader: string, laggard: string, succeeds: boolean): void {
    const cluster = this.#cluster
    cluster.late = [laggard]
    this.#disconnect([laggard], [leader], 0.4)
    this.#run(this.random.integer(15, 120))
    if (!succeeds) return
    cluster.repair()
    this.#run(this.random.choose([20, 70]))
    const followers = group.filter((node) => node !== leader)
    this.#disconnect([leader], followers, 0)
    cluster.late = followers.filter((node) => node !== laggard)
    this.#run(350)
  }

  /** Loses or holds back the messages between two sides, with some chance in one direction only. */
  #disconnect(side: readonly string[], others: readonly string[], oneWay: number): void {
    const { random } = this
    const [from, to] = random.chance(0.5) ? [side, others] : [others, side]
    const links = random.chance(oneWay)
      ? from.flatMap((sender) => to.map((receiver) => linkText(sender, receiver)))
      : linksBetween([side, others])
    if (random.chance(0.5)) this.#cluster.partition(links)
    else this.#cluster.slow(links)
  }

  /** Runs for `ms`, or until more than `changes` steps have changed a disk. Returns the node that made the last. */
  #run(ms: number, changes = Number.POSITIVE_INFINITY): string | null {
    const cluster = this.#cluster
    const untilUs = cluster.timeUs + ms * MS
    let left = changes
    while (cluster.timeUs < untilUs && this.#goesOn()) {
      if (cluster.timeUs >= this.#nextRequestUs) this.#request()
      const next = this.clients.next(Math.min(untilUs, this.#nextRequestUs))
      if (next === null) continue
      if (next.done?.request.type === 'move') this.#afterMove()
      const actor = this.#react(next.step)
      if (actor !== null && changesDisk(next.step) && left-- === 0) return actor
    }
    return null
  }

  #request(): void {
    const { random } = this
    this.#nextRequestUs = this.#cluster.timeUs + random.integer(1, 2 * this.#rates.gapMs * MS)
    if (this.clients.open.size < MAX_OPEN) this.#load.ask(random.choose(this.#leaders), random.integer(1, 2))
  }

  /** Both groups get requests at once, while the old one still has the shard. So does a finished move. */
  #afterMove(): void {
    const { random } = this
    for (const leader of this.#leaders) {
      if (random.chance(0.5)) this.#load.ask(leader, 1, true)
      if (random.chance(0.5)) this.#load.probe(leader, true)
      if (random.chance(0.3)) this.#load.repeatMove(leader)
    }
    this.#load.administer(random.choose(this.#leaders), 0.3)
  }

  /** Returns the node that took the step, or null if a client did. */
  #react(step: StepRecord): string | null {
    const { choice, sent, crashed } = step
    const actor = choice.kind === 'deliver' ? choice.parcel.to : choice.kind === 'fire' ? choice.node : ''
    if (!this.#cluster.isNode(actor)) return null
    const toPeers = sent.filter((message) => message.op === null && !this.#isCrossing(message))
    if (toPeers.some(({ to }) => to !== toPeers[0]!.to)) this.#leaders[this.#groupOf(actor)] = actor
    const hasReplaced = this.#hasReplaced(actor, step)
    const isHandoff =
      sent.some((message) => this.#isCrossing(message)) ||
      (choice.kind === 'deliver' && this.#isCrossing(choice.parcel) && changesDisk(step))
    if (crashed.length > 0) this.#reboot(actor)
    else if ((hasReplaced || isHandoff) && this.random.chance(this.#rates.replay)) this.#replayTo(actor)
    if (isHandoff && this.random.chance(0.15)) this.#load.probe(actor, true)
    return actor
  }

  /** Returns whether a step has replaced or removed something on a disk, as a snapshot or a truncation does. */
  #hasReplaced(node: string, { wrote }: StepRecord): boolean {
    const before = this.#disks.get(node)
    this.#disks.set(node, this.#cluster.recorder.world.nodes[node]!.disk.current)
    return wrote.some(({ effect }) =>
      effect.kind === 'truncate'
        ? effect.length < (before?.logs[effect.log]?.length ?? 0)
        : effect.kind !== 'append' && effect.kind !== 'sync',
    )
  }

  #reboot(node: string): void {
    this.#cluster.crash(node, this.random.integer(0, 3))
    this.#cluster.restart(node)
    if (this.random.chance(this.#rates.replay)) this.#replayTo(node)
  }

  /** Delivers old messages to a node. Its answers arrive at once, before later messages can make them harmless. */
  #replayTo(node: string): void {
    const cluster = this.#cluster
    const starved = this.#starved
    // The answers of the others would end the starvation.
    if (starved !== null && starved.node !== node) return
    const withheld = starved?.withheld.splice(0).slice(-4).reverse() ?? []
    for (const message of [...withheld, ...this.#old.sample(node, 4)]) {
      const answers = cluster.deliver(message) === null ? [] : cluster.recorder.sent
      for (const answer of answers) if (answer.envelope.op === null) cluster.deliver(answer)
    }
    for (const name of cluster.names) cluster.restart(name)
  }

  #route(message: SentMessage, step: StepRecord | null): readonly number[] {
    const { random } = this
    const { from, to, op } = message.envelope
    const [rates, starved] = [this.#rates, this.#starved]
    if (this.#cluster.isNode(to)) this.#old.keep(message)
    if (op !== null) return ON_TIME
    if (this.#isCrossing(message.envelope) && random.chance(rates.lostCrossing)) return LOST
    if (to === starved?.node) return this.#isWithheld(starved, message, step) ? LOST : ON_TIME
    if (to === starved?.leader) return from === starved.node ? ON_TIME : [rates.lateMs * MS]
    return random.chance(rates.late) ? [random.integer(1, rates.lateMs * MS)] : ON_TIME
  }

  /** Withholds some routine messages, and most of those that would repair the gap. Other types get through. */
  #isWithheld(starved: Starved, message: SentMessage, step: StepRecord | null): boolean {
    const { type } = message.envelope.body
    const isAnswer = step?.choice.kind === 'deliver' && step.choice.parcel.from === starved.node
    if (!isAnswer) starved.routine = type
    const isWithheld = type === starved.routine && this.random.chance(isAnswer ? 0.9 : 0.3)
    if (isWithheld) starved.withheld.push(message)
    return isWithheld
  }

  #isCrossing({ from, to }: Parcel): boolean {
    const [sender, receiver] = [this.#groupOf(from), this.#groupOf(to)]
    return sender >= 0 && receiver >= 0 && sender !== receiver
  }

  #groupOf(node: string): number {
    return this.#groups.findIndex((group) => group.includes(node))
  }
}
