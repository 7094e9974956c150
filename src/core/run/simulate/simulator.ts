/** The discrete-event simulator, which applies the earliest pending event or injects a seeded fault. */

import type { Value } from '../../base/canonical.ts'
import { type RandomStream, randomStream } from '../../base/random.ts'
import type { Verdict } from '../../base/verdict.ts'
import type { Event } from '../../node/node.ts'
import { allOutcomes } from '../../world/allOutcomes.ts'
import { begin } from '../../world/apply.ts'
import type { Choice, Parcel } from '../../world/choice.ts'
import { type StepRecord, sameParcel } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import type { AnyProperty } from '../../world/property.ts'
import { STRATEGIES, strategyReplacements } from '../../world/strategies.ts'
import { localUs, type World } from '../../world/world.ts'
import { drawBoot } from '../bootChoices.ts'
import type { Due } from '../due.ts'
import { NO_THROW } from '../judgeRun.ts'
import { Occurrences, tracksOccurrences } from '../occurrences.ts'
import { Attack } from './attack.ts'
import {
  crashableNodeOf,
  type FaultPlan,
  type FuzzStrategy,
  type Planned,
  type PlannedRequest,
  planOf,
} from './faultPlan.ts'
import { lateMessages } from './lateMessages.ts'
import type { SimulationBackend } from './mutableState.ts'
import type { RecordedStep } from './recordedStep.ts'
import { type Division, divideWork } from './rounds/divideWork.ts'
import { Rounds } from './rounds/rounds.ts'
import type { SimulationControl } from './rounds/simulationControl.ts'

/** The seed, length, faults and client requests of a run. */
export interface SimulateOptions {
  /** The seed, which determines the whole run. Default: the model's. */
  readonly seed?: number
  /** The state to start from. Default: the model's initial state. */
  readonly from?: World
  /** The duration of the run, in virtual milliseconds. Default: 10,000. */
  readonly untilMs?: number
  /** The maximum number of steps. This limit ends runs that never become quiescent. Default: 10,000. */
  readonly maxSteps?: number
  /** The faults to inject, such as `{ untilMs: 1000, loss: 0.2, crashes: 2 }`. Default: none. */
  readonly faults?: FaultPlan
  /** The client requests to send, each as `{ atMs, client, to, body }`. */
  readonly requests?: readonly PlannedRequest[]
  /**
   * How `faults` are placed. Default: `swarm`. With `rounds`, their numbers are upper limits, and the rounds
   * decide when to issue the requests that are due before the faults end. Each client's requests keep their
   * order, but after an error reply they may go to another node of the same role.
   */
  readonly strategy?: FuzzStrategy
}

/** The options that only the fuzzer sets. */
export interface SimulatorOptions extends SimulateOptions {
  /**
   * The invariants to check, if the caller ignores all other properties. A run in rounds then ends as soon as
   * all of them are violated, or when the nodes only repeat themselves after the repair.
   */
  readonly onlyInvariants?: readonly string[]
}

/** A completed run: its trace, a record of each step, and a verdict for each property. */
export interface Simulation {
  readonly model: Model
  /** The state before the first step. */
  readonly first: World
  /** The final state. Intermediate states are not stored. */
  readonly last: World
  /** The steps that were taken, which `replay` can repeat. */
  readonly trace: readonly Choice[]
  /** What each step did: its messages, outputs and writes. */
  readonly moments: readonly StepRecord[]
  readonly verdicts: readonly Verdict<Choice>[]
  /** The limit that ended the run early, or null. */
  readonly stopped: string | null
}

export const DEFAULT_UNTIL_MS = 10_000

/** The bound reported in the verdicts of a single run. */
export const BOUND = { driver: 'simulate', runs: 1, budgets: [] } as const

/**
 * The maximum number of fabricated messages per run. Without a limit, fabricated messages could keep
 * triggering each other forever.
 */
const MAX_FABRICATED = 20

export class Simulator {
  private readonly model: Model
  private readonly random: {
    readonly network: RandomStream
    readonly crash: RandomStream
    readonly pick: RandomStream
    readonly lies: RandomStream
  }
  private readonly plan: Planned[]
  private readonly inRounds: Division['inRounds']
  private readonly trace: Choice[] = []
  private readonly records: RecordedStep[] = []
  private readonly broken = new Map<string, { why: string; steps: number }>()
  /** For each invariant that couldn't judge some state, the first reason. */
  private readonly undecided = new Map<string, string>()
  private readonly occurrences: Occurrences | null
  /** The invariants, which are checked after every step. */
  private readonly always: {
    readonly name: string
    readonly judge: AnyProperty['judge'] & { readonly kind: 'always' | 'atRest' }
    readonly fold: number
    /**
     * The fold that was last checked. Most steps leave the fold unchanged, in which case the check is
     * skipped.
     */
    judged?: Value
  }[] = []
  private readonly startUs: number
  private readonly first: World
  private readonly backend: SimulationBackend
  private stopped: string | null = null
  private fabricated = 0
  /** The messages that have been duplicated, and not delivered since. */
  private duplicated: Parcel[] = []
  /** The number of messages and timers processed so far that count toward `crashAfter`. */
  private processed = 0
  /** The first state, with the picks that this run has drawn for `start`. */
  private booted: World

  constructor(
    model: Model,
    private readonly options: SimulatorOptions,
    makeBackend: (model: Model, first: World, draw: (arity: number) => number) => SimulationBackend,
  ) {
    const seed = options.seed ?? model.options.seed
    this.model = {
      ...model,
      options: { ...model.options, wire: model.options.wire === 'fifo' ? 'fifo' : 'bag', seed },
    }
    for (const [fold, { name, judge }] of model.properties.entries())
      if (judge.kind === 'always') this.always.push({ name, judge, fold })
    this.occurrences = tracksOccurrences(model) ? new Occurrences(model) : null
    this.random = {
      network: randomStream(seed, 'faults of the network'),
      crash: randomStream(seed, 'crashes inside'),
      pick: randomStream(seed, 'picks'),
      lies: randomStream(seed, 'lies'),
    }
    const boot = options.from === undefined ? begin(this.model) : { world: options.from, moments: [] }
    const threw = boot.moments.find((step) => step.threw !== null)?.threw
    if (threw) this.broken.set(NO_THROW, { why: threw.message, steps: 0 })
    this.first = boot.world
    this.booted = boot.world
    this.startUs = this.first.timeUs
    this.backend = makeBackend(this.model, this.first, (arity) => this.random.pick.integer(0, arity - 1))
    const { timed, inRounds } = divideWork(options, options.untilMs ?? DEFAULT_UNTIL_MS)
    this.plan = planOf(this.model, timed, this.startUs)
    this.inRounds = inRounds
  }

  /** The number of choices applied so far. */
  get steps(): number {
    return this.trace.length
  }

  run(): Simulation {
    const { untilMs = DEFAULT_UNTIL_MS, maxSteps = 10_000 } = this.options
    const endUs = this.startUs + untilMs * 1000
    this.judge()
    const boot = drawBoot(this.model, this.first, (arity) => this.random.pick.integer(0, arity - 1))
    if (boot !== null && this.take(boot)) this.booted = this.backend.finish()
    const hasEnded = this.playRounds(endUs, maxSteps)
    const react = this.reaction()
    let reacted = 0
    while (!hasEnded) {
      while (react !== null && reacted < this.steps && this.steps < maxSteps)
        react(this.records[reacted++]!.toRecord())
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
    if (threw !== undefined) verdicts.unshift(this.violation(NO_THROW, threw))
    let steps: readonly StepRecord[] | null = null
    return {
      model,
      first,
      last: this.backend.finish(),
      trace,
      stopped,
      verdicts,
      get moments() {
        steps ??= records.map((step) => step.toRecord())
        return steps
      },
    }
  }

  /** Returns the function that injects faults as soon as a step has sent its messages, if the plan has any. */
  private reaction(): ((step: StepRecord) => void) | null {
    const { attack = false, lateMs = 0, untilMs = 0 } = this.options.faults ?? {}
    if (!attack && lateMs === 0) return null
    const attacker = attack
      ? new Attack(this.model, this.booted, this.backend, (choice) => this.take(choice))
      : null
    const delaysOf = lateMessages(this.model, lateMs)
    return (step) => {
      attacker?.after(step)
      if (lateMs > 0 && step.timeUs <= this.startUs + untilMs * 1000)
        for (const choice of delaysOf(step)) this.take(choice)
    }
  }

  /** Plays the rounds, if that is the strategy. Returns true if the rest of the run isn't needed. */
  private playRounds(endUs: number, maxSteps: number): boolean {
    const { inRounds, options, plan } = this
    if (inRounds === null) return false
    const { onlyInvariants } = options
    while (plan[0]?.atUs === this.startUs) this.take(plan.shift()!.choice)
    const isDecided = () => this.broken.size > 0 && onlyInvariants?.every((name) => this.broken.has(name))
    const control: SimulationControl = {
      model: this.model,
      timeUs: () => this.backend.timeUs,
      isOver: () => this.trace.length >= maxSteps || isDecided() === true,
      pending: () => this.pending(),
      take: (choice) => this.trace.length < maxSteps && this.take(choice),
      takeEvent: (choice, dueUs) => this.takeEvent(choice, dueUs, inRounds.faults),
    }
    const rounds = new Rounds(control, inRounds.faults, inRounds.requests)
    rounds.play()
    if (onlyInvariants === undefined || plan.some(({ choice }) => choice.kind === 'request')) return false
    rounds.settle(endUs)
    return true
  }

  /** Yields the pending events in order, and sorts them only if the first one isn't enough. */
  private *pending(): Generator<Due> {
    const earliest = this.backend.earliest()
    if (earliest === undefined) return
    yield earliest
    yield* this.backend.due().slice(1)
  }

  private takeEvent(event: Choice, dueUs: number, faults: FaultPlan): StepRecord | null {
    const mayLie = event.kind === 'deliver' && dueUs <= this.startUs + faults.untilMs * 1000
    const choice = mayLie ? this.withLies(event, faults) : event
    return this.takeWithValidPicks(choice, dueUs) ? this.records.at(-1)!.toRecord() : null
  }

  /** Applies the next event due by `untilUs`, possibly with a fault. Returns false if there is none. */
  private takeDue(earliest: Due, untilUs: number): boolean {
    if (earliest.dueUs > untilUs) return false
    if (this.takeWithValidPicks(this.withFaults(earliest.choice, earliest.dueUs), earliest.dueUs)) return true
    // The handler refused the event, so defer it and apply the next one that is possible.
    for (const { choice, dueUs } of this.backend.due().slice(1)) {
      if (dueUs > untilUs) return false
      if (this.takeWithValidPicks(this.withFaults(choice, dueUs), dueUs)) return true
    }
    return false
  }

  /** Applies a choice. If the handler refuses the random picks, retries with picks that it accepts. */
  private takeWithValidPicks(choice: Choice, dueUs: number): boolean {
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

  private isSubjectToFaults({ from, to }: Parcel): boolean {
    return (
      !this.options.faults?.sparesClients || [from, to].every((name) => this.model.nodes[name] !== undefined)
    )
  }

  private withFaults(due: Choice, dueUs: number): Choice {
    const faults = this.options.faults
    if (faults === undefined || dueUs > this.startUs + faults.untilMs * 1000) return due
    const choice = due.kind === 'deliver' ? this.withLies(due, faults) : due
    // The rounds have ended with a repair, which only the Byzantine nodes outlast.
    if (this.inRounds !== null) return choice
    const toNode = choice.kind === 'deliver' && this.model.nodes[choice.parcel.to] !== undefined
    if (choice.kind === 'deliver' && this.isSubjectToFaults(choice.parcel)) {
      if (this.random.network.chance(faults.loss ?? 0)) return { kind: 'drop', parcel: choice.parcel }
      if (this.random.network.chance(faults.duplicate ?? 0)) this.duplicate(choice.parcel)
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

  /**
   * Duplicates a message, at most once between two of its deliveries. A message that is waiting for a paused
   * node or a refusing handler is tried again at every step, so its duplicates would multiply exponentially.
   */
  private duplicate(message: Parcel): void {
    if (this.duplicated.some((other) => sameParcel(other, message))) return
    if (this.take({ kind: 'duplicate', parcel: message })) this.duplicated.push(message)
  }

  /** Randomly replaces or withholds a message from a Byzantine node, or sends an extra one. */
  private withLies(
    due: Choice & { kind: 'deliver' },
    { lies = 0, strategies = STRATEGIES }: FaultPlan,
  ): Choice {
    const { parcel } = due
    const { from: node, to } = parcel
    const { byzantine } = this.backend
    const rng = this.random.lies
    if (!byzantine.traitors.includes(node) || !rng.chance(lies) || strategies.length === 0) return due
    const strategy = rng.choose(strategies)
    const bodies = strategyReplacements(strategy, this.model, byzantine, parcel)
    if (bodies.length === 0) return due
    const fabricated = strategy === 'replay' || strategy === 'forge'
    if (fabricated && ++this.fabricated > MAX_FABRICATED) return due
    const body = strategy === 'equivocate' ? this.versionFor(to, parcel, bodies) : rng.choose(bodies)
    if (body === parcel.body) return due
    const lie: Choice = { kind: 'lie', node, to, instead: fabricated ? null : parcel, body }
    if (body === null) return lie
    this.take(lie)
    return fabricated ? due : { ...due, parcel: { ...parcel, body } }
  }

  /**
   * Returns the version of a message that `to` receives, which may be the original. The selection depends
   * only on the seed and the receiver, so all Byzantine nodes treat a given receiver the same way throughout
   * a run.
   */
  private versionFor(to: string, message: Parcel, others: readonly (Parcel['body'] | null)[]) {
    const sides = [message.body, ...others]
    const side = randomStream(this.model.options.seed, `lies to ${to}`).integer(0, 1_000_000)
    return sides[side % sides.length]!
  }

  /** Applies a choice with random picks. Returns false if it is not possible. */
  private take(choice: Choice): boolean {
    const step = this.backend.take(choice)
    if (step === null) return false
    this.trace.push(step.choice)
    this.records.push(step)
    this.occurrences?.addChoice(step.choice)
    if (choice.kind === 'deliver' && this.duplicated.length > 0)
      this.duplicated = this.duplicated.filter((message) => !sameParcel(message, choice.parcel))
    if (step.threw !== null && !this.broken.has(NO_THROW))
      this.broken.set(NO_THROW, { why: step.threw.message, steps: this.trace.length })
    this.judge()
    this.crashIfPlanned(choice)
    return true
  }

  /** Crashes the node that has just processed `choice`, if `crashAfter` schedules a crash at this point. */
  private crashIfPlanned(choice: Choice): void {
    const { faults } = this.options
    if (faults?.crashAfter === undefined) return
    const node = crashableNodeOf(this.model, faults, choice)
    if (node === null || !faults.crashAfter.includes(++this.processed)) return
    const { timeUs } = this.records.at(-1)!.toRecord()
    if (timeUs >= this.startUs + faults.untilMs * 1000) return
    const { crash } = this.random
    if (!this.take({ kind: 'crash', node, disk: crash.integer(0, 7) })) return
    // Messages to a node that is down are lost, so the node receives the messages in flight only if it
    // restarts immediately. Rounds don't follow the plan, so they can't schedule a restart.
    if (this.inRounds !== null || crash.chance(0.5)) this.take({ kind: 'restart', node })
    else this.schedule(timeUs + crash.integer(1, faults.downMs ?? 500) * 1000, { kind: 'restart', node })
  }

  private judge(): void {
    this.occurrences?.addFolds(this.backend.folds)
    for (const property of this.always) {
      const { name, judge } = property
      const fold = this.backend.folds[property.fold]!
      if (fold === property.judged || this.broken.has(name)) continue
      property.judged = fold
      const why = judge.broken(fold, this.model.cluster)
      if (why !== null) this.broken.set(name, { why, steps: this.trace.length })
      const undecided = judge.undecided?.(fold) ?? null
      if (undecided !== null && !this.undecided.has(name)) this.undecided.set(name, undecided)
    }
  }

  /** Returns the verdict on a property, or null if a single run cannot check it. */
  private verdict(property: AnyProperty, i: number): Verdict<Choice> | null {
    const broken = this.broken.get(property.name) ?? this.violationAtEnd(property, i)
    if (broken !== null) return this.violation(property.name, broken)
    const { kind } = property.judge
    const budget = kind === 'always' ? (this.undecided.get(property.name) ?? null) : this.stopped
    if (budget !== null) return { kind: 'gaveUp', property: property.name, budget, bound: BOUND }
    if (kind === 'nonBlocking' || kind === 'sometimes') return null
    const isExcused = property.judge.excused?.(this.backend.folds[i]!) ?? false
    const bound = isExcused ? { ...BOUND, excused: 1 } : BOUND
    const neverAtRest = kind === 'atRest' && this.backend.earliest() !== undefined
    return {
      kind: 'held',
      property: property.name,
      bound,
      ...(neverAtRest && { neverAtRest }),
      ...this.occurrences?.field,
    }
  }

  private violation(property: string, { why, steps }: { why: string; steps: number }): Verdict<Choice> {
    return { kind: 'broken', property, why, trace: this.trace.slice(0, steps), bound: BOUND }
  }

  /**
   * Checks the properties that apply at the end of a run: `eventually`, `afterRepair` and, if the run is
   * quiescent, `atRest`. Nothing is checked if the step limit cut the run short.
   */
  private violationAtEnd(property: AnyProperty, i: number): { why: string; steps: number } | null {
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
    const index = this.plan.findIndex((entry) => entry.atUs > atUs)
    this.plan.splice(index < 0 ? this.plan.length : index, 0, { atUs, choice })
  }
}
