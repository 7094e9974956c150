/**
 * Plays the faulty period of a run in rounds, to reach the states that lie behind several leader changes.
 *
 * A round isolates a random minority, usually with the current leader in it. The remaining quorum times out
 * and elects another leader, which gets a request or two. The round ends at a random step, most likely just
 * after a broadcast, so the next quorum decides who receives it.
 *
 * Events happen in the order of their deadlines, and each fault is a choice in the trace that the plan allows.
 * No timer fires early, so a protocol that relies on clocks keeps its assumptions. The probabilities were
 * tuned with `npm run bench -- --bugs`, and changing one changes the run of every seed.
 */
import { type RandomStream, randomStream } from '../../../base/random.ts'
import { recipientOf } from '../../../world/actors.ts'
import type { StepRecord } from '../../../world/draft.ts'
import type { FaultPlan, PlannedRequest } from '../faultPlan.ts'
import { drawOutsiders } from './drawOutsiders.ts'
import { Isolation } from './isolation.ts'
import type { SimulationControl } from './simulationControl.ts'
import { Traffic } from './traffic.ts'
import { Workload } from './workload.ts'

const MAX_ROUNDS = 24
/** The probability that a round isolates the current leader. */
const OUST = 0.8
/** The probability that a round goes on until its time is up, so that slow timers expire during a fault. */
const PROLONG = 0.07
/** The probabilities that a broadcast or an output ends the round. Each run uses one of them. */
const END_RATES = [0.1, 0.2, 0.35]
/** The probabilities that a node crashes right after it has acted on a new message. Each run uses one. */
const REBOOT_RATES = [0, 0, 0.03, 0.1, 0.25]
/** The number of events per node without a new message, after which nothing more is expected to happen. */
const IDLE_STEPS = 8
/** The longest wait when no event is pending. */
const MAX_WAIT_US = 100_000

export class Rounds {
  private readonly rng: RandomStream
  private readonly isolation: Isolation
  private readonly traffic: Traffic
  private readonly workload: Workload
  private readonly endUs: number
  private readonly endRate: number
  private readonly rebootRate: number
  /** The node in the quorum that last sent several messages at once, and whether it has heard back. */
  private leader: { readonly name: string; isAnswered: boolean } | null = null
  /** The leader that was last isolated, which may still believe that it leads. */
  private deposed: string | null = null

  constructor(
    private readonly control: SimulationControl,
    faults: FaultPlan,
    requests: readonly PlannedRequest[],
  ) {
    this.rng = randomStream(control.model.options.seed, 'rounds')
    this.isolation = new Isolation(control, faults, this.rng)
    this.traffic = new Traffic(control, faults, this.isolation, this.rng)
    this.workload = new Workload(requests, control.model.cluster)
    this.endUs = control.timeUs() + faults.untilMs * 1000
    this.endRate = this.rng.choose(END_RATES)
    this.rebootRate = this.rng.choose(REBOOT_RATES)
  }

  /** Plays the rounds, repairs everything and issues the remaining requests, all within the plan's `untilMs`. */
  play(): void {
    const { control, rng, traffic, workload, endUs } = this
    const minRounds = rng.integer(2, 10)
    let afterRequests = rng.integer(1, 4)
    for (let round = 0; round < MAX_ROUNDS && !control.isOver() && control.timeUs() < endUs; round++) {
      if (workload.isEmpty && afterRequests-- <= 0 && round >= minRounds) break
      const untilUs = this.isolate()
      this.playRound(untilUs)
      if (rng.chance(PROLONG)) this.prolong(untilUs)
      this.isolation.end()
    }
    traffic.repair()
    while (!workload.isEmpty && !control.isOver()) {
      const waits = !traffic.isQuiet(endUs) || rng.chance(0.3)
      if (!waits || this.step(endUs) === null) this.request()
    }
  }

  /** Continues after `play` until the nodes only repeat themselves, or until `untilUs`. */
  settle(untilUs: number): void {
    this.traffic.idleSteps = 0
    while (this.isActive()) if (this.step(untilUs) === null) return
  }

  /** Chooses the next quorum. Returns the time by which its round must end. */
  private isolate(): number {
    const { control, rng, leader } = this
    const ousted = leader !== null && rng.chance(OUST) ? leader.name : null
    const maxMs = this.isolation.begin(drawOutsiders(rng, control.model.cluster, ousted))
    if (leader !== null && this.isolation.excludes(leader.name)) {
      this.deposed = leader.name
      this.leader = null
    }
    return Math.min(this.endUs, control.timeUs() + maxMs * 1000)
  }

  private playRound(untilUs: number): void {
    const { rng, traffic, workload } = this
    let requestsLeft = rng.integer(1, 2)
    let hasProgressed = false
    traffic.idleSteps = 0
    while (this.isActive()) {
      const isLed = this.leader?.isAnswered ?? hasProgressed
      const isReady = isLed && traffic.isQuiet(untilUs)
      // A few requests overlap with other work, unless that would waste them on a cluster without a leader.
      const requestRate = isReady ? 0.7 : isLed || !workload.wasRejected ? 0.05 : 0
      if (requestsLeft > 0 && !workload.isEmpty && rng.chance(requestRate)) {
        requestsLeft--
        if (isReady && rng.chance(0.3)) this.wait(untilUs)
        this.request()
      } else if (isReady && rng.chance(0.5)) return
      const step = this.step(untilUs)
      if (step === null) {
        this.wait(untilUs)
        if (workload.isEmpty || rng.chance(0.3)) return
        this.request()
      } else if (step.choice.kind === 'deliver' && traffic.idleSteps === 0) {
        hasProgressed ||= !this.isolation.excludes(step.choice.parcel.to)
        if (this.interrupts(step, step.choice.parcel.to)) return
      }
    }
  }

  private prolong(untilUs: number): void {
    while (!this.control.isOver()) if (this.step(untilUs) === null) break
    this.wait(untilUs)
  }

  /** Sometimes reboots a node that has just handled a new message. Returns true if the round ends here. */
  private interrupts({ sent, outputs }: StepRecord, node: string): boolean {
    const { rng, endRate } = this
    if (sent.length + outputs.length > 0 && rng.chance(this.rebootRate)) this.isolation.reboot(node)
    return rng.chance(sent.length > 1 || outputs.length > 0 ? endRate : endRate / 4)
  }

  private isActive(): boolean {
    const { control } = this
    return !control.isOver() && this.traffic.idleSteps < IDLE_STEPS * control.model.cluster.names.length
  }

  /** Applies the next event, and infers from it which node leads. */
  private step(untilUs: number): StepRecord | null {
    const step = this.traffic.step(untilUs)
    const node = step && recipientOf(step.choice)
    if (step === null || node === null) return step
    this.workload.observe(step)
    if (node === this.leader?.name)
      this.leader.isAnswered ||= step.choice.kind === 'deliver' && step.choice.parcel.op === null
    else if (step.sent.length > 1 && !this.isolation.excludes(node))
      this.leader = { name: node, isAnswered: false }
    return step
  }

  /** Issues a request, usually to the leader or another node in the quorum, and sometimes to its predecessor. */
  private request(): void {
    const { rng, deposed } = this
    const leader = this.leader?.name ?? (this.workload.wasRejected ? null : this.anyInsider())
    const target = rng.chance(0.7) ? (leader ?? deposed) : rng.chance(0.6) ? (deposed ?? leader) : null
    this.control.take(this.workload.next(target))
  }

  private anyInsider(): string | null {
    const quorum = this.control.model.cluster.names.filter((name) => !this.isolation.excludes(name))
    return quorum.length === 0 ? null : this.rng.choose(quorum)
  }

  /** Lets a random time pass, without skipping an event or going beyond `untilUs`. */
  private wait(untilUs: number): void {
    const nowUs = this.control.timeUs()
    const gapUs = Math.floor(Math.min(untilUs, this.traffic.next()?.dueUs ?? nowUs + MAX_WAIT_US) - nowUs)
    if (gapUs > 0) this.control.take({ kind: 'wait', untilUs: nowUs + this.rng.integer(1, gapUs) })
  }
}
