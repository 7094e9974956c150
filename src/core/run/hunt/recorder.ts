/** Takes the steps of one run, checks the invariants after each, and records them as a plan. */
import type { Value } from '../../base/canonical.ts'
import { inPlaceTwin } from '../../node/inPlace.ts'
import type { Effect } from '../../node/node.ts'
import { type HandlerError, run, type StepResult } from '../../node/step.ts'
import { type Stepping, sharedStateStepping, stepSharedTwice } from '../../node/stepStrategies.ts'
import { begin } from '../../world/apply.ts'
import type { Choice, HandlerPath, Parcel } from '../../world/choice.ts'
import type { Disk } from '../../world/disk.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import { layoutOf } from '../../world/shards.ts'
import type { Envelope, World } from '../../world/world.ts'
import { Inspector } from '../inspect/inspector.ts'
import { BrokenInvariant } from '../inspect/invariants.ts'
import { Ownership } from '../inspect/ownership.ts'
import { NO_THROW } from '../judgeRun.ts'
import { MutableState } from '../simulate/mutableState.ts'
import { BOOT, isEventful, LONG_RUN, type Origin, type PlannedStep, withoutContents } from './plan.ts'

export interface Violation {
  readonly property: string
  readonly why: string
  /** The log index that `why` names. */
  readonly index?: number | undefined
  /** Set if a handler threw. */
  readonly handler?: string
  /** Set if `inspect` threw, or `start` did on a spare copy. A replay shows neither. */
  readonly threw?: HandlerError | undefined
}

/** Chooses a point at which to crash a handler, given the effects that it is about to have. */
export type CrashAim = (effects: readonly Effect[], disk: Disk) => HandlerPath['crash']

export interface SentMessage {
  readonly envelope: Envelope
  readonly origin: Origin
}

/** A world without a network. The caller keeps the messages, and may deliver one any number of times. */
class OpenState extends MutableState {
  override put(): void {}

  override consume(): void {}

  override find(message: Parcel): Envelope {
    const { from, to, body, op } = message
    return { from, to, body, op, id: 0, sentUs: this.timeUs, dueUs: this.timeUs }
  }
}

export class Recorder {
  readonly plan: PlannedStep[] = []
  /** The first violation, after which no more steps are taken. */
  violation: Violation | null = null
  /** The messages that the latest step sent, or those of the first boot. */
  sent: readonly SentMessage[]
  aimCrash: CrashAim | null = null
  readonly isInPlace: boolean
  /** Null unless the run is inspected and has shards. */
  readonly ownership: Ownership | null
  readonly #world: OpenState
  #folds: World['folds']
  /** One for each group, because each has a log of its own. */
  #inspectors: readonly Inspector[] = []
  /** The state that the latest handler left, which the world lacks if the node crashed in it. */
  #handled: Value = null
  /** The engine reads a step's crash point only after its handler has run, so it can still be set then. */
  #choice: Choice & { crash?: HandlerPath['crash'] } = { kind: 'heal' }

  /** `draw` chooses the index for each `ctx.pick`. With `inPlace`, the nodes that have twins use them. */
  constructor(
    readonly model: Model,
    inPlace: boolean,
    draw: (arity: number) => number,
    private readonly isEager = false,
  ) {
    const twins = inPlace ? withTwins(model) : null
    this.isInPlace = twins !== null
    const { world, moments } = begin(twins ?? model)
    const stepping: Stepping = {
      hold: twins === null ? sharedStateStepping().hold : (state) => state,
      step: (input) => {
        const result = twins === null ? stepSharedTwice(input) : (run(input, (same) => same) as StepResult)
        this.#handled = result.kind === 'done' ? result.state : null
        const crash =
          result.kind === 'done'
            ? this.aimCrash?.(result.effects, this.world.nodes[input.identity.self]!.disk)
            : undefined
        if (crash !== undefined) this.#choice.crash = crash
        return result
      },
    }
    this.#world = new OpenState(twins ?? model, world, stepping, draw)
    this.#folds = world.folds
    this.sent = withOrigins(world.wire, BOOT)
    for (const step of moments) this.#judge(step)
    const { owners } = layoutOf(model)
    this.ownership = model.isInspected && owners.length > 0 ? new Ownership(model, () => this.world) : null
    if (model.isInspected) this.#inspectBoot({ world, moments })
  }

  #inspectBoot({ world, moments }: ReturnType<typeof begin>): void {
    const { model, isEager } = this
    this.#inspect(() => {
      const inspected = { model, nodes: this.#world.model.nodes, isEager, world: () => this.world }
      this.#inspectors = layoutOf(model).groups.map(
        (group) => new Inspector(inspected, group, this.ownership),
      )
      for (const [i, name] of model.cluster.names.entries())
        for (const inspector of this.#inspectors)
          inspector.see(moments[i]!, world.nodes[name]!.state, BOOT, null)
    })
  }

  get world(): Pick<World, 'timeUs' | 'nodes' | 'clients' | 'hasOpenPicks'> {
    return this.#world.world
  }

  /** Takes a step. Returns null if it is impossible or the run has already failed. */
  take(choice: Choice, origin: Origin | null = null, id = this.plan.length): StepRecord | null {
    if (this.violation !== null) return null
    this.#choice = { ...choice }
    const step = this.#world.take(this.#choice)?.toRecord()
    if (step === undefined) return null
    const taken = step.choice
    const isAbridged = taken.kind === 'deliver' && this.plan.length >= LONG_RUN
    const recorded = isAbridged ? { ...taken, parcel: withoutContents(taken.parcel) } : taken
    this.plan.push({ id, choice: recorded, origin, isEventful: isEventful(step) })
    this.sent = withOrigins(step.sent, id)
    this.#judge(step)
    if (taken.kind === 'boot') {
      if (this.model.isInspected) this.#inspectBoot(begin(this.#world.model, taken.picksByNode))
      return step
    }
    for (const inspector of this.#inspectors)
      this.#inspect(() => inspector.see(step, this.#handled, id, origin))
    if (this.ownership !== null) this.#inspect(() => this.ownership!.checkResult(step))
    return step
  }

  /** Lets time pass without recording a step. */
  advance(toUs: number): void {
    this.#world.advance(toUs)
  }

  #inspect(look: () => void): void {
    try {
      if (this.violation === null) look()
    } catch (error) {
      if (!(error instanceof BrokenInvariant)) throw error
      this.violation = {
        property: error.property,
        why: error.message,
        threw: error.threw,
        index: error.index,
      }
    }
  }

  #judge({ threw }: StepRecord): void {
    if (threw !== null) this.violation ??= { property: NO_THROW, why: threw.message, handler: threw.handler }
    const { folds } = this.#world
    if (folds === this.#folds) return
    for (const [i, { name, judge }] of this.model.properties.entries()) {
      // A plan doesn't record losses and partitions, so a property that they excuse can't be judged.
      if (folds[i] === this.#folds[i] || judge.kind !== 'always' || judge.excused !== undefined) continue
      const why = judge.broken(folds[i]!, this.model.cluster)
      if (why !== null) this.violation ??= { property: name, why }
    }
    this.#folds = folds
  }
}

/** Returns the model with each node replaced by its in-place twin, or null unless every node has one. */
function withTwins(model: Model): Model | null {
  const nodes = Object.entries(model.nodes).map(([name, node]) => [name, inPlaceTwin(node)] as const)
  if (nodes.some(([, twin]) => twin === null)) return null
  return { ...model, nodes: Object.fromEntries(nodes) as Model['nodes'] }
}

function withOrigins(sent: readonly Envelope[], step: number): readonly SentMessage[] {
  return sent.map((envelope, i) => {
    let nth = 0
    for (let j = 0; j < i; j++) if (isSameKind(sent[j]!, envelope)) nth++
    return { envelope, origin: { step, nth } }
  })
}

/** Returns whether two messages have the same sender, receiver and type. */
export function isSameKind(a: Parcel, b: Parcel): boolean {
  return a.to === b.to && a.from === b.from && a.body.type === b.body.type
}
