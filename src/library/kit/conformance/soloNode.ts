/**
 * Runs one node in isolation and records its steps as a trace that the engine can replay. Unlike the engine,
 * it has no network and runs each handler only once, which makes it several times faster.
 */
import { canonicalText } from '../../../core/base/canonical.ts'
import type { RandomStream } from '../../../core/base/random.ts'
import type { DiskImage, Effect, Event, Message } from '../../../core/node/node.ts'
import type { HandlerError } from '../../../core/node/step.ts'
import { sharedStateStepping } from '../../../core/node/stepStrategies.ts'
import type { Choice, HandlerPath } from '../../../core/world/choice.ts'
import { EMPTY_DISK, survivor, writeAll } from '../../../core/world/disk.ts'
import { firstVisible, isVisible, outcomeOfStep, runHandler } from '../../../core/world/localOutcome.ts'
import type { Model } from '../../../core/world/model.ts'
import { setClock } from '../../../core/world/take.ts'
import { type Arm, firstToFire, minDelayUs, withoutFired } from '../../../core/world/timers.ts'
import { downNode, localUs, type NodeSlot, type Timer, trueSpanUs } from '../../../core/world/world.ts'
import { type RiskyPoint, riskyPoints } from './riskyPoints.ts'

/** The result of one handler call. */
interface Handled {
  /** The effects that happened, which are only the first few if the node crashed. */
  readonly effects: readonly Effect[]
  readonly isCutShort: boolean
  readonly threw: HandlerError | null
  /** The names of the risky points of the whole handler. */
  readonly risks: readonly string[]
}

/** `at` names a risky point. A handler that doesn't have it runs to its end. */
export type Crashes = 'never' | 'anywhere' | 'if risky' | { readonly at: string }
type CrashPoint = NonNullable<HandlerPath['crash']>

const { step } = sharedStateStepping()

/** A handler call. For a restart, `before` has the memory from before the crash, and the disk that survived it. */
export interface HandlerStep {
  /** The call's step in the trace, counted from 1. It is 0 for a first boot that picks only first options. */
  readonly step: number
  readonly event: Event
  readonly before: NodeSlot
  readonly after: NodeSlot
  readonly effects: readonly Effect[]
}

export class SoloNode {
  readonly trace: Choice[] = []
  timeUs = 0
  private slot: NodeSlot = downNode(EMPTY_DISK)
  private lastUp = this.slot
  private armed = 0

  constructor(
    readonly model: Model,
    private readonly name: string,
    /** Can replace the result of a handler call. */
    private readonly amend?: (call: HandlerStep) => NodeSlot,
  ) {}

  get isUp(): boolean {
    return this.slot.up
  }

  get disk(): DiskImage {
    return this.slot.disk.current
  }

  get clockUs(): number {
    return localUs(this.slot.clock, this.timeUs)
  }

  get nextTimer(): Timer | undefined {
    return firstToFire(this.slot.timers)
  }

  get timerCount(): number {
    return this.slot.timers.length
  }

  /** The length of the node's state and disk as text, which the cost of a handler call grows with. */
  get size(): number {
    return canonicalText([this.slot.state, this.slot.disk.current]).length
  }

  /** Runs a handler. `crashes` says whether and where the power fails during the call. */
  handle(event: Event, random: RandomStream, crashes: Crashes): Handled {
    const { model, name, slot } = this
    const picks: number[] = []
    const isFirstBoot = event.kind === 'start' && event.boot === 'first'
    const draw = (arity: number): number => {
      picks.push(random.integer(0, arity - 1))
      return picks.at(-1)!
    }
    const result = runHandler(model, name, slot, event, this.clockUs / 1000, picks, (input) =>
      step({ ...input, draw }),
    )
    const visible = result.kind === 'done' ? result.effects.filter(isVisible) : []
    const points = riskyPoints(event, visible)
    const crash = result.kind === 'done' ? this.crashPoint(crashes, visible, points, random) : null
    const path: HandlerPath = { ...(picks.length > 0 && { picks }), ...(crash && { crash }) }
    const outcome = outcomeOfStep(model, name, slot, event, path, result, this.arm(random))
    if (outcome.kind === 'refused') {
      // The engine can't replay a refused timer, so it is left out of the trace.
      if (event.kind === 'receive') this.trace.push(this.choiceOf(event, path))
      this.slot = { ...slot, timers: withoutFired(slot.timers, event) }
      return { effects: [], isCutShort: false, threw: null, risks: [] }
    }
    if (!isFirstBoot) this.trace.push(this.choiceOf(event, path))
    else if (picks.some((index) => index > 0))
      this.trace.push({ kind: 'boot', picksByNode: { [name]: picks } })
    const before = slot.up ? slot : { ...this.lastUp, disk: slot.disk }
    this.slot =
      this.amend?.({
        step: this.trace.length,
        event,
        before,
        after: outcome.slot,
        effects: outcome.effects,
      }) ?? outcome.slot
    if (this.slot.up) this.lastUp = this.slot
    const isCutShort = crash !== null && crash.after < visible.length
    return {
      effects: outcome.effects,
      isCutShort,
      threw: outcome.threw,
      risks: points.map(({ name }) => name),
    }
  }

  crash(random: RandomStream): void {
    const { disk, clock } = this.slot
    const image = random.integer(0, disk.survivors.length - 1)
    this.record({ kind: 'crash', node: this.name, disk: image })
    this.slot = downNode(survivor(disk, image), clock)
  }

  setClock(stepUs: number, rate: readonly [number, number] | null): void {
    this.record({ kind: 'clock', node: this.name, stepUs, rate })
    this.slot = setClock(this.slot, { stepUs, rate }, this.timeUs)
  }

  /** Records a pause that lasts until `untilUs`. */
  pause(untilUs: number): void {
    this.record({ kind: 'pause', node: this.name })
    this.timeUs = untilUs
    this.record({ kind: 'resume', node: this.name })
  }

  /** Adds a step to the trace if time has passed since the last one. */
  recordTime(): void {
    if (this.timeUs > this.recordedUs) this.trace.push({ kind: 'wait', untilUs: this.timeUs })
    this.recordedUs = this.timeUs
  }

  /** The time that a replay of the trace has reached. */
  private recordedUs = 0

  private record(choice: Choice): void {
    this.recordTime()
    this.trace.push(choice)
  }

  private choiceOf(event: Event, path: HandlerPath): Choice {
    const { name: node, timeUs: atUs } = this
    if (event.kind === 'start') {
      this.recordTime()
      return { kind: 'restart', node, ...path }
    }
    this.recordedUs = atUs
    if (event.kind === 'timer')
      return { kind: 'fire', node, timer: event.timer, arg: event.arg, atUs, ...path }
    const { from, body, op }: Message = event
    return { kind: 'deliver', parcel: { from, to: node, body, op }, injected: true, atUs, ...path }
  }

  private crashPoint(
    crashes: Crashes,
    visible: readonly Effect[],
    points: readonly RiskyPoint[],
    random: RandomStream,
  ): CrashPoint | null {
    if (crashes === 'never') return null
    const risky = points.filter(({ name }) =>
      typeof crashes === 'object' ? name === crashes.at : crashes === 'if risky',
    )
    if (crashes !== 'anywhere' && risky.length === 0) return null
    const after = risky.length > 0 ? random.choose(risky).after : random.integer(0, visible.length)
    const { survivors } = writeAll(this.slot.disk, firstVisible(visible, after), this.model.options.disk)
    return { after, disk: random.integer(0, survivors.length - 1) }
  }

  /** Draws a timer's delay, favoring the two ends of its range. */
  private arm(random: RandomStream): Arm {
    return ([minMs, maxMs]) => {
      const minUs = minDelayUs(minMs)
      const maxUs = Math.max(minUs, Math.round(maxMs * 1000))
      const spanUs = minUs === maxUs ? minUs : random.choose([minUs, maxUs, random.integer(minUs, maxUs)])
      const dueUs = this.timeUs + trueSpanUs(this.slot.clock, spanUs)
      return { dueUs, fromUs: this.clockUs + minUs, order: this.armed++ }
    }
  }
}
