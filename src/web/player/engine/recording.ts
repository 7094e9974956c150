/** Holds the steps of the run in the player, with what the scrubber and the verdict need to know about them. */
import { nodeHue } from '../../../core/draw/figure/hues.ts'
import { chronicleAt } from '../../../core/draw/live/chronicle.ts'
import { sendRequest } from '../../../core/draw/live/liveActions.ts'
import { followStep, observerOf } from '../../../core/draw/observed/observedTiles.ts'
import type { Taken } from '../../../core/run/playback.ts'
import type { Run } from '../../../core/scenario/session.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import { isPartitioned } from '../../../core/world/faults/links.ts'
import type { Model } from '../../../core/world/model.ts'
import type { AnyProperty } from '../../../core/world/property.ts'
import { defaultProperties } from '../../../core/world/protocol.ts'
import type { World } from '../../../core/world/world.ts'
import type { History, Stretch, Violation } from '../messages.ts'
import { isBlockingFault, newViolations } from './violations.ts'

/** Older stretches are left off the scrubber. */
const MAX_STRETCHES = 120

export class Recording {
  readonly model: Model
  readonly worlds: World[]
  readonly moments: StepRecord[] = []
  readonly properties: readonly AnyProperty[]
  readonly takesRequests: boolean
  violations: readonly Violation[] = []
  private lanes: Stretch[][]
  private partitions: History['partitions'] = []
  /** The steps at which a fault may have blocked a node. */
  private faultSteps: number[] = []

  constructor(
    private readonly run: Run,
    alsoWatched: readonly string[],
    ignored: readonly string[] = [],
  ) {
    const { model, worlds, moments } = run
    const defaults = defaultProperties(model).filter(
      ({ name, judge }) =>
        !ignored.includes(name) && (alsoWatched.length === 0 || judge.kind !== 'nonBlocking'),
    )
    this.model = model
    this.properties = model.properties.filter(
      (one) => defaults.includes(one) || alsoWatched.includes(one.name),
    )
    this.takesRequests =
      observerOf(model)?.picture.request !== undefined || typeof sendRequest(model, worlds[0]!) !== 'string'
    this.worlds = [worlds[0]!]
    this.lanes = model.cluster.names.map(() => [])
    this.note()
    for (const [i, moment] of moments.entries()) this.push({ kind: 'applied', world: worlds[i + 1]!, moment })
  }

  get steps(): number {
    return this.moments.length
  }

  get origin(): Run['origin'] {
    return this.run.origin
  }

  get history(): History {
    return {
      lanes: this.lanes.map((lane) => lane.slice(-MAX_STRETCHES)),
      partitions: this.partitions.slice(-MAX_STRETCHES),
      violations: this.violations.map(({ step }) => step),
    }
  }

  /** Returns a copy of the first `at` steps. */
  upTo(at: number): Run {
    return { ...this.run, worlds: this.worlds.slice(0, at + 1), moments: this.moments.slice(0, at) }
  }

  push(taken: Taken): void {
    const before = this.worlds.at(-1)!
    followStep(this.model, before, taken.moment, taken.world)
    const isNew = (name: string | null): boolean => this.violations.every(({ property }) => property !== name)
    const unbroken = this.properties.filter(({ name }) => isNew(name))
    if (isBlockingFault(taken.moment)) this.faultSteps.push(this.steps + 1)
    const caused = newViolations(this.model, unbroken, before, taken, this.faultSteps.length > 0)
    const found = caused.filter(({ property }) => isNew(property))
    this.worlds.push(taken.world)
    const step = this.moments.push(taken.moment)
    this.violations = [...this.violations, ...found.map((one) => ({ ...one, step }))]
    this.note()
  }

  /** Discards everything after the step `at`. */
  truncate(at: number): void {
    this.worlds.length = at + 1
    this.moments.length = at
    this.violations = this.violations.filter(({ step }) => step <= at)
    this.faultSteps = this.faultSteps.filter((step) => step <= at)
    this.lanes = this.lanes.map((lane) => lane.filter(({ from }) => from <= at))
    this.partitions = this.partitions.filter(({ from }) => from <= at)
  }

  /** Adds the latest state to the history. */
  private note(): void {
    const from = this.steps
    for (const [i, node] of chronicleAt(this, from).nodes.entries()) {
      const { mood } = node
      const look = mood === 'down' || mood === 'paused' || mood === 'leads' ? mood : 'plain'
      const [last, hue] = [this.lanes[i]!.at(-1), nodeHue(node)]
      if (last?.look !== look || last.hue !== hue) this.lanes[i]!.push({ from, hue, look })
    }
    const isOn = isPartitioned(this.worlds[from]!)
    if (isOn !== (this.partitions.at(-1)?.isOn ?? false))
      this.partitions = [...this.partitions, { from, isOn }]
  }
}
