/** Separates nodes from a round's quorum, and counts the partitions, pauses and crashes that this takes. */
import type { RandomStream } from '../../../base/random.ts'
import type { Choice, Parcel } from '../../../world/choice.ts'
import { drawPartition, type FaultPlan } from '../faultPlan.ts'
import type { SimulationControl } from './simulationControl.ts'

/** A partition or a crash loses the outsiders' messages. A pause or a delay keeps them for a later round. */
const METHODS = ['partition', 'pause', 'delay', 'crash'] as const
type Method = (typeof METHODS)[number]

/** The maximum duration of a fault for which the plan sets none, as in any other run. */
const DEFAULT_MS = 500

export class Isolation {
  /** The time by which a message may be held back. A FIFO link holds nothing, so that it keeps its order. */
  readonly maxHoldUs: number
  private readonly left: { crashes: number; partitions: number; pauses: number }
  /** The methods that this run prefers. Mixing all of them in every run would let one mask another. */
  private readonly preferred: readonly Method[]
  private method: Method | null = null
  private outsiders: readonly string[] = []
  private repairs: Choice[] = []

  constructor(
    private readonly control: SimulationControl,
    private readonly faults: FaultPlan,
    private readonly rng: RandomStream,
  ) {
    const { crashes = 0, partitions = 0, pauses = 0, holdMs = 0 } = faults
    const { wire, delayMs: usualMs } = control.model.options
    this.maxHoldUs = wire === 'fifo' ? 0 : Math.max(0, Math.floor((holdMs - usualMs[1]) * 1000))
    this.left = { crashes, partitions, pauses }
    const draw = (): Method => (rng.chance(1 / 3) ? 'partition' : rng.choose(METHODS))
    this.preferred = ['partition', draw(), draw()]
  }

  /**
   * Isolates the nodes by a method that the plan still allows, if there is one. Returns the time within which
   * `end` must be called, in milliseconds.
   */
  begin(outsiders: readonly string[]): number {
    const { partitionMs = DEFAULT_MS, pauseMs = DEFAULT_MS, downMs = DEFAULT_MS } = this.faults
    const methods = outsiders.length === 0 ? [] : [this.rng.choose(this.preferred), ...METHODS]
    this.method = methods.find((method) => this.allows(method, outsiders)) ?? null
    this.outsiders = this.method === null ? [] : outsiders
    switch (this.method) {
      case 'partition': {
        const quorum = this.control.model.cluster.names.filter((name) => !outsiders.includes(name))
        this.inject('partitions', drawPartition(this.faults, outsiders, quorum, this.rng), { kind: 'heal' })
        return partitionMs
      }
      case 'pause':
        for (const node of outsiders) this.inject('pauses', { kind: 'pause', node }, { kind: 'resume', node })
        return pauseMs
      case 'crash':
        for (const node of outsiders) this.inject('crashes', this.crashOf(node), { kind: 'restart', node })
        return downMs
      case 'delay':
      case null:
        return DEFAULT_MS
    }
  }

  end(): void {
    for (const choice of this.repairs) this.control.take(choice)
    this.method = null
    this.outsiders = []
    this.repairs = []
  }

  /** Crashes a node and restarts it at once, if the plan allows it. Messages in flight still reach the node. */
  reboot(node: string): void {
    if (!this.allows('crash', [node]) || !this.control.take(this.crashOf(node))) return
    this.left.crashes--
    this.control.take({ kind: 'restart', node })
  }

  mayCrash(node: string): boolean {
    return (this.faults.mayCrash ?? this.control.model.cluster.names).includes(node)
  }

  excludes(node: string): boolean {
    return this.outsiders.includes(node)
  }

  isPaused(node: string): boolean {
    return this.method === 'pause' && this.excludes(node)
  }

  /** Returns true if the message must be held back because it enters or leaves the quorum. */
  holds({ from, to }: Parcel): boolean {
    return this.method === 'delay' && this.excludes(from) !== this.excludes(to)
  }

  private allows(method: Method, nodes: readonly string[]): boolean {
    switch (method) {
      case 'partition':
        return this.left.partitions >= 1 && nodes.length < this.control.model.cluster.names.length
      case 'pause':
        return this.left.pauses >= nodes.length
      case 'delay':
        return this.maxHoldUs > 0
      case 'crash':
        return this.left.crashes >= nodes.length && nodes.every((node) => this.mayCrash(node))
    }
  }

  private inject(kind: keyof Isolation['left'], fault: Choice, repair: Choice): void {
    if (!this.control.take(fault)) return
    this.left[kind]--
    this.repairs.push(repair)
  }

  private crashOf(node: string): Choice {
    return { kind: 'crash', node, disk: this.rng.integer(0, 7) }
  }
}
