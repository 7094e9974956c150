/** ScriptedRun: a run that a check writes out step by step. If it fails, it brings its own story. */
import { canonicalText, type Json } from '../../base/canonical.ts'
import { lastFew } from '../../base/verdict.ts'
import type { Body } from '../../node/node.ts'
import { storyOf } from '../../run/story/token.ts'
import { apply, begin } from '../../world/apply.ts'
import { bodyText, type Choice, type HandlerPath, linksBetween, parcelOf } from '../../world/choice.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import type { Envelope, World } from '../../world/world.ts'
import { handlerFailure } from './checkFailure.ts'
import { currentRun } from './checkRun.ts'
import { failForBusyTimer, failWithoutEnd, followAll, hasInventedMessages } from './endlessMessages.ts'

/** The fields that a message or an output must have. Other fields do not matter. */
export interface Pattern {
  readonly type?: string
  readonly from?: string
  readonly to?: string
  readonly node?: string
  readonly [field: string]: Json | undefined
}

interface Sent {
  readonly from: string
  readonly to: string
  readonly body: Body
}

export interface Output {
  readonly node: string
  readonly body: Body
}

/** After this many messages in a row the nodes will never stop answering each other. Right answers need up to 72. */
const MAX_MESSAGES = 500
/** After this many steps without a fault or a request, a run is too long to be a story. */
const MAX_STEPS = 20_000
/** After so many steps a run asks whether its messages have an end, if there are as many in flight, or if it is long. */
const LOOKS_EVERY = 100

/**
 * A run that a check scripts step by step. `byHand` begins one:
 * `byHand(model).request('n1', { type: 'ping' }, 'ann').deliverAll().crash('n1').restart('n1').wait(2000)`.
 */
export class ScriptedRun {
  readonly trace: Choice[] = []
  readonly moments: StepRecord[] = []
  world: World

  constructor(readonly model: Model) {
    currentRun().matchStoryModel(model)
    currentRun().noteRun(this)
    const first = begin(model)
    this.world = first.world
    for (const moment of first.moments) this.note(moment)
  }

  /** A copy of this run. It can continue in another way. */
  branch(): ScriptedRun {
    const twin: ScriptedRun = Object.create(ScriptedRun.prototype)
    return Object.assign(twin, this, { trace: [...this.trace], moments: [...this.moments] })
  }

  /** All messages sent so far, oldest first, with the replies to clients. */
  get sent(): readonly Sent[] {
    return this.moments.flatMap((moment) => moment.sent.map(({ from, to, body }) => ({ from, to, body })))
  }

  get outputs(): readonly Output[] {
    return this.moments.flatMap((moment) => moment.outputs)
  }

  /** A client sends a request. */
  request(to: string, body: Body, client = 'client'): this {
    return this.take({ kind: 'request', client, to, body })
  }

  /** A message arrives as if `from` had sent it. The run records it as a request, so that the story can be replayed. */
  receive(to: string, from: string, body: Body): this {
    return this.request(to, body, from).deliver({ to, from, type: body.type })
  }

  /** Delivers the first message in flight that matches. `picks` are the indexes that `ctx.pick` chooses. */
  deliver(pattern: Pattern, ...picks: readonly number[]): this {
    const envelope = this.inFlight(pattern)
    const handlerPath: HandlerPath = picks.length > 0 ? { picks } : {}
    return this.take({ kind: 'deliver', parcel: parcelOf(envelope), ...handlerPath })
  }

  /** Delivers everything that can be delivered, and what the nodes then send, oldest first. No timer fires. */
  deliverAll(except?: Pattern): this {
    for (let steps = 1; steps < MAX_MESSAGES; steps++) {
      const next = this.world.wire.find((e) => this.reachable(e) && !(except && matches(except, e)))
      if (next === undefined) return this
      this.take({ kind: 'deliver', parcel: parcelOf(next) })
      if (steps % LOOKS_EVERY === 0 && this.isFlooded(steps)) break
    }
    return failWithoutEnd(this)
  }

  drop(pattern: Pattern): this {
    for (const envelope of this.world.wire.filter((e) => matches(pattern, e)))
      this.take({ kind: 'drop', parcel: parcelOf(envelope) })
    return this
  }

  duplicate(pattern: Pattern): this {
    const envelope = this.world.wire.find((e) => matches(pattern, e))
    return envelope === undefined ? this : this.take({ kind: 'duplicate', parcel: parcelOf(envelope) })
  }

  /** Copies every message in flight once, so that each arrives twice. */
  duplicateAll(): this {
    for (const envelope of [...this.world.wire]) this.take({ kind: 'duplicate', parcel: parcelOf(envelope) })
    return this
  }

  /** One run for each order in which the messages in flight, and those that follow from them, can arrive. No timer fires. */
  *everyOrder(): Generator<ScriptedRun> {
    const next = new Map(
      this.world.wire.filter((e) => this.reachable(e)).map((e) => [canonicalText(parcelOf(e)), parcelOf(e)]),
    )
    if (next.size === 0) yield this
    for (const parcel of next.values()) yield* this.branch().take({ kind: 'deliver', parcel }).everyOrder()
  }

  /** A node loses power, and with it its memory and all writes that it has not synced. */
  crash(node: string): this {
    return this.take({ kind: 'crash', node, disk: 0 })
  }

  /**
   * Delivers the first message in flight that matches. Its receiver loses power in the middle of the handler: after
   * this many of the messages, outputs, writes and syncs that the handler asks for, or after the last one.
   */
  crashDuring(pattern: Pattern, after: number): this {
    const envelope = this.inFlight(pattern)
    return this.take({ kind: 'deliver', parcel: parcelOf(envelope), crash: { after, disk: 0 } })
  }

  restart(node: string): this {
    return this.take({ kind: 'restart', node })
  }

  /** The node stops for a while. It keeps its memory, and does not notice that time passes. */
  pause(node: string): this {
    return this.take({ kind: 'pause', node })
  }

  resume(node: string): this {
    return this.take({ kind: 'resume', node })
  }

  cut(...groups: readonly (readonly string[])[]): this {
    return this.take({ kind: 'cut', links: linksBetween(groups) })
  }

  heal(): this {
    return this.take({ kind: 'heal' })
  }

  /**
   * Lets `ms` of virtual time pass. Messages arrive and timers fire in the order in which they are due. Messages to
   * nodes that cannot be reached wait.
   */
  wait(ms: number): this {
    const [began, beganUs] = [this.trace.length, this.world.timeUs]
    const untilUs = beganUs + ms * 1000
    for (let steps = 1; steps < MAX_STEPS; steps++) {
      const next = this.soonest(untilUs)
      if (next === null) return this.take({ kind: 'wait', untilUs })
      this.take(next)
      if (steps % LOOKS_EVERY > 0) continue
      if (this.isFlooded(steps)) return failWithoutEnd(this)
      const passedMs = (this.world.timeUs - beganUs) / 1000
      failForBusyTimer(this, this.trace.slice(began), passedMs)
    }
    failForBusyTimer(this, this.trace.slice(began))
    return failWithoutEnd(this)
  }

  /** True if the nodes answer each other without end. Asked only now and then, because most runs are far from that. */
  private isFlooded(steps: number): boolean {
    const isFull = this.world.wire.filter((e) => this.reachable(e)).length > LOOKS_EVERY
    if (!isFull && steps < 4 * LOOKS_EVERY) return false
    const endless = followAll(this.model, this.world)
    // Two nodes that contradict each other because of what a check has told them may still agree after a timeout.
    const isSure = endless?.grows || steps > 8 * LOOKS_EVERY
    return endless !== null && (isSure || !hasInventedMessages(this.model, this.trace))
  }

  /** Fails the check. `happened` is one sentence; the steps so far become the story. */
  fail(happened: string, why?: string): never {
    return currentRun().fail({
      verdict: 'failed',
      happened,
      story: { model: this.model, trace: this.trace },
      ...(why !== undefined && { why }),
    })
  }

  /** What was sent, as part of a sentence: `tm sent prepare tx=t1 to rm1, ...`. */
  sentWords(): string {
    const sent = this.sent.map(({ from, to, body }) => `${from} sent ${bodyText(body)} to ${to}`)
    return sent.length === 0 ? 'nothing was sent' : lastFew(sent)
  }

  outputWords(node?: string): string {
    const announced = this.outputs
      .filter((output) => node === undefined || output.node === node)
      .map((output) => `${output.node} announced ${bodyText(output.body)}`)
    if (announced.length > 0) return lastFew(announced)
    return node === undefined ? 'there was no output' : `${node} announced nothing`
  }

  /** Carries out any choice. Fails the check if the choice is not possible. */
  take(choice: Choice): this {
    const refused = this.refusal(choice)
    return refused === null ? this : this.fail(`this step was not possible: ${refused}`)
  }

  /** Carries out a choice if it is possible, and says whether it was. */
  tryTo(choice: Choice): boolean {
    return this.refusal(choice) === null
  }

  /** Carries out a choice; or says why it is not possible. */
  private refusal(choice: Choice): string | null {
    // Before the step: if the answer never returns from it, the story ends here.
    this.trace.push(choice)
    const next = apply(this.model, this.world, choice)
    if (next.kind === 'refused') {
      this.trace.pop()
      return next.why
    }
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

  private note(moment: StepRecord): void {
    this.moments.push(moment)
    if (moment.threw === null) return
    currentRun().fail(handlerFailure(this.model, this.trace, moment.threw))
  }

  /** Checks the properties that must hold in every world. */
  private checkProperties(): void {
    this.model.properties.forEach((property, i) => {
      if (property.judge.kind !== 'always') return
      const broken = property.judge.broken(this.world.folds[i]!, this.model.cluster)
      if (broken !== null) this.fail(broken, property.says || property.name)
    })
  }

  private reachable({ from, to }: Envelope): boolean {
    const node = this.world.nodes[to]
    return node?.up !== false && node?.paused !== true && !this.world.cut.includes(`${from}>${to}`)
  }

  private soonest(untilUs: number): Choice | null {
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
 * Starts a run that the check scripts by hand. With the token that a failed test has printed, the run begins with that
 * story, as far as the nodes still allow its steps, and fails the check if it breaks a property again.
 */
export function byHand(model: Model, token?: string): ScriptedRun {
  if (token === undefined) return new ScriptedRun(model)
  const { options, trace } = storyOf(token)
  const run = new ScriptedRun({ ...model, options: { ...model.options, ...options } })
  for (const choice of trace) if (!run.tryTo(choice)) break
  return run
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

/** `vote yes=true from rm1 to tm`. Leaves out the node that announces an output. */
export function patternText({ type, from, to, node: _, ...fields }: Pattern): string {
  const body = bodyText({ ...(fields as { [field: string]: Json }), type: type ?? 'message' })
  return [body, from && `from ${from}`, to && `to ${to}`].filter(Boolean).join(' ')
}
