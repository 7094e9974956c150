/** Simulator: a run in virtual time, chosen by a seed. What is due first happens, or a fault happens instead. */

import type { Value } from '../../base/canonical.ts'
import { type RandomStream, randomStream } from '../../base/random.ts'
import type { Verdict } from '../../base/verdict.ts'
import type { Event } from '../../node/node.ts'
import { allOutcomes } from '../../world/allOutcomes.ts'
import { begin } from '../../world/apply.ts'
import type { Choice, Parcel } from '../../world/choice.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import type { AnyProperty } from '../../world/property.ts'
import { insteadBy, STRATEGIES } from '../../world/strategies.ts'
import { localUs, type World } from '../../world/world.ts'
import type { Due } from '../due.ts'
import { NO_THROW } from '../judgeRun.ts'
import { type FaultPlan, type Planned, type PlannedRequest, planOf } from './faultPlan.ts'
import type { SimulationBackend } from './mutableWorld.ts'
import type { RecordedStep } from './recordedStep.ts'

/** The seed of a run, its length, its faults, and what clients ask. */
export interface SimulateOptions {
  readonly seed?: number
  /** Where to begin; the first world of the model by default. */
  readonly from?: World
  /** When the run ends, in virtual milliseconds from where it began. Default: 10,000. */
  readonly untilMs?: number
  /** Ends a run that never comes to rest. Default: 10,000. */
  readonly maxSteps?: number
  readonly faults?: FaultPlan
  /** Requests of clients: when, by whom, to whom. */
  readonly requests?: readonly PlannedRequest[]
}

/** A run: its steps, what was to be seen of each, and a verdict for each property. */
export interface Simulation {
  readonly model: Model
  /** The worlds before the first step and after the last. The others are not kept. */
  readonly first: World
  readonly last: World
  readonly trace: readonly Choice[]
  readonly moments: readonly StepRecord[]
  readonly verdicts: readonly Verdict<Choice>[]
  /** Which budget ended the run before its time, or null. */
  readonly stopped: string | null
}

/** What a single run covers. */
export const BOUND = { driver: 'simulate', runs: 1, budgets: [] } as const

/** How many messages traitors may make up in one run. Without a limit, each could lead to another. */
const MAX_UNASKED = 20

export class Simulator {
  private readonly model: Model
  private readonly random: {
    readonly network: RandomStream
    readonly crash: RandomStream
    readonly pick: RandomStream
    readonly lies: RandomStream
  }
  private readonly plan: Planned[]
  private readonly trace: Choice[] = []
  private readonly records: RecordedStep[] = []
  private readonly broken = new Map<string, { why: string; steps: number }>()
  /** What has to hold after every choice. */
  private readonly always: {
    readonly name: string
    readonly judge: AnyProperty['judge'] & { readonly kind: 'always' | 'atRest' }
    readonly fold: number
    /** The fold that was judged last. Most steps leave it as it is. */
    judged?: Value
  }[] = []
  private readonly startUs: number
  private readonly first: World
  private readonly backend: SimulationBackend
  private stopped: string | null = null
  private unasked = 0

  constructor(
    model: Model,
    private readonly options: SimulateOptions,
    makeBackend: (model: Model, first: World, draw: (arity: number) => number) => SimulationBackend,
  ) {
    const seed = options.seed ?? model.options.seed
    this.model = {
      ...model,
      options: { ...model.options, wire: model.options.wire === 'fifo' ? 'fifo' : 'bag', seed },
    }
    for (const [fold, { name, judge }] of model.properties.entries())
      if (judge.kind === 'always') this.always.push({ name, judge, fold })
    this.random = {
      network: randomStream(seed, 'faults of the network'),
      crash: randomStream(seed, 'crashes inside'),
      pick: randomStream(seed, 'picks'),
      lies: randomStream(seed, 'lies'),
    }
    const boot = options.from === undefined ? begin(this.model) : { world: options.from, moments: [] }
    const threw = boot.moments.find((moment) => moment.threw !== null)?.threw
    if (threw) this.broken.set(NO_THROW, { why: threw.message, steps: 0 })
    this.first = boot.world
    this.startUs = this.first.timeUs
    this.backend = makeBackend(this.model, this.first, (arity) => this.random.pick.integer(0, arity - 1))
    this.plan = planOf(this.model, options, this.startUs)
  }

  /** How many choices were carried out so far. */
  get steps(): number {
    return this.trace.length
  }

  run(): Simulation {
    const { untilMs = 10_000, maxSteps = 10_000 } = this.options
    const endUs = this.startUs + untilMs * 1000
    this.judge()
    for (;;) {
      if (this.trace.length >= maxSteps) {
        this.stopped = `${maxSteps} steps`
        break
      }
      const planned = this.plan[0]
      const due = this.backend.earliest()
      const untilUs = Math.min(planned?.atUs ?? endUs, endUs)
      if (due === undefined && planned === undefined) break
      if (due !== undefined && this.takeDue(due, untilUs)) continue
      if (planned === undefined || planned.atUs > endUs) break
      this.plan.shift()
      this.take({ kind: 'wait', untilUs: planned.atUs })
      this.take(planned.choice)
    }
    const { model, first, trace, records, stopped } = this
    const threw = this.broken.get(NO_THROW)
    const verdicts = model.properties.map((p, i) => this.verdict(p, i)).filter((v) => v !== null)
    if (threw !== undefined) verdicts.unshift(this.brokenBy(NO_THROW, threw))
    let moments: readonly StepRecord[] | null = null
    return {
      ...{ model, first, last: this.backend.finish(), trace, stopped, verdicts },
      get moments() {
        moments ??= records.map((step) => step.moment())
        return moments
      },
    }
  }

  /** Lets the next thing happen that is due by then, perhaps with a fault. Returns false if nothing is due. */
  private takeDue(earliest: Due, untilUs: number): boolean {
    if (earliest.dueUs > untilUs) return false
    if (this.takeSomehow(this.withFaults(earliest.choice, earliest.dueUs), earliest.dueUs)) return true
    // A handler refused it, so it waits, and the next one that is possible now goes first.
    for (const { choice, dueUs } of this.backend.due().slice(1)) {
      if (dueUs > untilUs) return false
      if (this.takeSomehow(this.withFaults(choice, dueUs), dueUs)) return true
    }
    return false
  }

  /** Carries a choice out. If the handler refuses the random picks, others are tried that it accepts. */
  private takeSomehow(choice: Choice, dueUs: number): boolean {
    if (this.take(choice)) return true
    if (!this.backend.refusedPicks || (choice.kind !== 'deliver' && choice.kind !== 'fire')) return false
    const { nodes, timeUs } = this.backend.finish()
    const node = choice.kind === 'deliver' ? choice.parcel.to : choice.node
    const event: Event =
      choice.kind === 'deliver'
        ? { kind: 'receive', ...choice.parcel }
        : { kind: 'timer', timer: choice.timer, arg: choice.arg }
    const nowUs = localUs(nodes[node]!.clock, Math.max(timeUs, dueUs))
    const possible = allOutcomes(this.model, node, nodes[node]!, event, nowUs, false)
    if (possible.length === 0) return false
    const { picks = [] } = this.random.pick.choose(possible).handlerPath
    return this.take({ ...choice, picks })
  }

  private mayBeHit({ from, to }: Parcel): boolean {
    return (
      !this.options.faults?.sparesClients || [from, to].every((name) => this.model.nodes[name] !== undefined)
    )
  }

  private withFaults(due: Choice, dueUs: number): Choice {
    const faults = this.options.faults
    if (faults === undefined || dueUs > this.startUs + faults.untilMs * 1000) return due
    const choice = due.kind === 'deliver' ? this.withLies(due, faults) : due
    const toNode = choice.kind === 'deliver' && this.model.nodes[choice.parcel.to] !== undefined
    if (choice.kind === 'deliver' && this.mayBeHit(choice.parcel)) {
      if (this.random.network.chance(faults.loss ?? 0)) return { kind: 'drop', parcel: choice.parcel }
      if (this.random.network.chance(faults.duplicate ?? 0))
        this.take({ kind: 'duplicate', parcel: choice.parcel })
    }
    const node = toNode ? choice.parcel.to : choice.kind === 'fire' ? choice.node : null
    if (
      node === null ||
      !(faults.mayCrash?.includes(node) ?? true) ||
      !this.random.crash.chance(faults.crashInside ?? 0)
    )
      return choice
    if (choice.kind !== 'deliver' && choice.kind !== 'fire') return choice
    const { downMs = 500 } = faults
    this.schedule(dueUs + this.random.crash.integer(1, downMs) * 1000, { kind: 'restart', node })
    return {
      ...choice,
      crash: { after: this.random.crash.integer(0, 5), disk: this.random.crash.integer(0, 7) },
    }
  }

  /** Replaces the message of a traitor by a lie, or by nothing. */
  private withLies(
    due: Choice & { kind: 'deliver' },
    { lies = 0, strategies = STRATEGIES }: FaultPlan,
  ): Choice {
    const { parcel } = due
    const { from: node, to } = parcel
    const { treason } = this.backend
    const dice = this.random.lies
    if (!treason.traitors.includes(node) || !dice.chance(lies) || strategies.length === 0) return due
    const strategy = dice.choose(strategies)
    const bodies = insteadBy(strategy, this.model, treason, parcel)
    if (bodies.length === 0) return due
    const unasked = strategy === 'replay' || strategy === 'forge'
    if (unasked && ++this.unasked > MAX_UNASKED) return due
    const body = strategy === 'equivocate' ? this.toldTo(to, parcel, bodies) : dice.choose(bodies)
    if (body === parcel.body) return due
    const lie: Choice = { kind: 'lie', node, to, instead: unasked ? null : parcel, body }
    if (body === null) return lie
    this.take(lie)
    return unasked ? due : { ...due, parcel: { ...parcel, body } }
  }

  /** All traitors tell a receiver the same version throughout a run: the truth, or one of the others. */
  private toldTo(to: string, parcel: Parcel, others: readonly (Parcel['body'] | null)[]) {
    const sides = [parcel.body, ...others]
    const side = randomStream(this.model.options.seed, `lies to ${to}`).integer(0, 1_000_000)
    return sides[side % sides.length]!
  }

  /** Carries a choice out with random picks. Returns false if it is not possible. */
  private take(choice: Choice): boolean {
    const step = this.backend.take(choice)
    if (step === null) return false
    this.trace.push(step.choice)
    this.records.push(step)
    if (step.threw !== null && !this.broken.has(NO_THROW))
      this.broken.set(NO_THROW, { why: step.threw.message, steps: this.trace.length })
    this.judge()
    return true
  }

  private judge(): void {
    for (const property of this.always) {
      const { name, judge } = property
      const fold = this.backend.folds[property.fold]!
      if (fold === property.judged || this.broken.has(name)) continue
      property.judged = fold
      const why = judge.broken(fold, this.model.cluster)
      if (why !== null) this.broken.set(name, { why, steps: this.trace.length })
    }
  }

  /** Null for a property that a single run cannot judge. */
  private verdict(property: AnyProperty, i: number): Verdict<Choice> | null {
    const broken = this.broken.get(property.name) ?? this.atTheEnd(property, i)
    if (broken !== null) return this.brokenBy(property.name, broken)
    const { kind } = property.judge
    if (this.stopped !== null && kind !== 'always')
      return { kind: 'gaveUp', property: property.name, budget: this.stopped, bound: BOUND }
    if (kind === 'nonBlocking' || kind === 'sometimes') return null
    const isExcused = property.judge.excused?.(this.backend.folds[i]!) ?? false
    return { kind: 'held', property: property.name, bound: isExcused ? { ...BOUND, excused: 1 } : BOUND }
  }

  private brokenBy(property: string, { why, steps }: { why: string; steps: number }): Verdict<Choice> {
    return { kind: 'broken', property, why, trace: this.trace.slice(0, steps), bound: BOUND }
  }

  /** `atRest` is judged where the run came to rest; `afterRepair` at the end, if the run was long enough to repair. */
  private atTheEnd(property: AnyProperty, i: number): { why: string; steps: number } | null {
    const steps = this.trace.length
    if (this.stopped !== null) return null
    if (property.judge.kind === 'atRest' && this.backend.earliest() === undefined) {
      const why = property.judge.broken(this.backend.folds[i]!, this.model.cluster)
      return why === null ? null : { why, steps }
    }
    if (property.judge.kind === 'eventually')
      return property.judge.met(this.backend.folds[i]!, this.model.cluster)
        ? null
        : { why: property.judge.why, steps }
    if (property.judge.kind !== 'afterRepair') return null
    const open = property.judge.open(this.backend.folds[i]!, this.model.cluster)[0]
    return open === undefined ? null : { why: open.why, steps }
  }

  private schedule(atUs: number, choice: Choice): void {
    const place = this.plan.findIndex((entry) => entry.atUs > atUs)
    this.plan.splice(place < 0 ? this.plan.length : place, 0, { atUs, choice })
  }
}
