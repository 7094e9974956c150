/** Lets a check drive a cluster step by step, recording a trace to show if the check fails. */

import { canonicalText, type Json } from '../../../core/base/canonical.ts'
import { randomStream } from '../../../core/base/random.ts'
import { lastFew } from '../../../core/base/verdict.ts'
import type { Body } from '../../../core/node/node.ts'
import { drawBoot } from '../../../core/run/bootChoices.ts'
import { withDrawnPicks } from '../../../core/run/playback.ts'
import { storyOf } from '../../../core/run/trace/token.ts'
import { apply, begin } from '../../../core/world/apply.ts'
import {
  bodyText,
  type Choice,
  type HandlerPath,
  linksBetween,
  parcelOf,
} from '../../../core/world/choice.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import { isCut } from '../../../core/world/faults/links.ts'
import { oneWayLinks } from '../../../core/world/faults/oneWay.ts'
import type { Model } from '../../../core/world/model.ts'
import type { Envelope, World } from '../../../core/world/world.ts'
import { currentRun } from '../checkRun.ts'
import { brokenRule, type CheckFailure, handlerFailure, type TaskRule } from '../failure/checkFailure.ts'
import {
  failForBusyTimer,
  failForMessageLoop,
  followAll,
  hasEndlessRounds,
  hasInjectedMessages,
} from '../failure/endlessMessages.ts'
import { type Fate, stepsWhenSent } from './whenSent.ts'

/**
 * Selects messages or outputs. It may also name any field of the body, as in `{ type: 'vote', from: 'rm1', yes: true
 * }`. `node` is the node that emitted an output.
 */
export interface Pattern {
  readonly type?: string
  readonly from?: string
  readonly to?: string
  readonly node?: string
  readonly [field: string]: Json | undefined
}

/** A message that a scripted run has sent. */
interface Sent {
  readonly from: string
  readonly to: string
  readonly body: Body
}

/** An event that a node has emitted with `ctx.output`. */
export interface Output {
  readonly node: string
  readonly body: Body
}

/**
 * The number of deliveries after which `deliverAll` assumes a message loop. Correct answers need up to 72
 * deliveries.
 */
const MAX_MESSAGES = 500
/** The maximum number of steps in a single `wait`. */
const MAX_STEPS = 20_000
/**
 * The number of steps between tests for a message loop. A loop is also suspected when more than this many
 * deliverable messages are in flight.
 */
const LOOP_CHECK_INTERVAL = 100

/**
 * A run that a check scripts step by step. Create one with `byHand`:
 *
 * `byHand(model).request('n1', { type: 'ping' }, 'ann').deliverAll().crash('n1').restart('n1').wait(2000)`
 */
export class ScriptedRun {
  /** The steps that were taken so far. */
  readonly trace: Choice[] = []
  /** What each step did: its messages, outputs and writes. */
  readonly moments: StepRecord[] = []
  /** The current global state. */
  world: World
  /** The seed from which picks are drawn, or null if each takes its first option. */
  private pickSeed: number | null = null

  constructor(readonly model: Model) {
    currentRun().matchStoryModel(model)
    currentRun().noteRun(this)
    const first = begin(model)
    this.world = first.world
    for (const step of first.moments) this.note(step)
    if (currentRun().drawsPicks) this.drawPicks()
  }

  /**
   * Draws every later `ctx.pick` from `seed`, which is the check's seed by default. Without this call, each pick
   * returns its first option, so a coin never changes sides. Call it first to include the picks in `start`.
   */
  drawPicks(seed: number = currentRun().request.seed): this {
    this.pickSeed = seed
    if (this.trace.length === 0) currentRun().forgetFirstPick(this)
    const random = randomStream(seed, 'boot')
    return this.pickAtStart((options) => random.integer(0, options - 1))
  }

  /** Repeats the nodes' first start, in which `draw` now chooses the index of each `ctx.pick`. Call it first. */
  pickAtStart(draw: (options: number) => number): this {
    const boot = drawBoot(this.model, this.world, draw)
    return boot === null ? this : this.take(boot)
  }

  /** Returns a copy of this run that can continue independently. */
  branch(): ScriptedRun {
    const copy: ScriptedRun = Object.create(Object.getPrototypeOf(this))
    return Object.assign(copy, this, { trace: [...this.trace], moments: [...this.moments] })
  }

  /**
   * All messages sent so far, oldest first, including replies to clients. For example, `run.sent.filter(({ body }) =>
   * body.type === 'take_ok')` finds the replies to `take`.
   */
  get sent(): readonly Sent[] {
    return this.moments.flatMap((step) => step.sent.map(({ from, to, body }) => ({ from, to, body })))
  }

  /** All outputs so far, oldest first. */
  get outputs(): readonly Output[] {
    return this.moments.flatMap((step) => step.outputs)
  }

  /** Sends a client request to node `to`. The request stays in flight until it is delivered. */
  request(to: string, body: Body, client = 'client'): this {
    return this.take({ kind: 'request', client, to, body })
  }

  /**
   * Delivers a message as if `from` had sent it. It is recorded as a request so that the trace can be
   * replayed.
   */
  receive(to: string, from: string, body: Body): this {
    return this.request(to, body, from).deliver({ to, from, type: body.type })
  }

  /** Delivers the first matching message in flight. `picks` are the indexes that `ctx.pick` will choose. */
  deliver(pattern: Pattern, ...picks: readonly number[]): this {
    const envelope = this.inFlight(pattern)
    const handlerPath: HandlerPath = picks.length > 0 ? { picks } : {}
    return this.take({ kind: 'deliver', parcel: parcelOf(envelope), ...handlerPath })
  }

  /**
   * Delivers messages, oldest first, until no deliverable message remains. This includes any messages that
   * the nodes send in response. Skips messages that match `except`, and fires no timers.
   */
  deliverAll(except?: Pattern): this {
    for (let steps = 1; steps < MAX_MESSAGES; steps++) {
      const next = this.world.wire.find((e) => this.reachable(e) && !(except && matches(except, e)))
      if (next === undefined) return this
      this.take({ kind: 'deliver', parcel: parcelOf(next) })
      if (steps % LOOP_CHECK_INTERVAL === 0 && this.isFlooded(steps)) break
    }
    return failForMessageLoop(this)
  }

  /**
   * Waits up to a second for a matching message, and then delivers, drops, duplicates, withholds or changes it.
   * An answer may have another design, so nothing happens if the message isn't sent or can't meet that fate.
   * `skip` is the number of older matches that stay in flight.
   */
  whenSent(pattern: Pattern, fate: Fate, skip = 0): this {
    const find = ({ wire }: World): Envelope | undefined => wire.filter((one) => matches(pattern, one))[skip]
    const steps = stepsWhenSent(this.model, this.world, pattern.from, find, fate, this.pickSeed)
    for (const step of steps) this.tryTo(step)
    return this
  }

  /** Drops every matching message that is in flight now, if there is any. */
  drop(pattern: Pattern): this {
    for (const envelope of this.world.wire.filter((e) => matches(pattern, e)))
      this.take({ kind: 'drop', parcel: parcelOf(envelope) })
    return this
  }

  /** Duplicates the first matching message in flight, if there is any. */
  duplicate(pattern: Pattern): this {
    const envelope = this.world.wire.find((e) => matches(pattern, e))
    return envelope === undefined ? this : this.take({ kind: 'duplicate', parcel: parcelOf(envelope) })
  }

  /** Duplicates every message in flight, so that each arrives twice. */
  duplicateAll(): this {
    for (const envelope of [...this.world.wire]) this.take({ kind: 'duplicate', parcel: parcelOf(envelope) })
    return this
  }

  /**
   * Yields one run for each possible delivery order of the messages in flight and the messages that they
   * trigger. Fires no timers.
   */
  *everyOrder(): Generator<ScriptedRun> {
    const next = new Map(
      this.world.wire.filter((e) => this.reachable(e)).map((e) => [canonicalText(parcelOf(e)), parcelOf(e)]),
    )
    if (next.size === 0) yield this
    for (const message of next.values())
      yield* this.branch().take({ kind: 'deliver', parcel: message }).everyOrder()
  }

  /** Crashes a node, which loses its memory and all unsynced writes. */
  crash(node: string): this {
    return this.take({ kind: 'crash', node, disk: 0 })
  }

  /**
   * Delivers the first matching message in flight and crashes its receiver partway through the handler. The
   * crash happens after the first `after` effects (messages, outputs, writes and syncs), or after the last
   * effect if there are fewer.
   */
  crashDuring(pattern: Pattern, after: number): this {
    const envelope = this.inFlight(pattern)
    return this.take({ kind: 'deliver', parcel: parcelOf(envelope), crash: { after, disk: 0 } })
  }

  /** Restarts a crashed node, which recovers from its disk. */
  restart(node: string): this {
    return this.take({ kind: 'restart', node })
  }

  /** Pauses a node until `resume`. The node keeps its memory and is unaware of the pause. */
  pause(node: string): this {
    return this.take({ kind: 'pause', node })
  }

  resume(node: string): this {
    return this.take({ kind: 'resume', node })
  }

  /** Partitions the network into these groups, as in `cut(['n1'], ['n2', 'n3'])`. */
  cut(...groups: readonly (readonly string[])[]): this {
    return this.take({ kind: 'cut', links: linksBetween(groups) })
  }

  /** Creates a one-way partition, which loses only the messages from the nodes in `from` to those in `to`. */
  cutOneWay(from: readonly string[], to: readonly string[]): this {
    return this.take({ kind: 'cut', links: oneWayLinks({ from, to }) })
  }

  /** Ends all partitions. */
  heal(): this {
    return this.take({ kind: 'heal' })
  }

  /**
   * Advances virtual time by `ms`, delivering messages and firing timers in the order they are due. Messages
   * to unreachable nodes stay in flight.
   */
  wait(ms: number): this {
    // Waiting for a moment that has passed would show time running backward.
    if (ms < 0) return this
    const [startIndex, startUs] = [this.trace.length, this.world.timeUs]
    const untilUs = startUs + ms * 1000
    for (let steps = 1; steps < MAX_STEPS; steps++) {
      const next = this.nextDue(untilUs)
      if (next === null) return this.take({ kind: 'wait', untilUs })
      this.take(next)
      if (steps % LOOP_CHECK_INTERVAL > 0) continue
      const [taken, passedMs] = [this.trace.slice(startIndex), (this.world.timeUs - startUs) / 1000]
      if (this.isFlooded(steps) || hasEndlessRounds(this.model, taken, passedMs, ms))
        return failForMessageLoop(this)
      failForBusyTimer(this, taken, passedMs)
    }
    failForBusyTimer(this, this.trace.slice(startIndex))
    return failForMessageLoop(this)
  }

  /**
   * Returns whether the nodes are stuck in a message loop. It is called only periodically, because loops are
   * rare.
   */
  private isFlooded(steps: number): boolean {
    const isFull = this.world.wire.filter((e) => this.reachable(e)).length > LOOP_CHECK_INTERVAL
    if (!isFull && steps < 4 * LOOP_CHECK_INTERVAL) return false
    const endless = followAll(this.model, this.world)
    // Nodes that disagree because of a message injected by the check may still converge after a timeout.
    const isCertain = endless?.grows || steps > 8 * LOOP_CHECK_INTERVAL
    return endless !== null && (isCertain || !hasInjectedMessages(this.model, this.trace))
  }

  /**
   * Fails the check, with the steps so far as its trace. `happened` describes the failure in one sentence.
   * `why` is the reason that it is wrong, or the broken rule of the task, whose hint is then shown first.
   * `step` is the step that went wrong, counted from 1, or a pattern for the last step that sent or output a
   * match. Pass it if the script has run on since then.
   * `namedStep` is another step that explains the failure, and is therefore listed too.
   */
  fail(happened: string, why?: string | TaskRule, step?: number | Pattern, namedStep?: number): never {
    return currentRun().fail({
      verdict: 'failed',
      happened,
      story: { model: this.model, trace: this.trace },
      ...(why !== undefined && brokenRule(why)),
      ...(typeof step === 'object' ? producerOf(this, step) : step !== undefined && { step }),
      ...(namedStep !== undefined && { namedStep }),
    })
  }

  /** Returns the last step that delivered a matching message, to pass to `fail`. */
  lastDelivery(pattern: Pattern): number | undefined {
    const index = this.trace.findLastIndex(
      (choice) => choice.kind === 'deliver' && matches(pattern, choice.parcel),
    )
    return index < 0 ? undefined : index + 1
  }

  /**
   * Summarizes the messages sent so far, such as `tm sent prepare tx=t1 to rm1, ...`, for use in a failure
   * report.
   */
  sentWords(): string {
    const sent = this.sent.map(({ from, to, body }) => `${from} sent ${bodyText(body)} to ${to}`)
    return sent.length === 0 ? 'nothing was sent' : lastFew(sent)
  }

  /** Like `sentWords`, for the outputs of one node or of all. */
  outputWords(node?: string): string {
    const emitted = this.outputs
      .filter((output) => node === undefined || output.node === node)
      .map((output) => `${output.node} emitted the output ${bodyText(output.body)}`)
    if (emitted.length > 0) return lastFew(emitted)
    return node === undefined ? 'there was no output' : `${node} had no output`
  }

  /** Applies an arbitrary choice, and fails the check if the choice isn't enabled. */
  take(choice: Choice): this {
    const refused = this.refusal(choice)
    return refused === null ? this : this.fail(`this step was not possible: ${refused}`)
  }

  /** Applies a choice if it is enabled, and returns whether it was. */
  tryTo(choice: Choice): boolean {
    return this.refusal(choice) === null
  }

  /** Applies a choice and returns null. If the choice isn't enabled, returns the reason instead. */
  private refusal(choice: Choice): string | null {
    // Record the choice first, so that the trace includes it even if the handler never returns.
    this.trace.push(choice)
    const first = apply(this.model, this.world, choice)
    if (first.kind === 'refused') {
      this.trace.pop()
      return first.why
    }
    const next = this.pickSeed === null ? first : withDrawnPicks(this.model, this.world, first, this.pickSeed)
    if (next !== first) this.trace.splice(-1, 1, next.moment.choice)
    this.world = next.world
    this.note(next.moment)
    this.checkProperties()
    return null
  }

  private inFlight(pattern: Pattern): Envelope {
    return (
      this.world.wire.find((e) => matches(pattern, e)) ??
      this.fail(`no ${patternText(pattern)} was in flight; ${this.sentWords()}`)
    )
  }

  private note(step: StepRecord): void {
    this.moments.push(step)
    if (this.pickSeed === null && !('picks' in step.choice) && step.arities.some((options) => options > 1))
      currentRun().noteFirstPick(this)
    if (step.threw === null) return
    currentRun().fail(handlerFailure(this.model, this.trace, step.threw))
  }

  /** Fails the check if the current state violates an invariant. */
  private checkProperties(): void {
    this.model.properties.forEach((property, i) => {
      if (property.judge.kind !== 'always') return
      const broken = property.judge.broken(this.world.folds[i]!, this.model.cluster)
      if (broken === null) return
      currentRun().fail({
        verdict: 'failed',
        happened: broken,
        why: property.says || property.name,
        property: property.name,
        story: { model: this.model, trace: this.trace },
      })
    })
  }

  private reachable({ from, to }: Envelope): boolean {
    const node = this.world.nodes[to]
    return node?.up !== false && node?.paused !== true && !isCut(this.world, from, to)
  }

  private nextDue(untilUs: number): Choice | null {
    const due: { atUs: number; order: number; choice: Choice }[] = []
    for (const e of this.world.wire)
      if (this.reachable(e))
        due.push({ atUs: e.dueUs, order: e.id, choice: { kind: 'deliver', parcel: parcelOf(e) } })
    for (const node of this.model.cluster.names.filter((name) => !this.world.nodes[name]!.paused))
      for (const { timer, arg, dueUs, order } of this.world.nodes[node]!.timers)
        due.push({ atUs: dueUs, order, choice: { kind: 'fire', node, timer, arg } })
    due.sort((a, b) => a.atUs - b.atUs || a.order - b.order)
    const first = due[0]
    return first !== undefined && first.atUs <= untilUs ? first.choice : null
  }
}

/**
 * Starts a scripted run. If you pass the token printed by a failed test, the run first replays that trace,
 * stopping at any step that is no longer enabled. The check fails if an invariant is violated again.
 */
export function byHand(model: Model, token?: string, Run = ScriptedRun): ScriptedRun {
  if (token === undefined) return new Run(model)
  const { options, trace } = storyOf(token)
  const run = new Run({ ...model, options: { ...model.options, ...options } })
  for (const choice of trace) if (!run.tryTo(choice)) break
  return run
}

function producerOf({ moments, trace }: ScriptedRun, pattern: Pattern): Partial<CheckFailure> {
  const matchIn = ({ sent, outputs }: StepRecord) =>
    [...sent, ...outputs].findLast((one) => matches(pattern, one))
  // The records begin with each node's first boot, which is not a step of the trace.
  const steps = moments.slice(moments.length - trace.length)
  const index = steps.findLastIndex(matchIn)
  return index < 0 ? {} : { step: index + 1, wrongType: matchIn(steps[index]!)!.body.type, isSymptom: true }
}

export function matches(
  pattern: Pattern,
  message: { readonly from?: string; readonly to?: string; readonly node?: string; readonly body: Body },
): boolean {
  const { from, to, node, ...fields } = pattern
  if (from !== undefined && message.from !== from) return false
  if (to !== undefined && message.to !== to) return false
  if (node !== undefined && message.node !== node) return false
  return Object.entries(fields).every(
    ([field, value]) =>
      value === undefined || canonicalText(message.body[field] ?? null) === canonicalText(value),
  )
}

/** Formats a pattern, such as `vote yes=true from rm1 to tm`. The `node` field is omitted. */
export function patternText({ type, from, to, node: _, ...fields }: Pattern): string {
  const body = bodyText({ ...(fields as { [field: string]: Json }), type: type ?? 'message' })
  return [body, from && `from ${from}`, to && `to ${to}`].filter(Boolean).join(' ')
}
