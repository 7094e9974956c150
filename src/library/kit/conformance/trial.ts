/** One conformance run: plays the moves of an environment and reports the node's effects to the monitor. */
import { canonicalJson, canonicalText, type Json } from '../../../core/base/canonical.ts'
import { ownValue } from '../../../core/base/ownValue.ts'
import { grouped } from '../../../core/base/text/localizableText.ts'
import { imageAfter } from '../../../core/node/diskImage.ts'
import type { Body, Effect, Event, Message, OperationId } from '../../../core/node/node.ts'
import { tags } from '../../../core/node/signatures.ts'
import type { HandlerError } from '../../../core/node/step.ts'
import type { Model } from '../../../core/world/model.ts'
import type { NodeSlot } from '../../../core/world/world.ts'
import type { TaskRule } from '../failure/checkFailure.ts'
import { Draws, type Seed } from './random.ts'
import { mismatch, type Shapes } from './shapes.ts'
import type { Flag } from './soloModel.ts'
import { type Crashes, type HandlerStep, SoloNode } from './soloNode.ts'
import {
  type Environment,
  type Move,
  move,
  type NodeIdentity,
  type Specification,
  type Trial,
} from './specification.ts'

/** What all runs of one specification share. */
export interface ConformanceContext {
  readonly specification: Specification
  modelOf(identity: NodeIdentity): Model
  /** Whether the current series combines disturbances, by interrupting moves and adding long runs. */
  overlaps: boolean
  /** The number of handler calls so far. */
  calls: number
  /** Like `calls`, but a call counts several times if the node's state is very large. */
  work: number
  /** The quotations of the rules that the monitor has applied. */
  readonly tested: Set<string>
  /** The types of the messages that the node has received. */
  readonly delivered: Set<string>
  /** The error that the specification itself has thrown. */
  readonly errors: unknown[]
  /** Replaces the result of each handler call. `moves` is the number of moves that have begun. */
  amend?: ((call: HandlerStep, moves: number) => NodeSlot) | undefined
}

/** One move as it was played. */
export interface TrialStep {
  readonly move: string
  /** The chosen option as JSON text. */
  readonly option: string
  /** The number of options after the chosen one. */
  readonly fromEnd: number
  readonly seed: Seed
  /** The handler calls of this step, counted from 0, during which the node crashes. */
  readonly crashesIn: readonly number[]
  /** Whether the node also crashes in the first handler that reveals or syncs something before its last sync. */
  readonly crashesIfRisky: boolean
  /** The risky point at which the node crashes, after it has passed that point `skips` times in this step. */
  readonly crashesAt?: { readonly point: string; readonly skips: number } | undefined
  /** Whether `trial.crash` does nothing in this step. Shrinking uses it to find out whether a crash matters. */
  readonly ignoresCrash?: boolean
  /** The number of interruptible inputs that the move delivers before it is interrupted. Default: all. */
  readonly interruptedAfter?: number | undefined
  /** The silence that follows the move. */
  readonly gapMs?: number
}

/** What happened to the node during one step. */
export interface StepEvents {
  crashes: number
  hasSynced: boolean
  /** Whether a handler truncated a log on the disk. */
  hasTruncated: boolean
  /** The risky points that the handlers passed, in order. */
  readonly risks: string[]
}

/** Thrown when the node breaks a rule. It isn't an `Error`, because shrinking needs no stack traces. */
export class Violation {
  constructor(
    /** The rule, or for a fault that no task allows, the reason why it is one. */
    readonly rule: TaskRule | string,
    readonly happened: string,
    readonly flag: Flag,
    readonly threw: HandlerError | null = null,
  ) {}
}

interface Duty {
  readonly rule: TaskRule
  readonly ms: number
  readonly ifQuiet: boolean
  sinceUs: number
}

/** The names of the moves that the driver adds. The parentheses keep them apart from an environment's own. */
export const [WAIT, REPEAT, CRASH, PROBE] = ['(wait)', '(repeat)', '(crash)', '(probe)'] as const
const LATE = '(late)'
/** The weights of those moves, as fractions of the total weight of the environment's own. */
const [WAIT_SHARE, REPEAT_SHARE, LATE_SHARE] = [0.2, 0.15, 0.4]
/** A timer is too busy if it fires this many times in a row at an average of more than once per millisecond. */
const BUSY_FIRINGS = 200
/**
 * Copying a large state dominates the cost of a call, so such an answer gets fewer runs instead of a timeout.
 * Sizes are in characters, which keeps the budget independent of the machine.
 */
const [LARGE_STATE, CHARACTERS_PER_CALL, CALLS_PER_MEASUREMENT] = [16_000, 2000, 64]
const SIGNATURES = tags(1)
const NO_SEED: Seed = { value: 0, simplified: [] }
/** Thrown through a move to end it early. */
const INTERRUPTION = Symbol('interruption')

type Input = readonly [from: string, body: Body]

export class RunningTrial implements Trial {
  /** The moves of the environment, and those together with the moves that the driver adds. */
  readonly ownMoves: Environment['moves']
  readonly moves: { readonly [name: string]: Move }
  /** The draws of `setup`. */
  readonly setupDraws: Draws
  /** The draws of the current step. */
  draws: Draws
  readonly identity: NodeIdentity
  readonly node: SoloNode
  /** The events of each step so far. */
  readonly events: StepEvents[] = []
  private readonly environment: Environment
  private readonly duties = new Map<string, Duty>()
  private readonly inputs = new Map<Input, OperationId | null>()
  /** The messages that interrupted moves have left in flight. */
  private readonly delayed = new Set<Input>()
  private readonly operations = new Map<string, number>()
  /** The step that is being played. */
  private step: TrialStep | null = null
  private crashesIfRisky = false
  private inputsBeforeInterruption: number | undefined
  private callsInStep = 0
  private callsInRun = 0
  private workPerCall = 1
  private isInHook = false
  /** The effect that the monitor is looking at. */
  private watched: { readonly body: Body; readonly to: string | null } | null = null

  constructor(
    private readonly context: ConformanceContext,
    seed: Seed,
  ) {
    const { specification, amend } = context
    this.setupDraws = new Draws(seed)
    this.draws = new Draws({ ...NO_SEED, value: seed.value + 1 })
    this.environment = specification.setup(this, this.setupDraws)
    this.identity = this.environment.identity
    this.node = new SoloNode(
      context.modelOf(this.identity),
      this.identity.self,
      amend && ((call) => amend(call, this.events.length)),
    )
    const own = this.environment.moves
    this.ownMoves = own
    const probe = this.environment.probe?.bind(this.environment)
    const total = Object.values(own).reduce((sum, { weight }) => sum + weight, 0) || 1
    const { waitsMs, duplicates } = specification
    this.moves = {
      ...own,
      ...(waitsMs.length > 0 && {
        [WAIT]: move(total * WAIT_SHARE, (random) => this.wait(random.choose(waitsMs))),
      }),
      ...(duplicates && { [REPEAT]: this.repeatMove(total * REPEAT_SHARE) }),
      ...(duplicates && context.overlaps && { [LATE]: this.lateMove(total * LATE_SHARE) }),
      ...(probe && { [PROBE]: move(1, probe) }),
    }
  }

  // `setup` may read the time before the node exists.
  get now(): number {
    return (this.node?.timeUs ?? 0) / 1000
  }

  get clock(): number {
    return (this.node?.clockUs ?? 0) / 1000
  }

  boot(boot: 'first' | 'restart'): void {
    this.handle({ kind: 'start', boot }, () => this.environment.started?.(boot))
  }

  play(step: TrialStep, option: unknown): void {
    this.draws = new Draws(step.seed)
    this.step = step
    this.events.push({ crashes: 0, hasSynced: false, hasTruncated: false, risks: [] })
    this.crashesIfRisky = step.crashesIfRisky
    this.callsInStep = 0
    this.inputsBeforeInterruption = step.interruptedAfter
    try {
      if (step.move === CRASH) this.crash()
      else this.moves[step.move]!.play(option, this.draws)
    } catch (thrown) {
      if (thrown !== INTERRUPTION) throw thrown
    }
    if (step.gapMs !== undefined) this.wait(step.gapMs)
    this.step = null
    this.crashesIfRisky = false
  }

  deliver(from: string, body: Body): OperationId | null {
    const isClient = !Object.hasOwn(this.node.model.nodes, from)
    if (this.isInterruptedAt(from, body)) {
      if (!isClient) this.delayed.add([from, canonicalJson(body) as Body])
      throw INTERRUPTION
    }
    const op = isClient ? Object.freeze({ client: from, n: (this.operations.get(from) ?? 0) + 1 }) : null
    if (op !== null) this.operations.set(from, op.n)
    const frozen = canonicalJson(body) as Body
    this.inputs.set([from, frozen], op)
    this.receive({ from, body: frozen, op }, false)
    return op
  }

  wait(ms: number): void {
    const { node } = this
    const untilUs = node.timeUs + Math.round(ms * 1000)
    // Each timer has its own allowance, because an answer may keep one timer per transaction.
    const allowed = BUSY_FIRINGS * Math.max(1, node.timerCount)
    let sinceUs = node.timeUs
    for (let fired = 1; ; fired++) {
      const next = node.nextTimer
      if (next === undefined || next.dueUs > untilUs) break
      const { timer, arg } = next
      this.advance(next.dueUs)
      this.handle({ kind: 'timer', timer, arg }, () => this.environment.fired?.(timer, arg))
      if (fired % allowed > 0) continue
      if (node.timeUs - sinceUs < BUSY_FIRINGS * 1000 - 1000)
        this.violate(
          'a node has to wait for replies, which take a few milliseconds, before it tries again',
          `timers such as ${timer} fired ${allowed} times in ${(node.timeUs - sinceUs) / 1000} ms`,
        )
      sinceUs = node.timeUs
    }
    this.advance(untilUs)
  }

  pause(ms: number): void {
    const spanUs = Math.round(ms * 1000)
    for (const duty of this.duties.values()) duty.sinceUs += spanUs
    this.node.pause(this.node.timeUs + spanUs)
  }

  setClock(byMs: number, rate?: readonly [number, number]): void {
    this.node.setClock(Math.round(byMs * 1000), rate ?? null)
  }

  crash(): void {
    if (this.step?.ignoresCrash) return
    this.node.crash(this.draws)
    this.restart()
  }

  sign(by: string, value: Json): string {
    return SIGNATURES.sign(by, canonicalText(value))
  }

  must(holds: boolean, rule: TaskRule, happened: string | (() => string)): void {
    this.context.tested.add(rule.says)
    if (!holds) this.violate(rule, typeof happened === 'string' ? happened : happened())
  }

  owes(duty: string, rule: TaskRule, ms: number, { ifQuiet = false } = {}): void {
    this.context.tested.add(rule.says)
    if (!this.duties.has(duty)) this.duties.set(duty, { rule, ms, ifQuiet, sinceUs: this.node?.timeUs ?? 0 })
  }

  done(duty: string | RegExp): void {
    if (typeof duty === 'string') this.duties.delete(duty)
    else for (const pending of this.duties.keys()) if (duty.test(pending)) this.duties.delete(pending)
  }

  private isInterruptedAt(from: string, body: Body): boolean {
    if (this.inputsBeforeInterruption === undefined || !this.environment.mayInterrupt?.(from, body))
      return false
    return this.inputsBeforeInterruption-- === 0
  }

  private repeatMove(weight: number): Move {
    return move(
      weight,
      () => this.deliverable(this.inputs.keys()),
      (input) => this.receive(this.messageOf(input), true),
    )
  }

  private lateMove(weight: number): Move {
    return move(
      weight,
      () => this.deliverable(this.delayed),
      (input) => {
        this.delayed.delete(input)
        this.deliver(...input)
      },
    )
  }

  private deliverable(inputs: Iterable<Input>): Input[] {
    return [...inputs].filter((input) => this.environment.mayRepeat?.(this.messageOf(input)) ?? true)
  }

  private messageOf(input: Input): Message {
    return { from: input[0], body: input[1], op: this.inputs.get(input) ?? null }
  }

  private receive(input: Message, isDuplicate: boolean): void {
    this.context.delivered.add(input.body.type)
    for (const duty of this.duties.values()) if (duty.ifQuiet) duty.sinceUs = this.node.timeUs
    this.handle({ kind: 'receive', ...input }, () => this.environment.received?.(input, isDuplicate))
  }

  /** Advances time, and fails at the earliest deadline that passes. */
  private advance(toUs: number): void {
    let missed: { readonly name: string; readonly duty: Duty; readonly dueUs: number } | null = null
    for (const [name, duty] of this.duties) {
      const dueUs = duty.sinceUs + Math.round(duty.ms * 1000)
      if (dueUs < (missed?.dueUs ?? toUs)) missed = { name, duty, dueUs }
    }
    this.node.timeUs = Math.max(this.node.timeUs, missed?.dueUs ?? toUs)
    if (missed === null) return
    this.node.recordTime()
    const { name, duty } = missed
    const late = `did not ${name}${duty.ms > 0 ? ` within ${grouped(Math.round(duty.ms))} ms` : ''}`
    throw new Violation(duty.rule, `${this.identity.self} ${late}`, { body: null, to: null, text: late })
  }

  private handle(event: Event, announce: () => void): void {
    if (this.isInHook)
      throw new Error('conforming: a hook drove the node. Only a move may deliver, wait or crash')
    this.countCall()
    this.isInHook = true
    announce()
    const { disk } = this.node
    const { effects, isCutShort, threw, risks } = this.node.handle(event, this.draws, this.nextCrashes())
    const events = this.step && this.events.at(-1)
    events?.risks.push(...risks)
    if (events && effects.some(({ kind }) => kind === 'sync')) events.hasSynced = true
    if (events && effects.some(({ kind }) => kind === 'truncate')) events.hasTruncated = true
    if (threw !== null)
      throw new Violation(threw.handler, threw.message, { body: null, to: null, text: '' }, threw)
    for (const [i, effect] of effects.entries()) {
      if (effect.kind === 'sync') this.environment.synced?.(imageAfter(disk, effects.slice(0, i)))
      else this.report(effect)
      this.watched = null
    }
    if (!isCutShort) this.environment.handled?.()
    this.isInHook = false
    if (!this.node.isUp) this.restart()
  }

  /** Returns whether and where the power fails during the next handler call. */
  private nextCrashes(): Crashes {
    if (this.step === null) return 'never'
    const { crashesIn, crashesAt } = this.step
    if (crashesIn.includes(this.callsInStep++)) return 'anywhere'
    if (this.crashesIfRisky) return 'if risky'
    if (crashesAt === undefined) return 'never'
    const passes = this.events.at(-1)!.risks.filter((point) => point === crashesAt.point).length
    return passes === crashesAt.skips ? { at: crashesAt.point } : 'never'
  }

  private countCall(): void {
    if (this.callsInRun++ % CALLS_PER_MEASUREMENT === 1) {
      const { size } = this.node
      this.workPerCall = size < LARGE_STATE ? 1 : size / CHARACTERS_PER_CALL
    }
    this.context.calls++
    this.context.work += this.workPerCall
  }

  private report(effect: Effect): void {
    const { sends, outputs } = this.context.specification
    if (effect.kind === 'send') {
      this.watched = effect
      if (this.isDeclared(effect.body, sends, 'sent')) this.environment.sent?.(effect)
    } else if (effect.kind === 'output') {
      this.watched = { body: effect.body, to: null }
      if (this.isDeclared(effect.body, outputs, 'emitted')) this.environment.emitted?.(effect.body)
    }
  }

  /** Returns whether the specification declares this type of message. Fails if a field is invalid. */
  private isDeclared(body: Body, shapes: Shapes<Body>, verb: string): boolean {
    const shape = ownValue(shapes, body.type)
    if (shape === undefined) return false
    const problem = mismatch(body, shape, '')
    if (problem === null) return true
    return this.violate(
      'every message and output needs the fields that the task lists for it',
      `${this.identity.self} ${verb} ${body.type}, but its field ${problem}`,
    )
  }

  private restart(): void {
    if (this.step !== null) this.events.at(-1)!.crashes++
    this.crashesIfRisky = false
    this.duties.clear()
    this.environment.crashed?.()
    this.node.timeUs += Math.round(this.draws.choose(this.context.specification.downMs ?? [0]) * 1000)
    this.boot('restart')
  }

  private violate(rule: Violation['rule'], happened: string): never {
    const { watched } = this
    const what = watched === null ? 'this step' : watched.to === null ? 'this output' : 'this message'
    const flag = {
      body: watched && canonicalText(watched.body),
      to: watched?.to ?? null,
      text: `${what} breaks the rule`,
    }
    throw new Violation(rule, happened, flag)
  }
}
